// Returns the disk space of deleted rows. RocksDB does that only under the pressure of further writes, and never for a
// file that it has moved to the last level with its tombstones.
//
// The rule: a key range is compacted once it has at least one tombstone for every two values that the compaction would
// read. Each rewritten row is thus paid for by a deleted one, and files without deleted rows are left alone.
//
// Tombstones count only once they are in SST files. All memtables are therefore flushed, which also frees the WAL, when
// their tombstones stand for a quarter of the directory or for `memtable_bytes`.
//
// A range tombstone counts as one tombstone for each value that it deletes. That number can be estimated only in SST
// files, so its memtable is flushed in the next round.
#pragma once

#include <rocksdb/convenience.h>
#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

#include "storage/column_families.hpp"
#include "storage/compaction_room.hpp"
#include "storage/sst_layout.hpp"
#include "storage/synced_files.hpp"

namespace telha {

// Works in a thread of its own, because it waits for RocksDB's flush and compaction threads. Errors are left to
// BackgroundErrors, and whatever was not done is found again by the next round.
class SpaceReclaimer {
 public:
  using Family = rocksdb::ColumnFamilyHandle*;
  using Families = std::array<Family, kColumnFamilies>;

  SpaceReclaimer(rocksdb::DB* db, const Families& families, SyncedFiles* files, uint64_t memtable_bytes) noexcept
      : db_(db), families_(families), files_(files), memtable_bytes_(memtable_bytes) {}

  // Cancels all background work, so the database must be closed next.
  ~SpaceReclaimer() {
    if (!thread_.joinable()) return;
    {
      std::lock_guard lock(mutex_);
      is_stopping_ = true;
    }
    wakeup_.notify_one();
    rocksdb::CancelAllBackgroundWork(db_, false);
    thread_.join();
  }

  // Schedules one round and returns at once. Thread-safe.
  void request() noexcept {
    std::lock_guard lock(mutex_);
    is_requested_ = true;
    wakeup_.notify_one();
    try {
      if (!thread_.joinable()) thread_ = std::thread([this] { run(); });
    } catch (const std::exception&) {  // at the thread limit; the next request tries again
    }
  }

  // Rewrites every file in the calling thread, so that none keeps a row that was deleted before the oldest snapshot.
  rocksdb::Status rewrite_all() noexcept {
    for (Family family : families_) {  // a WAL is deleted only when every family has been flushed
      if (!has_room_to_flush(family)) return rocksdb::Status::NoSpace("too little disk space to rewrite the files");
      if (rocksdb::Status status = db_->Flush({}, family); !status.ok()) return status;
    }
    for (Family family : families_) {
      rocksdb::Status status = db_->CompactRange(compaction_options(), family, nullptr, nullptr);
      if (!status.ok()) return status;
    }
    return {};
  }

  // Call after writing a batch that has range tombstones. Thread-safe.
  [[gnu::cold, gnu::noinline]] void note_range_tombstones(const rocksdb::WriteBatch& batch) noexcept {
    RangeFinder finder(this);
    (void)batch.Iterate(&finder);
  }

 private:
  using Property = rocksdb::DB::Properties;
  using Clock = std::chrono::steady_clock;

  struct RangeFinder final : rocksdb::WriteBatch::Handler {
    explicit RangeFinder(SpaceReclaimer* reclaimer) noexcept : reclaimer(reclaimer) {}
    rocksdb::Status PutCF(uint32_t, const rocksdb::Slice&, const rocksdb::Slice&) override { return {}; }
    rocksdb::Status DeleteCF(uint32_t, const rocksdb::Slice&) override { return {}; }
    rocksdb::Status DeleteRangeCF(uint32_t id, const rocksdb::Slice&, const rocksdb::Slice&) override {
      for (size_t i = 0; i < kColumnFamilies; ++i) {
        if (reclaimer->families_[i]->GetID() == id) reclaimer->has_new_range_[i] = true;
      }
      return {};
    }
    SpaceReclaimer* const reclaimer;
  };

  static constexpr uint64_t kMinFlushGainBytes = 1 << 20;
  static constexpr uint64_t kRowOverheadBytes = 32;  // in an SST file; also about the size of a tombstone there
  // Busy retention requests rounds all the time. Pauses leave the compaction thread to RocksDB, and let work add up.
  static constexpr int kPausePerRound = 9;
  static constexpr std::chrono::seconds kMaxPause{10};

  void run() noexcept {
    std::unique_lock lock(mutex_);
    for (;;) {
      wakeup_.wait(lock, [this] { return is_requested_ || is_stopping_; });
      if (is_stopping_) return;
      is_requested_ = false;
      lock.unlock();
      const Clock::time_point start = Clock::now();
      run_round();
      const auto pause = std::min<Clock::duration>(kPausePerRound * (Clock::now() - start), kMaxPause);
      lock.lock();
      wakeup_.wait_for(lock, pause, [this] { return is_stopping_.load(); });
    }
  }

