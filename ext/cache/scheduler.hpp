// Chooses the next job under limits and fairness. It replaces the ready windows while either is in use.
//
// Every pending and leased job is indexed in a tree (cache/job_tree.hpp). Each limit is checked at the highest level
// whose nodes lie within one of its keys, and each node lists only the children that have an eligible job. Filling or
// freeing a key therefore updates one node per kind, however many jobs, groups or scopes it affects. Budgets depend on
// the job as well, so they are checked last (cache/budgets.hpp), and close the nodes that they refuse.
//
// update() is idempotent, so the scan that loads the index may overlap writes. As in a ready window, a cached row is
// current unless the job is locked. Requires the store mutex.
#pragma once

#include <atomic>
#include <condition_variable>
#include <map>
#include <tuple>

#include "cache/budgets.hpp"
#include "cache/fair_turns.hpp"
#include "cache/job_tree.hpp"
#include "cache/limits.hpp"
#include "cache/pauses.hpp"
#include "cache/refusals.hpp"
#include "cache/reserved_slots.hpp"
#include "cache/sorted_list.hpp"
#include "cache/waiters.hpp"
#include "record/job_id.hpp"

namespace telha {

class Scheduler {
 public:
  static constexpr uint8_t kPending = 0;

  Limits limits;
  FairTurns turns;
  JobTree tree;
  Budgets budgets{&limits, &tree};

  // Loading, which store/scheduling.hpp performs.
  bool has_settings = false;  // limits, starts, reserved slots and weights
  bool has_jobs = false;
  std::string scan_position;
  uint64_t stale_before = 0;  // a job whose enqueue began at a lower cache_version may have changed since

  // Limits change only while no lease is between choosing its jobs and reporting them.
  size_t leases_in_flight = 0;
  bool is_changing = false;
  std::condition_variable changed;

  Scheduler(const Pauses* pauses, Waiters* waiters) noexcept
      : pauses_(pauses), waiters_(waiters), refusals_(&tree, waiters) {}

  // False if there are certainly no limits and no fairness. Does not require the mutex.
  bool may_be_active() const noexcept { return may_be_active_.load(); }
  bool is_active() const noexcept { return is_active_; }
  bool has_limits() const noexcept { return !limits.all.empty(); }

  void begin_lease(std::unique_lock<std::mutex>& lock) noexcept {
    while (is_changing) changed.wait(lock);
    ++leases_in_flight;
  }
  void end_lease() noexcept {
    if (--leases_in_flight == 0 && is_changing) changed.notify_all();
  }

  // Call after loading or changing the limits or the fairness.
  void configure(bool is_fair) noexcept {
    const bool has_lanes = std::ranges::count(limits.all, Limit::By::kGroup, &Limit::by) > 0;
    const bool changes_order = std::exchange(is_fair_, is_fair) != is_fair;
    is_active_ = is_fair || !limits.all.empty();
    may_be_active_.store(is_active_);
    if (std::exchange(has_lanes_, has_lanes) != has_lanes || changes_order || !is_active_) {
      index_ = Index();
      tree = JobTree();
      has_jobs = false;
      scan_position.clear();
      for (const auto& [lease, slot] : reserved_.by_lease()) ++lane_of(slot.traits()).running;
    }
    recount();
  }

  // Call after a pause of a scope (null: all) has begun or ended.
  void apply_pauses(const char* scope) noexcept {
    tree.for_each_flow(scope, KindFilter(), [&](Flow& flow) { refresh(flow); });
    refusals_.reopen_all(scope, Refresh{this});
  }

  // Call after changing the cooldown of a key, or one of its costs.
  void apply_usage(Limit& limit, std::string_view key) noexcept {
    limit.usage_of(key).awaited_room = kNever;
    refresh_key(limit, limit.traits_of(key));
  }

