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

// What one write does to the numbers of jobs: how many of a scope and kind come into a state or leave.
// Gathered beside the batch that says the same in rows; knows nothing of what is stored already.
//
// A number per state and run of jobs: a write of a thousand jobs of one kind is one entry.

inline constexpr size_t kJobStates = 5;
inline constexpr size_t kScopeBytes = 32;
inline constexpr size_t kMaxKindBytes = 128;

using StateCounts = std::array<int64_t, kJobStates>;  // of jobs, by state

class CountDeltas {
 public:
  static constexpr size_t kMaxRetainedEntries = 64;  // more are not kept for the life of the thread

  struct Entry {
    char scope[kScopeBytes];
    char kind[kMaxKindBytes];
    uint8_t kind_bytes;
    StateCounts change{};

    Entry() noexcept {}  // so that making one does not write to all of it

    std::string_view scope_text() const noexcept { return {scope, sizeof scope}; }
    std::string_view kind_text() const noexcept { return {kind, kind_bytes}; }
  };

  // A job of that kind, whose key begins with its scope, has come into a state.
  void increment(const char* key, const Bytes& kind, uint8_t state) noexcept { entry(key, kind)->change[state] += 1; }
  // One that goes for good.
  void decrement(const char* key, const Bytes& kind, uint8_t state) noexcept { entry(key, kind)->change[state] -= 1; }
  void transfer(const char* key, const Bytes& kind, uint8_t from, uint8_t to) noexcept {
    StateCounts& change = entry(key, kind)->change;
    change[from] -= 1;
    change[to] += 1;
  }

  bool is_empty() const noexcept { return entries_.empty(); }
  const std::vector<Entry>& entries() const noexcept { return entries_; }

  void clear() noexcept {
    if (entries_.capacity() > kMaxRetainedEntries) entries_ = {};
    entries_.clear();
  }

 private:
  // The last one if it is of the same scope and kind, because jobs come in runs; else another.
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
    added.kind_bytes = static_cast<uint8_t>(kind.size);  // a record that decodes has no longer one
    std::memcpy(added.kind, kind.data, kind.size);
    return &added;
  }

  // By words: a call of memcmp takes longer than to compare.
  static bool scopes_equal(const char* left, const char* right) noexcept {
    uint64_t other = 0;
    for (size_t i = 0; i < kScopeBytes; i += 8) other |= load<uint64_t>(left + i) ^ load<uint64_t>(right + i);
    return other == 0;
  }

  std::vector<Entry> entries_;
};

// How many jobs there are, by scope, kind and state. Knows numbers only; who tells it of jobs, and
// when they can be believed, is cache/job_counts.hpp's affair.
//
// Some 250 bytes for each pair of a scope and a kind that has jobs. A row that does not decode is one of no kind.

struct KindCount {
  std::string kind;  // empty: of rows that do not decode
  StateCounts jobs{};
};

class CountTable {
 public:
  static constexpr size_t kMaxPairs = 64 * 1024;

  explicit CountTable(size_t max_pairs = kMaxPairs) noexcept : max_pairs_(max_pairs) {}

  // Whether there is no room for another pair.
  bool is_full() const noexcept { return pairs_ >= max_pairs_; }

  // Adds to the numbers of a scope and kind, and to those of all that they are part of. A pair without jobs goes.
  void add(std::string_view scope, std::string_view kind, const StateCounts& change) noexcept {
    if (last_[0] == nullptr || scope != last_scope_ || kind != last_kind_) find(scope, kind);
    int64_t jobs = 0;
    for (StateCounts* numbers : last_) {
      for (size_t state = 0; state < kJobStates; ++state) (*numbers)[state] += change[state];
    }
    for (const int64_t moved : change) jobs += moved;
    if (jobs < 0) erase_if_empty();
  }

  // One job more.
  void count(const char* scope, const Bytes& kind, uint8_t state) noexcept {
    StateCounts one{};
    one[state] = 1;
    add({scope, kScopeBytes}, {kind.data, kind.size}, one);
  }
  void count_undecodable(const char* scope, uint8_t state) noexcept { count(scope, text(""), state); }

