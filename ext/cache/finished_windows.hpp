// Finished jobs by end time, for newest-first listings.
//
// Job keys are ordered by creation time, and an index row per completion would slow every job. Instead, a *window*
// holds the keys of all jobs of one state, live or archived, within a range of end times. A scan of that state fills
// it, and every write keeps it current. The windows of the newest live jobs are saved by a clean close, so the usual
// queries never scan.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <cstring>
#include <list>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "cache/outcome.hpp"
#include "cache/sorted_list.hpp"
#include "cache/timer_heap.hpp"
#include "record/bytes.hpp"
#include "record/row.hpp"

namespace telha {

// A job's place in a newest-first listing: a time, with the job id to break ties.
struct Position {
  static constexpr size_t kBytes = 24;

  uint64_t at_us = 0;
  uint64_t id_high = 0;
  uint64_t id_low = 0;

  static Position of(uint64_t at_us, const char* job_id) noexcept {
    return {at_us, big_endian(load<uint64_t>(job_id)), big_endian(load<uint64_t>(job_id + 8))};
  }
  // Reads a big-endian timestamp followed by an id, such as the end of a job key.
  static Position decode(const char* bytes) noexcept { return of(big_endian(load<uint64_t>(bytes)), bytes + 8); }
  static Position highest() noexcept { return {UINT64_MAX, UINT64_MAX, UINT64_MAX}; }

  void encode(char* out) const noexcept {
    const uint64_t words[] = {big_endian(at_us), big_endian(id_high), big_endian(id_low)};
    std::memcpy(out, words, kBytes);
  }

  auto operator<=>(const Position&) const noexcept = default;
};

// Selects the jobs of one state with `low` <= position < `high`.
struct NewestQuery {
  const char* scope = nullptr;  // null: all
  uint8_t state = 0;
  bool is_archived = false;
  Position low;
  Position high;
};

struct FinishedJob {
  uint64_t ended_at_us = 0;
  JobKey job_key;

  Position key() const noexcept { return Position::of(ended_at_us, job_key.bytes + Row::kJobIdAt); }
  uint8_t state() const noexcept { return static_cast<uint8_t>(job_key.bytes[Row::kStateAt]); }
};

// The finished jobs that one write batch adds and removes, in order.
class FinishedDeltas {
 public:
  struct Entry {
    FinishedJob job;
    bool is_archived;
    bool is_added;
  };

  void add(const char* key, bool is_archived, uint64_t ended_at_us) noexcept {
    entries_.push_back({{ended_at_us, JobKey(key)}, is_archived, true});
  }
  void remove(const char* key, bool is_archived, uint64_t ended_at_us) noexcept {
    entries_.push_back({{ended_at_us, JobKey(key)}, is_archived, false});
  }

  bool is_empty() const noexcept { return entries_.empty(); }
  const std::vector<Entry>& entries() const noexcept { return entries_; }

  void clear() noexcept {
    if (entries_.capacity() > kMaxRetainedEntries) entries_ = std::vector<Entry>();
    entries_.clear();
  }

 private:
  static constexpr size_t kMaxRetainedEntries = 128;  // limit on the capacity that a thread reuses

  std::vector<Entry> entries_;
};

// Every job of one state, and of one scope or all, with `low` <= position < `high`. Not thread-safe.
//
// It may also hold jobs that were removed while it was being filled, so the caller must check the stored row.
class FinishedWindow {
 public:
  bool is_filled = false;

  // Starts with the range below the query's `high`. Eviction raises the lower bound.
  explicit FinishedWindow(const NewestQuery& query) noexcept
      : scope_(query.scope == nullptr ? std::string_view() : std::string_view(query.scope, kScopeBytes)),
        state_(query.state),
        is_archived_(query.is_archived),
        high_(query.high) {}

  // Whether it follows the newest live jobs of all scopes.
  bool is_head() const noexcept { return scope_.empty() && !is_archived_ && high_ == Position::highest(); }

  bool has_same_source(const FinishedWindow& other) const noexcept {
    return scope_ == other.scope_ && state_ == other.state_ && is_archived_ == other.is_archived_ &&
           high_ == other.high_;
  }

  bool covers(const FinishedJob& job, bool is_archived) const noexcept {
    return job.state() == state_ && is_archived == is_archived_ && includes_scope(job.job_key.bytes) &&
           low_ <= job.key() && job.key() < high_;
  }

