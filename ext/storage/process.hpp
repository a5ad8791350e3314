// Process-wide state: fork detection, the standard descriptors, and the registry that closes open stores at exit.
#pragma once

#include <fcntl.h>
#include <pthread.h>
#include <rocksdb/version.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <unordered_set>

#include "storage/platform.hpp"

namespace telha::fork {

// RocksDB is not fork-safe. Its background threads do not exist in the child, an inherited store would write to the
// parent's WAL, and even a newly opened store hangs at its first flush. Once a process has opened any store, its forked
// children therefore reject every store call, and never close or free an inherited store.

// Held across fork() and while acquiring or releasing an owner lock, so that a fork never sees a half-registered lock.
inline std::mutex locks_mutex;

// An flock lasts while any copy of its descriptor is open. The child must close its copies, or it would keep the
// directory locked after the parent dies. The array has a fixed size because the child's fork handler must not
// allocate. Stores beyond the limit are still locked and unusable in the child, but their descriptors stay open there.
inline constexpr size_t kTrackedLocks = 256;
inline std::array<std::atomic<int>, kTrackedLocks> tracked_locks{};  // descriptor + 1; 0 is a free slot
inline std::atomic<bool> has_opened_store{false};
inline std::atomic<bool> is_child{false};

// RocksDB's static destructors join threads that a forked child does not have, and hang or crash. This exit handler
// flushes stdio and exits with the original status before they run.
inline void exit_without_destructors(int status, void*) noexcept {
  std::fflush(nullptr);
  ::_exit(status);
}

// The alternative is LeakedPoolsEnv, which leaves the destructors no thread to wait for. That is true only from RocksDB
// 8.10, which setup.py therefore requires without glibc.
inline constexpr bool kSkipsDestructors =
    platform::kHasOnExit && (TELHA_LINUX || ROCKSDB_MAJOR * 100 + ROCKSDB_MINOR < 810);

// Call in a forked child just before it exits; exit handlers run in reverse order of registration. The fork handler
// cannot do this: another thread may have held libc's exit handler lock at the fork, leaving it locked in the child.
inline void skip_destructors() noexcept {
  if constexpr (kSkipsDestructors) platform::on_exit(exit_without_destructors);
}

inline void before_fork() noexcept { locks_mutex.lock(); }
inline void after_fork_in_parent() noexcept { locks_mutex.unlock(); }

inline void after_fork_in_child() noexcept {
  locks_mutex.unlock();
  if (!has_opened_store.load(std::memory_order_relaxed) || is_child.exchange(true, std::memory_order_relaxed)) return;
  for (auto& slot : tracked_locks) {
    const int stored = slot.exchange(0, std::memory_order_relaxed);
    if (stored != 0) ::close(stored - 1);
  }
}

// True if this process was forked after a store was opened, and so must not use any store. Cheap enough for every call.
inline bool is_forked_child() noexcept { return is_child.load(std::memory_order_relaxed); }

// Call once at module load, so that a fork during the first open is detected too.
inline int install_handlers() noexcept {
  return ::pthread_atfork(before_fork, after_fork_in_parent, after_fork_in_child);
}

// Call before opening a store. Children forked from then on cannot use stores.
inline void set_opened() noexcept { has_opened_store.store(true, std::memory_order_relaxed); }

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

// True if this process holds the owner lock on the file that `descriptor` refers to. Requires locks_mutex.
inline bool holds_lock_on(int descriptor) noexcept {
  struct stat file{}, held{};
  if (::fstat(descriptor, &file) != 0) return false;
  for (const auto& slot : tracked_locks) {
    const int stored = slot.load();
    if (stored == 0 || ::fstat(stored - 1, &held) != 0) continue;
    if (held.st_dev == file.st_dev && held.st_ino == file.st_ino) return true;
  }
  return false;
}

}  // namespace telha::fork

namespace telha {

// Opens /dev/null on any closed descriptor from 0 to 2. A new file gets the lowest free descriptor, so it would receive
// whatever a library prints to a closed stream. Call before each open: a program can close its streams at any time.
inline void reserve_standard_descriptors() noexcept {
  for (int standard = 0; standard <= STDERR_FILENO; ++standard) {
    if (::fcntl(standard, F_GETFD) >= 0) continue;
    int descriptor = ::open("/dev/null", O_RDWR);
    if (descriptor < 0) descriptor = ::open("/", platform::kPathOnly | O_CLOEXEC);  // a chroot without /dev
    if (descriptor > STDERR_FILENO) ::close(descriptor);  // another thread took the free one first
  }
}

// Tracks every store in the process, so that all can be closed before RocksDB's static destructors run. Those crash if
// a store is still open, or is being opened by a daemon thread. Thread-safe.
template <typename Store>
class StoreRegistry {
 public:
  // Leaked on purpose: other threads may still use the registry while static destructors run.
  static StoreRegistry& of_process() noexcept {
    static StoreRegistry* const registry = new StoreRegistry();
    return *registry;
  }

  // Registers a store before it opens; pair with end_open(). Returns false if the process is shutting down.
  bool begin_open(Store* store) noexcept {
    std::lock_guard lock(mutex_);
    if (is_shutting_down_) return false;
    stores_.insert(store);
    ++opens_in_progress_;
    return true;
  }

  void end_open() noexcept {
    std::lock_guard lock(mutex_);
    if (--opens_in_progress_ == 0) opens_done_.notify_all();
  }

  // Call before freeing a store. Blocks while close_all() is closing stores.
  void remove(Store* store) noexcept {
    std::lock_guard lock(mutex_);
    stores_.erase(store);
  }

  // Rejects new opens, waits for opens in progress and closes every store. Returns the number of failed closes.
  size_t close_all() noexcept {
    std::unique_lock lock(mutex_);
    is_shutting_down_ = true;
    opens_done_.wait(lock, [this] { return opens_in_progress_ == 0; });
    size_t failed = 0;
    for (Store* store : stores_) failed += store->close().ok() ? 0 : 1;
    return failed;
  }

 private:
  std::mutex mutex_;
  std::condition_variable opens_done_;
  std::unordered_set<Store*> stores_;
  size_t opens_in_progress_ = 0;
  bool is_shutting_down_ = false;
};

}  // namespace telha
