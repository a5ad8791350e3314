// Limits, and how much of each is in use. docs/internals/format.md specifies their rows. Requires the store mutex.
#pragma once

#include <list>
#include <set>
#include <vector>

#include "cache/limit_rule.hpp"
#include "cache/sliding_window.hpp"

namespace telha {

// The windows of a key. A cooldown is an entry whose time is its end, in a window of length 0.
enum Meter : uint8_t { kStarts, kCosts, kCooldown };
inline constexpr Meter kMeters[] = {kStarts, kCosts, kCooldown};

// The key of an entry's row is the prefix, the limit's name, byte 0, the time and the id.
inline constexpr struct {
  std::string_view prefix;
  size_t id_bytes;
} kMeterRows[] = {{"start:", 8}, {"cost:", sizeof(SlidingWindow::Id)}, {"cooldown:", 8}};

inline SlidingWindow::Id start_id(uint64_t nonce) noexcept {
  SlidingWindow::Id id{};
  std::memcpy(id.data(), &nonce, sizeof nonce);
  return id;
}

inline SlidingWindow::Id cost_id(const char* job_id, uint64_t generation) noexcept {
  SlidingWindow::Id id;
  generation = big_endian(generation);
  std::memcpy(id.data(), job_id, kJobIdBytes);
  std::memcpy(id.data() + kJobIdBytes, &generation, sizeof generation);
  return id;
}

// What one key of a limit is using.
struct KeyUsage {
  Bounds bounds;  // with the key's override
  int64_t running = 0;
  int64_t awaited_room = INT64_MAX;  // the least that a refused job needs of the budget, since the key was reopened
  SlidingWindow windows[std::size(kMeters)];
  std::set<JobOrder> retried;  // pending jobs that were leased before; only for an ordered limit

  bool is_unused() const noexcept {
    return running == 0 && retried.empty() && std::ranges::all_of(windows, &SlidingWindow::is_empty);
  }

  bool is_at_running() const noexcept { return bounds.running >= 0 && running >= bounds.running; }
  bool is_at_rate() const noexcept { return bounds.has_rate() && windows[kStarts].total() >= bounds.rate_count; }
  bool is_cooling() const noexcept { return !windows[kCooldown].is_empty() && bounds.restricts_leases(); }

  // The number of further leases that the key allows now, apart from its budget.
  int64_t room() const noexcept {
    if (is_cooling()) return 0;
    return std::min(bounds.running >= 0 ? bounds.running - running : INT64_MAX,
                    bounds.has_rate() ? bounds.rate_count - windows[kStarts].total() : INT64_MAX);
  }
  int64_t budget_room() const noexcept { return bounds.cost_count - windows[kCosts].total(); }

  int64_t length_us(Meter meter) const noexcept {
    return meter == kStarts ? bounds.rate_us : meter == kCosts ? bounds.cost_us : 0;
  }

  // When a key that is at its rate allows the next start.
  int64_t next_start_us() const noexcept { return windows[kStarts].falls_to_us(bounds.rate_count - 1, bounds.rate_us); }
  // When a budget that lacks room for a cost has it, or -1 if it never does.
  int64_t fits_at_us(int64_t cost) const noexcept {
    return windows[kCosts].falls_to_us(bounds.cost_count - cost, bounds.cost_us);
  }
  // -1 if there is no cooldown.
  int64_t cooldown_until_us() const noexcept { return windows[kCooldown].falls_to_us(0, 0); }

  // Whether a window holds back jobs.
  bool is_blocked_by(Meter meter) const noexcept {
    if (meter == kCosts) return awaited_room != INT64_MAX && awaited_room > budget_room();
    return meter == kStarts ? is_at_rate() : is_cooling();
  }
};

class Limit : public LimitRule {
 public:
  static constexpr std::string_view kOverridePrefix = "override:";

  using Key = TextMap<KeyUsage>::value_type;

  TextMap<KeyUsage> keys;  // only those in use

  // The result is valid until the next call.
  std::string_view key_of(const JobTraits& job) noexcept {
    if (by == By::kGroup) return key_buffer_.assign(job.scope).append(job.group);
    return by == By::kScope ? job.scope : by == By::kKind ? job.kind : std::string_view("");
  }

  const Bounds* override_of(std::string_view key) const noexcept {
    const auto found = overrides_.empty() ? overrides_.end() : overrides_.find(key);
    return found == overrides_.end() ? nullptr : &found->second;
  }

  Bounds bounds_of(std::string_view key) const noexcept {
    const Bounds* const own = override_of(key);
    return own == nullptr ? Bounds(*this) : overridden(*own);
  }

  // The result for a key that is not in use is valid until the next call.
  KeyUsage& usage_of(std::string_view key) noexcept {
    const auto found = keys.empty() ? keys.end() : keys.find(key);
    if (found != keys.end()) return found->second;
    unused_.bounds = bounds_of(key);
    return unused_;
  }
  KeyUsage& usage_of(const JobTraits& job) noexcept { return usage_of(key_of(job)); }

