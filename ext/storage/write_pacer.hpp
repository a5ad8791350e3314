// Paces the retries of writes that RocksDB refused during a write stall.
#pragma once

#include <chrono>
#include <cstdint>
#include <mutex>
#include <thread>

namespace telha {

struct SleepingClock : std::chrono::steady_clock {
  static void sleep_for(duration time) noexcept { std::this_thread::sleep_for(time); }
};

// While compaction is behind, RocksDB limits the write rate and charges refused writes against that limit too.
// Retrying faster than the limit would block every write until compaction caught up. Writers therefore retry one at a
// time, after long enough to pay for both the refused attempt and the next.
template <typename Clock = SleepingClock>
class WritePacer {
 public:
  // Returns the first status of `write` that is not Incomplete, or of `background_error` that is not OK.
  // `rate_limit` returns bytes per second, or 0 if there is no limit.
  auto retry(uint64_t batch_bytes, auto write, auto rate_limit, auto background_error) noexcept {
    std::lock_guard lock(mutex_);
    for (auto refused_at = Clock::now();;) {
      Clock::sleep_for(std::chrono::milliseconds(1));
      if (auto error = background_error(); !error.ok()) return error;
      const uint64_t bytes_per_sec = rate_limit();
      const auto waited_ms = static_cast<uint64_t>((Clock::now() - refused_at) / std::chrono::milliseconds(1));
      if (bytes_per_sec != 0 && waited_ms * bytes_per_sec / 1000 < 2 * batch_bytes) continue;
      if (auto status = write(); !status.IsIncomplete()) return status;
      refused_at = Clock::now();
    }
  }

 private:
  std::mutex mutex_;
};

}  // namespace telha
