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

#include "cache/backlog_reservations.hpp"
#include "cache/clock.hpp"
#include "cache/empty_ranges.hpp"
#include "cache/finished_windows.hpp"
#include "cache/job_counts.hpp"
#include "cache/job_locks.hpp"
#include "cache/outcome.hpp"
#include "cache/ready_window.hpp"
#include "cache/scheduler.hpp"
#include "cache/scopes.hpp"
#include "cache/signal_index.hpp"
#include "cache/timer_heap.hpp"
#include "cache/waiters.hpp"
#include "cache/write_barrier.hpp"
#include "cache/write_turns.hpp"
#include "storage/database.hpp"
#include "storage/group_commit.hpp"
#include "storage/owner_lock.hpp"
#include "storage/process.hpp"
#include "storage/settings.hpp"
#include "storage/status.hpp"
#include "storage/sync_thread.hpp"
#include "storage/write_failure.hpp"
#include "store/change_feed.hpp"
#include "store/write_batch.hpp"

namespace telha {

// Derived state that every write updates: job counts, finished windows, the change feed and empty key ranges.
struct WriteObservers {
  WriteBarrier barrier;
  JobCounts counts;
  FinishedWindows finished;
  ChangeFeed feed;
  EmptyRanges empty_ranges;

  struct Entry {
    ThreadBatch* staged;    // null if the write cannot have deltas
    uint64_t first_change;  // 0 if the write adds nothing to the feed
    uint32_t rows;          // each takes one RocksDB sequence number
  };

  // begin() and end() bracket every write. begin() may append change rows to the batch.
  Entry begin(const Database& database, rocksdb::WriteBatch* batch, uint64_t now_us) noexcept {
    barrier.enter();
    empty_ranges.before_write(database, *batch);
    const uint64_t first_change = feed.is_enabled() ? feed.begin_write(database, batch, now_us) : 0;
    return {thread_state_of(batch), first_change, batch->Count()};
  }

  void end(const Entry& entry, bool is_written) noexcept {
    if (ThreadBatch* const staged = entry.staged) {
      if (!staged->deltas.is_empty()) counts.apply(is_written, &staged->deltas);
      if (!staged->finished_deltas.is_empty()) finished.apply(is_written, &staged->finished_deltas);
    }
    if (entry.first_change != 0) feed.end_write(entry.first_change, is_written);
    if (is_written) ended_rows_.fetch_add(entry.rows);
    barrier.leave();
  }

  // Call before reading the counts or windows. A write's rows become visible before its end(), so without this wait
  // the result could be older than a row that the caller has already read.
  void catch_up(const Database& database) noexcept {
    const uint64_t ended = ended_rows_.load();  // load first: a later write could mask one that has not ended
    if (ended == database.db()->GetLatestSequenceNumber()) return;
    barrier.block();
    ended_rows_.store(database.db()->GetLatestSequenceNumber());
    barrier.unblock();
  }

  // Discards the counts and windows, which the next queries rebuild from the rows.
  void invalidate() noexcept {
    counts.invalidate();
    finished.invalidate();
    ended_rows_.store(0);  // a reopen can lower the sequence number
  }

