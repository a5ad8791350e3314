// Per-job locks and the cache of leased rows. They share one hash table, keyed by job id.
#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include "record/job_id.hpp"
#include "record/row.hpp"

namespace telha {

// What memory holds of jobs by their ids: a claim, a row, or both. One probe finds either.
//
// An open-addressed table, because every verb looks several jobs up and a list of nodes per bucket costs a cache miss
// for each. A slot that holds neither is free. It grows to what it held at most and stays that large; who puts rows in
// bounds them. Wants the store's mutex held.

// Why a job is claimed. A lease in progress takes the job away, so that other leases pass it by. Any other verb may be
// refused and leave the job as ready as it was, so a lease that needs the job waits for the verb to end.
enum class JobLock : uint8_t { kNone, kLease, kOther };

class JobTable {
 public:
  struct Slot {
    JobId id;
    Row row;
    JobLock job_lock = JobLock::kNone;
    bool is_reserved = false;  // by the call that comes next, whoever has the claim

    bool is_free() const noexcept { return job_lock == JobLock::kNone && row.is_null() && !is_reserved; }
  };

  // Null when nothing is held of the job. Valid until the next call of find_or_insert() or erase_if_free().
  Slot* find(const JobId& id) const noexcept {
    for (size_t i = home(id);; i = next(i)) {
      Slot& slot = slots_[i];
      if (slot.is_free()) return nullptr;
      if (slot.id == id) return &slot;
    }
  }

  // The slot of a job, free if nothing was held of it. The caller puts something in, and calls erase_if_free() on what
  // it takes things out of.
  Slot* find_or_insert(const JobId& id) noexcept {
    if (2 * (used_ + 1) > size()) grow();
    size_t i = home(id);
    while (!slots_[i].is_free() && !(slots_[i].id == id)) i = next(i);
    if (slots_[i].is_free()) {
      slots_[i].id = id;
      ++used_;
    }
    return &slots_[i];
  }

  // Something was taken out of a slot: if it is free now, the slots behind it move up, so that no search ends early.
  void erase_if_free(Slot* slot) noexcept {
    if (!slot->is_free()) return;
    --used_;
    size_t hole = static_cast<size_t>(slot - slots_.get());
    for (size_t i = next(hole); !slots_[i].is_free(); i = next(i)) {
      const size_t behind_home = (i - home(slots_[i].id)) & (size() - 1);
      if (behind_home < ((i - hole) & (size() - 1))) continue;  // its home lies behind the hole
      slots_[hole] = std::move(slots_[i]);
      slots_[i] = Slot();
      hole = i;
    }
  }

 private:
  static constexpr int kMinBits = 8;

  size_t size() const noexcept { return size_t{1} << bits_; }
  size_t next(size_t i) const noexcept { return (i + 1) & (size() - 1); }
  size_t home(const JobId& id) const noexcept { return JobIdHash()(id, bits_); }

  void grow() noexcept {
    const std::unique_ptr<Slot[]> old = std::move(slots_);
    const size_t old_size = size();
    ++bits_;
    slots_.reset(new Slot[size()]);
    for (size_t i = 0; i < old_size; ++i) {
      if (old[i].is_free()) continue;
      size_t to = home(old[i].id);
      while (!slots_[to].is_free()) to = next(to);
      slots_[to] = std::move(old[i]);
    }
  }

  int bits_ = kMinBits;
  size_t used_ = 0;
  std::unique_ptr<Slot[]> slots_{new Slot[size_t{1} << kMinBits]};
};

// Which jobs a verb is changing right now.
//
// An idempotency key is claimed like a job, under a stand-in for an id.
//
// Every verb reads a row, decides, and writes. It holds the job's claim from before the read until after the write, so
// no two verbs decide on the same row, while jobs that have nothing to do with each other are written side by side and
// share RocksDB's log writes and fsyncs. All methods are called with the store's mutex held; it is the lock argument.

class JobLocks {
 public:
  using MutexLock = std::unique_lock<std::mutex>;

  explicit JobLocks(JobTable* table) noexcept : table_(table) {}

  JobLock state(const JobId& id) const noexcept {
    const JobTable::Slot* const slot = table_->find(id);
    return slot == nullptr ? JobLock::kNone : slot->job_lock;
  }

  // Takes a claim that is free.
  void acquire(const JobId& id, JobLock why) noexcept { table_->find_or_insert(id)->job_lock = why; }

