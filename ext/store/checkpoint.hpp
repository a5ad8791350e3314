// Creates a consistent copy of a running database, and the sync mark for that copy. RocksDB hard-links the SST files
// and copies the rest.
#pragma once

#include <rocksdb/utilities/checkpoint.h>
#include <rocksdb/write_batch.h>

#include <memory>
#include <string>
#include <vector>

#include "storage/status.hpp"
#include "storage/synced_files.hpp"
#include "storage/wakeup.hpp"
#include "storage/wal_check.hpp"
#include "store/store.hpp"

namespace telha {

// Requires a CallGuard, and `path` must not exist. The copy contains all writes up to `sequence`, and possibly more.
inline Status make_checkpoint(Store* store, const char* path, uint64_t* sequence) noexcept {
  // Flushing after a failed WAL write can abort the process. Commit an empty batch first to detect that state.
  rocksdb::WriteBatch empty_batch;
  Status status = store->commit(&empty_batch);
  if (!status.ok()) return status;
  rocksdb::Checkpoint* raw_checkpoint = nullptr;
  rocksdb::Status rocks_status = rocksdb::Checkpoint::Create(store->database.db(), &raw_checkpoint);
  const std::unique_ptr<rocksdb::Checkpoint> checkpoint(raw_checkpoint);
  const auto create = [&] { rocks_status = checkpoint->CreateCheckpoint(path, 0, sequence); };
  if (rocks_status.ok() && !run_with_wakeups(store->database.db(), create)) {
    rocks_status = rocksdb::Status::IOError("cannot start a thread for the snapshot; raise the process's thread limit");
  }
  return Status::from_read(std::move(rocks_status));
}

// Writes the sync mark for a checkpoint that is fully on disk. Returns 0 or an errno. A WAL that was copied during a
// write may end in a partial record, so the mark covers only the valid prefix of each file.
inline int write_checkpoint_mark(const std::string& directory, uint64_t sequence) noexcept {
  std::vector<std::string> names;
  const rocksdb::Status rocks_status = rocksdb::Env::Default()->GetChildren(directory, &names);
  if (!rocks_status.ok()) return EIO;
  SyncMark mark{sequence, {}};
  for (const std::string& name : names) {
    const auto file = FileName::parse(name);
    if (!file) continue;
    const WalCheck check = WalCheck::of(directory + '/' + name, 0, FileKind::kManifest);  // reads the whole file
    if (check.error != 0) return check.error;
    const FileKind kind = file->is_wal ? FileKind::kWal : FileKind::kManifest;
    if (check.valid_bytes > 0) mark.files.push_back({kind, file->number, check.valid_bytes});
  }
  SyncMarkFile mark_file;
  SyncMark previous_mark;
  int error = mark_file.open(directory, &previous_mark);
  for (size_t slot = 0; slot < 2 && error == 0; ++slot) error = mark_file.write(mark);  // either slot alone suffices
  return error;
}

}  // namespace telha
