// Simulates one unbounded lease in priority order, without changing the scheduler. Requires the store mutex.
#pragma once

#include <map>
#include <queue>
#include <span>
#include <unordered_set>

#include "cache/kept_costs.hpp"
#include "cache/scheduler.hpp"

namespace telha {

class TrialLease {
 public:
  explicit TrialLease(Scheduler* scheduler) noexcept : scheduler_(scheduler), budgets_(&scheduler->budgets) {}

  // Calls `take_lane(lane)` if no limit applies to a lane's due jobs, and `take_job(job)` for every other ready job.
  void run(const char* scope, const KindFilter& kinds, auto take_lane, auto take_job) noexcept {
    std::priority_queue<Head> heads;
    const auto add = [&](const LaneJob& job) {
      Head head{job, job.lane->due.seek(job.order), rooms_.size(), budgets_of(*job.lane)};
      add_rooms(&head);
      job.lane->due.next(&head.position);
      if (head.room_count > 0 || !head.budgets.empty()) {
        heads.push(head);
      } else if (head.own_room == INT64_MAX) {
        take_lane(*job.lane);
      } else {
        do take_job(head.job);
        while (advance(&head) && head.own_room > 0);
      }
    };
    budgets_->any() ? add_due_lanes(scope, kinds, add) : add_eligible_lanes(scope, kinds, add);
    while (!heads.empty()) {
      Head head = heads.top();
      heads.pop();
      if (!has_room(head) || !charge(head)) {
        leave(head.job, head.budgets);
        continue;
      }
      for (int64_t* room : rooms_of(head)) --*room;
      take_job(head.job);
      if (advance(&head)) heads.push(head);
    }
  }

 private:
  // One key of a budget.
  struct Budget {
    Level level;
    int64_t size;
    int64_t room;
    NodeList<Lane> left{};     // jobs that stay pending, until room_needed() passes them
    NodeList<Lane> counted{};  // the jobs in `kept`
    KeptCosts kept{};
    size_t leased_holders = 0;  // when `kept` was started
  };

  struct Head {
    LaneJob job;
    SortedList<DueEntry>::Position position;
    size_t first_room;
    std::span<Budget*> budgets;
    size_t room_count = 0;
    int64_t own_room = INT64_MAX;  // under the keys that no other lane competes for

    bool operator<(const Head& other) const noexcept { return other.job.order < job.order; }
  };

  void add_eligible_lanes(const char* scope, const KindFilter& kinds, auto add) noexcept {
    scheduler_->tree.for_each_flow(scope, kinds, [&](Flow& flow) {
      if (flow.next.lane == nullptr) return;
      for (const auto& [order, lane] : flow.eligible) {
        if (const LaneJob job = scheduler_->first_eligible(*lane); job.lane != nullptr) add(job);
      }
    });
  }

  // Also visits the lanes that budgets have closed, and notes the jobs that the call cannot take.
  void add_due_lanes(const char* scope, const KindFilter& kinds, auto add) noexcept {
    if (scope != nullptr) {
      scope_ = {scope, kScopeBytes};
      for (const auto& [name, kind] : scheduler_->tree.kinds) {
        if (const LaneJob job = Budgets::head_outside(kind, scope_); job.lane) leave(job, budgets_of(*job.lane));
      }
    }
    scheduler_->tree.for_each_flow(scope, KindFilter(), [&](Flow& flow) {
      if (scheduler_->is_paused(flow)) return;
      for (const auto& [order, lane] : flow.heads) {
        const LaneJob job = kinds.matches(flow.kind->name) ? scheduler_->first_eligible(*lane) : LaneJob();
        if (job.lane == nullptr || job.order != order) leave({lane, order}, budgets_of(*lane));
        if (job.lane != nullptr) add(job);
      }
    });
  }

  // Moves to the lane's next job, after one was taken. Returns false if there is none.
  static bool advance(Head* head) noexcept {
    const DueEntry* const next = head->job.lane->due.next(&head->position);
    --head->own_room;
    if (next != nullptr) head->job.order = next->order;
    return next != nullptr;
  }

  // Running jobs, starts and cooldowns.

  void add_rooms(Head* head) noexcept {
    const JobTraits traits = head->job.lane->traits();
    for (Limit& limit : scheduler_->limits.all) {
      if (!limit.restricts_leases() || !limit.governs(traits)) continue;
      const int64_t room = limit.usage_of(traits).room();
      if (has_own_key(limit, *head->job.lane)) {
        head->own_room = std::min(head->own_room, room);
      } else {
        rooms_.push_back(&(entry_of(room_by_key_[&limit], limit.key_of(traits)).second = room));
        ++head->room_count;
      }
    }
  }

