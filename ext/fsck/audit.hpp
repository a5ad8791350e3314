// The state of one fsck run: its snapshot, its findings, and the repairs that are not yet written.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "fsck/findings.hpp"
#include "storage/database.hpp"
#include "store/cursor.hpp"

namespace telha {

// The index rows to rewrite for a job whose record is valid. FindingCode::kCount means that a row needs no repair.
struct JobRepair {
  std::string key;  // the job key
  FindingCode id = FindingCode::kCount;
  FindingCode idempotency = FindingCode::kCount;
  std::string idempotency_row;    // key in the idempotency column family; empty if that row is correct
  std::string idempotency_value;  // its value in the snapshot; empty if the row is missing
  int64_t expires_at = -1;        // timestamp of the missing expiry row, or -1
  FindingCode unique = FindingCode::kCount;
  std::string unique_row;    // key in the unique column family
  std::string unique_value;  // its value in the snapshot; empty if the row is missing
};

struct OrphanRow {
  ColumnFamily family = ColumnFamily::kMeta;
  std::string key;
  std::string value = {};  // unique-key rows only: the row is deleted only if it still has this value
};

struct Audit {
  static constexpr size_t kMaxPendingRepairs = 256;  // pending repairs are written when this many accumulate

  bool is_repairing = false;
  bool is_partial = false;
  uint64_t jobs = 0;
  uint64_t ids = 0;  // `ids` through `links` count the index rows that were matched to a job
  uint64_t idempotency_keys = 0;
  uint64_t payloads = 0;
  uint64_t expiries = 0;
  uint64_t results = 0;
  uint64_t unique_keys = 0;
  uint64_t links = 0;
  bool has_repaired = false;
  SnapshotReader reader;
  Findings findings;
  BoundedIdSet broken_ids;               // jobs whose id row is missing or wrong
  BoundedIdSet broken_idempotency_keys;  // hashes of the idempotency keys that check_job reported
  BoundedIdSet broken_unique_keys;       // hashes of the unique keys that check_job reported
  std::vector<JobRepair> repairs;
  std::vector<OrphanRow> orphans;
  std::vector<std::string> missing_links;  // keys to write to the links column family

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
    JobRepair& repair = repairs.emplace_back();
    repair.key = key.ToString();
    return &repair;
  }

  // Preconditions for deleting orphans. A job with a corrupt key might own any index row, and a job with an unreadable
  // record might own any idempotency key or unique key.
  bool are_keys_valid() const noexcept { return findings.found(FindingCode::kJobKey) == 0; }
  bool are_records_valid() const noexcept {
    return are_keys_valid() && findings.found(FindingCode::kJobRecord) + findings.found(FindingCode::kJobVersion) == 0;
  }
};

}  // namespace telha
