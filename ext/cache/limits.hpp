// Limits, and how much of each is in use. docs/internals/format.md specifies their rows. Requires the store mutex.
#pragma once

#include <compare>
#include <deque>
#include <list>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "cache/kind_filter.hpp"
#include "cache/timer_heap.hpp"
#include "record/record.hpp"

namespace telha {

inline std::string_view view_of(const Bytes& bytes) noexcept { return {bytes.data, bytes.size}; }

inline std::string big_endian_text(uint64_t number) noexcept {
  const uint64_t word = big_endian(number);
  return {reinterpret_cast<const char*>(&word), sizeof word};
}

struct TextHash {  // transparent, so that lookups do not allocate
  using is_transparent = void;
  size_t operator()(std::string_view text) const { return std::hash<std::string_view>{}(text); }
};

template <typename Value>
using TextMap = std::unordered_map<std::string, Value, TextHash, std::equal_to<>>;

// Returns the map's entry for `key`, adding it if needed.
inline auto& entry_of(auto& map, std::string_view key) noexcept {
  const auto found = map.find(key);
  return found != map.end() ? *found : *map.try_emplace(std::string(key)).first;
}

// A part of a job key, ordered bytewise.
template <size_t kSize>
struct KeyPart {
  char bytes[kSize] = {};

  KeyPart() noexcept = default;
  explicit KeyPart(const char* data) noexcept { std::memcpy(bytes, data, kSize); }
  bool operator==(const KeyPart& other) const noexcept { return std::memcmp(bytes, other.bytes, kSize) == 0; }
  std::strong_ordering operator<=>(const KeyPart& other) const noexcept {
    const auto head = big_endian(load<uint64_t>(bytes)) <=> big_endian(load<uint64_t>(other.bytes));
    return head != 0 ? head : std::memcmp(bytes, other.bytes, kSize) <=> 0;
  }
};

using ScopeKey = KeyPart<kScopeBytes>;
using JobOrder = KeyPart<JobKey::kOrderBytes>;  // identifies a job and gives its place in lease order

// Whether the kind is one of CONTROL_KINDS in config.py.
inline bool is_control_kind(std::string_view kind) noexcept {
  return kind == "telha.schedule" || kind == "telha.signal" || kind == "telha.wake";
}
inline bool is_control_kind(const Bytes& kind) noexcept { return is_control_kind(view_of(kind)); }

// The properties of a job that limits depend on.
struct JobTraits {
  std::string_view scope;
  std::string_view kind;
  std::string_view group;  // empty if there is none

  static JobTraits of(const char* key, const record::RecordView& job) noexcept {
    return {{key, kScopeBytes}, view_of(job.kind), view_of(job.group)};
  }

  bool is_control() const noexcept { return is_control_kind(kind); }
};

// The stored definition of a limit. In numbers, -1 means no bound.
struct LimitRule {
  enum class By : uint8_t { kGroup, kScope, kKind, kAll };

  std::string name;
  std::string scope;  // empty: all scopes
  std::string kinds;  // a KindFilter::name()
  By by = By::kAll;
  int64_t running = -1;
  int64_t rate_count = -1;
  int64_t rate_us = -1;
  int64_t waiting = -1;
  bool is_ordered = false;

  // Reads the value of a limit row. Returns false if it is invalid.
  bool decode(std::string_view value) noexcept {
    constexpr size_t kFlagBytes = 3;
    if (value.size() < 4 * sizeof(int64_t) + kFlagBytes) return false;
    for (int64_t* number : {&running, &rate_count, &rate_us, &waiting}) {
      *number = static_cast<int64_t>(big_endian(load<uint64_t>(value.data())));
      if (*number < -1) return false;
      value.remove_prefix(sizeof(int64_t));
    }
    is_ordered = value[0] != 0;
    by = static_cast<By>(value[1]);
    const size_t scope_bytes = value[2] != 0 ? kScopeBytes : 0;
    if (by > By::kAll || value.size() < kFlagBytes + scope_bytes) return false;
    scope = value.substr(kFlagBytes, scope_bytes);
    kinds = value.substr(kFlagBytes + scope_bytes);
    return KindFilter::is_name(kinds) && (has_rate() ? rate_us > 0 : rate_count == -1 && rate_us == -1);
  }

  bool has_rate() const noexcept { return rate_count > 0; }
  bool restricts_leases() const noexcept { return running >= 0 || has_rate(); }
  // True if all the jobs of a key are in one scope.
  bool is_within_scope() const noexcept { return by <= By::kScope || !scope.empty(); }

