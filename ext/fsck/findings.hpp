// Fsck findings by kind, and a set for the ids whose index rows are wrong. Counts are always exact; the lists and sets
// are capped to bound memory.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <unordered_set>
#include <vector>

#include "record/bytes.hpp"
#include "record/job_id.hpp"

namespace telha {

// The order must match docs/internals/format.md and telha_queue.reports.FindingKind.
enum class FindingCode : int {
  kJobKey = 0,
  kJobRecord,
  kJobVersion,
  kJobTwice,
  kJobTime,
  kIdMissing,
  kIdWrong,
  kIdOrphan,
  kKeyMissing,
  kKeyWrong,
  kKeyShared,
  kKeyOrphan,
  kPayloadMissing,
  kPayloadWrong,
  kPayloadOrphan,
  kExpiryMissing,
  kExpiryOrphan,
  kResultMissing,
  kResultWrong,
  kResultOrphan,
  kUniqueMissing,
  kUniqueWrong,
  kUniqueOrphan,
  kLinkMissing,
  kLinkOrphan,
  kWaitLost,
  kNameWrong,
  kClockWrong,
  kFloorWrong,
  kPauseWrong,
  kCountWrong,
  kLimitWrong,
  kSettingWrong,
  kStepsOrphan,
  kCount
};

struct Finding {
  FindingCode kind = FindingCode::kCount;
  std::string row;     // key of the affected row
  std::string scope;   // empty if unknown
  std::string job_id;  // empty if unknown
  const char* detail = "";
};

class Findings {
 public:
  static constexpr size_t kMaxListed = 1000;  // per kind

  // `scope` and `job_id` are null if unknown. `detail` is not copied, so it must be a static string.
  void add(FindingCode kind, const char* row, size_t size, const char* scope, const char* job_id,
           const char* detail) noexcept {
    if (++found_[index(kind)] > kMaxListed) return;
    Finding& finding = listed_.emplace_back();
    finding.kind = kind;
    finding.row.assign(row, size);
    if (scope != nullptr) finding.scope.assign(scope, kScopeBytes);
    if (job_id != nullptr) finding.job_id.assign(job_id, kJobIdBytes);
    finding.detail = detail;
  }

  void count_repaired(FindingCode kind) noexcept { ++repaired_[index(kind)]; }

  uint64_t found(FindingCode kind) const noexcept { return found_[index(kind)]; }
  uint64_t repaired(FindingCode kind) const noexcept { return repaired_[index(kind)]; }
  size_t listed() const noexcept { return listed_.size(); }
  const Finding& at(size_t i) const noexcept { return listed_[i]; }

 private:
  static constexpr size_t index(FindingCode kind) noexcept { return static_cast<size_t>(kind); }

  std::array<uint64_t, static_cast<size_t>(FindingCode::kCount)> found_{};
  std::array<uint64_t, static_cast<size_t>(FindingCode::kCount)> repaired_{};
  std::vector<Finding> listed_;
};

// A set of at most kMax ids. is_full() is true once an id has been dropped for lack of space.
class BoundedIdSet {
 public:
  static constexpr size_t kMax = 64 * 1024;

  void add(const JobId& id) noexcept {
    if (ids_.size() < kMax) {
      ids_.insert(id);
    } else if (!ids_.contains(id)) {
      is_full_ = true;
    }
  }
  bool has(const JobId& id) const noexcept { return ids_.contains(id); }
  bool is_full() const noexcept { return is_full_; }

 private:
  struct Hash {
    // JobId::of_text sets words[1] to ~words[0], so a plain XOR would give all such ids the same hash.
    size_t operator()(const JobId& id) const noexcept { return id.words[0] * 0x9E3779B97F4A7C15u ^ id.words[1]; }
  };

  std::unordered_set<JobId, Hash> ids_;
  bool is_full_ = false;
};

}  // namespace telha
