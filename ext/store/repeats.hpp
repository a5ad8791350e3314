// Bounds the records that a client's call repeats. telha_queue/model/repeats.py states the rule.
#pragma once

#include <cstring>

#include "cache/outcome.hpp"
#include "record/bytes.hpp"
#include "record/sizes.hpp"
#include "storage/status.hpp"

namespace telha {

// These two must match that module.
inline constexpr size_t kMaxRepeatedBytes = 16 << 20;
enum class Counted : int { kNothing = 0, kChanged, kAll };

struct Repeats {
  Counted counted = Counted::kNothing;  // lasts from one operation to the next
  size_t bytes = 0;

  Status status() const noexcept {
    return bytes > kMaxRepeatedBytes ? Status::rejected(StatusCode::kTooManyRepeats, bytes, 0) : Status{};
  }

  // Counts an accepted update if an earlier one has changed the same job.
  [[gnu::noinline]] void add_update(List<Outcome>* outcomes, size_t index) noexcept {
    if (!outcomes->at(index)->status.ok() || counted == Counted::kNothing) return;
    if (find_earlier(outcomes, index, true) != nullptr) bytes += outcomes->at(index)->row.value().size;
  }

  // Counts the last outcome of an enqueue if it repeats a job, and makes it share the row if that has not changed.
  [[gnu::noinline]] Status add_enqueue(List<Outcome>* outcomes) noexcept {
    if (outcomes->size() == 0) return Status{};
    Outcome* const last = outcomes->at(outcomes->size() - 1);
    if (last->is_new || last->row.is_null()) return Status{};
    const Row* const earlier = find_earlier(outcomes, outcomes->size() - 1, false);
    if (earlier == nullptr) return Status{};
    const bool is_same =
        equal(earlier->value(), last->row.value()) && earlier->is_archived() == last->row.is_archived();
    if (is_same) last->row = *earlier;
    if (last->status.ok() && counted >= (is_same ? Counted::kAll : Counted::kChanged)) bytes += last->row.value().size;
    return status();
  }

 private:
  static const Row* find_earlier(List<Outcome>* outcomes, size_t index, bool must_be_accepted) noexcept {
    const char* const job_id = outcomes->at(index)->row.job_id();
    while (index > 0) {
      const Outcome& other = *outcomes->at(--index);
      if (other.row.is_null() || (must_be_accepted && !other.status.ok())) continue;
      if (std::memcmp(other.row.job_id(), job_id, kJobIdBytes) == 0) return &other.row;
    }
    return nullptr;
  }
};

}  // namespace telha
