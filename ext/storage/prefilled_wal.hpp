// The WAL file of mode `sync`, which keeps zeros written ahead of its records.
//
// An fsync after an append must also commit the file's size and extents. Overwriting zeros changes neither. RocksDB
// skips a zero tail during replay, and the sync mark distinguishes it from records that were lost.
//
// Records are written as whole pages. The earlier records in a page are rewritten unchanged, as in writeback from the
// page cache, so they survive whichever sectors reach the disk.
#pragma once

#include <fcntl.h>
#include <rocksdb/file_system.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <memory>
#include <string>
#include <utility>

#include "storage/synced_files.hpp"

namespace telha {

// Sync() may run concurrently with Append(). RocksDB serializes all other calls.
class PrefilledWal final : public rocksdb::FSWritableFile {
 public:
  using IOStatus = rocksdb::IOStatus;
  using Options = rocksdb::IOOptions;
  using Debug = rocksdb::IODebugContext;

  // A hint that this thread fsyncs right after its append, which is then faster with direct I/O. Appends that share a
  // later fsync are faster through the page cache.
  static inline thread_local bool is_sync_next = false;

  static IOStatus create(const std::string& path, std::unique_ptr<rocksdb::FSWritableFile>* out) noexcept {
    const int fd = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (fd < 0) return status_of(errno, path);
    *out = std::make_unique<PrefilledWal>(fd, path);
    return IOStatus::OK();
  }

  PrefilledWal(int fd, std::string path) noexcept : fd_(fd), path_(std::move(path)) {}
  PrefilledWal(const PrefilledWal&) = delete;
  PrefilledWal& operator=(const PrefilledWal&) = delete;
  ~PrefilledWal() override {
    if (fd_ >= 0) ::close(fd_);
  }

  IOStatus Append(const rocksdb::Slice& data, const Options&, Debug*) override {
    return status_of(append(data.data(), data.size()), path_);
  }
  IOStatus Append(const rocksdb::Slice& data, const Options& options, const rocksdb::DataVerificationInfo&,
                  Debug* debug) override {
    return Append(data, options, debug);
  }
  IOStatus Flush(const Options&, Debug*) override { return IOStatus::OK(); }
  IOStatus Sync(const Options&, Debug*) override { return status_of(::fdatasync(fd_) == 0 ? 0 : errno, path_); }
  bool IsSyncThreadSafe() const override { return true; }
  uint64_t GetFileSize(const Options&, Debug*) override { return size_; }

  IOStatus Close(const Options&, Debug*) override {
    if (fd_ < 0) return IOStatus::OK();
    if (filled_ > size_ || has_fill_failed_) {
      [[maybe_unused]] const int result = ::ftruncate(fd_, static_cast<off_t>(size_));  // only frees space
    }
    return status_of(::close(std::exchange(fd_, -1)) == 0 ? 0 : errno, path_);
  }

 private:
  static constexpr size_t kPageBytes = 4096;
  static constexpr size_t kBlockBytes = 32 << 10;  // of the log format; the zeros end with a whole block
  static constexpr size_t kBufferBytes = 128 << 10;
  static constexpr size_t kMaxFillBytes = 1 << 20;
  // Writing everything twice does not pay for a WAL that is hardly used, or for large appends.
  static constexpr uint64_t kPlainAppends = 64;
  static constexpr size_t kMaxMeanBytes = 64 << 10;

  static uint64_t round_up(uint64_t bytes, uint64_t unit) noexcept { return (bytes + unit - 1) / unit * unit; }

  static IOStatus status_of(int error, const std::string& path) noexcept {
    if (error == 0) return IOStatus::OK();
    IOStatus status = rocksdb::status_to_io_status(SyncedFiles::status_of(error, path));
    status.SetRetryable(status.IsNoSpace());  // as RocksDB does
    return status;
  }

  // Returns 0 or an errno.
  int append(const char* data, size_t bytes) noexcept {
    const uint64_t end = size_ + bytes;
    mean_bytes_ = (7 * mean_bytes_ + bytes) / 8;
    if (++appends_ > kPlainAppends && end > filled_ && mean_bytes_ <= kMaxMeanBytes && !has_fill_failed_) fill(end);
    const size_t head = size_ % kPageBytes, tail = end % kPageBytes;
    int error = 0;
    if (end <= filled_ && head + bytes <= kBufferBytes) {
      const size_t padded = round_up(head + bytes, kPageBytes);
      std::memcpy(buffer_ + head, data, bytes);
      std::memset(buffer_ + head + bytes, 0, padded - head - bytes);
      set_direct(is_sync_next);
      error = write(buffer_, padded, size_ - head);
    } else {
      set_direct(false);
      error = write(data, bytes, size_);
    }
    if (error != 0) return error;
    const size_t added = std::min(bytes, tail);
    std::memcpy(buffer_ + tail - added, data + bytes - added, added);
    size_ = end;
    return 0;
  }

  // Writes zeros after the page that holds `end`, in steps that grow with the file. The next fsync covers them. After
  // an error, such as a full disk, records are appended as usual and report their own errors.
  void fill(uint64_t end) noexcept {
    alignas(kPageBytes) static char zeros[kMaxFillBytes];  // not const, which would store it in the binary
    const uint64_t target = round_up(end + std::min<uint64_t>(end, kMaxFillBytes - kBlockBytes), kBlockBytes);
    set_direct(true);
    for (uint64_t offset = round_up(end, kPageBytes); offset < target;) {
      // A large buffered write creates large folios, which slow down every later fsync.
      const size_t bytes = is_direct_ ? target - offset : kPageBytes;
      if (write(zeros, bytes, offset) != 0) {
        has_fill_failed_ = true;
        // Return the space, which the next record may need.
        if (::ftruncate(fd_, static_cast<off_t>(size_)) == 0) filled_ = 0;
        return;
      }
      offset += bytes;
    }
    filled_ = target;
  }

  void set_direct(bool is_wanted) noexcept {
    is_wanted = is_wanted && supports_direct_;
    if (is_wanted == is_direct_) return;
    if (::fcntl(fd_, F_SETFL, is_wanted ? O_DIRECT : 0) == 0) {
      is_direct_ = is_wanted;
    } else {
      supports_direct_ = false;
    }
  }

  // Returns 0 or an errno.
  int write(const char* data, size_t bytes, uint64_t offset) noexcept {
    for (size_t done = 0; done < bytes;) {
      const ssize_t written = ::pwrite(fd_, data + done, bytes - done, static_cast<off_t>(offset + done));
      if (written == 0) return EIO;
      if (written > 0) {
        done += static_cast<size_t>(written);
      } else if (errno == EINVAL && is_direct_ && supports_direct_) {  // the device needs a larger alignment
        supports_direct_ = false;
        set_direct(false);
      } else if (errno != EINTR) {
        return errno;
      }
    }
    return 0;
  }

  int fd_;
  std::string path_;
  uint64_t size_ = 0;    // end of the records
  uint64_t filled_ = 0;  // end of the zeros
  uint64_t appends_ = 0;
  size_t mean_bytes_ = 0;  // moving average per append
  bool has_fill_failed_ = false;
  bool supports_direct_ = true;
  bool is_direct_ = false;
  alignas(kPageBytes) char buffer_[kBufferBytes];  // between appends, starts with the last partial page of records
};

}  // namespace telha