 private:
  // Never exceeds the database's sequence number, and equals it only if every visible write has ended.
  std::atomic<uint64_t> ended_rows_{0};
};

inline std::string encode_be64(uint64_t number) noexcept {
  number = big_endian(number);
  return {reinterpret_cast<const char*>(&number), sizeof number};
}

// The final write of a clean close. Saves the clock, job counts and finished windows for the next open, syncs the WAL
// and updates the sync mark. Requires that no other thread writes.
inline void write_shutdown_rows(Database* database, uint64_t seen_us, WriteObservers* observers,
                                WriteFailure* failure) noexcept {
  rocksdb::ColumnFamilyHandle* const meta = database->family(ColumnFamily::kMeta);
  std::string counts;
  const bool has_counts = observers->counts.save(&counts);
  const std::string sequence = encode_be64(database->db()->GetLatestSequenceNumber() + (has_counts ? 3 : 2));
  std::string newest = sequence;
  observers->finished.save(&newest);
  rocksdb::WriteBatch rows;
  rocksdb::Status status = rows.Put(meta, "clock", encode_be64(seen_us));
  (void)rows.Put(meta, "newest", newest);
  if (has_counts) (void)rows.Put(meta, "counts", sequence + counts);
  rocksdb::WriteOptions options;
  options.sync = true;
  if (status.ok()) status = database->db()->Write(options, &rows);
  if (!status.ok()) return failure->set_if_first(status);
  (void)database->mark(database->db()->GetLatestSequenceNumber());
}

// Reads a row that write_shutdown_rows() saved, without its sequence number. Returns false if any write followed it.
inline bool read_shutdown_row(const Database& database, const char* key, std::string* out) noexcept {
  const std::string sequence = encode_be64(database.db()->GetLatestSequenceNumber());
  if (!database.db()->Get(rocksdb::ReadOptions(), database.family(ColumnFamily::kMeta), key, out).ok()) return false;
  if (!out->starts_with(sequence)) return false;
  out->erase(0, sequence.size());
  return true;
}

// Loads the derived state after an open. Saved rows are ignored if data was lost. Closes the database on error.
inline rocksdb::Status load_observers(Database* database, const DataLoss& data_loss,
                                      WriteObservers* observers) noexcept {
  observers->invalidate();
  if (data_loss.damage.empty()) {
    std::string saved;
    if (read_shutdown_row(*database, "counts", &saved)) observers->counts.load(saved);
    if (read_shutdown_row(*database, "newest", &saved)) observers->finished.load(saved);
    if (database->db()->GetLatestSequenceNumber() == 0) {  // a new store
      for (const uint8_t state : {record::kCompleted, record::kDead}) observers->finished.add_empty_head(state);
    }
  }
  const rocksdb::Status status = observers->feed.load(*database);
  if (!status.ok()) (void)database->close();
  return status;
}

// An open queue directory.
//
// Operations (ops/) enter through a CallGuard, take `mutex` to access the in-memory state, and write through commit().
// This class never touches Python objects or needs the GIL.
class Store : public StoreClock {
 public:
  static constexpr size_t kMaxCachedLeases = 64 * 1024;

  OwnerLock owner;
  Settings settings;
  CurrentJobSettings job_settings;  // constant while `reaper_mutex` or `mutex` is held
  Database database;
  WriteObservers observers;
  ClientCalls client_calls;
  std::mutex reaper_mutex;  // serializes passes: a second would miss leases popped but not yet reaped
  std::mutex fsck_mutex;    // serializes repairs: a second would act on rows that the first is changing
  std::mutex clock_mutex;   // orders the writes of the clock row, so that an older time cannot replace a newer one
  std::mutex mutex;         // the "store mutex": guards the in-memory state below
  JobTable jobs;            // backs `locks` and `leased_rows`
  JobLocks locks{&jobs};
  BacklogReservations backlog;
  Waiters waiters;
  KnownScopes scopes;
  ReadyWindows windows;
  SignalIndex signals;
  Scheduler scheduler{&windows.pauses, &waiters};
  LeasedRows leased_rows{&jobs};
  TimerHeap lease_deadlines{kMaxCachedLeases};  // leased jobs by deadline, for the reaper
  bool are_leases_loaded = false;               // lease_deadlines is complete up to its horizon
  uint64_t generation_floor = 0;                // minimum generation of a new lease; constant once in use
  uint64_t corrupt_leases = 0;                  // undecodable rows found while loading lease_deadlines
  // Incremented under the mutex whenever a job is updated or a window is filled. If it is unchanged since before a new
  // job was written, no other thread has picked up that job.
  std::atomic<uint64_t> cache_version{0};

  Store() noexcept = default;
  Store(const Store&) = delete;
  Store& operator=(const Store&) = delete;
  ~Store() { Stores::of_process().remove(this); }

  // Requires that `settings` is final. Releases the owner lock on failure. With `allow_data_loss`, missing data is
  // reported in `data_loss` instead of failing the open.
  Status open(bool allow_data_loss) noexcept {
    fork::set_opened();
    if (!Stores::of_process().begin_open(this)) {
      owner.release();
      return Status::of(StatusCode::kClosed);
    }
    Status status = open_database(allow_data_loss);
    Stores::of_process().end_open();
    return status;
  }

