// Changes limits, overrides, cooldowns and weights, and records reported costs.
#pragma once

#include "store/receipts.hpp"
#include "store/scheduling.hpp"

namespace telha {

// Keeps out leases and other changes of limits or weights while it exists. Holds the store mutex except in commit().
class SchedulerChange {
 public:
  explicit SchedulerChange(Store* store) noexcept : store_(store), lock_(store->mutex) {
    Scheduler& scheduler = store->scheduler;
    scheduler.changed.wait(lock_, [&] { return !scheduler.is_changing; });
    scheduler.is_changing = true;
    scheduler.changed.wait(lock_, [&] { return scheduler.leases_in_flight == 0; });
  }
  ~SchedulerChange() {
    store_->scheduler.is_changing = false;
    store_->scheduler.changed.notify_all();
  }

  void put(std::string_view key, std::string_view value) noexcept { (void)batch_.Put(meta(), key, value); }
  void erase(std::string_view key) noexcept { (void)batch_.Delete(meta(), key); }

  void write(std::string_view key, Bytes value) noexcept { is_nil(value) ? erase(key) : put(key, view_of(value)); }

  // Deletes the rows that no longer count. Call it first: they might count again after the change.
  void erase_obsolete_rows(int64_t now_us) noexcept {
    store_->scheduler.advance(store_->advance_time(now_us));
    for (const std::string& row : std::exchange(store_->scheduler.limits.obsolete_rows, {})) erase(row);
  }

  Status commit() noexcept {
    lock_.unlock();
    receipts::stage(store_, &batch_, ReceiptKind::kSetting, nullptr, nullptr);
    const Status status = store_->commit(&batch_);
    lock_.lock();
    return status;
  }

 private:
  rocksdb::ColumnFamilyHandle* meta() const noexcept { return store_->database.family(ColumnFamily::kMeta); }

