// What differs between Linux, macOS and Windows. TELHA_PORTABLE selects the code of macOS on Linux, to test it.
#pragma once

#include <fcntl.h>
#include <pthread.h>
#include <time.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <cstdlib>
#include <string>
#include <vector>

#if defined(__linux__) && !defined(TELHA_PORTABLE)
#define TELHA_LINUX 1
#include <poll.h>
#include <sys/epoll.h>
#else
#define TELHA_LINUX 0
#endif
#ifndef _WIN32
#include <sys/socket.h>
#endif

namespace telha::platform {

// Stops while the machine is suspended, except on Windows.
#ifdef __APPLE__
inline constexpr clockid_t kMonotonicClock = CLOCK_UPTIME_RAW;
#else
inline constexpr clockid_t kMonotonicClock = CLOCK_MONOTONIC;
#endif

inline void name_thread([[maybe_unused]] const char* name) noexcept {
#if TELHA_LINUX
  ::pthread_setname_np(::pthread_self(), name);
#endif
}

#ifndef _WIN32  // the rest serves queue directories, which Windows lacks

// Only glibc passes the exit status to an exit handler.
#ifdef __GLIBC__
inline constexpr bool kHasOnExit = true;
inline void on_exit(void (*handler)(int status, void*)) noexcept { (void)::on_exit(handler, nullptr); }
#else
inline constexpr bool kHasOnExit = false;
inline void on_exit(void (*)(int, void*)) noexcept {}
#endif

#ifdef __APPLE__
// ::fsync leaves the data in the drive's cache, so it serves only file systems that lack F_FULLFSYNC.
inline int fsync(int fd) noexcept {
  if (::fcntl(fd, F_FULLFSYNC) == 0) return 0;
  return errno == ENOTSUP || errno == ENOTTY || errno == EINVAL ? ::fsync(fd) : -1;
}
inline int fdatasync(int fd) noexcept { return fsync(fd); }

// Returns the present path of an open file. The caller must verify it, because the file may be deleted.
inline std::string path_of(int fd) noexcept {
  char path[PATH_MAX];
  return ::fcntl(fd, F_GETPATH, path) == 0 ? path : "";
}
#else
using ::fdatasync;
using ::fsync;
inline std::string path_of(int fd) noexcept {
  char path[PATH_MAX] = {};
  return ::readlink(("/proc/self/fd/" + std::to_string(fd)).c_str(), path, sizeof path - 1) > 0 ? path : "";
}
#endif

#if TELHA_LINUX
inline constexpr int kPathOnly = O_PATH;

// Returns a path that leads to an open directory for as long as it is open, or "" if the system has none.
inline std::string descriptor_path(int fd) noexcept {
  const std::string path = "/proc/self/fd/" + std::to_string(fd);
  return ::access(path.c_str(), F_OK) == 0 ? path : "";
}

inline int nonblocking_socket() noexcept { return ::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0); }

inline ssize_t send_nonblocking(int fd, const void* data, size_t size) noexcept {
  return ::send(fd, data, size, MSG_DONTWAIT | MSG_NOSIGNAL);
}

// Appends the ready descriptors of an epoll instance to `ready`, and returns their number, or -1 after a signal.
inline int epoll_ready(int epoll, std::vector<int>* ready, int timeout_ms) noexcept {
  epoll_event events[64];
  const int count = ::epoll_wait(epoll, events, std::size(events), timeout_ms);
  for (int i = 0; i < count; ++i) ready->push_back(int{events[i].data.fd});
  return count;
}

// Waits for less than a second until an epoll instance has an event. epoll_wait counts whole milliseconds.
inline void epoll_pause(int epoll, long timeout_ns) noexcept {
  pollfd request{.fd = epoll, .events = POLLIN, .revents = 0};
  const timespec timeout{.tv_sec = 0, .tv_nsec = timeout_ns};
  ::ppoll(&request, 1, &timeout, nullptr);
}
#else
inline constexpr int kPathOnly = O_RDONLY;

inline std::string descriptor_path(int) noexcept { return ""; }

inline int nonblocking_socket() noexcept {
  const int fd = ::socket(AF_UNIX, SOCK_STREAM, 0);
  ::fcntl(fd, F_SETFD, FD_CLOEXEC);
  ::fcntl(fd, F_SETFL, O_NONBLOCK);
  return fd;
}

// macOS waits for room in the socket's buffer despite MSG_DONTWAIT.
inline ssize_t send_nonblocking(int fd, const void* data, size_t size) noexcept {
  const int flags = ::fcntl(fd, F_GETFL);
  if (flags < 0 || ::fcntl(fd, F_SETFL, flags | O_NONBLOCK) != 0) return -1;
  const ssize_t count = ::send(fd, data, size, MSG_NOSIGNAL);
  const int error = errno;
  ::fcntl(fd, F_SETFL, flags);
  errno = error;
  return count;
}

// Never called: ext/_loop.pyx uses Python's `select.poll` instead, but Cython compiles both branches.
inline int epoll_ready(int, std::vector<int>*, int) noexcept { std::abort(); }
inline void epoll_pause(int, long) noexcept { std::abort(); }
#endif

#endif  // _WIN32

}  // namespace telha::platform
