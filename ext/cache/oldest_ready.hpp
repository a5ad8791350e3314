// Caches, per scope and kind filter, which pending job has been ready the longest.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "cache/kind_filter.hpp"
#include "cache/oldest_by_kind.hpp"
#include "cache/timer_heap.hpp"
#include "record/bytes.hpp"

namespace telha {

// Tracks candidates for the oldest ready job of one query: a scope (or all scopes) and a kind filter.
//
// A priority band is the pending jobs of one scope and priority. It is sorted by created_at, and no job is ready before
// its created_at, so a scan can stop at the first job that no later one can precede. That position is the band's front.
// This class holds each front, plus the jobs before it whose ready time is later than their created_at. The earliest of
// these times answers the query, once ops/stats.pxd has verified it against the stored row.
//
// Scanned ranges are not read again: offer() records any job that is later written into one.
//
// Entries may be stale. Requires the store mutex.
class OldestReady {
 public:
  // Holds at most `delayed_limit` jobs before the fronts. Beyond that the latest are evicted, and rescanned when due.
  OldestReady(const char* scope, const KindFilter& filter, size_t delayed_limit) noexcept
      : filter_(filter.name()),
        has_scope_(scope != nullptr),
        scope_(scope != nullptr ? std::string(scope, kScopeBytes) : std::string()),
        delayed_(delayed_limit) {
    kinds = KindFilter::of(filter_);
  }
  OldestReady(const OldestReady&) = delete;
  OldestReady& operator=(const OldestReady&) = delete;

  KindFilter kinds;         // borrows from filter_
  size_t scanned_rows = 0;  // by the current call

  bool matches(const char* scope, const KindFilter& filter) const noexcept {
    return has_scope_ == (scope != nullptr) && (scope == nullptr || covers(scope)) && kinds == filter;
  }
  bool covers(const char* scope) const noexcept {
    return !has_scope_ || std::memcmp(scope, scope_.data(), kScopeBytes) == 0;
  }

  // True once tracking has started. The caller of begin() must register every existing band.
  bool is_tracking() const noexcept { return is_tracking_; }
  void begin() noexcept { is_tracking_ = true; }
  void reset() noexcept {
    fronts_.clear();
    front_heap_.clear();
    delayed_.clear();
    is_scanning_ = false;
    is_tracking_ = false;
  }

  // Registers the first row of a band, unless offer() has already set an earlier front.
  void register_band(const char* key) noexcept {
    const auto found = fronts_.find(band_of(key));
    if (found == fronts_.end() || compare_order(key + JobKey::kOrderAt, found->second.key.order()) < 0) set_front(key);
  }

  // Bracket a scan that starts after a band's front. The scan ends either before `next`, which becomes the new front,
  // or after the band's `last` row. It may miss concurrent writes to the band, so offer() records all of those.
  void begin_scan(const char* front) noexcept {
    scanned_band_ = band_of(front);
    is_scanning_ = true;
  }
  void end_scan_before(const char* next) noexcept {
    is_scanning_ = false;
    set_front(next);
  }
  void end_scan_after(const char* last) noexcept {
    is_scanning_ = false;
    fronts_[scanned_band_] = {JobKey(last), true};
  }

  bool is_front(const char* key) const noexcept {
    const auto found = fronts_.find(band_of(key));
    return found != fronts_.end() && !found->second.is_at_end &&
           compare_order(found->second.key.order(), key + JobKey::kOrderAt) == 0;
  }

  // Records a job that sorts before the front of its band.
  void add(const char* key, int64_t ready_us) noexcept { delayed_.push(ready_us, key); }

  // Reports a pending job that was just written. A job after the front is left for a later scan.
  void offer(const char* key, int64_t not_before_us) noexcept {
    if (!is_tracking_) return;
    const Band band = band_of(key);
    const auto found = fronts_.find(band);
    const bool has_front = found != fronts_.end();
    if ((has_front && compare_order(key + JobKey::kOrderAt, found->second.key.order()) <= 0) ||
        (is_scanning_ && band == scanned_band_)) {
      add(key, std::max(created_at_us(key), not_before_us));
    } else if (!has_front || found->second.is_at_end) {
      set_front(key);
    }
  }

  // The time of the earliest candidate, or TimerHeap::kNever if there is none.
  int64_t earliest_us() const noexcept { return std::min(earliest_of(front_heap_), earliest_of(delayed_)); }

