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

// A job's id as a value that tables are keyed by: 16 bytes, no allocation.

struct JobId {
  static constexpr size_t kBytes = 16;

  uint64_t words[2] = {0, 0};

  JobId() noexcept = default;
  explicit JobId(const char* bytes) noexcept { std::memcpy(words, bytes, kBytes); }

  // A stand-in for a text, for tables in which two that collide do no more than wait for each other.
  static JobId of_text(std::string_view text) noexcept {
    JobId id;
    id.words[0] = std::hash<std::string_view>{}(text);
    id.words[1] = ~id.words[0];  // no UUIDv7 looks like this, save for one in 2^64
    return id;
  }

  bool operator==(const JobId& other) const noexcept = default;
};

// Ids that were made within a few microseconds of each other lie side by side in a table of 2^bits slots: jobs are
// leased and finished in about the order in which they came, and so find their neighbours in the processor's cache.
struct JobIdHash {
  static constexpr int kNeighbourBits = 2;

  size_t operator()(const JobId& id, int bits) const noexcept {
    constexpr uint64_t kOdd = 0x9E3779B97F4A7C15u;
    const uint64_t time = big_endian(id.words[0]);  // UUIDv7: 48 bits of milliseconds, 4 of version, 12 of microseconds
    const uint64_t us = (time >> 16) * 1000 + (time & 0xFFF);
    const uint64_t group = (us >> kNeighbourBits) * kOdd >> (64 - bits + kNeighbourBits);
    return group << kNeighbourBits | (us & ((1u << kNeighbourBits) - 1));
  }
};

// Job ids, each once, in their order, which is that of their rows.

class IdSet {
 public:
  // Whether it was not there yet.
  bool add(const char* id) noexcept {
    Id added;
    std::copy_n(id, added.size(), added.begin());
    return ids_.insert(added).second;
  }

  bool is_empty() const noexcept { return ids_.empty(); }
  void clear() noexcept { ids_.clear(); }

  // Whether it has this one, or one before it.
  bool has_id_at_or_before(const char* id) const noexcept {
    return !ids_.empty() && std::memcmp(ids_.begin()->data(), id, JobId::kBytes) <= 0;
  }

  // Requires that it is not empty.
  void pop_first(char* out) noexcept {
    std::copy(ids_.begin()->begin(), ids_.begin()->end(), out);
    ids_.erase(ids_.begin());
  }

 private:
  using Id = std::array<unsigned char, JobId::kBytes>;  // which compare as bytes of keys do

  std::set<Id> ids_;
};

}  // namespace telha
