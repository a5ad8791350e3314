// The room that a budget keeps for the jobs that a lease has skipped, as in telha_queue/engines/rules/kept_costs.py.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <map>
#include <vector>

namespace telha {

struct Kind;

// Computes the same sum as Budgets::need_behind(), without visiting every kind for every job.
class KeptCosts {
 public:
  // Adds the next skipped job in lease order. Ignores it and returns false unless it is the first of its kind, or the
  // first of its kind outside the call's scope.
  bool add(const Kind* kind, int64_t cost, bool is_outside) noexcept {
    const auto [entry, is_first] = kinds_.try_emplace(kind, Positions{costs_.size(), costs_.size() + 1});
    if (is_first) {
      costs_.push_back(cost);
      blocks_.emplace_back();
    }
    Positions& own = entry->second;
    if (is_outside && own.outside_index == SIZE_MAX) {
      own = {own.first, costs_.size(), cost, ends_.size()};
    } else if (!is_first) {
      return false;
    }
    ends_.push_back(costs_.size());
    return true;
  }

  // The room that a job of `kind` must leave in a budget of `size`.
  int64_t total(const Kind* kind, int64_t size) noexcept { return total(kind, size, ends_.size()); }

  // The same for a job that follows only the first `count` jobs that add() accepted.
  int64_t total(const Kind* kind, int64_t size, size_t count) noexcept {
    const size_t end = count == 0 ? 0 : ends_[count - 1];
    const auto entry = kinds_.find(kind);
    if (entry == kinds_.end() || entry->second.first >= end) return sum(0, end, size).total;
    const Positions& own = entry->second;
    int64_t kept = sum(0, own.first, size).total;
    if (own.outside_index >= count) return kept + sum(own.first + 1, end, size - kept).total;
    kept += sum(own.first + 1, own.outside, size - kept).total;
    if (own.outside_cost <= size - kept) kept += own.outside_cost;
    return kept + sum(own.outside, end, size - kept).total;
  }

 private:
  // Where the jobs of a kind belong in `costs_`.
  struct Positions {
    size_t first;
    size_t outside;
    int64_t outside_cost = 0;
    size_t outside_index = SIZE_MAX;  // in `ends_`
  };

  // The same costs fit any room from `total` up to, but excluding, `total + margin`.
  struct Sum {
    int64_t total = 0;
    int64_t margin = 0;
  };

  // Adds up a range of costs, omitting each that does not fit `room` together with those before it.
  Sum sum(size_t start, size_t end, int64_t room) noexcept {
    if (start == end) return {0, INT64_MAX};
    if (start + 1 == end) return costs_[start] <= room ? Sum{costs_[start], INT64_MAX} : Sum{0, costs_[start]};
    const size_t half = std::bit_floor(start ^ (end - 1)), middle = (end - 1) / half * half;
    const bool is_block = end - start == 2 * half;
    Sum& cached = blocks_[middle];
    if (is_block && cached.total <= room && room - cached.total < cached.margin) return cached;
    const Sum left = sum(start, middle, room), right = sum(middle, end, room - left.total);
    const Sum both{left.total + right.total, std::min(left.margin - right.total, right.margin)};
    if (is_block) cached = both;
    return both;
  }

  std::map<const Kind*, Positions> kinds_;
  std::vector<int64_t> costs_;  // of the first job of each kind
  std::vector<size_t> ends_;    // the size of `costs_` after each accepted job
  std::vector<Sum> blocks_;     // a segment tree: the last sum of each aligned block of 2^n costs, by its middle
};

}  // namespace telha
