// Chooses the next job under limits and fairness. It replaces the ready windows while either is in use.
//
// Every pending and leased job is indexed in a tree of three levels: a Kind has a Flow per scope, which has a Lane per
// group. The jobs of a lane are subject to the same limits. Each limit is checked at the highest level whose nodes lie
// within one of its keys, and each node lists only the children that have an eligible job. Filling or freeing a key
// therefore updates one node per kind, however many jobs, groups or scopes it affects.
//
// update() is idempotent, so the scan that loads the index may overlap writes. As in a ready window, a cached row is
// current unless the job is locked. Requires the store mutex.
#pragma once

#include <atomic>
#include <condition_variable>
#include <map>
#include <tuple>

#include "cache/fair_turns.hpp"
#include "cache/limits.hpp"
#include "cache/pauses.hpp"
#include "cache/reserved_slots.hpp"
#include "cache/sorted_list.hpp"
#include "cache/waiters.hpp"
#include "record/job_id.hpp"

namespace telha {

class Scheduler {
 public:
  static constexpr uint8_t kPending = 0;

  struct Lane;
  struct Flow;

  struct Job {
    Lane* lane = nullptr;  // null: no job
    JobOrder order;
  };

  struct DueJob {
    JobOrder order;
    Row row;  // null if not cached

    const JobOrder& key() const noexcept { return order; }
  };

  struct Kind {
    std::string_view name;
    int64_t pending = 0;
    size_t flows = 0;
    std::map<JobOrder, Flow*> by_order;  // flows with an eligible job, in priority mode
    std::map<ScopeKey, Flow*> by_scope;  // the same in fair mode
  };

  struct Lane {
    Flow* flow = nullptr;
    const std::string* group = nullptr;
    uint32_t pending = 0;
    uint32_t running = 0;
    SortedList<DueJob> due;
    std::map<JobOrder, Lane*>::iterator place;  // in flow->eligible, or its end

    JobTraits traits() const noexcept { return {flow->scope, flow->kind->name, *group}; }
  };

  struct Flow {
    Kind* kind = nullptr;
    std::string_view scope;
    int64_t pending = 0;
    Job next;
    std::map<JobOrder, Lane*> eligible;
    TextMap<Lane> lanes;
  };

  using Flows = std::map<std::string, Flow, std::less<>>;  // of one scope, by kind

  Limits limits;
  FairTurns turns;

  // Loading, which store/scheduling.hpp performs.
  bool has_settings = false;  // limits, starts, reserved slots and weights
  bool has_jobs = false;
  std::string scan_position;
  uint64_t stale_before = 0;  // a job whose enqueue began at a lower cache_version may have changed since

  // Limits change only while no lease is between choosing its jobs and reporting them.
  size_t leases_in_flight = 0;
  bool is_changing = false;
  std::condition_variable changed;