  // Call after changing the override of a key.
  void apply_override(Limit& limit, std::string_view key) noexcept {
    if (limit.has_budget()) {
      tree.for_each_lane(limit, limit.traits_of(key), [&](Lane& lane) {
        if (!sort_oversized(lane)) return;
        refresh(lane);
        reopen(lane);
      });
    }
    apply_usage(limit, key);
  }

  // The time of a job's current lease, or -1 if it began before the job was indexed.
  int64_t leased_at_us(const char* key) const noexcept {
    const auto running = index_.running.find(id_of(key));
    return running == index_.running.end() ? -1 : running->second.leased_at_us;
  }

  bool is_running(const char* key) const noexcept { return index_.running.contains(id_of(key)); }

  // Call when the row of the next job is not cached. Returns how many rows of its scope to offer to cache_row().
  size_t rows_to_read() noexcept {
    if (index_.row_bytes < max_row_bytes()) return tree.scopes.size() > kManyScopes ? kFlowRows : kReadAheadRows;
    if (++index_.misses == kMissesPerSweep) drop_rows();  // they belong to jobs that are not being leased
    return 0;
  }

  // Caches a stored row. Returns false if the job is not due or has a row, or if there is no room.
  bool cache_row(Lane* likely, const char* key, const Bytes& value) noexcept {
    const JobOrder order(key + JobKey::kOrderAt);
    DueEntry* due = likely->due.find(order);
    record::UninitializedView job;
    const char* reason = nullptr;
    if (due == nullptr && record::decode(value.data, value.size, &job.view, &reason) == record::kOk) {
      Lane& lane = lane_of(JobTraits::of(key, job.view));
      due = lane.due.find(order);
      if (lane.pending == 0) settle(lane);
    }
    if (due == nullptr || !due->row.is_null() || index_.row_bytes >= max_row_bytes()) return false;
    due->row = Row::of(key, value);
    index_.row_bytes += due->row.bytes();
    return true;
  }

  // Records a job's current state. `old_key` differs from `key` if its priority has changed.
  // Returns whether the job was indexed before.
  bool update(const char* old_key, const char* key, const record::RecordView& job, const Row& row) noexcept {
    const JobOrder order(key + JobKey::kOrderAt), old_order(old_key + JobKey::kOrderAt);
    const auto running = index_.running.find(id_of(key));
    const bool was_running = running != index_.running.end();
    bool is_known = was_running;
    if (is_known && job.state == record::kLeased) return true;
    Lane& lane = is_known ? *running->second.lane : lane_of(JobTraits::of(key, job));
    if (is_known) {
      if (running->second.is_staged) count_pending(lane, -1);
      index_.running.erase(running);
      count_running(lane, -1);
    } else {
      is_known = remove_pending(lane, order);
    }
    if (old_order != order) is_known |= remove_pending(lane, old_order);
    if (job.state == kPending) add_pending(lane, order, job, row);
    if (job.state == record::kLeased) add_running(lane, key, -1);
    const bool is_behind =
        !is_known && job.lease_generation == 0 && !lane.due.is_empty() && lane.due.front().order < order;
    if (!is_behind && (!was_running || job.state == kPending)) reopen(lane);
    settle(lane);
    return is_known;
  }

  // Takes the slots of a job that next() returned, and calls `save(row key, value)` for each start and cost to be
  // stored. `lease` is needed only if there are budgets.
  void start(const LaneJob& job, int64_t now_us, uint64_t nonce, const SlidingWindow::Id& lease, auto save) noexcept {
    const int64_t cost = job.lane->due.find(job.order)->cost;
    const JobTraits traits = job.lane->traits();
    refusals_.count_lease(job.order);
    remove_pending(*job.lane, job.order);
    add_running(*job.lane, key_of(job).bytes, now_us);
    for (Limit& limit : limits.all) {
      if (!(limit.has_rate() || limit.has_budget()) || !limit.governs(traits)) continue;
      Limit::Key& key = limit.use(limit.key_of(traits));
      const auto record = [&](Meter meter, const SlidingWindow::Entry& entry) {
        limit.record(key, meter, entry);
        save(limit.row_key(meter, entry), Limit::row_value(meter, entry, key.first));
      };
      if (limit.has_rate()) record(kStarts, {now_us, 1, start_id(nonce)});
      if (limit.has_budget()) record(kCosts, {now_us, cost, lease});
      if (key.second.is_at_rate()) refresh_key(limit, traits);
    }
    refresh(*job.lane);
    reopen(*job.lane);
  }