  // Finds or adds a key. The caller must erase it again if it stays unused.
  Key& use(std::string_view key) noexcept {
    if (const auto found = keys.find(key); found != keys.end()) return *found;
    Key& added = *keys.try_emplace(std::string(key)).first;
    added.second.bounds = bounds_of(key);
    return added;
  }

  // Changing the limit.

  // Takes a new definition that has the same `by`.
  void replace(const LimitRule& rule) noexcept {
    const bool is_kept[] = {keeps(kStarts, rule), keeps(kCosts, rule), keeps(kCooldown, rule)};
    static_cast<LimitRule&>(*this) = rule;
    ends_.clear();
    for (Key& key : keys) {
      key.second.bounds = bounds_of(key.first);
      for (const Meter meter : kMeters) {
        if (!is_kept[meter]) key.second.windows[meter] = {};
        list_end(key, meter);
      }
    }
  }

  // Null removes the override.
  void set_override(std::string_view key, const Bounds* own) noexcept {
    own != nullptr ? (void)(entry_of(overrides_, key).second = *own) : (void)overrides_.erase(std::string(key));
    change_windows(key, [&](KeyUsage& usage) { usage.bounds = bounds_of(key); });
  }

  // Null ends the cooldown.
  void set_cooldown(std::string_view key, const SlidingWindow::Entry* entry) noexcept {
    change_windows(key, [&](KeyUsage& usage) {
      usage.windows[kCooldown] = {};
      if (entry != nullptr) usage.windows[kCooldown].add(*entry);
    });
  }

  // Resets the usage that is derived from jobs.
  void forget_jobs() noexcept {
    for (auto& [key, usage] : keys) {
      usage.running = 0;
      usage.awaited_room = INT64_MAX;
      usage.retried.clear();
    }
    std::erase_if(keys, [](const Key& key) { return key.second.is_unused(); });
  }

  // Windows.

  void record(Key& key, Meter meter, const SlidingWindow::Entry& entry) noexcept {
    SlidingWindow& window = key.second.windows[meter];
    if (!window.is_empty() && window.front().at_us <= entry.at_us) return window.add(entry);
    unlist_end(key, meter);
    window.add(entry);
    list_end(key, meter);
  }

  // Removes the entries that have left their windows, and appends their rows to `obsolete_rows`. Calls `open(key)` for
  // each key that has stopped holding back jobs.
  void advance(int64_t now_us, std::vector<std::string>* obsolete_rows, auto open) noexcept {
    while (!ends_.empty() && ends_.begin()->at_us <= static_cast<uint64_t>(now_us)) {
      auto end = ends_.extract(ends_.begin());
      const Meter meter = end.value().meter;
      auto& [key, usage] = *end.value().key;
      SlidingWindow& window = usage.windows[meter];
      const bool was_blocked = usage.is_blocked_by(meter);
      obsolete_rows->push_back(row_key(meter, window.front()));
      window.pop_front();
      if (!window.is_empty()) {
        end.value().at_us = window.front().end_us(usage.length_us(meter));
        ends_.insert(std::move(end));
      }
      if (was_blocked && !usage.is_blocked_by(meter)) open(key);
      if (usage.is_unused()) keys.erase(keys.find(key));
    }
  }

  // Lowers `due_us` to the time when a window stops holding back a key for which `is_wanted(traits)`. The result may be
  // early if there are more than `max_windows`.
  int64_t next_opening_us(int64_t due_us, size_t max_windows, auto is_wanted) const noexcept {
    for (const auto& [at_us, meter, key] : ends_) {
      if (at_us >= static_cast<uint64_t>(due_us)) break;
      if (max_windows-- == 0) return static_cast<int64_t>(at_us);
      const KeyUsage& usage = key->second;
      if (!usage.is_blocked_by(meter) || !is_wanted(traits_of(key->first))) continue;
      const int64_t opens_us = meter == kStarts  ? usage.next_start_us()
                               : meter == kCosts ? usage.fits_at_us(usage.awaited_room)
                                                 : usage.cooldown_until_us();
      if (opens_us >= 0) due_us = std::min(due_us, opens_us);
    }
    return due_us;
  }

  // Rows.

  std::string override_row(std::string_view key) const noexcept {
    return (std::string(kOverridePrefix) + name + '\0').append(key);
  }

  std::string row_key(Meter meter, const SlidingWindow::Entry& entry) const noexcept {
    const auto& [prefix, id_bytes] = kMeterRows[meter];
    std::string row;
    row.reserve(prefix.size() + name.size() + 1 + sizeof entry.at_us + id_bytes);
    row.append(prefix).append(name).push_back('\0');
    row.append(big_endian_text(static_cast<uint64_t>(entry.at_us))).append(entry.id.data(), id_bytes);
    return row;
  }

  static std::string row_value(Meter meter, const SlidingWindow::Entry& entry, std::string_view key) noexcept {
    return meter == kCosts ? big_endian_text(static_cast<uint64_t>(entry.amount)).append(key) : std::string(key);
  }

