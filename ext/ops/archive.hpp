// State of the retention scans, which look for finished jobs that are old enough to archive or purge.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <limits>
#include <string>

#include "cache/limit_rule.hpp"
#include "ops/enqueue_throttle.hpp"
#include "record/job_id.hpp"
#include "record/record.hpp"
#include "record/row.hpp"

namespace telha {

constexpr int64_t kNever = std::numeric_limits<int64_t>::max();

// Adds a duration to a timestamp, saturating at kNever.
inline int64_t add_saturating(int64_t at_us, int64_t duration_us) noexcept {
  return at_us > kNever - duration_us ? kNever : at_us + duration_us;
}

// Returns the time of a periodic task's tick as text, or nil for any other job.
inline Bytes tick_header_of(const record::RecordView& job) noexcept {
  msgpack::Reader headers(job.headers);
  uint32_t count = 0;
  if (is_nil(job.headers) || !headers.array(&count)) return {};
  for (Bytes name, value; count >= 2 && headers.text(&name) && headers.text(&value); count -= 2) {
    if (view_of(name) == "telha-tick") return value;
  }
  return {};
}

// Whether purge_completed_after_secs applies to a job. Must match `may_purge_sooner` in engines/rules/retention.py.
inline bool may_purge_sooner(const record::RecordView& job) noexcept {
  return job.state == record::kCompleted && !is_control_kind(job.kind) && is_nil(tick_header_of(job));
}

// Whether a job's unique key is the one that identifies its tick. Must match `is_tick_key` in telha_queue/ticks.py.
inline bool has_tick_key(const record::RecordView& job) noexcept {
  const Bytes tick = tick_header_of(job);
  return !is_nil(tick) && view_of(job.unique_key).starts_with("tick " + std::string(view_of(tick)) + " of ");
}

// What retention has read of dependents for one batch. A join's record lists all its dependencies, so reading it for
// each of them would take quadratic time.
struct KnownDependents {
  bool may_exist = true;  // false if the store has no links
  IdSet keeping;          // those that keep their completed dependencies
  IdSet indifferent;      // those that do not
};

// An incremental scan of the finished jobs in one column family. A round covers them all and may take several passes.
// The next round starts at the earliest time at which any job can be due. Only notify_due() is thread-safe.
class RetentionScan {
 public:
  std::string resume_key;  // where the round continues; empty between rounds

  int64_t next_round_us() const noexcept { return std::min(idle_until_us_, notified_due_us_.load()); }

  // Returns true if a round is in progress, or if one is due, in which case it is started.
  bool begin_if_due(int64_t now_us) noexcept {
    if (!resume_key.empty()) return true;
    if (now_us < next_round_us()) return false;
    notified_due_us_.store(kNever);
    next_due_us_ = kNever;
    started_us_ = now_us;
    return true;
  }

  // Records a scanned job that is not due yet.
  void observe_due(int64_t due_us) noexcept { next_due_us_ = std::min(next_due_us_, due_us); }

  // Call after committing a job into this column family from outside the scan.
  void notify_due(int64_t due_us) noexcept {
    int64_t current_us = notified_due_us_.load();
    while (due_us < current_us && !notified_due_us_.compare_exchange_weak(current_us, due_us)) {
    }
  }

  // Ends the round. A job that finished during the round is due no earlier than `age_us` after the round started. Pass
  // kNever if new jobs are reported through notify_due() instead.
  void end(int64_t age_us) noexcept {
    resume_key.clear();
    idle_until_us_ = std::min(next_due_us_, add_saturating(started_us_, age_us));
  }

  // Restarts the scan after an error or a change of settings, because jobs that were already scanned may still be due.
  void reset() noexcept {
    resume_key.clear();
    idle_until_us_ = 0;
  }

 private:
  int64_t started_us_ = 0;
  int64_t next_due_us_ = kNever;
  int64_t idle_until_us_ = 0;
  std::atomic<int64_t> notified_due_us_{kNever};
};

struct Retention {
  RetentionScan live;
  RetentionScan archived;
  EnqueueThrottle throttle;

  // Requires the reaper mutex.
  void end_pass(int64_t now_us) noexcept {
    idle_us_.store(std::max(live.next_round_us(), now_us) - now_us);
    throttle.suspend();
    is_behind_.store(!live.resume_key.empty() || !archived.resume_key.empty());
  }

  // Whether the last pass reached its limits before the end of a round. Thread-safe.
  bool is_behind() const noexcept { return is_behind_.load(); }

  // The time from the last pass until a live job can be due; 0 if one already is, or if retention is off. Thread-safe.
  double idle_secs() const noexcept { return static_cast<double>(idle_us_.load()) / 1e6; }

 private:
  std::atomic<bool> is_behind_{false};
  std::atomic<int64_t> idle_us_{0};
};

// A finished job that was old enough to archive or purge when scanned.
struct DueJob {
  Row row;
  record::RecordView job;  // points into `row`
  int64_t finished_us = 0;
  std::string idempotency_row;  // row key; empty unless the job has an idempotency key and is to be purged
};

}  // namespace telha