  // Reports that a lease is written, which frees the job's place in backlogs. Returns false if it is not indexed.
  bool confirm_lease(const char* key) noexcept {
    const auto running = index_.running.find(id_of(key));
    if (running == index_.running.end()) return false;
    if (std::exchange(running->second.is_staged, false)) count_pending(*running->second.lane, -1);
    return true;
  }

  bool may_have_reserved_slots() const noexcept { return !has_settings || !reserved_.by_lease().empty(); }

  // Counts a cancelled lease as running until its slot's time is over, however the limits change.
  void reserve_slot(const std::string& lease, const ReservedSlots::Slot& slot) noexcept {
    if (!reserved_.add(lease, slot)) return;
    count_running(lane_of(slot.traits()), 1);
    waiters_->wake_scope(nullptr);  // they may need to shorten their sleep
  }

  // Returns false if the lease has no slot.
  bool free_slot(const std::string& lease) noexcept {
    ReservedSlots::Slot slot;
    if (!reserved_.remove(lease, &slot)) return false;
    Lane& lane = lane_of(slot.traits());
    count_running(lane, -1);
    settle(lane);
    return true;
  }

  // Removes a job whose row is missing or corrupt.
  void drop(const LaneJob& job) noexcept {
    remove_pending(*job.lane, job.order);
    reopen(*job.lane);
    settle(*job.lane);
  }

  // Applies the delays, expiries, reservations, starts, costs and cooldowns that have ended. `now_us` must never
  // decrease.
  void advance(int64_t now_us) noexcept {
    now_us_ = now_us;
    while (const std::string* const lease = reserved_.expired(now_us))
      free_slot(limits.obsolete_rows.emplace_back(*lease));
    while (!index_.timers.is_empty() && index_.timers.front().at_us <= now_us) {
      const LaneJob job = index_.timers.front().job;
      const TimedJob timed = *index_.timed.find(job.order);
      unschedule(*job.lane, job.order);
      schedule(job, timed.at_us, timed.expires_at, timed.cost, Row());
      refresh(*job.lane);
      reopen(*job.lane);
    }
    for (Limit& limit : limits.all) {
      limit.advance(now_us, &limits.obsolete_rows, [&](std::string_view key) { apply_usage(limit, key); });
    }
  }

  // Returns the job to lease next from a scope (null: all). Call end_call() before releasing the mutex.
  LaneJob next(const char* scope, const KindFilter& kinds) noexcept {
    const Call call = scope != nullptr ? Call::kScoped : is_fair_ ? Call::kFair : Call::kPriority;
    for (;;) {
      const LaneJob job = call == Call::kFair ? next_in_turn(kinds) : next_in_order(scope, kinds);
      const Limit* const limit = job.lane != nullptr && budgets.any() ? budgets.find_refusal(job, call) : nullptr;
      if (limit == nullptr) return job;
      refusals_.close(*limit, job, call == Call::kFair, Refresh{this});
    }
  }

  void end_call() noexcept { refusals_.end_call(Refresh{this}); }

  bool is_limited(const Bytes& kind) const noexcept { return limits.covers(view_of(kind)); }

