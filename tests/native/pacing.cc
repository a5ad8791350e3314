// Runs WritePacer on a simulated clock. Prints the time of each attempt in milliseconds, then the result and its time.
//
//   pacing WRITERS BYTES BYTES_PER_SEC REFUSALS LIMIT_ENDS_MS ERROR_MS RESULT
//
// The first REFUSALS attempts are refused, and later ones return RESULT. The shared state has no lock of its own, so
// ThreadSanitizer reports writers that do not take turns.

#include <cstdio>
#include <string>
#include <vector>

#include "storage/write_pacer.hpp"

struct ManualClock {
  static inline std::chrono::milliseconds time{0};
  static auto now() { return time; }
  static void sleep_for(std::chrono::milliseconds duration) { time += duration; }
};

struct Status {
  std::string name;
  bool ok() const { return name == "ok"; }
  bool IsIncomplete() const { return name == "refused"; }
};

int main(int, char** argv) {
  const auto number = [&](int i) { return std::stoul(argv[i]); };
  const auto now_ms = [] { return static_cast<unsigned long>(ManualClock::now().count()); };
  const auto writers = number(1), bytes = number(2), bytes_per_sec = number(3), refusals = number(4);
  const auto limit_ends_ms = number(5), error_ms = number(6);
  unsigned long attempts = 0;
  const auto write = [&] {
    std::printf("%lu ", now_ms());
    return Status{++attempts <= refusals ? "refused" : argv[7]};
  };
  const auto rate_limit = [&] { return now_ms() < limit_ends_ms ? bytes_per_sec : 0; };
  const auto background_error = [&] { return Status{now_ms() < error_ms ? "ok" : "disk-full"}; };

  telha::WritePacer<ManualClock> pacer;
  const auto retry = [&] { return pacer.retry(bytes, write, rate_limit, background_error); };
  std::vector<std::thread> others;
  while (others.size() + 1 < writers) others.emplace_back(retry);
  const Status status = retry();
  for (auto& thread : others) thread.join();
  std::printf("%s at %lu", status.name.c_str(), now_ms());
}
