// Enforces `waiting` limits on the new jobs of one call.
//
// While such a limit exists, calls stage their new jobs one at a time, so that a batch that is later rejected cannot
// cause another to fail. A staged call reserves room for its jobs until the scheduler counts them, which lets commits
// overlap and share an fsync.
#pragma once

#include <algorithm>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>

#include "cache/backlog_reservations.hpp"
#include "record/record.hpp"
#include "store/scheduling.hpp"
#include "store/store.hpp"

namespace telha {

// After begin(), the other methods may be called only if is_active(). Only release() is called under the store mutex.
class Admission {
 public:
  static bool may_be_needed(Store* store) noexcept { return store->scheduler.may_be_active(); }

  // Becomes active if a `waiting` limit exists. Call before taking any key or job lock.
  [[gnu::noinline]] Status begin(Store* store) noexcept {
    std::unique_lock lock(store->mutex);
    Status status = load_scheduler(store);
    const auto bounds_backlog = [](const Limit& limit) { return limit.waiting >= 0; };
    if (!status.ok() || std::ranges::none_of(store->scheduler.limits.all, bounds_backlog)) return status;
    lock.unlock();
    call_.reset(new Call{store, std::unique_lock(store->backlog.staging_mutex), {}});
    return status;
  }

  bool is_active() const noexcept { return call_ != nullptr; }

  // Counts a new job, or returns kBacklogFull for the first limit by name that has no room for it.
  [[gnu::noinline]] Status admit(const char* scope, const Bytes& kind, const Bytes& group,
                                 const Bytes& headers) noexcept {
    Store* const store = call_->store;
    const JobTraits job = traits(scope, kind, group);
    std::unique_lock lock(store->mutex);
    if (Status status = load_scheduler(store); !status.ok()) return status;
    for (Limit& limit : store->scheduler.limits.all) {
      if (limit.waiting < 0 || !limit.matches(job)) continue;
      const std::string key = key_of(limit, job);
      const int64_t uncommitted = store->backlog.count(key) + call_->deltas[key];
      const int64_t waiting = limit.bounds_of(limit.key_of(job)).waiting;
      if (store->scheduler.tree.pending_count(limit, job) + uncommitted >= waiting && !is_admitted(headers)) {
        return Status::backlog_full(limit.name, static_cast<uint64_t>(waiting));
      }
    }
    add(job, 1);
    return {};
  }

  // Counts a row that the call writes (+1) or replaces (-1), if it is pending.
  [[gnu::noinline]] void count(const Row& row, int change) noexcept {
    constexpr char kPending = 0;
    record::RecordView job;
    const char* reason = nullptr;
    if (row.key()[Row::kStateAt] != kPending) return;
    if (record::decode(row.value().data, row.value().size, &job, &reason) != record::kOk) return;
    std::unique_lock lock(call_->store->mutex);
    add(traits(row.key(), job.kind, job.group), change);
  }

  // Reserves room if the call is about to commit, and lets the next call stage its jobs.
  [[gnu::noinline]] void end_staging(bool will_commit) noexcept {
    if (!will_commit) call_->deltas.clear();
    std::unique_lock lock(call_->store->mutex);
    call_->store->backlog.reserve(call_->deltas);
    call_->staging_lock.unlock();
  }

  // Call in the critical section that reports the new jobs to the scheduler.
  [[gnu::noinline]] void release() noexcept { call_->store->backlog.release(call_->deltas); }

 private:
  struct Call {
    Store* store;
    std::unique_lock<std::mutex> staging_lock;
    BacklogDeltas deltas;
  };

  // Whether a job has ADMITTED_HEADER of telha_queue/config.py, which exempts it from the bound.
  static bool is_admitted(const Bytes& headers) noexcept {
    msgpack::Reader in(headers.data, headers.size);
    uint32_t count = 0;
    Bytes name, value;
    if (headers.size == 0 || !in.array(&count)) return false;
    for (uint32_t i = 0; i < count && in.text(&name) && in.text(&value); i += 2) {
      if (std::string_view(name.data, name.size) == "telha-admitted") return true;
    }
    return false;
  }

  static JobTraits traits(const char* scope, const Bytes& kind, const Bytes& group) noexcept {
    return {{scope, kScopeBytes}, {kind.data, kind.size}, {group.data, group.size}};
  }

  static std::string key_of(Limit& limit, const JobTraits& job) noexcept {
    return (limit.name + '\0').append(limit.key_of(job));
  }

  void add(const JobTraits& job, int change) noexcept {
    for (Limit& limit : call_->store->scheduler.limits.all) {
      if (limit.waiting >= 0 && limit.matches(job)) call_->deltas[key_of(limit, job)] += change;
    }
  }

  std::unique_ptr<Call> call_;
};

}  // namespace telha
