// The earliest pending jobs of every kind in one scope or all, so that querying every kind costs one scan in total.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <map>
#include <string>
#include <string_view>

#include "cache/timer_heap.hpp"
#include "record/bytes.hpp"

namespace telha {

// Building the index reads every pending job of the scope, whereas a query for a common kind reads a few. It is
// therefore built only after queries without it have read a comparable number of rows.
//
// Entries may be stale, and ops/stats.pxd verifies them against the stored rows. Requires the store mutex.
class OldestByKind {
 public:
  static constexpr size_t kMaxIndexedKinds = 128 * 1024;

  // A null scope means all scopes.
  explicit OldestByKind(const char* scope) noexcept : scope_(scope_text(scope)) {}

  bool is_for(const char* scope) const noexcept { return scope_ == scope_text(scope); }
  bool covers(const char* key) const noexcept { return scope_.empty() || is_for(key); }

  // Records the cost of a query that the index did not answer.
  void charge(size_t rows) noexcept { charged_rows_ += kRowsPerQuery + rows; }
  bool should_build() const noexcept { return charged_rows_ >= build_rows_; }

  // Bracket a scan that calls add() for every leasable job. begin_build() returns the most rows that it may read.
  size_t begin_build() noexcept {
    kinds_.clear();
    is_tracking_ = true;
    return kBuildRowsPerChargedRow * charged_rows_;
  }
  void end_build(size_t rows, bool is_complete) noexcept {
    charged_rows_ = 0;
    build_rows_ = std::max(rows, kMinBuildRows);
    if (!is_complete) reset();
  }

  bool is_tracking() const noexcept { return is_tracking_; }
  void reset() noexcept {
    kinds_.clear();
    is_tracking_ = false;
  }

  // Records a pending job that was scanned or just written. Reverses pop_earliest().
  void add(const char* key, const Bytes& kind, int64_t ready_us) noexcept {
    if (!is_tracking_) return;
    auto found = kinds_.find(text_of(kind));
    if (found == kinds_.end()) found = kinds_.emplace(text_of(kind), kJobsPerKind).first;
    found->second.push(ready_us, key);
    if (kinds_.size() > kMaxIndexedKinds) reset();
  }

  // No job of the kind is ready before this time. Requires is_tracking().
  int64_t earliest_us(const Bytes& kind) const noexcept {
    const auto found = kinds_.find(text_of(kind));
    return found == kinds_.end() ? TimerHeap::kNever : found->second.next_us();
  }

  // Removes the kind's earliest job and copies its key to `key`. Returns false if the index holds none.
  bool pop_earliest(const Bytes& kind, char* key) noexcept {
    const auto found = kinds_.find(text_of(kind));
    if (found == kinds_.end() || found->second.size() == 0) return false;
    std::memcpy(key, found->second.top(TimerHeap::kNever), kKeyBytes);
    found->second.pop();
    return true;
  }

 private:
  static constexpr size_t kJobsPerKind = 7;   // the heap briefly holds one more, and its capacity is a power of two
  static constexpr size_t kRowsPerQuery = 8;  // the cost of a query's seeks
  static constexpr size_t kMinBuildRows = 256;
  static constexpr size_t kBuildRowsPerChargedRow = 4;

  static std::string_view scope_text(const char* scope) noexcept {
    return scope == nullptr ? std::string_view() : std::string_view(scope, kScopeBytes);
  }
  static std::string_view text_of(const Bytes& kind) noexcept { return {kind.data, kind.size}; }

  std::string scope_;
  std::map<std::string, TimerHeap, std::less<>> kinds_;
  bool is_tracking_ = false;
  size_t charged_rows_ = 0;
  size_t build_rows_ = kMinBuildRows;  // estimated cost of the next build
};

}  // namespace telha
