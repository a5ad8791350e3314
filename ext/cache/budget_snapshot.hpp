// Answers Budgets::first_short() for many jobs in any order, collecting the heads of each key only once.
// Requires the store mutex, and is valid until the scheduler changes.
#pragma once

#include "cache/kept_costs.hpp"
#include "cache/scheduler.hpp"

namespace telha {

class BudgetSnapshot {
 public:
  explicit BudgetSnapshot(Scheduler* scheduler) noexcept : scheduler_(scheduler), budgets_(&scheduler->budgets) {}

  // `call` must be the same each time. If it is scoped, so must the job's scope.
  const Limit* first_short(const LaneJob& job, Call call) noexcept {
    if (scheduler_->tree.kinds.size() <= kFew) return budgets_->first_short(job, call);
    const JobTraits traits = job.lane->traits();
    for (Limit* limit : budgets_->all()) {
      if (!limit->governs(traits)) continue;
      const KeyUsage& usage = limit->usage_of(traits);
      const int64_t size = usage.bounds.cost_count, spare = usage.budget_room() - Budgets::cost_of(job);
      if (spare < 0) return limit;
      if (scheduler_->limits.is_holder(traits, job.order)) continue;
      Key& key = key_of(*limit, job, call);
      const auto earlier = static_cast<size_t>(std::ranges::lower_bound(key.orders, job.order) - key.orders.begin());
      if (key.kept.total(job.lane->flow->kind, size, earlier) > spare) return limit;
    }
    return nullptr;
  }

 private:
  static constexpr size_t kFew = 32;  // so few kinds or keys are not worth indexing

  struct Key {
    KeptCosts kept;
    std::vector<JobOrder> orders;  // of the jobs in `kept`
  };

  // `job` must not be the holder of an ordered key, which keeps no room.
  Key& key_of(Limit& limit, const LaneJob& job, Call call) noexcept {
    const JobTraits traits = job.lane->traits();
    const auto [entry, is_new] = keys_[&limit].try_emplace(std::string(limit.key_of(traits)));
    Key& key = entry->second;
    if (!is_new) return key;
    std::vector<LaneJob> heads;
    for_each_head(limit, *job.lane, [&](const LaneJob& head) {
      heads.push_back(head);
      if (call != Call::kScoped || limit.is_within_scope()) return;
      if (const LaneJob other = Budgets::head_outside(*head.lane->flow->kind, traits.scope); other.lane) {
        heads.push_back(other);
      }
    });
    std::ranges::sort(heads, {}, &LaneJob::order);
    for (const LaneJob& head : heads) {
      const Flow& flow = *head.lane->flow;
      const int64_t cost = budgets_->kept_for(head, traits, job.order, [](const JobOrder&) { return false; });
      const bool is_outside = call == Call::kScoped && flow.scope != traits.scope;
      if (key.kept.add(flow.kind, cost, is_outside)) key.orders.push_back(head.order);
    }
    return key;
  }

  // As Budgets::for_each_head(), which visits every kind and is thus too slow for each of many keys.
  void for_each_head(const Limit& limit, const Lane& lane, auto visit) noexcept {
    const JobTraits job = lane.traits();
    JobTree& tree = scheduler_->tree;
    if (limit.by == LimitRule::By::kKind) return visit(Budgets::head_of(*lane.flow));
    if (limit.by != LimitRule::By::kGroup || keys_[&limit].size() <= kFew ||
        tree.scopes.find(job.scope)->second.size() <= kFew) {
      return budgets_->for_each_head(limit, job, false, visit);
    }
    auto& groups = group_heads_[job.scope];
    if (groups.empty()) {
      tree.for_each_flow(job.scope.data(), KindFilter(), [&](Flow& flow) {
        if (scheduler_->is_paused(flow)) return;
        for (const auto& [order, each] : flow.heads) groups[each->traits().group].push_back({each, order});
      });
    }
    for (const LaneJob& head : groups[job.group]) {
      if (limit.governs(head.lane->traits())) visit(head);
    }
  }

  Scheduler* scheduler_;
  Budgets* budgets_;
  std::map<const Limit*, TextMap<Key>> keys_;
  std::map<std::string_view, std::map<std::string_view, std::vector<LaneJob>>> group_heads_;  // by scope and group
};

}  // namespace telha
