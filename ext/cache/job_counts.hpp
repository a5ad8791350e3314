// Job counts by scope, kind and state, updated by every write.
#pragma once

#include <array>
#include <condition_variable>
#include <cstdint>
#include <cstring>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cache/kind_filter.hpp"
#include "cache/outcome.hpp"
#include "record/bytes.hpp"

namespace telha {

inline constexpr size_t kJobStates = 5;

using StateCounts = std::array<int64_t, kJobStates>;  // job counts indexed by state

// The effect of one write batch on the job counts. Consecutive jobs of the same scope and kind share an entry.
class CountDeltas {
 public:
  static constexpr size_t kMaxRetainedEntries = 64;  // limit on the capacity that a thread reuses

  struct Entry {
    char scope[kScopeBytes];
    char kind[kMaxKindBytes];
    uint8_t kind_bytes;
    StateCounts change{};

    Entry() noexcept {}  // leaves the buffers uninitialized, for speed

    std::string_view scope_text() const noexcept { return {scope, sizeof scope}; }
    std::string_view kind_text() const noexcept { return {kind, kind_bytes}; }
  };

  // A job enters `state`. `key` starts with the job's scope.
  void increment(const char* key, const Bytes& kind, uint8_t state) noexcept { entry(key, kind)->change[state] += 1; }
  // A job in `state` is archived or purged.
  void decrement(const char* key, const Bytes& kind, uint8_t state) noexcept { entry(key, kind)->change[state] -= 1; }
  void transfer(const char* key, const Bytes& kind, uint8_t from, uint8_t to) noexcept {
    StateCounts& change = entry(key, kind)->change;
    change[from] -= 1;
    change[to] += 1;
  }

  bool is_empty() const noexcept { return entries_.empty(); }
  const std::vector<Entry>& entries() const noexcept { return entries_; }

  void clear() noexcept {
    if (entries_.capacity() > kMaxRetainedEntries) entries_ = std::vector<Entry>();  // `= {}` keeps the capacity
    entries_.clear();
  }

 private:
  // Reuses the last entry if scope and kind match, which is the common case. Otherwise appends one.
  Entry* entry(const char* key, const Bytes& kind) noexcept {
    if (!entries_.empty()) {
      Entry& last = entries_.back();
      if (last.kind_bytes == kind.size && std::memcmp(last.kind, kind.data, kind.size) == 0 &&
          scopes_equal(last.scope, key)) {
        return &last;
      }
    }
    Entry& added = entries_.emplace_back();
    std::memcpy(added.scope, key, sizeof added.scope);
    added.kind_bytes = static_cast<uint8_t>(kind.size);  // a valid record never exceeds kMaxKindBytes
    std::memcpy(added.kind, kind.data, kind.size);
    return &added;
  }

  // Compares word by word, because the call to memcmp would cost more than the comparison.
  static bool scopes_equal(const char* left, const char* right) noexcept {
    uint64_t other = 0;
    for (size_t i = 0; i < kScopeBytes; i += 8) other |= load<uint64_t>(left + i) ^ load<uint64_t>(right + i);
    return other == 0;
  }

  std::vector<Entry> entries_;
};

struct KindCount {
  std::string kind;  // empty for undecodable rows
  StateCounts jobs{};
};

// Job counts by scope, kind and state. Uses about 250 bytes per (scope, kind) pair that has jobs. Undecodable rows are
// counted under the empty kind. Not thread-safe; see JobCounts.
class CountTable {
 public:
  static constexpr size_t kMaxPairs = 64 * 1024;

  explicit CountTable(size_t max_pairs = kMaxPairs) noexcept : max_pairs_(max_pairs) {}

  bool is_full() const noexcept { return pairs_ >= max_pairs_; }

  // Adds `change` to a (scope, kind) pair and to the totals that include it. Erases a pair that is left with no jobs.
  void add(std::string_view scope, std::string_view kind, const StateCounts& change) noexcept {
    if (last_[0] == nullptr || scope != last_scope_ || kind != last_kind_) find(scope, kind);
    int64_t jobs = 0;
    for (StateCounts* counts : last_) {
      for (size_t state = 0; state < kJobStates; ++state) (*counts)[state] += change[state];
    }
    for (const int64_t delta : change) jobs += delta;
    if (jobs < 0) erase_if_empty();
  }

  // Counts one job.
  void count(const char* scope, const Bytes& kind, uint8_t state) noexcept {
    StateCounts one{};
    one[state] = 1;
    add({scope, kScopeBytes}, {kind.data, kind.size}, one);
  }
  void count_undecodable(const char* scope, uint8_t state) noexcept { count(scope, text(""), state); }