  // Removes the earliest candidate and copies its key to `key`.
  void pop_earliest(char* key) noexcept {
    TimerHeap& heap = earliest_of(front_heap_) <= earliest_of(delayed_) ? front_heap_ : delayed_;
    std::memcpy(key, heap.top(heap.next_us()), kKeyBytes);
    heap.pop();
  }
  void reinsert(const char* key, int64_t ready_us) noexcept {
    (is_front(key) ? front_heap_ : delayed_).push(ready_us, key);
  }

  // True if a job that is ready before `ready_us` may have been evicted.
  bool has_evicted_before(int64_t ready_us) const noexcept { return delayed_.is_past_horizon(ready_us - 1); }

  size_t size() const noexcept { return fronts_.size() + front_heap_.size() + delayed_.size(); }

  static int64_t created_at_us(const char* key) noexcept {
    return static_cast<int64_t>(big_endian(load<uint64_t>(key + JobKey::kOrderAt + 1)));
  }

 private:
  using Band = std::array<char, JobKey::kOrderAt + 1>;  // scope, state and priority

  struct Front {
    JobKey key;
    bool is_at_end = false;  // the band is fully scanned; the next job written after `key` becomes the front
  };

  static int64_t earliest_of(const TimerHeap& heap) noexcept {
    return heap.size() == 0 ? TimerHeap::kNever : heap.next_us();
  }
  static Band band_of(const char* key) noexcept {
    Band band;
    std::memcpy(band.data(), key, band.size());
    return band;
  }

  void set_front(const char* key) noexcept {
    fronts_[band_of(key)] = {JobKey(key)};
    front_heap_.push(created_at_us(key), key);
  }

  std::string filter_;
  bool has_scope_;
  std::string scope_;
  bool is_tracking_ = false;
  std::map<Band, Front> fronts_;
  TimerHeap front_heap_{SIZE_MAX};  // fronts ordered by created_at
  TimerHeap delayed_;
  Band scanned_band_{};
  bool is_scanning_ = false;
};

// LRU cache with one OldestReady per recent query. It is small because every write of a pending job visits each entry.
//
// Requires the store mutex. A query also holds `query_mutex` throughout, so that only one thread scans at a time.
class OldestReadyCache {
 public:
  static constexpr size_t kMaxQueries = 32;
  static constexpr size_t kMaxKindIndexes = 4;
  static constexpr size_t kMaxEntries = 1024 * 1024;  // across queries; the most recent query is never evicted

  std::mutex query_mutex;

  // Finds or creates the entry for a query. The pointer is valid until the next call.
  OldestReady* find(const char* scope, const KindFilter& kinds, size_t delayed_limit) noexcept {
    const auto found =
        std::find_if(queries_.begin(), queries_.end(), [&](const auto& query) { return query->matches(scope, kinds); });
    if (found == queries_.end()) {
      queries_.insert(queries_.begin(), std::make_unique<OldestReady>(scope, kinds, delayed_limit));
    } else {
      std::rotate(queries_.begin(), found, found + 1);
    }
    while (queries_.size() > 1 && is_over_limit()) queries_.pop_back();
    return queries_.front().get();
  }

  // Finds or creates a scope's index by kind. The pointer is valid until the next call.
  OldestByKind* by_kind(const char* scope) noexcept {
    const auto found =
        std::find_if(indexes_.begin(), indexes_.end(), [&](const auto& index) { return index.is_for(scope); });
    if (found == indexes_.end()) {
      indexes_.emplace_front(scope);
    } else {
      indexes_.splice(indexes_.begin(), indexes_, found);
    }
    if (indexes_.size() > kMaxKindIndexes) indexes_.pop_back();
    return &indexes_.front();
  }

  // Reports a pending job that was just written to the indexes by kind.
  void offer_by_kind(const char* key, const Bytes& kind, int64_t not_before_us) noexcept {
    for (OldestByKind& index : indexes_) {
      if (index.covers(key)) index.add(key, kind, std::max(OldestReady::created_at_us(key), not_before_us));
    }
  }

  size_t size() const noexcept { return queries_.size(); }
  OldestReady* at(size_t i) const noexcept { return queries_[i].get(); }

  // Call when a pause is added or removed.
  void reset() noexcept {
    for (const auto& query : queries_) query->reset();
    for (OldestByKind& index : indexes_) index.reset();
  }

 private:
  bool is_over_limit() const noexcept {
    size_t entries = 0;
    for (const auto& query : queries_) entries += query->size();
    return queries_.size() > kMaxQueries || entries > kMaxEntries;
  }

  std::vector<std::unique_ptr<OldestReady>> queries_;  // most recently used first
  std::list<OldestByKind> indexes_;                    // likewise
};

}  // namespace telha
