// Key ranges of the `jobs` column family that hold only tombstones, so that scans can seek past them.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>

#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <string_view>

#include "storage/column_families.hpp"
#include "storage/database.hpp"

namespace telha {

// Invariant: a range has had no row since its sequence number. Every write removes its keys from the ranges before it
// becomes visible, so skipping a range never changes the result of a scan. store/cursor.hpp finds and uses the ranges.
//
// Thread-safe.
class EmptyRanges {
 public:
  static constexpr size_t kMaxRanges = 4096;
  // Writes pay for keeping the ranges current, so they are dropped after this many writes without a scan.
  static constexpr size_t kMaxIdleWrites = 64 * 1024;

  // Call inside the write barrier, before the write.
  void before_write(const Database& database, const rocksdb::WriteBatch& batch) noexcept {
    if (is_active_.load()) remove_keys(database, batch);
  }

  // Moves `key` to the end of its range, if it has one that was already empty at `sequence`.
  bool skip(uint64_t sequence, std::string* key) noexcept {
    std::lock_guard lock(mutex_);
    const auto range = ranges_.upper_bound(*key);
    if (range == ranges_.end() || *key < range->second.start || sequence < range->second.sequence) return false;
    *key = range->first;
    idle_writes_ = 0;
    return true;
  }

  // Starts tracking writes to [start, end). Returns false if another range is being proposed. Otherwise the caller must
  // wait for in-flight writes, find the first row at or after `start`, and call confirm().
  bool propose(const std::string& start, const std::string& end) noexcept {
    std::lock_guard lock(mutex_);
    if (is_proposing_) return false;
    is_proposing_ = true;
    proposed_[end] = {start, 0, kExactSplits};
    idle_writes_ = 0;
    is_active_.store(true);
    return true;
  }

  // Adds the part of the proposed range before `first_row`, which was read at or before `sequence`.
  void confirm(const std::string& first_row, uint64_t sequence) noexcept {
    std::lock_guard lock(mutex_);
    if (ranges_.size() > kMaxRanges) ranges_.clear();
    for (const auto& [proposed_end, range] : proposed_) {
      const std::string& end = std::min(proposed_end, first_row);
      if (end <= range.start) break;
      erase(&ranges_, range.start, end);
      ranges_[end] = {range.start, sequence, range.exact_splits};
    }
    proposed_.clear();
    is_proposing_ = false;
  }

 private:
  // A write splits a range around its key, which suits a retried job. A stream of new jobs would leave one fragment
  // each, so after this many splits the range loses the rest of the key's priority band.
  static constexpr int kExactSplits = 16;

  struct Range {
    std::string start;
    uint64_t sequence;
    int exact_splits;  // remaining
  };
  using Ranges = std::map<std::string, Range, std::less<>>;  // disjoint, keyed by exclusive end

  struct KeyRemover : rocksdb::WriteBatch::Handler {
    using Slice = rocksdb::Slice;
    EmptyRanges* self;
    uint32_t jobs_family;

    rocksdb::Status PutCF(uint32_t family, const Slice& key, const Slice&) override {
      if (family == jobs_family) {
        split(&self->ranges_, {key.data(), key.size()});
        split(&self->proposed_, {key.data(), key.size()});
      }
      return {};
    }
    rocksdb::Status DeleteCF(uint32_t, const Slice&) override { return {}; }
    rocksdb::Status DeleteRangeCF(uint32_t, const Slice&, const Slice&) override { return {}; }
  };

  [[gnu::noinline]] void remove_keys(const Database& database, const rocksdb::WriteBatch& batch) noexcept {
    KeyRemover remover;
    remover.self = this;
    remover.jobs_family = database.family(ColumnFamily::kJobs)->GetID();
    std::lock_guard lock(mutex_);
    if (batch.Iterate(&remover).ok() && ++idle_writes_ < kMaxIdleWrites && ranges_.size() <= kMaxRanges) return;
    ranges_.clear();
    proposed_.clear();
    is_active_.store(false);
  }

  static void split(Ranges* ranges, std::string_view key) noexcept {
    const auto range = ranges->upper_bound(key);
    if (range == ranges->end() || key < range->second.start) return;
    const std::string start(key);
    std::string end = start + '\0';
    if (range->second.exact_splits-- == 0) {
      range->second.exact_splits = kExactSplits;
      end = std::max(end, start.substr(0, kBandBytes) + '\xFF');  // no created_at starts with this byte
    }
    erase(ranges, start, end);
  }

  // Removes [start, end), trimming the ranges that extend beyond it.
  static void erase(Ranges* ranges, const std::string& start, const std::string& end) noexcept {
    auto range = ranges->upper_bound(start);
    if (range != ranges->end() && range->second.start < start) ranges->emplace(start, range->second);
    while (range != ranges->end() && range->first <= end) range = ranges->erase(range);
    if (range != ranges->end() && range->second.start < end) range->second.start = end;
  }

  std::atomic<bool> is_active_{false};
  std::mutex mutex_;
  Ranges ranges_;
  Ranges proposed_;
  bool is_proposing_ = false;
  size_t idle_writes_ = 0;
};

}  // namespace telha
