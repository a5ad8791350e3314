// Why a verb did not do what it was asked. A value, because nothing is thrown inside the core; `_rocks.pyx`
// turns it into one of the errors of telha_queue/errors.py.
#pragma once

#include <rocksdb/status.h>

#include <cstdint>
#include <memory>
#include <utility>

namespace telha {

enum class StatusCode : int {
  kOk = 0,
  kNotFound,             // no such job in that scope
  kLeaseConflict,        // held: generation in the row; state: state of the row
  kInvalidTransition,    // state: state of the row
  kIdempotencyConflict,  // its outcome has the row of the job that has the key
  kUniqueConflict,       // likewise; state: state of the row
  kAwaited,              // other jobs wait for it
  kCorrupt,              // why: what does not decode
  kUnsupportedVersion,
  kClosed,
  kForked,
  kWriteFailed,  // an earlier write failed; status: that first cause
  kStorage,      // status: what RocksDB said
};

struct Status {
  StatusCode code = StatusCode::kOk;
  bool outcome_unknown = false;  // a write was under way: it may be there after a reopen
  uint8_t state = 0;
  uint64_t generation = 0;
  const char* reason = "";  // static text
  // Null for none: every verb returns faults, nearly all of them fine, and a Status takes long to make and to move.
  std::shared_ptr<const rocksdb::Status> cause;

  rocksdb::Status rocks_status() const noexcept { return cause ? *cause : rocksdb::Status(); }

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
  static Status rejected(StatusCode code, uint64_t generation, uint8_t state) noexcept {
    Status status = of(code);
    status.generation = generation;
    status.state = state;
    return status;
  }
  static Status corrupt(const char* reason) noexcept {
    Status status = of(StatusCode::kCorrupt);
    status.reason = reason;
    return status;
  }
};

}  // namespace telha