  // Rejects new calls, wakes waiters, drains active calls, then closes the database and releases the owner lock. Later
  // callers only wait for the first to finish.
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
    if (failure.is_set()) (void)database.sync(database.wal_position());  // persist the writes that preceded the failure
    rocksdb::Status rocks_status = database.close();
    owner.release();
    lock.lock();
    phase_.store(Phase::kClosed);
    phase_changed_.notify_all();
    // If closing failed after a failed write, report the write failure as the root cause.
    return !rocks_status.ok() && failure.is_set() ? failure.status() : Status::from_read(std::move(rocks_status));
  }

  // Closes and reopens the database without releasing the owner lock. Drains active calls and blocks new ones
  // meanwhile. If the open fails, falls back to read-only, except on corruption, where reads might silently miss rows.
  Status reopen() noexcept {
    if (fork::is_forked_child()) return Status::of(StatusCode::kForked);
    std::unique_lock lock(mutex);
    return reopen(lock, true);
  }

  // Call before a writing operation, outside its CallGuard. After a failed write, probes the disk at most once per
  // second and reopens the store if the disk accepts writes again.
  void reopen_if_failed() noexcept {
    if (!failure.is_set() || fork::is_forked_child() || !failure.try_begin_retry()) return;
    if (accepts_writes(settings.path)) (void)reopen();
  }

  // acquire_turn() and release_turn() bracket a writing operation (see cache/write_turns.hpp). Durability `sync` takes
  // no turns, because writers must overlap to share an fsync.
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

  // See storage/space_reclaimer.hpp. Requires a CallGuard.
  void reclaim_space() noexcept {
    if (!failure.is_set()) database.reclaim_space();
  }

  bool is_open() const noexcept { return phase_.load() == Phase::kOpen; }

  // Writes a batch atomically with the configured durability. After a failure, all writes are rejected until the store
  // is reopened. See storage/write_failure.hpp.
  Status commit(rocksdb::WriteBatch* batch) noexcept {
    if (failure.is_set()) return failure.status();
    GroupCommit::Deferral* const own = settings.durability == Durability::kSync ? deferral() : nullptr;
    // The store may have been reopened since this thread's earlier write was lost. This batch's receipt could list it.
    if (own != nullptr && group_commit_.is_lost(own->first_write)) return sync({own->first_write, own->first_write});
    const WriteObservers::Entry entry = observers.begin(database, batch, last_seen_us());
    rocksdb::Status rocks_status = settings.durability == Durability::kSync ? group_commit_.write(database, batch, own)
                                                                            : database.write(false, batch);
    observers.end(entry, rocks_status.ok());
    if (!rocks_status.ok()) {
      failure.set_if_first(rocks_status);
      return failure.with_needed_bytes(Status::from_write(std::move(rocks_status)));
    }
    if (settings.durability == Durability::kGroup) sync_thread_.set_dirty();
    return Status{};
  }

  // With durability `sync`, makes this thread's writes return before their fsync. The caller must withhold the results
  // of all its calls, including reads, until their sync() has succeeded. Returns whether this call began deferring.
  bool defer_sync() noexcept {
    if (settings.durability != Durability::kSync || deferral() != nullptr) return false;
    ThreadBatch::of_thread().deferral = {&group_commit_};
    return true;
  }

  // Ends defer_sync(), and returns the writes that sync() must confirm before the results are released.
  GroupCommit::Writes end_deferral() noexcept {
    if (deferral() == nullptr) return {};
    return {std::exchange(*deferral(), {}).first_write, group_commit_.last_write()};
  }

  // Lets another thread start the fsync that sync() would wait for. See SyncThread::request_sync().
  void request_sync(int event) noexcept { sync_thread_.request_sync(event); }

  // Makes deferred writes durable. Needs no CallGuard, because drain_calls() leaves no write waiting for its fsync.
  Status sync(GroupCommit::Writes writes) noexcept {
    if (writes.first == 0 && group_commit_.is_synced(writes.last)) return Status{};
    return failure.with_needed_bytes(Status::from_write(group_commit_.sync(database, writes, &failure)));
  }

  // Returns 64 pseudorandom bits (splitmix64). Suitable for making ids distinct, not for secrets.
  uint64_t random() noexcept {
    uint64_t z = random_state_.fetch_add(0x9E3779B97F4A7C15u) + 0x9E3779B97F4A7C15u;
    z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9u;
    z = (z ^ (z >> 27)) * 0x94D049BB133111EBu;
    return z ^ (z >> 31);
  }

