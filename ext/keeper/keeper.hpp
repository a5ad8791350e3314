// The lease keeper: a native thread that renews leases without the GIL, with its per-lease state.
#pragma once

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <cstring>
#include <memory>
#include <mutex>
#include <string>
#include <system_error>
#include <thread>
#include <vector>

#include "cache/clock.hpp"
#include "keeper/alarm.hpp"
#include "record/bytes.hpp"
#include "storage/platform.hpp"

namespace telha {

// The values are part of the protocol in packed_renewals.hpp. kUnreachable: no owner process answered.
enum class RenewResult : int { kRenewed, kLost, kCompleted, kFailed, kUnreachable };

// A request to renew one lease, and its result. The pointers are valid only during the call that receives it.
struct Renewal {
  const char* scope;      // 32 bytes, or null for any scope
  const char* job_id;     // 16 bytes
  const char* known_key;  // 58 bytes, or null
  Bytes worker_id;
  uint64_t lease_generation;
  RenewResult result = RenewResult::kFailed;
  int64_t deadline_us = 0;  // set on kRenewed
  int64_t ttl_us = 0;       // set on kRenewed
};

enum class StopReason : int { kNone, kLost, kTimeout, kStalled, kEnded };

// A lease registered with a Keeper: its token, its next renewal time, and the limits at which renewal stops.
class Hold {
 public:
  // Copies the data in `lease`. A negative deadline means unknown and causes an immediate renewal. Renewal stops after
  // `timeout_us`, or after `progress_us` without a call to progress().
  Hold(const Renewal& lease, int64_t timeout_us, int64_t progress_us) noexcept
      : worker_id_(lease.worker_id.data, lease.worker_id.size),
        lease_generation_(lease.lease_generation),
        ttl_us_(lease.ttl_us),
        renew_at_us_(lease.deadline_us < 0 ? 0 : renew_time_us(lease.deadline_us, lease.ttl_us)),
        times_out_at_us_(monotonic_us() + timeout_us),
        progress_us_(progress_us) {
    std::memcpy(job_id_, lease.job_id, sizeof job_id_);
    has_scope_ = lease.scope != nullptr;
    has_key_ = lease.known_key != nullptr;
    if (has_scope_) std::memcpy(key_, lease.scope, 32);
    if (has_key_) std::memcpy(key_, lease.known_key, sizeof key_);
    progress();
  }

  StopReason stop_reason() const noexcept { return stop_reason_.load(std::memory_order_acquire); }

  // Restarts the stall timeout. Thread-safe.
  void progress() noexcept {
    if (progress_us_ >= 0) stalls_at_us_.store(monotonic_us() + progress_us_, std::memory_order_relaxed);
  }

  void* wrapper = nullptr;  // opaque pointer for use by the creator

  static int64_t monotonic_us() noexcept { return monotonic_clock_ns() / 1000; }

 private:
  friend class Keeper;

  // A lease is renewed once a third of its TTL has elapsed.
  static int64_t renew_time_us(int64_t deadline_us, int64_t ttl_us) noexcept {
    return deadline_us - ttl_us + ttl_us / 3;
  }

  Renewal renewal() const noexcept {
    return {.scope = has_scope_ ? key_ : nullptr,
            .job_id = job_id_,
            .known_key = has_key_ ? key_ : nullptr,
            .worker_id = {worker_id_.data(), worker_id_.size()},
            .lease_generation = lease_generation_};
  }

  // The monotonic time at which the hold times out or stalls, whichever comes first.
  int64_t limit_us() const noexcept {
    return std::min(times_out_at_us_, stalls_at_us_.load(std::memory_order_relaxed));
  }

