// The scheduler's index of pending and leased jobs. A Kind has a Flow per scope, which has a Lane per group. The jobs
// of a lane are subject to the same limits. cache/scheduler.hpp maintains the lists. Requires the store mutex.
#pragma once

#include <map>
#include <optional>

#include "cache/limit_rule.hpp"
#include "cache/sorted_list.hpp"
#include "record/row.hpp"

namespace telha {

inline constexpr int kCostBits = 56;  // fills the padding after a JobOrder
inline constexpr int64_t kCostMask = (int64_t{1} << (kCostBits - 1)) - 1;
static_assert(record::kMaxCost <= kCostMask);

struct Lane;
struct Flow;

struct LaneJob {
  Lane* lane = nullptr;  // null: no job
  JobOrder order;
};

struct DueEntry {
  JobOrder order;
  int64_t cost : kCostBits = 0;
  int64_t not_before = -1;
  Row row;  // null if not cached

  const JobOrder& key() const noexcept { return order; }
  int64_t created_at_us() const noexcept { return static_cast<int64_t>(big_endian(load<uint64_t>(order.bytes + 1))); }
};

// Nodes, in the order of one job of each.
template <typename Node>
using NodeList = std::map<JobOrder, Node*>;

// Lists a node under `order`, or unlists it if that is null. `place` is its entry, or the end of the list.
template <typename Node>
void relist(NodeList<Node>* list, typename NodeList<Node>::iterator* place, Node* node,
            const JobOrder* order) noexcept {
  if (*place == list->end()) {
    if (order != nullptr) *place = list->emplace_hint(list->end(), *order, node);
  } else if (order == nullptr) {
    list->erase(std::exchange(*place, list->end()));
  } else if ((*place)->first != *order) {
    auto entry = list->extract(*place);
    entry.key() = *order;
    *place = list->insert(list->end(), std::move(entry));
  }
}

struct Kind {
  std::string_view name;
  int64_t pending = 0;
  size_t flows = 0;
  NodeList<Flow> by_order;             // flows with an eligible job, in priority mode
  std::map<ScopeKey, Flow*> by_scope;  // the same in fair mode
  NodeList<Flow> heads;                // unpaused flows by their first due job; empty without budgets
  uint64_t refused_in_call = 0;        // see cache/refusals.hpp
};

struct Lane {
  Flow* flow = nullptr;
  const std::string* group = nullptr;
  uint32_t pending = 0;
  uint32_t running = 0;
  SortedList<DueEntry> due;         // without the oversized jobs
  SortedList<DueEntry> oversized;   // due jobs that cost more than one of their budgets
  int64_t max_due_cost = 0;         // an upper bound
  NodeList<Lane>::iterator place;   // in flow->eligible
  NodeList<Lane>::iterator head;    // in flow->heads
  std::optional<JobOrder> refused;  // the job whose refusal has closed the lane

  JobTraits traits() const noexcept;

  void add(DueEntry job, bool is_oversized) noexcept {
    if (!is_oversized) max_due_cost = std::max<int64_t>(max_due_cost, job.cost);
    (is_oversized ? oversized : due).insert(std::move(job));
  }

  // Moves jobs between the two lists, and returns whether any moved. Calls `drop(row)` for a cached row that it drops.
  bool sort_oversized(int64_t max_cost, auto drop) noexcept {
    bool has_moved = false;
    const auto sort = [&](SortedList<DueEntry> jobs, bool were_oversized) {
      for (SortedList<DueEntry>::Position position; DueEntry* const job = jobs.next(&position);) {
        const bool is_oversized = job->cost > max_cost;
        if (is_oversized && !job->row.is_null()) drop(std::exchange(job->row, Row()));
        has_moved |= is_oversized != were_oversized;
        add(std::move(*job), is_oversized);
      }
    };
    sort(std::exchange(oversized, {}), true);
    if (max_due_cost > max_cost) {
      max_due_cost = 0;
      sort(std::exchange(due, {}), false);
    }
    return has_moved;
  }
};

struct Flow {
  Kind* kind = nullptr;
  std::string_view scope;
  int64_t pending = 0;
  LaneJob next;
  NodeList<Lane> eligible;
  NodeList<Lane> heads;             // lanes by their first due job; empty without budgets
  NodeList<Flow>::iterator head;    // in kind->heads
  std::optional<JobOrder> refused;  // the job whose refusal has closed the flow
  TextMap<Lane> lanes;
};

inline JobTraits Lane::traits() const noexcept { return {flow->scope, flow->kind->name, *group}; }

struct JobTree {
  using Flows = std::map<std::string, Flow, std::less<>>;  // of one scope, by kind

