// Exclusive ownership of a queue directory, which survives renaming the directory.
#pragma once

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <cstdlib>
#include <mutex>
#include <string>

#include "storage/process.hpp"

namespace telha {

// A directory that is held, whatever becomes of its path. A path means what stands there now: another
// directory once one was moved, a link was turned, or the process changed its own. The way through a descriptor leads
// to the same directory for as long as that is open. Knows nothing of queues.

class DirectoryHandle {
 public:
  DirectoryHandle() noexcept = default;
  DirectoryHandle(const DirectoryHandle&) = delete;
  DirectoryHandle& operator=(const DirectoryHandle&) = delete;
  ~DirectoryHandle() { close(); }

  // Holds what is a directory and no link to one: 0, or an errno.
  int open(const char* path) noexcept {
    close();
    file_ = ::open(path, O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (file_ < 0) return errno;
    path_ = "/proc/self/fd/" + std::to_string(file_);
    if (is_path_current()) return 0;
    // There is no /proc. The path without links does not change with the process's own directory.
    path_.clear();
    char* const real = ::realpath(path, nullptr);
    if (real != nullptr) path_ = real;
    std::free(real);
    if (is_path_current()) return 0;
    close();
    return ENOENT;  // it was moved this very moment
  }

  void close() noexcept {
    if (file_ >= 0) ::close(file_);
    file_ = -1;
  }

  // A path for as long as it is open; what it says afterwards is good for messages only.
  const std::string& path() const noexcept { return path_; }

 private:
  bool is_path_current() const noexcept {
    struct stat held{}, found{};
    return ::fstat(file_, &held) == 0 && ::stat(path_.c_str(), &found) == 0 && held.st_dev == found.st_dev &&
           held.st_ino == found.st_ino;
  }

  int file_ = -1;
  std::string path_;
};

// One process owns a queue directory, and holds that directory itself, wherever it is moved to.
//
// RocksDB's own LOCK is an fcntl lock, which any code of the owner drops by opening and closing that file: a backup or
// a recursive copy is enough. flock belongs to the open descriptor and does not have that weakness. The file also marks
// the directory as a queue, and holds the owner's process id, for the message only.

class OwnerLock {
 public:
  static constexpr const char* kName = "telha.lock";

  OwnerLock() noexcept = default;
  OwnerLock(const OwnerLock&) = delete;
  OwnerLock& operator=(const OwnerLock&) = delete;
  ~OwnerLock() { release(); }

  // Takes the lock of a directory: 0, or an errno. EWOULDBLOCK means that somebody else holds it; owner_pid() then
  // tells who, 0 when that cannot be told.
  int acquire(const char* directory) noexcept {
    const std::lock_guard lock(fork::locks_mutex);
    if (descriptor_ >= 0) return EALREADY;
    if (const int error = directory_.open(directory); error != 0) return error;
    const int error = take();
    if (error != 0) directory_.close();
    return error;
  }

  void release() noexcept {
    if (fork::is_forked_child()) return;
    const std::lock_guard lock(fork::locks_mutex);
    if (descriptor_ < 0) return;
    // Unlocked before it is closed: a child that was just forked holds a copy until it first runs, and a copy holds the
    // lock.
    ::flock(descriptor_, LOCK_UN);
    fork::untrack_lock(descriptor_);
    ::close(descriptor_);
    descriptor_ = -1;
    directory_.close();
  }

  // The directory that is owned, see storage/owner_lock.hpp: all files of a store are reached by it.
  const std::string& directory() const noexcept { return directory_.path(); }
  int owner_pid() const noexcept { return owner_pid_; }

 private:
  int take() noexcept {
    const std::string path = directory() + '/' + kName;
    descriptor_ = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (descriptor_ < 0) return errno;
    if (::flock(descriptor_, LOCK_EX | LOCK_NB) != 0) {
      const int error = errno;
      read_owner();
      ::close(descriptor_);
      descriptor_ = -1;
      return error;
    }
    fork::track_lock(descriptor_);
    write_owner();
    return 0;
  }

  void read_owner() noexcept {
    char text[16];
    const ssize_t size = ::pread(descriptor_, text, sizeof text, 0);
    if (size > 0) std::from_chars(text, text + size, owner_pid_);
  }

  // A failure to write the number is no failure to own the directory: the message of a second opener is poorer.
  void write_owner() noexcept {
    char text[16];
    const auto end = std::to_chars(text, text + sizeof text, ::getpid()).ptr;
    if (::ftruncate(descriptor_, 0) != 0) return;
    const ssize_t written = ::pwrite(descriptor_, text, static_cast<size_t>(end - text), 0);
    (void)written;
  }

  DirectoryHandle directory_;
  int descriptor_ = -1;
  int owner_pid_ = 0;
};

}  // namespace telha
