// Works around a lost wakeup in RocksDB before 10.9 (facebook/rocksdb e687ca79b4).
//
// GetSortedWalFiles, which a checkpoint calls, waits on a condition variable until no thread is looking for obsolete
// files. A thread that finds none does not signal it, so in an idle database the wait never ends.
#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <system_error>
#include <thread>

namespace telha {

// Runs `call` while another thread periodically signals that condition variable. Returns false, without running it, if
// the thread cannot start. It may cancel a compaction of SpaceReclaimer, whose next round repeats it.
template <typename Db, typename Call>
bool run_with_wakeups(Db* db, Call call) noexcept {
  static constexpr std::chrono::milliseconds kInterval{250};
  std::mutex mutex;
  std::condition_variable finished;
  bool is_finished = false;
  std::thread thread;
  try {
    thread = std::thread([&] {
      std::unique_lock lock(mutex);
      while (!finished.wait_for(lock, kInterval, [&] { return is_finished; })) {
        db->DisableManualCompaction();  // signals unconditionally and does no I/O
        db->EnableManualCompaction();
      }
    });
  } catch (const std::system_error&) {
    return false;
  }
  call();
  {
    std::lock_guard lock(mutex);
    is_finished = true;
  }
  finished.notify_one();
  thread.join();
  return true;
}

}  // namespace telha
