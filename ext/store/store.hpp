// The open store: its state, the commit path, and opening, reopening and closing.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <random>
#include <string>

#include "cache/clock.hpp"
#include "cache/job_counts.hpp"
#include "cache/job_locks.hpp"
#include "cache/outcome.hpp"
#include "cache/ready_window.hpp"
#include "cache/scopes.hpp"
#include "cache/timer_heap.hpp"
#include "cache/waiters.hpp"
#include "cache/write_barrier.hpp"
#include "cache/write_turns.hpp"
#include "storage/database.hpp"
#include "storage/durability_group.hpp"
#include "storage/durability_sync.hpp"
#include "storage/owner_lock.hpp"
#include "storage/process.hpp"
#include "storage/settings.hpp"
#include "storage/status.hpp"
#include "storage/write_failure.hpp"
#include "store/change_feed.hpp"
#include "store/write_batch.hpp"

namespace telha {

// What a store keeps of every write beside the rows: the numbers of jobs, and the changes of them.

struct WriteObservers {
  WriteBarrier barrier;
  JobCounts counts;
  ChangeFeed feed;

  struct Entry {
    CountDeltas* deltas;    // null: it moves no job
    uint64_t first_change;  // 0: it makes no change that is kept
  };

  // Around a write. The batch may come to have more rows.
  Entry begin(const Database& database, rocksdb::WriteBatch* batch, uint64_t now_us) noexcept {
    barrier.enter();
    return {count_deltas_of(batch), feed.is_enabled() ? feed.begin_write(database, batch, now_us) : 0};
  }

  void end(const Entry& entry, bool is_written) noexcept {
    if (entry.deltas != nullptr) counts.apply(is_written, entry.deltas);
    if (entry.first_change != 0) feed.end_write(entry.first_change, is_written);
    barrier.leave();
  }
};

// The last write of a store that is closed well: what the next open believes of it.

// Takes everything to disk. Requires that nobody else writes.
inline void write_shutdown_rows(Database* database, uint64_t seen_us, WriteObservers* observers,
                                WriteFailure* failure) noexcept {
  constexpr uint64_t kRows = 2;
  char clock[8];
  for (int i = 0; i < 8; ++i) clock[i] = static_cast<char>(seen_us >> (56 - 8 * i));
  rocksdb::WriteBatch rows;
  std::string counted;
  rocksdb::Status status = rows.Put(database->family(ColumnFamily::kMeta), "clock", {clock, sizeof clock});
  if (observers->counts.save(database->db()->GetLatestSequenceNumber() + kRows, &counted)) {
    (void)rows.Put(database->family(ColumnFamily::kMeta), "counts", counted);
  }
  rocksdb::WriteOptions options;
  options.sync = true;
  if (status.ok()) status = database->db()->Write(options, &rows);
  if (!status.ok()) return failure->set_if_first(status);
  (void)database->mark(database->db()->GetLatestSequenceNumber());
}

// What the store has of its books. The counts are those that it was closed with, unless it was written to since, or
// something of it is gone. On a fault the database is closed again.
inline rocksdb::Status load_observers(Database* database, const DataLoss& dropped, WriteObservers* observers) noexcept {
  observers->counts.invalidate();
  rocksdb::Status status;
  {
    rocksdb::PinnableSlice counted;
    status = database->db()->Get(rocksdb::ReadOptions(), database->family(ColumnFamily::kMeta), "counts", &counted);
    const uint64_t sequence = database->db()->GetLatestSequenceNumber();
    if (status.ok() && dropped.damage.empty())
      observers->counts.load_if_current(sequence, {counted.data(), counted.size()});
  }
  status = observers->feed.load(*database);
  if (!status.ok()) (void)database->close();
  return status;
}

// One open queue directory: who may call it when, what it writes, and how it ends.
//
// Verbs (ops/lease.pxd and its neighbours) enter through a CallGuard, take the mutex only for what is in memory, and
// write through commit(). No Python object is touched in here and the GIL is never held.

class Store : public StoreClock {
 public:
  static constexpr size_t kMaxCachedLeases = 64 * 1024;

  OwnerLock owner;
  Settings settings;
  Database database;
  WriteObservers observers;
  std::mutex reaper_mutex;  // one pass at a time: a second one would find the leases popped and not yet reaped
  std::mutex fsck_mutex;    // one repair at a time: a second one would go by what the first has changed
  std::mutex mutex;         // guards what follows, which is all that is in memory
  JobTable jobs;            // claims and rows by job id
  JobLocks locks{&jobs};
  Waiters waiters;
  KnownScopes scopes;
  ReadyWindows windows;
  LeasedRows leased_rows{&jobs};
  TimerHeap lease_deadlines{kMaxCachedLeases};  // leased jobs by deadline, for the reaper
  bool are_leases_loaded = false;               // whether every leased job stands in there, up to its horizon
  uint64_t generation_floor = 0;                // the least generation of a lease; final once the store is open
  uint64_t corrupt_leases = 0;                  // leased rows that did not decode when the leases were read
  // Grows, under the mutex, when a job was moved or windows were filled. If it has not since before a job was written,
  // then nobody else has met that job.
  std::atomic<uint64_t> cache_version{0};

