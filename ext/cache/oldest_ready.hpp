// Caches, per scope and kind filter, which pending job has been ready the longest.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "cache/kind_filter.hpp"
#include "cache/timer_heap.hpp"
#include "record/bytes.hpp"

namespace telha {

// Which pending jobs have been ready for longest, for one question: a scope, or all, and a filter on kinds.
//
// Jobs of a band, that is of one scope and priority, stand in the order in which they were made, and none is ready
// before that. So each band is read from its front on, and no further than its jobs may be the oldest. In memory are
// the front of each band, and every job before it that became ready later than it was made, or will. The least of their
// times is the answer, if the job's row still says so (ops/stats.pxd). What was read once is not read again: of a job
// that comes back to where its band was read a write tells, and it is remembered.
//
// A cache and never the truth. All methods want the store's mutex held. No I/O, no clock.

class OldestReady {
 public:
  // Of more jobs before the fronts than `delayed_limit` the later ones are forgotten, and read again when it is their
  // time.
  OldestReady(const char* scope, const KindFilter& wanted, size_t delayed_limit) noexcept
      : filter_(wanted.name()),
        has_scope_(scope != nullptr),
        scope_(scope != nullptr ? std::string(scope, JobKey::kScopeBytes) : std::string()),
        delayed_(delayed_limit) {
    kinds = KindFilter::of(filter_);
  }
  OldestReady(const OldestReady&) = delete;
  OldestReady& operator=(const OldestReady&) = delete;

  KindFilter kinds;  // borrows from filter_

  bool matches(const char* scope, const KindFilter& wanted) const noexcept {
    return has_scope_ == (scope != nullptr) && (scope == nullptr || covers(scope)) && kinds == wanted;
  }
  bool covers(const char* scope) const noexcept {
    return !has_scope_ || std::memcmp(scope, scope_.data(), JobKey::kScopeBytes) == 0;
  }

  // Whether it is told of jobs. Whoever begins tells it of every band that there is.
  bool is_tracking() const noexcept { return is_tracking_; }
  void begin() noexcept { is_tracking_ = true; }
  void reset() noexcept {
    fronts_.clear();
    front_heap_.clear();
    delayed_.clear();
    is_scanning_ = false;
    is_tracking_ = false;
  }

  // The first row of a band; a job that has come meanwhile may stand before it.
  void register_band(const char* key) noexcept {
    const auto found = fronts_.find(band_of(key));
    if (found == fronts_.end() || compare_order(key + JobKey::kOrderAt, found->second.key.order()) < 0) set_front(key);
  }

  // Around the reading of a band behind its front: up to the next row, which was not read, or up to the last one that
  // there is. Of jobs that come meanwhile nobody knows whether the reading meets them, so all are remembered.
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

  // A job before the front of its band.
  void add(const char* key, int64_t ready_us) noexcept { delayed_.push(ready_us, key); }

  // Tells of a pending job that was written just now. One behind the front is met when the band is read on.
  void offer(const char* key, int64_t not_before_us) noexcept {
    if (!is_tracking_) return;
    const Band band = band_of(key);
    const auto found = fronts_.find(band);
    const bool is_known = found != fronts_.end();
    if ((is_known && compare_order(key + JobKey::kOrderAt, found->second.key.order()) <= 0) ||
        (is_scanning_ && band == scanned_band_)) {
      add(key, std::max(created_at_us(key), not_before_us));
    } else if (!is_known || found->second.is_at_end) {
      set_front(key);
    }
  }

  // The least time that it has; TimerHeap::kNever for none.
  int64_t earliest_us() const noexcept { return std::min(earliest_of(front_heap_), earliest_of(delayed_)); }

  // Takes out the job that it belongs to.
  void pop_earliest(char* key) noexcept {
    TimerHeap& heap = earliest_of(front_heap_) <= earliest_of(delayed_) ? front_heap_ : delayed_;
    std::memcpy(key, heap.top(heap.next_us()), JobKey::kBytes);
    heap.pop();
  }
  void reinsert(const char* key, int64_t ready_us) noexcept {
    (is_front(key) ? front_heap_ : delayed_).push(ready_us, key);
  }

  // Whether a job may have been forgotten that is ready before this time.
  bool has_evicted_before(int64_t ready_us) const noexcept { return delayed_.is_past_horizon(ready_us - 1); }

  size_t size() const noexcept { return fronts_.size() + front_heap_.size() + delayed_.size(); }

 private:
  using Band = std::array<char, JobKey::kOrderAt + 1>;  // scope, state and priority

  struct Front {
    JobKey key;
    bool is_at_end = false;  // it was read too, and the next job that comes behind it is the front
  };

  static int64_t earliest_of(const TimerHeap& heap) noexcept {
    return heap.size() == 0 ? TimerHeap::kNever : heap.next_us();
  }
  static Band band_of(const char* key) noexcept {
    Band band;
    std::memcpy(band.data(), key, band.size());
    return band;
  }
  static int64_t created_at_us(const char* key) noexcept {
    return static_cast<int64_t>(big_endian(load<uint64_t>(key + JobKey::kOrderAt + 1)));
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
  TimerHeap front_heap_{SIZE_MAX};  // the fronts, by when they were made
  TimerHeap delayed_;
  Band scanned_band_{};
  bool is_scanning_ = false;
};

// The questions for the oldest ready job that were asked last, and what is remembered for each
// (cache/oldest_ready.hpp).
//
// Every write tells each of them of its jobs, so they are few. Who asks holds `query_mutex`, so that one reads for all;
// all else wants the store's mutex held.

class OldestReadyCache {
 public:
  static constexpr size_t kMaxQueries = 32;
  static constexpr size_t kMaxEntries = 1024 * 1024;  // in all of them, but for the one that was asked last

  std::mutex query_mutex;

  // What is remembered for a question. It stays until the next call.
  OldestReady* find(const char* scope, const KindFilter& kinds, size_t delayed_limit) noexcept {
    const auto found =
        std::find_if(queries_.begin(), queries_.end(), [&](const auto& age) { return age->matches(scope, kinds); });
    if (found == queries_.end()) {
      queries_.insert(queries_.begin(), std::make_unique<OldestReady>(scope, kinds, delayed_limit));
    } else {
      std::rotate(queries_.begin(), found, found + 1);
    }
    while (queries_.size() > 1 && is_over_limit()) queries_.pop_back();
    return queries_.front().get();
  }

  size_t size() const noexcept { return queries_.size(); }
  OldestReady* at(size_t i) const noexcept { return queries_[i].get(); }

  // What is paused has changed.
  void reset() noexcept {
    for (const auto& age : queries_) age->reset();
  }

 private:
  bool is_over_limit() const noexcept {
    size_t entries = 0;
    for (const auto& age : queries_) entries += age->size();
    return queries_.size() > kMaxQueries || entries > kMaxEntries;
  }

  std::vector<std::unique_ptr<OldestReady>> queries_;  // the one asked last in front
};

}  // namespace telha
