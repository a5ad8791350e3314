// Job ids as values: the 16-byte id, its hash, and an ordered set of ids.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>
#include <functional>
#include <set>
#include <string_view>

#include "record/bytes.hpp"

namespace telha {

// A job id stored inline, for use as a hash table key.
struct JobId {
  uint64_t words[2] = {0, 0};

  JobId() noexcept = default;
  explicit JobId(const char* bytes) noexcept { std::memcpy(words, bytes, kJobIdBytes); }

  // Hashes a string to a pseudo-id. Only for lock tables, where a collision merely causes an unnecessary wait.
  static JobId of_text(std::string_view text) noexcept {
    JobId id;
    id.words[0] = std::hash<std::string_view>{}(text);
    id.words[1] = ~id.words[0];  // a real UUIDv7 has this pattern with a probability of about 2^-64
    return id;
  }

  bool operator==(const JobId& other) const noexcept = default;
};

// Maps ids created within a few microseconds of each other to adjacent slots in a table of 2^bits slots. Jobs are
// leased and finished roughly in creation order, so this improves CPU cache locality.
struct JobIdHash {
  static constexpr int kNeighbourBits = 2;

  size_t operator()(const JobId& id, int bits) const noexcept {
    constexpr uint64_t kGoldenRatio = 0x9E3779B97F4A7C15u;
    const uint64_t time = big_endian(id.words[0]);  // UUIDv7: 48 bits of milliseconds, 4 of version, 12 of microseconds
    const uint64_t us = (time >> 16) * 1000 + (time & 0xFFF);
    const uint64_t group = (us >> kNeighbourBits) * kGoldenRatio >> (64 - bits + kNeighbourBits);
    return group << kNeighbourBits | (us & ((1u << kNeighbourBits) - 1));
  }
};

// A set of job ids in bytewise order, which is also the order of rows keyed by id.
class IdSet {
 public:
  // Returns false if the id was already present.
  bool add(const char* id) noexcept { return ids_.insert(entry_of(id)).second; }

  bool contains(const char* id) const noexcept { return ids_.contains(entry_of(id)); }
  bool is_empty() const noexcept { return ids_.empty(); }
  void clear() noexcept { ids_.clear(); }

  bool has_id_at_or_before(const char* id) const noexcept {
    return !ids_.empty() && std::memcmp(ids_.begin()->data(), id, kJobIdBytes) <= 0;
  }

  // Removes the smallest id and copies it to `out`. The set must not be empty.
  void pop_first(char* out) noexcept {
    std::copy(ids_.begin()->begin(), ids_.begin()->end(), out);
    ids_.erase(ids_.begin());
  }

 private:
  using Id = std::array<unsigned char, kJobIdBytes>;  // unsigned, to sort like RocksDB keys

  static Id entry_of(const char* id) noexcept {
    Id entry;
    std::copy_n(id, entry.size(), entry.begin());
    return entry;
  }

  std::set<Id> ids_;
};

}  // namespace telha
