// Pending jobs that were admitted under a `waiting` limit but are not yet committed. See ops/admission.hpp.
#pragma once

#include <cstdint>
#include <mutex>
#include <string>
#include <unordered_map>

namespace telha {

// Changes to the number of pending jobs, by limit name and key.
using BacklogDeltas = std::unordered_map<std::string, int64_t>;

// All methods require the store mutex.
class BacklogReservations {
 public:
  std::mutex staging_mutex;  // acquire before any key or job lock, and before the store mutex

  int64_t count(const std::string& key) const noexcept {
    const auto found = reserved_.find(key);
    return found == reserved_.end() ? 0 : found->second;
  }

  // Ignores decreases: other calls cannot use that room before it is committed.
  void reserve(const BacklogDeltas& deltas) noexcept {
    for (const auto& [key, jobs] : deltas) {
      if (jobs > 0) reserved_[key] += jobs;
    }
  }

  void release(const BacklogDeltas& deltas) noexcept {
    for (const auto& [key, jobs] : deltas) {
      if (jobs > 0 && (reserved_[key] -= jobs) == 0) reserved_.erase(key);
    }
  }

 private:
  BacklogDeltas reserved_;
};

}  // namespace telha
