// Records the first failed write, flush or compaction, and probes whether the disk accepts writes again.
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

#include "storage/pinned_path.hpp"
#include "storage/status.hpp"

namespace telha {

// The store's sticky write error. Thread-safe.
//
// After a write fails, later writes are rejected with the same cause until the database is reopened. The tail of the
// WAL is in an unknown state, and a RocksDB built with assertions may abort on another append or sync.
class WriteFailure {
 public:
  bool is_set() const noexcept { return is_set_.load(std::memory_order_acquire); }

  Status status() const noexcept {
    std::lock_guard lock(mutex_);
    Status status = Status::of(StatusCode::kWriteFailed);
    status.cause = std::make_shared<rocksdb::Status>(error_);
    return status;
  }

  void set_if_first(const rocksdb::Status& status) noexcept {
    std::lock_guard lock(mutex_);
    if (!is_set_.exchange(true)) error_ = status;
  }

  // Overwrites the recorded error with a newer one, which is now the reason that writes are rejected.
  void replace(const rocksdb::Status& status) noexcept {
    std::lock_guard lock(mutex_);
    error_ = status;
    is_set_.store(true);
  }

  void clear() noexcept {
    std::lock_guard lock(mutex_);
    error_ = rocksdb::Status();
    is_set_.store(false);
  }

  // Returns true if the caller should attempt recovery. Succeeds at most once per second across all threads.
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
  rocksdb::Status error_;
  std::atomic<int64_t> next_retry_{INT64_MIN};
};

// Tests whether a directory accepts writes by writing and fsyncing a small file. Reopening the database to find out
// would interrupt readers.
inline bool accepts_writes(const std::string& directory) noexcept {
  constexpr size_t kProbeBytes = 1 << 20;  // roughly what opening the database writes
  const std::string path = directory + "/telha.probe";
  const int fd = pinned::open(path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW);
  if (fd < 0) return false;
  (void)pinned::unlink(path);
  const std::vector<char> zeros(kProbeBytes);
  const ssize_t written = ::write(fd, zeros.data(), kProbeBytes);
  const bool is_ok = written == static_cast<ssize_t>(kProbeBytes) && platform::fsync(fd) == 0;
  ::close(fd);
  return is_ok;
}

}  // namespace telha