  // Whether a lane is known to share its key with no other. Finding out visits each kind in its scope, for every lane.
  bool has_own_key(const Limit& limit, const Lane& lane) noexcept {
    constexpr size_t kMaxVisitedKinds = 32;
    JobTree& tree = scheduler_->tree;
    return limit.is_within_scope() && tree.scopes.find(lane.flow->scope)->second.size() <= kMaxVisitedKinds &&
           tree.pending_count(limit, lane.traits()) == lane.pending;
  }

  std::span<int64_t*> rooms_of(const Head& head) noexcept {
    return std::span(rooms_).subspan(head.first_room, head.room_count);
  }
  bool has_room(const Head& head) noexcept {
    return head.own_room > 0 && std::ranges::all_of(rooms_of(head), [](const int64_t* room) { return *room > 0; });
  }

  // Budgets.

  std::span<Budget*> budgets_of(const Lane& lane) noexcept {
    if (!budgets_->any()) return {};
    std::vector<Budget*>& found = budget_lists_.emplace_back();
    for (Limit* limit : budgets_->all()) {
      if (!limit->governs(lane.traits())) continue;
      const KeyUsage& usage = limit->usage_of(lane.traits());
      const Budget fresh{limit->level(), usage.bounds.cost_count, usage.budget_room()};
      found.push_back(
          &budget_by_key_[limit].try_emplace(std::string(limit->key_of(lane.traits())), fresh).first->second);
    }
    return found;
  }

  // Notes that a job stays pending.
  void leave(const LaneJob& job, std::span<Budget*> budgets) noexcept {
    for (Budget* budget : budgets) budget->left.emplace_hint(budget->left.end(), job.order, job.lane);
  }

  // Takes a job's cost from its budgets, or closes the node of the first that refuses it.
  bool charge(const Head& head) noexcept {
    if (!budgets_->any()) return true;
    const LaneJob& job = head.job;
    if (closed_.contains(job.lane->flow) || closed_.contains(job.lane->flow->kind)) return false;
    const int64_t cost = Budgets::cost_of(job);
    for (Budget* budget : head.budgets) {
      if (cost <= budget->room && room_needed(*budget, job, cost) <= budget->room) continue;
      if (budget->level == Level::kFlow) closed_.insert(job.lane->flow);
      if (budget->level == Level::kKind) closed_.insert(job.lane->flow->kind);
      return false;
    }
    for (Budget* budget : head.budgets) budget->room -= cost;
    if (scheduler_->limits.is_holder(job.lane->traits(), job.order)) leased_holders_.insert(job.order);
    return true;
  }

  // The room for a job and for the earlier ones that stay pending. Calls must be in lease order.
  int64_t room_needed(Budget& budget, const LaneJob& job, int64_t cost) noexcept {
    const JobTraits traits = job.lane->traits();
    if (scheduler_->limits.is_holder(traits, job.order)) return cost;
    if (std::exchange(budget.leased_holders, leased_holders_.size()) != leased_holders_.size()) {
      budget.left.merge(budget.counted);  // those that awaited a holder may now need room
      budget.kept = {};
    }
    const auto is_leased = [&](const JobOrder& holder) { return leased_holders_.contains(holder); };
    while (!budget.left.empty() && budget.left.begin()->first < job.order) {
      auto earlier = budget.left.extract(budget.left.begin());
      const Flow& flow = *earlier.mapped()->flow;
      const int64_t kept = budgets_->kept_for({earlier.mapped(), earlier.key()}, traits, job.order, is_leased);
      const bool is_outside = !scope_.empty() && flow.scope != scope_;
      if (budget.kept.add(flow.kind, kept, is_outside)) budget.counted.insert(budget.counted.end(), std::move(earlier));
    }
    return cost + budget.kept.total(job.lane->flow->kind, budget.size);
  }

  Scheduler* scheduler_;
  Budgets* budgets_;
  std::string_view scope_;
  std::map<const Limit*, TextMap<int64_t>> room_by_key_;  // the leases that each key still allows
  std::vector<int64_t*> rooms_;                           // those of each lane, consecutively
  std::map<const Limit*, TextMap<Budget>> budget_by_key_;
  std::list<std::vector<Budget*>> budget_lists_;  // those of each lane, narrowest first
  std::unordered_set<const void*> closed_;        // flows and kinds; a refused lane just leaves the queue
  std::set<JobOrder> leased_holders_;
};

}  // namespace telha
