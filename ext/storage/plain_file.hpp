// Files for RocksDB that use plain reads and writes, and accept pinned paths.
#pragma once

#include <fcntl.h>
#include <rocksdb/file_system.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "storage/pinned_path.hpp"
#include "storage/synced_files.hpp"

namespace telha {

// Converts 0 or an errno.
inline rocksdb::IOStatus io_status(int error, const std::string& path) noexcept {
  if (error == 0) return rocksdb::IOStatus::OK();
  if (error == ENOENT) return rocksdb::IOStatus::PathNotFound(path);
  rocksdb::IOStatus status = rocksdb::status_to_io_status(SyncedFiles::status_of(error, path));
  status.SetRetryable(status.IsNoSpace());  // as RocksDB does
  return status;
}

// Sync() may run concurrently with Append(). The caller serializes all other calls.
class PlainFile : public rocksdb::FSWritableFile {
 public:
  using IOStatus = rocksdb::IOStatus;
  using Options = rocksdb::IOOptions;
  using Debug = rocksdb::IODebugContext;

  template <typename File>
  static IOStatus open(const std::string& path, int flags, std::unique_ptr<rocksdb::FSWritableFile>* out) noexcept {
    const int fd = pinned::open(path, O_RDWR | O_CREAT | flags);
    if (fd < 0) return io_status(errno, path);
    auto file = std::make_unique<File>(fd, path);
    file->size_ = static_cast<uint64_t>(::lseek(fd, 0, SEEK_END));
    *out = std::move(file);
    return IOStatus::OK();
  }

  PlainFile(int fd, std::string path) noexcept : fd_(fd), path_(std::move(path)) {}
  PlainFile(const PlainFile&) = delete;
  PlainFile& operator=(const PlainFile&) = delete;
  ~PlainFile() override {
    if (fd_ >= 0) ::close(fd_);
  }

  IOStatus Append(const rocksdb::Slice& data, const Options&, Debug*) final {
    const int error = append(data.data(), data.size());
    if (error == 0) size_ += data.size();
    return io_status(error, path_);
  }
  IOStatus Append(const rocksdb::Slice& data, const Options& options, const rocksdb::DataVerificationInfo&,
                  Debug* debug) final {
    return Append(data, options, debug);
  }
  IOStatus Flush(const Options&, Debug*) final { return IOStatus::OK(); }
  IOStatus Sync(const Options&, Debug*) final { return io_status(platform::fdatasync(fd_) == 0 ? 0 : errno, path_); }
  bool IsSyncThreadSafe() const final { return true; }
  uint64_t GetFileSize(const Options&, Debug*) final { return size_; }

  IOStatus Close(const Options&, Debug*) override {
    return io_status(fd_ < 0 || ::close(std::exchange(fd_, -1)) == 0 ? 0 : errno, path_);
  }

 protected:
  // Stores data at `size_`. Returns 0 or an errno.
  virtual int append(const char* data, size_t bytes) noexcept { return write(data, bytes, size_); }

  // Returns 0 or an errno.
  virtual int write(const char* data, size_t bytes, uint64_t offset) noexcept {
    for (size_t done = 0; done < bytes;) {
      const ssize_t written = ::pwrite(fd_, data + done, bytes - done, static_cast<off_t>(offset + done));
      if (written == 0) return EIO;
      if (written < 0 && errno != EINTR) return errno;
      if (written > 0) done += static_cast<size_t>(written);
    }
    return 0;
  }

  int fd_;
  std::string path_;
  uint64_t size_ = 0;  // end of the data
};

class PlainReader final : public rocksdb::FSSequentialFile, public rocksdb::FSRandomAccessFile {
 public:
  using IOStatus = rocksdb::IOStatus;
  using Options = rocksdb::IOOptions;
  using Debug = rocksdb::IODebugContext;

  template <typename File>
  static IOStatus open(const std::string& path, std::unique_ptr<File>* out) noexcept {
    const int fd = pinned::open(path, O_RDONLY);
    if (fd < 0) return io_status(errno, path);
    *out = std::make_unique<PlainReader>(fd, path);
    return IOStatus::OK();
  }

  PlainReader(int fd, std::string path) noexcept : fd_(fd), path_(std::move(path)) {}
  PlainReader(const PlainReader&) = delete;
  PlainReader& operator=(const PlainReader&) = delete;
  ~PlainReader() override { ::close(fd_); }

  IOStatus Read(uint64_t offset, size_t bytes, const Options&, rocksdb::Slice* out, char* scratch,
                Debug*) const override {
    *out = {scratch, 0};
    size_t done = 0;
    while (done < bytes) {
      const ssize_t count = ::pread(fd_, scratch + done, bytes - done, static_cast<off_t>(offset + done));
      if (count == 0) break;
      if (count < 0 && errno != EINTR) return io_status(errno, path_);
      if (count > 0) done += static_cast<size_t>(count);
    }
    *out = {scratch, done};
    return IOStatus::OK();
  }
  IOStatus Read(size_t bytes, const Options& options, rocksdb::Slice* out, char* scratch, Debug* debug) override {
    const IOStatus status = Read(offset_, bytes, options, out, scratch, debug);
    offset_ += out->size();
    return status;
  }
  IOStatus Skip(uint64_t bytes) override {
    offset_ += bytes;
    return IOStatus::OK();
  }

 private:
  const int fd_;
  const std::string path_;
  uint64_t offset_ = 0;
};

}  // namespace telha
