// Prefix iteration over a column family, and point reads from a snapshot.
#pragma once

#include <rocksdb/db.h>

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
    options_.fill_cache = false;
  }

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
    iterator_.reset(store->database.db()->NewIterator(options_, store->database.family(family_)));
    iterator_->Seek(rocksdb::Slice(from < first ? first : from));
  }

  void seek(const char* key, size_t size) noexcept { iterator_->Seek(rocksdb::Slice(key, size)); }
  bool valid() const noexcept { return iterator_->Valid(); }
  void next() noexcept { iterator_->Next(); }
  rocksdb::Slice key() const noexcept { return iterator_->key(); }
  rocksdb::Slice value() const noexcept { return iterator_->value(); }
  Status status() const noexcept { return Status::from_read(iterator_->status()); }

  // Seeks past all keys that start with `prefix`. Returns false if no row follows.
  bool skip_prefix(const char* prefix, size_t size) noexcept {
    const std::string next_prefix = successor(std::string_view(prefix, size));
    if (next_prefix.empty()) return false;
    iterator_->Seek(next_prefix);
    return iterator_->Valid();
  }

 private:
  // The smallest string greater than every key with the prefix, or empty if there is none.
  static std::string successor(std::string_view prefix) noexcept {
    std::string next_prefix(prefix);
    while (!next_prefix.empty() && static_cast<unsigned char>(next_prefix.back()) == 0xFF) next_prefix.pop_back();
    if (!next_prefix.empty()) next_prefix.back() = static_cast<char>(next_prefix.back() + 1);
    return next_prefix;
  }

  // Order matters: the iterator refers to the members above it and must be destroyed first.
  ColumnFamily family_ = ColumnFamily::kJobs;
  std::string bound_;
  rocksdb::Slice upper_;
  rocksdb::ReadOptions options_;
  std::unique_ptr<rocksdb::Iterator> iterator_;
};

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