  Scheduler(const Pauses* pauses, Waiters* waiters) noexcept : pauses_(pauses), waiters_(waiters) {}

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
      has_jobs = false;
      scan_position.clear();
      for (const auto& [lease, slot] : reserved_.by_lease()) ++lane_of(slot.traits()).running;
    }
    recount();
  }

  void apply_pauses() noexcept {
    for_each_flow(nullptr, KindFilter(), [&](Flow& flow) { refresh(flow); });
  }

  bool is_running(const char* key) const noexcept { return index_.running.contains(id_of(key)); }

  // Call when the row of the next job is not cached. Returns how many rows of its scope to offer to cache_row().
  size_t rows_to_read() noexcept {
    if (index_.row_bytes < max_row_bytes()) return index_.scopes.size() > kManyScopes ? kFlowRows : kReadAheadRows;
    if (++index_.misses == kMissesPerSweep) drop_rows();  // they belong to jobs that are not being leased
    return 0;
  }

  // Caches a stored row. Returns false if the job is not due or has a row, or if there is no room.
  bool cache_row(Lane* likely, const char* key, const Bytes& value) noexcept {
    const JobOrder order(key + JobKey::kOrderAt);
    DueJob* due = likely->due.find(order);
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
    bool is_known = running != index_.running.end();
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
    if (job.state == record::kLeased) add_running(lane, key, false);
    settle(lane);
    return is_known;
  }

  // Takes the slots of a job that next() returned, and calls `save(row key, value)` for each start to be stored.
  void start(const Job& job, int64_t now_us, uint64_t nonce, auto save) noexcept {
    remove_pending(*job.lane, job.order);
    add_running(*job.lane, key_of(job).bytes, true);
    const JobTraits traits = job.lane->traits();
    for (Limit& limit : limits.all) {
      if (!limit.has_rate() || !limit.governs(traits)) continue;
      limit.add_start(limit.key_of(traits), now_us, nonce);
      save(limit.start_row(now_us, nonce), limit.key_of(traits));
      if (limit.is_at_rate(limit.usage_of(traits))) refresh_key(limit, traits);
    }
    refresh(*job.lane);
  }

  // Reports that a lease is written, which frees the job's place in backlogs. Returns false if it is not indexed.
  bool confirm_lease(const char* key) noexcept {
    const auto running = index_.running.find(id_of(key));
    if (running == index_.running.end()) return false;
    if (std::exchange(running->second.is_staged, false)) count_pending(*running->second.lane, -1);
    return true;
  }

  bool may_have_reserved_slots() const noexcept { return !has_settings || !reserved_.by_lease().empty(); }

  // Counts a cancelled lease as running until its slot's time is over, if a `running` limit applies to it.
  void reserve_slot(const std::string& lease, const ReservedSlots::Slot& slot) noexcept {
    const JobTraits job = slot.traits();
    const auto applies = [&](const Limit& limit) { return limit.running >= 0 && limit.governs(job); };
    if (std::ranges::none_of(limits.all, applies)) return limits.obsolete_rows.push_back(lease);
    if (!reserved_.add(lease, slot)) return;
    count_running(lane_of(job), 1);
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
  void drop(const Job& job) noexcept {
    remove_pending(*job.lane, job.order);
    settle(*job.lane);
  }

  // Applies the delays, expiries, reservations and rate windows that have ended. `now_us` must never decrease.
  void advance(int64_t now_us) noexcept {
    now_us_ = now_us;
    while (const std::string* const lease = reserved_.expired(now_us))
      free_slot(limits.obsolete_rows.emplace_back(*lease));
    while (!index_.timers.is_empty() && index_.timers.front().at_us <= now_us) {
      const Job job = index_.timers.front().job;
      const int64_t expires_at = index_.timed.find(job.order)->expires_at;
      unschedule(*job.lane, job.order);
      schedule(job, -1, expires_at, Row());
      refresh(*job.lane);
    }
    for (Limit& limit : limits.all) {
      while (!limit.starts.empty() && limit.starts.front().at_us <= now_us - limit.rate_us) end_first_start(limit);
    }
  }

  // Returns the job to lease next from a scope (null: all).
  Job next(const char* scope, const KindFilter& kinds) noexcept {
    if (scope == nullptr && is_fair_) return next_in_turn(kinds);
    Job best;
    const auto consider = [&](const Job& job) {
      if (job.lane == nullptr || (scope != nullptr && scope_of(job) != ScopeKey(scope))) return;
      if (best.lane == nullptr || job.order < best.order) best = job;
    };
    if (scope != nullptr) {
      for_each_flow(scope, kinds, [&](Flow& flow) { consider(admit(flow.next, Level::kKind)); });
      return best;
    }
    for (auto& [name, kind] : index_.kinds) {
      if (kind.by_order.empty() || !kinds.matches(name)) continue;
      consider(admit(kind.by_order.begin()->second->next, Level::kKind));
    }
    return best;
  }

  // A time before which no matching job becomes eligible without a wake-up, or INT64_MAX.
  int64_t next_due_us(const char* scope, const KindFilter& kinds) noexcept {
    if (next(scope, kinds).lane != nullptr) return 0;
    const auto is_wanted = [&](const JobTraits& job) {
      return (scope == nullptr || job.scope.empty() || ScopeKey(scope) == ScopeKey(job.scope.data())) &&
             (job.kind.empty() || kinds.matches(job.kind));
    };
    int64_t due_us = kNever;
    SortedList<Timer>::Position position;
    for (size_t seen = 0; const Timer* timer = index_.timers.next(&position); ++seen) {
      Lane& lane = *timer->job.lane;
      if (seen == kMaxLookahead ||
          (is_wanted(lane.traits()) && !is_paused(*lane.flow) && !lane.due.find(timer->job.order))) {
        due_us = timer->at_us;
        break;
      }
    }
    due_us = std::min(due_us, reserved_.first_end_us());
    for (Limit& limit : limits.all) {
      for (size_t i = 0; i < limit.starts.size() && limit.end_of(limit.starts[i]) < due_us; ++i) {
        const auto& [key, usage] = *limit.starts[i].key;
        const JobTraits traits = limit.traits_of(key);
        if (i == kMaxLookahead || (limit.is_at_rate(usage) && is_wanted(traits) && pending_count(limit, traits) > 0)) {
          due_us = limit.end_of(limit.starts[i]);
        }
      }
    }
    return due_us;
  }

  // The number of pending jobs that share a key of `limit` with `job`.
  int64_t pending_count(const Limit& limit, const JobTraits& job) noexcept {
    int64_t count = 0;
    if (limit.is_within_scope()) {
      for_each_node(limit, job, [&](const auto& node) { count += node.pending; });
    } else {
      for (const auto& [name, kind] : index_.kinds) count += shares_key(limit, job, name) ? kind.pending : 0;
    }
    return count;
  }

  // The first job of a lane that every limit allows.
  Job first_eligible(Lane& lane) noexcept {
    if (lane.due.is_empty() || is_paused(*lane.flow)) return {};
    Job job{&lane, lane.due.front().order};
    for (const Level level : {Level::kLane, Level::kFlow, Level::kKind}) job = admit(job, level);
    return job.lane == &lane ? job : Job();
  }

  void for_each_flow(const char* scope, const KindFilter& kinds, auto visit) noexcept {
    auto& scopes = index_.scopes;
    auto found = scope ? scopes.find(std::string_view(scope, kScopeBytes)) : scopes.begin();
    for (; found != scopes.end(); found = scope ? scopes.end() : std::next(found)) {
      for (auto& [kind, flow] : found->second) {
        if (kinds.matches(kind)) visit(flow);
      }
    }
  }

  static JobKey key_of(const Job& job) noexcept {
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

  enum class Level { kLane, kFlow, kKind };

  // A pending job that is not due, or that expires.
  struct TimedJob {
    JobOrder order;
    int64_t at_us = 0;  // of its Timer; kNever if it has none
    int64_t expires_at = 0;

    const JobOrder& key() const noexcept { return order; }
  };

  struct Timer {
    int64_t at_us = 0;
    Job job;

    std::pair<int64_t, JobOrder> key() const noexcept { return {at_us, job.order}; }
  };

  struct RunningJob {
    Lane* lane;
    bool is_staged;  // its lease is not written yet, so it also counts as pending
  };

  struct IdHash {
    size_t operator()(const JobId& id) const noexcept { return big_endian(id.words[0]); }
  };

  struct Index {
    TextMap<Kind> kinds;
    TextMap<Flows> scopes;
    std::unordered_map<JobId, RunningJob, IdHash> running;
    std::map<JobOrder, Lane*> retried;  // pending jobs that were leased before
    SortedList<TimedJob> timed;
    SortedList<Timer> timers;
    size_t row_bytes = 0;
    size_t misses = 0;  // of rows, while there was no room for more
  };

  static JobId id_of(const char* key) noexcept { return JobId(key + Row::kJobIdAt); }
  static ScopeKey scope_of(const Job& job) noexcept { return ScopeKey(job.lane->flow->scope.data()); }
  static Level level_of(const Limit& limit) noexcept {
    return limit.by == Limit::By::kGroup ? Level::kLane : limit.is_within_scope() ? Level::kFlow : Level::kKind;
  }
  static bool shares_key(const Limit& limit, const JobTraits& job, std::string_view kind) noexcept {
    return limit.by == Limit::By::kKind ? kind == job.kind : limit.matches_kind(kind);
  }
  bool is_paused(const Flow& flow) const noexcept {
    return pauses_->is_paused(flow.scope.data(), {flow.kind->name.data(), flow.kind->name.size()});
  }

  // Caching rows.

  size_t max_row_bytes() const noexcept {
    return std::min(2 * kNewRowBytes + index_.scopes.size() * kScopeRowBytes, kMaxRowBytes);
  }

  bool should_cache_new_row(const Lane& lane) const noexcept {
    // A new job with none before it is probably leased soon, even if blocked backlogs have used up kNewRowBytes.
    const bool is_first = lane.flow->pending <= int64_t{kFlowRows} ||
                          (has_jobs && lane.pending == 1 && lane.flow->eligible.size() < kMaxLaneRows);
    if (is_first) return index_.row_bytes < max_row_bytes();
    return lane.pending <= kMaxLaneRows && index_.row_bytes < kNewRowBytes;
  }

  void drop_rows() noexcept {
    for_each_flow(nullptr, KindFilter(), [](Flow& flow) {
      for (auto& [group, lane] : flow.lanes) {
        for (SortedList<DueJob>::Position position; DueJob* const due = lane.due.next(&position);) due->row = Row();
      }
    });
    index_.row_bytes = index_.misses = 0;
  }

  // Choosing jobs.

  Job next_in_turn(const KindFilter& kinds) noexcept {
    const FairTurns::Turn turn = turns.of(kinds);
    const bool is_over = turns.is_over(turn);
    const auto rank = [&](const Job& job) {
      const ScopeKey scope = scope_of(job);
      return std::tuple(is_over ? scope <= turn.scope : scope < turn.scope, scope, job.order);
    };
    Job best;
    for (auto& [name, kind] : index_.kinds) {
      if (kind.by_scope.empty() || !kinds.matches(name)) continue;
      auto flow = is_over ? kind.by_scope.upper_bound(turn.scope) : kind.by_scope.lower_bound(turn.scope);
      if (flow == kind.by_scope.end()) flow = kind.by_scope.begin();
      const Job job = admit(flow->second->next, Level::kKind);
      if (job.lane != nullptr && (best.lane == nullptr || rank(job) < rank(best))) best = job;
    }
    return best;
  }

  // Applies the limits of one level to a node whose best job so far is `first`. Returns that job, none, or another
  // job of the node that an ordered limit puts first.
  Job admit(const Job& first, Level level) noexcept {
    if (first.lane == nullptr) return {};
    for (Limit& limit : limits.all) {
      if (level_of(limit) != level || !limit.governs(first.lane->traits())) continue;
      const KeyUsage& usage = limit.usage_of(first.lane->traits());
      if (limit.room(usage) <= 0) return {};
      if (usage.retried.empty()) continue;
      const Job holder{index_.retried.find(*usage.retried.begin())->second, *usage.retried.begin()};
      const bool is_in_node = level == Level::kLane   ? holder.lane == first.lane
                              : level == Level::kFlow ? holder.lane->flow == first.lane->flow
                                                      : holder.lane->flow->kind == first.lane->flow->kind;
      return is_in_node && is_eligible(holder, level) ? holder : Job();
    }
    return first;
  }

  // Whether a job is due and passes the checks up to `level`.
  bool is_eligible(const Job& job, Level level) noexcept {
    if (!job.lane->due.find(job.order) || (level != Level::kLane && is_paused(*job.lane->flow))) return false;
    return std::ranges::all_of(limits.all, [&](Limit& limit) {
      if (level_of(limit) > level || !limit.governs(job.lane->traits())) return true;
      const KeyUsage& usage = limit.usage_of(job.lane->traits());
      return limit.room(usage) > 0 && (usage.retried.empty() || *usage.retried.begin() == job.order);
    });
  }

  // Maintaining the tree.

  void refresh(Lane& lane) noexcept {
    const Job job = lane.due.is_empty() ? Job() : admit({&lane, lane.due.front().order}, Level::kLane);
    auto& eligible = lane.flow->eligible;
    const bool is_listed = lane.place != eligible.end();
    if (!is_listed || job.lane == nullptr || lane.place->first != job.order) {
      if (is_listed) eligible.erase(lane.place);
      lane.place = job.lane ? eligible.emplace_hint(eligible.end(), job.order, &lane) : eligible.end();
    }
    refresh(*lane.flow);
  }

  void refresh(Flow& flow) noexcept {
    Job job;
    if (!flow.eligible.empty() && !is_paused(flow)) {
      job = admit({flow.eligible.begin()->second, flow.eligible.begin()->first}, Level::kFlow);
    }
    const Job old = std::exchange(flow.next, job);
    Kind& kind = *flow.kind;
    if (is_fair_) {
      if (old.lane && !job.lane) kind.by_scope.erase(ScopeKey(flow.scope.data()));
      if (job.lane && !old.lane) kind.by_scope.emplace(ScopeKey(flow.scope.data()), &flow);
    } else if (old.lane != job.lane || old.order != job.order) {
      if (old.lane) kind.by_order.erase(old.order);
      if (job.lane) kind.by_order.emplace_hint(kind.by_order.end(), job.order, &flow);
    }
  }

  // Visits the lanes or flows that make up the key of `job`. Requires limit.is_within_scope().
  void for_each_node(const Limit& limit, const JobTraits& job, auto visit) noexcept {
    for_each_flow(job.scope.data(), KindFilter(), [&](Flow& flow) {
      if (!shares_key(limit, job, flow.kind->name)) return;
      if (limit.by != Limit::By::kGroup) return visit(flow);
      if (const auto lane = flow.lanes.find(job.group); lane != flow.lanes.end()) visit(lane->second);
    });
  }

  // Kinds need no refresh, because next() checks their limits.
  void refresh_key(const Limit& limit, const JobTraits& job) noexcept {
    if (limit.is_within_scope()) for_each_node(limit, job, [&](auto& node) { refresh(node); });
  }

  Lane& lane_of(const JobTraits& job) noexcept {
    auto& [scope, flows] = entry_of(index_.scopes, job.scope);
    Flow& flow = entry_of(flows, job.kind).second;
    if (flow.kind == nullptr) {
      auto& [name, kind] = entry_of(index_.kinds, job.kind);
      kind.name = name;
      ++kind.flows;
      flow.kind = &kind;
      flow.scope = scope;
    }
    auto& [group, lane] = entry_of(flow.lanes, has_lanes_ ? job.group : std::string_view());
    if (lane.flow == nullptr) lane = {&flow, &group, 0, 0, {}, flow.eligible.end()};
    return lane;
  }

  // Refreshes a changed lane and deletes the nodes that have become empty.
  void settle(Lane& lane) noexcept {
    refresh(lane);
    if (lane.pending != 0 || lane.running != 0) return;
    Flow& flow = *lane.flow;
    flow.lanes.erase(flow.lanes.find(*lane.group));
    if (!flow.lanes.empty()) return;
    Kind& kind = *flow.kind;
    const auto scope = index_.scopes.find(flow.scope);
    scope->second.erase(scope->second.find(kind.name));
    if (scope->second.empty()) index_.scopes.erase(scope);
    if (--kind.flows == 0) index_.kinds.erase(index_.kinds.find(kind.name));
  }

  // Adding and removing jobs. The caller must refresh the lane afterwards.

  void add_pending(Lane& lane, const JobOrder& order, const record::RecordView& job, const Row& row) noexcept {
    count_pending(lane, 1);
    if (is_nil(job.waits_for)) {
      schedule({&lane, order}, job.not_before, job.expires_at, row);
    } else {
      index_.timed.insert({order, kNever, job.expires_at});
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

  void add_running(Lane& lane, const char* key, bool is_staged) noexcept {
    index_.running.emplace(id_of(key), RunningJob{&lane, is_staged});
    if (is_staged) count_pending(lane, 1);
    count_running(lane, 1);
  }

  void schedule(const Job& job, int64_t not_before, int64_t expires_at, const Row& row) noexcept {
    if (0 <= expires_at && expires_at <= now_us_) return index_.timed.insert({job.order, kNever, expires_at});
    if (not_before <= now_us_) {
      const bool is_cached = !row.is_null() && should_cache_new_row(*job.lane);
      index_.row_bytes += is_cached ? row.bytes() : 0;
      job.lane->due.insert({job.order, is_cached ? row : Row()});
    }
    const int64_t at_us = not_before > now_us_ ? not_before : expires_at;
    if (at_us < 0) return;
    index_.timed.insert({job.order, at_us, expires_at});
    if (at_us != kNever) index_.timers.insert({at_us, job});
  }

  bool unschedule(Lane& lane, const JobOrder& order) noexcept {
    bool is_found = false;
    if (const DueJob* const due = lane.due.find(order)) {
      index_.row_bytes -= due->row.is_null() ? 0 : due->row.bytes();
      lane.due.erase(order);
      is_found = true;
    }
    if (const TimedJob* const timed = index_.timed.find(order)) {
      if (timed->at_us != kNever) index_.timers.erase(std::pair(timed->at_us, order));
      index_.timed.erase(order);
      is_found = true;
    }
    return is_found;
  }

  // Counting.

  static void count_pending(Lane& lane, int change) noexcept {
    lane.pending += static_cast<uint32_t>(change);
    lane.flow->pending += change;
    lane.flow->kind->pending += change;
  }

  void count_running(Lane& lane, int64_t change) noexcept {
    lane.running += static_cast<uint32_t>(change);
    change_usage(lane, change < 0, [&](const Limit& limit, KeyUsage& usage) {
      const bool was_full = limit.is_at_running(usage);
      usage.running += change;
      return was_full != limit.is_at_running(usage);
    });
  }

  void count_retried(Lane& lane, const JobOrder& order, bool is_added) noexcept {
    change_usage(lane, true, [&](const Limit& limit, KeyUsage& usage) {
      return limit.is_ordered && (is_added ? usage.retried.insert(order).second : usage.retried.erase(order) > 0);
    });
  }

  // Applies `change` to each key of a lane. It returns whether the key's eligible jobs may now differ.
  void change_usage(Lane& lane, bool may_unblock, auto change) noexcept {
    const JobTraits traits = lane.traits();
    for (Limit& limit : limits.all) {
      if (!limit.governs(traits)) continue;
      auto& [key, usage] = entry_of(limit.keys, limit.key_of(traits));
      const bool affects_jobs = change(limit, usage);
      if (usage.is_unused()) limit.keys.erase(limit.keys.find(key));
      if (!affects_jobs) continue;
      refresh_key(limit, traits);
      if (may_unblock && pending_count(limit, traits) > 0) {
        waiters_->wake_scope(limit.is_within_scope() ? traits.scope.data() : nullptr);
      }
    }
  }

  void end_first_start(Limit& limit) noexcept {
    const Limit::Start start = limit.starts.front();
    limit.starts.pop_front();
    limits.obsolete_rows.push_back(limit.start_row(start.at_us, start.nonce));
    auto& [key, usage] = *start.key;
    if (usage.starts-- == limit.rate_count) refresh_key(limit, limit.traits_of(key));
    if (usage.is_unused()) limit.keys.erase(limit.keys.find(key));
  }

  // Derives the usage of every limit, except for starts, from the index.
  void recount() noexcept {
    for (Limit& limit : limits.all) {
      for (auto& [key, usage] : limit.keys) usage = {0, usage.starts, {}};
      std::erase_if(limit.keys, [](const auto& entry) { return entry.second.is_unused(); });
    }
    for (const auto& [order, lane] : index_.retried) count_retried(*lane, order, true);
    for_each_flow(nullptr, KindFilter(), [&](Flow& flow) {
      for (auto& [group, lane] : flow.lanes) {
        if (lane.running != 0) count_running(lane, std::exchange(lane.running, 0));
        refresh(lane);
      }
    });
  }

  const Pauses* pauses_;
  Waiters* waiters_;
  Index index_;
  ReservedSlots reserved_;  // each counts in the `running` of its lane
  int64_t now_us_ = 0;
  std::atomic<bool> may_be_active_{true};
  bool is_active_ = false;
  bool is_fair_ = false;
  bool has_lanes_ = false;  // without a limit by group, each flow has a single lane
};

}  // namespace telha
