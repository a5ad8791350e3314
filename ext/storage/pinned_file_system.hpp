// Lets RocksDB use the emulated paths of storage/pinned_path.hpp. Other paths go to its default file system.
//
// Every call is relative to the directory's descriptor, so none can reach a directory that has taken its place.
// Syncs use platform::fsync, however RocksDB was compiled.
#pragma once

#include <dirent.h>
#include <fcntl.h>
#include <rocksdb/file_system.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "storage/pinned_path.hpp"
#include "storage/plain_file.hpp"
#include "storage/sync_mark.hpp"

namespace telha {

class PinnedFileSystem final : public rocksdb::FileSystemWrapper {
 public:
  using IOStatus = rocksdb::IOStatus;
  using Path = const std::string&;
  using Options = const rocksdb::IOOptions&;
  using FileOptions = const rocksdb::FileOptions&;
  using Debug = rocksdb::IODebugContext*;
  using WritableFile = std::unique_ptr<rocksdb::FSWritableFile>;

  PinnedFileSystem() : FileSystemWrapper(rocksdb::FileSystem::Default()) {}

  const char* Name() const override { return "TelhaPinnedFiles"; }

  IOStatus NewWritableFile(Path path, FileOptions options, WritableFile* out, Debug debug) override {
    if (!pinned::is_emulated(path)) return target()->NewWritableFile(path, options, out, debug);
    return PlainFile::open<PlainFile>(path, O_TRUNC, out);
  }
  IOStatus ReopenWritableFile(Path path, FileOptions options, WritableFile* out, Debug debug) override {
    if (!pinned::is_emulated(path)) return target()->ReopenWritableFile(path, options, out, debug);
    return PlainFile::open<PlainFile>(path, 0, out);
  }
  IOStatus DeleteFile(Path path, Options options, Debug debug) override {
    if (!pinned::is_emulated(path)) return target()->DeleteFile(path, options, debug);
    return io_status(pinned::unlink(path) == 0 ? 0 : errno, path);
  }
  IOStatus RenameFile(Path from, Path to, Options options, Debug debug) override {
    if (!pinned::is_emulated(from)) return target()->RenameFile(from, to, options, debug);
    return io_status(pinned::rename(from, to) == 0 ? 0 : errno, from);
  }
  IOStatus CreateDirIfMissing(Path path, Options options, Debug debug) override {
    return pinned::is_emulated(path) ? IOStatus::OK() : target()->CreateDirIfMissing(path, options, debug);
  }
  IOStatus NewDirectory(Path path, Options options, std::unique_ptr<rocksdb::FSDirectory>* out, Debug debug) override {
    if (!pinned::is_emulated(path)) return target()->NewDirectory(path, options, out, debug);
    *out = std::make_unique<Directory>(path);
    return IOStatus::OK();
  }

  // The same lock as RocksDB's, which keeps its tools out. OwnerLock already excludes this process's other stores.
  IOStatus LockFile(Path path, Options, rocksdb::FileLock** out, Debug) override {
    auto lock = std::make_unique<Lock>();
    lock->fd = pinned::open(path, O_RDWR | O_CREAT);
    struct flock range{};
    range.l_type = F_WRLCK;
    if (lock->fd < 0 || ::fcntl(lock->fd, F_SETLK, &range) != 0) return io_status(errno, "cannot lock " + path);
    *out = lock.release();
    return IOStatus::OK();
  }
  IOStatus UnlockFile(rocksdb::FileLock* lock, Options, Debug) override {
    delete lock;
    return IOStatus::OK();
  }

  IOStatus NewSequentialFile(Path path, FileOptions options, std::unique_ptr<rocksdb::FSSequentialFile>* out,
                             Debug debug) override {
    if (!pinned::is_emulated(path)) return target()->NewSequentialFile(path, options, out, debug);
    return PlainReader::open(path, out);
  }
  IOStatus NewRandomAccessFile(Path path, FileOptions options, std::unique_ptr<rocksdb::FSRandomAccessFile>* out,
                               Debug debug) override {
    if (!pinned::is_emulated(path)) return target()->NewRandomAccessFile(path, options, out, debug);
    return PlainReader::open(path, out);
  }
  IOStatus LinkFile(Path from, Path to, Options options, Debug debug) override {
    if (!pinned::is_emulated(from)) return target()->LinkFile(from, to, options, debug);
    const pinned::Location source(from), link(to);
    if (::linkat(source.directory, source.name, link.directory, link.name, 0) == 0) return IOStatus::OK();
    return errno == EXDEV || errno == ENOTSUP ? IOStatus::NotSupported(to)
                                              : io_status(errno, to);  // RocksDB then copies
  }
  IOStatus GetFileSize(Path path, Options options, uint64_t* out, Debug debug) override {
    if (!pinned::is_emulated(path)) return target()->GetFileSize(path, options, out, debug);
    struct stat file{};
    const int error = pinned::stat(path, &file) == 0 ? 0 : errno;
    *out = static_cast<uint64_t>(file.st_size);
    return io_status(error, path);
  }
  IOStatus FileExists(Path path, Options options, Debug debug) override {
    if (!pinned::is_emulated(path)) return target()->FileExists(path, options, debug);
    uint64_t bytes = 0;
    const IOStatus status = GetFileSize(path, options, &bytes, debug);
    return status.IsPathNotFound() ? IOStatus::NotFound() : status;
  }
  IOStatus GetChildren(Path path, Options options, std::vector<std::string>* out, Debug debug) override {
    if (!pinned::is_emulated(path)) return target()->GetChildren(path, options, out, debug);
    out->clear();
    const int fd = pinned::open(path, O_RDONLY | O_DIRECTORY);
    if (fd < 0) return errno == ENOENT ? IOStatus::NotFound(path) : io_status(errno, path);
    DIR* const listing = ::fdopendir(fd);
    while (listing != nullptr) {
      errno = 0;
      const dirent* const entry = ::readdir(listing);
      if (entry == nullptr) break;
      if (const std::string name = entry->d_name; name != "." && name != "..") out->push_back(name);
    }
    const int error = errno;
    listing != nullptr ? ::closedir(listing) : ::close(fd);
    return io_status(error, path);
  }
  IOStatus GetChildrenFileAttributes(Path path, Options options, std::vector<rocksdb::FileAttributes>* out,
                                     Debug debug) override {
    return FileSystem::GetChildrenFileAttributes(path, options, out, debug);  // calls the methods above
  }
  // RocksDB's version takes a file system that has no size for a full one. It also multiplies by f_bsize, which on
  // macOS is not the unit of the counts.
  IOStatus GetFreeSpace(Path path, Options, uint64_t* out, Debug) override {
    struct statvfs disk{};
    if (::statvfs(pinned::resolve(path).c_str(), &disk) != 0) return io_status(errno, path);
    const uint64_t blocks = ::geteuid() == 0 ? disk.f_bfree : disk.f_bavail;
    *out = disk.f_blocks == 0 ? UINT64_MAX : blocks * disk.f_frsize;
    return IOStatus::OK();
  }

 private:
  struct Directory final : rocksdb::FSDirectory {
    explicit Directory(std::string path) noexcept : path(std::move(path)) {}
    IOStatus Fsync(Options, Debug) override { return io_status(sync_file(path, O_DIRECTORY), path); }
    IOStatus Close(Options, Debug) override { return IOStatus::OK(); }
    const std::string path;
  };

  struct Lock final : rocksdb::FileLock {
    ~Lock() override {
      if (fd >= 0) ::close(fd);
    }
    int fd = -1;
  };
};

}  // namespace telha
