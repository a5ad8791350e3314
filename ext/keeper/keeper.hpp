// The lease keeper: a native thread that renews leases without the GIL, with its timer and per-lease state.
#pragma once

#include <pthread.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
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
#include "record/bytes.hpp"

namespace telha {

// A sleep of one thread that others may cut short, and that knows of clocks that are set and of suspends.

// A timer of the kernel on the wall clock. It also rings when that clock is set, in either direction, and when the
// machine wakes up: whoever sleeps by it then looks at the time again. Methods but open() want what it wakes held by
// the caller's mutex, save wait().
class Alarm {
 public:
  Alarm() noexcept = default;
  Alarm(const Alarm&) = delete;
  Alarm& operator=(const Alarm&) = delete;
  ~Alarm() {
    if (timer_ >= 0) ::close(timer_);
  }

  // Returns 0 or an errno.
  int open() noexcept {
    if (timer_ < 0) timer_ = ::timerfd_create(CLOCK_REALTIME, TFD_CLOEXEC);
    return timer_ < 0 ? errno : 0;
  }

  // To ring after so many microseconds, at once for none, never for kNever. What was set before is forgotten.
  void set(int64_t left_us) noexcept {
    constexpr int kOnSet = TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET;
    for (int flags = kOnSet;;) {
      int64_t wall_us = 0, monotonic_ns = 0;
      read_system_clocks(&wall_us, &monotonic_ns);
      itimerspec at{};
      if (left_us <= 0) {
        at.it_value.tv_nsec = 1;  // long past
      } else if (left_us != kNever) {
        const int64_t ring_us = wall_us + (left_us < kMaxSleepUs ? left_us : kMaxSleepUs);
        at.it_value.tv_sec = ring_us / 1'000'000;
        at.it_value.tv_nsec = ring_us % 1'000'000 * 1000;
      }
      if (::timerfd_settime(timer_, flags, &at, nullptr) == 0) return;
      // ECANCELED: the clock was set meanwhile. EINVAL: a kernel that cannot tell.
      if (errno == EINVAL && flags == kOnSet) {
        flags = TFD_TIMER_ABSTIME;
      } else if (errno != ECANCELED) {
        return;
      }
    }
  }

  // Sleeps until it rings; may return early.
  void wait() noexcept {
    uint64_t rung = 0;
    (void)!::read(timer_, &rung, sizeof rung);
  }

  static constexpr int64_t kNever = INT64_MAX;

 private:
  static constexpr int64_t kMaxSleepUs = int64_t{24 * 3600} * 1'000'000;  // whoever wakes looks again

  int timer_ = -1;
};

// One lease that a keeper keeps: its token, when it is to be renewed, and when no longer. See keeper/keeper.hpp.

enum class RenewResult : int { kRenewed, kLost, kCompleted, kFailed };

// One lease to renew, and what became of it. The spans live as long as the call.
struct Renewal {
  const char* scope;      // 32 bytes, or null for any
  const char* job_id;     // 16 bytes
  const char* known_key;  // 58 bytes, or null
  Bytes worker_id;
  uint64_t lease_generation;
  RenewResult result = RenewResult::kFailed;
  int64_t deadline_us = 0;  // of a lease that was kept, here and below
  int64_t ttl_us = 0;
};

enum class StopReason : int { kNone, kLost, kTimeout, kStalled, kEnded };

// One lease that is kept.
class Hold {
 public:
  // Copies what it is given. A deadline below 0 is not known.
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

  // The holder is getting on. Any thread may say so at any time.
  void progress() noexcept {
    if (progress_us_ >= 0) stalls_at_us_.store(monotonic_us() + progress_us_, std::memory_order_relaxed);
  }

  void* wrapper = nullptr;  // whoever made it may keep something here

  static int64_t monotonic_us() noexcept {
    int64_t wall_us = 0, monotonic_ns = 0;
    read_system_clocks(&wall_us, &monotonic_ns);
    return monotonic_ns / 1000;
  }

 private:
  friend class Keeper;

  // All below is guarded by the keeper's mutex, save what never changes.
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

  // When a bound is reached.
  int64_t limit_us() const noexcept {
    return std::min(times_out_at_us_, stalls_at_us_.load(std::memory_order_relaxed));
  }

