// A job's event trail: parsing, appending, merging heartbeats and enforcing size limits.
//
// The trail stays in encoded form. Appending copies the existing events in bulk and encodes only what changes.
#pragma once

#include <algorithm>
#include <string>

#include "record/msgpack.hpp"

namespace telha::record {

using msgpack::Reader;
using msgpack::Writer;

constexpr uint64_t kMaxTime = INT64_MAX;
constexpr uint64_t kTrailEvents = 256;                 // newest events retained, in addition to the first
constexpr uint64_t kTrailBytes = uint64_t{64} * 1024;  // limit on the total size of event details
constexpr uint64_t kMaxMerged = UINT32_MAX;
constexpr uint32_t kEventFields = 3;        // at, transition, detail
constexpr uint32_t kMergedEventFields = 5;  // plus count, last_at
constexpr int kEventDepth = 3;              // array nesting: record, events, event

// An event to append. The stored detail is prefix + detail + suffix, which saves callers from building a string.
struct NewEvent {
  int64_t at = 0;
  Bytes transition;
  Bytes detail;  // if nil, prefix and suffix are ignored too
  Bytes prefix;
  Bytes suffix;

  uint64_t detail_bytes() const noexcept { return is_nil(detail) ? 0 : prefix.size + detail.size + suffix.size; }
};

// A decoded event. Its spans point into the record.
struct Event {
  Bytes transition;
  Bytes detail;
  Bytes base;   // encoded at, transition and detail
  Bytes extra;  // encoded unknown fields from a newer release
  uint64_t at = 0;
  uint64_t count = 1;
  uint64_t last_at = 0;
  uint32_t fields = 0;
};

// `events` is the whole encoded array, including its header. Nil means an empty trail.
struct EventTrail {
  Bytes events;
  Bytes last_event;
  uint64_t detail_bytes = 0;
  uint32_t events_count = 0;
};

inline bool read_event(Reader& in, Event* out) noexcept {
  if (!in.array(&out->fields) || out->fields < kEventFields) return false;
  const char* const base = in.at();
  out->detail = {};
  if (!in.uint(&out->at, kMaxTime) || !in.text(&out->transition) || !in.optional_text(&out->detail)) return false;
  out->base = in.since(base);
  out->count = 1;
  if (out->fields > kEventFields) {  // unknown fields may only follow count and last_at
    if (out->fields < kMergedEventFields) return false;
    if (!in.uint(&out->count, UINT64_MAX) || !in.uint(&out->last_at, kMaxTime)) return false;
  }
  const char* const extra = in.at();
  for (uint32_t i = kMergedEventFields; i < out->fields; ++i) {
    if (!in.skip(kEventDepth)) return false;
  }
  out->extra = in.since(extra);
  return true;
}

inline bool read_trail(Reader& in, EventTrail* out) noexcept {
  const char* const start = in.at();
  out->detail_bytes = 0;
  out->last_event = {};
  if (!in.array(&out->events_count)) return false;
  Event event;
  for (uint32_t i = 0; i < out->events_count; ++i) {
    const char* const begin = in.at();
    if (!read_event(in, &event)) return false;
    out->detail_bytes += event.detail.size;
    out->last_event = in.since(begin);
  }
  out->events = in.since(start);
  return true;
}

// True if the trail has an event named `transition`. A linear scan, for cold paths. Requires a validated trail.
[[gnu::cold, gnu::noinline]] inline bool has_event(const EventTrail& trail, const char* transition) noexcept {
  Reader in(trail.events);
  uint32_t count = 0;
  Event event;
  if (is_nil(trail.events) || !in.array(&count)) return false;
  for (uint32_t i = 0; i < count && read_event(in, &event); ++i) {
    if (equal(event.transition, text(transition))) return true;
  }
  return false;
}

// Returns the time of the last event not named `transition`, or 0. Same cost and precondition as has_event().
[[gnu::cold, gnu::noinline]] inline uint64_t last_event_time_except(const EventTrail& trail,
                                                                    const Bytes& transition) noexcept {
  Reader in(trail.events);
  uint32_t count = 0;
  uint64_t at = 0;
  Event event;
  if (is_nil(trail.events) || !in.array(&count)) return at;
  for (uint32_t i = 0; i < count && read_event(in, &event); ++i) {
    if (!equal(event.transition, transition)) at = event.at;
  }
  return at;
}

// Upper bound on the buffer space that write_trail() needs.
inline size_t max_trail_bytes(const EventTrail& trail, const NewEvent* appended) noexcept {
  size_t size = trail.events.size + msgpack::kMaxHeaderBytes * (2 + kMergedEventFields);
  if (appended != nullptr) size += appended->transition.size + appended->detail_bytes();
  return size;
}

inline void write_event(Writer& out, const NewEvent& event) noexcept {
  out.array(kEventFields);
  out.uint(static_cast<uint64_t>(event.at));
  out.text(event.transition);
  if (is_nil(event.detail)) return out.nil();
  out.text_header(event.detail_bytes());
  out.raw(event.prefix);
  out.raw(event.detail);
  out.raw(event.suffix);
}

// Appends an event in amortized constant time, leaving the size limits to the next write_trail(). The trail moves into
// `buffer`, which must be empty on the first call and the same on later ones. Requires a validated trail.
[[gnu::noinline]] inline void extend_trail(EventTrail* trail, const NewEvent& event, std::string* buffer) noexcept {
  constexpr size_t kArray32Bytes = 5;  // a fixed-width header, so that the count can grow in place
  if (buffer->empty()) {
    Reader in(trail->events);
    in.array(&trail->events_count);
    buffer->append(kArray32Bytes, '\xdd').append(in.at(), in.left());
  }
  const size_t start = buffer->size();
  buffer->resize(start + max_trail_bytes({}, &event));
  Writer out(buffer->data() + start);
  write_event(out, event);
  buffer->resize(static_cast<size_t>(out.at() - buffer->data()));
  trail->events_count += 1;
  for (size_t i = 1; i < kArray32Bytes; ++i) (*buffer)[i] = static_cast<char>(trail->events_count >> (32 - 8 * i));
  trail->detail_bytes += event.detail_bytes();
  trail->events = {buffer->data(), buffer->size()};
  trail->last_event = {buffer->data() + start, buffer->size() - start};
}

// Merges a heartbeat into the previous one by incrementing its count and updating last_at.
inline void write_merged(Writer& out, const Event& last, int64_t at) noexcept {
  out.array(std::max(last.fields, kMergedEventFields));
  out.raw(last.base);
  out.uint(last.count < kMaxMerged ? last.count + 1 : kMaxMerged);
  out.uint(static_cast<uint64_t>(at));
  out.raw(last.extra);
}

// Writes the trail followed by `appended`, and returns the number of events dropped to meet the limits. The oldest are
// dropped, but never the first event or the new one. Requires a trail validated by read_trail().
inline uint64_t write_trail(Writer& out, const EventTrail& trail, const NewEvent& appended) noexcept {
  Reader in(trail.events);
  uint32_t count = 0;
  if (!is_nil(trail.events)) in.array(&count);
  const char* const end = trail.events.data + trail.events.size;

  const Bytes extended = text("extended");
  if (count != 0 && equal(appended.transition, extended)) {
    Event last;
    Reader tail(trail.last_event);
    read_event(tail, &last);
    if (equal(last.transition, extended)) {
      out.array(count);
      out.raw({in.at(), static_cast<size_t>(trail.last_event.data - in.at())});
      write_merged(out, last, appended.at);
      return 0;
    }
  }

  uint64_t new_count = uint64_t{count} + 1;
  uint64_t detail_bytes = trail.detail_bytes + appended.detail_bytes();
  const auto is_over_limit = [&] {
    return new_count > 2 && (new_count > kTrailEvents + 1 || detail_bytes > kTrailBytes);
  };
  if (!is_over_limit()) {
    out.array(new_count);
    out.raw({in.at(), static_cast<size_t>(end - in.at())});
  } else {
    Event event;
    const char* const begin = in.at();
    read_event(in, &event);
    const Bytes first = in.since(begin);
    while (is_over_limit()) {
      read_event(in, &event);
      detail_bytes -= event.detail.size;
      new_count -= 1;
    }
    out.array(new_count);
    out.raw(first);
    out.raw({in.at(), static_cast<size_t>(end - in.at())});
  }
  write_event(out, appended);
  return uint64_t{count} + 1 - new_count;
}

}  // namespace telha::record