  Store* store_;
  std::unique_lock<std::mutex> lock_;
  rocksdb::WriteBatch batch_;
};

// Runs `apply(change)` with the limits loaded, unless an earlier attempt of this call has done so.
inline Status change_scheduler(Store* store, auto apply) noexcept {
  store->reopen_if_failed();
  CallGuard guard;
  Status status = guard.enter(store);
  if (!status.ok()) return status;
  if (receipts::is_replay(store)) return receipts::replay(ReceiptKind::kSetting, 0, nullptr);
  SchedulerChange change(store);
  status = load_limits(store);
  return status.ok() ? apply(change) : status;
}

// Stores the rows of a limit and its budget, and deletes one that is nil. `is_done` is false if there is no room or no
// such limit.
[[gnu::cold]] inline Status write_limit(Store* store, Bytes name, Bytes value, Bytes budget, int64_t now_us,
                                        int* is_done) noexcept {
  LimitRule rule;
  rule.name = view_of(name);
  if ((!is_nil(value) && !rule.decode(view_of(value))) || (!is_nil(budget) && !rule.decode_budget(view_of(budget)))) {
    return Status::corrupt("the limit is invalid");
  }
  *is_done = true;
  return change_scheduler(store, [&](SchedulerChange& change) {
    Limits& limits = store->scheduler.limits;
    const Limit* const old = limits.find(rule.name);
    *is_done = old != nullptr || (!is_nil(value) && limits.all.size() < Limits::kMax);
    if (!*is_done) return Status{};
    change.erase_obsolete_rows(now_us);
    if (old != nullptr) {
      old->for_each_dropped_row(is_nil(value) ? nullptr : &rule, [&](std::string_view row) { change.erase(row); });
    }
    change.write(std::string(kLimitPrefix) + rule.name, value);
    change.write(std::string(kBudgetPrefix) + rule.name, budget);
    const Status status = change.commit();
    if (!status.ok()) return status;
    is_nil(value) ? limits.remove(rule.name) : limits.set(rule);
    store->scheduler.configure(store->job_settings.get()->is_fair);
    store->windows.restart(nullptr);  // an empty window costs nothing to maintain
    store->waiters.wake_scope(nullptr);
    return status;
  });
}

// Runs `apply(change, limit, key)` for one key of a limit. `is_done` is false if there is no such limit or key. A null
// `scope` or empty `part` (a group or kind) is not in the key.
inline Status change_key(Store* store, Bytes name, const char* scope, Bytes part, int* is_done, auto apply) noexcept {
  const std::string key = std::string(scope ? scope : "", scope ? kScopeBytes : 0).append(view_of(part));
  *is_done = true;
  return change_scheduler(store, [&](SchedulerChange& change) {
    Limit* const limit = store->scheduler.limits.find(view_of(name));
    *is_done = limit != nullptr && limit->is_key(key) && (scope != nullptr) == (limit->by <= Limit::By::kScope);
    if (!*is_done) return Status{};
    const Status status = apply(change, *limit, key);
    const std::string_view woken = limit->traits_of(key).scope;
    store->waiters.wake_scope(woken.empty() ? nullptr : woken.data());
    return status;
  });
}

// Stores an override row, or deletes it if `value` is nil. `is_done` is also false if there is none to delete.
[[gnu::cold]] inline Status write_override(Store* store, Bytes name, const char* scope, Bytes part, Bytes value,
                                           int64_t now_us, int* is_done) noexcept {
  Bounds bounds;
  if (!is_nil(value) && !bounds.decode_override(view_of(value))) return Status::corrupt("the override is invalid");
  return change_key(store, name, scope, part, is_done,
                    [&](SchedulerChange& change, Limit& limit, std::string_view key) {
                      *is_done = !is_nil(value) || limit.override_of(key) != nullptr;
                      if (!*is_done) return Status{};
                      change.erase_obsolete_rows(now_us);
                      change.write(limit.override_row(key), value);
                      const Status status = change.commit();
                      if (!status.ok()) return status;
                      limit.set_override(key, is_nil(value) ? nullptr : &bounds);
                      store->scheduler.apply_override(limit, key);
                      return status;
                    });
}

// Replaces the cooldown of a key, or ends it if `until_us` has passed.
[[gnu::cold]] inline Status write_cooldown(Store* store, Bytes name, const char* scope, Bytes part, int64_t until_us,
                                           bool only_extends, int64_t now_us, int* is_done) noexcept {
  return change_key(store, name, scope, part, is_done,
                    [&](SchedulerChange& change, Limit& limit, std::string_view key) {
                      now_us = store->advance_time(now_us);
                      if (only_extends && until_us <= std::max(now_us, limit.usage_of(key).cooldown_until_us()))
                        return Status{};
                      change.erase_obsolete_rows(now_us);
                      for (const auto& old : limit.usage_of(key).windows[kCooldown].entries())
                        change.erase(limit.row_key(kCooldown, old));
                      const SlidingWindow::Entry entry{until_us, 1, start_id(store->random())};
                      if (until_us > now_us) change.put(limit.row_key(kCooldown, entry), key);
                      const Status status = change.commit();
                      if (!status.ok()) return status;
                      limit.set_cooldown(key, until_us > now_us ? &entry : nullptr);
                      store->scheduler.apply_usage(limit, key);
                      return status;
                    });
}

// Calls `visit(limit, key, entry)` for each budget whose window still has the lease of a job. Requires the store mutex.
inline void for_each_cost(Store* store, const Row& leased, auto visit) noexcept {
  record::RecordView job;
  if (!decode_job({leased.key(), kKeyBytes}, view_of(leased.value()), &job)) return;
  const JobTraits traits = JobTraits::of(leased.key(), job);
  const SlidingWindow::Id id = cost_id(leased.job_id(), job.lease_generation);
  for (Limit& limit : store->scheduler.limits.all) {
    if (!limit.has_budget() || !limit.governs(traits)) continue;
    const std::string key(limit.key_of(traits));
    SlidingWindow& costs = limit.usage_of(key).windows[kCosts];
    if (auto* const entry = costs.find(id, store->scheduler.leased_at_us(leased.key()))) visit(limit, key, entry);
  }
}

// Stages the new cost of a lease. Limits must not change until apply_cost(). If the lease leaves a window meanwhile,
// its row may outlive it, and is deleted after the next open.
inline void stage_cost(Store* store, const Row& leased, int64_t cost, rocksdb::WriteBatch* batch) noexcept {
  for_each_cost(store, leased, [&](Limit& limit, std::string_view key, const SlidingWindow::Entry* old) {
    const SlidingWindow::Entry entry{old->at_us, cost, old->id};
    (void)batch->Put(store->database.family(ColumnFamily::kMeta), limit.row_key(kCosts, entry),
                     Limit::row_value(kCosts, entry, key));
  });
}

// Applies that cost once it is committed.
inline void apply_cost(Store* store, const Row& leased, int64_t cost) noexcept {
  for_each_cost(store, leased, [&](Limit& limit, std::string_view key, SlidingWindow::Entry* entry) {
    if (entry->amount == cost) return;
    limit.usage_of(key).windows[kCosts].set_amount(entry, cost);
    store->scheduler.apply_usage(limit, key);
  });
}

[[gnu::cold]] inline Status write_weight(Store* store, const char* scope, uint16_t weight) noexcept {
  return change_scheduler(store, [&](SchedulerChange& change) {
    const std::string key = std::string(kWeightPrefix).append(scope, kScopeBytes);
    const char value[] = {static_cast<char>(weight >> 8), static_cast<char>(weight)};
    weight == 1 ? change.erase(key) : change.put(key, {value, sizeof value});
    const Status status = change.commit();
    if (status.ok()) store->scheduler.turns.set_weight(ScopeKey(scope), weight);
    return status;
  });
}

}  // namespace telha
