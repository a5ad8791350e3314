// Connects the scheduler (cache/scheduler.hpp) to the store: loads it, reports jobs to it and takes jobs from it.
// Requires the store mutex.
#pragma once

#include <unistd.h>

#include "store/cursor.hpp"
#include "store/store.hpp"

namespace telha {

inline constexpr std::string_view kLimitPrefix = "limit:";
inline constexpr std::string_view kBudgetPrefix = "budget:";
inline constexpr std::string_view kWeightPrefix = "weight:";

inline bool decode_job(std::string_view key, std::string_view value, record::RecordView* job) noexcept {
  const char* reason = nullptr;
  return key.size() == kKeyBytes && record::decode(value.data(), value.size(), job, &reason) == record::kOk &&
         record::matches_key(*job, key.data());
}

// Calls `visit(rest of the key, value)` for each metadata row with a prefix.
inline Status for_each_meta_row(Store* store, std::string_view prefix, auto visit) noexcept {
  Cursor rows;
  rows.set_source(ColumnFamily::kMeta, nullptr);
  for (rows.open(store, prefix.data(), prefix.size()); rows.valid(); rows.next()) {
    visit(rows.key().ToStringView().substr(prefix.size()), rows.value().ToStringView());
  }
  return rows.status();
}

// Loads the pause rows into the cache, once per open.
inline Status load_pauses(Store* store) noexcept {
  Pauses& pauses = store->windows.pauses;
  if (pauses.is_loaded()) return Status{};
  const auto load = [&](std::string_view target, const PauseTimes& times) {
    const std::string row = std::string(PauseKey::kPrefix).append(target);
    if (PauseKey::is_valid({row.data(), row.size()})) pauses.set(PauseKey::of(row), times);
  };
  Status status =
      for_each_meta_row(store, PauseKey::kTimedPrefix, [&](std::string_view target, std::string_view value) {
        if (value.size() < 2 * sizeof(int64_t)) return;
        const int64_t until_us = take_number(&value), at_us = take_number(&value);
        if (until_us >= 0 && at_us >= 0) load(target, {at_us, static_cast<uint64_t>(until_us)});
      });
  if (!status.ok()) return status;
  status = for_each_meta_row(store, PauseKey::kPrefix, [&](std::string_view target, auto) { load(target, {}); });
  if (status.ok()) pauses.set_loaded();
  return status;
}

// Updates the caches after a pause of a scope (null: all) has begun or ended.
inline void apply_pauses(Store* store, const char* scope) noexcept {
  store->windows.restart(scope);
  store->scheduler.apply_pauses(scope);
}

// Loads the pauses, and removes those that have ended.
[[gnu::noinline]] inline Status advance_pauses(Store* store, int64_t now_us) noexcept {
  const Status status = load_pauses(store);
  now_us = store->advance_time(now_us);
  while (status.ok() && !store->windows.pauses.is_current(now_us)) {
    apply_pauses(store, store->windows.pauses.end_first().scope());
  }
  return status;
}

// Requires the lock on pauses, so that none of these rows is written again meanwhile.
inline void delete_ended_pauses(Store* store, rocksdb::WriteBatch* batch) noexcept {
  for (const std::string& row : std::exchange(store->windows.pauses.obsolete_rows, {})) {
    (void)batch->Delete(store->database.family(ColumnFamily::kMeta), row);
  }
}

// Loads pauses, limits, the rows of their keys, reserved slots and weights, once per open. Skips invalid rows.
[[gnu::noinline]] inline Status load_limits(Store* store) noexcept {
  Scheduler& scheduler = store->scheduler;
  if (scheduler.has_settings) return Status{};
  Limits limits;
  Status status = load_pauses(store);
  const auto read = [&](std::string_view prefix, auto visit) {
    if (status.ok()) status = for_each_meta_row(store, prefix, visit);
  };
  read(kLimitPrefix, [&](std::string_view name, std::string_view value) {
    LimitRule rule;
    rule.name = name;
    if (is_utf8({name.data(), name.size()}) && rule.decode(value)) limits.set(rule);
  });
  read(kBudgetPrefix, [&](std::string_view name, std::string_view value) {
    if (Limit* const limit = limits.find(name)) limit->decode_budget(value);
  });
  // These rows start with the name of a limit. Those that no limit accepts are deleted.
  const auto read_keys = [&](std::string_view prefix, auto load) {
    read(prefix, [&](std::string_view row, std::string_view value) {
      const size_t name_bytes = row.find('\0');
      Limit* const limit = name_bytes == row.npos ? nullptr : limits.find(row.substr(0, name_bytes));
      if (limit != nullptr && load(*limit, row.substr(name_bytes + 1), value)) return;
      limits.obsolete_rows.push_back(std::string(prefix).append(row));
    });
  };
  read_keys(Limit::kOverridePrefix, [](Limit& limit, auto key, auto value) { return limit.load_override(key, value); });
  for (const Meter meter : kMeters) {
    read_keys(kMeterRows[meter].prefix,
              [&](Limit& limit, auto rest, auto value) { return limit.load_entry(meter, rest, value); });
  }
  read(kWeightPrefix, [&](std::string_view scope, std::string_view value) {
    if (scope.size() != kScopeBytes || value.size() != 2) return;
    const int weight = static_cast<uint8_t>(value[0]) << 8 | static_cast<uint8_t>(value[1]);
    scheduler.turns.set_weight(ScopeKey(scope.data()), weight);
  });
  std::map<std::string, ReservedSlots::Slot> slots;
  read(ReservedSlots::kPrefix, [&](std::string_view key, std::string_view value) {
    const std::string lease = std::string(ReservedSlots::kPrefix).append(key);
    ReservedSlots::Slot slot;
    const bool is_live = slot.decode(key, value) && slot.until_us > store->advance_time(0);
    is_live ? (void)slots.emplace(lease, slot) : limits.obsolete_rows.push_back(lease);
  });
  if (!status.ok()) return status;
  scheduler.limits = std::move(limits);
  scheduler.has_settings = true;
  scheduler.configure(store->job_settings.get()->is_fair);
  for (const auto& [lease, slot] : slots) scheduler.reserve_slot(lease, slot);
  return status;
}

// Runs one bounded step of the scan of pending and leased jobs.
inline Status load_next_jobs(Store* store) noexcept {
  constexpr size_t kStepRows = 4096;
  Scheduler& scheduler = store->scheduler;
  scheduler.stale_before = store->cache_version.fetch_add(1) + 1;
  scheduler.advance(store->advance_time(0));
  Cursor rows;
  rows.skip_block_cache();
  rows.open_at(store, nullptr, 0, scheduler.scan_position.data(), scheduler.scan_position.size());
  record::RecordView job;
  for (size_t count = 0; rows.valid(); ++count) {
    const std::string_view key = rows.key().ToStringView(), value = rows.value().ToStringView();
    if (count == kStepRows) {
      scheduler.scan_position = key;
      return Status{};
    }
    if (key.size() == kKeyBytes && static_cast<uint8_t>(key[Row::kStateAt]) > record::kLeased) {
      if (!rows.skip_prefix(key.data(), kScopeBytes)) break;
      continue;
    }
    if (decode_job(key, value, &job)) {
      scheduler.update(key.data(), key.data(), job, Row::of(key.data(), {value.data(), value.size()}));
    } else {
      store->corrupt_rows.fetch_add(1);
    }
    rows.next();
  }
  scheduler.has_jobs = rows.status().ok();
  return rows.status();
}

// Loads the limits and, if the scheduler is active, the jobs. Releases the store mutex between steps.
[[gnu::noinline]] inline Status load_scheduler(Store* store) noexcept {
  Status status = load_limits(store);
  while (status.ok() && store->scheduler.is_active() && !store->scheduler.has_jobs) {
    status = load_next_jobs(store);
    if (store->scheduler.has_jobs) break;
    store->mutex.unlock();
    usleep(1);  // the mutex is not fair
    store->mutex.lock();
  }
  return status;
}

// Like load_scheduler(), and brings the pauses and the scheduler up to the present.
inline Status load_scheduler_at(Store* store, int64_t now_us) noexcept {
  Status status = load_scheduler(store);
  if (status.ok()) status = advance_pauses(store, now_us);
  if (status.ok() && store->scheduler.is_active()) store->scheduler.advance(store->advance_time(now_us));
  return status;
}

// Reports a committed change to an active scheduler, after cache_version was incremented for it.
[[gnu::noinline]] inline void schedule_updated(Store* store, const Outcome* outcome) noexcept {
  const Row& row = outcome->row;
  if (row.key()[Row::kStateAt] == record::kLeased && store->scheduler.confirm_lease(row.key())) return;
  record::UninitializedView job;
  if (!decode_job({row.key(), kKeyBytes}, view_of(row.value()), &job.view)) return;
  const char* const old_key = outcome->old_row.is_null() ? row.key() : outcome->old_row.key();
  if (!store->scheduler.update(old_key, row.key(), job.view, row)) {
    store->scheduler.stale_before = store->cache_version.load();  // its enqueue may not have been reported yet
  }
}

// Stages the slot of a lease that the batch cancels, and returns true, if a `running` limit applies to it.
// Assumes that one does if the limits cannot be loaded. Takes the mutex itself.
[[gnu::cold]] inline bool put_reserved_slot(Store* store, rocksdb::WriteBatch* batch, const Row& row,
                                            const record::RecordView& job, int64_t until_us) noexcept {
  if (!store->scheduler.may_be_active()) return false;
  const JobTraits traits = JobTraits::of(row.key(), job);
  const std::lock_guard lock(store->mutex);
  if (load_limits(store).ok() && !store->scheduler.limits.has_running_limit(traits)) return false;
  (void)batch->Put(store->database.family(ColumnFamily::kMeta),
                   ReservedSlots::lease_id(row.key(), row.job_id(), job.lease_generation, job.worker_id),
                   ReservedSlots::Slot::of(traits, until_us).encode());
  return true;
}

// Counts the slot that put_reserved_slot() wrote for `outcome->old_row`, even if the limits have changed since.
[[gnu::cold]] inline void reserve_slot(Store* store, const Outcome* outcome) noexcept {
  const Row& row = outcome->old_row;
  record::RecordView job;
  if (!load_limits(store).ok()) return;
  if (!decode_job({row.key(), kKeyBytes}, view_of(row.value()), &job)) return;
  store->scheduler.reserve_slot(ReservedSlots::lease_id(row.key(), row.job_id(), job.lease_generation, job.worker_id),
                                ReservedSlots::Slot::of(JobTraits::of(row.key(), job), outcome->due_us));
}

// Frees a lease's slot, if it has one. That takes a write of its own, because the lease's outcome is rejected. Releases
// the mutex meanwhile. If the write fails, the slot returns when the store reopens, and expires in time.
[[gnu::cold]] inline void free_slot(Store* store, const char* scope, const char* job_id, uint64_t generation,
                                    Bytes worker_id) noexcept {
  const std::string lease = ReservedSlots::lease_id(scope, job_id, generation, worker_id);
  if (!load_limits(store).ok() || !store->scheduler.free_slot(lease)) return;
  rocksdb::WriteBatch batch;
  (void)batch.Delete(store->database.family(ColumnFamily::kMeta), lease);
  store->mutex.unlock();
  (void)store->commit(&batch);
  store->mutex.lock();
}

// Reports a new job to an active scheduler. New jobs are not locked, so another thread may have changed it already.
[[gnu::noinline]] inline void schedule_enqueued(Store* store, Row row, uint64_t start_version) noexcept {
  if (start_version < store->scheduler.stale_before) {
    if (store->scheduler.is_running(row.key())) return;
    rocksdb::PinnableSlice value;
    const rocksdb::Status status = store->database.db()->Get(
        rocksdb::ReadOptions(), store->database.family(ColumnFamily::kJobs), {row.key(), kKeyBytes}, &value);
    if (status.IsNotFound()) return;
    if (!status.ok()) return store->failure.set_if_first(status);  // reopening loads the scheduler again
    row = Row::of(row.key(), {value.data(), value.size()});
  }
  record::UninitializedView job;
  if (decode_job({row.key(), kKeyBytes}, view_of(row.value()), &job.view)) {
    store->scheduler.update(row.key(), row.key(), job.view, row);
  }
}

// Caches the row of a job and those after it, which is cheaper than a point read each. On error, the lease makes one.
inline void read_ahead(Store* store, const LaneJob& job) noexcept {
  constexpr uint64_t kMaxTombstones = 64;
  size_t count = store->scheduler.rows_to_read();
  if (count == 0) return;
  const JobKey first = Scheduler::key_of(job);
  JobKey end = first;
  ++end.bytes[Row::kStateAt];
  const rocksdb::Slice upper(end.bytes, JobKey::kOrderAt);
  rocksdb::ReadOptions options;
  options.iterate_upper_bound = &upper;
  options.max_skippable_internal_keys = kMaxTombstones;
  const std::unique_ptr<rocksdb::Iterator> rows(
      store->database.db()->NewIterator(options, store->database.family(ColumnFamily::kJobs)));
  for (rows->Seek({first.bytes, kKeyBytes}); rows->Valid() && rows->key().size() == kKeyBytes; rows->Next()) {
    const Bytes value{rows->value().data(), rows->value().size()};
    if (!store->scheduler.cache_row(job.lane, rows->key().data(), value) || --count == 0) break;
  }
}

// Finds the job to lease next, with its key and cached row. Returns false if there is none.
[[gnu::noinline]] inline bool next_scheduled(Store* store, const char* scope, const KindFilter& kinds, LaneJob* job,
                                             ReadyJob* out) noexcept {
  *job = store->scheduler.next(scope, kinds);
  if (job->lane == nullptr) return false;
  const Row& row = job->lane->due.find(job->order)->row;
  if (row.is_null()) read_ahead(store, *job);
  row.prefetch();
  *out = {Scheduler::key_of(*job), row};
  return true;
}

// Counts the lease of that job, whose new row is `leased`. Stages its starts and costs, and deletes some that have
// left.
[[gnu::noinline]] inline void start_scheduled(Store* store, const char* scope, const KindFilter& kinds,
                                              const LaneJob& job, const Row& leased, int64_t now_us,
                                              rocksdb::WriteBatch* batch) noexcept {
  Scheduler& scheduler = store->scheduler;
  rocksdb::ColumnFamilyHandle* const meta = store->database.family(ColumnFamily::kMeta);
  if (scope == nullptr && store->job_settings.get()->is_fair) {
    scheduler.turns.count_lease(kinds, ScopeKey(job.lane->flow->scope.data()));
  }
  SlidingWindow::Id lease{};
  record::UninitializedView view;
  if (scheduler.budgets.any() && decode_job({leased.key(), kKeyBytes}, view_of(leased.value()), &view.view)) {
    lease = cost_id(leased.job_id(), view.view.lease_generation);
  }
  scheduler.start(job, now_us, store->random(), lease,
                  [&](std::string_view row, std::string_view value) { (void)batch->Put(meta, row, value); });
  auto& obsolete = scheduler.limits.obsolete_rows;
  for (size_t i = 0; i < 4 * Limits::kMax && !obsolete.empty(); ++i) {
    (void)batch->Delete(meta, obsolete.back());
    obsolete.pop_back();
  }
}

}  // namespace telha
