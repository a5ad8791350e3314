// The slots that cancelled leases still occupy under `running` limits, because their handlers may still be running.
// They are not stored. Requires the store mutex.
#pragma once

#include <map>
#include <set>

#include "cache/limits.hpp"

namespace telha {

class ReservedSlots {
 public:
  struct Slot {
    std::string scope, kind, group;
    int64_t until_us = 0;

    JobTraits traits() const noexcept { return {scope, kind, group}; }
  };

  static std::string lease_id(const char* scope, const char* job_id, uint64_t generation, Bytes worker_id) noexcept {
    return std::string(scope, kScopeBytes)
        .append(job_id, kJobIdBytes)
        .append(reinterpret_cast<const char*>(&generation), sizeof generation)
        .append(view_of(worker_id));
  }

  const std::map<std::string, Slot>& by_lease() const noexcept { return by_lease_; }
  int64_t first_end_us() const noexcept { return by_end_.empty() ? INT64_MAX : by_end_.begin()->first; }

  // Returns the lease of a slot whose time is over, or null.
  const std::string* expired(int64_t now_us) const noexcept {
    return !by_end_.empty() && first_end_us() <= now_us ? &by_end_.begin()->second : nullptr;
  }

  // Returns false if the lease already has a slot.
  bool add(const std::string& lease, const JobTraits& job, int64_t until_us) noexcept {
    const Slot slot{std::string(job.scope), std::string(job.kind), std::string(job.group), until_us};
    return by_lease_.emplace(lease, slot).second && by_end_.emplace(until_us, lease).second;
  }

  // Returns false if the lease has no slot. `lease` may be a result of expired().
  bool remove(const std::string& lease, Slot* slot) noexcept {
    auto node = by_lease_.extract(lease);
    if (node.empty()) return false;
    *slot = std::move(node.mapped());
    by_end_.erase({slot->until_us, node.key()});
    return true;
  }

 private:
  std::map<std::string, Slot> by_lease_;
  std::set<std::pair<int64_t, std::string>> by_end_;
};

}  // namespace telha