  // False under fairness, or if a matching job of a limited kind is due, even one that its limit holds back.
  // Also false if it would take a long search to rule that out.
  bool allows_prefetch(const char* scope, const KindFilter& kinds) noexcept {
    if (is_fair_ || !has_jobs) return false;
    const auto is_wanted = [&](const Kind& kind) {
      return kind.pending > 0 && kinds.matches(kind.name) && limits.covers(kind.name);
    };
    if (std::ranges::none_of(tree.kinds, [&](const auto& entry) { return is_wanted(entry.second); })) return true;
    size_t seen = 0;
    const auto may_be_due = [&](const auto& entry) { return ++seen > kMaxLookahead || !entry.second.due.is_empty(); };
    return !tree.any_flow(scope, kinds, [&](const Flow& flow) {
      if (++seen > kMaxLookahead) return true;
      return is_wanted(*flow.kind) && !is_paused(flow) && std::ranges::any_of(flow.lanes, may_be_due);
    });
  }

  // Whether a budget holds a job back. Any other job that becomes eligible can then change what the budget refuses.
  bool has_refusals() const noexcept { return refusals_.any(); }

  // A time before which no matching job becomes eligible without a wake-up, or INT64_MAX. Ignores the ends of pauses.
  int64_t next_due_us(const char* scope, const KindFilter& kinds) noexcept {
    const bool has_job = next(scope, kinds).lane != nullptr;
    end_call();
    if (has_job) return 0;
    const auto is_in_scope = [&](const JobTraits& job) {
      return scope == nullptr || job.scope.empty() || ScopeKey(scope) == ScopeKey(job.scope.data());
    };
    const auto is_wanted = [&](const JobTraits& job) {
      return is_in_scope(job) && (job.kind.empty() || kinds.matches(job.kind));
    };
    // Any job that becomes due or expires can change what a budget refuses.
    const auto affects_refusals = [&](const JobTraits& job) {
      return (refusals_.spans_scopes() || (refusals_.any() && is_in_scope(job))) && budgets.governs(job);
    };
    int64_t due_us = kNever;
    SortedList<Timer>::Position position;
    for (size_t seen = 0; const Timer* timer = index_.timers.next(&position); ++seen) {
      Lane& lane = *timer->job.lane;
      if (seen == kMaxLookahead || affects_refusals(lane.traits()) ||
          (is_wanted(lane.traits()) && !is_paused(*lane.flow) && !lane.due.find(timer->job.order))) {
        due_us = timer->at_us;
        break;
      }
    }
    due_us = std::min(due_us, reserved_.first_end_us());
    for (Limit& limit : limits.all) {
      due_us = limit.next_opening_us(due_us, kMaxLookahead, [&](const JobTraits& job) {
        return (refusals_.any() || is_wanted(job)) && tree.pending_count(limit, job) > 0;
      });
    }
    return due_us;
  }

  // The first job of a lane that every rule allows, except for budgets.
  LaneJob first_eligible(Lane& lane) noexcept {
    if (lane.due.is_empty() || is_paused(*lane.flow)) return {};
    LaneJob job{&lane, lane.due.front().order};
    for (const Level level : {Level::kLane, Level::kFlow, Level::kKind}) job = admit(job, level);
    return job.lane == &lane ? job : LaneJob();
  }

  // Whether closed lanes, a pause or a rule other than a budget block every job of a flow.
  bool is_blocked(const Flow& flow) noexcept {
    if (flow.eligible.empty() || is_paused(flow)) return true;
    const auto& [order, lane] = *flow.eligible.begin();
    return admit(admit({lane, order}, Level::kFlow), Level::kKind).lane == nullptr;
  }

  bool is_paused(const Flow& flow) const noexcept {
    return pauses_->is_paused(flow.scope.data(), {flow.kind->name.data(), flow.kind->name.size()});
  }

  static JobKey key_of(const LaneJob& job) noexcept {
    JobKey key;
    std::memcpy(key.bytes, job.lane->flow->scope.data(), kScopeBytes);
    key.bytes[Row::kStateAt] = kPending;
    std::memcpy(key.bytes + JobKey::kOrderAt, job.order.bytes, JobKey::kOrderBytes);
    return key;
  }

