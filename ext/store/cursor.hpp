// Prefix iteration over a column family, and point reads from a snapshot.
#pragma once

#include <rocksdb/db.h>

#include <algorithm>
#include <memory>
#include <string>
#include <string_view>

#include "storage/status.hpp"
#include "store/store.hpp"

namespace telha {

// Iterates over the keys with a given prefix, in the `jobs` column family by default. A cursor must not outlive its
// CallGuard or be exposed to Python. A failed iterator looks like an exhausted one, so check status() after every scan.
class Cursor {
 public:
  Cursor() noexcept = default;
  Cursor(const Cursor&) = delete;
  Cursor& operator=(const Cursor&) = delete;

  // Selects the column family and snapshot (null: latest) and stops filling the block cache. Call before open().
  void set_source(ColumnFamily family, const rocksdb::Snapshot* snapshot) noexcept {
    family_ = family;
    options_.snapshot = snapshot;
    skip_block_cache();
  }

  // Keeps the blocks that this cursor reads out of the block cache. Call before open().
  void skip_block_cache() noexcept { options_.fill_cache = false; }

  // Seeks past long runs of tombstones that earlier scans found, and records new ones (see cache/empty_ranges.hpp).
  // Recording waits for in-flight writes, so do not move the cursor under the store mutex. Call before open(), and only
  // with the default source.
  void use_empty_ranges() noexcept { options_.max_skippable_internal_keys = kTombstonesPerStep; }

  // Seeks to the first key with the prefix. An empty prefix matches all keys.
  void open(Store* store, const char* prefix, size_t size) noexcept { open_at(store, prefix, size, prefix, size); }

  // Seeks to the first key with the prefix that is at or after `start`. `start` need not have the prefix.
  void open_at(Store* store, const char* prefix, size_t size, const char* start, size_t start_size) noexcept {
    const std::string_view first(size ? prefix : "", size);
    const std::string_view from(start_size ? start : "", start_size);
    bound_ = successor(first);
    if (!bound_.empty()) {
      upper_ = bound_;
      options_.iterate_upper_bound = &upper_;
    }
    open_unpositioned(store);
    const std::string_view target = std::max(from, first);
    seek(target.data(), target.size());
  }

  // Fixes the rows that the cursor will see, without reading any. Call seek() next.
  void open_unpositioned(Store* store) noexcept {
    store_ = store;
    create_iterator();
  }

  // Seeks to the last key in [low, high), for a scan with previous(). Does not support use_empty_ranges().
  void open_at_last(Store* store, const rocksdb::Slice& low, const rocksdb::Slice& high) noexcept {
    lower_bound_ = low.ToString();
    bound_ = high.ToString();
    lower_ = lower_bound_;
    upper_ = bound_;
    options_.iterate_lower_bound = &lower_;
    options_.iterate_upper_bound = &upper_;
    open_unpositioned(store);
    iterator_->SeekToLast();
  }
  void previous() noexcept { iterator_->Prev(); }

  void seek(const char* key, size_t size) noexcept {
    iterator_->Seek(rocksdb::Slice(key, size));
    if (is_interrupted()) resume({key, size});
  }
  bool valid() const noexcept { return iterator_->Valid(); }
  void next() noexcept {
    if (options_.max_skippable_internal_keys != 0) previous_key_.assign(key().data(), key().size());
    iterator_->Next();
    if (is_interrupted()) resume(previous_key_ + '\0');
  }
  rocksdb::Slice key() const noexcept { return iterator_->key(); }
  rocksdb::Slice value() const noexcept { return iterator_->value(); }
  Status status() const noexcept { return Status::from_read(iterator_->status()); }

  // Seeks past all keys that start with `prefix`. Returns false if no row follows.
  bool skip_prefix(const char* prefix, size_t size) noexcept {
    const std::string next_prefix = successor(std::string_view(prefix, size));
    if (next_prefix.empty()) return false;
    seek(next_prefix.data(), next_prefix.size());
    return iterator_->Valid();
  }

  // The smallest string greater than every key with the prefix, or empty if there is none.
  static std::string successor(std::string_view prefix) noexcept {
    std::string next_prefix(prefix);
    while (!next_prefix.empty() && static_cast<unsigned char>(next_prefix.back()) == 0xFF) next_prefix.pop_back();
    if (!next_prefix.empty()) next_prefix.back() = static_cast<char>(next_prefix.back() + 1);
    return next_prefix;
  }

 private:
  static constexpr uint64_t kTombstonesPerStep = 128;
  static constexpr size_t kMinStepsToRecord = 8;

  void create_iterator() noexcept {
    sequence_ = store_->database.db()->GetLatestSequenceNumber();
    iterator_.reset(store_->database.db()->NewIterator(options_, store_->database.family(family_)));
  }