  // Requires covers(). Evicts the oldest job beyond `max_jobs`.
  void add(const FinishedJob& job, size_t max_jobs) noexcept {
    if (jobs_.find(job.key()) != nullptr) return;
    jobs_.insert(job);
    if (++size_ <= max_jobs) return;
    remove(jobs_.front().key());
    low_ = jobs_.front().key();
  }

  void remove(Position position) noexcept {
    if (jobs_.find(position) == nullptr) return;
    jobs_.erase(position);
    --size_;
  }

  // Replaces `out` with the query's newest `limit` jobs. Returns false if some of them may lie outside the window.
  bool read(const NewestQuery& query, size_t limit, List<FinishedJob>* out) const noexcept {
    if (!is_filled || query.state != state_ || query.is_archived != is_archived_ || query.high > high_) return false;
    if (query.scope == nullptr ? !scope_.empty() : !includes_scope(query.scope)) return false;
    out->clear();
    jobs_.visit_descending(query.high, [&](const FinishedJob& job) {
      if (job.key() < query.low) return false;
      if (query.scope == nullptr || std::memcmp(job.job_key.bytes, query.scope, kScopeBytes) == 0) {
        *out->add() = job;
      }
      return out->size() < limit;
    });
    return out->size() == limit || low_ <= query.low;
  }

  // Appends the state (1), the lower bound (24), the number of jobs (8), and the end time (8) and key of each of the
  // newest `max_jobs` jobs, oldest first.
  void write(size_t max_jobs, std::string* out) const noexcept {
    std::vector<const FinishedJob*> newest;
    jobs_.visit_descending(high_, [&](const FinishedJob& job) {
      newest.push_back(&job);
      return newest.size() < max_jobs;
    });
    char header[kHeaderBytes] = {static_cast<char>(state_)};
    (newest.size() < size_ ? newest.back()->key() : low_).encode(header + 1);
    const uint64_t count = big_endian(uint64_t{newest.size()});
    std::memcpy(header + 1 + Position::kBytes, &count, sizeof count);
    out->append(header, sizeof header);
    for (auto job = newest.rbegin(); job != newest.rend(); ++job) {
      const uint64_t ended_at_us = big_endian((*job)->ended_at_us);
      out->append(reinterpret_cast<const char*>(&ended_at_us), sizeof ended_at_us);
      out->append((*job)->job_key.bytes, kKeyBytes);
    }
  }

  // Fills a new window from the output of write() and removes that from `bytes`. Returns false if it is malformed.
  bool load(std::string_view* bytes) noexcept {
    if (bytes->size() < kHeaderBytes) return false;
    state_ = static_cast<uint8_t>(bytes->front());
    low_ = Position::decode(bytes->data() + 1);
    const uint64_t count = big_endian(telha::load<uint64_t>(bytes->data() + 1 + Position::kBytes));
    bytes->remove_prefix(kHeaderBytes);
    if (count > bytes->size() / kJobBytes) return false;
    for (uint64_t i = 0; i < count; ++i, bytes->remove_prefix(kJobBytes)) {
      const FinishedJob job{big_endian(telha::load<uint64_t>(bytes->data())), JobKey(bytes->data() + 8)};
      if (!covers(job, false)) return false;
      add(job, SIZE_MAX);
    }
    return is_filled = true;
  }

 private:
  static constexpr size_t kHeaderBytes = 1 + Position::kBytes + 8;
  static constexpr size_t kJobBytes = 8 + kKeyBytes;

  bool includes_scope(const char* scope) const noexcept {
    return scope_.empty() || std::memcmp(scope_.data(), scope, kScopeBytes) == 0;
  }

  std::string scope_;  // empty: all
  uint8_t state_;
  bool is_archived_;
  Position low_;
  Position high_;
  SortedList<FinishedJob> jobs_;
  size_t size_ = 0;
};

// The store's windows, at most 2.4 MB each. Thread-safe. No method blocks while holding the internal mutex.
class FinishedWindows {
 public:
  std::mutex fill_mutex;  // hold from begin_fill() to end_fill()