  // Sums the counts for a scope (null: all scopes) and filter. An empty filter or an exact kind costs one lookup. A
  // prefix also costs one step per matching kind.
  StateCounts sum(const char* scope, const KindFilter& kinds) const noexcept {
    const Group* const group = group_of(scope);
    StateCounts sum{};
    if (group == nullptr) return sum;
    if (kinds.count == 0) return group->all;
    for (size_t i = 0; i < kinds.count; ++i) {
      const KindPattern pattern = kinds.at(i);
      for (auto position = group->kinds.lower_bound(pattern.view()); position != group->kinds.end(); ++position) {
        if (!pattern.matches(position->first)) break;
        if (!matches_earlier_pattern(kinds, i, position->first)) add_to(&sum, position->second);
      }
    }
    return sum;
  }

  // Lists the counts per kind in a scope (null: all scopes), sorted by kind.
  void list(const char* scope, List<KindCount>* out) const noexcept {
    const Group* const group = group_of(scope);
    if (group == nullptr) return;
    for (const auto& [kind, counts] : group->kinds) {
      if (counts != StateCounts{}) *out->add() = {kind, counts};
    }
  }

  void add_all(const CountTable& other) noexcept {
    for (const auto& [scope, group] : other.scopes_) {
      for (const auto& [kind, counts] : group.kinds) add(scope, kind, counts);
    }
  }

  // Appends the serialized table. Per pair: scope, kind length (1 byte), kind, and a big-endian int64 per state.
  void write(std::string* out) const noexcept {
    for (const auto& [scope, group] : scopes_) {
      for (const auto& [kind, counts] : group.kinds) {
        out->append(scope);
        out->push_back(static_cast<char>(kind.size()));
        out->append(kind);
        for (const int64_t jobs : counts) {
          for (int shift = 56; shift >= 0; shift -= 8) out->push_back(static_cast<char>(jobs >> shift));
        }
      }
    }
  }

  // Adds counts serialized by write(). Returns false on invalid input or a full table; discard the table in that case.
  bool read(std::string_view bytes) noexcept {
    while (!bytes.empty()) {
      const size_t kind_bytes = bytes.size() > kScopeBytes ? static_cast<unsigned char>(bytes[kScopeBytes]) : 0;
      const size_t counts_offset = kScopeBytes + 1 + kind_bytes;
      if (kind_bytes > kMaxKindBytes || bytes.size() < counts_offset + 8 * kJobStates || is_full()) return false;
      StateCounts counts{};
      const char* position = bytes.data() + counts_offset;
      for (int64_t& jobs : counts) {
        uint64_t number = 0;
        for (int i = 0; i < 8; ++i) number = number << 8 | static_cast<unsigned char>(*position++);
        jobs = static_cast<int64_t>(number);
        if (jobs < 0) return false;
      }
      add(bytes.substr(0, kScopeBytes), bytes.substr(kScopeBytes + 1, kind_bytes), counts);
      bytes.remove_prefix(counts_offset + 8 * kJobStates);
    }
    return true;
  }

 private:
  struct Group {
    StateCounts all{};
    std::map<std::string, StateCounts, std::less<>> kinds;
  };
  using Scopes = std::map<std::string, Group, std::less<>>;

  const Group* group_of(const char* scope) const noexcept {
    if (scope == nullptr) return &all_;
    const auto found = scopes_.find(std::string_view(scope, kScopeBytes));
    return found == scopes_.end() ? nullptr : &found->second;
  }

  void find(std::string_view scope, std::string_view kind) noexcept {
    last_scope_ = scope;
    last_kind_ = kind;
    Group& group = scopes_[last_scope_];
    const auto [pair, is_new] = group.kinds.try_emplace(last_kind_);
    pairs_ += is_new;
    last_ = {&all_.all, &all_.kinds[last_kind_], &group.all, &pair->second};
  }

  // Erases the most recently updated pair if all its counts are zero.
  void erase_if_empty() noexcept {
    const StateCounts zero{};
    if (*last_[3] != zero) return;
    if (*last_[1] == zero) all_.kinds.erase(last_kind_);
    Group& group = scopes_[last_scope_];
    group.kinds.erase(last_kind_);
    if (group.kinds.empty()) scopes_.erase(last_scope_);
    pairs_ -= 1;
    last_ = {};
  }

  static void add_to(StateCounts* sum, const StateCounts& addend) noexcept {
    for (size_t state = 0; state < kJobStates; ++state) (*sum)[state] += addend[state];
  }

  // True if a pattern at an index below `before` matches `kind`.
  static bool matches_earlier_pattern(const KindFilter& kinds, size_t before, std::string_view kind) noexcept {
    if (kinds.is_long()) return false;  // its patterns are disjoint
    for (size_t i = 0; i < before; ++i) {
      if (kinds.patterns[i].matches(kind)) return true;
    }
    return false;
  }

