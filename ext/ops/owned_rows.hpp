// Deletes the application data that a job owns: the rows of STEPS_FAMILY whose key starts with its scope and id.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "store/cursor.hpp"
#include "store/store.hpp"

namespace telha {

// Serves one batch of purged jobs, which must all be locked before the first call.
class OwnedRows {
 public:
  Status stage_deletion(Store* store, rocksdb::WriteBatch* batch, const Row& job) noexcept {
    const std::string_view scope(job.key(), kScopeBytes);
    if (!scope_prefix_.ends_with(scope)) {
      scope_prefix_.assign(kFamilyPrefix).append(scope);
      may_have_rows_ = may_have_rows(store, scope_prefix_);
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
  static constexpr std::string_view kFamilyPrefix = "\013telha.steps";
  // A range tombstone bounds the size of the batch, but each one slows the reads of its memtable.
  static constexpr size_t kMaxPointDeletes = 1024;
  static constexpr uint64_t kMaxTombstones = 64;

  // False if no row has the prefix. Gives up on a long run of tombstones, which the scans of single jobs avoid.
  static bool may_have_rows(Store* store, const std::string& prefix) noexcept {
    const std::string end = Cursor::successor(prefix);
    const rocksdb::Slice upper(end);
    rocksdb::ReadOptions options;
    options.iterate_upper_bound = &upper;
    options.max_skippable_internal_keys = kMaxTombstones;
    const std::unique_ptr<rocksdb::Iterator> rows(
        store->database.db()->NewIterator(options, store->database.family(ColumnFamily::kData)));
    rows->Seek(prefix);
    return rows->Valid() || !rows->status().ok();
  }

  std::string scope_prefix_;  // of the previous job
  bool may_have_rows_ = false;
};

}  // namespace telha
