// Finds and counts the ready jobs: those that one unbounded lease in priority order would return now.
#pragma once

#include <map>

#include "cache/budget_snapshot.hpp"
#include "cache/trial_lease.hpp"
#include "store/scheduling.hpp"

namespace telha {

// Tells which jobs were ready at one moment, without the store mutex.
struct ReadySet {
  int64_t now_us = 0;
  Pauses pauses;
  std::vector<LimitRule> rules;
  std::vector<JobOrder> admitted;  // the ready jobs among those that `rules` govern, sorted

  bool contains(const char* key, const record::RecordView& job) const noexcept {
    if (job.state != Scheduler::kPending || job.not_before > now_us || !is_nil(job.waits_for)) return false;
    if ((0 <= job.expires_at && job.expires_at <= now_us) || pauses.is_paused(key, job.kind)) return false;
    return std::ranges::none_of(rules, [&](const LimitRule& rule) { return rule.governs(JobTraits::of(key, job)); }) ||
           std::ranges::binary_search(admitted, JobOrder(key + JobKey::kOrderAt));
  }
};

// Requires a CallGuard.
inline Status find_ready(Store* store, const char* scope, const KindFilter* kinds, int64_t now_us,
                         ReadySet* out) noexcept {
  std::unique_lock lock(store->mutex);
  const Status status = load_scheduler_at(store, now_us);
  if (!status.ok()) return status;
  out->now_us = now_us;
  out->pauses = store->windows.pauses;
  for (const Limit& limit : store->scheduler.limits.all) {
    if (limit.restricts_leases()) out->rules.push_back(limit);
  }
  const auto admit = [&](const LaneJob& job) { out->admitted.push_back(job.order); };
  TrialLease(&store->scheduler).run(scope, *kinds, [](Lane&) {}, admit);
  lock.unlock();
  std::ranges::sort(out->admitted);
  return status;
}

using ReadyCounts = std::map<std::string, int64_t, std::less<>>;

inline Status count_ready_by_scan(Store* store, const char* scope, const KindFilter& kinds, const ReadySet& ready,
                                  ReadyCounts* counts) noexcept {
  Cursor rows;
  record::RecordView job;
  rows.skip_block_cache();
  rows.use_empty_ranges();
  rows.open(store, scope, scope ? kScopeBytes : 0);
  while (rows.valid()) {
    const std::string_view key = rows.key().ToStringView();
    if (key.size() == kKeyBytes && key[Row::kStateAt] != Scheduler::kPending) {
      if (scope != nullptr || !rows.skip_prefix(key.data(), kScopeBytes)) break;
      continue;
    }
    if (decode_job(key, rows.value().ToStringView(), &job) && kinds.matches(view_of(job.kind)) &&
        ready.contains(key.data(), job)) {
      ++entry_of(*counts, view_of(job.kind)).second;
    }
    rows.next();
  }
  return rows.status();
}

// Appends the number of ready jobs of each kind, as its pending count. Scans unless the scheduler is active.
inline Status count_ready(Store* store, const char* scope, const KindFilter* kinds, int64_t now_us,
                          List<KindCount>* out) noexcept {
  CallGuard guard;
  Status status = guard.enter(store);
  if (!status.ok()) return status;
  ReadyCounts counts;
  std::unique_lock lock(store->mutex);
  status = load_scheduler_at(store, now_us);
  if (!status.ok()) return status;
  if (store->scheduler.is_active()) {
    const auto add = [&](const Lane& lane, size_t jobs) {
      entry_of(counts, lane.flow->kind->name).second += static_cast<int64_t>(jobs);
    };
    const auto add_lane = [&](const Lane& lane) { add(lane, lane.due.size()); };
    const auto add_job = [&](const LaneJob& job) { add(*job.lane, 1); };
    TrialLease(&store->scheduler).run(scope, *kinds, add_lane, add_job);
  } else {
    const ReadySet ready{now_us, store->windows.pauses, {}, {}};
    lock.unlock();
    status = count_ready_by_scan(store, scope, *kinds, ready, &counts);
  }
  for (const auto& [kind, jobs] : counts) *out->add() = {kind, {jobs}};
  return status;
}

// Finds the earliest ready time among the jobs that no limit blocks; see Engine.oldest_ready. A server asks for it
// whenever a worker waits, so it must not visit each saturated key.
class OldestSearch {
 public:
  OldestSearch(Scheduler* scheduler, int64_t* since_us) noexcept : scheduler_(scheduler), since_us_(since_us) {}

