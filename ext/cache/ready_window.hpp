// Ready windows: the next leasable jobs per scope and kind filter, in an LRU cache.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <list>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "cache/kind_filter.hpp"
#include "cache/oldest_ready.hpp"
#include "cache/pauses.hpp"
#include "cache/timer_heap.hpp"
#include "record/row.hpp"

namespace telha {

// Which jobs are next, in memory, so that a lease costs the same whatever lies in front of its job.
//
// One window per scope and filter that workers ask for. A window knows every pending job of its filter up to its
// cursor, in order, but for those that wait for others: those that are due are `ready`, the others `gated`. What is
// behind the cursor is found by a scan from there (store/lease_order.pxd). Deleted rows, gated rows and rows of other
// kinds are thus walked once and not at every lease.
//
// A cache and never the truth: an entry without a row may be out of date, so whoever takes it reads its row first. One
// with a row is what is stored unless the job is claimed, because every move is told of before its claim is given back
// (store/notify.pxd). What a window must not do is miss a job. All methods want the store's mutex held. No I/O, no
// clock.

// A job that is next, and its row as it is stored. Null when it has to be read: a gate has opened, or the row is large.
struct ReadyJob {
  JobKey key;
  Row row;

  const char* order() const noexcept { return key.order(); }
  size_t row_bytes() const noexcept { return row.is_null() ? 0 : row.bytes(); }
};

class ReadyWindow {
 public:
  static constexpr size_t kMaxRowBytes = 4 << 20;
  // Gated jobs may be many times as many as ready ones: to find them anew costs a scan of all rows.
  static constexpr size_t kDelayedPerReady = 16;

  ReadyWindow(const char* scope, std::string filter, size_t ready_limit)
      : filter_(std::move(filter)),
        scope_(scope ? std::string(scope, JobKey::kScopeBytes) : std::string()),
        ready_limit_(ready_limit),
        delayed_(ready_limit * kDelayedPerReady) {
    kinds = KindFilter::of(filter_);
  }
  ReadyWindow(const ReadyWindow&) = delete;
  ReadyWindow& operator=(const ReadyWindow&) = delete;

  KindFilter kinds;  // borrows from filter_

  const char* scope() const noexcept { return scope_.empty() ? nullptr : scope_.data(); }

  bool matches(const char* scope, const KindFilter& wanted) const noexcept {
    return (scope == nullptr) == scope_.empty() &&
           (scope == nullptr || std::memcmp(scope, scope_.data(), JobKey::kScopeBytes) == 0) && kinds == wanted;
  }

  // Tells of a pending job of a wanted kind that was written just now. One behind the cursor is left to the scan. A row
  // that is not current, because the job may have moved since, only says where to look.
  void offer(const Row& row, int64_t not_before_us, bool is_current) noexcept {
    if (!is_scanned(row.key() + JobKey::kOrderAt)) return;
    if (not_before_us >= 0) {
      delayed_.push(not_before_us, row.key());
    } else {
      insert({JobKey(row.key()), is_current ? row : Row()});
    }
  }

  // Tells of one that a scan has met; the scan then moves the cursor past it.
  void add(const char* key, const Bytes& value, int64_t not_before_us) noexcept {
    if (not_before_us >= 0) {
      delayed_.push(not_before_us, key);
    } else {
      const bool has_capacity = row_bytes_ + value.size < kMaxRowBytes;
      insert({JobKey(key), has_capacity ? Row::of(key, value) : Row()});
    }
  }

  // The first job that is ready, null when none is known to be. Opens the gates whose time has come.
  const ReadyJob* first(int64_t now_us) noexcept {
    if (delayed_.is_past_horizon(now_us)) restart();
    for (const char* key; (key = delayed_.top(now_us)) != nullptr;) {
      // A job behind the cursor will be met by the scan; before the cursor it has waited here.
      if (is_scanned(key + JobKey::kOrderAt)) insert({JobKey(key), Row()});
      delayed_.pop();
    }
    return ready_.empty() ? nullptr : &ready_.front();
  }

  // The job has left, or is leaving, the Pending state. A gate of its own that stays behind opens on nothing.
  void remove(const char* key) noexcept {
    const char* order = key + JobKey::kOrderAt;
    if (ready_.empty()) return;
    const int compared = compare_order(order, ready_.front().order());
    if (compared < 0) return;  // most jobs that move have left from the front
    const auto at = compared == 0 ? ready_.begin() : find(order);
    if (at == ready_.end() || compare_order(at->order(), order) != 0) return;
    row_bytes_ -= at->row_bytes();
    ready_.erase(at);
  }

  // When first() may have more to tell than now; TimerHeap::kNever when only offer() can change that.
  int64_t next_due_us() const noexcept { return delayed_.next_us(); }

