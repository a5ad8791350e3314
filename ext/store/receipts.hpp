// Receipts, which make a client's call take effect once even if the owner dies before it replies.
//
// A call is identified by its slot and a sequence number that increases within the slot. Its write batch also replaces
// the slot's receipt, so after any crash the receipt exists exactly if the call took effect. Only a retry reads it. A
// call that wrote nothing leaves no receipt and simply runs again.
//
// Sequence numbers are timestamps, which decide when a receipt expires. Correctness does not depend on any clock: the
// *horizon* is the highest sequence number ever deleted, and a retry at or below it that finds no receipt is refused.
// docs/internals/format.md describes the rows.
#pragma once

#include <algorithm>
#include <cstring>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "record/msgpack.hpp"
#include "record/record.hpp"
#include "store/client_calls.hpp"
#include "store/cursor.hpp"
#include "store/store.hpp"

namespace telha::receipts {

inline constexpr std::string_view kPrefix = "receipt:";
inline constexpr const char* kHorizonKey = "horizon";
inline constexpr uint64_t kLifetimeUs = 600'000'000;
inline constexpr size_t kMaxKept = 16'384;  // also the number of calls between two expiry passes
inline constexpr size_t kDeletesPerWrite = 256;
inline constexpr size_t kSequenceBytes = 8;
inline constexpr size_t kHeaderBytes = kSequenceBytes + 1;
inline constexpr uint8_t kIsNew = 1, kIsArchived = 2;

class Key {
 public:
  explicit Key(const Slot& slot) noexcept {
    std::memcpy(bytes_, kPrefix.data(), kPrefix.size());
    std::memcpy(bytes_ + kPrefix.size(), slot.words, kSlotBytes);
  }
  rocksdb::Slice slice() const noexcept { return {bytes_, sizeof bytes_}; }

