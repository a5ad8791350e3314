// The keys of unfinished signal jobs. A workflow's wait lists the pending ones, which must not read the other jobs.
#pragma once

#include <cstring>
#include <mutex>
#include <set>
#include <string>
#include <string_view>

#include "record/record.hpp"
#include "record/row.hpp"

namespace telha {

// A scope is indexed from its first query on. Each key is the one that its job has while it is pending, and may be
// stale, so the caller reads the row. A leased job stays in the index, because its release is visible before it is
// reported here. All methods require the store mutex.
class SignalIndex {
 public:
  static constexpr std::string_view kKind = "telha.signal";

  std::mutex scan_mutex;  // held from begin() until the scope's jobs have been added; taken before the store mutex

  // Starts to index a scope. If it returns true, the caller must update() with each unfinished job, or abandon().
  bool begin(const char* scope) noexcept { return scopes_.emplace(scope, kScopeBytes).second; }
  void abandon(const char* scope) noexcept { scopes_.erase(std::string(scope, kScopeBytes)); }

  static bool is_signal(const Bytes& kind) noexcept { return std::string_view(kind.data, kind.size) == kKind; }

  // Records a job that was scanned or just written.
  void update(const Row& row) noexcept {
    if (!scopes_.empty() && is_signal(record::kind_of(row.value()))) update_key(row.key());
  }

  // Replaces `key` by the next greater one in a scope. Returns false if there is none.
  bool advance(const char* scope, char* key) const noexcept {
    const std::string_view prefix(scope, kScopeBytes), after(key, kKeyBytes);
    const auto next = keys_.upper_bound(after < prefix ? prefix : after);
    if (next == keys_.end() || !next->starts_with(prefix)) return false;
    std::memcpy(key, next->data(), kKeyBytes);
    return true;
  }

 private:
  [[gnu::noinline]] void update_key(const char* key) noexcept {
    constexpr char kPending = 0;
    std::string pending(key, kKeyBytes);
    pending[Row::kStateAt] = kPending;
    if (key[Row::kStateAt] != kPending && key[Row::kStateAt] != record::kLeased) {
      keys_.erase(pending);
    } else if (scopes_.contains(std::string_view(key, kScopeBytes))) {
      keys_.insert(std::move(pending));
    }
  }

  std::set<std::string, std::less<>> scopes_;
  std::set<std::string, std::less<>> keys_;
};

}  // namespace telha
