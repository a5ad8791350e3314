// The working state of one lease call.
#pragma once

#include "cache/outcome.hpp"
#include "cache/ready_window.hpp"

namespace telha {

struct LeaseBatch {
  size_t first = 0;             // index of the first of these leases among the call's outcomes
  List<ReadyJob> picked;        // locked, and removed from all ready windows
  size_t processed = 0;         // number of picked jobs examined so far
  List<Outcome> skipped;        // picked but not leased: still delayed, relocated or over the byte limit
  List<size_t> stale;           // indexes of picked jobs that are no longer under their cached key
  int64_t remaining_bytes = 0;  // payload bytes that may still be leased
  bool is_full = false;
  bool is_in_flight = false;       // Scheduler::begin_lease() was called
  bool has_failed = false;         // staging ended with an error, but the batch is still written
  bool would_block = false;        // the next lease needs a wait that is not allowed while a job lock is held
  bool has_released_turn = false;  // a long scan gave up the write turn
};

}  // namespace telha
