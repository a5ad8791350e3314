// A deliberately unfair lock that serializes writing calls which are shorter than a thread wakeup. One acquisition is a
// "write turn".
//
// A write without fsync takes a few microseconds. Threads that pass the GIL and RocksDB's write queue back and forth
// between such writes spend most of their time sleeping and waking. release() therefore normally wakes no thread, which
// lets the same thread reacquire the lock for a burst of calls.
//
// The first waiter polls. It takes a free lock unless a burst is in progress. After kMaxBurst it requests a direct
// handoff at the end of the current call. An infrequent caller joins the head of the wait queue and requests the
// handoff immediately, so it does not wait for the bursts of other threads.
//
// Acquire without the GIL, and release with the GIL before any Python code runs. A thread that holds the GIL then never
// waits for a turn, so the holder of a turn can wait for the GIL without deadlock.
#pragma once

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <thread>

namespace telha {

class WriteTurns;

// The lock that a thread last released, and its turn count at that time.
struct LastTurn {
  const WriteTurns* owner = nullptr;
  uint64_t turn_count = 0;
};
inline thread_local LastTurn thread_last_turn;

class WriteTurns {
 public:
  // Permanently disables the lock and wakes all waiters. Interpreter shutdown can terminate a thread that holds a turn,
  // and other threads must not wait for it.
  void shut_down() noexcept {
    std::lock_guard lock(mutex_);
    is_shut_down_.store(true);
    for (Waiter* waiter = first_; waiter != nullptr; waiter = waiter->next) waiter->cv.notify_one();
    first_ = last_ = nullptr;  // the waiters are about to be destroyed, and no new ones can join
  }

  void acquire() noexcept {
    if (is_shut_down_.load(std::memory_order_relaxed)) return;
    const bool is_infrequent = is_infrequent_caller();
    if (try_acquire()) return begin(false);
    // Spin briefly: a thread woken by a new job arrives just before the enqueuing call releases its turn.
    for (int i = 0; i < kYields && !has_waiters_.load(std::memory_order_relaxed); ++i) {
      std::this_thread::yield();
      if (try_acquire()) return begin(false);
    }
    std::unique_lock lock(mutex_);
    if (is_shut_down_.load()) return;
    Waiter self;
    push_waiter(&self, is_infrequent);
    if (wait(&self, is_infrequent, lock)) begin(is_infrequent);
  }

  void release() noexcept {
    if (is_shut_down_.load(std::memory_order_relaxed)) return;
    thread_last_turn = {this, turn_count_.load(std::memory_order_relaxed)};
    if (hands_off_ || is_handoff_requested_.load()) {
      std::lock_guard lock(mutex_);
      if (first_ != nullptr && (hands_off_ || is_handoff_requested_.load())) {
        Waiter* const next = first_;
        pop_waiter();
        next->has_turn = true;
        next->cv.notify_one();
        return;
      }
    }
    is_locked_.store(false, std::memory_order_release);
  }

 private:
  using Clock = std::chrono::steady_clock;
  static constexpr std::chrono::microseconds kMinPollInterval{100};
  static constexpr std::chrono::microseconds kMaxPollInterval{1000};
  static constexpr std::chrono::microseconds kBusyCallInterval{10};  // more frequent calls count as a burst
  static constexpr std::chrono::microseconds kMaxBurst{5000};
  static constexpr int kYields = 40;
  static constexpr uint64_t kInfrequentAfterTurns = 20;

  struct Waiter {
    bool has_turn = false;
    Waiter* next = nullptr;
    std::condition_variable cv;
  };
  // True if other threads have taken many turns since this thread's last one.
  bool is_infrequent_caller() const noexcept {
    return thread_last_turn.owner != this ||
           turn_count_.load(std::memory_order_relaxed) - thread_last_turn.turn_count > kInfrequentAfterTurns;
  }

  bool try_acquire() noexcept { return !is_locked_.exchange(true, std::memory_order_acquire); }

  // Starts a turn. A caller that jumped the queue sets `hands_off`, so that its release() wakes the next waiter
  // directly.
  void begin(bool hands_off) noexcept {
    turn_count_.store(turn_count_.load(std::memory_order_relaxed) + 1, std::memory_order_relaxed);
    hands_off_ = hands_off;
  }

  // The methods below require mutex_.

  void push_waiter(Waiter* self, bool at_head) noexcept {
    has_waiters_.store(true, std::memory_order_relaxed);
    if (at_head && first_ != nullptr) {
      self->next = first_;
      first_ = self;
    } else {
      (last_ == nullptr ? first_ : last_->next) = self;
      last_ = self;
    }
    if (at_head) is_handoff_requested_.store(true);
  }

  // Removes the first waiter, which is receiving the turn, and wakes the next one to start polling.
  void pop_waiter() noexcept {
    is_handoff_requested_.store(false);
    first_ = first_->next;
    if (first_ == nullptr) {
      last_ = nullptr;
      has_waiters_.store(false, std::memory_order_relaxed);
    } else {
      first_->cv.notify_one();
    }
  }

  // Returns true once the turn is acquired, or false after shut_down().
  bool wait(Waiter* self, bool is_infrequent, std::unique_lock<std::mutex>& lock) noexcept {
    const auto handoff_deadline = Clock::now() + (is_infrequent ? std::chrono::microseconds(0) : kMaxBurst);
    auto poll_interval = kMinPollInterval;
    uint64_t previous_count = turn_count_.load(std::memory_order_relaxed);
    while (!self->has_turn) {
      if (is_shut_down_.load()) return false;
      if (first_ != self) {
        self->cv.wait(lock, [&] { return first_ == self || self->has_turn || is_shut_down_.load(); });
        previous_count = turn_count_.load(std::memory_order_relaxed);
        continue;
      }
      if (Clock::now() >= handoff_deadline) is_handoff_requested_.store(true);
      self->cv.wait_for(lock, poll_interval, [&] { return self->has_turn; });
      if (self->has_turn || first_ != self) continue;
      const uint64_t count = turn_count_.load(std::memory_order_relaxed);
      const bool is_busy = (count - previous_count) * kBusyCallInterval > poll_interval;
      if ((is_infrequent || !is_busy) && try_acquire()) {
        pop_waiter();
        return true;
      }
      previous_count = count;
      poll_interval = std::min(2 * poll_interval, kMaxPollInterval);
    }
    return true;
  }

  std::atomic<bool> is_locked_{false};
  std::atomic<uint64_t> turn_count_{0};            // written only by the holder
  bool hands_off_ = false;                         // accessed only by the holder
  std::atomic<bool> is_handoff_requested_{false};  // release() must pass the turn to the first waiter
  std::atomic<bool> has_waiters_{false};
  std::atomic<bool> is_shut_down_{false};
  std::mutex mutex_;  // guards the wait queue
  Waiter* first_ = nullptr;
  Waiter* last_ = nullptr;
};

}  // namespace telha
