// What one key of a limit has used lately: its starts, their costs, or its cooldown.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>
#include <vector>

namespace telha {

// Amounts in the order of their times. An entry leaves `length_us` after its time; the owner calls pop_front() then.
class SlidingWindow {
 public:
  using Id = std::array<char, 24>;

  struct Entry {
    int64_t at_us;
    int64_t amount;
    Id id;  // distinguishes entries with the same time

    // Unsigned, so that it cannot overflow.
    uint64_t end_us(int64_t length_us) const noexcept {
      return static_cast<uint64_t>(at_us) + static_cast<uint64_t>(length_us);
    }
  };

  bool is_empty() const noexcept { return entries_.empty(); }
  int64_t total() const noexcept { return total_; }
  const Entry& front() const noexcept { return entries_[first_]; }
  std::span<const Entry> entries() const noexcept { return std::span(entries_).subspan(first_); }

  void add(const Entry& entry) noexcept {
    total_ += entry.amount;
    if (is_empty() || entries_.back().at_us <= entry.at_us) return entries_.push_back(entry);
    // The clock stepped back across a crash.
    entries_.insert(std::ranges::upper_bound(begin(), entries_.end(), entry.at_us, {}, &Entry::at_us), entry);
  }

  void pop_front() noexcept {
    total_ -= entries_[first_++].amount;
    if (2 * first_ < entries_.size()) return;
    entries_.erase(entries_.begin(), begin());
    first_ = 0;
  }

  // Returns the entry with an id, or null. `at_us` is its time, or -1 if that is unknown.
  Entry* find(const Id& id, int64_t at_us) noexcept {
    auto entry =
        at_us < 0 ? entries_.end() : std::ranges::upper_bound(begin(), entries_.end(), at_us, {}, &Entry::at_us);
    while (entry != begin() && (--entry)->at_us >= at_us) {
      if (entry->id == id) return &*entry;
    }
    return nullptr;
  }

  void set_amount(Entry* entry, int64_t amount) noexcept {
    total_ += amount - entry->amount;
    entry->amount = amount;
  }

  // When a total that exceeds `allowed` falls to it, or -1 if it never does.
  int64_t falls_to_us(int64_t allowed, int64_t length_us) const noexcept {
    if (allowed < 0) return -1;
    int64_t left = total_;
    for (const Entry& entry : entries()) {
      left -= entry.amount;
      if (left <= allowed) return static_cast<int64_t>(std::min<uint64_t>(entry.end_us(length_us), INT64_MAX));
    }
    return -1;
  }

 private:
  std::vector<Entry>::iterator begin() noexcept { return entries_.begin() + static_cast<ptrdiff_t>(first_); }

  std::vector<Entry> entries_;
  size_t first_ = 0;  // earlier entries have left
  int64_t total_ = 0;
};

}  // namespace telha
