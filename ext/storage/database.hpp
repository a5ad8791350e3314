// Opens, writes to and closes the RocksDB database. Independent of the job format.
#pragma once

#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/listener.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdarg>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "storage/column_families.hpp"
#include "storage/file_system.hpp"
#include "storage/open_check.hpp"
#include "storage/settings.hpp"
#include "storage/synced_files.hpp"
#include "storage/wal_check.hpp"

namespace telha {

// RocksDB's info log, written nowhere.
//
// The default logger writes a LOG file beside the data. On a full disk a RocksDB with assertions aborts the process in
// that write, at the very moment when the queue has to report the full disk (facebook/rocksdb: WritableFileWriter).

class NullLogger final : public rocksdb::Logger {
 public:
  NullLogger() : Logger(rocksdb::InfoLogLevel::FATAL_LEVEL) {}
  using rocksdb::Logger::Logv;
  void Logv(const char*, va_list) override {}
};

// Writes that RocksDB would hold up for ever. When a flush has no room on the disk, RocksDB waits until
// there is some, and has every writer wait with it once its buffers are full. A caller is told instead.

// What went wrong in the background and is not over. RocksDB's threads tell it.
class BackgroundErrors : public rocksdb::EventListener {
 public:
  void OnBackgroundError(rocksdb::BackgroundErrorReason, rocksdb::Status* error) override {
    std::lock_guard lock(mutex_);
    // What follows from a full disk does not say that it does.
    if (!error_.IsNoSpace() || !error->IsIOError()) error_ = *error;
  }
  void OnErrorRecoveryEnd(const rocksdb::BackgroundErrorRecoveryInfo& info) override {
    if (!info.new_bg_error.ok()) return;
    std::lock_guard lock(mutex_);
    error_ = rocksdb::Status();
  }

  rocksdb::Status error() const noexcept {
    std::lock_guard lock(mutex_);
    return error_;
  }

  // What is behind an error that a call met.
  rocksdb::Status cause_of(rocksdb::Status status) const noexcept {
    rocksdb::Status error = this->error();
    return error.IsNoSpace() && status.IsIOError() && !status.IsNoSpace() ? error : status;
  }

