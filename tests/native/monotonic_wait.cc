// Checks the deadlines that the wheels' timed wait passes to glibc. LINKED=1 provides pthread_cond_clockwait.
#include <pthread.h>

#include <cassert>
#include <ctime>

static timespec wall_now, deadline;

static int fake_gettime(clockid_t clock, timespec* now) {
  *now = clock == CLOCK_REALTIME ? wall_now : timespec{10, 500'000'000};
  return 0;
}

static int fake_timedwait(pthread_cond_t*, pthread_mutex_t*, const timespec* until) {
  deadline = *until;
  return CLOCK_REALTIME;
}

#undef _GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT
#define clock_gettime fake_gettime
#define pthread_cond_timedwait fake_timedwait
#define pthread_cond_clockwait fake_clockwait
#include "../../scripts/wheels/monotonic_wait.hpp"

#if LINKED
int fake_clockwait(pthread_cond_t*, pthread_mutex_t*, clockid_t clock, const timespec* until) {
  deadline = *until;
  return clock;
}
#endif

static void check(timespec wall, timespec until, timespec converted) {
  wall_now = wall;
  const int clock = pthread_cond_clockwait(nullptr, nullptr, CLOCK_MONOTONIC, &until);
  const timespec expected = LINKED ? until : converted;
  assert(clock == (LINKED ? CLOCK_MONOTONIC : CLOCK_REALTIME));
  assert(deadline.tv_sec == expected.tv_sec && deadline.tv_nsec == expected.tv_nsec);
}

int main() {
  check({100, 0}, {11, 0}, {100, 500'000'000});
  check({100, 900'000'000}, {12, 900'000'000}, {103, 300'000'000});
  check({100, 0}, {9, 500'000'000}, {99, 0});
}