  bool matches_kind(std::string_view kind) const noexcept {
    return kinds.empty() || KindFilter::of(kinds).matches(kind);
  }
  bool matches(const JobTraits& job) const noexcept {
    return (by != By::kGroup || !job.group.empty()) && (scope.empty() || scope == job.scope) && matches_kind(job.kind);
  }
  // Whether the rules other than `waiting` apply to a job.
  bool governs(const JobTraits& job) const noexcept { return matches(job) && !job.is_control(); }
  bool keeps_starts_of(const LimitRule& old) const noexcept {
    return has_rate() && scope == old.scope && kinds == old.kinds && by == old.by;
  }
};

// What one key of a limit is using.
struct KeyUsage {
  int64_t running = 0;
  int64_t starts = 0;
  std::set<JobOrder> retried;  // pending jobs that were leased before; only for an ordered limit

  bool is_unused() const noexcept { return running == 0 && starts == 0 && retried.empty(); }
};

class Limit : public LimitRule {
 public:
  static constexpr std::string_view kStartPrefix = "start:";
  static constexpr size_t kStartBytes = 16;  // time, nonce

  struct Start {
    int64_t at_us;
    uint64_t nonce;
    TextMap<KeyUsage>::value_type* key;
  };

  TextMap<KeyUsage> keys;    // only those in use
  std::deque<Start> starts;  // those in the rate window, oldest first

  // The result is valid until the next call.
  std::string_view key_of(const JobTraits& job) noexcept {
    if (by == By::kGroup) return key_buffer_.assign(job.scope).append(job.group);
    return by == By::kScope ? job.scope : by == By::kKind ? job.kind : std::string_view("");
  }

  // The inverse of key_of(). Traits that differ among the key's jobs are empty.
  JobTraits traits_of(std::string_view key) const noexcept {
    if (by > By::kScope) return {scope, key, {}};
    return {key.substr(0, kScopeBytes), {}, key.substr(kScopeBytes)};
  }

  bool is_key(std::string_view key) const noexcept {
    if (by == By::kGroup) return key.size() > kScopeBytes;
    return by == By::kScope ? key.size() == kScopeBytes : key.empty() == (by == By::kAll);
  }

  const KeyUsage& usage_of(const JobTraits& job) noexcept {
    const auto found = keys.empty() ? keys.end() : keys.find(key_of(job));
    return found == keys.end() ? unused_ : found->second;
  }

  bool is_at_running(const KeyUsage& usage) const noexcept { return running >= 0 && usage.running >= running; }
  bool is_at_rate(const KeyUsage& usage) const noexcept { return has_rate() && usage.starts >= rate_count; }

  // The number of further leases that a key allows now.
  int64_t room(const KeyUsage& usage) const noexcept {
    return std::min(running >= 0 ? running - usage.running : INT64_MAX,
                    has_rate() ? rate_count - usage.starts : INT64_MAX);
  }

  void add_start(std::string_view key, int64_t at_us, uint64_t nonce) noexcept {
    auto& entry = entry_of(keys, key);
    ++entry.second.starts;
    if (starts.empty() || starts.back().at_us <= at_us) return starts.push_back({at_us, nonce, &entry});
    // The clock stepped back across a crash.
    const auto is_earlier = [&](const Start& start) { return start.at_us <= at_us; };
    starts.insert(std::partition_point(starts.begin(), starts.end(), is_earlier), {at_us, nonce, &entry});
  }

  // When a start leaves the rate window.
  int64_t end_of(const Start& start) const noexcept { return start.at_us + std::min(rate_us, INT64_MAX - start.at_us); }

  // When a key that is at its rate allows the next start.
  int64_t next_start_us(const KeyUsage& usage) const noexcept {
    int64_t excess = usage.starts - rate_count;
    for (const Start& start : starts) {
      if (&start.key->second == &usage && excess-- == 0) return end_of(start);
    }
    return INT64_MAX;
  }

  std::string start_row(int64_t at_us, uint64_t nonce) const noexcept {
    const uint64_t words[] = {big_endian(static_cast<uint64_t>(at_us)), nonce};
    return (std::string(kStartPrefix) + name + '\0').append(reinterpret_cast<const char*>(words), kStartBytes);
  }

 private:
  std::string key_buffer_;
  KeyUsage unused_;
};

struct Limits {
  static constexpr size_t kMax = 64;

  std::list<Limit> all;
  std::vector<std::string> obsolete_rows;  // keys of start and slot rows that later writes should delete

  Limit* find(std::string_view name) noexcept {
    const auto found = std::ranges::find(all, name, &Limit::name);
    return found == all.end() ? nullptr : &*found;
  }

  void remove(std::string_view name) noexcept {
    all.remove_if([&](const Limit& limit) { return limit.name == name; });
  }

  void set(const LimitRule& rule) noexcept {
    Limit* limit = find(rule.name);
    if (limit == nullptr || !rule.keeps_starts_of(*limit)) {
      remove(rule.name);
      limit = &*all.emplace(std::ranges::upper_bound(all, rule.name, {}, &Limit::name));
    }
    static_cast<LimitRule&>(*limit) = rule;
  }
};

}  // namespace telha
