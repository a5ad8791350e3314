// Opens, writes to and closes the RocksDB database. Independent of the job format.
#pragma once

#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/listener.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <cstdarg>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "storage/column_families.hpp"
#include "storage/compaction_room.hpp"
#include "storage/environment.hpp"
#include "storage/file_system.hpp"
#include "storage/open_check.hpp"
#include "storage/pinned_file_system.hpp"
#include "storage/result_compression.hpp"
#include "storage/settings.hpp"
#include "storage/space_reclaimer.hpp"
#include "storage/synced_files.hpp"
#include "storage/thread_check.hpp"
#include "storage/version_check.hpp"
#include "storage/wal_check.hpp"
#include "storage/write_failure.hpp"
#include "storage/write_pacer.hpp"

namespace telha {

// Discards RocksDB's info log.
//
// The default logger writes a LOG file in the data directory. On a full disk that write fails an assertion in
// WritableFileWriter, so a RocksDB built with assertions would abort before the queue could report the error.
class NullLogger final : public rocksdb::Logger {
 public:
  NullLogger() : Logger(rocksdb::InfoLogLevel::FATAL_LEVEL) {}
  using rocksdb::Logger::Logv;
  void Logv(const char*, va_list) override {}
};

// Remembers the background (flush or compaction) error until the database is closed. Thread-safe.
//
// A compaction that finds no space is not an error while writes can do without it. RocksDB tries again every second.
class BackgroundErrors : public rocksdb::EventListener {
 public:
  void OnBackgroundError(rocksdb::BackgroundErrorReason reason, rocksdb::Status* error) override {
    if (reason == rocksdb::BackgroundErrorReason::kCompaction && error->IsNoSpace() && can_compaction_wait()) {
      *error = rocksdb::Status::OK();
      return;
    }
    std::lock_guard lock(mutex_);
    // Keep NoSpace: the I/O errors that follow from a full disk do not name it as their cause.
    if (!error_.IsNoSpace() || !error->IsIOError()) error_ = *error;
    if (failure_ != nullptr) failure_->set_if_first(error_);
  }

  // The store recovers by reopening. RocksDB's own recovery can start just after Close() has cancelled it, and Close()
  // would then wait for free space.
  void OnErrorRecoveryBegin(rocksdb::BackgroundErrorReason, rocksdb::Status, bool* auto_recovery) override {
    *auto_recovery = false;
  }

  // Call once the database is open, and with null before it is closed.
  void watch(rocksdb::DB* db) noexcept { db_.store(db); }

  // Records the pending error, and any later one, in `failure`.
  void report_to(WriteFailure* failure) noexcept {
    std::lock_guard lock(mutex_);
    failure_ = failure;
    if (!error_.ok()) failure_->set_if_first(error_);
  }

  rocksdb::Status error() const noexcept {
    std::lock_guard lock(mutex_);
    return error_;
  }

  // Returns the pending NoSpace error if `status` is a generic I/O error, and otherwise `status`.
  rocksdb::Status cause_of(rocksdb::Status status) const noexcept {
    rocksdb::Status error = this->error();
    return error.IsNoSpace() && status.IsIOError() && !status.IsNoSpace() ? error : status;
  }

 private:
  bool can_compaction_wait() const noexcept { return CompactionOrigin::is_reclaimer || !are_writes_stalled(); }

  bool are_writes_stalled() const noexcept {
    rocksdb::DB* const db = db_.load();
    if (db == nullptr) return false;
    uint64_t is_stopped = 0, rate_limit = 0;
    (void)db->GetIntProperty(rocksdb::DB::Properties::kIsWriteStopped, &is_stopped);
    (void)db->GetIntProperty(rocksdb::DB::Properties::kActualDelayedWriteRate, &rate_limit);
    return is_stopped != 0 || rate_limit != 0;
  }

  std::atomic<rocksdb::DB*> db_{nullptr};
  mutable std::mutex mutex_;
  rocksdb::Status error_;
  WriteFailure* failure_ = nullptr;
};

// The loss that an operator accepted by opening a damaged store for recovery.
struct DataLoss {
  std::string damage;             // empty if nothing was lost
  uint64_t sequence_numbers = 0;  // how many of the newest row versions were lost; older ones may be missing too
};

// Owns a store's RocksDB instance and column family handles, and orders the steps of opening and closing them.
class Database {
 public:
  // Adjusts the options just before opening. bench/baseline.cc uses it to measure alternative settings.
  using OptionsOverride = std::function<void(rocksdb::DBOptions*, rocksdb::ColumnFamilyOptions* jobs)>;
  void set_options_override(OptionsOverride callback) noexcept { options_override_ = std::move(callback); }

