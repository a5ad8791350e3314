// The in-memory set of paused scopes and kinds, which leases consult.
//
// Mirrors the keys of the pause rows (store/pauses.pxd) and is loaded on first use. The time and actor of a pause are
// only on disk. Requires the store mutex.
#pragma once

#include <cstring>
#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "cache/timer_heap.hpp"
#include "record/bytes.hpp"
#include "record/record.hpp"

namespace telha {

// The key of a pause row: "pause:", a flag byte, the scope if the flag is kOneScope, and the kind. The kind is optional
// when there is a scope.
struct PauseKey {
  static constexpr std::string_view kPrefix = "pause:";
  static constexpr char kEveryScope = 0;
  static constexpr char kOneScope = 1;

  char bytes[kPrefix.size() + 1 + kScopeBytes + kMaxKindBytes];
  size_t size = kPrefix.size() + 1;

  PauseKey() noexcept = default;
  // A null scope means all scopes, and an empty kind all kinds. Requires kind.size <= kMaxKindBytes.
  PauseKey(const char* scope, const Bytes& kind) noexcept {
    std::memcpy(bytes, kPrefix.data(), kPrefix.size());
    bytes[kPrefix.size()] = scope == nullptr ? kEveryScope : kOneScope;
    if (scope != nullptr) add(scope, kScopeBytes);
    if (kind.size != 0) add(kind.data, kind.size);
  }

  std::string_view view() const noexcept { return {bytes, size}; }

  // True if a key that starts with kPrefix is well formed.
  static bool is_valid(const Bytes& key) noexcept {
    if (key.size <= kPrefix.size()) return false;
    const bool has_scope = key.data[kPrefix.size()] == kOneScope;
    if (!has_scope && key.data[kPrefix.size()] != kEveryScope) return false;
    const size_t kind_offset = kPrefix.size() + 1 + (has_scope ? kScopeBytes : 0);
    const size_t min_size = has_scope ? kind_offset : kind_offset + 1;  // needs a scope or a kind
    if (key.size < min_size || key.size > kind_offset + kMaxKindBytes) return false;
    return is_utf8({key.data + kind_offset, key.size - kind_offset});
  }

 private:
  void add(const char* data, size_t count) noexcept {
    std::memcpy(bytes + size, data, count);
    size += count;
  }
};

class Pauses {
 public:
  static constexpr size_t kMax = 4096;  // about 200 bytes each

  // True once the rows have been read from disk. Until then, new pauses need not be added.
  bool is_loaded() const noexcept { return is_loaded_; }
  void set_loaded() noexcept { is_loaded_ = true; }

  bool has_capacity() const noexcept { return keys_.size() < kMax; }
  bool has(const PauseKey& key) const noexcept { return keys_.contains(key.view()); }
  void add(const char* key, size_t size) noexcept { keys_.emplace(key, size); }
  void erase(const PauseKey& key) noexcept {
    const auto found = keys_.find(key.view());
    if (found != keys_.end()) keys_.erase(found);
  }

  // True if the whole scope is paused.
  bool is_paused(const char* scope) const noexcept { return !keys_.empty() && has({scope, {}}); }

  // True if any pause covers this scope and kind.
  bool is_paused(const char* scope, const Bytes& kind) const noexcept {
    if (keys_.empty()) return false;
    if (has({scope, {}})) return true;
    return 0 < kind.size && kind.size <= kMaxKindBytes && (has({nullptr, kind}) || has({scope, kind}));
  }

 private:
  std::set<std::string, std::less<>> keys_;
  bool is_loaded_ = false;
};

}  // namespace telha