  Group all_;  // totals across scopes
  Scopes scopes_;
  size_t pairs_ = 0;
  size_t max_pairs_;
  std::string last_scope_;  // the pair cached in last_; consecutive jobs usually share it
  std::string last_kind_;
  std::array<StateCounts*, 4> last_{};
};

// Job counts that every write updates, so that queries need no scan.
//
// The counts are loaded from the last clean close if nothing was written after it. Otherwise the first query scans a
// snapshot and adds the deltas of later writes. Deltas are applied after their write, so the snapshot must be taken
// while no write is in flight (see WriteBarrier).
//
// Thread-safe. No method blocks while holding the internal mutex.
class JobCounts {
 public:
  // How the caller should obtain counts.
  enum class Availability : int {
    kKnown,      // call sum() or list()
    kNeedsScan,  // call begin_count(), scan a snapshot, call end_count()
    kTooMany,    // scan for each query: there are too many (scope, kind) pairs to cache
  };

  // Sets the maximum number of (scope, kind) pairs and invalidates the counts.
  void set_limit(size_t pairs) noexcept {
    std::lock_guard lock(mutex_);
    max_pairs_ = pairs;
    reset(Phase::kUnknown);
  }

  // Returns an empty table with the configured limit.
  CountTable new_table() noexcept {
    std::lock_guard lock(mutex_);
    return CountTable(max_pairs_);
  }

  // Applies and clears the deltas of a write. Call after the write, before leaving the write barrier.
  void apply(bool is_written, CountDeltas* deltas) noexcept {
    std::lock_guard lock(mutex_);
    if (!is_written) {
      reset(Phase::kUnknown);  // a failed write may still have reached the disk
    } else if (phase_ == Phase::kKnown || phase_ == Phase::kCounting) {
      for (const auto& entry : deltas->entries()) table_.add(entry.scope_text(), entry.kind_text(), entry.change);
      if (table_.is_full()) reset(Phase::kTooMany);
    }
    deltas->clear();
  }

  // If the counts are unknown, exactly one caller gets kNeedsScan. Other callers block until its end_count().
  Availability check_availability() noexcept {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return !is_counting_; });
    if (phase_ != Phase::kUnknown) return phase_ == Phase::kKnown ? Availability::kKnown : Availability::kTooMany;
    is_counting_ = true;
    return Availability::kNeedsScan;
  }

  // Starts accumulating deltas. Call after kNeedsScan, while the write barrier is blocked for taking the snapshot.
  void begin_count() noexcept {
    std::lock_guard lock(mutex_);
    reset(Phase::kCounting);
  }

  // Sums the counts for a scope (null: all scopes) and filter. Returns false if the counts are unknown.
  bool sum(const char* scope, const KindFilter& kinds, StateCounts* out) noexcept {
    std::lock_guard lock(mutex_);
    if (phase_ == Phase::kKnown) *out = table_.sum(scope, kinds);
    return phase_ == Phase::kKnown;
  }

  // Lists the counts per kind in a scope (null: all scopes). Returns false if the counts are unknown.
  bool list(const char* scope, List<KindCount>* out) noexcept {
    std::lock_guard lock(mutex_);
    if (phase_ == Phase::kKnown) table_.list(scope, out);
    return phase_ == Phase::kKnown;
  }

  // Merges the result of the snapshot scan. Pass null if the scan failed.
  void end_count(const CountTable* scanned) noexcept {
    std::lock_guard lock(mutex_);
    if (phase_ == Phase::kCounting) {
      if (scanned == nullptr) {
        reset(Phase::kUnknown);
      } else if (scanned->is_full()) {
        reset(Phase::kTooMany);
      } else {
        table_.add_all(*scanned);
        phase_ = table_.is_full() ? Phase::kTooMany : Phase::kKnown;
      }
    }
    is_counting_ = false;
    changed_.notify_all();
  }

  bool is_known() noexcept {
    std::lock_guard lock(mutex_);
    return phase_ == Phase::kKnown;
  }

  // Discards the counts, so that the next query scans.
  void invalidate() noexcept {
    std::lock_guard lock(mutex_);
    reset(Phase::kUnknown);
  }

  // Serializes the counts for a clean close. Returns false if they are unknown.
  bool save(std::string* out) noexcept {
    std::lock_guard lock(mutex_);
    if (phase_ == Phase::kKnown) table_.write(out);
    return phase_ == Phase::kKnown;
  }

  // Loads a value from save(). Requires that the counts are unknown, and leaves them so if it is malformed.
  void load(std::string_view saved) noexcept {
    std::lock_guard lock(mutex_);
    phase_ = table_.read(saved) ? Phase::kKnown : Phase::kUnknown;
    if (phase_ == Phase::kUnknown) reset(phase_);
  }

 private:
  enum class Phase { kUnknown, kCounting, kKnown, kTooMany };

  void reset(Phase phase) noexcept {
    table_ = CountTable(max_pairs_);
    phase_ = phase;
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  bool is_counting_ = false;
  Phase phase_ = Phase::kUnknown;
  size_t max_pairs_ = CountTable::kMaxPairs;
  CountTable table_;
};

}  // namespace telha