  char job_id_[16];
  char key_[58];
  bool has_scope_ = false, has_key_ = false;
  const std::string worker_id_;
  const uint64_t lease_generation_;
  int64_t ttl_us_;
  int64_t renew_at_us_;
  const int64_t times_out_at_us_;
  const int64_t progress_us_;  // below 0: without
  std::atomic<int64_t> stalls_at_us_{INT64_MAX};
  std::atomic<StopReason> stop_reason_{StopReason::kNone};
  const void* keeper_ = nullptr;
  size_t index_ = 0;  // among the keeper's holds, while it is not over
};

using HoldPtr = std::shared_ptr<Hold>;

inline HoldPtr make_hold(const Renewal& lease, int64_t timeout_us, int64_t progress_us) noexcept {
  return std::make_shared<Hold>(lease, timeout_us, progress_us);
}

// A thread that renews leases while their holders work, in need of nobody: no handler, no interpreter.
//
// telha_queue/keeper_thread.py is its readable twin. It knows tokens, deadlines and clocks, and how a store is reached
// is told to it: it knows nothing of RocksDB, and nothing of Python. Leases run on the time of the queue, bounds on the
// monotonic clock, for which a suspended machine does not age.

// How a keeper reaches a store.
struct Renewer {
  void* store = nullptr;
  // Renews up to kMaxBatch in one write, without a lock of the keeper's. False when the store is closed, for good.
  bool (*renew)(void* store, Renewal* renewals, size_t count, int64_t now_us) = nullptr;
  // The latest time that the store has seen; takes no lock.
  int64_t (*seen_us)(void* store) = nullptr;
};

// Safe to use from many threads. In a forked child, which has not its thread, nothing may be called but is_forked().
class Keeper {
 public:
  static constexpr size_t kMaxBatch = 1000;
  static constexpr int64_t kMinRenewIntervalUs = 1000;  // between two renewals, however short a ttl is

  // The store outlives it. `now_us`: the time of the queue.
  Keeper(const Renewer& renewer, int64_t now_us) noexcept : renewer_(renewer) {
    int64_t wall_us = 0;
    time_.now_us = now_us;
    read_system_clocks(&wall_us, &time_.monotonic_ns);
  }
  Keeper(const Keeper&) = delete;
  Keeper& operator=(const Keeper&) = delete;
  ~Keeper() { close(); }

  bool is_forked() const noexcept { return ::getpid() != pid_; }

  // Begins to renew; the first call starts the thread. Returns 0, the errno that is in the way of it, or kClosed.
  int hold(const HoldPtr* holds, size_t count) noexcept {
    std::lock_guard lock(mutex_);
    if (is_closed_) return kClosed;
    if (const int error = start(); error != 0) return error;
    int64_t first_us = INT64_MAX;
    const int64_t now_us = now(), bounds_us = Hold::monotonic_us();
    for (size_t i = 0; i < count; ++i) {
      holds[i]->keeper_ = this;
      holds[i]->index_ = holds_.size();
      holds_.push_back(holds[i]);
      first_us = std::min(first_us, left_us(*holds[i], now_us, bounds_us));
    }
    if (bounds_us + std::max<int64_t>(first_us, 0) < wakes_at_us_) wake_in(first_us);
    return 0;
  }

  // Stops to renew: no renewal begins afterwards. One that is over already is not told of any more.
  void end(const HoldPtr& held) noexcept {
    if (held->keeper_ != this) return;
    std::lock_guard lock(mutex_);
    if (held->stop_reason() == StopReason::kNone) {
      stop(held, StopReason::kEnded);
    } else {
      std::erase(stopped_, held);
    }
  }

  // Fills in what came to be over and was not ended, each once; sleeps until there is some, for at most `timeout_us`.
  // False when it is closed and there is none.
  bool wait(int64_t timeout_us, std::vector<HoldPtr>* found) noexcept {
    std::unique_lock lock(mutex_);
    stopped_cv_.wait_for(lock, std::chrono::microseconds(timeout_us),
                         [this] { return is_closed_ || !stopped_.empty(); });
    found->swap(stopped_);
    return !is_closed_ || !found->empty();
  }

  // Ends all holds, wakes those who wait, and waits for the thread.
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
  int start() noexcept {
    if (is_started_) return 0;
    if (const int error = alarm_.open(); error != 0) return error;
    try {
      thread_ = std::thread([this] { run(); });
    } catch (const std::system_error& error) {  // no room for another thread
      return error.code().value();
    }
    is_started_ = true;
    return 0;
  }

  void run() noexcept {
    ::pthread_setname_np(::pthread_self(), "telha-keeper");
    std::vector<HoldPtr> due;
    std::vector<Renewal> renewals;
    std::unique_lock lock(mutex_);
    while (!is_closed_) {
      wakes_at_us_ = 0;  // it is awake: nobody need wake it
      const int64_t now_us = now(), bounds_us = Hold::monotonic_us();
      stop_timed_out(bounds_us);
      find_due(now_us, &due);
      renewals.clear();
      for (const HoldPtr& held : due) renewals.push_back(held->renewal());
      if (due.empty()) {
        int64_t first_us = INT64_MAX;
        for (const HoldPtr& held : holds_) first_us = std::min(first_us, left_us(*held, now_us, bounds_us));
        wake_in(first_us);
        lock.unlock();
        alarm_.wait();
        lock.lock();
        continue;
      }
      lock.unlock();
      const bool is_open = renewer_.renew(renewer_.store, renewals.data(), renewals.size(), now_us);
      lock.lock();
      const int64_t renewed_us = now();
      for (size_t i = 0; i < due.size(); ++i) apply_result(due[i], renewals[i], renewed_us);
      due.clear();
      if (!is_open) end_all();
    }
  }