 private:
  static constexpr int64_t kNever = INT64_MAX;
  static constexpr size_t kNewRowBytes = 4 << 20;
  static constexpr size_t kMaxRowBytes = 32 << 20;
  static constexpr size_t kScopeRowBytes = 4 << 10;
  static constexpr size_t kFlowRows = 10;       // cached for each of many scopes
  static constexpr size_t kMaxLaneRows = 2048;  // so that a blocked backlog cannot take all of kNewRowBytes
  static constexpr size_t kReadAheadRows = 64;
  static constexpr size_t kManyScopes = 256;
  static constexpr size_t kMissesPerSweep = 64 * 1024;
  static constexpr size_t kMaxLookahead = 1024;

  // A pending job that is not due, or that expires.
  struct TimedJob {
    JobOrder order;
    int64_t cost : kCostBits = 0;
    int64_t at_us = 0;  // of its Timer; kNever if it has none
    int64_t expires_at = 0;

    const JobOrder& key() const noexcept { return order; }
  };

  struct Timer {
    int64_t at_us = 0;
    LaneJob job;

    std::pair<int64_t, JobOrder> key() const noexcept { return {at_us, job.order}; }
  };

  struct RunningJob {
    Lane* lane;
    int64_t leased_at_us;  // -1 if unknown
    bool is_staged;        // its lease is not written yet, so it also counts as pending
  };

  struct IdHash {
    size_t operator()(const JobId& id) const noexcept { return big_endian(id.words[0]); }
  };

  struct Refresh {
    Scheduler* scheduler;

    void operator()(auto& node) const noexcept { scheduler->refresh(node); }
  };

  struct Index {
    std::unordered_map<JobId, RunningJob, IdHash> running;
    std::map<JobOrder, Lane*> retried;  // pending jobs that were leased before
    SortedList<TimedJob> timed;
    SortedList<Timer> timers;
    size_t row_bytes = 0;
    size_t misses = 0;  // of rows, while there was no room for more
  };

  static JobId id_of(const char* key) noexcept { return JobId(key + Row::kJobIdAt); }
  static ScopeKey scope_of(const LaneJob& job) noexcept { return ScopeKey(job.lane->flow->scope.data()); }

  // Caching rows.

  size_t max_row_bytes() const noexcept {
    return std::min(2 * kNewRowBytes + tree.scopes.size() * kScopeRowBytes, kMaxRowBytes);
  }

  bool should_cache_new_row(const Lane& lane) const noexcept {
    // A new job with none before it is probably leased soon, even if blocked backlogs have used up kNewRowBytes.
    const bool is_first = lane.flow->pending <= int64_t{kFlowRows} ||
                          (has_jobs && lane.pending == 1 && lane.flow->eligible.size() < kMaxLaneRows);
    if (is_first) return index_.row_bytes < max_row_bytes();
    return lane.pending <= kMaxLaneRows && index_.row_bytes < kNewRowBytes;
  }

  void drop_rows() noexcept {
    tree.for_each_flow(nullptr, KindFilter(), [](Flow& flow) {
      for (auto& [group, lane] : flow.lanes) {
        for (SortedList<DueEntry>::Position position; DueEntry* const due = lane.due.next(&position);) due->row = Row();
      }
    });
    index_.row_bytes = index_.misses = 0;
  }

  // Choosing jobs.

  LaneJob next_in_order(const char* scope, const KindFilter& kinds) noexcept {
    LaneJob best;
    const auto consider = [&](const Flow& flow) {
      const LaneJob job = candidate_of(flow);
      if (job.lane == nullptr || (scope != nullptr && scope_of(job) != ScopeKey(scope))) return;
      if (best.lane == nullptr || job.order < best.order) best = job;
    };
    if (scope != nullptr) {
      tree.for_each_flow(scope, kinds, consider);
      return best;
    }
    for (auto& [name, kind] : tree.kinds) {
      if (!kind.by_order.empty() && kinds.matches(name)) consider(*kind.by_order.begin()->second);
    }
    return best;
  }

