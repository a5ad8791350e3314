// The slots that cancelled leases still occupy under `running` limits, because their handlers may still be running.
// A lease is identified by the key of its slot's row (see docs/internals/format.md). Requires the store mutex.
#pragma once

#include <map>
#include <set>

#include "cache/limits.hpp"

namespace telha {

class ReservedSlots {
 public:
  static constexpr std::string_view kPrefix = "slot:";

  struct Slot {
    std::string scope, kind, group;
    int64_t until_us = 0;

    static Slot of(const JobTraits& job, int64_t until_us) noexcept {
      return {std::string(job.scope), std::string(job.kind), std::string(job.group), until_us};
    }

    JobTraits traits() const noexcept { return {scope, kind, group}; }

    std::string encode() const noexcept {
      return big_endian_text(static_cast<uint64_t>(until_us)) + static_cast<char>(kind.size()) + kind + group;
    }

    // Reads a row, given its key after the prefix. Returns false if it is invalid.
    bool decode(std::string_view key, std::string_view value) noexcept {
      constexpr size_t kKindAt = sizeof until_us + 1;
      if (key.size() < kScopeBytes || value.size() < kKindAt) return false;
      const size_t group_at = kKindAt + static_cast<uint8_t>(value[kKindAt - 1]);
      if (value.size() < group_at) return false;
      const JobTraits job{key.substr(0, kScopeBytes), value.substr(kKindAt, group_at - kKindAt),
                          value.substr(group_at)};
      *this = of(job, static_cast<int64_t>(big_endian(load<uint64_t>(value.data()))));
      return is_utf8({kind.data(), kind.size()}) && is_utf8({group.data(), group.size()});
    }
  };

  static std::string lease_id(const char* scope, const char* job_id, uint64_t generation, Bytes worker_id) noexcept {
    return std::string(kPrefix)
        .append(scope, kScopeBytes)
        .append(job_id, kJobIdBytes)
        .append(big_endian_text(generation))
        .append(view_of(worker_id));
  }

  const std::map<std::string, Slot>& by_lease() const noexcept { return by_lease_; }
  int64_t first_end_us() const noexcept { return by_end_.empty() ? INT64_MAX : by_end_.begin()->first; }

  // Returns the lease of a slot whose time is over, or null.
  const std::string* expired(int64_t now_us) const noexcept {
    return !by_end_.empty() && first_end_us() <= now_us ? &by_end_.begin()->second : nullptr;
  }

  // Returns false if the lease already has a slot.
  bool add(const std::string& lease, const Slot& slot) noexcept {
    return by_lease_.emplace(lease, slot).second && by_end_.emplace(slot.until_us, lease).second;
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
