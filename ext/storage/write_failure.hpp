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

#include "storage/pinned_file_system.hpp"
#include "storage/pinned_path.hpp"
#include "storage/settings.hpp"
#include "storage/status.hpp"

namespace telha {

inline constexpr size_t kProbeBytes = 1 << 20;  // roughly what opening a database with an empty WAL writes

// The free space that opening a directory needs, because it copies the WAL into SST files before deleting it.
[[gnu::cold, gnu::noinline]] inline uint64_t bytes_to_reopen(const std::string& directory) noexcept {
  PinnedFileSystem files;
  std::vector<std::string> names;
  if (!files.GetChildren(directory, {}, &names, nullptr).ok()) return 0;
  uint64_t total = kProbeBytes;
  for (const std::string& name : names) {
    uint64_t bytes = 0;
    if (name.ends_with(".log") && files.GetFileSize(directory + '/' + name, {}, &bytes, nullptr).ok()) total += bytes;
  }
  return total;
}

// The store's sticky write error. Thread-safe.
//
// After a write fails, later writes are rejected with the same cause until the database is reopened. The tail of the
// WAL is in an unknown state, and a RocksDB built with assertions may abort on another append or sync.
class WriteFailure {
 public:
  explicit WriteFailure(const Settings* settings) noexcept : settings_(settings) {}

  bool is_set() const noexcept { return is_set_.load(std::memory_order_acquire); }

  Status status() const noexcept {
    std::lock_guard lock(mutex_);
    Status status = Status::of(StatusCode::kWriteFailed);
    status.cause = std::make_shared<rocksdb::Status>(error_);
    status.generation = needed_bytes_;
    return status;
  }

  // Adds the space that is needed to the error that has just been recorded.
  Status with_needed_bytes(Status status) const noexcept {
    if (status.ok()) return status;
    std::lock_guard lock(mutex_);
    status.generation = needed_bytes_;
    return status;
  }

  void set_if_first(const rocksdb::Status& status) noexcept {
    std::lock_guard lock(mutex_);
    if (!is_set()) set(status);
  }

  // Overwrites the recorded error with a newer one, which is now the reason that writes are rejected.
  void replace(const rocksdb::Status& status) noexcept {
    std::lock_guard lock(mutex_);
    set(status);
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

  // Requires the mutex.
  void set(const rocksdb::Status& status) noexcept {
    is_set_.store(true);
    error_ = status;
    needed_bytes_ = bytes_to_reopen(settings_->path);
  }

  const Settings* const settings_;
  mutable std::mutex mutex_;
  std::atomic<bool> is_set_{false};
  rocksdb::Status error_;
  uint64_t needed_bytes_ = 0;
  std::atomic<int64_t> next_retry_{INT64_MIN};
};

// Tests whether a directory accepts writes by writing and fsyncing a small file. Reopening the database to find out
// would interrupt readers.
inline bool accepts_writes(const std::string& directory) noexcept {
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
