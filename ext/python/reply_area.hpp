// Shared memory through which the owner of a shared queue passes payloads to one connection, with fewer copies than the
// socket makes. Where the system has no sealed memory files, no area is ever mapped.
#pragma once

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstring>
#include <utility>

#include "storage/platform.hpp"

namespace telha {

inline constexpr size_t kReplyAreaBytes = 1 << 20;

// A mapping of a whole area, which a forked child does not inherit.
class AreaMapping {
 public:
  AreaMapping() noexcept = default;
  AreaMapping(const AreaMapping&) = delete;
  AreaMapping& operator=(const AreaMapping&) = delete;
  ~AreaMapping() { unmap(); }

  bool map([[maybe_unused]] int file, [[maybe_unused]] int protection) noexcept {
#if TELHA_LINUX
    void* const data = ::mmap(nullptr, kReplyAreaBytes, protection, MAP_SHARED, file, 0);
    if (data == MAP_FAILED) return false;
    data_ = static_cast<char*>(data);
    pid_ = ::getpid();
    if (::madvise(data, kReplyAreaBytes, MADV_DONTFORK) != 0) unmap();
#endif
    return data_ != nullptr;
  }

  void unmap() noexcept {
    if (data() != nullptr) ::munmap(data_, kReplyAreaBytes);
    data_ = nullptr;
  }

  // Null if nothing is mapped. In a forked child, the address may belong to another mapping.
  char* data() const noexcept { return data_ != nullptr && pid_ == ::getpid() ? data_ : nullptr; }

 private:
  char* data_ = nullptr;
  pid_t pid_ = 0;
};

#if TELHA_LINUX
// The arguments of sendmsg() or recvmsg() for some bytes and one descriptor.
struct DescriptorMessage {
  DescriptorMessage(const char* data, size_t size) noexcept : bytes{const_cast<char*>(data), size} {
    header.msg_iov = &bytes;
    header.msg_iovlen = 1;
    header.msg_control = control;
    header.msg_controllen = CMSG_LEN(sizeof(int));  // CMSG_SPACE would leave room for a second descriptor
  }

  iovec bytes;
  alignas(cmsghdr) char control[CMSG_SPACE(sizeof(int))] = {};
  msghdr header{};
};
#endif

// The owner's end. It never reads the area, and the client can neither write to it nor resize it.
class AreaWriter {
 public:
  ~AreaWriter() { close(); }

  // Returns the area's memory, or null if it has not been created.
  char* data() const noexcept { return mapping_.data(); }

  // Requires that there is no area yet. A failure leaves it so.
  void create() noexcept {
#if TELHA_LINUX
    constexpr int kSealFutureWrite = 0x10;  // since Linux 5.1; older headers lack it
    constexpr int kSeals = F_SEAL_SHRINK | F_SEAL_GROW | kSealFutureWrite | F_SEAL_SEAL;
    if (count_ >= kMaxAreas) return;
    is_counted_ = true;
    ++count_;
    file_ = ::memfd_create("telha-replies", MFD_CLOEXEC | MFD_ALLOW_SEALING);
    // The pages are allocated now, because a later failure to allocate one would raise SIGBUS.
    const bool is_ready = file_ >= 0 && ::fallocate(file_, 0, 0, kReplyAreaBytes) == 0 &&
                          mapping_.map(file_, PROT_READ | PROT_WRITE) && ::fcntl(file_, F_ADD_SEALS, kSeals) == 0;
    if (!is_ready) close();
#endif
  }

  // Idempotent.
  void close() noexcept {
    mapping_.unmap();
    close_file();
    if (std::exchange(is_counted_, false)) --count_;
  }

  // Like send_some() in python/sockets.pxd. The descriptor of a new area goes with the bytes, if the system allows it.
  ssize_t send_some(int socket, const char* data, size_t size) noexcept {
#if TELHA_LINUX
    if (file_ >= 0) {
      DescriptorMessage message(data, size);
      cmsghdr* const control = CMSG_FIRSTHDR(&message.header);
      control->cmsg_len = CMSG_LEN(sizeof file_);
      control->cmsg_level = SOL_SOCKET;
      control->cmsg_type = SCM_RIGHTS;
      std::memcpy(CMSG_DATA(control), &file_, sizeof file_);
      const ssize_t count = ::sendmsg(socket, &message.header, MSG_DONTWAIT | MSG_NOSIGNAL);
      close_file();
      if (count > 0) return count;
    }
#endif
    const ssize_t count = platform::send_nonblocking(socket, data, size);
    return count < 0 ? -errno : count;
  }

 private:
  static constexpr int kMaxAreas = 128;  // in one process
  static inline std::atomic<int> count_{0};

  void close_file() noexcept {
    if (file_ >= 0) ::close(std::exchange(file_, -1));
  }

  AreaMapping mapping_;
  int file_ = -1;  // open until it has been sent
  bool is_counted_ = false;
};

// The client's end.
class AreaReader {
 public:
  // Returns the area's memory, or null if it has not arrived or could not be mapped.
  const char* data() const noexcept { return mapping_.data(); }

  // Like receive_some() in python/sockets.pxd. Maps the first area that comes with the bytes.
  ssize_t receive_some(int socket, char* data, size_t size) noexcept {
#if TELHA_LINUX
    if (!has_arrived_) {
      DescriptorMessage message(data, size);
      const ssize_t count = ::recvmsg(socket, &message.header, MSG_DONTWAIT | MSG_CMSG_CLOEXEC);
      if (count < 0) return -errno;
      const cmsghdr* const control = CMSG_FIRSTHDR(&message.header);
      if (control != nullptr && control->cmsg_type == SCM_RIGHTS && control->cmsg_len == CMSG_LEN(sizeof(int))) {
        adopt(*reinterpret_cast<const int*>(CMSG_DATA(control)));
      }
      return count;
    }
#endif
    const ssize_t count = ::recv(socket, data, size, MSG_DONTWAIT);
    return count < 0 ? -errno : count;
  }

 private:
#if TELHA_LINUX
  // Reading beyond the end of the file would raise SIGBUS.
  void adopt(int file) noexcept {
    has_arrived_ = true;
    struct stat status{};
    const int seals = ::fcntl(file, F_GET_SEALS);
    const bool cannot_shrink = seals >= 0 && (seals & F_SEAL_SHRINK) != 0;
    if (cannot_shrink && ::fstat(file, &status) == 0 && status.st_size >= off_t{kReplyAreaBytes}) {
      mapping_.map(file, PROT_READ);
    }
    ::close(file);
  }

  bool has_arrived_ = false;
#endif

  AreaMapping mapping_;
};

}  // namespace telha