  // Makes all acknowledged writes durable. With durability `sync` they already are.
  Status flush() noexcept;

  DataLoss data_loss;               // detected by the last open
  WriteFailure failure{&settings};  // the first failure since the last open

  // Number of times a scan has hit an undecodable row since the store was opened.
  std::atomic<uint64_t> corrupt_rows{0};

 private:
  friend class CallGuard;
  using Stores = StoreRegistry<Store>;
  enum class Phase { kNew, kOpen, kReopening, kDown, kClosing, kClosed };  // kDown: reads fail too

  // Returns null unless this thread has called defer_sync().
  GroupCommit::Deferral* deferral() noexcept {
    GroupCommit::Deferral* deferral = &ThreadBatch::of_thread().deferral;
    return deferral->owner == &group_commit_ ? deferral : nullptr;
  }

  // Makes the result of this thread's call depend on the fsync of the deferred writes, which it may have read.
  [[gnu::noinline]] void confirm_reads() noexcept {
    const uint64_t write = group_commit_.last_write();
    if (GroupCommit::Deferral* const own = deferral()) {
      if (own->first_write == 0) own->first_write = write;
    } else if (Status status = sync({write, write}); !status.ok()) {
      ThreadBatch::of_thread().lost_read = std::move(status);
    }
  }

  // Reopens the store if its memtables hold lost writes, which is the only way to remove them. Like reopen_if_failed(),
  // it tries to resume writes at most once per second.
  [[gnu::cold, gnu::noinline]] void discard_lost_writes() noexcept {
    std::unique_lock lock(mutex);
    if (group_commit_.has_lost_writes()) (void)reopen(lock, !failure.is_set() || failure.try_begin_retry());
  }

  Status reopen(std::unique_lock<std::mutex>& lock, bool resumes_writes) noexcept {
    if (phase_.load() == Phase::kReopening) {
      phase_changed_.wait(lock, [this] { return phase_.load() != Phase::kReopening; });
      if (phase_.load() == Phase::kOpen) return failure.is_set() ? failure.status() : Status{};
    }
    if (phase_.load() != Phase::kOpen && phase_.load() != Phase::kDown) return Status::of(StatusCode::kClosed);
    drain_calls(lock, Phase::kReopening);
    if (has_clock() && !failure.is_set()) write_shutdown_rows(&database, last_seen_us(), &observers, &failure);
    (void)database.close();
    reset_caches();
    rocksdb::Status rocks_status =
        resumes_writes ? database.open(settings, false, &data_loss) : failure.status().rocks_status();
    if (rocks_status.ok()) rocks_status = load_observers(&database, data_loss, &observers);
    if (rocks_status.ok()) rocks_status = start_sync_thread();
    Phase next = Phase::kOpen;
    if (rocks_status.ok()) {
      failure.clear();
      database.report_background_errors(&failure);
    } else {
      failure.replace(rocks_status);
      const bool is_readable = !rocks_status.IsCorruption() && database.open_read_only(settings).ok() &&
                               load_observers(&database, data_loss, &observers).ok();
      if (!is_readable) next = Phase::kDown;
    }
    lock.lock();
    phase_.store(next);
    phase_changed_.notify_all();
    return failure.with_needed_bytes(Status::from_read(std::move(rocks_status)));
  }

  Status open_database(bool allow_data_loss) noexcept {
    Status status = Status::from_version_check(database.check_version(settings));
    if (status.ok()) status = Status::from_read(database.open(settings, allow_data_loss, &data_loss));
    if (status.ok()) status = Status::from_read(load_observers(&database, data_loss, &observers));
    if (status.ok()) status = Status::from_read(start_sync_thread());
    if (!status.ok()) {
      status.generation = bytes_to_reopen(settings.path);
      owner.release();
      return status;
    }
    database.report_background_errors(&failure);
    random_state_ = (uint64_t{std::random_device{}()} << 32) | std::random_device{}();
    windows.set_ready_limit(settings.window_jobs);
    phase_.store(Phase::kOpen);
    return Status{};
  }

