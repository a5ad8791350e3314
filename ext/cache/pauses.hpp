// What is paused, as far as a lease needs to know: whether a job may be handed out.
//
// Copies the keys of the rows of pauses (store/pauses.pxd), which are read when it is first needed and stay few. Knows
// nothing of jobs, and not since when or by whom something is paused. All methods want the store's mutex held.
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

// The key of such a row: "pause:", whether a scope follows, the scope, and the kind, which may be missing then.
struct PauseKey {
  static constexpr std::string_view kPrefix = "pause:";
  static constexpr size_t kMaxKindBytes = record::kMaxKindBytes;
  static constexpr char kEveryScope = 0;
  static constexpr char kOneScope = 1;

  char bytes[kPrefix.size() + 1 + JobKey::kScopeBytes + kMaxKindBytes];
  size_t size = kPrefix.size() + 1;

  PauseKey() noexcept = default;
  // A null scope is every scope, an empty kind every kind. Longer kinds than there are have no key.
  PauseKey(const char* scope, const Bytes& kind) noexcept {
    std::memcpy(bytes, kPrefix.data(), kPrefix.size());
    bytes[kPrefix.size()] = scope == nullptr ? kEveryScope : kOneScope;
    if (scope != nullptr) add(scope, JobKey::kScopeBytes);
    if (kind.size != 0) add(kind.data, kind.size);
  }

  std::string_view view() const noexcept { return {bytes, size}; }

  // Whether a key that begins with the prefix is one that can be made here.
  static bool is_valid(const Bytes& key) noexcept {
    if (key.size <= kPrefix.size()) return false;
    const bool has_scope = key.data[kPrefix.size()] == kOneScope;
    if (!has_scope && key.data[kPrefix.size()] != kEveryScope) return false;
    const size_t kind_at = kPrefix.size() + 1 + (has_scope ? JobKey::kScopeBytes : 0);
    const size_t least = has_scope ? kind_at : kind_at + 1;  // something has to be named
    if (key.size < least || key.size > kind_at + kMaxKindBytes) return false;
    return is_utf8({key.data + kind_at, key.size - kind_at});
  }

 private:
  void add(const char* data, size_t count) noexcept {
    std::memcpy(bytes + size, data, count);
    size += count;
  }
};

class Pauses {
 public:
  static constexpr size_t kMax = 4096;  // some 200 bytes each

  // Whether the rows were read. Before that, nobody needs to tell of new ones.
  bool is_loaded() const noexcept { return is_loaded_; }
  void set_loaded() noexcept { is_loaded_ = true; }

  bool has_capacity() const noexcept { return keys_.size() < kMax; }
  bool has(const PauseKey& key) const noexcept { return keys_.contains(key.view()); }
  void add(const char* key, size_t size) noexcept { keys_.emplace(key, size); }
  void erase(const PauseKey& key) noexcept {
    const auto found = keys_.find(key.view());
    if (found != keys_.end()) keys_.erase(found);
  }

  // Whether nothing of a scope is handed out.
  bool is_paused(const char* scope) const noexcept { return !keys_.empty() && has({scope, {}}); }

  // Whether no job of that scope and kind is handed out.
  bool is_paused(const char* scope, const Bytes& kind) const noexcept {
    if (keys_.empty()) return false;
    if (has({scope, {}})) return true;
    return 0 < kind.size && kind.size <= PauseKey::kMaxKindBytes && (has({nullptr, kind}) || has({scope, kind}));
  }

 private:
  std::set<std::string, std::less<>> keys_;
  bool is_loaded_ = false;
};

}  // namespace telha