  // Applies the limits that span scopes to the next job of a flow.
  LaneJob candidate_of(const Flow& flow) noexcept {
    if (refusals_.is_closed(*flow.kind)) return {};
    const LaneJob job = admit(flow.next, Level::kKind);
    return job.lane == nullptr || job.lane->refused || job.lane->flow->refused ? LaneJob() : job;
  }

  LaneJob next_in_turn(const KindFilter& kinds) noexcept {
    const FairTurns::Turn turn = turns.of(kinds);
    const bool is_over = turns.is_over(turn);
    const auto rank = [&](const LaneJob& job) {
      const ScopeKey scope = scope_of(job);
      return std::tuple(is_over ? scope <= turn.scope : scope < turn.scope, scope, job.order);
    };
    LaneJob best;
    for (auto& [name, kind] : tree.kinds) {
      if (kind.by_scope.empty() || !kinds.matches(name)) continue;
      auto flow = is_over ? kind.by_scope.upper_bound(turn.scope) : kind.by_scope.lower_bound(turn.scope);
      if (flow == kind.by_scope.end()) flow = kind.by_scope.begin();
      const LaneJob job = candidate_of(*flow->second);
      if (job.lane != nullptr && (best.lane == nullptr || rank(job) < rank(best))) best = job;
    }
    return best;
  }

  // Applies the limits of one level to a node whose best job so far is `first`. Returns that job, none, or another
  // job of the node that an ordered limit puts first.
  LaneJob admit(const LaneJob& first, Level level) noexcept {
    if (first.lane == nullptr) return {};
    for (Limit& limit : limits.all) {
      if (limit.level() != level || !limit.governs(first.lane->traits())) continue;
      const KeyUsage& usage = limit.usage_of(first.lane->traits());
      if (usage.room() <= 0) return {};
      if (usage.retried.empty()) continue;
      const LaneJob holder{index_.retried.find(*usage.retried.begin())->second, *usage.retried.begin()};
      const bool is_in_node = level == Level::kLane   ? holder.lane == first.lane
                              : level == Level::kFlow ? holder.lane->flow == first.lane->flow
                                                      : holder.lane->flow->kind == first.lane->flow->kind;
      return is_in_node && is_eligible(holder, level) ? holder : LaneJob();
    }
    return first;
  }

  // Whether a job is due and passes the checks up to `level`.
  bool is_eligible(const LaneJob& job, Level level) noexcept {
    if (!job.lane->due.find(job.order) || (level != Level::kLane && is_paused(*job.lane->flow))) return false;
    return std::ranges::all_of(limits.all, [&](Limit& limit) {
      if (limit.level() > level || !limit.governs(job.lane->traits())) return true;
      const KeyUsage& usage = limit.usage_of(job.lane->traits());
      return usage.room() > 0 && (usage.retried.empty() || *usage.retried.begin() == job.order);
    });
  }

  // Maintaining the tree.

  void refresh(Lane& lane) noexcept {
    const JobOrder* const first = lane.due.is_empty() ? nullptr : &lane.due.front().order;
    const LaneJob job = first == nullptr || lane.refused ? LaneJob() : admit({&lane, *first}, Level::kLane);
    relist(&lane.flow->eligible, &lane.place, &lane, job.lane ? &job.order : nullptr);
    relist(&lane.flow->heads, &lane.head, &lane, budgets.any() ? first : nullptr);
    refresh(*lane.flow);
  }

