// The argument and result of a shared queue's "renew" call. Both ends are on one machine, so integers are native.
//
//   request, per lease:  u8 has_scope, 32 scope, 16 job id, u64 generation, u32 size, worker id
//   reply, per lease:    u8 RenewResult, i64 deadline, i64 TTL
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "keeper/keeper.hpp"
#include "record/bytes.hpp"

namespace telha {

inline constexpr size_t kPackedLeaseBytes = 1 + 32 + 16 + 8 + 4;  // without the worker id
inline constexpr size_t kPackedResultBytes = 1 + 8 + 8;

template <typename Word>
inline void append_word(std::string* out, Word word) noexcept {
  out->append(reinterpret_cast<const char*>(&word), sizeof word);
}

inline std::string pack_renewals(std::span<const Renewal> renewals) noexcept {
  static constexpr char kNoScope[32] = {};
  std::string request;
  for (const Renewal& renewal : renewals) {
    request.push_back(renewal.scope != nullptr ? 1 : 0);
    request.append(renewal.scope != nullptr ? renewal.scope : kNoScope, 32).append(renewal.job_id, 16);
    append_word(&request, renewal.lease_generation);
    append_word(&request, static_cast<uint32_t>(renewal.worker_id.size));
    request.append(renewal.worker_id.data, renewal.worker_id.size);
  }
  return request;
}

// Renews the leases of an untrusted request in the owner. Returns false, having changed nothing, if it is malformed.
inline bool answer_renewals(const Renewer& renewer, Bytes request, int64_t now_us, std::string* reply) noexcept {
  std::vector<Renewal> renewals;
  for (std::string_view rest(request.data, request.size); !rest.empty();) {
    if (rest.size() < kPackedLeaseBytes || renewals.size() == kMaxBatchJobs) return false;
    const char* const lease = rest.data();
    rest.remove_prefix(kPackedLeaseBytes);
    const size_t worker_bytes = load<uint32_t>(lease + 57);
    if (worker_bytes > rest.size()) return false;
    renewals.push_back({.scope = lease[0] != 0 ? lease + 1 : nullptr,
                        .job_id = lease + 33,
                        .known_key = nullptr,
                        .worker_id = {rest.data(), worker_bytes},
                        .lease_generation = load<uint64_t>(lease + 49)});
    rest.remove_prefix(worker_bytes);
  }
  if (renewals.empty()) return false;
  const bool is_open = renewer.renew(renewer.store, renewals.data(), renewals.size(), now_us);
  for (const Renewal& renewal : renewals) {
    reply->push_back(static_cast<char>(is_open ? renewal.result : RenewResult::kUnreachable));
    append_word(reply, renewal.deadline_us);
    append_word(reply, renewal.ttl_us);
  }
  return true;
}

// Stores the results of a request. `reply` must hold kPackedResultBytes per renewal.
inline void unpack_results(const char* reply, std::span<Renewal> renewals) noexcept {
  for (Renewal& renewal : renewals) {
    renewal.result = std::min(static_cast<RenewResult>(load<uint8_t>(reply)), RenewResult::kUnreachable);
    renewal.deadline_us = load<int64_t>(reply + 1);
    renewal.ttl_us = load<int64_t>(reply + 9);
    reply += kPackedResultBytes;
  }
}

}  // namespace telha