  // Call before the first open(). Returns NotSupported if this build cannot read the directory, or an I/O error. Writes
  // nothing. Missing and damaged files are left for open() to report.
  rocksdb::Status check_version(const Settings& settings) noexcept {
    const auto env = new_env(std::make_shared<NoDeleteFileSystem>(env_->GetFileSystem()));
    rocksdb::DBOptions options = database_options(settings, false);
    options.env = env.get();
    std::string format;
    rocksdb::Status status = version_check::sst_files(settings.path);
    if (status.ok()) status = version_check::column_families(options, settings.path);
    if (status.ok()) status = read_format_row(options, settings, &format);
    if (status.ok()) status = version_check::format_version(format);
    const bool is_rejected = status.IsNotSupported() || (status.IsIOError() && !status.IsPathNotFound());
    return is_rejected ? status : rocksdb::Status::OK();
  }

  // Opens or creates the database. Returns Corruption if data recorded in the sync mark is missing or damaged. With
  // `accept_loss`, opens anyway and describes the damage in `loss`.
  rocksdb::Status open(const Settings& settings, bool accept_loss, DataLoss* loss) noexcept {
    rocksdb::Status status = SyncedFiles::status_of(synced_files_.open(settings));
    if (!status.ok() && !(accept_loss && status.IsCorruption())) return status;
    const SyncMark mark = synced_files_.last_mark();
    OpenCheck check = OpenCheck::run(settings.path, mark);
    if (check.error != 0) return SyncedFiles::status_of(check.error, settings.path);
    if (!status.ok()) check.damage.push_back(status.ToString());
    if (!check.damage.empty() && !accept_loss) return rocksdb::Status::Corruption(check.text());
    if (check.is_stale) synced_files_.clear();
    if (const int error = check.truncate_torn_manifest(); error != 0) return SyncedFiles::status_of(error);
    bool is_new = false;
    status = inspect_directory(settings.path, &is_new);
    if (status.ok()) status = open_rocksdb(settings, is_new, false);
    if (!status.ok()) return status;
    const uint64_t sequence = db_->GetLatestSequenceNumber();
    check.compare(sequence, mark);
    if (!check.damage.empty() && !accept_loss) {
      (void)close();
      return rocksdb::Status::Corruption(check.text());
    }
    if (!check.damage.empty()) *loss = {check.text(), mark.sequence - std::min(sequence, mark.sequence)};
    // Recovery flushed the contents of the old WALs to SST files, so everything up to `sequence` is durable.
    synced_files_.finish_open(sequence);
    background_errors_->watch(db_.get());
    reclaimer_.emplace(db_.get(), handles_, &synced_files_, settings.memtable_bytes);
    if (compression(ColumnFamily::kResults) == rocksdb::kLZ4Compression) {
      result_compression_.emplace(db_.get(), family(ColumnFamily::kResults));
    }
    status = synced_files_.write_mark();
    if (!status.ok()) (void)close();
    return status;
  }

  // Starts returning the disk space of deleted rows in the background. Does nothing after open_read_only().
  void reclaim_space() noexcept {
    if (reclaimer_) reclaimer_->request();
  }

  // See SpaceReclaimer::rewrite_all().
  rocksdb::Status rewrite_files() noexcept {
    return reclaimer_ ? reclaimer_->rewrite_all() : rocksdb::Status::IOError("the store is read-only");
  }

  // See ResultCompression::note(). Does nothing after open_read_only().
  void note_result(const rocksdb::Slice& result) noexcept {
    if (result_compression_) result_compression_->note(result);
  }

  // Makes background errors set `failure` until the database is closed. Call after each open().
  void report_background_errors(WriteFailure* failure) noexcept { background_errors_->report_to(failure); }

  // Opens for reads while the disk rejects writes. Replays the WAL into memory and writes nothing. In mode `sync`, it
  // omits the writes whose fsync failed.
  rocksdb::Status open_read_only(const Settings& settings) noexcept {
    synced_files_.hides_unsynced_tails = true;
    const rocksdb::Status status = open_rocksdb(settings, false, true);
    synced_files_.hides_unsynced_tails = false;
    return status;
  }

  // Returns the sequence number of the newest row fully written to a WAL. Returns 0 (unknown) after a failed WAL write,
  // because RocksDB may have advanced its sequence number past rows that never reached the file, and while the
  // database is closed.
  uint64_t newest_sequence() const noexcept {
    const uint64_t sequence = db_ != nullptr ? db_->GetLatestSequenceNumber() : 0;
    return synced_files_.has_wal_failed() ? 0 : sequence;
  }

  // The end of the completed writes. It lies between two WAL records unless a write was in progress.
  struct WalPosition {
    uint64_t sequence;
    SyncedFiles::WalLengths wals;
  };
  WalPosition wal_position() noexcept { return {newest_sequence(), synced_files_.unsynced_wals()}; }