  void run(const char* scope, const KindFilter& kinds) noexcept {
    JobTree& tree = scheduler_->tree;
    if (scope != nullptr) {
      call_ = Call::kScoped;
      return tree.for_each_flow(scope, kinds, [&](Flow& flow) {
        if (next_in_line(flow).is_admitted()) search(flow);
      });
    }
    for (const auto& [name, kind] : tree.kinds) {
      if (!kinds.matches(name)) continue;
      search_open(kind.by_order, true);
      search_open(kind.by_scope, false);
    }
  }

 private:
  struct Next {
    LaneJob job;
    const Limit* refusal = nullptr;  // the narrowest budget that lacks room for it

    bool is_admitted() const noexcept { return job.lane != nullptr && refusal == nullptr; }
    // Whether to skip the whole lane or flow (as `level` says): it has no next job, or its own budget refuses that job.
    bool stops_at(Level level) const noexcept { return job.lane == nullptr || (refusal && refusal->level() == level); }
  };

  Next next_in_line(Lane& lane) noexcept {
    const LaneJob job = scheduler_->first_eligible(lane);
    return {job, job.lane ? budgets_.first_short(job, call_) : nullptr};
  }

  Next next_in_line(const Flow& flow) noexcept {
    if (scheduler_->is_blocked(flow)) return {};
    for (const auto& [order, lane] : flow.eligible) {
      if (const Next next = next_in_line(*lane); !next.stops_at(Level::kLane)) return next;
    }
    return {};
  }

  // Searches the flows that a kind lists. Only a limit that spans scopes can block one, and it then blocks them all.
  void search_open(const auto& flows, bool is_in_lease_order) noexcept {
    // The first pass finds the kind's next job in the queue. If a budget refuses it, all the others wait behind it.
    Next first;
    for (const auto& [key, flow] : flows) {
      if (scheduler_->is_blocked(*flow)) return;
      if (first.job.lane != nullptr && first.job.order < flow->next.order) {
        if (is_in_lease_order) break;
        continue;
      }
      const Next next = next_in_line(*flow);
      if (!next.stops_at(Level::kFlow) && (first.job.lane == nullptr || next.job.order < first.job.order)) first = next;
    }
    if (!first.is_admitted()) return;
    for (const auto& [key, flow] : flows) {
      if (!next_in_line(*flow).stops_at(Level::kFlow)) search(*flow);
    }
  }

  void search(const Flow& flow) noexcept {
    for (const auto& [order, lane] : flow.eligible) {
      if (const Next next = next_in_line(*lane); !next.stops_at(Level::kLane)) search(*lane, next.job.order);
    }
  }

  void search(Lane& lane, const JobOrder& first) noexcept {
    const bool is_holder = scheduler_->limits.is_holder(lane.traits(), first);
    // The lowest cost refused so far. A later job must leave at least as much room for others, so it can fit only if
    // it costs less.
    int64_t refused_cost = INT64_MAX;
    auto position = lane.due.seek(first);
    while (const DueEntry* const job = lane.due.next(&position)) {
      const int64_t since_us = std::max(job->created_at_us(), job->not_before);
      if (since_us < *since_us_ && job->cost < refused_cost) {
        if (budgets_.first_short({&lane, job->order}, call_)) {
          refused_cost = job->cost;
        } else {
          *since_us_ = since_us;
        }
      }
      if (is_holder) break;
      if (job->created_at_us() < *since_us_) continue;
      // The later jobs of this priority are younger.
      JobOrder next_priority;
      next_priority.bytes[0] = static_cast<char>(job->order.bytes[0] + 1);
      if (next_priority < job->order) break;
      position = lane.due.seek(next_priority);
    }
  }

  Scheduler* scheduler_;
  BudgetSnapshot budgets_{scheduler_};
  int64_t* since_us_;
  Call call_ = Call::kPriority;
};

// Answers `oldest_ready` from the scheduler, if any limit restricts leases. Requires the store mutex.
inline Status find_oldest_unblocked(Store* store, const char* scope, const KindFilter* kinds, int64_t now_us,
                                    int* is_answered, int64_t* since_us) noexcept {
  Scheduler& scheduler = store->scheduler;
  Status status = load_limits(store);
  if (!status.ok() || std::ranges::none_of(scheduler.limits.all, &Limit::restricts_leases)) return status;
  status = load_scheduler_at(store, now_us);
  *is_answered = scheduler.is_active();  // loading releases the mutex
  if (!status.ok()) return status;
  OldestSearch(&scheduler, since_us).run(scope, *kinds);
  return status;
}

}  // namespace telha
