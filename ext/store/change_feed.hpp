// The change feed: a bounded, sequence-numbered log of job transitions.
//
// Each change is a row in the `changes` column family. It is derived from the job rows in a write batch and committed
// in that same batch. Sequence numbers are assigned when a write begins, and a change becomes visible once all writes
// with lower numbers have finished. A failed write may still appear after the store is reopened, so until then it hides
// all later changes.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <cstring>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "record/job_id.hpp"
#include "record/record.hpp"
#include "storage/database.hpp"

namespace telha {

class ChangeFeed {
 public:
  // How far the sequence jumps when readers may already have seen the next numbers.
  static constexpr uint64_t kSequenceGap = uint64_t{1} << 32;
  static constexpr size_t kNumberBytes = 8;
  static constexpr size_t kStateAt = 8, kScopeAt = 9, kJobIdAt = 41, kKindAt = 57;  // value offsets; the time is at 0

  struct FeedBounds {
    uint64_t oldest = 0;    // lowest retained sequence number
    uint64_t end = 0;       // lower numbers are visible to readers
    uint64_t next = 0;      // next number to assign
    uint64_t capacity = 0;  // minimum number of changes to retain; 0 disables the feed
  };

  std::mutex config_mutex;  // serializes capacity changes, including their commit

  bool is_enabled() const noexcept { return is_enabled_.load(std::memory_order_relaxed); }

  FeedBounds bounds() noexcept {
    std::lock_guard lock(mutex_);
    return {oldest_, in_flight_.empty() ? next_ : *in_flight_.begin(), next_, capacity_};
  }

  // Appends the batch's change rows to it. Call before the write, if the feed is enabled. Returns the first sequence
  // number, to be passed to end_write(), or 0 if the batch has no changes.
  uint64_t begin_write(const Database& database, rocksdb::WriteBatch* batch, uint64_t now_us) noexcept {
    Reader reader(database, now_us);
    (void)batch->Iterate(&reader);
    reader.end();
    if (reader.changes.empty()) return 0;
    std::lock_guard lock(mutex_);
    const uint64_t first = next_;
    next_ += reader.changes.size();
    in_flight_.insert(first);
    rocksdb::ColumnFamilyHandle* const family = database.family(ColumnFamily::kChanges);
    for (size_t i = 0; i < reader.changes.size(); ++i) (void)batch->Put(family, key(first + i), reader.changes[i]);
    if (next_ - oldest_ > capacity_ + capacity_ / 4) {
      oldest_ = next_ - capacity_;
      put_bounds(database, batch);
    }
    return first;
  }

  void end_write(uint64_t first, bool is_written) noexcept {
    if (!is_written) return;
    std::lock_guard lock(mutex_);
    in_flight_.erase(first);
  }

  // Sets how many changes to retain (0 disables the feed) and stages the new bounds. Requires that no write is in
  // flight. The caller then commits `batch`.
  void set_capacity(uint64_t capacity, const Database& database, rocksdb::WriteBatch* batch) noexcept {
    std::lock_guard lock(mutex_);
    if (capacity_ == 0 || capacity == 0) oldest_ = next_;
    if (capacity > 0) oldest_ = std::max(oldest_, next_ - std::min(next_ - 1, capacity));
    capacity_ = capacity;
    is_enabled_.store(capacity > 0);
    put_bounds(database, batch);
  }

  // Discards all changes and jumps to sequence numbers that no reader has seen. Same contract as set_capacity().
  void skip_sequence(const Database& database, rocksdb::WriteBatch* batch) noexcept {
    std::lock_guard lock(mutex_);
    oldest_ = next_ = next_ + kSequenceGap;
    put_bounds(database, batch);
  }

  // Loads the capacity and bounds from a newly opened database.
  rocksdb::Status load(const Database& database) noexcept {
    std::lock_guard lock(mutex_);
    rocksdb::PinnableSlice bounds;
    rocksdb::DB* const db = database.db();
    rocksdb::Status status = db->Get(rocksdb::ReadOptions(), database.family(ColumnFamily::kMeta), kBoundsKey, &bounds);
    in_flight_.clear();
    capacity_ = 0;
    oldest_ = next_ = 1;
    if (status.ok() && bounds.size() == 2 * kNumberBytes) {
      capacity_ = number(bounds.data());
      oldest_ = next_ = std::max<uint64_t>(number(bounds.data() + kNumberBytes), 1);
    }
    is_enabled_.store(capacity_ > 0);
    if (!status.ok() && !status.IsNotFound()) return status;
    const std::unique_ptr<rocksdb::Iterator> rows(
        db->NewIterator(rocksdb::ReadOptions(), database.family(ColumnFamily::kChanges)));
    rows->SeekToLast();
    if (rows->Valid() && rows->key().size() == kNumberBytes) next_ = std::max(next_, number(rows->key().data()) + 1);
    return rows->status();
  }

  // Records a transition that writes no job row. The change travels as log data, because the feed may be enabled
  // between now and the commit.
  static void stage_change(rocksdb::WriteBatch* batch, uint64_t at_us, const char* job_key, const Bytes& kind,
                           const Bytes& transition) noexcept {
    (void)batch->PutLogData(encode_change(at_us, job_key, kind, transition));
  }