  // Whether all jobs of the filter are known, so that none is left to scan for.
  bool is_complete() const noexcept { return is_complete_; }

  // The order from which a scan has to go on; empty for the beginning.
  const char* cursor() const noexcept { return cursor_.data(); }
  size_t cursor_size() const noexcept { return cursor_.size(); }

  // Around a scan, which add()s what it meets. It ends at the order of the last row that it has seen, or, with null,
  // at the end of all rows.
  void begin_scan() noexcept {
    if (cursor_.empty()) {
      delayed_.clear();
    } else {
      delayed_.erase_after(cursor_.data());
    }
    overflow_.clear();
    is_scanning_ = true;
  }
  void end_scan(const char* last_order) noexcept {
    is_scanning_ = false;
    if (!overflow_.empty() && (last_order == nullptr || compare_order(overflow_.data(), last_order) < 0)) {
      last_order = overflow_.data();
    }
    is_complete_ = last_order == nullptr;
    if (is_complete_) return;
    set_cursor(last_order);
    while (!ready_.empty() && compare_order(ready_.back().order(), last_order) > 0) pop_back();
  }

  // Forgets everything; the next scan starts at the beginning.
  void restart() noexcept {
    ready_.clear();
    row_bytes_ = 0;
    delayed_.clear();
    cursor_.clear();
    is_scanning_ = false;
    is_complete_ = false;
  }

  size_t size() const noexcept { return ready_.size() + delayed_.size(); }

 private:
  friend class ReadyWindows;

  bool is_scanned(const char* order) const noexcept {
    return is_complete_ || (!cursor_.empty() && compare_order(order, cursor_.data()) <= 0);
  }

  std::deque<ReadyJob>::iterator find(const char* order) noexcept {
    return std::lower_bound(ready_.begin(), ready_.end(), order, [](const ReadyJob& job, const char* wanted) {
      return compare_order(job.order(), wanted) < 0;
    });
  }

  // A job that is here already takes the row that it is told of with, which is a later one.
  void insert(ReadyJob job) noexcept {
    if (row_bytes_ + job.row_bytes() > kMaxRowBytes) job.row = Row();
    row_bytes_ += job.row_bytes();
    if (ready_.empty() || compare_order(ready_.back().order(), job.order()) < 0) {
      ready_.push_back(std::move(job));
    } else {
      const auto at = find(job.order());
      if (compare_order(at->order(), job.order()) == 0) {
        row_bytes_ -= at->row_bytes();
        at->row = std::move(job.row);
        return;
      }
      ready_.insert(at, std::move(job));
    }
    if (ready_.size() > ready_limit_) evict_last();
  }

  void pop_back() noexcept {
    row_bytes_ -= ready_.back().row_bytes();
    ready_.pop_back();
  }

  // Full: the last job is left to a later scan, which then starts before it. A scan under way goes on from where it
  // started in every scope, so the cursor stays until it ends.
  void evict_last() noexcept {
    pop_back();
    overflow_.assign(ready_.back().order(), JobKey::kOrderBytes);
    if (is_scanning_) return;
    set_cursor(overflow_.data());
    is_complete_ = false;
  }

  void set_cursor(const char* order) noexcept {
    cursor_.assign(order, JobKey::kOrderBytes);
    cursor_.push_back('\0');  // the least string that is greater
  }

  std::string filter_;
  std::string scope_;  // empty: all scopes
  size_t ready_limit_;
  std::deque<ReadyJob> ready_;
  size_t row_bytes_ = 0;  // of the rows in ready_
  TimerHeap delayed_;
  std::string cursor_;          // jobs up to and with it are known; a job's order and a zero byte
  size_t counted_entries_ = 0;  // the entries of it that Windows has counted, ...
  size_t counted_bytes_ = 0;    // ... and the bytes of their rows
  std::string overflow_;        // the last job that a scan under way has room for
  bool is_scanning_ = false;
  bool is_complete_ = false;
};

// The windows of a store, one per scope and filter that workers ask for. What one knows is cache/ready_window.hpp's
// affair. All methods want the store's mutex held.

// All windows of a store, bounded in number and in entries: the one that was asked for the longest time ago goes first.
class ReadyWindows {
 public:
  using Group = std::vector<ReadyWindow*>;
  static constexpr size_t kMaxWindows = 8 * 1024;
  static constexpr size_t kMaxEntries = 1024 * 1024;
  static constexpr size_t kMaxRowBytes = 64 << 20;

  Pauses pauses;                  // whose jobs no window is told of
  OldestReadyCache oldest_ready;  // what is known of jobs for another question: not which is next, but which has been
                                  // ready for longest

  // Before the first call of find(): how many ready jobs a window may hold.
  void set_ready_limit(size_t limit) noexcept { ready_limit_ = limit; }

