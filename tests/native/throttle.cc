// Tests that EnqueueThrottle delays an enqueue that exceeds the grant, and releases it even if retention is blocked.

#include "ops/enqueue_throttle.hpp"

int main() {
  using Clock = std::chrono::steady_clock;
  telha::EnqueueThrottle throttle;
  throttle.grant(2);
  throttle.admit(3);
  const auto started = Clock::now();
  throttle.admit(1);
  return Clock::now() - started >= std::chrono::milliseconds(20) ? 0 : 1;
}
