// What a call that leases has taken so far.
#pragma once

#include "cache/outcome.hpp"
#include "cache/ready_window.hpp"

namespace telha {

struct LeaseBatch {
  List<ReadyJob> picked;        // claimed, and in no window
  size_t processed = 0;         // the picked jobs that were looked at
  List<Outcome> skipped;        // picked and not leased: gated still, or one too many
  List<size_t> stale;           // which of the picked jobs stand under another key by now
  int64_t remaining_bytes = 0;  // for payloads
  bool is_full = false;
  bool would_block = false;  // the next job is claimed by another verb, and must not be waited for
};

}  // namespace telha
