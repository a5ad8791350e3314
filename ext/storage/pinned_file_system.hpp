// Lets RocksDB use the emulated paths of storage/pinned_path.hpp. Other paths go to its default file system.
//
// Every change is made relative to the directory's descriptor, so none can reach a directory that has taken its place.
// Syncs use platform::fsync, however RocksDB was compiled.
#pragma once

#include <fcntl.h>
#include <rocksdb/file_system.h>
#include <unistd.h>

#include <cerrno>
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

  // The calls below change nothing in the directory.

  IOStatus NewSequentialFile(Path path, FileOptions options, std::unique_ptr<rocksdb::FSSequentialFile>* out,
                             Debug debug) override {
    return target()->NewSequentialFile(pinned::resolve(path), options, out, debug);
  }
  IOStatus NewRandomAccessFile(Path path, FileOptions options, std::unique_ptr<rocksdb::FSRandomAccessFile>* out,
                               Debug debug) override {
    return target()->NewRandomAccessFile(pinned::resolve(path), options, out, debug);
  }
  IOStatus LinkFile(Path from, Path to, Options options, Debug debug) override {
    return target()->LinkFile(pinned::resolve(from), to, options, debug);
  }
  IOStatus FileExists(Path path, Options options, Debug debug) override {
    return target()->FileExists(pinned::resolve(path), options, debug);
  }
  IOStatus GetChildren(Path path, Options options, std::vector<std::string>* out, Debug debug) override {
    return target()->GetChildren(pinned::resolve(path), options, out, debug);
  }
  IOStatus GetChildrenFileAttributes(Path path, Options options, std::vector<rocksdb::FileAttributes>* out,
                                     Debug debug) override {
    return target()->GetChildrenFileAttributes(pinned::resolve(path), options, out, debug);
  }
  IOStatus GetFileSize(Path path, Options options, uint64_t* out, Debug debug) override {
    return target()->GetFileSize(pinned::resolve(path), options, out, debug);
  }
  IOStatus GetFreeSpace(Path path, Options options, uint64_t* out, Debug debug) override {
    return target()->GetFreeSpace(pinned::resolve(path), options, out, debug);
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
