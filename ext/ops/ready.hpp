// Finds and counts the ready jobs: those that one unbounded lease in priority order would return now.
#pragma once

#include <map>
#include <queue>
#include <span>

#include "store/scheduling.hpp"

namespace telha {

// Simulates that lease without changing the scheduler. Requires the store mutex.
class TrialLease {
 public:
  using Lane = Scheduler::Lane;

  explicit TrialLease(Scheduler* scheduler) noexcept : scheduler_(scheduler) {}

  // Calls `take_lane(lane)` if no limit applies to a lane's due jobs, and `take_job(job)` for every other ready job.
  void run(const char* scope, const KindFilter& kinds, auto take_lane, auto take_job) noexcept {
    std::priority_queue<Head> heads;
    scheduler_->for_each_flow(scope, kinds, [&](Scheduler::Flow& flow) {
      if (flow.next.lane == nullptr) return;
      for (const auto& [order, lane] : flow.eligible) {
        Head head{scheduler_->first_eligible(*lane), {}, rooms_.size()};
        if (head.job.lane == nullptr) continue;
        add_rooms(&head);
        lane->due.next(&head.position);  // `job` is a later one only under an ordered limit, which it then fills
        if (head.room_count > 0) {
          heads.push(head);
        } else if (head.own_room == INT64_MAX) {
          take_lane(*lane);
        } else {
          do take_job(head.job);
          while (advance(&head));
        }
      }
    });
    while (!heads.empty()) {
      Head head = heads.top();
      heads.pop();
      if (!has_room(head)) continue;
      for (int64_t* room : rooms_of(head)) --*room;
      take_job(head.job);
      if (has_room(head) && advance(&head)) heads.push(head);
    }
  }

 private:
  struct Head {
    Scheduler::Job job;
    SortedList<Scheduler::DueJob>::Position position;
    size_t first_room;
    size_t room_count = 0;
    int64_t own_room = INT64_MAX;  // under the keys that no other lane competes for

    bool operator<(const Head& other) const noexcept { return other.job.order < job.order; }
  };

  static bool advance(Head* head) noexcept {
    const Scheduler::DueJob* const next = --head->own_room > 0 ? head->job.lane->due.next(&head->position) : nullptr;
    if (next != nullptr) head->job.order = next->order;
    return next != nullptr;
  }

  void add_rooms(Head* head) noexcept {
    const JobTraits traits = head->job.lane->traits();
    for (Limit& limit : scheduler_->limits.all) {
      if (!limit.restricts_leases() || !limit.governs(traits)) continue;
      const int64_t room = limit.room(limit.usage_of(traits));
      if (limit.is_within_scope() && scheduler_->pending_count(limit, traits) == head->job.lane->pending) {
        head->own_room = std::min(head->own_room, room);
      } else {
        rooms_.push_back(&(entry_of(room_by_key_[&limit], limit.key_of(traits)).second = room));
        ++head->room_count;
      }
    }
  }

  std::span<int64_t*> rooms_of(const Head& head) noexcept { return {&rooms_[head.first_room], head.room_count}; }
  bool has_room(const Head& head) noexcept {
    return std::ranges::all_of(rooms_of(head), [](const int64_t* room) { return *room > 0; });
  }

  Scheduler* scheduler_;
  std::map<const Limit*, TextMap<int64_t>> room_by_key_;  // the leases that each key still allows
  std::vector<int64_t*> rooms_;                           // those of each lane, consecutively
};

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
  const auto admit = [&](const Scheduler::Job& job) { out->admitted.push_back(job.order); };
  TrialLease(&store->scheduler).run(scope, *kinds, [](Scheduler::Lane&) {}, admit);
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
    const auto add = [&](const Scheduler::Lane& lane, size_t jobs) {
      entry_of(counts, lane.flow->kind->name).second += static_cast<int64_t>(jobs);
    };
    const auto add_lane = [&](const Scheduler::Lane& lane) { add(lane, lane.due.size()); };
    const auto add_job = [&](const Scheduler::Job& job) { add(*job.lane, 1); };
    TrialLease(&store->scheduler).run(scope, *kinds, add_lane, add_job);
  } else {
    const ReadySet ready{now_us, store->windows.pauses, {}, {}};
    lock.unlock();
    status = count_ready_by_scan(store, scope, *kinds, ready, &counts);
  }
  for (const auto& [kind, jobs] : counts) *out->add() = {kind, {jobs}};
  return status;
}

}  // namespace telha
