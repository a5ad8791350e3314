// Admits concurrent writes, and can block them briefly to reach a point at which none is in flight.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <mutex>

namespace telha {

class WriteBarrier {
 public:
  // enter() and leave() bracket every write.
  void enter() noexcept {
    for (;;) {
      writers_.fetch_add(1);
      if (!is_blocked_.load()) return;
      leave();
      std::unique_lock lock(mutex_);
      changed_.wait(lock, [this] { return !is_blocked_.load(); });
    }
  }

  void leave() noexcept {
    if (writers_.fetch_sub(1) != 1 || !is_blocked_.load()) return;
    std::lock_guard lock(mutex_);
    changed_.notify_all();
  }

  // Waits for in-flight writes and blocks new ones until unblock(). Concurrent callers are serialized.
  void block() noexcept {
    block_mutex_.lock();
    std::unique_lock lock(mutex_);
    is_blocked_.store(true);
    changed_.wait(lock, [this] { return writers_.load() == 0; });
  }

  void unblock() noexcept {
    {
      std::lock_guard lock(mutex_);
      is_blocked_.store(false);
    }
    changed_.notify_all();
    block_mutex_.unlock();
  }

 private:
  std::atomic<uint64_t> writers_{0};
  std::atomic<bool> is_blocked_{false};
  std::mutex block_mutex_;
  std::mutex mutex_;
  std::condition_variable changed_;
};

}  // namespace telha