 private:
  mutable std::mutex mutex_;
  rocksdb::Status error_;
};

// A write that waits while RocksDB catches up with its work, but not while that work fails: then nothing is written,
// and the answer is why.
inline rocksdb::Status write_or_fail_on_stall(rocksdb::DB* db, const BackgroundErrors& background, bool sync,
                                              rocksdb::WriteBatch* batch) noexcept {
  rocksdb::WriteOptions options;
  options.sync = sync;
  options.no_slowdown = true;
  for (;;) {
    rocksdb::Status status = db->Write(options, batch);
    if (status.ok()) return status;
    if (!status.IsIncomplete()) return background.cause_of(std::move(status));
    rocksdb::Status error = background.error();
    if (!error.ok()) return error;
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
}

// The RocksDB database behind a store: its column families, options, and the order in which it is opened
// and closed. Knows bytes; knows nothing of jobs.

// What an operator chose to do without.
struct DataLoss {
  std::string damage;             // empty: nothing was missing
  uint64_t sequence_numbers = 0;  // of the newest rows; others may be missing too
};

class Database {
 public:
  // Changes the options before they are used: how bench/baseline.cc measures those that were not chosen.
  using OptionsOverride = std::function<void(rocksdb::DBOptions*, rocksdb::ColumnFamilyOptions* jobs)>;
  void set_options_override(OptionsOverride trial) noexcept { options_override_ = std::move(trial); }

  // Corruption when something is gone that was on disk. With `recovers`, that is told in `dropped` instead.
  rocksdb::Status open(const Settings& settings, bool recovers, DataLoss* dropped) noexcept {
    rocksdb::Status status =
        SyncedFiles::status_of(synced_files_.open(settings.path, settings.durability == Durability::kSync));
    if (!status.ok() && !(recovers && status.IsCorruption())) return status;
    const SyncMark mark = synced_files_.last_mark();
    OpenCheck check = OpenCheck::run(settings.path, mark);
    if (check.error != 0) return SyncedFiles::status_of(check.error, settings.path);
    if (!status.ok()) check.damage.push_back(status.ToString());
    if (!check.damage.empty() && !recovers) return rocksdb::Status::Corruption(check.text());
    if (check.is_stale) synced_files_.clear();
    if (!check.torn_manifest.empty() &&
        ::truncate(check.torn_manifest.c_str(), static_cast<off_t>(check.torn_offset)) != 0) {
      return SyncedFiles::status_of(errno);
    }
    bool is_new = false;
    status = inspect_directory(settings.path, &is_new);
    if (status.ok()) status = open_rocksdb(settings, is_new, false);
    if (!status.ok()) return status;
    const uint64_t sequence = db_->GetLatestSequenceNumber();
    check.compare(sequence, mark);
    if (!check.damage.empty() && !recovers) {
      (void)close();
      return rocksdb::Status::Corruption(check.text());
    }
    if (!check.damage.empty()) *dropped = {check.text(), mark.sequence - std::min(sequence, mark.sequence)};
    // RocksDB has written to table files what it found in the logs: all of it is on disk now.
    synced_files_.finish_open(sequence);
    status = synced_files_.write_mark();
    if (!status.ok()) (void)close();
    return status;
  }

  // For a disk that takes no writes: reads the log into memory, and writes nothing.
  rocksdb::Status open_read_only(const Settings& settings) noexcept { return open_rocksdb(settings, false, true); }

  // The newest row that stands whole in a log; 0 when nobody can tell, because a write failed whose rows RocksDB may
  // have counted.
  uint64_t newest_sequence() const noexcept {
    const uint64_t sequence = db_->GetLatestSequenceNumber();
    return synced_files_.has_wal_failed() ? 0 : sequence;
  }

  // Takes to disk all that was written so far.
  rocksdb::Status sync() noexcept { return synced_files_.sync_wals(); }

  // Rows up to this sequence number are on disk: what a later open demands.
  rocksdb::Status mark(uint64_t sequence) noexcept {
    synced_files_.advance_synced(sequence);
    return synced_files_.write_mark();
  }

  // Requires that no call is under way and no iterator is left. Column family handles go before the database: RocksDB
  // ends the process otherwise.
  rocksdb::Status close() noexcept {
    if (db_ == nullptr) return rocksdb::Status::OK();
    for (auto*& handle : handles_) {
      if (handle != nullptr) db_->DestroyColumnFamilyHandle(handle);
      handle = nullptr;
    }
    const rocksdb::Status status = db_->Close();
    db_.reset();
    (void)synced_files_.write_mark();  // what RocksDB may have fsynced while it was closed; an older mark is true too
    synced_files_.close();
    return status;
  }

  // Waits while RocksDB catches up with its work, but not while that work fails.
  rocksdb::Status write(bool sync, rocksdb::WriteBatch* batch) const noexcept {
    return write_or_fail_on_stall(db_.get(), *background_errors_, sync, batch);
  }

  rocksdb::DB* db() const noexcept { return db_.get(); }
  rocksdb::ColumnFamilyHandle* family(ColumnFamily family) const noexcept {
    return handles_[static_cast<size_t>(family)];
  }

  rocksdb::ColumnFamilyHandle* family_by_id(uint32_t id) const noexcept {
    for (auto* handle : handles_) {
      if (handle->GetID() == id) return handle;
    }
    return nullptr;
  }

 private:
  static constexpr int kCacheShardBits = 2;  // few threads, and blocks that are large beside a small cache

  rocksdb::Status open_rocksdb(const Settings& settings, bool is_new, bool reads_only) noexcept {
    std::vector<rocksdb::ColumnFamilyDescriptor> families;
    const auto cache = rocksdb::NewLRUCache(settings.block_cache_bytes, kCacheShardBits);
    for (size_t i = 0; i < kColumnFamilies; ++i) {
      families.emplace_back(kColumnFamilyNames[i], family_options(static_cast<ColumnFamily>(i), settings, cache));
    }
    std::vector<rocksdb::ColumnFamilyHandle*> handles;
    rocksdb::DBOptions options = database_options(settings, is_new);
    options.env = env_.get();
    background_errors_ = std::make_shared<BackgroundErrors>();
    options.listeners = {background_errors_};
    gap_filter_.begin();
    options.wal_filter = &gap_filter_;
    if (options_override_) options_override_(&options, &families[static_cast<size_t>(ColumnFamily::kJobs)].options);
    synced_files_.current_file_error = rocksdb::Status::OK();
    // While it opens, RocksDB 7.8 writes and reads its file of options again after each family that it creates.
    const size_t first = is_new ? 1 : kColumnFamilies;
    const std::vector<rocksdb::ColumnFamilyDescriptor> known(families.begin(), families.begin() + first);
    rocksdb::Status status = reads_only ? open_read_only_into(options, settings.path, known, &handles, &db_)
                                        : open_into(options, settings.path, known, &handles, &db_);
    if (status.IsInvalidArgument() && !synced_files_.current_file_error.ok()) return synced_files_.current_file_error;
    if (!status.ok()) return status;
    std::copy(handles.begin(), handles.end(), handles_.begin());
    if (!is_new) return status;
    status = db_->CreateColumnFamilies({families.begin() + 1, families.end()}, &handles);
    std::copy(handles.begin(), handles.end(), handles_.begin() + 1);  // without those that it failed to create
    if (!status.ok()) (void)close();
    return status;
  }

  // Whether there is a database. RocksDB takes a directory without the file CURRENT for a new one, and clears away the
  // data that it finds there.
  static rocksdb::Status inspect_directory(const std::string& path, bool* is_new) noexcept {
    std::vector<std::string> names;
    rocksdb::Status status = rocksdb::Env::Default()->GetChildren(path, &names);
    if (!status.ok()) return status;
    restrict_permissions(path, names);
    *is_new = std::find(names.begin(), names.end(), "CURRENT") == names.end();
    const bool has_data = std::any_of(names.begin(), names.end(), [](const std::string& name) {
      return name.ends_with(".sst") || name.ends_with(".log") || name.ends_with(".blob");
    });
    if (*is_new && has_data) return rocksdb::Status::Corruption("the file CURRENT is missing, and there is data");
    return status;
  }

  static rocksdb::DBOptions database_options(const Settings& settings, bool is_new) noexcept {
    rocksdb::DBOptions options;
    options.create_if_missing = is_new;
    options.create_missing_column_families = true;
    options.info_log = std::make_shared<NullLogger>();
    options.stats_dump_period_sec = 0;
    options.stats_persist_period_sec = 0;
    options.max_background_jobs = 2;
    // All files stay open. With a bound RocksDB 7.8 reopens them for a scan, and when descriptors run out it ends the
    // scan early with an OK status: rows are missed in silence.
    options.max_open_files = -1;
    options.wal_bytes_per_sync = 1 << 20;  // so that little is left to do when a log is fsynced
    options.max_total_wal_size = 4 * settings.memtable_bytes;
    return options;
  }

  // Later releases hand the database out as a unique_ptr; a template, so that the form a release lacks is not compiled.
  template <typename Options, typename Families, typename Handles, typename Owner>
  static rocksdb::Status open_into(const Options& options, const std::string& path, const Families& families,
                                   Handles* handles, Owner* owner) noexcept {
    if constexpr (requires { rocksdb::DB::Open(options, path, families, handles, owner); }) {
      return rocksdb::DB::Open(options, path, families, handles, owner);
    } else {
      typename Owner::pointer db = nullptr;
      rocksdb::Status status = rocksdb::DB::Open(options, path, families, handles, &db);
      owner->reset(db);
      return status;
    }
  }

  template <typename Options, typename Families, typename Handles, typename Owner>
  static rocksdb::Status open_read_only_into(const Options& options, const std::string& path, const Families& families,
                                             Handles* handles, Owner* owner) noexcept {
    if constexpr (requires { rocksdb::DB::OpenForReadOnly(options, path, families, handles, owner); }) {
      return rocksdb::DB::OpenForReadOnly(options, path, families, handles, owner);
    } else {
      typename Owner::pointer db = nullptr;
      rocksdb::Status status = rocksdb::DB::OpenForReadOnly(options, path, families, handles, &db);
      owner->reset(db);
      return status;
    }
  }

  OptionsOverride options_override_;
  WalGapFilter gap_filter_;
  std::shared_ptr<BackgroundErrors> background_errors_;  // of the database that is open
  SyncedFiles synced_files_;
  std::unique_ptr<rocksdb::Env> env_ = rocksdb::NewCompositeEnv(std::make_shared<TrackingFileSystem>(&synced_files_));
  std::unique_ptr<rocksdb::DB> db_;
  std::array<rocksdb::ColumnFamilyHandle*, kColumnFamilies> handles_{};
};

}  // namespace telha
