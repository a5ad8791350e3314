// Durability mode `sync`: every write waits for an fsync, which concurrent writers share (group commit).
//
// RocksDB's own group commit covers only the writers already queued when an fsync starts. With a few threads that is
// about half of them, because the writers released by one fsync return while the next is running. Writers therefore
// queue here first. The leader waits for as many writers as were active in the last round, for at most the average
// fsync time, and then writes for all of them. A lone writer does not wait.
//
// An event loop cannot block in that queue for each of its clients. It *defers* instead: its writes are visible at
// once, their WAL records wait in an AppendBuffer, and it calls sync() before replying to any of them. It may go on
// writing while another thread runs that fsync. If the WAL write or the fsync fails, those writes are *lost*: their
// rows stay in the memtables, and nothing may be reported from them until the database has been reopened.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <utility>

#include "storage/append_buffer.hpp"
#include "storage/database.hpp"
#include "storage/wal_check.hpp"

namespace telha {

class GroupCommit {
 public:
  // The state of a thread that defers its fsync. Deferred writes are numbered from 1.
  struct Deferral {
    const GroupCommit* owner = nullptr;
    uint64_t first_write = 0;  // the first that it has made or may have read
  };

  // The deferred writes that a result acknowledges or may reveal. `first` is 0 if there are none.
  struct Writes {
    uint64_t first = 0;
    uint64_t last = 0;
  };

  // Writes the batch, possibly merged with others, and blocks until it is durable. All writers in a group get the same
  // status. After an error, every write returns that error until reset(). With a `deferral`, skips the fsync.
  rocksdb::Status write(Database& database, rocksdb::WriteBatch* batch, Deferral* deferral) noexcept {
    Writer self{batch};
    if (deferral != nullptr) return write_deferred(database, &self, deferral);
    std::unique_lock lock(mutex_);
    (tail_ == nullptr ? head_ : tail_->next) = &self;
    tail_ = &self;
    ++waiting_;
    if (has_leader_) {
      if (waiting_ >= expected_) group_ready_.notify_one();
      self.cv.wait(lock, [&] { return self.is_done || self.is_leader; });
      if (self.is_done) return self.status;
    }
    has_leader_ = true;
    lead(database, lock);
    return self.status;
  }

  uint64_t last_write() const noexcept { return last_write_.load(); }
  bool is_synced(uint64_t write) const noexcept { return write <= synced_through_.load(); }

  // Whether a deferred write may be visible although it is not durable.
  bool has_unsynced() const noexcept { return !is_synced(last_write()); }

  // Whether an error has followed this write, if any, before the fsync of all deferred writes.
  bool is_lost(uint64_t write) const noexcept { return write != 0 && write <= lost_through_.load(); }

  // Whether a visible write will never become durable. reset() clears this.
  bool has_lost_writes() const noexcept { return !is_synced(lost_through_.load()); }

  // Waits for an fsync in progress, and runs another unless `writes` are then durable. Returns an error if one of them
  // may have been lost.
  rocksdb::Status sync(Database& database, Writes writes, WriteFailure* failure) noexcept {
    std::lock_guard sync_lock(sync_mutex_);
    std::unique_lock io_lock(io_mutex_);
    if (!is_synced(writes.last) && first_error_.ok()) {
      const uint64_t through = last_write();
      const Database::WalPosition position = database.wal_position();
      io_lock.unlock();
      const rocksdb::Status status = database.sync(position);
      if (status.ok()) mark(database, position.sequence);
      io_lock.lock();
      if (status.ok()) advance_synced(through, position.sequence);
      if (!status.ok() && first_error_.ok()) fail(status);
      if (!status.ok()) failure->set_if_first(status);
    }
    return is_lost(writes.first) ? loss_ : rocksdb::Status::OK();
  }

  // Clears the sticky error. Call after reopening the database.
  void reset() noexcept {
    std::lock_guard io_lock(io_mutex_);
    first_error_ = rocksdb::Status();
    synced_through_.store(last_write());
    synced_sequence_ = 0;
  }

 private:
  using Clock = std::chrono::steady_clock;

  struct Writer {
    rocksdb::WriteBatch* batch;
    rocksdb::Status status{};
    bool is_done = false;
    bool is_leader = false;
    Writer* next = nullptr;
    std::condition_variable cv{};
  };

  // Appends the operations of one batch to another.
  class Appender : public rocksdb::WriteBatch::Handler {
   public:
    Appender(const Database& database, rocksdb::WriteBatch* target) noexcept : database_(database), target_(target) {}
    rocksdb::Status PutCF(uint32_t family, const rocksdb::Slice& key, const rocksdb::Slice& value) override {
      return target_->Put(database_.family_by_id(family), key, value);
    }
    rocksdb::Status DeleteCF(uint32_t family, const rocksdb::Slice& key) override {
      return target_->Delete(database_.family_by_id(family), key);
    }
    rocksdb::Status DeleteRangeCF(uint32_t family, const rocksdb::Slice& begin, const rocksdb::Slice& end) override {
      return target_->DeleteRange(database_.family_by_id(family), begin, end);
    }

   private:
    const Database& database_;
    rocksdb::WriteBatch* target_;
  };