  void refresh(Flow& flow) noexcept {
    const bool is_active = !(flow.eligible.empty() && flow.heads.empty()) && !is_paused(flow);
    relist(&flow.kind->heads, &flow.head, &flow,
           is_active && !flow.heads.empty() ? &flow.heads.begin()->first : nullptr);
    LaneJob job;
    if (is_active && !flow.eligible.empty() && !flow.refused) {
      job = admit({flow.eligible.begin()->second, flow.eligible.begin()->first}, Level::kFlow);
      if (job.lane != nullptr && job.lane->refused) job = {};  // the holder of an ordered key
    }
    const LaneJob old = std::exchange(flow.next, job);
    Kind& kind = *flow.kind;
    if (is_fair_) {
      if (old.lane && !job.lane) kind.by_scope.erase(ScopeKey(flow.scope.data()));
      if (job.lane && !old.lane) kind.by_scope.emplace(ScopeKey(flow.scope.data()), &flow);
    } else if (old.lane != job.lane || old.order != job.order) {
      if (old.lane) kind.by_order.erase(old.order);
      if (job.lane) kind.by_order.emplace_hint(kind.by_order.end(), job.order, &flow);
    }
  }

  // Kinds need no refresh, because next() checks their limits.
  void refresh_key(const Limit& limit, const JobTraits& job) noexcept {
    if (!limit.is_within_scope()) return refusals_.wake_across_scopes();
    tree.for_each_node(limit, job, Refresh{this});
    refusals_.reopen(job, Refresh{this});
  }

  // Call when the first due job of a lane may have changed.
  void reopen(Lane& lane) noexcept {
    if (refusals_.any() && budgets.governs(lane.traits())) refusals_.reopen(lane.traits(), Refresh{this});
  }

  Lane& lane_of(const JobTraits& job) noexcept {
    return tree.lane_of({job.scope, job.kind, has_lanes_ ? job.group : std::string_view()});
  }

  // Refreshes a changed lane and deletes the nodes that have become empty.
  void settle(Lane& lane) noexcept {
    refresh(lane);
    if (lane.pending != 0 || lane.running != 0) return;
    refusals_.forget(lane);
    tree.erase(lane);
  }

  // Adding and removing jobs. The caller must refresh the lane afterwards.

  void add_pending(Lane& lane, const JobOrder& order, const record::RecordView& job, const Row& row) noexcept {
    count_pending(lane, 1);
    if (is_nil(job.waits_for)) {
      schedule({&lane, order}, job.not_before, job.expires_at, record::cost_of(job), row);
    } else {
      index_.timed.insert({order, 0, kNever, job.expires_at});
    }
    if (job.lease_generation == 0) return;
    index_.retried.emplace(order, &lane);
    count_retried(lane, order, true);
  }

  bool remove_pending(Lane& lane, const JobOrder& order) noexcept {
    if (!unschedule(lane, order)) return false;
    count_pending(lane, -1);
    if (index_.retried.contains(order)) {
      count_retried(lane, order, false);
      index_.retried.erase(order);
    }
    return true;
  }

  // `leased_at_us` is -1 for a lease that is already written.
  void add_running(Lane& lane, const char* key, int64_t leased_at_us) noexcept {
    const bool is_staged = leased_at_us >= 0;
    index_.running.emplace(id_of(key), RunningJob{&lane, leased_at_us, is_staged});
    if (is_staged) count_pending(lane, 1);
    count_running(lane, 1);
  }

  void schedule(const LaneJob& job, int64_t not_before, int64_t expires_at, int64_t cost, const Row& row) noexcept {
    if (0 <= expires_at && expires_at <= now_us_) return index_.timed.insert({job.order, 0, kNever, expires_at});
    if (not_before <= now_us_) {
      const bool is_oversized = cost > 1 && cost > budgets.max_cost(job.lane->traits());
      const bool is_cached = !is_oversized && !row.is_null() && should_cache_new_row(*job.lane);
      index_.row_bytes += is_cached ? row.bytes() : 0;
      job.lane->add({job.order, cost & kCostMask, not_before, is_cached ? row : Row()}, is_oversized);
    }
    const int64_t at_us = not_before > now_us_ ? not_before : expires_at;
    if (at_us < 0) return;
    index_.timed.insert({job.order, cost & kCostMask, at_us, expires_at});
    if (at_us != kNever) index_.timers.insert({at_us, job});
  }

