// Decodes and encodes job records. docs/internals/format.md specifies the bytes, and tests/reference_codec.py is the
// reference implementation.
#pragma once

#include <memory>
#include <string>

#include "record/bytes.hpp"
#include "record/events.hpp"
#include "record/msgpack.hpp"
#include "record/row.hpp"

namespace telha::record {

using msgpack::Reader;
using msgpack::Writer;

constexpr uint32_t kOptionalFields = 16;
constexpr uint64_t kProgressScale = 1'000'000;
constexpr int64_t kMaxCost = 1'000'000'000'000;
constexpr uint64_t kMaxOptionalNumber = INT64_MAX;

// The trailing fields of a record, which few jobs use. Trailing nils are not written, so a job without these fields
// pays nothing for them. In integer fields, -1 means nil.
struct OptionalFields {
  int64_t expires_at = -1;
  int64_t progress = -1;  // 0 to kProgressScale
  int64_t result_bytes = -1;
  int64_t unique_until = -1;
  int64_t dependency_policy = -1;
  int64_t held_not_before = -1;
  int64_t has_dependents = -1;
  int64_t cost = -1;  // nil stands for 1; see cost_of()
  Bytes progress_text;
  Bytes durable_continuation;
  Bytes result;  // nil with result_bytes >= 0: stored in a separate row
  Bytes unique_key;
  Bytes depends_on;  // concatenated job ids
  Bytes waits_for;   // concatenated job ids
  Bytes group;
  Bytes replaced_by;  // a job id as text
};

// The amount that a lease of the job takes from a budget.
inline int64_t cost_of(const OptionalFields& fields) noexcept { return fields.cost < 0 ? 1 : fields.cost; }

// The value of the `cost` field for a cost. The default is stored as nil, so that it takes no space.
inline int64_t stored_cost(int64_t cost) noexcept { return cost == 1 ? -1 : cost; }

// Reads a list of job ids.
inline bool optional_ids(Reader& in, Bytes* out) noexcept {
  return in.optional_binary(out) && out->size % kJobIdBytes == 0;
}

inline bool optional_group(Reader& in, Bytes* out) noexcept {
  return in.optional_text(out) && (is_nil(*out) || (out->size > 0 && out->size <= kMaxGroupBytes));
}

// Reads up to `count` optional fields. Returns null on success, or the name of the invalid field. Like
// write_optional_fields(), it is not inlined, to keep the hot path small.
[[gnu::cold, gnu::noinline]] inline const char* read_optional_fields(Reader& in, uint32_t count,
                                                                     OptionalFields* out) noexcept {
  if (count > 0 && !in.optional_uint(&out->expires_at, kMaxOptionalNumber)) return "expires_at";
  if (count > 1 && !in.optional_uint(&out->progress, kProgressScale)) return "progress";
  if (count > 2 && !in.optional_text(&out->progress_text)) return "progress_text";
  if (count > 3 && !in.optional_binary(&out->durable_continuation)) return "durable_continuation";
  if (count > 4 && !in.optional_binary(&out->result)) return "result";
  if (count > 5 && !in.optional_uint(&out->result_bytes, kMaxOptionalNumber)) return "result_bytes";
  if (count > 6 && !in.optional_text(&out->unique_key)) return "unique_key";
  if (count > 7 && !in.optional_uint(&out->unique_until, kMaxOptionalNumber)) return "unique_until";
  if (count > 8 && !optional_ids(in, &out->depends_on)) return "depends_on";
  if (count > 9 && !in.optional_uint(&out->dependency_policy, kMaxOptionalNumber)) return "dependency_policy";
  if (count > 10 && !optional_ids(in, &out->waits_for)) return "waits_for";
  if (count > 11 && !in.optional_uint(&out->held_not_before, kMaxOptionalNumber)) return "held_not_before";
  if (count > 12 && !in.optional_uint(&out->has_dependents, kMaxOptionalNumber)) return "has_dependents";
  if (count > 13 && !optional_group(in, &out->group)) return "group";
  if (count > 14 && !in.optional_uint(&out->cost, kMaxCost)) return "cost";
  if (count > 15 && !in.optional_text(&out->replaced_by)) return "replaced_by";
  return nullptr;
}

// True if the result is stored in a separate row.
inline bool has_external_result(const OptionalFields& fields) noexcept {
  return fields.result_bytes >= 0 && is_nil(fields.result);
}

// Returns the number of optional fields to write: all up to the last one that is not nil.
inline uint32_t optional_field_count(const OptionalFields& fields) noexcept {
  if (!is_nil(fields.replaced_by)) return 16;
  if (fields.cost >= 0) return 15;
  if (!is_nil(fields.group)) return 14;
  const bool has_bytes = !is_nil(fields.progress_text) || !is_nil(fields.durable_continuation) ||
                         !is_nil(fields.result) || !is_nil(fields.unique_key) || !is_nil(fields.depends_on) ||
                         !is_nil(fields.waits_for);
  const int64_t numbers = fields.expires_at & fields.progress & fields.result_bytes & fields.unique_until &
                          fields.dependency_policy & fields.held_not_before & fields.has_dependents;
  if (numbers == -1 && !has_bytes) return 0;
  if (fields.has_dependents >= 0) return 13;
  if (fields.held_not_before >= 0) return 12;
  if (!is_nil(fields.waits_for)) return 11;
  if (fields.dependency_policy >= 0) return 10;
  if (!is_nil(fields.depends_on)) return 9;
  if (fields.unique_until >= 0) return 8;
  if (!is_nil(fields.unique_key)) return 7;
  if (fields.result_bytes >= 0) return 6;
  if (!is_nil(fields.result)) return 5;
  if (!is_nil(fields.durable_continuation)) return 4;
  if (!is_nil(fields.progress_text)) return 3;
  if (fields.progress >= 0) return 2;
  return fields.expires_at >= 0 ? 1 : 0;
}

inline size_t max_optional_bytes(const OptionalFields& fields) noexcept {
  return fields.progress_text.size + fields.durable_continuation.size + fields.result.size + fields.unique_key.size +
         fields.depends_on.size + fields.waits_for.size + fields.group.size + fields.replaced_by.size;
}

// Takes and returns the writer by value, so that the caller can keep it in a register.
[[gnu::cold, gnu::noinline]] inline Writer write_optional_fields(Writer writer, uint32_t count,
                                                                 const OptionalFields& fields) noexcept {
  if (count > 0) writer.optional_uint(fields.expires_at);
  if (count > 1) writer.optional_uint(fields.progress);
  if (count > 2) writer.optional_text(fields.progress_text);
  if (count > 3) writer.optional_binary(fields.durable_continuation);
  if (count > 4) writer.optional_binary(fields.result);
  if (count > 5) writer.optional_uint(fields.result_bytes);
  if (count > 6) writer.optional_text(fields.unique_key);
  if (count > 7) writer.optional_uint(fields.unique_until);
  if (count > 8) writer.optional_binary(fields.depends_on);
  if (count > 9) writer.optional_uint(fields.dependency_policy);
  if (count > 10) writer.optional_binary(fields.waits_for);
  if (count > 11) writer.optional_uint(fields.held_not_before);
  if (count > 12) writer.optional_uint(fields.has_dependents);
  if (count > 13) writer.optional_text(fields.group);
  if (count > 14) writer.optional_uint(fields.cost);
  if (count > 15) writer.optional_text(fields.replaced_by);
  return writer;
}

// Versioning: a newer release may append fields to a record or an event. Unknown fields are skipped when reading and
// preserved by every rewrite. Any other change must increment kVersion and keep a reader for the previous version.
constexpr char kVersion = 1;
constexpr uint32_t kRequiredFields = 15;
constexpr uint32_t kWrittenFields = 22;  // always written by this release; the optional fields follow
constexpr uint32_t kKnownFields = kWrittenFields + kOptionalFields;
constexpr uint64_t kMaxState = 4;
constexpr uint8_t kLeased = 1;
constexpr uint8_t kCompleted = 2;
constexpr uint8_t kDead = 4;

enum DecodeResult { kOk, kCorrupt, kUnsupportedVersion };

// A decoded record. Its spans point into the source buffer, which must outlive it.
struct RecordView : EventTrail, OptionalFields {
  Bytes head;  // encoded job_id through created_at, copied verbatim; set to nil after changing any of those fields
  Bytes job_id;
  Bytes kind;
  Bytes payload;  // nil if stored in a separate row
  Bytes worker_id;
  Bytes idempotency_key;
  Bytes continuation;
  Bytes dead_reason;
  Bytes reaped_worker_id;
  Bytes headers;  // encoded array of alternating names and values, or nil
  Bytes extra;    // encoded unknown fields from a newer release
  uint64_t created_at = 0;
  uint64_t lease_generation = 0;
  uint64_t payload_bytes = 0;
  uint64_t events_dropped = 0;
  int64_t lease_deadline = -1;  // -1 means nil in all signed fields
  int64_t not_before = -1;
  int64_t max_attempts = -1;
  int64_t lease_ttl_us = -1;
  uint32_t attempts = 0;
  uint32_t crashes = 0;
  uint32_t extra_count = 0;
  uint8_t priority = 0;
  uint8_t state = 0;
};

// Storage for a RecordView that decode() or an assignment will overwrite. Skips initialization on hot paths.
struct UninitializedView {
  union {
    RecordView view;
  };