  static std::string key(uint64_t number) noexcept {
    std::string bytes;
    put(&bytes, number);
    return bytes;
  }

  static uint64_t number(const char* bytes) noexcept {
    uint64_t number = 0;
    for (size_t i = 0; i < kNumberBytes; ++i) number = number << 8 | static_cast<unsigned char>(bytes[i]);
    return number;
  }

 private:
  static constexpr const char* kBoundsKey = "changes";

  // Derives the values of the change rows from the job rows in a batch.
  class Reader : public rocksdb::WriteBatch::Handler {
   public:
    Reader(const Database& database, uint64_t now_us) noexcept
        : jobs_(database.family(ColumnFamily::kJobs)->GetID()),
          archive_(database.family(ColumnFamily::kArchive)->GetID()),
          now_us_(now_us) {}

    std::vector<std::string> changes;

    rocksdb::Status PutCF(uint32_t family, const rocksdb::Slice& key, const rocksdb::Slice& value) override {
      if (!is_job(family, key)) return rocksdb::Status::OK();
      if (std::exchange(skip_next_put_, false)) return rocksdb::Status::OK();
      if (!deleted_key_.empty() &&
          std::memcmp(deleted_key_.data() + Row::kJobIdAt, key.data() + Row::kJobIdAt, kJobIdBytes) == 0) {
        deleted_key_.clear();
      }
      end();
      if (family == archive_) {
        add(now_us_, key.data(), record::kind_of({value.data(), value.size()}), text("archived"));
        return rocksdb::Status::OK();
      }
      record::RecordView job;
      record::Event event;
      const char* reason = nullptr;
      if (record::decode(value.data(), value.size(), &job, &reason) != record::kOk) return rocksdb::Status::OK();
      record::Reader last(job.last_event);
      if (is_nil(job.last_event) || !record::read_event(last, &event)) return rocksdb::Status::OK();
      if (equal(event.transition, text("extended"))) return rocksdb::Status::OK();
      add(event.at, key.data(), job.kind, event.transition);
      return rocksdb::Status::OK();
    }

    // A delete followed directly by a put of the same job is a transition. A delete alone is a removal.
    rocksdb::Status DeleteCF(uint32_t family, const rocksdb::Slice& key) override {
      if (!is_job(family, key)) return rocksdb::Status::OK();
      end();
      deleted_key_.assign(key.data(), key.size());
      return rocksdb::Status::OK();
    }

    // "amended" marks the next job row as bookkeeping that produces no change; see put_without_event() in
    // store/apply.pxd. Anything else comes from stage_change().
    void LogData(const rocksdb::Slice& data) override {
      if (data == "amended") {
        skip_next_put_ = true;
      } else {
        end();
        changes.push_back(data.ToString());
      }
    }

    rocksdb::Status DeleteRangeCF(uint32_t, const rocksdb::Slice&, const rocksdb::Slice&) override {
      return rocksdb::Status::OK();
    }

    void end() noexcept {
      if (!deleted_key_.empty()) add(now_us_, deleted_key_.data(), text(""), text("removed"));
      deleted_key_.clear();
    }

   private:
    bool is_job(uint32_t family, const rocksdb::Slice& key) const noexcept {
      return (family == jobs_ || family == archive_) && key.size() == kKeyBytes;
    }

    void add(uint64_t at_us, const char* key, const Bytes& kind, const Bytes& transition) noexcept {
      changes.push_back(encode_change(at_us, key, kind, transition));
    }

    uint32_t jobs_;
    uint32_t archive_;
    uint64_t now_us_;
    bool skip_next_put_ = false;
    std::string deleted_key_;  // the last deleted job key, until a put matches it
  };

  static std::string encode_change(uint64_t at_us, const char* job_key, const Bytes& kind,
                                   const Bytes& transition) noexcept {
    std::string value;
    put(&value, at_us);
    value.push_back(job_key[Row::kStateAt]);
    value.append(job_key, Row::kStateAt);
    value.append(job_key + Row::kJobIdAt, kJobIdBytes);
    value.push_back(static_cast<char>(kind.size));
    value.append(kind.data, kind.size);
    value.append(transition.data, transition.size);
    return value;
  }

  static void put(std::string* out, uint64_t number) noexcept {
    for (int shift = 56; shift >= 0; shift -= 8) out->push_back(static_cast<char>(number >> shift));
  }

  // Stages the bounds row and the deletion of all changes below `oldest_`.
  void put_bounds(const Database& database, rocksdb::WriteBatch* batch) const noexcept {
    std::string bounds = key(capacity_);
    put(&bounds, oldest_);
    (void)batch->Put(database.family(ColumnFamily::kMeta), kBoundsKey, bounds);
    (void)batch->DeleteRange(database.family(ColumnFamily::kChanges), key(0), key(oldest_));
  }

  std::atomic<bool> is_enabled_{false};
  std::mutex mutex_;
  uint64_t capacity_ = 0;
  uint64_t oldest_ = 1;
  uint64_t next_ = 1;
  std::set<uint64_t> in_flight_;  // first sequence number of each unfinished or failed write
};

}  // namespace telha