  // Non-atomic members that change after registration are guarded by the keeper's mutex.
  char job_id_[16];
  char key_[58];
  bool has_scope_ = false, has_key_ = false;
  const std::string worker_id_;
  const uint64_t lease_generation_;
  int64_t ttl_us_;
  int64_t renew_at_us_;
  const int64_t times_out_at_us_;
  const int64_t progress_us_;  // stall timeout; negative disables it
  std::atomic<int64_t> stalls_at_us_{INT64_MAX};
  std::atomic<StopReason> stop_reason_{StopReason::kNone};
  const void* keeper_ = nullptr;
  size_t index_ = 0;  // position in Keeper::holds_, until the hold stops
};

using HoldPtr = std::shared_ptr<Hold>;

inline HoldPtr make_hold(const Renewal& lease, int64_t timeout_us, int64_t progress_us) noexcept {
  return std::make_shared<Hold>(lease, timeout_us, progress_us);
}

// The callbacks through which a Keeper accesses a store.
struct Renewer {
  void* store = nullptr;
  // Renews up to kMaxBatchJobs leases in one write. Called without the keeper's mutex. Returns false if the store is
  // permanently closed.
  bool (*renew)(void* store, Renewal* renewals, size_t count, int64_t now_us) = nullptr;
  // Returns the latest queue time that the store has seen. Called with the keeper's mutex held, so it must not lock.
  int64_t (*seen_us)(void* store) = nullptr;
  // Optional. Called by the keeper's thread as it exits, without the mutex.
  void (*finish)(void* store) = nullptr;
};

// Renews leases on its own thread, independently of handlers and the Python interpreter. telha_queue/keeper.py
// is the reference implementation.
//
// Lease deadlines use queue time. Timeouts and stall detection use the monotonic clock, which stops during a suspend.
//
// Thread-safe. A forked child has no keeper thread and may call only is_forked().
class Keeper {
 public:
  static constexpr int64_t kMinRenewIntervalUs = 1000;  // per lease, however short its TTL
  // Far below the time for which a new owner postpones reaping, so that overdue leases are renewed first.
  static constexpr int64_t kReconnectIntervalUs = 50'000;

  // The store must outlive the keeper. `now_us` is the current queue time.
  Keeper(const Renewer& renewer, int64_t now_us) noexcept : renewer_(renewer) {
    int64_t wall_us = 0;
    time_.now_us = now_us;
    read_system_clocks(&wall_us, &time_.monotonic_ns);
  }
  Keeper(const Keeper&) = delete;
  Keeper& operator=(const Keeper&) = delete;
  ~Keeper() { close(); }

  bool is_forked() const noexcept { return ::getpid() != pid_; }

  // Starts renewing the holds. The first call starts the thread. Returns 0, kClosed, or an errno if it cannot start.
  int hold(const HoldPtr* holds, size_t count) noexcept {
    std::lock_guard lock(mutex_);
    if (is_closed_) return kClosed;
    if (const int error = start(); error != 0) return error;
    int64_t wait_us = INT64_MAX;
    const int64_t now_us = now(), monotonic_us = Hold::monotonic_us();
    for (size_t i = 0; i < count; ++i) {
      holds[i]->keeper_ = this;
      holds[i]->index_ = holds_.size();
      // The deadline may come from an owner process whose queue time is ahead of this one's.
      if (holds[i]->renew_at_us_ - now_us > holds[i]->ttl_us_ / 3) {
        holds[i]->renew_at_us_ = now_us + holds[i]->ttl_us_ / 3;
      }
      holds_.push_back(holds[i]);
      wait_us = std::min(wait_us, next_delay_us(*holds[i], now_us, monotonic_us));
    }
    if (monotonic_us + std::max<int64_t>(wait_us, 0) < wakes_at_us_) wake_in(wait_us);
    return 0;
  }

  // Stops renewing a hold; a renewal in progress may still finish. If the hold had already stopped, wait() no longer
  // reports it.
  void end(const HoldPtr& entry) noexcept {
    if (entry->keeper_ != this) return;
    std::lock_guard lock(mutex_);
    if (entry->stop_reason() == StopReason::kNone) {
      stop(entry, StopReason::kEnded);
    } else {
      std::erase(stopped_, entry);
    }
  }

