// The reusable per-thread write batch, with its count deltas and the finished jobs that have dependents.
#pragma once

#include <rocksdb/write_batch.h>

#include <cstring>

#include "cache/job_counts.hpp"
#include "record/job_id.hpp"

namespace telha {

// Write batches that are used again, because a new one grows to its size by several allocations; and what
// each does to the numbers of jobs.

struct ThreadBatch {
  rocksdb::WriteBatch batch;
  CountDeltas deltas;
  IdSet finished;  // jobs whose dependents are to be told, whichever batch of the verb has ended them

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
    thread_local ThreadBatch gathered;
    return gathered;
  }

  // In a shared object a thread's own variables are found by a call each time. This pointer is so small that it has
  // room in what the loader keeps ready for those of such libraries, where they need none.
#ifdef __GLIBC__
  [[gnu::tls_model("initial-exec")]]
#endif
  static inline thread_local constinit ThreadBatch* current_ = nullptr;
};

// An empty batch, the calling thread's own: valid until the thread asks for the next.
inline rocksdb::WriteBatch* reset_thread_batch() noexcept {
  constexpr size_t kMaxRetainedBytes = 1 << 20;  // a larger one is not kept for the life of the thread
  ThreadBatch& gathered = ThreadBatch::of_thread();
  if (gathered.batch.GetDataSize() > kMaxRetainedBytes) {
    gathered.batch = rocksdb::WriteBatch();
  } else {
    gathered.batch.Clear();
  }
  gathered.deltas.clear();
  return &gathered.batch;
}

// What a fresh batch does to the numbers of jobs. Requires the thread that asked for it.
inline CountDeltas* thread_count_deltas() noexcept { return &ThreadBatch::of_thread().deltas; }

// The same for any batch; null when it moves no job.
inline CountDeltas* count_deltas_of(const rocksdb::WriteBatch* batch) noexcept {
  ThreadBatch& gathered = ThreadBatch::of_thread();
  return batch == &gathered.batch && !gathered.deltas.is_empty() ? &gathered.deltas : nullptr;
}

// That a job has ended for which others wait, or did: noted in the write that ends it, so that a crash before
// those are told loses nothing. Knows no verb; ops/release_dependents.pxd tells them.

constexpr char kLinkPrefix = 1;           // what a key in the family `links` begins with: who depends on whom, ...
constexpr char kReleaseMarkerPrefix = 2;  // ... and whose end is to be told
constexpr size_t kReleaseMarkerBytes = 1 + JobId::kBytes;

// What this thread's verb has to tell once it is done.
inline IdSet* thread_finished_jobs() noexcept { return &ThreadBatch::of_thread().finished; }

inline void encode_release_marker(char* out, const char* job_id) noexcept {
  *out = kReleaseMarkerPrefix;
  std::memcpy(out + 1, job_id, JobId::kBytes);
}

// The mark is another one for each end, so that whoever has told of one does not take away the row of the next. Apart
// from the code of every transition, as few have it.
[[gnu::cold, gnu::noinline]] inline void put_release_marker(rocksdb::WriteBatch* batch,
                                                            rocksdb::ColumnFamilyHandle* links, const char* job_id,
                                                            uint64_t mark) noexcept {
  char key[kReleaseMarkerBytes];
  encode_release_marker(key, job_id);
  (void)batch->Put(links, {key, sizeof key}, {reinterpret_cast<const char*>(&mark), sizeof mark});
  thread_finished_jobs()->add(job_id);
}

}  // namespace telha