  // Applies and clears the deltas of a write. Call after the write, before releasing the locks of its jobs.
  void apply(bool is_written, FinishedDeltas* deltas) noexcept {
    std::lock_guard lock(mutex_);
    if (!is_written) windows_.clear();  // a failed write may still have reached the disk
    for (FinishedWindow& window : windows_) {
      for (const FinishedDeltas::Entry& entry : deltas->entries()) {
        if (!window.covers(entry.job, entry.is_archived)) continue;
        entry.is_added ? window.add(entry.job, max_jobs_) : window.remove(entry.job.key());
      }
    }
    deltas->clear();
  }

  // Replaces `out` with the query's newest `limit` jobs. Returns false if a window must be filled first.
  // Requires `limit` <= max_jobs().
  bool read(const NewestQuery& query, size_t limit, List<FinishedJob>* out) noexcept {
    std::lock_guard lock(mutex_);
    for (auto window = windows_.begin(); window != windows_.end(); ++window) {
      if (!window->read(query, limit, out)) continue;
      windows_.splice(windows_.begin(), windows_, window);
      return true;
    }
    return false;
  }

  // Adds an empty window for the query. Create the scan's iterator afterwards: each job is then seen by the scan or
  // reported by apply().
  void begin_fill(const NewestQuery& query) noexcept {
    std::lock_guard lock(mutex_);
    if (windows_.size() >= kMaxWindows) {
      const auto unused = std::find_if_not(windows_.rbegin(), windows_.rend(), is_head);
      windows_.erase(std::next(unused).base());
    }
    windows_.emplace_back(query);
    ++scans_;
  }

  // Adds a scanned job to the window that is being filled.
  void fill(const char* key, bool is_archived, uint64_t ended_at_us) noexcept {
    const FinishedJob job{ended_at_us, JobKey(key)};
    std::lock_guard lock(mutex_);
    if (is_filling() && windows_.back().covers(job, is_archived)) windows_.back().add(job, max_jobs_);
  }

  // Publishes the new window, or discards it if the scan failed.
  void end_fill(bool is_complete) noexcept {
    std::lock_guard lock(mutex_);
    if (!is_filling()) return;  // invalidated meanwhile
    FinishedWindow window = std::move(windows_.back());
    windows_.pop_back();
    if (!is_complete) return;
    window.is_filled = true;
    windows_.remove_if([&](const FinishedWindow& other) { return other.has_same_source(window); });
    windows_.push_front(std::move(window));
  }

  // Discards all windows, so that the next query scans.
  void invalidate() noexcept {
    std::lock_guard lock(mutex_);
    windows_.clear();
  }

  // Starts following a state of which the store has no live job.
  void add_empty_head(uint8_t state) noexcept {
    std::lock_guard lock(mutex_);
    windows_.emplace_front(head_query(state)).is_filled = true;
  }

  // Appends the newest part of each head window. Requires that no window is being filled.
  void save(std::string* out) noexcept {
    std::lock_guard lock(mutex_);
    for (const FinishedWindow& window : windows_) {
      if (window.is_head()) window.write(kSavedJobs, out);
    }
  }

  // Replaces all windows with the output of save(), or with none if it is malformed.
  void load(std::string_view bytes) noexcept {
    std::lock_guard lock(mutex_);
    windows_.clear();
    while (!bytes.empty()) {
      if (windows_.size() == kMaxHeads || !windows_.emplace_front(head_query(0)).load(&bytes)) return windows_.clear();
    }
  }

  size_t max_jobs() noexcept {
    std::lock_guard lock(mutex_);
    return max_jobs_;
  }

  // For tests.
  void set_max_jobs(size_t jobs) noexcept {
    std::lock_guard lock(mutex_);
    max_jobs_ = std::max<size_t>(jobs, 1);
  }
  uint64_t scans() noexcept {
    std::lock_guard lock(mutex_);
    return scans_;
  }

 private:
  static constexpr size_t kMaxHeads = 2;  // Completed and Dead
  static constexpr size_t kMaxWindows = 12;
  static constexpr size_t kSavedJobs = 2048;  // per head; every close writes them

  static NewestQuery head_query(uint8_t state) noexcept { return {nullptr, state, false, {}, Position::highest()}; }
  static bool is_head(const FinishedWindow& window) noexcept { return window.is_head(); }
  bool is_filling() const noexcept { return !windows_.empty() && !windows_.back().is_filled; }

  std::mutex mutex_;
  std::list<FinishedWindow> windows_;  // most recently used first, then the one being filled
  size_t max_jobs_ = 32 * 1024;
  uint64_t scans_ = 0;
};

}  // namespace telha