  // Waits up to `timeout_us` for holds that were lost, timed out or stalled, and moves them to `stopped`, which must be
  // empty. Each is reported once. Returns false if the keeper is closed and has nothing to report.
  bool wait(int64_t timeout_us, std::vector<HoldPtr>* stopped) noexcept {
    std::unique_lock lock(mutex_);
    stopped_cv_.wait_for(lock, std::chrono::microseconds(timeout_us),
                         [this] { return is_closed_ || !stopped_.empty(); });
    stopped->swap(stopped_);
    return !is_closed_ || !stopped->empty();
  }

  // Ends all holds, wakes callers of wait() and joins the thread. Idempotent.
  void close() noexcept {
    {
      std::lock_guard lock(mutex_);
      end_all();
      if (is_started_) alarm_.set(0);
    }
    std::lock_guard lock(join_mutex_);
    if (thread_.joinable()) thread_.join();
  }

  static constexpr int kClosed = -1;

 private:
  // Except for run(), the non-static methods below require mutex_.

  int start() noexcept {
    if (is_started_) return 0;
    if (const int error = alarm_.open(); error != 0) return error;
    try {
      thread_ = std::thread([this] { run(); });
    } catch (const std::system_error& error) {  // out of threads or memory
      return error.code().value();
    }
    is_started_ = true;
    return 0;
  }

  void run() noexcept {
    platform::name_thread("telha-keeper");
    std::vector<HoldPtr> due;
    std::vector<Renewal> renewals;
    std::unique_lock lock(mutex_);
    while (!is_closed_) {
      wakes_at_us_ = 0;  // awake, so hold() need not set the alarm
      const int64_t now_us = now(), monotonic_us = Hold::monotonic_us();
      stop_timed_out(monotonic_us);
      find_due(now_us, &due);
      renewals.clear();
      for (const HoldPtr& entry : due) renewals.push_back(entry->renewal());
      if (due.empty()) {
        int64_t wait_us = INT64_MAX;
        for (const HoldPtr& entry : holds_) wait_us = std::min(wait_us, next_delay_us(*entry, now_us, monotonic_us));
        wake_in(wait_us);
        lock.unlock();
        alarm_.wait();
        lock.lock();
        continue;
      }
      lock.unlock();
      const bool is_open = renewer_.renew(renewer_.store, renewals.data(), renewals.size(), now_us);
      lock.lock();
      const int64_t renewed_us = now();
      for (size_t i = 0; i < due.size(); ++i) apply_result(due[i], renewals[i], now_us, renewed_us);
      due.clear();
      if (!is_open) end_all();
    }
    lock.unlock();
    if (renewer_.finish != nullptr) renewer_.finish(renewer_.store);
  }

  // Returns the current queue time.
  int64_t now() noexcept {
    const int64_t seen_us = renewer_.seen_us(renewer_.store);
    int64_t wall_us = 0, monotonic_ns = 0;
    read_system_clocks(&wall_us, &monotonic_ns);
    time_.at(wall_us, monotonic_ns);  // first, because the store's time already includes the time that has elapsed
    return time_.advance_time(seen_us);
  }

  // Returns the time until the hold must be renewed or stopped.
  static int64_t next_delay_us(const Hold& hold, int64_t now_us, int64_t monotonic_us) noexcept {
    return std::min(hold.renew_at_us_ - now_us, hold.limit_us() - monotonic_us);
  }

  void wake_in(int64_t delay_us) noexcept {
    const bool is_finite = delay_us < INT64_MAX / 2;
    wakes_at_us_ = is_finite ? Hold::monotonic_us() + std::max<int64_t>(delay_us, 0) : INT64_MAX;
    alarm_.set(is_finite ? delay_us : Alarm::kNever);
  }

