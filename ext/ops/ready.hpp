// Finds and counts the ready jobs: those that one unbounded lease in priority order would return now.
#pragma once

#include <map>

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

// Finds the earliest ready time among the jobs that no limit blocks. A server asks for it whenever a worker waits, so
// it must not visit each saturated key. No job overtakes one that a budget refuses, so it may ignore those behind.
class OldestSearch {
 public:
  OldestSearch(Scheduler* scheduler, int64_t* since_us) noexcept : scheduler_(scheduler), since_us_(since_us) {}

  void run(const char* scope, const KindFilter& kinds) noexcept {
    JobTree& tree = scheduler_->tree;
    if (scope != nullptr || tree.scopes.size() <= kPatience) {
      return tree.for_each_flow(scope, kinds, [&](Flow& flow) {
        if (!scheduler_->is_blocked(flow)) search(flow);
      });
    }
    for (const auto& [name, kind] : tree.kinds) {
      if (!kinds.matches(name)) continue;
      search_open(kind.by_order);
      search_open(kind.by_scope);
    }
  }

 private:
  static constexpr size_t kPatience = 32;  // refusals by a shared budget, after which the later nodes are ignored

  // Searches the flows that a kind lists. Only a limit that spans scopes can block one, and it then blocks them all.
  void search_open(const auto& flows) noexcept {
    size_t refusals = 0;
    for (const auto& [key, flow] : flows) {
      if (scheduler_->is_blocked(*flow)) return;
      if (search(*flow) == Level::kKind && ++refusals > kPatience) return;
    }
  }

  // Returns the level of the budget that refuses the first job, or kLane if none does.
  Level search(const Flow& flow) noexcept {
    size_t refusals = 0;
    std::optional<Level> first;
    for (const auto& [order, lane] : flow.eligible) {
      const Level level = search(*lane);
      if (!first) first = level;
      if (level != Level::kLane && ++refusals > kPatience) break;
    }
    return first.value_or(Level::kLane);
  }

  Level search(Lane& lane) noexcept {
    const LaneJob first = scheduler_->first_eligible(lane);
    if (first.lane == nullptr) return Level::kLane;
    const bool is_holder = scheduler_->limits.is_holder(lane.traits(), first.order);
    auto position = lane.due.seek(first.order);
    while (const DueEntry* const job = lane.due.next(&position)) {
      if (const Limit* const limit = scheduler_->budgets.first_short({&lane, job->order})) {
        return job->order == first.order ? limit->level() : Level::kLane;
      }
      *since_us_ = std::min(*since_us_, std::max(job->created_at_us(), job->not_before));
      if (is_holder) break;
      if (job->created_at_us() < *since_us_) continue;
      // The later jobs of this priority are younger.
      JobOrder next_priority;
      next_priority.bytes[0] = static_cast<char>(job->order.bytes[0] + 1);
      if (next_priority < job->order) break;
      position = lane.due.seek(next_priority);
    }
    return Level::kLane;
  }

  Scheduler* scheduler_;
  int64_t* since_us_;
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
