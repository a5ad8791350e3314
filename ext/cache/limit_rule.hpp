// The definition of a limit, and the properties of jobs that it refers to. docs/internals/format.md specifies its rows.
#pragma once

#include <compare>
#include <string>
#include <string_view>
#include <unordered_map>

#include "cache/kind_filter.hpp"
#include "cache/timer_heap.hpp"
#include "record/record.hpp"

namespace telha {

inline std::string_view view_of(const Bytes& bytes) noexcept { return {bytes.data, bytes.size}; }

inline std::string big_endian_text(uint64_t number) noexcept {
  const uint64_t word = big_endian(number);
  return {reinterpret_cast<const char*>(&word), sizeof word};
}

// Removes a big-endian number from the start of `text`, which must have one.
inline int64_t take_number(std::string_view* text) noexcept {
  const auto number = static_cast<int64_t>(big_endian(load<uint64_t>(text->data())));
  text->remove_prefix(sizeof number);
  return number;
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

// The numbers of a limit, or of an override. -1 means no bound, or inherited.
struct Bounds {
  int64_t running = -1;
  int64_t rate_count = -1;
  int64_t rate_us = -1;
  int64_t cost_count = -1;
  int64_t cost_us = -1;
  int64_t waiting = -1;

  // Reads the value of an override row. Returns false if it is invalid.
  bool decode_override(std::string_view value) noexcept {
    if (value.size() != sizeof(Bounds)) return false;
    for (int64_t* number : {&running, &rate_count, &rate_us, &cost_count, &cost_us, &waiting}) {
      *number = take_number(&value);
    }
    return is_valid();
  }

  // Reads the value of a budget row. Returns false, and changes nothing, if it is invalid.
  bool decode_budget(std::string_view value) noexcept {
    if (value.size() != 2 * sizeof(int64_t)) return false;
    const int64_t count = take_number(&value), window_us = take_number(&value);
    if (count <= 0 || window_us <= 0) return false;
    cost_count = count;
    cost_us = window_us;
    return true;
  }

  bool is_valid() const noexcept {
    const auto is_rate = [](int64_t count, int64_t us) { return count > 0 ? us > 0 : count == -1 && us == -1; };
    return running >= -1 && waiting >= -1 && is_rate(rate_count, rate_us) && is_rate(cost_count, cost_us);
  }

  bool has_rate() const noexcept { return rate_count > 0; }
  bool has_budget() const noexcept { return cost_count > 0; }
  bool restricts_leases() const noexcept { return running >= 0 || has_rate() || has_budget(); }
};

// The highest node of the job tree (cache/job_tree.hpp) that lies within one key of a limit.
enum class Level { kLane, kFlow, kKind };

// The stored definition of a limit.
struct LimitRule : Bounds {
  enum class By : uint8_t { kGroup, kScope, kKind, kAll };

  std::string name;
  std::string scope;  // empty: all scopes
  std::string kinds;  // a KindFilter::name()
  By by = By::kAll;
  bool is_ordered = false;

  // Reads the value of a limit row. Returns false if it is invalid.
  bool decode(std::string_view value) noexcept {
    constexpr size_t kFlagBytes = 3;
    if (value.size() < 4 * sizeof(int64_t) + kFlagBytes) return false;
    for (int64_t* number : {&running, &rate_count, &rate_us, &waiting}) *number = take_number(&value);
    is_ordered = value[0] != 0;
    by = static_cast<By>(value[1]);
    const size_t scope_bytes = value[2] != 0 ? kScopeBytes : 0;
    if (by > By::kAll || value.size() < kFlagBytes + scope_bytes) return false;
    scope = value.substr(kFlagBytes, scope_bytes);
    kinds = value.substr(kFlagBytes + scope_bytes);
    return KindFilter::is_name(kinds) && is_valid();
  }

  // The bounds of a key with an override, which can change only the rules that the limit has.
  Bounds overridden(const Bounds& own) const noexcept {
    Bounds bounds = *this;
    if (running >= 0 && own.running >= 0 && !is_ordered) bounds.running = own.running;
    if (waiting >= 0 && own.waiting >= 0) bounds.waiting = own.waiting;
    if (has_rate() && own.has_rate()) bounds.rate_count = own.rate_count, bounds.rate_us = own.rate_us;
    if (has_budget() && own.has_budget()) bounds.cost_count = own.cost_count, bounds.cost_us = own.cost_us;
    return bounds;
  }

  // True if all the jobs of a key are in one scope.
  bool is_within_scope() const noexcept { return by <= By::kScope || !scope.empty(); }
  Level level() const noexcept {
    return by == By::kGroup ? Level::kLane : is_within_scope() ? Level::kFlow : Level::kKind;
  }

  bool matches_kind(std::string_view kind) const noexcept {
    return kinds.empty() || KindFilter::of(kinds).matches(kind);
  }
  bool matches(const JobTraits& job) const noexcept {
    return (by != By::kGroup || !job.group.empty()) && (scope.empty() || scope == job.scope) && matches_kind(job.kind);
  }
  // Whether the rules other than `waiting` apply to a job.
  bool governs(const JobTraits& job) const noexcept { return matches(job) && !job.is_control(); }
  // Whether the key of `job` includes jobs of a kind.
  bool shares_key(const JobTraits& job, std::string_view kind) const noexcept {
    return by == By::kKind ? kind == job.kind : matches_kind(kind);
  }

  // The inverse of Limit::key_of(). Traits that differ among the key's jobs are empty.
  JobTraits traits_of(std::string_view key) const noexcept {
    if (by > By::kScope) return {scope, key, {}};
    return {key.substr(0, kScopeBytes), {}, key.substr(kScopeBytes)};
  }

  bool is_key(std::string_view key) const noexcept {
    if (by == By::kGroup) return key.size() > kScopeBytes;
    return by == By::kScope ? key.size() == kScopeBytes : key.empty() == (by == By::kAll);
  }
};

}  // namespace telha