  void stop_timed_out(int64_t monotonic_us) noexcept {
    for (size_t i = holds_.size(); i-- > 0;) {  // backwards, because stop() moves the last hold into the freed slot
      const HoldPtr entry = holds_[i];
      if (entry->limit_us() > monotonic_us) continue;
      stop(entry, entry->times_out_at_us_ <= monotonic_us ? StopReason::kTimeout : StopReason::kStalled);
    }
  }

  // If any hold is due, collects all that are due within a tenth of their TTL, so that they share one write. Keeps the
  // kMaxBatchJobs most overdue.
  void find_due(int64_t now_us, std::vector<HoldPtr>* due) noexcept {
    const auto is_due = [now_us](const HoldPtr& entry) { return entry->renew_at_us_ <= now_us; };
    if (std::none_of(holds_.begin(), holds_.end(), is_due)) return;
    for (const HoldPtr& entry : holds_) {
      if (entry->renew_at_us_ <= now_us + entry->ttl_us_ / 10) due->push_back(entry);
    }
    if (due->size() <= kMaxBatchJobs) return;
    const auto end = due->begin() + kMaxBatchJobs;
    std::nth_element(due->begin(), end, due->end(), [](const HoldPtr& left, const HoldPtr& right) {
      return left->renew_at_us_ < right->renew_at_us_;
    });
    due->erase(end, due->end());
  }

  // Reschedules or stops a hold after a renewal. Ignores a hold that was ended while the renewal was in progress.
  void apply_result(const HoldPtr& entry, const Renewal& renewal, int64_t start_us, int64_t now_us) noexcept {
    if (entry->stop_reason() != StopReason::kNone) return;
    switch (renewal.result) {
      case RenewResult::kRenewed:
        if (renewal.ttl_us > 0) entry->ttl_us_ = renewal.ttl_us;  // records from older releases have no TTL
        // The lease was extended during the call, even if an owner process's queue time says otherwise.
        entry->renew_at_us_ =
            std::max(std::clamp(renewal.deadline_us - entry->ttl_us_, start_us, now_us) + entry->ttl_us_ / 3,
                     now_us + kMinRenewIntervalUs);
        break;
      case RenewResult::kFailed:
        entry->renew_at_us_ = now_us + std::max(entry->ttl_us_ / 10, kMinRenewIntervalUs);
        break;
      case RenewResult::kUnreachable:
        entry->renew_at_us_ = now_us + std::clamp(entry->ttl_us_ / 10, kMinRenewIntervalUs, kReconnectIntervalUs);
        break;
      case RenewResult::kLost: stop(entry, StopReason::kLost); break;
      case RenewResult::kCompleted: stop(entry, StopReason::kEnded); break;
    }
  }

  void stop(HoldPtr entry, StopReason reason) noexcept {
    entry->stop_reason_.store(reason, std::memory_order_release);
    holds_.back()->index_ = entry->index_;
    std::swap(holds_[entry->index_], holds_.back());
    holds_.pop_back();
    if (reason == StopReason::kEnded) return;
    stopped_.push_back(std::move(entry));
    stopped_cv_.notify_all();
  }

  void end_all() noexcept {
    is_closed_ = true;
    while (!holds_.empty()) stop(holds_.back(), StopReason::kEnded);
    stopped_cv_.notify_all();
  }

  const Renewer renewer_;
  const pid_t pid_ = ::getpid();
  std::mutex join_mutex_;  // serializes joining thread_
  std::mutex mutex_;       // guards the members below; never held during a renewal
  std::condition_variable stopped_cv_;
  Alarm alarm_;
  std::thread thread_;
  MonotonicTime time_;
  std::vector<HoldPtr> holds_;
  std::vector<HoldPtr> stopped_;  // not yet reported by wait()
  int64_t wakes_at_us_ = 0;       // on the monotonic clock
  bool is_started_ = false;
  bool is_closed_ = false;
};

}  // namespace telha
