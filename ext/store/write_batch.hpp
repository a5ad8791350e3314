// The reusable per-thread write batch, with its deltas for the caches and the finished jobs that have dependents.
#pragma once

#include <rocksdb/write_batch.h>

#include <algorithm>
#include <cstring>

#include "cache/finished_windows.hpp"
#include "cache/job_counts.hpp"
#include "record/job_id.hpp"
#include "storage/group_commit.hpp"
#include "storage/status.hpp"
#include "store/client_calls.hpp"
#include "store/repeats.hpp"

namespace telha {

// Per-thread write state. The batch is reused because a new one needs several allocations to reach its size.
struct ThreadBatch {
  rocksdb::WriteBatch batch;
  CountDeltas deltas;
  FinishedDeltas finished_deltas;
  IdSet finished;  // jobs with dependents to release; accumulates across an operation's batches
  ClientCall call;
  Repeats repeats;
  GroupCommit::Deferral deferral;
  Status lost_read;  // set if the current operation may have read a write that was then lost

  ThreadBatch() noexcept = default;
  ThreadBatch(const ThreadBatch&) = delete;
  ThreadBatch& operator=(const ThreadBatch&) = delete;
  ~ThreadBatch() { current_ = nullptr; }

  static ThreadBatch& of_thread() noexcept {
    if (current_ == nullptr) current_ = &make();
    return *current_;
  }

 private:
  [[gnu::noinline]] static ThreadBatch& make() noexcept {
    thread_local ThreadBatch state;
    return state;
  }

  // In a shared library, each thread_local access normally calls __tls_get_addr(). One pointer fits in the static TLS
  // space that glibc reserves for such libraries, where access needs no call.
#ifdef __GLIBC__
  [[gnu::tls_model("initial-exec")]]
#endif
  static inline thread_local constinit ThreadBatch* current_ = nullptr;
};

// Replaces the status of this thread's last operation with an error if it may have read a write that was then lost.
// Call before reporting any result or rejection. A CallGuard finds this out when it ends, too late to change the
// status.
inline void check_reads(Status* status) noexcept {
  Status& lost_read = ThreadBatch::of_thread().lost_read;
  if (lost_read.ok()) [[likely]]
    return;
  if (status->code != StatusCode::kWriteFailed) *status = lost_read;  // that rejection depends on no row
  lost_read = Status{};
}

// Clears and returns the calling thread's batch, invalidating any earlier use of it.
inline rocksdb::WriteBatch* reset_thread_batch() noexcept {
  // Growing a buffer copies its payloads again, so a large one is reused for as long as the batches are large.
  constexpr size_t kAlwaysKeptBytes = 2 << 20, kMaxKeptBytes = 16 << 20;
  ThreadBatch& state = ThreadBatch::of_thread();
  if (state.batch.Data().capacity() > std::clamp(4 * state.batch.GetDataSize(), kAlwaysKeptBytes, kMaxKeptBytes)) {
    state.batch = rocksdb::WriteBatch();
  } else {
    state.batch.Clear();
  }
  state.deltas.clear();
  state.finished_deltas.clear();
  state.repeats.bytes = 0;
  return &state.batch;
}

// The repeats of the calling thread's batch.
inline Repeats* thread_repeats() noexcept { return &ThreadBatch::of_thread().repeats; }

// The deltas of the calling thread's batch.
inline CountDeltas* thread_count_deltas() noexcept { return &ThreadBatch::of_thread().deltas; }
inline FinishedDeltas* thread_finished_deltas() noexcept { return &ThreadBatch::of_thread().finished_deltas; }

// Returns null unless `batch` is the calling thread's batch.
inline ThreadBatch* thread_state_of(const rocksdb::WriteBatch* batch) noexcept {
  ThreadBatch& state = ThreadBatch::of_thread();
  return batch == &state.batch ? &state : nullptr;
}

// When a job with dependents finishes, a release marker is written in the same batch, so that the dependents are
// released even after a crash. ops/release_dependents.pxd consumes the markers.
//
// The first byte of a key in the `links` column family distinguishes dependency links from release markers.

constexpr char kLinkPrefix = 1;
constexpr char kReleaseMarkerPrefix = 2;
constexpr size_t kReleaseMarkerBytes = 1 + kJobIdBytes;

// The finished jobs whose dependents this thread must release at the end of its operation.
inline IdSet* thread_finished_jobs() noexcept { return &ThreadBatch::of_thread().finished; }

inline void encode_release_marker(char* out, const char* job_id) noexcept {
  *out = kReleaseMarkerPrefix;
  std::memcpy(out + 1, job_id, kJobIdBytes);
}

// The nonce differs each time the job finishes, so that the release for one finish cannot delete the marker of a later
// one. Kept out of line because few transitions need it.
[[gnu::cold, gnu::noinline]] inline void put_release_marker(rocksdb::WriteBatch* batch,
                                                            rocksdb::ColumnFamilyHandle* links, const char* job_id,
                                                            uint64_t nonce) noexcept {
  char key[kReleaseMarkerBytes];
  encode_release_marker(key, job_id);
  (void)batch->Put(links, {key, sizeof key}, {reinterpret_cast<const char*>(&nonce), sizeof nonce});
  thread_finished_jobs()->add(job_id);
}

}  // namespace telha