 private:
  char bytes_[kPrefix.size() + kSlotBytes];
};

inline ClientCall* thread_call() noexcept { return &ThreadBatch::of_thread().call; }
inline bool has_call(Store* store) noexcept { return thread_call()->calls == &store->client_calls; }

// Whether this thread's call has already taken effect, so that its operation must call replay() instead of running.
inline bool is_replay(Store* store) noexcept {
  return has_call(store) && thread_call()->committed != ReceiptKind::kNone;
}

inline Status unavailable(const char* reason) noexcept {
  Status status = Status::of(StatusCode::kNoReceipt);
  status.reason = reason;
  return status;
}

// Writing.

// The most frequent outcomes are stored as a job id, which avoids writing each record twice. The job's later record is
// then an equally valid reply: a completed job is final, a repeated enqueue always returns the current record, and a
// lease is checked against its generation. Other records are copied, because a later one may carry another's lease.
inline bool is_stored_by_id(ReceiptKind kind, const Outcome& outcome) noexcept {
  constexpr char kCompleted = 2;
  if (!outcome.status.ok() || kind == ReceiptKind::kEnqueue || kind == ReceiptKind::kLease) return true;
  return kind == ReceiptKind::kUpdate && outcome.row.key()[Row::kStateAt] == kCompleted;
}

inline uint64_t generation_of(const Row& row) noexcept {
  Bytes worker_id;
  uint64_t generation = 0;
  record::read_lease_owner(row.value(), &worker_id, &generation);
  return generation;
}

inline void append(ReceiptKind kind, const Outcome& outcome, std::string* out) noexcept {
  const Row& row = outcome.row;
  if (kind == ReceiptKind::kFinish) {
    const bool is_lease = outcome.status.ok() && row.key()[Row::kStateAt] == record::kLeased;
    kind = is_lease ? ReceiptKind::kLease : ReceiptKind::kUpdate;
  }
  Bytes head{"", 0}, record{"", 0};
  if (outcome.status.code == StatusCode::kBacklogFull) {
    record = text(outcome.status.limit_name());
  } else if (outcome.status.code == StatusCode::kLeaseConflict) {
    record = text(outcome.status.holder());
  } else if (!row.is_null() && is_stored_by_id(kind, outcome)) {
    head = {row.job_id(), kJobIdBytes};
  } else if (!row.is_null()) {
    head = {row.key(), kKeyBytes};
    record = row.value();
  }
  char fields[32 + kKeyBytes];
  msgpack::Writer writer(fields);
  writer.uint(static_cast<uint64_t>(outcome.status.code));
  writer.uint((outcome.is_new ? kIsNew : 0u) | (!row.is_null() && row.is_archived() ? kIsArchived : 0u));
  writer.uint(outcome.status.state);
  writer.uint(kind == ReceiptKind::kLease ? generation_of(row) : outcome.status.generation);
  writer.binary_header(head.size + record.size);
  writer.raw(head);
  out->append(fields, static_cast<size_t>(writer.at() - fields)).append(record.data, record.size);
}

[[gnu::noinline]] inline void put(Store* store, rocksdb::WriteBatch* batch, ReceiptKind kind, List<Outcome>* outcomes,
                                  List<List<Outcome>>* enqueued) noexcept {
  constexpr size_t kMaxRetainedBytes = 64 << 10;
  ClientCall* call = thread_call();
  const uint64_t sequence = big_endian(call->sequence);
  call->buffer.assign(reinterpret_cast<const char*>(&sequence), kSequenceBytes).push_back(static_cast<char>(kind));
  for (size_t i = 0; outcomes != nullptr && i < outcomes->size(); ++i) append(kind, *outcomes->at(i), &call->buffer);
  for (size_t i = 0; enqueued != nullptr && i < enqueued->size(); ++i) {
    for (const Outcome& outcome : enqueued->at(i)->items()) append(ReceiptKind::kEnqueue, outcome, &call->buffer);
  }
  (void)batch->Put(store->database.family(ColumnFamily::kMeta), Key(call->slot).slice(), call->buffer);
  if (call->buffer.size() > kMaxRetainedBytes) std::string().swap(call->buffer);
}

// Adds the receipt of this thread's call, if any, to a batch that is about to be committed. Either list may be null.
inline void stage(Store* store, rocksdb::WriteBatch* batch, ReceiptKind kind, List<Outcome>* outcomes,
                  List<List<Outcome>>* enqueued = nullptr) noexcept {
  if (has_call(store)) put(store, batch, kind, outcomes, enqueued);
}

// Reading.

inline uint64_t wall_time_us() noexcept {
  int64_t wall_us = 0, monotonic_ns = 0;
  read_system_clocks(&wall_us, &monotonic_ns);
  return static_cast<uint64_t>(wall_us);
}

// The sequence number at the start of a row. For a truncated row, the current time is the best available upper bound.
inline uint64_t sequence_of(const rocksdb::Slice& value) noexcept {
  return value.size() < kSequenceBytes ? wall_time_us() : big_endian(load<uint64_t>(value.data()));
}

// Reads a receipt or the horizon. `sequence` is 0 if the row does not exist.
inline Status read(Store* store, const rocksdb::Slice& key, std::string* value, uint64_t* sequence) noexcept {
  const rocksdb::Status status =
      store->database.db()->Get(rocksdb::ReadOptions(), store->database.family(ColumnFamily::kMeta), key, value);
  *sequence = status.ok() ? sequence_of(*value) : 0;
  return status.IsNotFound() ? Status{} : Status::from_read(status);
}

// A job that was stored by id gets a row with only that id and an empty value. Returns false for malformed input.
inline bool parse(msgpack::Reader* reader, Outcome* out) noexcept {
  uint64_t code = 0, flags = 0;
  Bytes job;
  if (!reader->uint(&code, static_cast<uint64_t>(StatusCode::kBacklogFull)) || !reader->uint(&flags, UINT8_MAX) ||
      !reader->uint(&out->status.state, 4) || !reader->uint(&out->status.generation, UINT64_MAX) ||
      !reader->binary(&job)) {
    return false;
  }
  out->status.code = static_cast<StatusCode>(code);
  if (out->status.code == StatusCode::kBacklogFull) {
    out->status = Status::backlog_full({job.data, job.size}, out->status.generation);
    return true;
  }
  if (out->status.code == StatusCode::kLeaseConflict) {
    out->status = Status::lease_conflict(out->status.generation, out->status.state, {job.data, job.size});
    return true;
  }
  out->status.reason = "one of its rows is corrupt; run fsck for details";
  if (out->status.code == StatusCode::kStorage) {
    out->status = Status::from_read(rocksdb::Status::IOError("the job could not be read"));
  }
  out->is_new = (flags & kIsNew) != 0;
  if (job.size == kJobIdBytes) {
    char key[kKeyBytes] = {};
    std::memcpy(key + Row::kJobIdAt, job.data, job.size);
    out->row = Row::of(key, nil());
  } else if (job.size > kKeyBytes) {
    const Bytes record{job.data + kKeyBytes, job.size - kKeyBytes};
    out->row = (flags & kIsArchived) != 0 ? Row::of_archived(job.data, record) : Row::of(job.data, record);
  }
  return !out->row.is_null() || !out->status.ok();
}

// Sets `committed` and `outcomes` of this thread's call if an earlier attempt took effect. Requires a CallGuard.
inline Status look_up(Store* store) noexcept {
  ClientCall* call = thread_call();
  std::string value;
  uint64_t sequence = 0;
  if (store->failure.is_set()) return store->failure.status();  // the failed write may reappear, with its receipt
  Status status = read(store, Key(call->slot).slice(), &value, &sequence);
  const bool has_receipt = sequence != 0;
  if (status.ok() && !has_receipt) status = read(store, kHorizonKey, &value, &sequence);
  if (!status.ok() || sequence < call->sequence) return status;
  if (!has_receipt || sequence > call->sequence) return unavailable("its receipt has expired");
  if (value.size() < kHeaderBytes || value[kSequenceBytes] == 0) return unavailable("its receipt is corrupt");
  for (msgpack::Reader reader(value.data() + kHeaderBytes, value.size() - kHeaderBytes); reader.left() > 0;) {
    if (!parse(&reader, call->outcomes.add())) return unavailable("its receipt is corrupt");
  }
  call->committed = static_cast<ReceiptKind>(value[kSequenceBytes]);
  return Status{};
}

// Moves the first attempt's outcomes to `out`, which may be null. There must be `count`, or for leases at most `count`.
// In a kFinish receipt, any number of leases follow those.
[[gnu::cold, gnu::noinline]] inline Status replay(ReceiptKind kind, size_t count, List<Outcome>* out) noexcept {
  ClientCall* call = thread_call();
  const size_t stored = call->outcomes.size();
  const bool is_too_short = stored < count && kind != ReceiptKind::kLease;
  if (call->committed != kind || is_too_short || (stored > count && kind != ReceiptKind::kFinish)) {
    return unavailable("its receipt belongs to a different call");
  }
  call->committed = ReceiptKind::kNone;
  if (out != nullptr) *out = std::exchange(call->outcomes, {});
  return Status{};
}

// Expiry.

struct Listed {
  uint64_t sequence;  // 0 for a truncated row, which expires at once
  Slot slot;
};

// Deletes the receipts that are unchanged and not in use, and raises the horizon in the same write.
inline Status remove(Store* store, std::span<const Listed> receipts) noexcept {
  rocksdb::ColumnFamilyHandle* const meta = store->database.family(ColumnFamily::kMeta);
  rocksdb::WriteBatch batch;
  std::vector<Slot> locked;
  std::string value;
  uint64_t horizon = 0, sequence = 0;
  Status status = read(store, kHorizonKey, &value, &horizon);
  for (const Listed& receipt : receipts) {
    if (!status.ok() || !store->client_calls.try_lock(receipt.slot)) continue;
    locked.push_back(receipt.slot);
    status = read(store, Key(receipt.slot).slice(), &value, &sequence);
    if (sequence != receipt.sequence && value.size() >= kSequenceBytes) continue;
    horizon = std::max(horizon, sequence);
    (void)batch.Delete(meta, Key(receipt.slot).slice());
  }
  if (status.ok() && batch.Count() > 0) {
    horizon = big_endian(horizon);
    (void)batch.Put(meta, kHorizonKey, {reinterpret_cast<const char*>(&horizon), kSequenceBytes});
    status = store->commit(&batch);
  }
  for (const Slot& slot : locked) store->client_calls.unlock(slot);
  return status;
}

// Deletes the receipts older than kLifetimeUs, and the oldest beyond kMaxKept. After an error, the next pass continues.
inline void expire(Store* store) noexcept {
  ClientCalls& calls = store->client_calls;
  CallGuard guard;
  if (!guard.enter_without_result(store).ok()) return;
  const std::unique_lock lock(calls.expiry_mutex, std::try_to_lock);
  if (!lock.owns_lock() || !calls.may_have_receipts.exchange(false)) return;
  std::vector<Listed> receipts;
  Cursor rows;
  rows.set_source(ColumnFamily::kMeta, nullptr);
  for (rows.open(store, kPrefix.data(), kPrefix.size()); rows.valid(); rows.next()) {
    if (rows.key().size() != kPrefix.size() + kSlotBytes) continue;
    const uint64_t sequence = rows.value().size() < kSequenceBytes ? 0 : sequence_of(rows.value());
    receipts.push_back({sequence, Slot(rows.key().data() + kPrefix.size())});
  }
  if (!receipts.empty() || !rows.status().ok()) calls.may_have_receipts.store(true);
  std::ranges::sort(receipts, {}, &Listed::sequence);
  const uint64_t oldest_us = std::max(wall_time_us(), kLifetimeUs) - kLifetimeUs;
  size_t count = receipts.size() - std::min(receipts.size(), kMaxKept);
  while (count < receipts.size() && receipts[count].sequence < oldest_us) ++count;
  for (size_t i = 0; i < count; i += kDeletesPerWrite) {
    if (!remove(store, {&receipts[i], std::min(kDeletesPerWrite, count - i)}).ok()) return;
  }
}

// Beginning and ending a call.

// Returns false if the slot is locked, for example by an earlier attempt that is still running, unless `may_wait`.
inline bool begin_call(Store* store, const char* slot, uint64_t sequence, bool may_wait) noexcept {
  ClientCall* call = thread_call();
  call->slot = Slot(slot);
  if (may_wait) {
    store->client_calls.lock(call->slot);
  } else if (!store->client_calls.try_lock(call->slot)) {
    return false;
  }
  call->calls = &store->client_calls;
  call->sequence = sequence;
  return true;
}

// Returns whether expire() is due. That bounds the number of receipts even if the reaper never runs.
inline bool end_call(Store* store) noexcept {
  if (!has_call(store)) return false;
  ClientCall* call = thread_call();
  ClientCalls* calls = std::exchange(call->calls, nullptr);
  call->committed = ReceiptKind::kNone;
  call->outcomes.clear();
  calls->unlock(call->slot);
  calls->may_have_receipts.store(true);
  return calls->finished.fetch_add(1) % kMaxKept == 0;
}

}  // namespace telha::receipts
