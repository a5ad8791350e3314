// The in-memory set of paused scopes and kinds, which leases consult.
//
// Mirrors the pause rows (store/pauses.pxd) and is loaded on first use. The actor of a pause is only on disk. Requires
// the store mutex.
#pragma once

#include <cstring>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cache/kind_filter.hpp"
#include "cache/timer_heap.hpp"
#include "record/bytes.hpp"
#include "record/record.hpp"

namespace telha {

// The key of a pause row: "pause:", a flag byte, the scope if the flag is kOneScope, and the kind. The kind is optional
// when there is a scope. A pause that ends has the prefix "timed:" instead, which earlier releases ignore.
struct PauseKey {
  static constexpr std::string_view kPrefix = "pause:";
  static constexpr std::string_view kTimedPrefix = "timed:";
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

  std::string timed_row() const noexcept { return std::string(kTimedPrefix).append(view().substr(kPrefix.size())); }

  const char* scope() const noexcept {
    return bytes[kPrefix.size()] == kOneScope ? bytes + kPrefix.size() + 1 : nullptr;
  }
  std::string_view kind() const noexcept { return view().substr(kPrefix.size() + 1 + (scope() ? kScopeBytes : 0)); }

  // Requires is_valid(key).
  static PauseKey of(std::string_view key) noexcept {
    PauseKey pause;
    pause.size = 0;
    pause.add(key.data(), key.size());
    return pause;
  }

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

struct PauseTimes {
  static constexpr uint64_t kNoEnd = UINT64_MAX;

  int64_t at_us = 0;  // known only if the pause ends
  uint64_t until_us = kNoEnd;
};

class Pauses {
 public:
  static constexpr size_t kMax = 4096;  // about 200 bytes each

  std::vector<std::string> obsolete_rows;  // of pauses that have ended; the next write of a pause deletes them

  bool is_loaded() const noexcept { return is_loaded_; }
  void set_loaded() noexcept {
    is_loaded_ = true;
    update_first_end();
  }

  // False if the rows are yet to be loaded, or if a pause has ended.
  bool is_current(int64_t now_us) const noexcept { return static_cast<uint64_t>(now_us) < current_until_us_; }

  bool has_capacity() const noexcept { return keys_.size() < kMax; }
  bool has(const PauseKey& key) const noexcept { return keys_.contains(key.view()); }
  const PauseTimes* find(const PauseKey& key) const noexcept {
    const auto found = keys_.find(key.view());
    return found == keys_.end() ? nullptr : &found->second;
  }

  void set(const PauseKey& key, const PauseTimes& times) noexcept {
    erase(key);
    keys_.emplace(key.view(), times);
    if (times.until_us != PauseTimes::kNoEnd) ends_.emplace(times.until_us, key.view());
    std::erase(obsolete_rows, key.timed_row());  // the pause may have ended while it was being extended
    update_first_end();
  }

  void erase(const PauseKey& key) noexcept {
    const auto found = keys_.find(key.view());
    if (found == keys_.end()) return;
    ends_.erase({found->second.until_us, found->first});
    keys_.erase(found);
    update_first_end();
  }

  // Removes the pause that ends first, and returns its key. Requires that it exists.
  PauseKey end_first() noexcept {
    const PauseKey key = PauseKey::of(ends_.begin()->second);
    erase(key);
    obsolete_rows.push_back(key.timed_row());
    return key;
  }

  // The first end of any pause, or INT64_MAX.
  int64_t first_end_us() const noexcept {
    return ends_.empty() ? INT64_MAX : static_cast<int64_t>(ends_.begin()->first);
  }

  // The first end of a pause that covers some jobs of a scope (null: all) and filter, or INT64_MAX.
  int64_t next_end_us(const char* scope, const KindFilter& kinds) const noexcept {
    for (const auto& [until_us, row] : ends_) {
      const PauseKey key = PauseKey::of(row);
      if (scope != nullptr && key.scope() != nullptr && std::memcmp(scope, key.scope(), kScopeBytes) != 0) continue;
      if (key.kind().empty() || kinds.matches(key.kind())) return static_cast<int64_t>(until_us);
    }
    return INT64_MAX;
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
  void update_first_end() noexcept {
    if (is_loaded_) current_until_us_ = ends_.empty() ? PauseTimes::kNoEnd : ends_.begin()->first;
  }

  std::map<std::string, PauseTimes, std::less<>> keys_;
  std::set<std::pair<uint64_t, std::string>> ends_;
  uint64_t current_until_us_ = 0;
  bool is_loaded_ = false;
};

}  // namespace telha