  // Makes the writes up to `position` durable. Others may continue meanwhile.
  rocksdb::Status sync(const WalPosition& position) noexcept { return synced_files_.sync_wals(position.wals); }

  // Records in the sync mark that rows up to `sequence` are durable. A later open fails if they are missing.
  rocksdb::Status mark(uint64_t sequence, MarkTarget target = MarkTarget::kDisk) noexcept {
    synced_files_.advance_synced(sequence);
    return synced_files_.write_mark(target);
  }

  // Requires that no call is in progress and no iterator is alive. Column family handles must be destroyed before the
  // database, or RocksDB aborts.
  rocksdb::Status close() noexcept {
    if (db_ == nullptr) return rocksdb::Status::OK();
    reclaimer_.reset();
    result_compression_.reset();
    background_errors_->watch(nullptr);
    for (auto*& handle : handles_) {
      if (handle != nullptr) db_->DestroyColumnFamilyHandle(handle);
      handle = nullptr;
    }
    const rocksdb::Status status = db_->Close();
    db_.reset();
    // Close() may have fsynced more; on failure the previous mark is still valid. A read-only open tracks no files, so
    // its mark could be empty.
    if (!is_read_only_) (void)synced_files_.write_mark();
    synced_files_.close();
    return status;
  }

  // Writes a batch, waiting out write stalls. If a background error is pending during a stall, writes nothing and
  // returns that error. A plain DB::Write would block indefinitely once the memtables are full and a flush has no disk
  // space.
  rocksdb::Status write(bool sync, rocksdb::WriteBatch* batch) const noexcept {
    rocksdb::WriteOptions options;
    options.sync = sync;
    options.no_slowdown = true;
    rocksdb::Status status = db_->Write(options, batch);
    if (status.IsIncomplete()) status = retry_stalled_write(options, batch);
    if (!status.ok()) return background_errors_->cause_of(std::move(status));
    if (batch->HasDeleteRange() && reclaimer_) reclaimer_->note_range_tombstones(*batch);
    return status;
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
  static constexpr int kCacheShardBits = 2;  // few shards: there are few threads, and a shard must fit large blocks

  [[gnu::cold, gnu::noinline]] rocksdb::Status retry_stalled_write(const rocksdb::WriteOptions& options,
                                                                   rocksdb::WriteBatch* batch) const noexcept {
    const auto write_batch = [&] { return db_->Write(options, batch); };
    const auto rate_limit = [&] {
      uint64_t bytes_per_sec = 0;
      (void)db_->GetIntProperty(rocksdb::DB::Properties::kActualDelayedWriteRate, &bytes_per_sec);
      return bytes_per_sec;
    };
    return pacer_.retry(batch->GetDataSize(), write_batch, rate_limit, [&] { return background_errors_->error(); });
  }

  // Opens only the metadata column family, read-only. This is fast because WAL replay skips the rows of the others.
  static rocksdb::Status read_format_row(rocksdb::DBOptions options, const Settings& settings,
                                         std::string* format) noexcept {
    WalGapFilter gap_filter;
    options.wal_filter = &gap_filter;
    options.max_file_opening_threads = 1;
    if (rocksdb::Status limit = fit_to_thread_limit(&options); !limit.ok()) return limit;
    const std::vector<rocksdb::ColumnFamilyDescriptor> families = {
        {kColumnFamilyNames[0], family_options(ColumnFamily::kMeta, settings, nullptr)}};
    std::vector<rocksdb::ColumnFamilyHandle*> handles;
    std::unique_ptr<rocksdb::DB> db;
    rocksdb::Status status = open_read_only_into(options, settings.path, families, &handles, &db);
    if (!status.ok()) return status;
    status = db->Get(rocksdb::ReadOptions(), handles[0], kFormatKey, format);
    db->DestroyColumnFamilyHandle(handles[0]);
    return status;
  }

  rocksdb::Status open_rocksdb(const Settings& settings, bool is_new, bool read_only) noexcept {
    is_read_only_ = read_only;
    std::vector<rocksdb::ColumnFamilyDescriptor> families;
    const auto cache = rocksdb::NewLRUCache(settings.block_cache_bytes, kCacheShardBits);
    for (size_t i = 0; i < kColumnFamilies; ++i) {
      families.emplace_back(kColumnFamilyNames[i], family_options(static_cast<ColumnFamily>(i), settings, cache));
    }
    std::vector<rocksdb::ColumnFamilyHandle*> handles;
    rocksdb::DBOptions options = database_options(settings, is_new);
    options.env = env_.get();
    options.max_file_opening_threads = file_opening_threads(settings.path);
    background_errors_ = std::make_shared<BackgroundErrors>();
    options.listeners = {background_errors_, std::make_shared<CompactionOrigin>()};
    gap_filter_.begin();
    options.wal_filter = &gap_filter_;
    if (options_override_) options_override_(&options, &families[static_cast<size_t>(ColumnFamily::kJobs)].options);
    if (rocksdb::Status limit = fit_to_thread_limit(&options); !limit.ok()) return limit;
    synced_files_.current_file_error = rocksdb::Status::OK();
    // During Open, RocksDB 7.8 rewrites and rereads its OPTIONS file after each column family that it creates. A new
    // database therefore opens with only the default one and creates the rest in a single call.
    const size_t initial_count = is_new ? 1 : kColumnFamilies;
    const std::vector<rocksdb::ColumnFamilyDescriptor> initial(families.begin(), families.begin() + initial_count);
    rocksdb::Status status = read_only ? open_read_only_into(options, settings.path, initial, &handles, &db_)
                                       : open_into(options, settings.path, initial, &handles, &db_);
    if (status.IsInvalidArgument() && !synced_files_.current_file_error.ok()) return synced_files_.current_file_error;
    if (!status.ok()) return status;
    std::copy(handles.begin(), handles.end(), handles_.begin());
    if (!is_new) return status;
    status = db_->CreateColumnFamilies({families.begin() + 1, families.end()}, &handles);
    std::copy(handles.begin(), handles.end(), handles_.begin() + 1);  // on failure, only those that were created
    if (!status.ok()) (void)close();
    return status;
  }

  // Sets `is_new` if the directory holds no database, and tightens file permissions. Data files without CURRENT are
  // reported as corruption, because RocksDB would treat the directory as new and delete them.
  static rocksdb::Status inspect_directory(const std::string& path, bool* is_new) noexcept {
    std::vector<std::string> names;
    rocksdb::Status status = PinnedFileSystem().GetChildren(path, {}, &names, nullptr);
    if (!status.ok()) return status;
    restrict_permissions(path, names);
    *is_new = std::find(names.begin(), names.end(), "CURRENT") == names.end();
    const bool has_data = std::any_of(names.begin(), names.end(), [](const std::string& name) {
      return name.ends_with(".sst") || name.ends_with(".log") || name.ends_with(".blob");
    });
    if (*is_new && has_data) return rocksdb::Status::Corruption("the file CURRENT is missing, but data files exist");
    return status;
  }

  // RocksDB starts this many threads for each column family, even an empty one. With its default of 16, starting them
  // is most of the cost of opening a small store.
  static int file_opening_threads(const std::string& path) noexcept {
    constexpr size_t kFilesPerThread = 16, kMaxThreads = 16;
    std::vector<std::string> names;
    (void)PinnedFileSystem().GetChildren(path, {}, &names, nullptr);  // opening reports an unreadable directory
    return static_cast<int>(std::clamp<size_t>(names.size() / kFilesPerThread, 1, kMaxThreads));
  }

  static rocksdb::DBOptions database_options(const Settings& settings, bool is_new) noexcept {
    rocksdb::DBOptions options;
    options.create_if_missing = is_new;
    options.create_missing_column_families = true;
    options.info_log = std::make_shared<NullLogger>();
    options.stats_dump_period_sec = 0;
    options.stats_persist_period_sec = 0;
    options.max_background_jobs = 2;
    // Keep every SST file open. With a limit, RocksDB 7.8 reopens files during a scan, and if descriptors run out it
    // ends the scan early with an OK status, silently skipping rows.
    options.max_open_files = -1;
    options.wal_bytes_per_sync = 1 << 20;    // start writeback early to keep WAL fsyncs short
    options.delayed_write_rate = 128 << 20;  // initial limit in a stall; RocksDB lowers it until compaction keeps up
    options.max_total_wal_size = 4 * settings.memtable_bytes;
    // Preallocating a file that stays small could take the last free space. Only the benchmarks' baseline does it.
    options.allow_fallocate = settings.uses_stock_wal;
    return options;
  }

  // Newer RocksDB releases return the database in a unique_ptr, older ones in a raw pointer. These are templates so
  // that `if constexpr` discards the overload that the linked release lacks.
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
  std::shared_ptr<BackgroundErrors> background_errors_;  // replaced on every open
  mutable WritePacer<> pacer_;
  SyncedFiles synced_files_;
  bool is_read_only_ = false;
  std::unique_ptr<rocksdb::Env> env_ = new_env(std::make_shared<TrackingFileSystem>(&synced_files_));
  std::unique_ptr<rocksdb::DB> db_;
  std::array<rocksdb::ColumnFamilyHandle*, kColumnFamilies> handles_{};
  mutable std::optional<SpaceReclaimer> reclaimer_;
  std::optional<ResultCompression> result_compression_;
};

}  // namespace telha
