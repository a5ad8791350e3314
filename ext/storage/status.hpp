// The result of an engine operation. Native code returns errors as values and does not throw; python/errors.pxd
// converts them to the exceptions in telha_queue/errors.py.
#pragma once

#include <rocksdb/status.h>

#include <cstdint>
#include <memory>
#include <utility>

namespace telha {

// Receipts store these values, so new codes go at the end.
enum class StatusCode : int {
  kOk = 0,
  kNotFound,             // no such job in the scope
  kLeaseConflict,        // `generation`, `state` and holder() describe the stored job
  kInvalidTransition,    // `state` is the stored job's state
  kIdempotencyConflict,  // the Outcome holds the row of the job that owns the key
  kUniqueConflict,       // as above, and `state` is that job's state
  kAwaited,              // other jobs are blocked on this one
  kCorrupt,              // `reason` names what failed to decode
  kUnsupportedVersion,   // `cause`, if any, has the message
  kClosed,
  kForked,
  kWriteFailed,  // rejected because an earlier write failed; `cause` is that error, and `generation` as below
  kStorage,      // `cause` is the RocksDB error; `generation`, unless 0, is the free space that writes need
  kNoReceipt,    // the result of a retried call is unavailable; `reason` says why
  kBacklogFull,  // `generation` is the `waiting` bound of the limit named by limit_name()
  // Refuses a whole call, so no receipt has it. `generation` is the size of the repeats in bytes.
  kTooManyRepeats,
};

struct Status {
  StatusCode code = StatusCode::kOk;
  bool outcome_unknown = false;  // the failed write may still be present after a reopen
  uint8_t state = 0;
  uint64_t generation = 0;
  const char* reason = "";  // static string
  // Null if there is none. A pointer keeps the common OK case cheap: rocksdb::Status is slow to construct and move.
  std::shared_ptr<const rocksdb::Status> cause;

  rocksdb::Status rocks_status() const noexcept { return cause ? *cause : rocksdb::Status(); }
  const char* limit_name() const noexcept { return cause->getState(); }
  const char* holder() const noexcept { return cause ? cause->getState() : ""; }  // empty unless the job is leased

  bool ok() const noexcept { return code == StatusCode::kOk; }

  static Status of(StatusCode code) noexcept {
    Status status;
    status.code = code;
    return status;
  }
  static Status from_read(rocksdb::Status rocks_status) noexcept {
    if (rocks_status.ok()) return Status{};
    Status status = of(StatusCode::kStorage);
    status.cause = std::make_shared<rocksdb::Status>(std::move(rocks_status));
    return status;
  }
  static Status from_write(rocksdb::Status rocks_status) noexcept {
    Status status = from_read(std::move(rocks_status));
    status.outcome_unknown = !status.ok();
    return status;
  }
  static Status from_version_check(rocksdb::Status rocks_status) noexcept {
    Status status = from_read(std::move(rocks_status));
    if (status.rocks_status().IsNotSupported()) status.code = StatusCode::kUnsupportedVersion;
    return status;
  }
  static Status rejected(StatusCode code, uint64_t generation, uint8_t state) noexcept {
    Status status = of(code);
    status.generation = generation;
    status.state = state;
    return status;
  }
  [[gnu::noinline]] static Status lease_conflict(uint64_t generation, uint8_t state,
                                                 const rocksdb::Slice& holder) noexcept {
    Status status = rejected(StatusCode::kLeaseConflict, generation, state);
    if (!holder.empty()) status.cause = std::make_shared<rocksdb::Status>(rocksdb::Status::Busy(holder));
    return status;
  }
  static Status backlog_full(const rocksdb::Slice& limit, uint64_t waiting) noexcept {
    Status status = rejected(StatusCode::kBacklogFull, waiting, 0);
    status.cause = std::make_shared<rocksdb::Status>(rocksdb::Status::Busy(limit));
    return status;
  }
  static Status corrupt(const char* reason) noexcept {
    Status status = of(StatusCode::kCorrupt);
    status.reason = reason;
    return status;
  }
};

}  // namespace telha
