// The nodes of the job tree that budgets have closed.
//
// A refusal closes the job's lane, flow or kind, so that no later job of that kind overtakes it in the key. A kind
// opens when the call ends, because every call visits it anyway. A lane or flow stays closed until something changes in
// its scope, so that later calls do not visit saturated keys. Reopening wakes the waiters that may have been refused.
//
// `refresh(node)` is called for each lane or flow that is closed or opened. Requires the store mutex.
#pragma once

#include "cache/job_tree.hpp"
#include "cache/waiters.hpp"

namespace telha {

class Refusals {
 public:
  Refusals(JobTree* tree, Waiters* waiters) noexcept : tree_(tree), waiters_(waiters) {}

  bool any() const noexcept { return closed_nodes_ > 0 || spans_scopes_; }
  // Whether a key that spans scopes has refused a job since all waiters were last woken.
  bool spans_scopes() const noexcept { return spans_scopes_; }
  bool is_closed(const Kind& kind) const noexcept { return kind.refused_in_call == call_; }

  // With `takes_turns`, a key that spans scopes is closed for all its kinds, so that the job's scope keeps its turn.
  void close(const LimitRule& limit, const LaneJob& job, bool takes_turns, auto refresh) noexcept {
    if (limit.is_within_scope()) {
      (limit.level() == Level::kLane ? job.lane->refused : job.lane->flow->refused) = job.order;
      ++closed_nodes_;
      return refresh(*job.lane);
    }
    spans_scopes_ = true;
    job.lane->flow->kind->refused_in_call = call_;
    if (!takes_turns) return;
    for (auto& [name, kind] : tree_->kinds) {
      if (!is_control_kind(name) && limit.shares_key(job.lane->traits(), name)) kind.refused_in_call = call_;
    }
  }

  // The call has passed every job before this one, so their refusals last until it ends.
  void count_lease(const JobOrder& order) noexcept { leased_ = order; }

  void end_call(auto refresh) noexcept {
    ++call_;
    leased_.reset();
    for (const auto& [scope, group] : postponed_) reopen({scope, {}, group}, refresh);
    postponed_.clear();
  }

  // Opens the flows of a job's scope, and their lanes of its group.
  void reopen(const JobTraits& job, auto refresh) noexcept {
    wake_across_scopes();
    if (closed_nodes_ == 0) return;
    tree_->for_each_flow(job.scope.data(), KindFilter(), [&](Flow& flow) {
      open(flow, {flow.scope, {}, {}}, refresh);
      const auto lane = job.group.empty() ? flow.lanes.end() : flow.lanes.find(job.group);
      if (lane != flow.lanes.end()) open(lane->second, job, refresh);
    });
  }

  // Opens every node of a scope (null: all).
  void reopen_all(const char* scope, auto refresh) noexcept {
    wake_across_scopes();
    if (closed_nodes_ == 0) return;
    tree_->for_each_flow(scope, KindFilter(), [&](Flow& flow) {
      open(flow, {flow.scope, {}, {}}, refresh);
      for (auto& [group, lane] : flow.lanes) open(lane, lane.traits(), refresh);
    });
  }

  void wake_across_scopes() noexcept {
    if (std::exchange(spans_scopes_, false)) waiters_->wake_scope(nullptr);
  }

  // Call before erasing a lane.
  void forget(const Lane& lane) noexcept {
    if (lane.refused) --closed_nodes_;
    if (lane.flow->refused && lane.flow->lanes.size() == 1) --closed_nodes_;
  }

  // Opens every node. The caller must refresh them and wake all waiters.
  void clear() noexcept {
    closed_nodes_ = 0;
    tree_->for_each_flow(nullptr, KindFilter(), [](Flow& flow) {
      flow.refused.reset();
      for (auto& [group, lane] : flow.lanes) lane.refused.reset();
    });
  }

 private:
  void open(auto& node, const JobTraits& traits, auto refresh) noexcept {
    if (!node.refused) return;
    if (node.refused < leased_) return (void)postponed_.emplace_back(traits.scope, traits.group);
    node.refused.reset();
    --closed_nodes_;
    refresh(node);
    waiters_->wake_scope(traits.scope.data());
  }

  JobTree* tree_;
  Waiters* waiters_;
  size_t closed_nodes_ = 0;  // lanes and flows
  bool spans_scopes_ = false;
  uint64_t call_ = 1;
  std::optional<JobOrder> leased_;                              // the latest job of the current call
  std::vector<std::pair<std::string, std::string>> postponed_;  // the scopes and groups to reopen when it ends
};

}  // namespace telha