  // The window of a scope (null: all scopes) and filter, made when it is new. It stays where it is until the next
  // call of find().
  ReadyWindow* find(const char* scope, const KindFilter& kinds) noexcept {
    if (!recent_.empty() &&
        recent_.front().window.matches(scope, kinds)) {  // a worker asks for the same again and again
      update_totals(&recent_.front().window);
      trim();
      return &recent_.front().window;
    }
    // The first byte keeps a scope's bytes from being read as a filter.
    std::string name = scope ? "s" + std::string(scope, JobKey::kScopeBytes) : std::string("a");
    name += kinds.name();
    const auto found = by_name_.find(name);
    if (found != by_name_.end()) {
      recent_.splice(recent_.begin(), recent_, found->second);
      update_totals(&recent_.front().window);
      trim();
      return &recent_.front().window;
    }
    recent_.emplace_front(std::move(name), scope, kinds.name(), ready_limit_);
    Slot& slot = recent_.front();
    by_name_.emplace(slot.name, recent_.begin());
    (scope ? by_scope_[std::string(scope, JobKey::kScopeBytes)] : any_).push_back(&slot.window);
    last_scope_.clear();
    trim();
    return &slot.window;
  }

  // The windows that a job of a scope can stand in: those of the scope, and those of all scopes (null).
  const Group* for_scope(const char* scope) const noexcept {
    if (scope == nullptr) return &any_;
    const std::string_view wanted(scope, JobKey::kScopeBytes);
    if (wanted != last_scope_) {  // jobs come in runs of a scope
      const auto found = by_scope_.find(wanted);
      last_scope_ = wanted;
      last_group_ = found == by_scope_.end() ? &none_ : &found->second;
    }
    return last_group_;
  }

  // Brings the number of entries up to date with a window that was told of a job, or filled.
  void update_totals(ReadyWindow* window) noexcept {
    entries_ += window->size() - window->counted_entries_;
    row_bytes_ += window->row_bytes_ - window->counted_bytes_;
    window->counted_entries_ = window->size();
    window->counted_bytes_ = window->row_bytes_;
  }

  // After windows were told of jobs: forgets those that nobody asks for when there is too much in all of them.
  // The window in front is in use.
  void trim() noexcept {
    while (recent_.size() > 1 && is_over_limit()) evict_oldest();
  }

  // What is paused in a scope, or in all (null), has changed: what the windows know of it is to be scanned for anew.
  void restart(const char* scope) noexcept {
    oldest_ready.reset();
    for (Slot& slot : recent_) {
      const char* const its = slot.window.scope();
      if (scope != nullptr && its != nullptr && std::memcmp(scope, its, JobKey::kScopeBytes) != 0) continue;
      slot.window.restart();
      update_totals(&slot.window);
    }
  }

  void remove(const char* key) noexcept {
    for (ReadyWindow* window : *for_scope(key)) window->remove(key);
    for (ReadyWindow* window : any_) window->remove(key);
  }

 private:
  struct Slot {
    Slot(std::string name_, const char* scope, std::string filter, size_t ready_limit)
        : name(std::move(name_)), window(scope, std::move(filter), ready_limit) {}
    std::string name;
    ReadyWindow window;
  };

  struct ScopeHash {  // so that a look-up need not make a string
    using is_transparent = void;
    size_t operator()(std::string_view scope) const noexcept { return std::hash<std::string_view>{}(scope); }
  };

  bool is_over_limit() const noexcept {
    return recent_.size() > kMaxWindows || entries_ > kMaxEntries || row_bytes_ > kMaxRowBytes;
  }

  void evict_oldest() noexcept {
    Slot& slot = recent_.back();
    const char* scope = slot.window.scope();
    const auto found = scope ? by_scope_.find(std::string_view(scope, JobKey::kScopeBytes)) : by_scope_.end();
    Group& windows = scope ? found->second : any_;
    entries_ -= slot.window.counted_entries_;
    row_bytes_ -= slot.window.counted_bytes_;
    std::erase(windows, &slot.window);
    if (scope != nullptr && windows.empty()) by_scope_.erase(found);
    last_scope_.clear();
    by_name_.erase(slot.name);
    recent_.pop_back();
  }

  size_t ready_limit_ = 4096;
  size_t entries_ = 0;
  size_t row_bytes_ = 0;
  std::list<Slot> recent_;  // the one asked for last in front
  std::unordered_map<std::string, std::list<Slot>::iterator> by_name_;
  std::unordered_map<std::string, Group, ScopeHash, std::equal_to<>> by_scope_;
  Group any_;
  Group none_;
  mutable std::string last_scope_;  // the scope that for_scope() was asked for last, empty for none
  mutable const Group* last_group_ = nullptr;
};

}  // namespace telha
