// Finds when a job last changed, for engines that store that time beside the record.
#pragma once

#include "record/events.hpp"

namespace telha::record {

// Returns the time of the last event other than a heartbeat or archiving, or 0. Sets `last_transition` to the name of
// the last event of any type, if there is one. Requires a validated trail.
inline uint64_t last_move(const EventTrail& trail, Bytes* last_transition) noexcept {
  Reader in(trail.events);
  uint32_t count = 0;
  uint64_t at = 0;
  Event event;
  if (is_nil(trail.events) || !in.array(&count)) return at;
  for (uint32_t i = 0; i < count && read_event(in, &event); ++i) {
    if (!equal(event.transition, text("extended")) && !equal(event.transition, text("archived"))) at = event.at;
    *last_transition = event.transition;
  }
  return at;
}

}  // namespace telha::record
