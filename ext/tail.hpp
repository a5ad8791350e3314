// tail.hpp: the last fields of a record, which few jobs have. They are written as far as the last one that is not nil,
// so a job without any takes no byte and no time for them.
#pragma once

#include "bytes.hpp"
#include "msgpack_reader.hpp"
#include "msgpack_writer.hpp"

namespace telha::record {

using msgpack::Reader;
using msgpack::Writer;

constexpr uint32_t kTailFields = 13;
constexpr uint64_t kWholeProgress = 1'000'000;
constexpr uint64_t kMaxTailNumber = INT64_MAX;
constexpr size_t kTailIdBytes = 16;  // of each job id in a list of them

struct Tail {
  int64_t expires_at = -1;  // -1 is nil, here and below
  int64_t progress = -1;    // in parts of kWholeProgress
  int64_t result_bytes = -1;
  int64_t unique_until = -1;
  int64_t dependency_policy = -1;
  int64_t held_not_before = -1;
  int64_t has_dependents = -1;
  Bytes progress_text;
  Bytes durable_continuation;
  Bytes result;  // nil while result_bytes is not: it stands in its own row
  Bytes unique_key;
  Bytes depends_on;  // job ids in a row, here and below
  Bytes waits_for;
};

// Reads a list of job ids.
inline bool optional_ids(Reader& in, Bytes* out) noexcept {
  return in.optional_binary(out) && out->size % kTailIdBytes == 0;
}

// Reads up to `count` of the fields. Returns null, or which field is not as docs/internals/format.md has it. Apart from the code
// that every record takes, as write_tail is, so that the compiler spends nothing on it there.
[[gnu::cold, gnu::noinline]] inline const char* read_tail(Reader& in, uint32_t count, Tail* out) noexcept {
  if (count > 0 && !in.optional_uint(&out->expires_at, kMaxTailNumber)) return "expires_at";
  if (count > 1 && !in.optional_uint(&out->progress, kWholeProgress)) return "progress";
  if (count > 2 && !in.optional_text(&out->progress_text)) return "progress_text";
  if (count > 3 && !in.optional_binary(&out->durable_continuation)) return "durable_continuation";
  if (count > 4 && !in.optional_binary(&out->result)) return "result";
  if (count > 5 && !in.optional_uint(&out->result_bytes, kMaxTailNumber)) return "result_bytes";
  if (count > 6 && !in.optional_text(&out->unique_key)) return "unique_key";
  if (count > 7 && !in.optional_uint(&out->unique_until, kMaxTailNumber)) return "unique_until";
  if (count > 8 && !optional_ids(in, &out->depends_on)) return "depends_on";
  if (count > 9 && !in.optional_uint(&out->dependency_policy, kMaxTailNumber)) return "dependency_policy";
  if (count > 10 && !optional_ids(in, &out->waits_for)) return "waits_for";
  if (count > 11 && !in.optional_uint(&out->held_not_before, kMaxTailNumber)) return "held_not_before";
  if (count > 12 && !in.optional_uint(&out->has_dependents, kMaxTailNumber)) return "has_dependents";
  return nullptr;
}

// Whether the result stands in a row of its own.
inline bool has_result_aside(const Tail& tail) noexcept { return tail.result_bytes >= 0 && is_nil(tail.result); }

// How many are written.
inline uint32_t tail_fields(const Tail& tail) noexcept {
  const bool has_text = !is_nil(tail.progress_text) || !is_nil(tail.durable_continuation) || !is_nil(tail.result) ||
                        !is_nil(tail.unique_key) || !is_nil(tail.depends_on) || !is_nil(tail.waits_for);
  const int64_t numbers = tail.expires_at & tail.progress & tail.result_bytes & tail.unique_until &
                          tail.dependency_policy & tail.held_not_before & tail.has_dependents;
  if (numbers == -1 && !has_text) return 0;
  if (tail.has_dependents >= 0) return 13;
  if (tail.held_not_before >= 0) return 12;
  if (!is_nil(tail.waits_for)) return 11;
  if (tail.dependency_policy >= 0) return 10;
  if (!is_nil(tail.depends_on)) return 9;
  if (tail.unique_until >= 0) return 8;
  if (!is_nil(tail.unique_key)) return 7;
  if (tail.result_bytes >= 0) return 6;
  if (!is_nil(tail.result)) return 5;
  if (!is_nil(tail.durable_continuation)) return 4;
  if (!is_nil(tail.progress_text)) return 3;
  if (tail.progress >= 0) return 2;
  return tail.expires_at >= 0 ? 1 : 0;
}

inline size_t tail_room(const Tail& tail) noexcept {
  return tail.progress_text.size + tail.durable_continuation.size + tail.result.size + tail.unique_key.size +
         tail.depends_on.size + tail.waits_for.size;
}

[[gnu::cold, gnu::noinline]] inline void write_tail(Writer& to, uint32_t count, const Tail& tail) noexcept {
  if (count > 0) to.optional_uint(tail.expires_at);
  if (count > 1) to.optional_uint(tail.progress);
  if (count > 2) to.optional_text(tail.progress_text);
  if (count > 3) to.optional_binary(tail.durable_continuation);
  if (count > 4) to.optional_binary(tail.result);
  if (count > 5) to.optional_uint(tail.result_bytes);
  if (count > 6) to.optional_text(tail.unique_key);
  if (count > 7) to.optional_uint(tail.unique_until);
  if (count > 8) to.optional_binary(tail.depends_on);
  if (count > 9) to.optional_uint(tail.dependency_policy);
  if (count > 10) to.optional_binary(tail.waits_for);
  if (count > 11) to.optional_uint(tail.held_not_before);
  if (count > 12) to.optional_uint(tail.has_dependents);
}

}  // namespace telha::record