  // The time of the queue.
  int64_t now() noexcept {
    int64_t wall_us = 0, monotonic_ns = 0;
    read_system_clocks(&wall_us, &monotonic_ns);
    time_.advance_time(renewer_.seen_us(renewer_.store));
    return time_.at(wall_us, monotonic_ns);
  }

  static int64_t left_us(const Hold& hold, int64_t now_us, int64_t bounds_us) noexcept {
    return std::min(hold.renew_at_us_ - now_us, hold.limit_us() - bounds_us);
  }

  void wake_in(int64_t left_us) noexcept {
    const bool is_bounded = left_us < INT64_MAX / 2;
    wakes_at_us_ = is_bounded ? Hold::monotonic_us() + std::max<int64_t>(left_us, 0) : INT64_MAX;
    alarm_.set(is_bounded ? left_us : Alarm::kNever);
  }

  void stop_timed_out(int64_t bounds_us) noexcept {
    for (size_t i = holds_.size(); i-- > 0;) {  // backwards: the last one takes the place of one that is taken out
      const HoldPtr held = holds_[i];
      if (held->limit_us() > bounds_us) continue;
      stop(held, held->times_out_at_us_ <= bounds_us ? StopReason::kTimeout : StopReason::kStalled);
    }
  }

  // Those to renew now, and with them those that would be next, the longest due first.
  void find_due(int64_t now_us, std::vector<HoldPtr>* due) noexcept {
    const auto is_due = [now_us](const HoldPtr& held) { return held->renew_at_us_ <= now_us; };
    if (std::none_of(holds_.begin(), holds_.end(), is_due)) return;
    for (const HoldPtr& held : holds_) {
      if (held->renew_at_us_ <= now_us + held->ttl_us_ / 10) due->push_back(held);
    }
    if (due->size() <= kMaxBatch) return;
    const auto end = due->begin() + kMaxBatch;
    std::nth_element(due->begin(), end, due->end(), [](const HoldPtr& left, const HoldPtr& right) {
      return left->renew_at_us_ < right->renew_at_us_;
    });
    due->erase(end, due->end());
  }

  // What became of a renewal; of one that was ended meanwhile that is nobody's concern.
  void apply_result(const HoldPtr& held, const Renewal& renewal, int64_t now_us) noexcept {
    if (held->stop_reason() != StopReason::kNone) return;
    switch (renewal.result) {
      case RenewResult::kRenewed:
        if (renewal.ttl_us > 0) held->ttl_us_ = renewal.ttl_us;  // a record of an older writer has none
        held->renew_at_us_ =
            std::max(Hold::renew_time_us(renewal.deadline_us, held->ttl_us_), now_us + kMinRenewIntervalUs);
        break;
      case RenewResult::kFailed: held->renew_at_us_ = now_us + std::max(held->ttl_us_ / 10, kMinRenewIntervalUs); break;
      case RenewResult::kLost: stop(held, StopReason::kLost); break;
      case RenewResult::kCompleted: stop(held, StopReason::kEnded); break;
    }
  }

  void stop(HoldPtr held, StopReason why) noexcept {
    held->stop_reason_.store(why, std::memory_order_release);
    holds_.back()->index_ = held->index_;
    std::swap(holds_[held->index_], holds_.back());
    holds_.pop_back();
    if (why == StopReason::kEnded) return;
    stopped_.push_back(std::move(held));
    stopped_cv_.notify_all();
  }

  void end_all() noexcept {
    is_closed_ = true;
    while (!holds_.empty()) stop(holds_.back(), StopReason::kEnded);
    stopped_cv_.notify_all();
  }

  const Renewer renewer_;
  const pid_t pid_ = ::getpid();
  std::mutex join_mutex_;
  std::mutex mutex_;  // guards what follows; never held while a renewal is under way
  std::condition_variable stopped_cv_;
  Alarm alarm_;
  std::thread thread_;
  MonotonicTime time_;
  std::vector<HoldPtr> holds_;
  std::vector<HoldPtr> stopped_;  // and not told yet
  int64_t wakes_at_us_ = 0;       // on the monotonic clock
  bool is_started_ = false;
  bool is_closed_ = false;
};

}  // namespace telha
