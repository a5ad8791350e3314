// Restarts the owner of a shared queue from native code.
#pragma once

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

namespace telha {

// Runs a command that starts an owner and exits. Any Python call would also start one, but none may happen while a
// handler runs, and leases must not expire for want of an owner. For one thread at a time.
class OwnerStarter {
 public:
  using Strings = std::vector<std::string>;

  // The queue directory's current real path is appended to `command`. An empty command starts nothing.
  OwnerStarter(Strings command, Strings environment) noexcept
      : command_(std::move(command)), environment_(std::move(environment)) {}

  // Call whenever no owner listens. The first delay leaves time for a handover, or for another client to start one.
  void on_missing(const std::string& directory, int64_t monotonic_us) noexcept {
    if (is_running()) return;
    if (delay_us_ != 0) {
      if (monotonic_us < start_at_us_) return;
      spawn(directory);
    }
    delay_us_ = std::clamp(2 * delay_us_, kMinDelayUs, kMaxDelayUs);
    start_at_us_ = monotonic_us + delay_us_;
  }

  // Ends and reaps the command, once an owner has answered or none is needed. An owner that it started is unaffected.
  void stop() noexcept {
    if (is_running()) {
      ::kill(pid_, SIGKILL);
      while (::waitpid(pid_, nullptr, 0) < 0 && errno == EINTR) {
      }
    }
    pid_ = 0;
    delay_us_ = 0;
  }

 private:
  static constexpr int64_t kMinDelayUs = 200'000, kMaxDelayUs = 5'000'000;

  bool is_running() noexcept {
    if (pid_ != 0 && ::waitpid(pid_, nullptr, WNOHANG) != 0) pid_ = 0;  // an error means that the program reaped it
    return pid_ != 0;
  }

  void spawn(const std::string& directory) noexcept {
    char path[PATH_MAX];
    if (command_.empty() || ::realpath(directory.c_str(), path) == nullptr) return;
    std::vector<char*> arguments, variables;
    for (std::string& argument : command_) arguments.push_back(argument.data());
    for (std::string& variable : environment_) variables.push_back(variable.data());
    arguments.push_back(path);
    arguments.push_back(nullptr);
    variables.push_back(nullptr);
    posix_spawn_file_actions_t actions;
    if (::posix_spawn_file_actions_init(&actions) != 0) return;
    // The program's next call reports why an owner cannot start.
    for (int fd = 0; fd < 3; ++fd) ::posix_spawn_file_actions_addopen(&actions, fd, "/dev/null", O_RDWR, 0);
    if (::posix_spawn(&pid_, arguments[0], &actions, nullptr, arguments.data(), variables.data()) != 0) pid_ = 0;
    ::posix_spawn_file_actions_destroy(&actions);
  }

  Strings command_, environment_;
  pid_t pid_ = 0;
  int64_t delay_us_ = 0;  // zero until an owner is found missing
  int64_t start_at_us_ = 0;
};

}  // namespace telha
