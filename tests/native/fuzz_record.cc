// A libFuzzer target for stored rows. The input is a 58-byte key followed by a record. It checks that every accepted
// record survives a round trip, can have an event appended and matches only its own key, and that a small input causes
// no large allocation. Run it with `make torture ARGS="--only fuzz"`, or manually:
//
//   clang++-14 -std=c++20 -g -O1 -fsanitize=fuzzer,address,undefined -I ext tests/native/fuzz_record.cc -o /tmp/fuzz
//   /tmp/fuzz -max_len=4096 -runs=2000000
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <cstring>

#include "record/record.hpp"

// Declared here so that GCC, which lacks <sanitizer/allocator_interface.h>, can check this file.
extern "C" int __sanitizer_install_malloc_and_free_hooks(void (*)(const volatile void*, size_t),
                                                         void (*)(const volatile void*));

using telha::Bytes;
using telha::is_nil;
using telha::kKeyBytes;
using telha::Row;
using telha::record::NewEvent;
using telha::record::RecordView;

namespace {

void require(bool condition) {
  if (!condition) std::abort();
}

bool identical(const Bytes& left, const Bytes& right) {
  return is_nil(left) == is_nil(right) && (is_nil(left) || telha::equal(left, right));
}

constexpr size_t kSmallInputBytes = 1024, kMaxAllocationBytes = 64 * 1024;
size_t largest_allocation = 0;  // for the current input

void on_malloc(const volatile void*, size_t size) { largest_allocation = std::max(largest_allocation, size); }
void on_free(const volatile void*) {}

RecordView decode_or_abort(const std::string& value) {
  RecordView view;
  const char* reason = nullptr;
  require(telha::record::decode(value.data(), value.size(), &view, &reason) == telha::record::kOk);
  return view;
}

// Compares fields that must not change when an event is appended or the head is re-encoded.
void require_same_job(const RecordView& left, const RecordView& right) {
  require(identical(left.job_id, right.job_id) && identical(left.kind, right.kind) &&
          identical(left.payload, right.payload));
  require(identical(left.worker_id, right.worker_id) && identical(left.idempotency_key, right.idempotency_key));
  require(identical(left.continuation, right.continuation) && identical(left.dead_reason, right.dead_reason));
  require(identical(left.reaped_worker_id, right.reaped_worker_id) && identical(left.extra, right.extra));
  require(left.priority == right.priority && left.state == right.state && left.created_at == right.created_at);
  require(left.attempts == right.attempts && left.crashes == right.crashes);
  require(left.lease_generation == right.lease_generation && left.payload_bytes == right.payload_bytes);
  require(left.lease_deadline == right.lease_deadline && left.not_before == right.not_before);
  require(left.max_attempts == right.max_attempts && left.extra_count == right.extra_count);
  require(left.lease_ttl_us == right.lease_ttl_us && identical(left.headers, right.headers));
}

void require_round_trip(const RecordView& view, const NewEvent* appended) {
  std::string value;
  telha::record::encode(view, appended, &value);
  const RecordView copy = decode_or_abort(value);
  require_same_job(view, copy);
  if (appended == nullptr) {
    require(identical(view.events, copy.events) && view.events_count == copy.events_count);
    require(view.detail_bytes == copy.detail_bytes && view.events_dropped == copy.events_dropped);
  } else {
    require(copy.events_count >= 1 && copy.events_count <= view.events_count + 1);
  }
  std::string reencoded;
  telha::record::encode(copy, nullptr, &reencoded);
  require(value == reencoded);
}

// The record must match the key built from its fields, and stop matching when a bit outside the scope is flipped.
void require_one_key(const RecordView& view, const uint8_t* input_key) {
  constexpr size_t kPriorityAt = 33, kCreatedAtAt = 34;
  char key[kKeyBytes];
  std::memcpy(key, input_key, sizeof key);
  key[Row::kStateAt] = static_cast<char>(view.state);
  key[kPriorityAt] = static_cast<char>(view.priority);
  for (size_t i = 0; i < 8; ++i) key[kCreatedAtAt + i] = static_cast<char>(view.created_at >> (56 - 8 * i));
  std::memcpy(key + Row::kJobIdAt, view.job_id.data, sizeof key - Row::kJobIdAt);
  require(telha::record::matches_key(view, key));
  key[Row::kStateAt + input_key[0] % (sizeof key - Row::kStateAt)] ^= 1;
  require(!telha::record::matches_key(view, key));
}

}  // namespace

extern "C" int LLVMFuzzerInitialize(int*, char***) {
  __sanitizer_install_malloc_and_free_hooks(on_malloc, on_free);
  return 0;
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  if (size < kKeyBytes) return 0;
  largest_allocation = 0;
  const Row row = Row::of(reinterpret_cast<const char*>(data),
                          {reinterpret_cast<const char*>(data) + kKeyBytes, size - kKeyBytes});
  RecordView view;
  const char* reason = nullptr;
  const auto status = telha::record::decode(row.value().data, row.value().size, &view, &reason);
  require(size >= kSmallInputBytes || largest_allocation <= kMaxAllocationBytes);
  if (status != telha::record::kOk) return 0;
  require_one_key(view, data);
  NewEvent event;
  event.transition = telha::text("extended");
  require_round_trip(view, nullptr);
  require_round_trip(view, &event);
  event.transition = telha::text("dead");
  event.detail = event.prefix = event.suffix = telha::text("detail");
  require_round_trip(view, &event);
  view.head = telha::nil();  // as for a job that is not stored yet
  require_round_trip(view, &event);
  return 0;
}