  bool unschedule(Lane& lane, const JobOrder& order) noexcept {
    bool is_found = false;
    if (const DueEntry* const due = lane.due.find(order)) {
      index_.row_bytes -= due->row.is_null() ? 0 : due->row.bytes();
      lane.due.erase(order);
      is_found = true;
    } else if (lane.oversized.find(order)) {
      lane.oversized.erase(order);
      is_found = true;
    }
    if (const TimedJob* const timed = index_.timed.find(order)) {
      if (timed->at_us != kNever) index_.timers.erase(std::pair(timed->at_us, order));
      index_.timed.erase(order);
      is_found = true;
    }
    return is_found;
  }

  // Moves jobs into and out of the lane's oversized list, after a budget has changed. Returns whether any moved.
  bool sort_oversized(Lane& lane) noexcept {
    return lane.sort_oversized(budgets.max_cost(lane.traits()),
                               [&](const Row& row) { index_.row_bytes -= row.bytes(); });
  }

  // Counting.

  static void count_pending(Lane& lane, int change) noexcept {
    lane.pending += static_cast<uint32_t>(change);
    lane.flow->pending += change;
    lane.flow->kind->pending += change;
  }

  void count_running(Lane& lane, int64_t change) noexcept {
    lane.running += static_cast<uint32_t>(change);
    change_usage(lane, change < 0, [&](const Limit&, KeyUsage& usage) {
      const bool was_full = usage.is_at_running();
      usage.running += change;
      return was_full != usage.is_at_running();
    });
  }

  void count_retried(Lane& lane, const JobOrder& order, bool is_added) noexcept {
    change_usage(lane, true, [&](const Limit& limit, KeyUsage& usage) {
      if (!limit.is_ordered) return false;
      const bool is_changed = is_added ? usage.retried.insert(order).second : usage.retried.erase(order) > 0;
      // No room is kept for a job that waits for a holder, in whichever lane of the key it is.
      if (limit.by != Limit::By::kGroup) {
        refusals_.reopen_all(limit.is_within_scope() ? lane.flow->scope.data() : nullptr, Refresh{this});
      }
      return is_changed;
    });
  }

  // Applies `change` to each key of a lane. It returns whether the key's eligible jobs may now differ.
  void change_usage(Lane& lane, bool may_unblock, auto change) noexcept {
    const JobTraits traits = lane.traits();
    for (Limit& limit : limits.all) {
      if (!limit.governs(traits)) continue;
      auto& [key, usage] = limit.use(limit.key_of(traits));
      const bool affects_jobs = change(limit, usage);
      if (usage.is_unused()) limit.keys.erase(limit.keys.find(key));
      if (!affects_jobs) continue;
      refresh_key(limit, traits);
      if (may_unblock && tree.pending_count(limit, traits) > 0) {
        waiters_->wake_scope(limit.is_within_scope() ? traits.scope.data() : nullptr);
      }
    }
  }

  // Derives the usage of every limit, except for its windows, from the index.
  void recount() noexcept {
    for (Limit& limit : limits.all) limit.forget_jobs();
    budgets.configure();
    refusals_.clear();
    for (const auto& [order, lane] : index_.retried) count_retried(*lane, order, true);
    tree.for_each_flow(nullptr, KindFilter(), [&](Flow& flow) {
      for (auto& [group, lane] : flow.lanes) {
        sort_oversized(lane);
        if (lane.running != 0) count_running(lane, std::exchange(lane.running, 0));
        refresh(lane);
      }
    });
  }

  const Pauses* pauses_;
  Waiters* waiters_;
  Refusals refusals_;
  Index index_;
  ReservedSlots reserved_;  // each counts in the `running` of its lane
  int64_t now_us_ = 0;
  std::atomic<bool> may_be_active_{true};
  bool is_active_ = false;
  bool is_fair_ = false;
  bool has_lanes_ = false;  // without a limit by group, each flow has a single lane
};

}  // namespace telha
