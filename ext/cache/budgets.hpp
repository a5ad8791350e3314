// Decides whether a job fits its budgets: the rule `cost_rate`, as in telha_queue/engines/rules/budgets.py.
//
// A job must leave room for the first earlier job of each other kind in its key, and for that of its own kind in other
// scopes if the call names one. Cheap jobs therefore cannot starve an expensive one. Requires the store mutex.
#pragma once

#include "cache/job_tree.hpp"
#include "cache/limits.hpp"

namespace telha {

// The order in which a lease call tries jobs.
enum class Call { kPriority, kScoped, kFair };

class Budgets {
 public:
  // What a job requires of one budget.
  struct Need {
    int64_t room = 0;  // its cost, and those of the jobs that it leaves room for
    LaneJob kept;      // the first of those
  };

  Budgets(Limits* limits, JobTree* tree) noexcept : limits_(limits), tree_(tree) {}

  // Call after the limits have changed.
  void configure() noexcept {
    all_.clear();
    for (Limit& limit : limits_->all) {
      if (limit.has_budget()) all_.push_back(&limit);
    }
    std::ranges::stable_sort(all_, {}, &Limit::level);
  }

  // The limits that have a budget, narrowest first.
  const std::vector<Limit*>& all() const noexcept { return all_; }
  bool any() const noexcept { return !all_.empty(); }
  bool governs(const JobTraits& job) const noexcept {
    return std::ranges::any_of(all_, [&](const Limit* limit) { return limit->governs(job); });
  }

  // The highest cost at which a job is not oversized.
  int64_t max_cost(const JobTraits& job) noexcept {
    int64_t cost = INT64_MAX;
    for (Limit* limit : all_) {
      if (limit->governs(job)) cost = std::min(cost, limit->bounds_of(limit->key_of(job)).cost_count);
    }
    return cost;
  }

  // Returns the first limit that lacks room for a due job, or null. Records the room that the job awaits there.
  Limit* find_refusal(const LaneJob& job, Call call) noexcept {
    const JobTraits traits = job.lane->traits();
    for (Limit* limit : all_) {
      if (!limit->governs(traits)) continue;
      int64_t room = need(*limit, traits, job.order, cost_of(job), call).room;
      KeyUsage& usage = limit->usage_of(traits);
      if (takes_turns(*limit, call)) room = std::min(room, usage.bounds.cost_count);
      if (room <= usage.budget_room()) continue;
      usage.awaited_room = std::min(usage.awaited_room, room);
      return limit;
    }
    return nullptr;
  }

  // As find_refusal(), but records nothing. The call must not be fair.
  const Limit* first_short(const LaneJob& job, Call call) noexcept {
    const JobTraits traits = job.lane->traits();
    for (Limit* limit : all_) {
      if (!limit->governs(traits)) continue;
      const int64_t room = need(*limit, traits, job.order, cost_of(job), call).room;
      if (room > limit->usage_of(traits).budget_room()) return limit;
    }
    return nullptr;
  }

  Need need(Limit& limit, const JobTraits& job, const JobOrder& order, int64_t cost, Call call) noexcept {
    std::vector<LaneJob> heads;
    LaneJob first;
    for_each_head(limit, job, call == Call::kScoped, [&](const LaneJob& head) {
      if (order <= head.order) return;
      const Flow& flow = *head.lane->flow;
      if (flow.kind->name != job.kind || (call == Call::kScoped && flow.scope != job.scope)) heads.push_back(head);
      lower(&first, head);
    });
    if (first.lane == nullptr) return {cost, {}};
    const auto is_leased = [](const JobOrder&) { return false; };
    const Need need = need_behind(&heads, limit.bounds_of(limit.key_of(job)).cost_count, job, order, cost, is_leased);
    // A refused scope loses its turn whenever the call leases a job outside this key.
    if (!takes_turns(limit, call) || cost_of(first) <= cost) return need;
    const int64_t room = cost + kept_for(first, job, order, is_leased);
    return room > need.room ? Need{room, first} : need;
  }

  // What a job requires behind the earlier `heads` of other kinds. A head that does not fit a budget of `size` together
  // with those before it is omitted.
  Need need_behind(std::vector<LaneJob>* heads, int64_t size, const JobTraits& job, const JobOrder& order, int64_t cost,
                   auto is_leased) noexcept {
    std::ranges::sort(*heads, {}, &LaneJob::order);
    Need need{cost, {}};
    for (const LaneJob& head : *heads) {
      const int64_t kept = kept_for(head, job, order, is_leased);
      if (kept == 0 || need.room - cost + kept > size) continue;
      need.room += kept;
      lower(&need.kept, head);
    }
    return need;
  }

  // The room that a job must leave for `earlier`. Nothing is kept by the holder of an ordered key,
  // or for a job that waits for one: each could await the other. Holders for which `is_leased(order)` do not count.
  int64_t kept_for(const LaneJob& earlier, const JobTraits& job, const JobOrder& order, auto is_leased) noexcept {
    if (limits_->is_holder(job, order)) return 0;
    const bool awaits_holder = limits_->any_held_key(earlier.lane->traits(), [&](const auto& retried) {
      const auto holder = std::ranges::find_if_not(retried, is_leased);
      return holder != retried.end() && *holder != earlier.order;
    });
    return awaits_holder ? 0 : cost_of(earlier);
  }

  // Keeps the earlier job in `best`.
  static void lower(LaneJob* best, const LaneJob& job) noexcept {
    if (best->lane == nullptr || job.order < best->order) *best = job;
  }

  static int64_t cost_of(const LaneJob& job) noexcept { return job.lane->due.find(job.order)->cost; }

  static LaneJob head_of(const Flow& flow) noexcept { return {flow.heads.begin()->second, flow.heads.begin()->first}; }

  // The first due job of a kind outside a scope, or none.
  static LaneJob head_outside(const Kind& kind, std::string_view scope) noexcept {
    auto head = kind.heads.begin();
    if (head != kind.heads.end() && head->second->scope == scope) ++head;
    return head == kind.heads.end() ? LaneJob() : head_of(*head->second);
  }

  // Visits the first due, unpaused job of each kind in the key of `job`. With `is_scoped`, the job of its own kind is
  // taken from the other scopes.
  void for_each_head(const Limit& limit, const JobTraits& job, bool is_scoped, auto visit) noexcept {
    const auto is_waiting = [](const Flow& flow) {
      return flow.head != flow.kind->heads.end() && !is_control_kind(flow.kind->name);
    };
    if (limit.is_within_scope()) {
      return tree_->for_each_node(limit, job, [&]<typename Node>(Node& node) {
        if constexpr (std::is_same_v<Node, Lane>) {
          if (!node.due.is_empty() && is_waiting(*node.flow)) visit({&node, node.due.front().order});
        } else if (is_waiting(node)) {
          visit(head_of(node));
        }
      });
    }
    for (const auto& [name, kind] : tree_->kinds) {
      if (is_control_kind(name) || !limit.shares_key(job, name)) continue;
      const LaneJob head = head_outside(kind, is_scoped && name == job.kind ? job.scope : std::string_view());
      if (head.lane != nullptr) visit(head);
    }
  }

 private:
  static bool takes_turns(const Limit& limit, Call call) noexcept {
    return call == Call::kFair && !limit.is_within_scope();
  }

  Limits* limits_;
  JobTree* tree_;
  std::vector<Limit*> all_;
};

}  // namespace telha