  Store() noexcept = default;
  Store(const Store&) = delete;
  Store& operator=(const Store&) = delete;
  ~Store() { Stores::of_process().remove(this); }

  // Requires that the settings are final. The lock is released when the database cannot be opened. With `recovers`,
  // what is missing is told in `data_loss` and is no reason to refuse.
  Status open(bool recovers) noexcept {
    fork::set_opened();
    if (!Stores::of_process().begin_open(this)) {
      owner.release();
      return Status::of(StatusCode::kClosed);
    }
    Status status = open_database(recovers);
    Stores::of_process().end_open();
    return status;
  }

  // Refuses new calls, wakes waiters, waits for calls under way, then releases everything in RocksDB's order. A call
  // that is not the first only waits until the first is done.
  Status close() noexcept {
    std::unique_lock lock(mutex);
    phase_changed_.wait(lock, [this] { return phase_.load() != Phase::kReopening; });
    if (phase_.load() != Phase::kOpen && phase_.load() != Phase::kDown) {
      phase_changed_.wait(lock, [this] { return phase_.load() != Phase::kClosing; });
      return Status{};
    }
    turns_.shut_down();
    drain_calls(lock, Phase::kClosing);
    if (has_clock() && !failure.is_set()) write_shutdown_rows(&database, last_seen_us(), &observers, &failure);
    rocksdb::Status rocks_status = database.close();
    owner.release();
    lock.lock();
    phase_.store(Phase::kClosed);
    phase_changed_.notify_all();
    return !rocks_status.ok() && failure.is_set() ? failure.status()
                                                  : Status::from_read(std::move(rocks_status));  // that is why
  }

  // Opens the database again, keeping the directory: calls under way are waited for, others wait meanwhile. If it
  // cannot be opened for writing, it is opened for reading, unless it is damaged and might be read with fewer rows.
  Status reopen() noexcept {
    if (fork::is_forked_child()) return Status::of(StatusCode::kForked);
    std::unique_lock lock(mutex);
    if (phase_.load() == Phase::kReopening) {
      phase_changed_.wait(lock, [this] { return phase_.load() != Phase::kReopening; });
      if (phase_.load() == Phase::kOpen) return failure.is_set() ? failure.status() : Status{};
    }
    if (phase_.load() != Phase::kOpen && phase_.load() != Phase::kDown) return Status::of(StatusCode::kClosed);
    drain_calls(lock, Phase::kReopening);
    if (has_clock() && !failure.is_set()) write_shutdown_rows(&database, last_seen_us(), &observers, &failure);
    (void)database.close();
    reset_caches();
    rocksdb::Status rocks_status = database.open(settings, false, &data_loss);
    if (rocks_status.ok()) rocks_status = load_observers(&database, data_loss, &observers);
    Phase next = Phase::kOpen;
    if (rocks_status.ok()) {
      failure.clear();
      sync_thread_.start();
    } else {
      failure.replace(rocks_status);
      if (rocks_status.IsCorruption() || !database.open_read_only(settings).ok()) next = Phase::kDown;
    }
    lock.lock();
    phase_.store(next);
    phase_changed_.notify_all();
    return Status::from_read(std::move(rocks_status));
  }

  // Before a verb that writes: after a failed write, tries at most once a second whether the cause is gone.
  void reopen_if_failed() noexcept {
    if (!failure.is_set() || fork::is_forked_child() || !failure.try_begin_retry()) return;
    if (accepts_writes(settings.path)) (void)reopen();
  }

  // Around a verb that writes, unless it waits for an fsync, which threads share by waiting together.
  void acquire_turn() noexcept {
    reopen_if_failed();
    reacquire_turn();
  }
  void reacquire_turn() noexcept {
    if (settings.durability != Durability::kSync && !fork::is_forked_child()) turns_.acquire();
  }
  void release_turn() noexcept {
    if (settings.durability != Durability::kSync && !fork::is_forked_child()) turns_.release();
  }

  bool is_open() const noexcept { return phase_.load() == Phase::kOpen; }

  // Makes one batch durable as the settings say. After a failed write every later one is refused, see
  // storage/write_failure.hpp.
  Status commit(rocksdb::WriteBatch* batch) noexcept {
    if (failure.is_set()) return failure.status();
    const WriteObservers::Entry entry = observers.begin(database, batch, last_seen_us());
    rocksdb::Status rocks_status =
        settings.durability == Durability::kSync ? group_commit_.write(database, batch) : database.write(false, batch);
    observers.end(entry, rocks_status.ok());
    if (!rocks_status.ok()) {
      failure.set_if_first(rocks_status);
      return Status::from_write(std::move(rocks_status));
    }
    if (settings.durability == Durability::kGroup) sync_thread_.set_dirty();
    return Status{};
  }

