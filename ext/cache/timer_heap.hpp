// A bounded min-heap of job keys, ordered by a due time such as not_before or a lease deadline.
//
// On overflow the heap evicts its later half and records the earliest evicted time as its horizon. The heap is
// incomplete from that time on, so the caller must reload it from disk on reaching the horizon. Entries may be stale
// and must be verified against the stored row.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <vector>

namespace telha {

// A job key (layout in record/keys.pxd). order() is the suffix after scope and state, which determines lease order.
struct JobKey {
  static constexpr size_t kOrderAt = 33;
  static constexpr size_t kOrderBytes = kKeyBytes - kOrderAt;

  char bytes[kKeyBytes];

  JobKey() noexcept = default;
  explicit JobKey(const char* data) noexcept { std::memcpy(bytes, data, kKeyBytes); }
  const char* order() const noexcept { return bytes + kOrderAt; }
};

inline int compare_order(const char* left, const char* right) noexcept {
  return std::memcmp(left, right, JobKey::kOrderBytes);
}

class TimerHeap {
 public:
  static constexpr int64_t kNever = INT64_MAX;

  explicit TimerHeap(size_t limit) noexcept : limit_(limit) {}

  void push(int64_t at_us, const char* key) noexcept {
    if (is_past_horizon(at_us)) return;
    entries_.push_back({at_us, JobKey(key)});
    std::push_heap(entries_.begin(), entries_.end(), later);
    if (entries_.size() > limit_) evict_later_half();
  }

  // Returns the key of the earliest entry if it is due, else null. pop() removes it.
  const char* top(int64_t now_us) const noexcept {
    return entries_.empty() || entries_.front().at_us > now_us ? nullptr : entries_.front().key.bytes;
  }

  void pop() noexcept {
    std::pop_heap(entries_.begin(), entries_.end(), later);
    entries_.pop_back();
  }

  // The time of the earliest entry, or the horizon if the heap is empty.
  int64_t next_us() const noexcept { return entries_.empty() ? horizon_us_ : entries_.front().at_us; }

  bool is_past_horizon(int64_t now_us) const noexcept { return has_horizon_ && now_us >= horizon_us_; }

  // Erases the jobs that sort after `order`, because a scan from there will add them again.
  void erase_after(const char* order) noexcept {
    std::erase_if(entries_, [order](const Entry& entry) { return compare_order(entry.key.order(), order) > 0; });
    std::make_heap(entries_.begin(), entries_.end(), later);
  }

  void clear() noexcept {
    entries_.clear();
    horizon_us_ = kNever;
    has_horizon_ = false;
  }

  size_t size() const noexcept { return entries_.size(); }

 private:
  struct Entry {
    int64_t at_us;
    JobKey key;
  };

  static bool later(const Entry& left, const Entry& right) noexcept { return left.at_us > right.at_us; }

  void evict_later_half() noexcept {
    std::sort(entries_.begin(), entries_.end(), [](const Entry& l, const Entry& r) { return l.at_us < r.at_us; });
    // Entries due exactly at the horizon may remain. This guarantees progress even if all entries have the same time.
    const auto cut = entries_.begin() + static_cast<std::ptrdiff_t>(entries_.size() / 2);
    horizon_us_ = cut->at_us;
    has_horizon_ = true;
    entries_.erase(cut, entries_.end());
    std::make_heap(entries_.begin(), entries_.end(), later);
  }

  size_t limit_;
  std::vector<Entry> entries_;
  int64_t horizon_us_ = kNever;
  bool has_horizon_ = false;  // needed because kNever is also a valid horizon
};

}  // namespace telha
