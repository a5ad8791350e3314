// The application data that concerns a purge: the rows that keep a job, and those that it owns. The latter are the rows
// of STEPS_FAMILY whose key starts with its scope and id.
#pragma once

#include <cstdint>
#include <cstdio>
#include <string>
#include <string_view>

#include "store/cursor.hpp"
#include "store/store.hpp"

namespace telha {

constexpr std::string_view kFamilyPrefix = "\013telha.steps";

// Whether a job is a child of its workflow's open step, which has not stored its outcome. Also true if a read fails.
// Must match `is_uncollected` in telha_queue/membership.py.
inline bool is_uncollected(Store* store, const Row& job, const char* key_data, size_t key_bytes) noexcept {
  if (!std::string_view(key_data, key_bytes).starts_with("child ")) return false;
  unsigned position = 0, step = 0;
  char uuid[37], generation[21];
  const std::string key(key_data, key_bytes);
  const char* const form = "child %9u of %36[-0-9a-f] step %9u lease %20[0-9]";
  if (std::sscanf(key.c_str(), form, &position, uuid, &step, generation) != 4) return false;

  std::string hex = uuid, workflow = std::string(kFamilyPrefix).append(job.key(), kScopeBytes);
  std::erase(hex, '-');
  for (size_t i = 0; i < hex.size(); i += 2) workflow += static_cast<char>(std::stoi(hex.substr(i, 2), nullptr, 16));
  std::string outcome = workflow + 'r', row;
  for (const unsigned number : {step, position}) {
    for (int shift = 24; shift >= 0; shift -= 8) outcome += static_cast<char>(number >> shift);
  }

  const auto read = [&](const std::string& row_key) {
    return store->database.db()->Get({}, store->database.family(ColumnFamily::kData), row_key, &row);
  };
  if (const rocksdb::Status open = read(workflow + "s\xff\xff\xff\xff"); !open.ok()) return !open.IsNotFound();
  const std::string field = std::string("\"generation\":") + generation;
  if (row.find(field + ',') == std::string::npos && row.find(field + '}') == std::string::npos) return false;
  return !read(outcome).ok() && !read(outcome + "dead").ok();
}

// Whether a full backlog has postponed a job's guard. Also true if a read fails.
// Must match `PostponedKey.job_prefix` in telha_queue/model/postponed_rows.py.
inline bool has_postponed_guard(Store* store, const Row& job) noexcept {
  std::string prefix = "\017telha.postponed";
  prefix.append(job.key(), kScopeBytes).append("telha.guard").append(1, '\0').append(job.job_id(), kJobIdBytes);
  Cursor rows;
  rows.set_source(ColumnFamily::kData, nullptr);
  rows.open(store, prefix.data(), prefix.size());
  return rows.valid() || !rows.status().ok();
}

// Serves one batch of purged jobs, which must all be locked before the first call.
class OwnedRows {
 public:
  Status stage_deletion(Store* store, rocksdb::WriteBatch* batch, const Row& job) noexcept {
    const std::string_view scope(job.key(), kScopeBytes);
    if (!scope_prefix_.ends_with(scope)) {
      scope_prefix_.assign(kFamilyPrefix).append(scope);
      may_have_rows_ = may_have_rows(store, ColumnFamily::kData, scope_prefix_);
    }
    if (!may_have_rows_) return Status{};
    const std::string prefix = std::string(scope_prefix_).append(job.job_id(), kJobIdBytes);
    rocksdb::ColumnFamilyHandle* const data = store->database.family(ColumnFamily::kData);
    Cursor rows;
    rows.set_source(ColumnFamily::kData, nullptr);
    rows.open(store, prefix.data(), prefix.size());
    for (size_t count = 0; rows.valid() && count < kMaxPointDeletes; ++count, rows.next()) {
      (void)batch->Delete(data, rows.key());
    }
    if (rows.valid()) (void)batch->DeleteRange(data, prefix, Cursor::successor(prefix));
    return rows.status();
  }

 private:
  // A range tombstone bounds the size of the batch, but each one slows the reads of its memtable.
  static constexpr size_t kMaxPointDeletes = 1024;

  std::string scope_prefix_;  // of the previous job
  bool may_have_rows_ = false;
};

}  // namespace telha