  UninitializedView() noexcept {}
};

// Validates an array of alternating names and values, and returns it still encoded.
inline bool read_headers(Reader& in, Bytes* out) noexcept {
  const char* const start = in.at();
  uint32_t count = 0;
  Bytes ignored;
  if (in.nil()) return true;
  if (!in.array(&count) || count % 2 != 0) return false;
  for (uint32_t i = 0; i < count; ++i) {
    if (!in.text(&ignored)) return false;
  }
  *out = in.since(start);
  return true;
}

// Returns null on success, or a static string that names the invalid field.
[[gnu::flatten]] inline const char* read_fields(Reader& in, RecordView* out) noexcept {
  uint32_t count = 0;
  if (!in.array(&count)) return "not an array";
  if (count < kRequiredFields) return "too few fields";
  const char* const head = in.at();
  if (!in.binary(&out->job_id) || out->job_id.size != kJobIdBytes) return "job_id";
  if (!in.text(&out->kind) || out->kind.size == 0 || out->kind.size > kMaxKindBytes) return "kind";
  if (!in.optional_binary(&out->payload)) return "payload";
  if (!in.uint(&out->priority, UINT8_MAX)) return "priority";
  if (!in.uint(&out->created_at, kMaxTime)) return "created_at";
  out->head = in.since(head);
  if (!in.uint(&out->state, kMaxState)) return "state";
  if (!in.uint(&out->attempts, UINT32_MAX)) return "attempts";
  if (!in.uint(&out->lease_generation, UINT64_MAX)) return "lease_generation";
  if (!in.optional_text(&out->worker_id)) return "worker_id";
  if (!in.optional_uint(&out->lease_deadline, kMaxTime)) return "lease_deadline";
  if (!in.optional_uint(&out->not_before, kMaxTime)) return "not_before";
  if (!in.optional_text(&out->idempotency_key)) return "idempotency_key";
  if (!in.optional_uint(&out->max_attempts, UINT32_MAX)) return "max_attempts";
  if (!in.optional_binary(&out->continuation)) return "continuation";
  if (!read_trail(in, out)) return "events";
  out->payload_bytes = out->events_dropped = out->crashes = out->extra_count = 0;
  out->dead_reason = out->reaped_worker_id = out->headers = {};
  out->lease_ttl_us = -1;
  if (count > 15 && !in.uint(&out->payload_bytes, UINT64_MAX)) return "payload_bytes";
  if (count > 16 && !in.optional_text(&out->dead_reason)) return "dead_reason";
  if (count > 17 && !in.optional_text(&out->reaped_worker_id)) return "reaped_worker_id";
  if (count > 18 && !in.uint(&out->events_dropped, UINT64_MAX)) return "events_dropped";
  if (count > 19 && !in.uint(&out->crashes, UINT32_MAX)) return "crashes";
  if (count > 20 && !in.optional_uint(&out->lease_ttl_us, kMaxTime)) return "lease_ttl_us";
  if (count > 21 && !read_headers(in, &out->headers)) return "headers";
  static_cast<OptionalFields&>(*out) = OptionalFields();
  if (count > kWrittenFields) {
    const char* const reason = read_optional_fields(in, count - kWrittenFields, out);
    if (reason != nullptr) return reason;
  }
  const char* const extra = in.at();
  for (uint32_t i = kKnownFields; i < count; ++i) {
    if (!in.skip(1)) return "malformed unknown field";
    out->extra_count += 1;
  }
  out->extra = in.since(extra);
  return in.left() == 0 ? nullptr : "bytes after the record";
}

// Checks the cross-field invariants that operations rely on. Only a dead job may have a dead_reason, but it need not.
inline const char* check_state(const RecordView& view) noexcept {
  const bool is_leased = view.state == kLeased;
  if (is_nil(view.worker_id) == is_leased) return "worker_id does not fit the state";
  if ((view.lease_deadline < 0) == is_leased) return "lease_deadline does not fit the state";
  if (!is_nil(view.dead_reason) && view.state != kDead) return "dead_reason does not fit the state";
  return nullptr;
}

// Decodes and fully validates a record in one pass, without allocating. On failure, sets `reason` to a static string
// that names the problem and never includes record contents.
inline DecodeResult decode(const char* data, size_t size, RecordView* out, const char** reason) noexcept {
  *reason = "empty";
  if (size == 0) return kCorrupt;
  if (data[0] != kVersion) {
    *reason = "a format version of a newer release";
    return kUnsupportedVersion;
  }
  Reader in(data + 1, size - 1);
  *reason = read_fields(in, out);
  if (*reason == nullptr) *reason = check_state(*out);
  return *reason == nullptr ? kOk : kCorrupt;
}

// Reads only the fields needed to check a lease token. Requires a record validated by decode().
inline void read_lease_owner(const Bytes& record, Bytes* worker_id, uint64_t* lease_generation) noexcept {
  Reader in(record.data + 1, record.size - 1);
  uint32_t count = 0;
  uint64_t number = 0;
  Bytes ignored;
  in.array(&count);
  in.binary(&ignored) && in.text(&ignored) && in.optional_binary(&ignored);  // job_id, kind, payload
  in.uint(&number, UINT64_MAX) && in.uint(&number, UINT64_MAX);              // priority, created_at
  in.uint(&number, UINT64_MAX) && in.uint(&number, UINT64_MAX);              // state, attempts
  in.uint(lease_generation, UINT64_MAX) && in.optional_text(worker_id);
}

// Reads only the kind, for filtering. Requires a record validated by decode().
inline Bytes kind_of(const Bytes& record) noexcept {
  // Fast path: in the canonical encoding the kind has a fixed offset, after the version, array header and id.
  constexpr size_t kArrayAt = 1, kIdAt = 4, kKindAt = kIdAt + 2 + kJobIdBytes;
  constexpr unsigned char kArray16 = 0xdc, kBinary8 = 0xc4, kFixStr = 0xa0, kFixStrMask = 0x1f;
  if (record.size > kKindAt) {
    const auto* const bytes = reinterpret_cast<const unsigned char*>(record.data);
    const bool is_canonical =
        bytes[kArrayAt] == kArray16 && bytes[kIdAt] == kBinary8 && bytes[kIdAt + 1] == kJobIdBytes;
    if (is_canonical && (bytes[kKindAt] & ~kFixStrMask) == kFixStr) {
      return {record.data + kKindAt + 1, static_cast<size_t>(bytes[kKindAt] & kFixStrMask)};
    }
  }
  Reader in(record.data + 1, record.size - 1);
  uint32_t count = 0;
  Bytes job_id, kind;
  in.array(&count) && in.binary(&job_id) && in.text(&kind);
  return kind;
}

// False if the record has too few fields to include waits_for. Reads only the array header; accepts invalid records.
inline bool may_be_blocked(const Bytes& record) noexcept {
  constexpr uint32_t kWaitsForField = 32;
  uint32_t count = 0;
  return record.size > 0 && Reader(record.data + 1, record.size - 1).array(&count) && count > kWaitsForField;
}

inline void write_head(Writer& out, const RecordView& view) noexcept {
  out.binary(view.job_id);
  out.text(view.kind);
  out.optional_binary(view.payload);
  out.uint(view.priority);
  out.uint(view.created_at);
}

// Upper bound on the buffer space that encode() needs.
inline size_t max_encoded_bytes(const RecordView& view, const NewEvent* appended) noexcept {
  const size_t head_bytes = is_nil(view.head) ? view.job_id.size + view.kind.size + view.payload.size : view.head.size;
  return head_bytes + view.worker_id.size + view.idempotency_key.size + view.continuation.size + view.dead_reason.size +
         view.reaped_worker_id.size + view.headers.size + view.extra.size + max_optional_bytes(view) +
         max_trail_bytes(view, appended) + msgpack::kMaxHeaderBytes * (2 + kKnownFields);
}

// Encodes the record into `out`, adding the event `appended` unless it is null, and returns the length. `out` must hold
// max_encoded_bytes() and must not overlap any span of `view`. Every span must be shorter than 4 GiB.
[[gnu::flatten]] inline size_t encode(const RecordView& view, const NewEvent* appended, char* out) noexcept {
  *out = kVersion;
  Writer writer(out + 1);
  const uint32_t optional_count = view.extra_count > 0 ? kOptionalFields : optional_field_count(view);
  writer.array(uint64_t{kWrittenFields} + optional_count + view.extra_count);
  is_nil(view.head) ? write_head(writer, view) : writer.raw(view.head);
  writer.uint(view.state);
  writer.uint(view.attempts);
  writer.uint(view.lease_generation);
  writer.optional_text(view.worker_id);
  writer.optional_uint(view.lease_deadline);
  writer.optional_uint(view.not_before);
  writer.optional_text(view.idempotency_key);
  writer.optional_uint(view.max_attempts);
  writer.optional_binary(view.continuation);
  uint64_t dropped = 0;
  if (appended != nullptr) {
    dropped = write_trail(writer, view, *appended);
  } else {
    is_nil(view.events) ? writer.array(0) : writer.raw(view.events);
  }
  writer.uint(view.payload_bytes);
  writer.optional_text(view.dead_reason);
  writer.optional_text(view.reaped_worker_id);
  writer.uint(view.events_dropped + std::min(dropped, UINT64_MAX - view.events_dropped));
  writer.uint(view.crashes);
  writer.optional_uint(view.lease_ttl_us);
  is_nil(view.headers) ? writer.nil() : writer.raw(view.headers);
  if (optional_count > 0) writer = write_optional_fields(writer, optional_count, view);
  writer.raw(view.extra);
  return static_cast<size_t>(writer.at() - out);
}

// As above, but replaces the contents of a string.
inline void encode(const RecordView& view, const NewEvent* appended, std::string* out) noexcept {
  out->resize(max_encoded_bytes(view, appended));
  out->resize(encode(view, appended, out->data()));
}

// Encodes the record into a new Row, whose key is `key` with the record's state and priority. Aborts if out of memory.
inline Row encode_row(const char* key, const RecordView& view, const NewEvent* appended) noexcept {
  constexpr size_t kStackBytes = 4096;  // encode into a scratch buffer first, so that the row is sized exactly
  const size_t max_bytes = max_encoded_bytes(view, appended);
  char stack_buffer[kStackBytes];
  std::unique_ptr<char[]> heap_buffer;
  if (max_bytes > kStackBytes) heap_buffer.reset(new char[max_bytes]);
  char* const out = heap_buffer ? heap_buffer.get() : stack_buffer;
  return Row::of(key, view.state, view.priority, {out, encode(view, appended, out)});
}

// True if the record's state, priority, creation time and id match those in the 58-byte job key.
inline bool matches_key(const RecordView& view, const char* key) noexcept {
  constexpr size_t kStateAt = 32, kPriorityAt = 33, kCreatedAtAt = 34, kJobIdAt = 42;
  return static_cast<unsigned char>(key[kStateAt]) == view.state &&
         static_cast<unsigned char>(key[kPriorityAt]) == view.priority &&
         big_endian(load<uint64_t>(key + kCreatedAtAt)) == view.created_at &&
         std::memcmp(key + kJobIdAt, view.job_id.data, kJobIdBytes) == 0;
}

// The time at which a job finished: that of its last event other than "archived".
inline int64_t finished_at_us(const RecordView& job) noexcept {
  Event last;
  last.at = job.created_at;
  if (!is_nil(job.last_event)) {
    Reader reader(job.last_event);
    read_event(reader, &last);
    if (equal(last.transition, text("archived"))) last.at = last_event_time_except(job, last.transition);
  }
  return static_cast<int64_t>(last.at);
}

}  // namespace telha::record