  // Commits one group, then promotes the next waiting writer to leader. Releases `lock` while waiting and writing.
  void lead(Database& database, std::unique_lock<std::mutex>& lock) noexcept {
    if (waiting_ < expected_) {
      group_ready_.wait_for(lock, fsync_time_, [this] { return waiting_ >= expected_; });
    }
    Writer* const group = head_;
    const size_t size = pop_group();
    expected_ = SIZE_MAX;  // the leader has stopped waiting, so new writers need not notify it
    lock.unlock();
    const auto started = Clock::now();
    const rocksdb::Status status = write_synced(database, group);
    const auto elapsed = std::chrono::duration_cast<std::chrono::nanoseconds>(Clock::now() - started);
    lock.lock();
    fsync_time_ = std::min((7 * fsync_time_ + elapsed) / 8, kMaxWait);
    expected_ = size + waiting_;
    for (Writer* writer = group; writer != nullptr;) {
      Writer* const next = writer->next;  // a Writer lives on its thread's stack, only until it is done
      writer->status = status;
      writer->is_done = true;
      writer->cv.notify_one();
      writer = next;
    }
    has_leader_ = head_ != nullptr;
    if (has_leader_) {
      head_->is_leader = true;
      head_->cv.notify_one();
    }
  }

  // Dequeues the first writer and as many more as fit in kMaxCommitBytes. Returns their number. Requires the mutex.
  size_t pop_group() noexcept {
    size_t size = 1, bytes = head_->batch->GetDataSize();
    Writer* end = head_;
    while (end->next != nullptr && bytes + end->next->batch->GetDataSize() <= kMaxCommitBytes) {
      end = end->next;
      bytes += end->batch->GetDataSize();
      ++size;
    }
    head_ = std::exchange(end->next, nullptr);
    if (head_ == nullptr) tail_ = nullptr;
    waiting_ -= size;
    return size;
  }

  rocksdb::Status write_synced(Database& database, Writer* group) noexcept {
    std::lock_guard io_lock(io_mutex_);
    if (!first_error_.ok()) return first_error_;
    const rocksdb::Status status = write_group(database, group, true, has_unsynced());
    if (!status.ok()) return fail(status);
    const uint64_t sequence = database.newest_sequence();
    mark(database, sequence);
    advance_synced(last_write(), sequence);
    return status;
  }

  rocksdb::Status write_deferred(Database& database, Writer* writer, Deferral* deferral) noexcept {
    std::lock_guard io_lock(io_mutex_);
    if (!first_error_.ok()) return first_error_;
    const bool follows_unsynced = has_unsynced();
    const uint64_t number = ++last_write_;  // before the rows become visible
    if (deferral->first_write == 0) deferral->first_write = number;
    AppendBuffer::is_deferring = true;
    const rocksdb::Status status = write_group(database, writer, false, follows_unsynced);
    AppendBuffer::is_deferring = false;
    return status.ok() ? status : fail(status);
  }

  // Marks writes before they are acknowledged. They are durable even if this fails, and SyncThread retries it.
  static void mark(Database& database, uint64_t sequence) noexcept {
    (void)database.mark(sequence, MarkTarget::kPageCache);
  }

  // Requires `io_mutex_`.
  void advance_synced(uint64_t write, uint64_t sequence) noexcept {
    synced_through_.store(std::max(write, synced_through_.load()));
    synced_sequence_ = std::max(sequence, synced_sequence_);
  }

  // Records and returns the error of a write or an fsync. Requires `io_mutex_`.
  rocksdb::Status fail(const rocksdb::Status& status) noexcept {
    if (has_unsynced()) {
      lost_through_.store(last_write());
      loss_ = status;
    }
    return first_error_ = status;
  }

  // Requires `io_mutex_`. A batch that follows an unsynced one is flagged for WalCheck.
  rocksdb::Status write_group(const Database& database, Writer* group, bool sync, bool follows_unsynced) noexcept {
    if (group->next == nullptr && !follows_unsynced) return database.write(sync, group->batch);
    if (merged_batch_.GetDataSize() > 2 * kMaxCommitBytes) merged_batch_ = rocksdb::WriteBatch();
    merged_batch_.Clear();
    if (follows_unsynced) WalCheck::flag(&merged_batch_, synced_sequence_);
    Appender appender(database, &merged_batch_);
    for (Writer* writer = group; writer != nullptr; writer = writer->next) {
      const rocksdb::Status status = writer->batch->Iterate(&appender);
      if (!status.ok()) return status;
    }
    return database.write(sync, &merged_batch_);
  }

  static constexpr std::chrono::nanoseconds kMaxWait{1'000'000};
  static constexpr size_t kMaxCommitBytes = 1024 * 1024;

  std::mutex mutex_;
  Writer* head_ = nullptr;
  Writer* tail_ = nullptr;
  size_t waiting_ = 0;
  size_t expected_ = 0;  // number of writers that the leader waits for
  bool has_leader_ = false;
  std::condition_variable group_ready_;
  std::chrono::nanoseconds fsync_time_{0};  // moving average, capped at kMaxWait

  std::mutex sync_mutex_;        // serializes sync(); acquire before `io_mutex_`
  std::mutex io_mutex_;          // serializes writes, and guards changes to the members below
  rocksdb::Status first_error_;  // sticky: a WAL must not be appended to after a failed write
  rocksdb::WriteBatch merged_batch_;
  std::atomic<uint64_t> last_write_{0};
  std::atomic<uint64_t> synced_through_{0};  // the last deferred write that is durable
  uint64_t synced_sequence_ = 0;             // a RocksDB sequence number through which all rows are durable
  std::atomic<uint64_t> lost_through_{0};    // the last deferred write that an error left unsynced; survives reset()
  rocksdb::Status loss_;                     // that error
};

}  // namespace telha
