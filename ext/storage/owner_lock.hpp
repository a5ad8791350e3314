// Exclusive ownership of a queue directory, which survives renaming the directory.
#pragma once

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <mutex>
#include <string>

#include "storage/pinned_path.hpp"
#include "storage/process.hpp"

namespace telha {

// An exclusive flock on `telha.lock`, which makes one process the owner of a queue directory.
//
// RocksDB's LOCK is an fcntl lock, which is released when any code in the process opens and closes that file, such as a
// backup or a recursive copy. An flock belongs to the open file description and is not affected. The lock file also
// identifies the directory as a queue, and stores the owner's PID and PID namespace for error messages only.
class OwnerLock {
 public:
  static constexpr const char* kName = "telha.lock";

  OwnerLock() noexcept = default;
  OwnerLock(const OwnerLock&) = delete;
  OwnerLock& operator=(const OwnerLock&) = delete;
  ~OwnerLock() { release(); }

  // Locks a directory without waiting for its owner. Returns 0 or an errno. EWOULDBLOCK means that it is already
  // locked; owner_pid() then returns the owner's PID, or 0 if unknown.
  int acquire(const char* directory) noexcept {
    const std::lock_guard lock(fork::locks_mutex);
    if (fd_ >= 0) return EALREADY;
    reserve_standard_descriptors();
    if (const int error = directory_.open(directory); error != 0) return error;
    const int error = try_lock();
    if (error != 0) directory_.close();
    return error;
  }

  void release() noexcept {
    if (fork::is_forked_child()) return;
    const std::lock_guard lock(fork::locks_mutex);
    if (fd_ < 0) return;
    // Unlock explicitly. A newly forked child has a copy of the descriptor until it first runs, and that copy would
    // keep the lock after close().
    ::flock(fd_, LOCK_UN);
    fork::untrack_lock(fd_);
    ::close(fd_);
    fd_ = -1;
    directory_.close();
  }

  // Pinned path of the locked directory. All files of the store must be accessed through it.
  const std::string& directory() const noexcept { return directory_.path(); }
  int directory_fd() const noexcept { return directory_.fd(); }
  int owner_pid() const noexcept { return owner_pid_; }

 private:
  int try_lock() noexcept {
    const std::string path = directory() + '/' + kName;
    fd_ = pinned::open(path, O_RDWR | O_CREAT | O_NOFOLLOW);
    if (fd_ < 0) return errno;
    if (::flock(fd_, LOCK_EX | LOCK_NB) != 0) {
      const int error = errno;
      read_owner();
      ::close(fd_);
      fd_ = -1;
      return error;
    }
    fork::track_lock(fd_);
    write_owner();
    return 0;
  }

  // Identifies this process's PID namespace, as in "pid:[4026531836]". Empty without /proc.
  static std::string pid_namespace() noexcept {
    char name[32];
    const ssize_t size = ::readlink("/proc/self/ns/pid", name, sizeof name);
    return std::string(name, size > 0 ? static_cast<size_t>(size) : 0);
  }

  // A PID from another namespace would name an unrelated process here, so it is reported as unknown.
  void read_owner() noexcept {
    char text[64];
    const ssize_t size = ::pread(fd_, text, sizeof text, 0);
    if (size <= 0) return;
    const char* const end = text + size;
    const std::string suffix(std::from_chars(text, end, owner_pid_).ptr, end);
    // Earlier releases, and owners without /proc, record no namespace.
    const bool is_local =
        owner_pid_ == ::getpid() ? fork::holds_lock_on(fd_) : suffix.size() <= 1 || suffix == '\n' + pid_namespace();
    if (!is_local) owner_pid_ = 0;
  }

  // Best effort: the PID only improves the error message of a second opener.
  void write_owner() noexcept {
    const std::string text = std::to_string(::getpid()) + '\n' + pid_namespace();
    if (::ftruncate(fd_, 0) != 0) return;
    const ssize_t written = ::pwrite(fd_, text.data(), text.size(), 0);
    (void)written;
  }

  pinned::Directory directory_;
  int fd_ = -1;
  int owner_pid_ = 0;
};

}  // namespace telha