  // The numbers of a scope (null: all scopes) and filter. Takes a look-up for all kinds and for one whole kind, and a
  // step for each kind that begins with a prefix.
  StateCounts sum(const char* scope, const KindFilter& kinds) const noexcept {
    const Group* const group = group_of(scope);
    StateCounts sum{};
    if (group == nullptr) return sum;
    if (kinds.count == 0) return group->all;
    for (size_t i = 0; i < kinds.count; ++i) {
      const std::string_view wanted = text_of(kinds.patterns[i]);
      for (auto at = group->kinds.lower_bound(wanted); at != group->kinds.end(); ++at) {
        if (!matches(kinds.patterns[i], at->first)) break;
        if (!matches_earlier_pattern(kinds, i, at->first)) add_to(&sum, at->second);
      }
    }
    return sum;
  }

  // The numbers of each kind of a scope (null: all scopes), in the order of their texts.
  void list(const char* scope, List<KindCount>* out) const noexcept {
    const Group* const group = group_of(scope);
    if (group == nullptr) return;
    for (const auto& [kind, numbers] : group->kinds) {
      if (numbers != StateCounts{}) *out->add() = {kind, numbers};
    }
  }

  void add_all(const CountTable& other) noexcept {
    for (const auto& [scope, group] : other.scopes_) {
      for (const auto& [kind, numbers] : group.kinds) add(scope, kind, numbers);
    }
  }

  // As bytes behind those that are there: for each pair the scope, the length of the kind, the kind, and the numbers.
  void write(std::string* out) const noexcept {
    for (const auto& [scope, group] : scopes_) {
      for (const auto& [kind, numbers] : group.kinds) {
        out->append(scope);
        out->push_back(static_cast<char>(kind.size()));
        out->append(kind);
        for (const int64_t jobs : numbers) {
          for (int shift = 56; shift >= 0; shift -= 8) out->push_back(static_cast<char>(jobs >> shift));
        }
      }
    }
  }

  // Adds what write() wrote; false for anything else, and then of no use.
  bool read(std::string_view bytes) noexcept {
    while (!bytes.empty()) {
      const size_t kind_bytes = bytes.size() > kScopeBytes ? static_cast<unsigned char>(bytes[kScopeBytes]) : 0;
      const size_t numbers_at = kScopeBytes + 1 + kind_bytes;
      if (kind_bytes > kMaxKindBytes || bytes.size() < numbers_at + 8 * kJobStates || is_full()) return false;
      StateCounts numbers{};
      const char* at = bytes.data() + numbers_at;
      for (int64_t& jobs : numbers) {
        uint64_t number = 0;
        for (int i = 0; i < 8; ++i) number = number << 8 | static_cast<unsigned char>(*at++);
        jobs = static_cast<int64_t>(number);
        if (jobs < 0) return false;
      }
      add(bytes.substr(0, kScopeBytes), bytes.substr(kScopeBytes + 1, kind_bytes), numbers);
      bytes.remove_prefix(numbers_at + 8 * kJobStates);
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

  // What was added to last, if nothing is left of it.
  void erase_if_empty() noexcept {
    const StateCounts none{};
    if (*last_[3] != none) return;
    if (*last_[1] == none) all_.kinds.erase(last_kind_);
    Group& group = scopes_[last_scope_];
    group.kinds.erase(last_kind_);
    if (group.kinds.empty()) scopes_.erase(last_scope_);
    pairs_ -= 1;
    last_ = {};
  }

  static void add_to(StateCounts* sum, const StateCounts& more) noexcept {
    for (size_t state = 0; state < kJobStates; ++state) (*sum)[state] += more[state];
  }

  static std::string_view text_of(const KindPattern& pattern) noexcept {
    return {pattern.text.data, pattern.text.size};
  }

  static bool matches(const KindPattern& pattern, std::string_view kind) noexcept {
    return pattern.is_exact ? kind == text_of(pattern) : kind.starts_with(text_of(pattern));
  }

  // By a pattern before that one.
  static bool matches_earlier_pattern(const KindFilter& kinds, size_t before, std::string_view kind) noexcept {
    for (size_t i = 0; i < before; ++i) {
      if (matches(kinds.patterns[i], kind)) return true;
    }
    return false;
  }

  Group all_;  // of all scopes together
  Scopes scopes_;
  size_t pairs_ = 0;
  size_t max_pairs_;
  std::string last_scope_;  // whose numbers are at hand, because jobs come in runs
  std::string last_kind_;
  std::array<StateCounts*, 4> last_{};
};

// The numbers of jobs, kept up to date with every write, so that nobody has to count.
//
// They are known from the last clean close, if nothing was written since; else from the first count that is asked for:
// a scan of what there is at one moment, to which is added what is written meanwhile. A write is told of when it has
// been made, so that moment is one at which no write is under way. Has a mutex of its own, under which nothing waits.

class JobCounts {
 public:
  // What a caller is to do who wants to know numbers.
  enum class Availability : int {
    kKnown,      // ask for them
    kNeedsScan,  // begin_count(), read the rows as they are then, end_count()
    kTooMany,    // read the rows: there are more pairs of a scope and a kind than are kept
  };

  // How many pairs of a scope and a kind are kept. Forgets what is known.
  void set_limit(size_t pairs) noexcept {
    std::lock_guard lock(mutex_);
    max_pairs_ = pairs;
    reset(Phase::kUnknown);
  }

  // An empty table to count into.
  CountTable new_table() noexcept {
    std::lock_guard lock(mutex_);
    return CountTable(max_pairs_);
  }

  // After a write that moves jobs, which has not left the gate yet.
  void apply(bool is_written, CountDeltas* deltas) noexcept {
    std::lock_guard lock(mutex_);
    if (!is_written) {
      reset(Phase::kUnknown);  // a write that failed may be there nevertheless
    } else if (phase_ == Phase::kKnown || phase_ == Phase::kCounting) {
      for (const auto& entry : deltas->entries()) table_.add(entry.scope_text(), entry.kind_text(), entry.change);
      if (table_.is_full()) reset(Phase::kTooMany);
    }
    deltas->clear();
  }

  // Whether the numbers are known. Of those who ask while they are not, one is to count; the others wait meanwhile.
  Availability check_availability() noexcept {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return !is_counting_; });
    if (phase_ != Phase::kUnknown) return phase_ == Phase::kKnown ? Availability::kKnown : Availability::kTooMany;
    is_counting_ = true;
    return Availability::kNeedsScan;
  }

