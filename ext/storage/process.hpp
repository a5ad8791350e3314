// Process-wide state: fork detection, and the registry that closes open stores at exit.
#pragma once

#include <pthread.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <unordered_set>

namespace telha::fork {

// Notices that this process is a forked copy of one that had a store open.
//
// RocksDB does not survive fork: its background threads are gone in the child, an open store writes into the parent's
// log, and even a store opened afresh in the child hangs at its first flush. So once a store was ever opened, a forked
// child may use none: every call is refused, and nothing of the copy is closed or freed.

// Held by a fork, and by whoever takes or drops a lock file: no child is born with a descriptor that is not tracked.
inline std::mutex locks_mutex;

// An open lock file stays locked for as long as any copy of its descriptor is open, so the child must drop its copies,
// or a forked worker would keep the directory locked after its parent has died. Fixed size: the handler that runs in
// the child may not allocate. Stores beyond it are still guarded; only their copies are not dropped.
inline constexpr size_t kTrackedLocks = 256;
inline std::array<std::atomic<int>, kTrackedLocks> tracked_locks{};  // descriptor + 1; 0 is a free slot
inline std::atomic<bool> opened{false};
inline std::atomic<bool> child{false};

// RocksDB's static destructors join threads that a forked child does not have: they hang or crash it. So the child ends
// as it would have, with the same status and its streams flushed, but without running them.
inline void exit_without_destructors(int status, void*) noexcept {
  std::fflush(nullptr);
  ::_exit(status);
}

// Called in a child that is about to exit: handlers run last one first. Not called by the fork itself, for a thread of
// the parent may have been registering a handler of its own, and the lock for that is then never given back in here.
inline void skip_destructors() noexcept { (void)::on_exit(exit_without_destructors, nullptr); }

inline void before_fork() noexcept { locks_mutex.lock(); }
inline void in_parent() noexcept { locks_mutex.unlock(); }

inline void in_child() noexcept {
  locks_mutex.unlock();
  if (!opened.load(std::memory_order_relaxed) || child.exchange(true, std::memory_order_relaxed)) return;
  for (auto& slot : tracked_locks) {
    const int stored = slot.exchange(0, std::memory_order_relaxed);
    if (stored != 0) ::close(stored - 1);
  }
}

// Whether stores are out of bounds in this process. Cheap enough for every call.
inline bool is_forked_child() noexcept { return child.load(std::memory_order_relaxed); }

// Called once, when the module is loaded: a process that forks while its first store is being opened is watched too.
inline int install_handlers() noexcept { return ::pthread_atfork(before_fork, in_parent, in_child); }

// Called before a store is opened. From then on the process has what a fork would tear.
inline void set_opened() noexcept { opened.store(true, std::memory_order_relaxed); }

inline void track_lock(int descriptor) noexcept {
  for (auto& slot : tracked_locks) {
    int expected = 0;
    if (slot.compare_exchange_strong(expected, descriptor + 1)) return;
  }
}

inline void untrack_lock(int descriptor) noexcept {
  for (auto& slot : tracked_locks) {
    int expected = descriptor + 1;
    if (slot.compare_exchange_strong(expected, 0)) return;
  }
}

}  // namespace telha::fork

namespace telha {

// Every store of the process, so that none is open when the process runs its static destructors.
//
// RocksDB's own are among them: a store that is open, or half opened by a daemon thread, crashes the process then.

template <typename Store>
class StoreRegistry {
 public:
  // Lives as long as the process: threads may still ask when destructors run.
  static StoreRegistry& of_process() noexcept {
    static StoreRegistry* const registry = new StoreRegistry();
    return *registry;
  }

  // Around the opening of a store; false when the process is ending and nothing may be opened any more.
  bool begin_open(Store* store) noexcept {
    std::lock_guard lock(mutex_);
    if (is_shutting_down_) return false;
    stores_.insert(store);
    ++opening_;
    return true;
  }

  void end_open() noexcept {
    std::lock_guard lock(mutex_);
    if (--opening_ == 0) opened_.notify_all();
  }

  // Before a store is freed; waits while close_all() may be closing it.
  void remove(Store* store) noexcept {
    std::lock_guard lock(mutex_);
    stores_.erase(store);
  }

  // Refuses to open more, waits for those that are half open, and closes all. Returns how many did not close well.
  size_t close_all() noexcept {
    std::unique_lock lock(mutex_);
    is_shutting_down_ = true;
    opened_.wait(lock, [this] { return opening_ == 0; });
    size_t failed = 0;
    for (Store* store : stores_) failed += store->close().ok() ? 0 : 1;
    return failed;
  }

 private:
  std::mutex mutex_;
  std::condition_variable opened_;
  std::unordered_set<Store*> stores_;
  size_t opening_ = 0;
  bool is_shutting_down_ = false;
};

}  // namespace telha
