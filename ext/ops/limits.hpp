// Changes limits and weights, and reports how limits are used.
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

// Stores a limit row, or deletes it if `value` is nil. `is_done` is false if there is no room or no such limit.
[[gnu::cold]] inline Status write_limit(Store* store, Bytes name, Bytes value, int64_t now_us, int* is_done) noexcept {
  LimitRule rule;
  rule.name = view_of(name);
  if (!is_nil(value) && !rule.decode(view_of(value))) return Status::corrupt("the limit is invalid");
  *is_done = true;
  return change_scheduler(store, [&](SchedulerChange& change) {
    Limits& limits = store->scheduler.limits;
    const Limit* const old = limits.find(rule.name);
    *is_done = old != nullptr || (!is_nil(value) && limits.all.size() < Limits::kMax);
    if (!*is_done) return Status{};
    store->scheduler.advance(store->advance_time(now_us));
    for (const std::string& row : std::exchange(limits.obsolete_rows, {})) change.erase(row);
    if (old != nullptr && !rule.keeps_starts_of(*old)) {
      for (const Limit::Start& start : old->starts) change.erase(old->start_row(start.at_us, start.nonce));
    }
    const std::string key = std::string(kLimitPrefix) + rule.name;
    is_nil(value) ? change.erase(key) : change.put(key, view_of(value));
    const Status status = change.commit();
    if (!status.ok()) return status;
    is_nil(value) ? limits.remove(rule.name) : limits.set(rule);
    store->scheduler.configure(store->job_settings.get()->is_fair);
    store->windows.restart(nullptr);  // an empty window costs nothing to maintain
    store->waiters.wake_scope(nullptr);
    return status;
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

// Runs `read(scheduler)` under the store mutex, with the scheduler loaded and current.
inline Status read_scheduler(Store* store, int64_t now_us, auto read) noexcept {
  CallGuard guard;
  Status status = guard.enter(store);
  if (!status.ok()) return status;
  std::lock_guard lock(store->mutex);
  status = load_scheduler_at(store, now_us);
  if (status.ok()) read(store->scheduler);
  return status;
}

struct UsedKey {
  std::string scope;  // empty if not part of the key
  std::string name;   // the group or kind; likewise
  int64_t running = 0;
  int64_t starts = 0;
};

// Lists the busiest keys of a limit.
[[gnu::cold]] inline Status list_usage(Store* store, Bytes name, size_t max_keys, int64_t now_us,
                                       List<UsedKey>* out) noexcept {
  const Status status = read_scheduler(store, now_us, [&](Scheduler& scheduler) {
    const Limit* const limit = scheduler.limits.find(view_of(name));
    if (limit == nullptr) return;
    const size_t scope_bytes = limit->by <= Limit::By::kScope ? kScopeBytes : 0;
    for (const auto& [key, usage] : limit->keys) {
      if (usage.running == 0 && usage.starts == 0) continue;
      *out->add() = {key.substr(0, scope_bytes), key.substr(scope_bytes), usage.running, usage.starts};
    }
  });
  std::ranges::sort(out->items(), [](const UsedKey& a, const UsedKey& b) {
    return std::tie(b.running, b.starts, a.scope, a.name) < std::tie(a.running, a.starts, b.scope, b.name);
  });
  out->resize(std::min(out->size(), max_keys));
  return status;
}

struct LimitBlock {
  std::string limit;
  std::string rule;
  int64_t until_us = -1;
  std::string holder;  // a job id, or empty
};

// Lists the rules that forbid leasing a job now.
[[gnu::cold]] inline Status list_blocks(Store* store, const Row& row, int64_t now_us, List<LimitBlock>* out) noexcept {
  record::RecordView job;
  if (!decode_job({row.key(), kKeyBytes}, view_of(row.value()), &job) || job.state != Scheduler::kPending) {
    return Status{};
  }
  const JobTraits traits = JobTraits::of(row.key(), job);
  return read_scheduler(store, now_us, [&](Scheduler& scheduler) {
    for (Limit& limit : scheduler.limits.all) {
      if (!limit.governs(traits)) continue;
      const KeyUsage& usage = limit.usage_of(traits);
      if (limit.is_at_running(usage)) *out->add() = {limit.name, "running", -1, {}};
      if (limit.is_at_rate(usage)) *out->add() = {limit.name, "rate", limit.next_start_us(usage), {}};
      if (usage.retried.empty() || *usage.retried.begin() == JobOrder(row.key() + JobKey::kOrderAt)) continue;
      const char* const holder = std::end(usage.retried.begin()->bytes) - kJobIdBytes;
      *out->add() = {limit.name, "ordered", -1, {holder, kJobIdBytes}};
    }
  });
}

}  // namespace telha