  // After Answer::kNeedsScan, at the moment as of which rows are counted: with the gate shut.
  void begin_count() noexcept {
    std::lock_guard lock(mutex_);
    reset(Phase::kCounting);
  }

  // Those of a scope (null: all scopes) and filter; false when they are not known.
  bool sum(const char* scope, const KindFilter& kinds, StateCounts* out) noexcept {
    std::lock_guard lock(mutex_);
    if (phase_ == Phase::kKnown) *out = table_.sum(scope, kinds);
    return phase_ == Phase::kKnown;
  }

  // Those of each kind of a scope (null: all scopes), likewise.
  bool list(const char* scope, List<KindCount>* out) noexcept {
    std::lock_guard lock(mutex_);
    if (phase_ == Phase::kKnown) table_.list(scope, out);
    return phase_ == Phase::kKnown;
  }

  // What the rows of that moment came to, or null when they could not be read.
  void end_count(const CountTable* counted) noexcept {
    std::lock_guard lock(mutex_);
    if (phase_ == Phase::kCounting) {
      if (counted == nullptr) {
        reset(Phase::kUnknown);
      } else if (counted->is_full()) {
        reset(Phase::kTooMany);
      } else {
        table_.add_all(*counted);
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

  // What may not be so any more.
  void invalidate() noexcept {
    std::lock_guard lock(mutex_);
    reset(Phase::kUnknown);
  }

  // The value of the row that a clean close leaves: the sequence number that the store then has, and the numbers.
  bool save(uint64_t sequence, std::string* out) noexcept {
    std::lock_guard lock(mutex_);
    if (phase_ != Phase::kKnown) return false;
    for (int shift = 56; shift >= 0; shift -= 8) out->push_back(static_cast<char>(sequence >> shift));
    table_.write(out);
    return true;
  }

  // Takes over such a row, unless something was written since.
  void load_if_current(uint64_t sequence, const Bytes& row) noexcept {
    std::lock_guard lock(mutex_);
    uint64_t saved = 0;
    if (row.size < 8) return;
    for (size_t i = 0; i < 8; ++i) saved = saved << 8 | static_cast<unsigned char>(row.data[i]);
    if (saved != sequence) return;
    phase_ = table_.read({row.data + 8, row.size - 8}) ? Phase::kKnown : Phase::kUnknown;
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
