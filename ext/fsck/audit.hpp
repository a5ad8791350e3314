// One check of a store, under way: what it sees, what it has found, and what it is about to put right.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "fsck/findings.hpp"
#include "storage/database.hpp"
#include "store/cursor.hpp"

namespace telha {

// The side rows that a sound job is to be given. An empty `idempotency_row` stands for an idempotency row that is well.
struct JobRepair {
  std::string key;  // the job's
  FindingCode id = FindingCode::kCount;
  FindingCode idempotency = FindingCode::kCount;
  std::string idempotency_row;
  std::string idempotency_value;  // what the idempotency row held; empty too when there was none
  int64_t expires_at = -1;        // the row in the expiries family that it lacks; -1 for none
  FindingCode unique = FindingCode::kCount;
  std::string unique_row;    // of the row in the unique family
  std::string unique_value;  // what it held; empty too when there was none
};

struct OrphanRow {
  ColumnFamily family = ColumnFamily::kMeta;
  std::string key;
  std::string value = {};  // what it held, if it is not to be removed when it holds something else by then
};

struct Audit {
  static constexpr size_t kMaxPendingRepairs = 256;  // repairs in one write

  bool is_repairing = false;
  bool is_partial = false;
  uint64_t jobs = 0;
  uint64_t ids = 0;  // side rows that a job accounts for, here and below
  uint64_t idempotency_keys = 0;
  uint64_t payloads = 0;
  uint64_t expiries = 0;
  uint64_t results = 0;
  uint64_t unique_keys = 0;
  uint64_t links = 0;
  bool has_repaired = false;
  SnapshotReader reader;
  Findings findings;
  BoundedIdSet broken_ids;               // jobs that cannot be found by their id
  BoundedIdSet broken_idempotency_keys;  // idempotency rows that a job has found wrong
  BoundedIdSet broken_unique_keys;       // and rows of unique keys
  std::vector<JobRepair> repairs;
  std::vector<OrphanRow> orphans;
  std::vector<std::string> missing_links;  // rows of the family `links` that are to be written

  // Forgets all that was found.
  void reset() noexcept {
    is_partial = has_repaired = false;
    jobs = ids = idempotency_keys = payloads = expiries = results = unique_keys = links = 0;
    findings = {};
    broken_ids = broken_idempotency_keys = broken_unique_keys = {};
    repairs.clear();
    orphans.clear();
    missing_links.clear();
  }

  void add(FindingCode kind, const rocksdb::Slice& row, const char* scope, const char* job_id,
           const char* detail) noexcept {
    findings.add(kind, row.data(), row.size(), scope, job_id, detail);
  }
  void add_orphan(FindingCode kind, ColumnFamily family, const rocksdb::Slice& key) noexcept {
    orphans.push_back({family, key.ToString()});
    findings.count_repaired(kind);
  }
  void add_orphan_with_value(FindingCode kind, ColumnFamily family, const rocksdb::Slice& key,
                             const rocksdb::Slice& value) noexcept {
    add_orphan(kind, family, key);
    orphans.back().value = value.ToString();
  }
  void add_missing_link(const rocksdb::Slice& row) noexcept { missing_links.push_back(row.ToString()); }
  JobRepair* add_repair(const rocksdb::Slice& key) noexcept {
    JobRepair& made = repairs.emplace_back();
    made.key = key.ToString();
    return &made;
  }

  // Damage to keys leaves it open whose side rows are whose; damage to records, whose idempotency keys.
  bool are_keys_valid() const noexcept { return findings.found(FindingCode::kJobKey) == 0; }
  bool are_records_valid() const noexcept {
    return are_keys_valid() && findings.found(FindingCode::kJobRecord) + findings.found(FindingCode::kJobVersion) == 0;
  }
};

}  // namespace telha