  // These read a row, given its key after the name. They return false if it is invalid or does not fit this limit.
  bool load_override(std::string_view key, std::string_view value) noexcept {
    Bounds own;
    return is_key(key) && own.decode_override(value) && overrides_.emplace(key, own).second;
  }
  bool load_entry(Meter meter, std::string_view rest, std::string_view value) noexcept {
    if (!has(meter) || rest.size() != sizeof(int64_t) + kMeterRows[meter].id_bytes) return false;
    if (meter == kCosts && value.size() < sizeof(int64_t)) return false;
    SlidingWindow::Entry entry{take_number(&rest), meter == kCosts ? take_number(&value) : 1, {}};
    std::ranges::copy(rest, entry.id.begin());
    if (entry.at_us < 0 || static_cast<uint64_t>(entry.amount) > record::kMaxCost || !is_key(value)) return false;
    record(use(value), meter, entry);
    return true;
  }

  // Visits the rows that do not survive the limit's replacement by `rule`, or its removal if that is null.
  void for_each_dropped_row(const LimitRule* rule, auto visit) const noexcept {
    for (const Meter meter : kMeters) {
      if (rule != nullptr && keeps(meter, *rule)) continue;
      for (const auto& [key, usage] : keys) {
        for (const SlidingWindow::Entry& entry : usage.windows[meter].entries()) visit(row_key(meter, entry));
      }
    }
    if (rule != nullptr && rule->by == by) return;
    for (const auto& [key, own] : overrides_) visit(override_row(key));
  }

 private:
  // When the first entry of a window leaves it.
  struct End {
    uint64_t at_us;
    Meter meter;
    Key* key;

    auto operator<=>(const End&) const noexcept = default;
  };

  static bool has(const Bounds& bounds, Meter meter) noexcept {
    return meter == kCooldown || (meter == kStarts ? bounds.has_rate() : bounds.has_budget());
  }
  bool has(Meter meter) const noexcept { return has(*this, meter); }
  bool keeps(Meter meter, const LimitRule& rule) const noexcept {
    return rule.by == by && has(rule, meter) && (meter == kCooldown || (rule.scope == scope && rule.kinds == kinds));
  }

  static End end_of(Key& key, Meter meter) noexcept {
    return {key.second.windows[meter].front().end_us(key.second.length_us(meter)), meter, &key};
  }
  void list_end(Key& key, Meter meter) noexcept {
    if (!key.second.windows[meter].is_empty()) ends_.insert(ends_.end(), end_of(key, meter));
  }
  void unlist_end(Key& key, Meter meter) noexcept {
    if (!key.second.windows[meter].is_empty()) ends_.erase(end_of(key, meter));
  }

  // Applies a change that may alter the lengths or first entries of a key's windows.
  void change_windows(std::string_view text, auto change) noexcept {
    Key& key = use(text);
    for (const Meter meter : kMeters) unlist_end(key, meter);
    change(key.second);
    for (const Meter meter : kMeters) list_end(key, meter);
    if (key.second.is_unused()) keys.erase(keys.find(text));
  }

  TextMap<Bounds> overrides_;
  std::set<End> ends_;  // of every window that has entries
  std::string key_buffer_;
  KeyUsage unused_;
};

struct Limits {
  static constexpr size_t kMax = 64;

  std::list<Limit> all;
  std::vector<std::string> obsolete_rows;  // keys of rows that no longer count, which later writes should delete

  Limit* find(std::string_view name) noexcept {
    const auto found = std::ranges::find(all, name, &Limit::name);
    return found == all.end() ? nullptr : &*found;
  }

  void remove(std::string_view name) noexcept {
    all.remove_if([&](const Limit& limit) { return limit.name == name; });
  }

  void set(const LimitRule& rule) noexcept {
    Limit* limit = find(rule.name);
    if (limit == nullptr || limit->by != rule.by) {
      remove(rule.name);
      limit = &*all.emplace(std::ranges::upper_bound(all, rule.name, {}, &Limit::name));
    }
    limit->replace(rule);
  }

  bool has_running_limit(const JobTraits& job) const noexcept {
    return std::ranges::any_of(all, [&](const Limit& limit) { return limit.running >= 0 && limit.governs(job); });
  }

  // Whether any limit names a kind, for whichever scope or group.
  bool covers(std::string_view kind) const noexcept {
    return std::ranges::any_of(all, [&](const Limit& limit) { return limit.matches_kind(kind); });
  }

  // Whether `test(retried jobs)` holds for any ordered key of a job that has such jobs. The first is the key's holder.
  bool any_held_key(const JobTraits& job, auto test) noexcept {
    return std::ranges::any_of(all, [&](Limit& limit) {
      if (!limit.is_ordered || !limit.governs(job)) return false;
      const std::set<JobOrder>& retried = limit.usage_of(job).retried;
      return !retried.empty() && test(retried);
    });
  }

  bool is_holder(const JobTraits& job, const JobOrder& order) noexcept {
    return any_held_key(job, [&](const auto& retried) { return *retried.begin() == order; });
  }
};

}  // namespace telha
