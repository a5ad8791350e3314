// The Renewer of a shared queue: calls the owner process over its own connection, without the GIL.
#pragma once

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "keeper/keeper.hpp"
#include "keeper/owner_starter.hpp"
#include "keeper/packed_renewals.hpp"
#include "record/bytes.hpp"
#include "storage/file_id.hpp"
#include "storage/platform.hpp"

namespace telha {

// Serves one Keeper, on its thread. Renewing twice is harmless, so calls carry no id and are simply repeated after a
// lost connection. ext/_channel.pyx defines the frames.
class SocketRenewer {
 public:
  // `directory` is a descriptor of the queue directory, and `path` is used if the program closes it.
  SocketRenewer(std::string socket_name, int directory, std::string path, OwnerStarter::Strings command,
                OwnerStarter::Strings environment) noexcept
      : socket_name_(std::move(socket_name)),
        directory_(directory),
        path_(std::move(path)),
        directory_id_(file_id(directory)),
        starter_(std::move(command), std::move(environment)) {}
  SocketRenewer(const SocketRenewer&) = delete;
  SocketRenewer& operator=(const SocketRenewer&) = delete;

  bool is_forked() const noexcept { return ::getpid() != pid_; }

  Renewer callbacks() noexcept {
    Renewer renewer{.store = this};
    renewer.renew = [](void* self, Renewal* renewals, size_t count, int64_t) {
      static_cast<SocketRenewer*>(self)->renew({renewals, count});
      return true;
    };
    renewer.seen_us = [](void*) { return int64_t{0}; };
    renewer.finish = [](void* self) {
      static_cast<SocketRenewer*>(self)->disconnect();
      static_cast<SocketRenewer*>(self)->starter_.stop();
    };
    return renewer;
  }

 private:
  // Bounds how long an unresponsive owner delays the keeper's timeouts and its close().
  static constexpr int64_t kPatienceUs = 1'000'000;
  static constexpr size_t kHeaderBytes = sizeof(uint32_t);
  static constexpr std::string_view kRequestStart{"(\3\0\0\0s\5\0\0\0renew(\1\0\0\0b", 21};  // ("renew", (bytes
  static constexpr std::string_view kReplyStart{"(\2\0\0\0Tb", 7};                           // (True, bytes

  void renew(std::span<Renewal> renewals) noexcept {
    for (Renewal& renewal : renewals) renewal.result = RenewResult::kUnreachable;
    // A connection outlives a timeout, so that a slow owner still receives requests. Its greeting, or the reply that
    // came too late, is discarded here.
    const int64_t deadline_us = Hold::monotonic_us() + kPatienceUs;
    if ((!is_connected() && !connect()) || !transfer(deadline_us)) return;
    starter_.stop();

    const std::string request = pack_renewals(renewals);
    append_word(&unsent_, static_cast<uint32_t>(kRequestStart.size() + sizeof(uint32_t) + request.size() + 1));
    unsent_.append(kRequestStart);
    append_word(&unsent_, static_cast<uint32_t>(request.size()));
    unsent_.append(request).push_back('N');  // no call id
    received_.clear();
    if (!transfer(deadline_us)) return;

    const std::string_view body = std::string_view(received_).substr(kHeaderBytes);
    const size_t start = kReplyStart.size() + sizeof(uint32_t);
    if (body.starts_with(kReplyStart) && body.size() == start + renewals.size() * kPackedResultBytes) {
      unpack_results(body.data() + start, renewals);
    }
  }

  bool connect() noexcept {
    const std::string paths[] = {platform::descriptor_path(directory_), platform::path_of(directory_), path_};
    const auto is_current = [this](const std::string& path) { return path_id(path.c_str()) == directory_id_; };
    const std::string* const directory = std::find_if(std::begin(paths), std::end(paths), is_current);
    if (directory == std::end(paths)) return false;
    fd_ = platform::nonblocking_socket();
    if (fd_ < 0) return false;
    socket_id_ = file_id(fd_);
    const int error = connect_in(*directory);
    if (error == 0) return true;
    disconnect();
    if (error == ENOENT || error == ECONNREFUSED) starter_.on_missing(*directory, Hold::monotonic_us());
    return false;
  }

  // These return 0 or an errno.
  int connect_in(const std::string& directory) noexcept {
    sockaddr_un address{};
    const std::string path = directory + '/' + socket_name_;
    if (path.size() >= sizeof address.sun_path) return connect_by_alias(directory);
    address.sun_family = AF_UNIX;
    path.copy(address.sun_path, path.size());
    return ::connect(fd_, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 ? 0 : errno;
  }

  // Shortens the path as telha_queue/_internal/unix_socket.py does.
  int connect_by_alias(const std::string& directory) noexcept {
    const int descriptor = ::open(directory.c_str(), platform::kPathOnly | O_CLOEXEC);
    if (descriptor < 0) return errno;
    const std::string alias = platform::descriptor_path(descriptor);
    const int error = alias.empty() ? connect_by_link(directory) : connect_in(alias);
    ::close(descriptor);
    return error;
  }

  int connect_by_link(const std::string& directory) noexcept {
    char parent[] = "/tmp/telha-XXXXXX";
    if (::mkdtemp(parent) == nullptr) return errno;
    const std::string link = std::string(parent) + "/queue";
    const int error = ::symlink(directory.c_str(), link.c_str()) == 0 ? connect_in(link) : errno;
    ::unlink(link.c_str());
    ::rmdir(parent);
    return error;
  }

  // Sends `unsent_` and reads until `received_` holds a frame. Returns false on a timeout or a lost connection.
  bool transfer(int64_t deadline_us) noexcept {
    while (received_.size() < kHeaderBytes || received_.size() - kHeaderBytes < load<uint32_t>(received_.data())) {
      if (!is_connected()) return false;
      char chunk[4096];
      const bool is_sending = !unsent_.empty();
      const ssize_t count =
          is_sending ? ::send(fd_, unsent_.data(), unsent_.size(), MSG_NOSIGNAL) : ::recv(fd_, chunk, sizeof chunk, 0);
      if (count > 0 && is_sending) {
        unsent_.erase(0, static_cast<size_t>(count));
      } else if (count > 0) {
        received_.append(chunk, static_cast<size_t>(count));
      } else if (count == 0 || (errno != EAGAIN && errno != EINTR)) {
        disconnect();
        return false;
      } else {
        const int64_t remaining_ms = (deadline_us - Hold::monotonic_us()) / 1000;
        if (remaining_ms <= 0) return false;
        pollfd request{.fd = fd_, .events = static_cast<short>(is_sending ? POLLOUT : POLLIN), .revents = 0};
        ::poll(&request, 1, static_cast<int>(remaining_ms));
      }
    }
    return true;
  }

  // Forgets a descriptor that the program has closed.
  bool is_connected() noexcept {
    if (fd_ >= 0 && file_id(fd_) != socket_id_) forget();
    return fd_ >= 0;
  }

  void disconnect() noexcept {
    if (!is_connected()) return;
    ::shutdown(fd_, SHUT_RDWR);  // a forked child may hold a copy of the descriptor
    ::close(fd_);
    forget();
  }

  void forget() noexcept {
    fd_ = -1;
    unsent_.clear();
    received_.clear();
  }

  const pid_t pid_ = ::getpid();
  const std::string socket_name_;
  const int directory_;
  const std::string path_;
  const FileId directory_id_;
  OwnerStarter starter_;
  int fd_ = -1;
  FileId socket_id_;
  std::string unsent_, received_;
};

}  // namespace telha
