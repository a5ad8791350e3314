// Records the first failed write, and probes whether the disk accepts writes again.
#pragma once

#include <fcntl.h>
#include <rocksdb/status.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "storage/status.hpp"

namespace telha {

// The first write that failed, and when to try again.
//
// After a failed write every later one is refused with its cause: the log's tail is then in doubt, and RocksDB with
// assertions may abort when it is synced or appended to again. Opening the database anew ends that.

class WriteFailure {
 public:
  bool is_set() const noexcept { return is_set_.load(std::memory_order_acquire); }

  Status status() const noexcept {
    std::lock_guard lock(mutex_);
    Status status = Status::of(StatusCode::kWriteFailed);
    status.cause = std::make_shared<rocksdb::Status>(first_);
    return status;
  }

  void set_if_first(const rocksdb::Status& status) noexcept {
    std::lock_guard lock(mutex_);
    if (!is_set_.exchange(true)) first_ = status;
  }

  // The newest cause takes the place of the first: it is why the store cannot be written to now.
  void replace(const rocksdb::Status& status) noexcept {
    std::lock_guard lock(mutex_);
    first_ = status;
    is_set_.store(true);
  }

  void clear() noexcept {
    std::lock_guard lock(mutex_);
    first_ = rocksdb::Status();
    is_set_.store(false);
  }

  // Whether the caller is the one to try again: one of all threads, at most once a second.
  bool try_begin_retry() noexcept {
    const int64_t now = std::chrono::steady_clock::now().time_since_epoch().count();
    int64_t not_before = next_retry_.load();
    return is_set() && now >= not_before &&
           next_retry_.compare_exchange_strong(not_before, now + kRetryInterval.count());
  }

 private:
  static constexpr std::chrono::steady_clock::duration kRetryInterval = std::chrono::seconds(1);

  mutable std::mutex mutex_;
  std::atomic<bool> is_set_{false};
  rocksdb::Status first_;
  std::atomic<int64_t> next_retry_{INT64_MIN};
};

// Whether a directory takes writes again. A try costs a small file; opening the database to find out would
// close it for readers meanwhile.

inline bool accepts_writes(const std::string& directory) noexcept {
  constexpr size_t kBytes = 1 << 20;  // of the size of what opening writes
  const std::string path = directory + "/telha.probe";
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
  if (file < 0) return false;
  (void)::unlink(path.c_str());
  const std::vector<char> zeros(kBytes);
  const ssize_t written = ::write(file, zeros.data(), kBytes);
  const bool is_fine = written == static_cast<ssize_t>(kBytes) && ::fsync(file) == 0;
  ::close(file);
  return is_fine;
}

}  // namespace telha
