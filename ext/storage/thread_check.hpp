// Checks that threads can be created before RocksDB opens. RocksDB aborts the process if it cannot start one.
#pragma once

#include <rocksdb/options.h>
#include <rocksdb/status.h>

#include <exception>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace telha {

inline rocksdb::Status thread_error(const std::exception& error) noexcept {
  return rocksdb::Status::IOError(std::string("cannot start a storage thread: ") + error.what() +
                                  "; raise the limit on threads (ulimit -u, pids.max) or memory");
}

// Fails unless the background threads can start, and opens files serially if few more can. Best effort: other code may
// use up the limit after the check.
inline rocksdb::Status fit_to_thread_limit(rocksdb::DBOptions* options) noexcept {
  constexpr size_t kBackgroundThreads = 4;  // flush, compaction, RocksDB's timer and SyncThread
  const size_t wanted = kBackgroundThreads + static_cast<size_t>(options->max_file_opening_threads);
  rocksdb::Status status;
  std::vector<std::thread> threads;
  std::mutex mutex;
  try {
    std::lock_guard keep_running(mutex);
    while (threads.size() < wanted) threads.emplace_back([&mutex] { std::lock_guard lock(mutex); });
  } catch (const std::exception& error) {
    options->max_file_opening_threads = 1;
    if (threads.size() < kBackgroundThreads) status = thread_error(error);
  }
  for (std::thread& thread : threads) thread.join();
  return status;
}

}  // namespace telha
