// An interruptible sleep for one thread. Call set() under the mutex that guards its deadlines, then wait() without it.
#pragma once

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>

#include "cache/clock.hpp"
#include "storage/platform.hpp"
#if TELHA_LINUX
#include <poll.h>
#include <sys/timerfd.h>
#include <unistd.h>
#endif

namespace telha {

#if TELHA_LINUX
// A wall-clock timerfd, which also fires when the clock is stepped in
// either direction or the machine resumes from suspend, so that the thread can recompute its deadlines.
//
// The program may close the descriptor and reuse its number. All timerfds have one inode, so each is recognized by a
// unique repeat interval, which is too long to have any other effect.
class Alarm {
 public:
  Alarm() noexcept = default;
  Alarm(const Alarm&) = delete;
  Alarm& operator=(const Alarm&) = delete;
  ~Alarm() {
    if (is_open()) ::close(fd_);
  }

  // Creates the timer unless it is open. Returns 0 or an errno.
  int open() noexcept {
    if (is_open()) return 0;
    fd_ = ::timerfd_create(CLOCK_REALTIME, TFD_CLOEXEC);
    if (fd_ < 0) return errno;
    const itimerspec disarmed{.it_interval = tag_, .it_value = {}};
    ::timerfd_settime(fd_, 0, &disarmed, nullptr);
    return 0;
  }

  // Arms the timer, replacing the previous setting. A delay <= 0 fires immediately, and kNever disarms it.
  void set(int64_t delay_us) noexcept {
    constexpr int kCancelOnSet = TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET;
    if (open() != 0) return;
    for (int flags = kCancelOnSet;;) {
      itimerspec at{.it_interval = tag_, .it_value = {}};
      if (delay_us <= 0) {
        at.it_value.tv_nsec = 1;  // a time in the past; zero would disarm the timer
      } else if (delay_us != kNever) {
        const int64_t fire_at_us = wall_clock_us() + (delay_us < kMaxSleepUs ? delay_us : kMaxSleepUs);
        at.it_value.tv_sec = fire_at_us / 1'000'000;
        at.it_value.tv_nsec = fire_at_us % 1'000'000 * 1000;
      }
      if (::timerfd_settime(fd_, flags, &at, nullptr) == 0) return;
      // ECANCELED: the clock was stepped, so retry. EINVAL: the kernel lacks TFD_TIMER_CANCEL_ON_SET.
      if (errno == EINVAL && flags == kCancelOnSet) {
        flags = TFD_TIMER_ABSTIME;
      } else if (errno != ECANCELED) {
        return;
      }
    }
  }

  // Blocks until the timer fires. May return spuriously.
  void wait() noexcept {
    pollfd request{.fd = fd_, .events = POLLIN, .revents = 0};
    ::poll(&request, 1, kMaxWaitMs);
  }

  static constexpr int64_t kNever = INT64_MAX;

 private:
  static constexpr int64_t kMaxSleepUs = int64_t{24 * 3600} * 1'000'000;  // longer delays wake early
  static constexpr int kMaxWaitMs = 1000;  // a timer that the program has closed never fires

  static timespec new_tag() noexcept {
    static std::atomic<uint32_t> count{0};
    return {.tv_sec = 1'000'000'007, .tv_nsec = static_cast<long>(++count % 1'000'000'000)};
  }

  bool is_open() const noexcept {
    itimerspec timer{};
    return ::timerfd_gettime(fd_, &timer) == 0 && timer.it_interval.tv_sec == tag_.tv_sec &&
           timer.it_interval.tv_nsec == tag_.tv_nsec;
  }

  const timespec tag_ = new_tag();
  std::atomic<int> fd_{-1};
};
#else
// Cannot observe a clock step or a suspend, and therefore fires at least once a second.
class Alarm {
 public:
  int open() noexcept { return 0; }

  void set(int64_t delay_us) noexcept {
    const std::lock_guard lock(mutex_);
    delay_us_ = std::clamp<int64_t>(delay_us, 0, 1'000'000);
    changed_.notify_one();
  }

  void wait() noexcept {
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, std::chrono::microseconds(delay_us_));
  }

  static constexpr int64_t kNever = INT64_MAX;

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  int64_t delay_us_ = 0;
};
#endif

}  // namespace telha