  // Closes the database on failure.
  rocksdb::Status start_sync_thread() noexcept {
    const rocksdb::Status status = sync_thread_.start();
    if (!status.ok()) (void)database.close();
    return status;
  }

  // Enters `phase` and waits for active calls to finish, then releases `lock` and stops the sync thread.
  void drain_calls(std::unique_lock<std::mutex>& lock, Phase phase) noexcept {
    phase_.store(phase);
    waiters.wake_all();
    phase_changed_.wait(lock, [this] { return active_calls_.load() == 0; });
    lock.unlock();
    (void)group_commit_.sync(database, {0, group_commit_.last_write()}, &failure);  // also ends an fsync in progress
    sync_thread_.stop();
  }

  // Discards all cached job state, because WAL replay may recover a write that was reported as failed.
  void reset_caches() noexcept {
    reconstruct(&leased_rows, &jobs);
    reconstruct(&locks, &jobs);
    reconstruct(&jobs);
    reconstruct(&windows);
    windows.set_ready_limit(settings.window_jobs);
    reconstruct(&scheduler, &windows.pauses, &waiters);
    reconstruct(&scopes);
    reconstruct(&signals);
    reconstruct(&observers.empty_ranges);
    group_commit_.reset();
    observers.invalidate();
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

  // Waits for any reopen in progress. Returns OK if the store is then open.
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
  std::condition_variable phase_changed_;  // also signaled when the last call has drained

  std::atomic<uint64_t> random_state_{0};
  SyncThread sync_thread_{&settings, &database, &group_commit_, &failure};
};

// Registers an active call for the lifetime of the guard. close() and reopen() wait for all active calls, so guards
// must not be nested.
//
// It also keeps the call from reporting a deferred write that is not durable. Such a write is either lost already, and
// enter() discards it, or it is made durable when the guard ends. If that fails, so does check_reads() or, in a thread
// that defers its own fsync, Store::sync().
class CallGuard {
 public:
  CallGuard() noexcept = default;
  CallGuard(const CallGuard&) = delete;
  CallGuard& operator=(const CallGuard&) = delete;
  ~CallGuard() {
    end_reads();
    leave();
  }

  // Call after the last read if the guard must outlive check_reads().
  void end_reads() noexcept {
    if (store_ != nullptr && reads_rows_ && store_->group_commit_.has_unsynced()) store_->confirm_reads();
    reads_rows_ = false;
  }

  // For calls that return no stored data, and so do not depend on deferred writes.
  Status enter_without_result(Store* store) noexcept {
    reads_rows_ = false;
    return enter(store);
  }

  Status enter(Store* store) noexcept {
    if (fork::is_forked_child()) return Status::of(StatusCode::kForked);
    for (;;) {
      store->active_calls_.fetch_add(1);
      store_ = store;
      const bool would_read_lost_writes = reads_rows_ && store->group_commit_.has_lost_writes();
      if (store->is_open() && !would_read_lost_writes) return Status{};
      leave();
      if (would_read_lost_writes) store->discard_lost_writes();
      if (Status status = store->await_reopening(); !status.ok()) return status;
    }
  }

 private:
  void leave() noexcept {
    if (store_ == nullptr) return;
    Store* store = store_;
    store_ = nullptr;
    // The last call to leave wakes drain_calls(). Taking the mutex prevents a lost wakeup.
    if (store->active_calls_.fetch_sub(1) == 1 && !store->is_open()) {
      std::lock_guard lock(store->mutex);
      store->phase_changed_.notify_all();
    }
  }

  Store* store_ = nullptr;
  bool reads_rows_ = true;
};

inline Status Store::flush() noexcept {
  CallGuard guard;
  Status status = guard.enter(this);
  uint64_t synced_sequence = 0;
  if (status.ok() && failure.is_set()) return failure.status();
  if (!status.ok() || settings.durability == Durability::kSync) return status;
  const rocksdb::Status rocks_status = sync_thread_.sync(&synced_sequence);
  if (rocks_status.ok()) (void)database.mark(synced_sequence);
  return failure.with_needed_bytes(Status::from_write(rocks_status));
}

// Called at process exit (see storage/process.hpp). Returns the number of stores that failed to close cleanly.
inline size_t close_all_stores() noexcept { return StoreRegistry<Store>::of_process().close_all(); }

}  // namespace telha