  // 64 well mixed bits (splitmix64). They tell ids apart and are no secret.
  uint64_t random() noexcept {
    uint64_t z = random_state_.fetch_add(0x9E3779B97F4A7C15u) + 0x9E3779B97F4A7C15u;
    z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9u;
    z = (z ^ (z >> 27)) * 0x94D049BB133111EBu;
    return z ^ (z >> 31);
  }

  // Takes everything that was acknowledged to disk; mode sync has done so already.
  Status flush() noexcept;

  DataLoss data_loss;    // when it was opened
  WriteFailure failure;  // since then

  // Rows that a scan met and could not decode, since the store was opened.
  std::atomic<uint64_t> corrupt_rows{0};

 private:
  friend class CallGuard;
  using Stores = StoreRegistry<Store>;
  enum class Phase { kNew, kOpen, kReopening, kDown, kClosing, kClosed };  // down: not even reading works

  Status open_database(bool recovers) noexcept {
    rocksdb::Status rocks_status = database.open(settings, recovers, &data_loss);
    if (rocks_status.ok()) rocks_status = load_observers(&database, data_loss, &observers);
    if (!rocks_status.ok()) {
      owner.release();
      return Status::from_read(std::move(rocks_status));
    }
    random_state_ = (uint64_t{std::random_device{}()} << 32) | std::random_device{}();
    windows.set_ready_limit(settings.window_jobs);
    phase_.store(Phase::kOpen);
    sync_thread_.start();
    return Status{};
  }

  // Waits, with the mutex, until the last call has left; then lets go of the mutex and ends the syncing thread.
  void drain_calls(std::unique_lock<std::mutex>& lock, Phase phase) noexcept {
    phase_.store(phase);
    waiters.wake_all();
    phase_changed_.wait(lock, [this] { return active_calls_.load() == 0; });
    lock.unlock();
    sync_thread_.stop();
  }

  // What memory knows of jobs: a write that failed may be there after all once the log is read again.
  void reset_caches() noexcept {
    reconstruct(&leased_rows, &jobs);
    reconstruct(&locks, &jobs);
    reconstruct(&jobs);
    reconstruct(&windows);
    windows.set_ready_limit(settings.window_jobs);
    reconstruct(&scopes);
    group_commit_.reset();
    observers.counts.invalidate();
    lease_deadlines.clear();
    are_leases_loaded = false;
    corrupt_leases = 0;
    cache_version.fetch_add(1);
  }

  template <typename Part, typename... Arguments>
  static void reconstruct(Part* part, Arguments... arguments) noexcept {
    std::destroy_at(part);
    std::construct_at(part, arguments...);
  }

  // For a call that found the store not open: whether it is worth entering again.
  Status await_reopening() noexcept {
    std::unique_lock lock(mutex);
    phase_changed_.wait(lock, [this] { return phase_.load() != Phase::kReopening; });
    if (phase_.load() == Phase::kDown) return failure.status();
    return phase_.load() == Phase::kOpen ? Status{} : Status::of(StatusCode::kClosed);
  }

  WriteTurns turns_;
  GroupCommit group_commit_;
  std::atomic<Phase> phase_{Phase::kNew};
  std::atomic<int64_t> active_calls_{0};
  std::condition_variable phase_changed_;  // the last visit under a closing store, or the store itself, is gone

  std::atomic<uint64_t> random_state_{0};
  SyncThread sync_thread_{&settings, &database, &failure};
};

// One call of a verb. While it lives, close() waits.
class CallGuard {
 public:
  CallGuard() noexcept = default;
  CallGuard(const CallGuard&) = delete;
  CallGuard& operator=(const CallGuard&) = delete;
  ~CallGuard() { leave(); }

  Status enter(Store* store) noexcept {
    if (fork::is_forked_child()) return Status::of(StatusCode::kForked);
    for (;;) {
      store->active_calls_.fetch_add(1);
      store_ = store;
      if (store->is_open()) return Status{};
      leave();
      if (Status status = store->await_reopening(); !status.ok()) return status;
    }
  }

 private:
  void leave() noexcept {
    if (store_ == nullptr) return;
    Store* store = store_;
    store_ = nullptr;
    // The last one out of a store that is closing tells it. The mutex orders this against close() going to sleep.
    if (store->active_calls_.fetch_sub(1) == 1 && !store->is_open()) {
      std::lock_guard lock(store->mutex);
      store->phase_changed_.notify_all();
    }
  }

  Store* store_ = nullptr;
};

inline Status Store::flush() noexcept {
  CallGuard guard;
  Status status = guard.enter(this);
  uint64_t durable = 0;
  if (status.ok() && failure.is_set()) return failure.status();
  if (!status.ok() || settings.durability == Durability::kSync) return status;
  const rocksdb::Status rocks_status = sync_thread_.sync(&durable);
  if (rocks_status.ok()) (void)database.mark(durable);
  return Status::from_write(rocks_status);
}

// At the end of the process; see storage/process.hpp. Returns how many stores could not be closed well.
inline size_t close_all_stores() noexcept { return StoreRegistry<Store>::of_process().close_all(); }

}  // namespace telha
