// Backpressure on enqueues while retention works through a backlog.
#pragma once

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <thread>

namespace telha {

// A token bucket that retention fills and enqueues drain, so that jobs are removed faster than they are added. It has
// no effect outside a retention pass, or on producers that are slower than retention.
//
// Thread-safe, and lock-free because a forked child may call admit(). A race only makes the balance inexact.
class EnqueueThrottle {
 public:
  // Allows `jobs` more enqueues, and enforces the limit until suspend().
  void grant(int64_t jobs) noexcept {
    balance_.store(std::clamp(balance_.load() + jobs, -kMaxBalance, kMaxBalance));
    is_active_.store(true);
  }

  void suspend() noexcept { is_active_.store(false); }

  // Call before enqueuing, without the GIL, a write turn or any lock. Waits at most kMaxWait.
  void admit(int64_t jobs) noexcept {
    if (is_active_.load(std::memory_order_relaxed) && jobs > 0) wait_and_charge(jobs);
  }

 private:
  static constexpr int64_t kMaxBalance = 10'000;
  static constexpr std::chrono::milliseconds kMaxWait{20};
  static constexpr std::chrono::microseconds kPollInterval{500};

  [[gnu::noinline]] void wait_and_charge(int64_t jobs) noexcept {
    const auto deadline = std::chrono::steady_clock::now() + kMaxWait;
    while (balance_.load() < 0 && is_active_.load()) {
      std::this_thread::sleep_for(kPollInterval);
      if (std::chrono::steady_clock::now() >= deadline) suspend();  // a blocked pass must not delay every call
    }
    balance_.fetch_sub(jobs);
  }

  std::atomic<bool> is_active_{false};
  std::atomic<int64_t> balance_{0};
};

}  // namespace telha
