// System clocks, time that never moves backwards, and the store's creation timestamps.
#pragma once

#include <time.h>

#include <algorithm>
#include <atomic>
#include <cstdint>

#include "storage/platform.hpp"

namespace telha {

// Returns the time since the Unix epoch.
inline int64_t wall_clock_us() noexcept {
  timespec now{};
  clock_gettime(CLOCK_REALTIME, &now);
  return int64_t{now.tv_sec} * 1'000'000 + now.tv_nsec / 1000;
}

// Returns the time since an arbitrary origin.
inline int64_t monotonic_clock_ns() noexcept {
  timespec now{};
  clock_gettime(platform::kMonotonicClock, &now);
  return int64_t{now.tv_sec} * 1'000'000'000 + now.tv_nsec;
}

inline void read_system_clocks(int64_t* wall_us, int64_t* monotonic_ns) noexcept {
  *wall_us = wall_clock_us();
  *monotonic_ns = monotonic_clock_ns();
}

// Wall time that never decreases. While the wall clock is behind the latest time seen, it advances at the rate of the
// monotonic clock.
struct MonotonicTime {
  int64_t now_us = 0;
  int64_t monotonic_ns = 0;

  // Returns the current time, given readings of both system clocks.
  int64_t at(int64_t wall_us, int64_t monotonic_read_ns) noexcept {
    const int64_t elapsed_us = (monotonic_read_ns - monotonic_ns) / 1000;
    if (elapsed_us > 0) {
      monotonic_ns += 1000 * elapsed_us;  // carry the remainder, so that frequent calls lose no time
      advance_time(now_us + std::min(elapsed_us, INT64_MAX - now_us));
    }
    return advance_time(wall_us);
  }

  // Advances to at least `seen_us` and returns the current time.
  int64_t advance_time(int64_t seen_us) noexcept { return now_us = std::max(now_us, seen_us); }
};

// Tracks the latest time that the store has seen and assigns creation timestamps to jobs. Thread-safe.
class StoreClock {
 public:
  // Strictly increasing across the store, even if the clock repeats a value or steps backwards.
  uint64_t next_created_at(int64_t now_us) noexcept {
    uint64_t last = last_created_at_.load();
    uint64_t next = 0;
    do {
      next = std::min(std::max(last + 1, static_cast<uint64_t>(now_us)), kMaxTimeUs);
    } while (!last_created_at_.compare_exchange_weak(last, next));
    return next;
  }

  // The latest time known from stored jobs, the last clean close or any operation.
  uint64_t last_seen_us() const noexcept { return std::max(seen_us_.load(), last_created_at_.load()); }

  // Records the time of a call and returns the latest time of any call. A thread that was delayed after reading the
  // clock must not act on an earlier time than other threads already have.
  int64_t advance_time(int64_t now_us) noexcept {
    uint64_t seen = seen_us_.load(std::memory_order_relaxed);
    const auto now = static_cast<uint64_t>(now_us);
    while (seen < now && !seen_us_.compare_exchange_weak(seen, now)) {
    }
    return static_cast<int64_t>(std::max(seen, now));
  }

  void restore_clock(uint64_t last_created_at, uint64_t seen_us) noexcept {
    last_created_at_.store(last_created_at);
    seen_us_.store(seen_us);
    has_clock_.store(true);
  }

  // True once restore_clock() has run. Until then the times must not be written to disk.
  bool has_clock() const noexcept { return has_clock_.load(); }

 private:
  static constexpr uint64_t kMaxTimeUs = INT64_MAX;

  std::atomic<uint64_t> last_created_at_{0};
  std::atomic<uint64_t> seen_us_{0};
  std::atomic<bool> has_clock_{false};
};

}  // namespace telha