  // True if RocksDB stopped after kTombstonesPerStep tombstones and overwritten rows.
  bool is_interrupted() const noexcept {
    return options_.max_skippable_internal_keys != 0 && !iterator_->Valid() && iterator_->status().IsIncomplete();
  }

  // The key at which the iterator was interrupted. It may be a row that has not been returned yet.
  std::string interrupted_at() const noexcept {
    std::string key;
    (void)iterator_->GetProperty("rocksdb.iterator.internal-key", &key);
    return key;
  }

  // Continues an interrupted move from `start`, its original target.
  [[gnu::noinline]] void resume(const std::string& start) noexcept {
    size_t steps = 0;
    for (std::string position = start; is_interrupted(); ++steps) {
      std::string target = std::max(interrupted_at(), position);
      store_->observers.empty_ranges.skip(sequence_, &target);
      if (steps > 0 && target == position) {  // no progress, which only the versions of a single key could cause
        options_.max_skippable_internal_keys = 0;
        create_iterator();
      }
      position = std::move(target);
      iterator_->Seek(position);
    }
    if (steps >= kMinStepsToRecord) record_empty_range(start);
  }

  // Records that there is no row from `start` to the current position.
  void record_empty_range(const std::string& start) noexcept {
    WriteObservers& observers = store_->observers;
    std::string end = end_of_empty_range();
    if (end <= start || !observers.empty_ranges.propose(start, end)) return;
    observers.barrier.block();
    observers.barrier.unblock();
    if (store_->database.db()->GetLatestSequenceNumber() != sequence_) {
      Cursor latest;  // finds any row written before propose(), and cannot propose a range itself
      const rocksdb::Slice upper(end);
      latest.options_.iterate_upper_bound = &upper;
      latest.use_empty_ranges();
      latest.open_at(store_, nullptr, 0, start.data(), start.size());
      end = latest.end_of_empty_range();
    }
    observers.empty_ranges.confirm(end, store_->database.db()->GetLatestSequenceNumber());
  }

  // The key up to which the last move found no row, or empty if it failed.
  std::string end_of_empty_range() const noexcept {
    if (valid()) return key().ToString();
    if (!iterator_->status().ok()) return {};
    return bound_.empty() ? std::string(kKeyBytes, '\xFF') : bound_;
  }

  Store* store_ = nullptr;
  uint64_t sequence_ = 0;  // the iterator sees at least the writes up to this one
  std::string previous_key_;
  // Order matters: the iterator refers to the members above it and must be destroyed first.
  ColumnFamily family_ = ColumnFamily::kJobs;
  std::string lower_bound_;
  std::string bound_;
  rocksdb::Slice lower_;
  rocksdb::Slice upper_;
  rocksdb::ReadOptions options_;
  std::unique_ptr<rocksdb::Iterator> iterator_;
};

// False if no row has the prefix, which may be empty. Gives up on a long run of tombstones, which narrower scans avoid.
inline bool may_have_rows(Store* store, ColumnFamily family, const std::string& prefix = {}) noexcept {
  constexpr uint64_t kMaxTombstones = 64;
  const std::string end = Cursor::successor(prefix);
  const rocksdb::Slice upper(end);
  rocksdb::ReadOptions options;
  if (!end.empty()) options.iterate_upper_bound = &upper;
  options.max_skippable_internal_keys = kMaxTombstones;
  const std::unique_ptr<rocksdb::Iterator> rows(
      store->database.db()->NewIterator(options, store->database.family(family)));
  rows->Seek(prefix);
  return rows->Valid() || !rows->status().ok();
}

// Point reads from a snapshot of the whole store, within one operation. Destroy iterators on the snapshot before end().
//
// Reads fill the block cache, because lookups within a scope arrive in id order and reuse blocks.
class SnapshotReader {
 public:
  SnapshotReader() noexcept = default;
  SnapshotReader(const SnapshotReader&) = delete;
  SnapshotReader& operator=(const SnapshotReader&) = delete;
  // Takes a new snapshot and releases any previous one. The caller must call end().
  void begin(Store* store) noexcept {
    end();
    store_ = store;
    options_.snapshot = store->database.db()->GetSnapshot();
  }

  // Call under the same CallGuard as begin(): RocksDB cannot close while a snapshot is unreleased.
  void end() noexcept {
    if (store_ != nullptr) store_->database.db()->ReleaseSnapshot(options_.snapshot);
    store_ = nullptr;
  }

  const rocksdb::Snapshot* snapshot() const noexcept { return options_.snapshot; }

  Status get(ColumnFamily family, const rocksdb::Slice& key, rocksdb::PinnableSlice* out) const noexcept {
    out->Reset();
    rocksdb::Status status = store_->database.db()->Get(options_, store_->database.family(family), key, out);
    return status.IsNotFound() ? Status::of(StatusCode::kNotFound) : Status::from_read(std::move(status));
  }

 private:
  Store* store_ = nullptr;
  rocksdb::ReadOptions options_;
};

}  // namespace telha
