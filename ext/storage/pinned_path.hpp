// Paths that lead to one open directory. An ordinary path can lead to a different one after a rename, a deletion, a
// symlink change or chdir(), and a store that used it would destroy the queue there.
//
// Linux resolves such paths itself, as /proc/self/fd/N. Without /proc they are emulated: they start with kPrefix, which
// does not exist, so only the functions here and PinnedFileSystem can use them. Any other use fails.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <cstdlib>
#include <map>
#include <mutex>
#include <string>
#include <string_view>

#include "storage/file_id.hpp"
#include "storage/platform.hpp"

namespace telha::pinned {

inline constexpr std::string_view kPrefix = "/dev/telha/fd/";

inline bool is_emulated(const std::string& path) noexcept { return path.starts_with(kPrefix); }

// The arguments of openat() and its relatives for any path, which must outlive them.
struct Location {
  int directory = AT_FDCWD;
  const char* name;

  explicit Location(const std::string& path) noexcept : name(path.c_str()) {
    if (!is_emulated(path)) return;
    char* rest = nullptr;
    directory = static_cast<int>(std::strtol(name + kPrefix.size(), &rest, 10));
    while (*rest == '/') ++rest;
    name = *rest == '\0' ? "." : rest;
  }
};

// These act as the system calls do. A new file has mode 0600.
inline int open(const std::string& path, int flags) noexcept {
  const Location file(path);
  return ::openat(file.directory, file.name, flags | O_CLOEXEC, 0600);
}
inline int stat(const std::string& path, struct stat* out, int flags = 0) noexcept {
  const Location file(path);
  return ::fstatat(file.directory, file.name, out, flags);
}
inline int chmod(const std::string& path, mode_t mode) noexcept {
  const Location file(path);
  return ::fchmodat(file.directory, file.name, mode, 0);
}
inline int unlink(const std::string& path) noexcept {
  const Location file(path);
  return ::unlinkat(file.directory, file.name, 0);
}
inline int rename(const std::string& from, const std::string& to) noexcept {
  const Location source(from), target(to);
  return ::renameat(source.directory, source.name, target.directory, target.name);
}

// The path with which each emulated directory was opened, by descriptor. Leaked, because threads outlive destructors.
inline auto& original_paths = *new std::map<int, std::string>();
inline auto& original_paths_mutex = *new std::mutex();

// Replaces an emulated path with an ordinary one, which may become stale and so must not be used to reach data. If the
// directory cannot be found, its name ends in " (deleted)", as in /proc.
inline std::string resolve(const std::string& path) noexcept {
  if (!is_emulated(path)) return path;
  const Location file(path);
  std::string directory = platform::path_of(file.directory);
  const auto is_current = [&] { return !directory.empty() && path_id(directory.c_str()) == file_id(file.directory); };
  if (!is_current()) {
    const std::lock_guard lock(original_paths_mutex);
    directory = original_paths[file.directory];
  }
  if (!is_current()) directory += " (deleted)";
  return file.name == std::string_view(".") ? directory : directory + '/' + file.name;
}

// Keeps a directory open and provides its pinned path.
class Directory {
 public:
  Directory() noexcept = default;
  Directory(const Directory&) = delete;
  Directory& operator=(const Directory&) = delete;
  ~Directory() { close(); }

  // Opens a directory. The last path component must not be a symlink. Returns 0 or an errno.
  int open(const char* path) noexcept {
    close();
    fd_ = ::open(path, platform::kPathOnly | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (fd_ < 0) return errno;
    path_ = platform::descriptor_path(fd_);
    if (path_id(path_.c_str()) == file_id(fd_)) return 0;
    path_ = std::string(kPrefix) + std::to_string(fd_);
    char absolute[PATH_MAX];
    const std::lock_guard lock(original_paths_mutex);
    original_paths[fd_] = ::realpath(path, absolute) != nullptr ? absolute : path;
    return 0;
  }

  void close() noexcept {
    if (fd_ >= 0) ::close(fd_);
    fd_ = -1;
  }

  // Leads to the directory while it is open. After close(), use it only in messages.
  const std::string& path() const noexcept { return path_; }
  int fd() const noexcept { return fd_; }

 private:
  int fd_ = -1;
  std::string path_;
};

}  // namespace telha::pinned