  TextMap<Kind> kinds;
  TextMap<Flows> scopes;

  // Finds or adds a lane.
  Lane& lane_of(const JobTraits& job) noexcept {
    auto& [scope, flows] = entry_of(scopes, job.scope);
    Flow& flow = entry_of(flows, job.kind).second;
    if (flow.kind == nullptr) {
      auto& [name, kind] = entry_of(kinds, job.kind);
      kind.name = name;
      ++kind.flows;
      flow.kind = &kind;
      flow.scope = scope;
      flow.head = kind.heads.end();
    }
    auto& [group, lane] = entry_of(flow.lanes, job.group);
    if (lane.flow == nullptr) {
      lane.flow = &flow;
      lane.group = &group;
      lane.place = flow.eligible.end();
      lane.head = flow.heads.end();
    }
    return lane;
  }

  // Deletes an empty lane, and its parents if they become empty.
  void erase(Lane& lane) noexcept {
    Flow& flow = *lane.flow;
    flow.lanes.erase(flow.lanes.find(*lane.group));
    if (!flow.lanes.empty()) return;
    Kind& kind = *flow.kind;
    const auto scope = scopes.find(flow.scope);
    scope->second.erase(scope->second.find(kind.name));
    if (scope->second.empty()) scopes.erase(scope);
    if (--kind.flows == 0) kinds.erase(kinds.find(kind.name));
  }

  // Whether `test` holds for a flow of a scope (null: all) that the filter matches.
  bool any_flow(const char* scope, const KindFilter& filter, auto test) noexcept {
    auto found = scope ? scopes.find(std::string_view(scope, kScopeBytes)) : scopes.begin();
    for (; found != scopes.end(); found = scope ? scopes.end() : std::next(found)) {
      for (auto& [kind, flow] : found->second) {
        if (filter.matches(kind) && test(flow)) return true;
      }
    }
    return false;
  }

  void for_each_flow(const char* scope, const KindFilter& filter, auto visit) noexcept {
    any_flow(scope, filter, [&](Flow& flow) {
      visit(flow);
      return false;
    });
  }

  // Visits the lanes or flows that make up the key of `job`. Requires limit.is_within_scope().
  void for_each_node(const LimitRule& limit, const JobTraits& job, auto visit) noexcept {
    for_each_flow(job.scope.data(), KindFilter(), [&](Flow& flow) {
      if (!limit.shares_key(job, flow.kind->name)) return;
      if (limit.by != LimitRule::By::kGroup) return visit(flow);
      if (const auto lane = flow.lanes.find(job.group); lane != flow.lanes.end()) visit(lane->second);
    });
  }

  // Visits the lanes in the key of `job`.
  void for_each_lane(const LimitRule& limit, const JobTraits& job, auto visit) noexcept {
    const auto visit_node = [&]<typename Node>(Node& node) {
      if constexpr (std::is_same_v<Node, Lane>) {
        visit(node);
      } else {
        for (auto& [group, lane] : node.lanes) visit(lane);
      }
    };
    if (limit.is_within_scope()) return for_each_node(limit, job, visit_node);
    if (pending_count(limit, job) == 0) return;
    for_each_flow(nullptr, KindFilter(), [&](Flow& flow) {
      if (limit.shares_key(job, flow.kind->name)) visit_node(flow);
    });
  }

  // The number of pending jobs that share a key of `limit` with `job`.
  int64_t pending_count(const LimitRule& limit, const JobTraits& job) noexcept {
    int64_t count = 0;
    if (limit.is_within_scope()) {
      for_each_node(limit, job, [&](const auto& node) { count += node.pending; });
    } else {
      for (const auto& [name, kind] : kinds) count += limit.shares_key(job, name) ? kind.pending : 0;
    }
    return count;
  }
};

}  // namespace telha
