// Reports how limits are used, and which of them hold back a job.
#pragma once

#include "store/scheduling.hpp"

namespace telha {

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
  int64_t cost = 0;
  int64_t waiting = 0;
  int64_t oversized = 0;
  int64_t cooldown_until_us = -1;
  bool is_stuck = false;  // it has a cooldown, oversized jobs or a full backlog
  bool has_override = false;
  Bounds override;
};

// Returns the keys of a limit that are in use or have jobs, with their waiting and oversized jobs counted.
inline TextMap<UsedKey> count_backlogs(JobTree& tree, Limit& limit) noexcept {
  TextMap<UsedKey> keys;
  for (const auto& [key, usage] : limit.keys) keys.try_emplace(key);
  if (limit.waiting < 0 && !limit.has_budget()) return keys;
  tree.for_each_flow(limit.scope.empty() ? nullptr : limit.scope.data(), KindFilter::of(limit.kinds), [&](Flow& flow) {
    for (auto& [group, lane] : flow.lanes) {
      if (!limit.matches(lane.traits()) || (limit.waiting < 0 && lane.oversized.is_empty())) continue;
      auto& [key, used] = entry_of(keys, limit.key_of(lane.traits()));
      if (limit.waiting >= 0) used.waiting += lane.pending;
      const int64_t max_cost = limit.has_budget() ? limit.bounds_of(key).cost_count : INT64_MAX;
      for (SortedList<DueEntry>::Position position; const DueEntry* const job = lane.oversized.next(&position);) {
        used.oversized += job->cost > max_cost;
      }
    }
  });
  return keys;
}

// Lists the keys of a limit that are stuck, and then the busiest.
[[gnu::cold]] inline Status list_usage(Store* store, Bytes name, size_t max_keys, int64_t now_us,
                                       List<UsedKey>* out) noexcept {
  const Status status = read_scheduler(store, now_us, [&](Scheduler& scheduler) {
    Limit* const limit = scheduler.limits.find(view_of(name));
    if (limit == nullptr) return;
    const size_t scope_bytes = limit->by <= Limit::By::kScope ? kScopeBytes : 0;
    for (auto& [key, used] : count_backlogs(scheduler.tree, *limit)) {
      const KeyUsage& usage = limit->usage_of(key);
      used.running = usage.running;
      used.starts = usage.windows[kStarts].total();
      used.cost = usage.windows[kCosts].total();
      if (usage.is_cooling()) used.cooldown_until_us = usage.cooldown_until_us();
      const bool is_full = usage.bounds.waiting >= 0 && used.waiting >= usage.bounds.waiting;
      used.is_stuck = usage.is_cooling() || used.oversized > 0 || is_full;
      if (!used.is_stuck && used.running == 0 && used.starts == 0 && used.cost == 0) continue;
      used.scope = key.substr(0, scope_bytes);
      used.name = key.substr(scope_bytes);
      const Bounds* const own = limit->override_of(key);
      used.has_override = own != nullptr;
      if (own != nullptr) used.override = *own;
      *out->add() = std::move(used);
    }
  });
  std::ranges::sort(out->items(), [](const UsedKey& a, const UsedKey& b) {
    return std::tie(b.is_stuck, b.running, b.starts, b.cost, a.scope, a.name) <
           std::tie(a.is_stuck, a.running, a.starts, a.cost, b.scope, b.name);
  });
  out->resize(std::min(out->size(), max_keys));
  return status;
}

struct LimitBlock {
  std::string limit;
  std::string rule;
  int64_t until_us = -1;
  std::string holder;  // the id of the job that goes first, or empty
};

// Lists the rules that forbid leasing a job now.
[[gnu::cold]] inline Status list_blocks(Store* store, const Row& row, int64_t now_us, List<LimitBlock>* out) noexcept {
  record::RecordView job;
  if (!decode_job({row.key(), kKeyBytes}, view_of(row.value()), &job) || job.state != Scheduler::kPending) {
    return Status{};
  }
  const JobTraits traits = JobTraits::of(row.key(), job);
  const JobOrder order(row.key() + JobKey::kOrderAt);
  const int64_t cost = record::cost_of(job);
  return read_scheduler(store, now_us, [&](Scheduler& scheduler) {
    for (Limit& limit : scheduler.limits.all) {
      if (!limit.governs(traits)) continue;
      const auto add = [&](const char* rule, int64_t until_us, const JobOrder* first = nullptr) {
        *out->add() = {limit.name, rule, until_us,
                       first ? std::string(std::end(first->bytes) - kJobIdBytes, kJobIdBytes) : ""};
      };
      const Budgets::Need need = scheduler.budgets.need(limit, traits, order, cost, Call::kPriority);
      const KeyUsage& usage = limit.usage_of(traits);
      if (usage.is_at_running()) add("running", -1);
      if (usage.is_at_rate()) add("rate", usage.next_start_us());
      if (!usage.retried.empty() && *usage.retried.begin() != order) add("ordered", -1, &*usage.retried.begin());
      if (limit.has_budget() && cost > usage.bounds.cost_count) {
        add("oversized", -1);
      } else if (limit.has_budget() && need.room > usage.budget_room()) {
        add("cost", usage.fits_at_us(need.room), need.kept.lane ? &need.kept.order : nullptr);
      }
      if (usage.is_cooling()) add("cooldown", usage.cooldown_until_us());
    }
  });
}

}  // namespace telha