  void run_round() noexcept {
    if (property(families_[0], Property::kNumSnapshots) > 0) return;  // a consistency check still sees the deleted rows
    if (is_worth_flushing()) is_flush_due_.fill(true);
    bool has_dropped_jobs = false;
    for (size_t i = 0; i < kColumnFamilies && !is_stopping_; ++i) {
      if (has_new_range_[i].exchange(false)) {
        is_flush_due_[i] |= family_bytes(families_[i]) >= kMinFlushGainBytes;
        has_dropped_jobs |= is(families_[i], ColumnFamily::kData);  // the rows of a large workflow
      }
      if (is_flush_due_[i] && has_room_to_flush(families_[i])) is_flush_due_[i] = !db_->Flush({}, families_[i]).ok();
    }
    for (Family family : families_) has_dropped_jobs |= compact(family) && is(family, ColumnFamily::kIds);
    // If `ids` or `data` was flushed on its own, the other rows of those jobs may still be in the WAL and the
    // memtables.
    if (has_dropped_jobs && files_->wal_bytes() >= min_flush_gain_bytes()) is_flush_due_.fill(true);
  }

  uint64_t directory_bytes() const noexcept {
    uint64_t bytes = files_->wal_bytes();
    for (Family family : families_) bytes += property(family, Property::kLiveSstFilesSize);
    return bytes;
  }

  uint64_t family_bytes(Family family) const noexcept {
    return property(family, Property::kLiveSstFilesSize) + property(family, Property::kCurSizeAllMemTables);
  }

  uint64_t min_flush_gain_bytes() const noexcept {
    return std::min(std::max(directory_bytes() / 4, kMinFlushGainBytes), memtable_bytes_);
  }

  // A column family's unflushed tombstones stand for their share of its size. Those of `ids` count the purged jobs, and
  // so stand for their share of the directory. Those of `jobs` say nothing, because every transition writes one.
  bool is_worth_flushing() const noexcept {
    return std::ranges::any_of(families_, [&](Family family) {
      const uint64_t tombstones = property(family, Property::kNumDeletesActiveMemTable);
      if (tombstones == 0 || is(family, ColumnFamily::kJobs)) return false;
      const SstLayout::Totals stored = SstLayout(db_, family).totals;
      const uint64_t rows = stored.values + property(family, Property::kNumEntriesActiveMemTable);
      const uint64_t values = std::max(rows, 2 * tombstones) - tombstones;
      const uint64_t bytes = is(family, ColumnFamily::kIds)
                                 ? directory_bytes()
                                 : stored.bytes + property(family, Property::kCurSizeActiveMemTable);
      return bytes / values * tombstones >= min_flush_gain_bytes();
    });
  }

  static rocksdb::CompactRangeOptions compaction_options() noexcept {
    rocksdb::CompactRangeOptions options;
    options.exclusive_manual_compaction = false;
    options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForceOptimized;
    return options;
  }

  // Returns whether it has compacted any range.
  bool compact(Family family) noexcept {
    bool has_compacted = false;
    const rocksdb::CompactRangeOptions options = compaction_options();
    SstLayout layout(db_, family);
    for (const KeyRange& tombstones : layout.tombstone_ranges()) {
      const KeyRange range = layout.aligned(tombstones);
      const SstLayout::Totals inputs = layout.inputs_of(range);
      if (inputs.tombstones == 0 || 2 * inputs.tombstones < inputs.values || inputs.is_being_compacted) continue;
      if (is_stopping_ || !has_room_to_flush(family)) break;  // a compaction first flushes the rows in its range
      const rocksdb::Slice first(range.first), last(range.last);
      if (!db_->CompactRange(options, family, &first, &last).ok()) break;  // later ranges need more room
      has_compacted = true;
      layout = SstLayout(db_, family);
    }
    return has_compacted;
  }

  // A flush that fails also fails writes, so its size must be known beforehand.
  bool has_room_to_flush(Family family) const noexcept {
    const uint64_t room_bytes = DiskRoom(db_->GetFileSystem(), db_->GetName()).for_reclaimer();
    if (property(family, Property::kCurSizeAllMemTables) <= room_bytes) return true;
    uint64_t bytes = kRowOverheadBytes * property(family, Property::kNumDeletesActiveMemTable);
    rocksdb::ReadOptions options;
    options.read_tier = rocksdb::kMemtableTier;
    const std::unique_ptr<rocksdb::Iterator> row(db_->NewIterator(options, family));
    for (row->SeekToFirst(); row->Valid() && bytes < room_bytes; row->Next()) {
      bytes += kRowOverheadBytes + row->key().size() + row->value().size();
    }
    return bytes < room_bytes;
  }

  bool is(Family family, ColumnFamily name) const noexcept { return family == families_[static_cast<size_t>(name)]; }

  uint64_t property(Family family, const std::string& name) const noexcept {
    uint64_t value = 0;
    (void)db_->GetIntProperty(family, name, &value);
    return value;
  }

  rocksdb::DB* const db_;
  const Families families_;
  SyncedFiles* const files_;
  const uint64_t memtable_bytes_;
  std::array<std::atomic<bool>, kColumnFamilies> has_new_range_{};  // a range tombstone, since the last round

  std::array<bool, kColumnFamilies> is_flush_due_{};  // outlasts a round if the disk has no room yet
  std::mutex mutex_;                                  // guards changes of the members below
  std::condition_variable wakeup_;
  std::thread thread_;
  bool is_requested_ = false;
  std::atomic<bool> is_stopping_{false};
};

}  // namespace telha
