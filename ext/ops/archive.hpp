// How far the walks have come that look for finished jobs whose age is up; and such a job. Knows keys
// and times; knows nothing of RocksDB.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <limits>
#include <string>

#include "record/record.hpp"

namespace telha {

constexpr int64_t kNever = std::numeric_limits<int64_t>::max();

// A time so long after another, or the end of time.
inline int64_t add_saturating(int64_t at_us, int64_t span_us) noexcept {
  return at_us > kNever - span_us ? kNever : at_us + span_us;
}

// A walk over the finished jobs of one family, in pieces. A round is over when it has come to the end, and the next one
// begins when a job can be due: the first of those that were seen, or that came since. Used by one pass at a time, save
// for notify_due().
class RetentionScan {
 public:
  std::string resume_key;  // the key from which the round goes on; empty: it is over

  // Whether there is anything to do now; begins a round if none is under way.
  bool begin_if_due(int64_t now_us) noexcept {
    if (!resume_key.empty()) return true;
    if (now_us < std::min(idle_until_us_, notified_due_us_.load())) return false;
    notified_due_us_.store(kNever);
    next_due_us_ = kNever;
    started_us_ = now_us;
    return true;
  }

  // A job was met that is due later.
  void observe_due(int64_t due_us) noexcept { next_due_us_ = std::min(next_due_us_, due_us); }

  // A job was put into the family by others, who call this when it is there.
  void notify_due(int64_t due_us) noexcept {
    int64_t known = notified_due_us_.load();
    while (due_us < known && !notified_due_us_.compare_exchange_weak(known, due_us)) {
    }
  }

  // The round is over. A job that ended since it began is due `age_us` after that at the earliest; kNever: of those
  // that come, it is told.
  void end(int64_t age_us) noexcept {
    resume_key.clear();
    idle_until_us_ = std::min(next_due_us_, add_saturating(started_us_, age_us));
  }

  // Something failed: what was passed by may still be due.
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
};

// A finished job whose age was up when it was met.
struct DueJob {
  std::string key;
  std::string idempotency_row;  // of the row of its idempotency key, if it is to be purged; empty: it has none
};

// When a job that is finished came to its end: at its last event, but for one that says who has archived it since.
inline int64_t finished_at_us(const record::RecordView& job) noexcept {
  record::Event last;
  last.at = job.created_at;
  if (!is_nil(job.last_event)) {
    record::Reader in(job.last_event);
    record::read_event(in, &last);
    if (equal(last.transition, text("archived"))) last.at = record::last_event_time_except(job, last.transition);
  }
  return static_cast<int64_t>(last.at);
}

}  // namespace telha
