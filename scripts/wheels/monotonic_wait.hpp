// Keeps timed waits on the monotonic clock in wheels built against glibc 2.28. Included before every source file.
//
// pthread_cond_clockwait arrived in glibc 2.30. Without it, std::condition_variable::wait_for uses the wall clock, so
// setting that clock back would delay heartbeats and periodic fsyncs. This header looks for the function at load time.
#pragma once

#include <pthread.h>

#include <ctime>

#ifndef _GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT
#define _GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT 1

extern "C" [[gnu::weak]] int pthread_cond_clockwait(pthread_cond_t*, pthread_mutex_t*, clockid_t, const timespec*);

inline int telha_cond_clockwait(pthread_cond_t* cond, pthread_mutex_t* mutex, clockid_t clock, const timespec* until) {
  if (pthread_cond_clockwait != nullptr) return pthread_cond_clockwait(cond, mutex, clock, until);
  constexpr long kSecondNs = 1'000'000'000;
  timespec now, wall;
  clock_gettime(clock, &now);
  clock_gettime(CLOCK_REALTIME, &wall);
  const long ns = wall.tv_nsec + until->tv_nsec - now.tv_nsec + kSecondNs;  // borrows a second to stay positive
  wall.tv_sec += until->tv_sec - now.tv_sec - 1 + ns / kSecondNs;
  wall.tv_nsec = ns % kSecondNs;
  return pthread_cond_timedwait(cond, mutex, &wall);
}

#define pthread_cond_clockwait telha_cond_clockwait
#endif