  // Waits until none of the ids is taken, then takes all of them: all or nothing, so that two calls which want the
  // same ids in different orders cannot wait for each other. Ids may repeat; returns how many are distinct. A call that
  // has to wait reserves its ids, one call at a time, or calls on single jobs could keep one on many waiting for ever.
  size_t acquire_all(MutexLock& lock, const std::vector<JobId>& ids) noexcept {
    while (!can_acquire(ids)) {
      if (reserver_ == nullptr) reserve(&ids, true);
      released_.wait(lock);
    }
    if (reserver_ == &ids) {
      reserve(&ids, false);
      released_.notify_all();
    }
    size_t distinct = 0;
    for (const auto& id : ids) {
      JobTable::Slot* const slot = table_->find_or_insert(id);
      distinct += slot->job_lock == JobLock::kNone;
      slot->job_lock = JobLock::kOther;
    }
    return distinct;
  }

  // For a lease, which holds no claim meanwhile: waits until a job is free.
  void wait_for(MutexLock& lock, JobId id) noexcept {
    ++leases_waiting_;
    released_.wait(lock, [&] { return state(id) == JobLock::kNone; });
    --leases_waiting_;
    released_.notify_all();
  }

  void release(const JobId& id) noexcept {
    JobTable::Slot* const slot = table_->find(id);
    if (slot == nullptr) return;  // an id that stood twice in a call is back already
    slot->job_lock = JobLock::kNone;
    table_->erase_if_free(slot);
    released_.notify_all();  // free of cost while nobody waits
  }

 private:
  bool can_acquire(const std::vector<JobId>& ids) const noexcept {
    // A lease that waits for a job comes first, or verbs that follow each other could keep the job from it for ever.
    if (leases_waiting_ != 0) return false;
    for (const auto& id : ids) {
      const JobTable::Slot* const slot = table_->find(id);
      if (slot == nullptr) continue;
      if (slot->job_lock != JobLock::kNone || (slot->is_reserved && reserver_ != &ids)) return false;
    }
    return true;
  }

  void reserve(const std::vector<JobId>* ids, bool is_reserved) noexcept {
    reserver_ = is_reserved ? ids : nullptr;
    for (const auto& id : *ids) {
      JobTable::Slot* const slot = is_reserved ? table_->find_or_insert(id) : table_->find(id);
      if (slot == nullptr) continue;  // an id that stands twice
      slot->is_reserved = is_reserved;
      table_->erase_if_free(slot);
    }
  }

  JobTable* table_;
  std::condition_variable released_;
  size_t leases_waiting_ = 0;
  const std::vector<JobId>* reserver_ = nullptr;  // of the call that comes next
};

// The rows of leased jobs, in memory, so that what is done under a lease need not read them first.
//
// A cache with a bound: a row that is not here is read from disk. One that is here is the stored one, because whoever
// writes a job holds its claim and tells of it before giving the claim back. Wants the store's mutex held.

class LeasedRows {
 public:
  static constexpr size_t kMaxBytes = 64 << 20;
  static constexpr size_t kMaxRowBytes = 16 << 10;

  explicit LeasedRows(JobTable* table) noexcept : table_(table) {}

  // A leased job was written.
  void put(const Row& row) noexcept {
    JobTable::Slot* const slot = table_->find_or_insert(JobId(row.job_id()));
    clear_row(slot);
    if (row.bytes() <= kMaxRowBytes && bytes_ + row.bytes() <= kMaxBytes) {
      bytes_ += row.bytes();
      slot->row = row;
    }
    table_->erase_if_free(slot);
  }

  // A job was written that is not leased, or may have been.
  void erase(const char* job_id) noexcept {
    JobTable::Slot* const slot = table_->find(JobId(job_id));
    if (slot == nullptr) return;
    clear_row(slot);
    table_->erase_if_free(slot);
  }

  // Null when it is not here.
  Row find(const char* job_id) const noexcept {
    const JobTable::Slot* const slot = table_->find(JobId(job_id));
    return slot == nullptr ? Row() : slot->row;
  }

 private:
  void clear_row(JobTable::Slot* slot) noexcept {
    if (slot->row.is_null()) return;
    bytes_ -= slot->row.bytes();
    slot->row = Row();
  }

  JobTable* table_;
  size_t bytes_ = 0;
};

}  // namespace telha
