// Stores settings, and changes those of an open store. Python encodes the rows and decides which values apply.
#pragma once

#include "ops/archive.hpp"
#include "ops/limits.hpp"

namespace telha {

// Writes metadata rows atomically. An empty value deletes its row.
[[gnu::cold]] inline Status write_settings(Store* store, List<MetaRow>* rows) noexcept {
  return change_scheduler(store, [&](SchedulerChange& change) {
    for (const MetaRow& row : rows->items()) row.value.empty() ? change.erase(row.key) : change.put(row.key, row.value);
    return change.commit();
  });
}

// Replaces the job settings, after the reaper pass and the leases in flight.
[[gnu::cold]] inline Status apply_settings(Store* store, Retention* retention, const JobSettings& settings) noexcept {
  CallGuard guard;
  const Status status = guard.enter(store);
  if (!status.ok()) return status;
  std::lock_guard pass_lock(store->reaper_mutex);
  SchedulerChange change(store);
  const bool was_fair = store->job_settings.get()->is_fair;
  store->job_settings.set(settings);
  retention->live.reset();  // their due times came from the old ages
  retention->archived.reset();
  if (settings.is_fair != was_fair && store->scheduler.has_settings) {
    store->scheduler.configure(settings.is_fair);
    store->windows.restart(nullptr);
    store->waiters.wake_scope(nullptr);
  }
  return status;
}

}  // namespace telha
