// Wait queues for threads that block until a job is ready or finished.
//
// A waiter reads a ticket (a notification counter), checks its condition, and sleeps only if the ticket is unchanged.
// This prevents lost wakeups. Tickets are sharded by scope, so that one tenant's traffic does not keep another tenant's
// waiters awake. Tickets for finished jobs are sharded by job id.
//
// Requires the store mutex.
#pragma once

#include <algorithm>
#include <array>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <cstring>
#include <mutex>
#include <numeric>

namespace telha {

struct Waiter {
  const char* scope = nullptr;   // 32 bytes; null waits for any scope
  const void* kinds = nullptr;   // points to a KindFilter
  const char* job_id = nullptr;  // 16 bytes; if set, waits for this job to finish and ignores scope and kinds
  bool is_woken = false;
  Waiter* next = nullptr;
  Waiter* previous = nullptr;
  std::condition_variable cv;
};

// Intrusive list of sleeping waiters.
class WaiterList {
 public:
  using MutexLock = std::unique_lock<std::mutex>;

  Waiter* first() const noexcept { return first_; }

  static void wake(Waiter* waiter) noexcept {
    waiter->is_woken = true;
    waiter->cv.notify_one();
  }

  void wake_all() noexcept {
    for (Waiter* waiter = first_; waiter != nullptr; waiter = waiter->next) wake(waiter);
  }

  // Returns true if woken, false on timeout. A waiter that timed out may sleep again.
  bool sleep(MutexLock& lock, Waiter* self, int64_t timeout_us) noexcept {
    self->next = first_;
    self->previous = nullptr;
    if (first_ != nullptr) first_->previous = self;
    first_ = self;
    self->cv.wait_for(lock, std::chrono::microseconds(timeout_us), [self] { return self->is_woken; });
    if (self->previous != nullptr) self->previous->next = self->next;
    if (self->next != nullptr) self->next->previous = self->previous;
    if (first_ == self) first_ = self->next;
    return self->is_woken;
  }

 private:
  Waiter* first_ = nullptr;
};

// Threads waiting for a specific job to become completed or dead. An id with all bits set stands for any job.
class FinishWaiters {
 public:
  uint64_t ticket(const char* job_id) const noexcept {
    return is_any(job_id) ? std::reduce(tickets_.begin(), tickets_.end()) : tickets_[shard(job_id)];
  }

  // Wakes the waiters of a finished job. Without waiters this costs one increment and one null check.
  void notify(const char* job_id) noexcept {
    ++tickets_[shard(job_id)];
    for (Waiter* waiter = waiters_.first(); waiter != nullptr; waiter = waiter->next) {
      if (std::memcmp(waiter->job_id, job_id, kJobIdBytes) == 0 || is_any(waiter->job_id)) WaiterList::wake(waiter);
    }
  }

  void wake_all() noexcept {
    for (auto& count : tickets_) ++count;
    waiters_.wake_all();
  }

  // See Waiters::sleep().
  bool sleep(WaiterList::MutexLock& lock, Waiter* self, uint64_t last_ticket, int64_t timeout_us) noexcept {
    return ticket(self->job_id) != last_ticket || waiters_.sleep(lock, self, timeout_us);
  }

 private:
  static constexpr size_t kShards = 64;

  static bool is_any(const char* job_id) noexcept {
    return std::all_of(job_id, job_id + kJobIdBytes, [](char byte) { return byte == '\xff'; });
  }

  // The last byte of a job id is random.
  static size_t shard(const char* job_id) noexcept { return static_cast<uint8_t>(job_id[kJobIdBytes - 1]) % kShards; }

  std::array<uint64_t, kShards> tickets_{};
  WaiterList waiters_;
};

class Waiters {
 public:
  using MutexLock = WaiterList::MutexLock;

  FinishWaiters finished;

  uint64_t ticket(const char* scope) const noexcept { return scope ? tickets_[shard(scope)] : global_ticket_; }

  // Advances the ticket of a scope (null: all scopes). The caller must then wake() the matching waiters.
  void notify(const char* scope) noexcept {
    ++global_ticket_;
    if (scope != nullptr) {
      ++tickets_[shard(scope)];
    } else {
      for (auto& count : tickets_) ++count;
    }
  }

  Waiter* first() const noexcept { return waiters_.first(); }
  static void wake(Waiter* waiter) noexcept { WaiterList::wake(waiter); }

  // Wakes every waiter that could lease from a scope (null: any scope).
  void wake_scope(const char* scope) noexcept {
    notify(scope);
    for (Waiter* waiter = first(); waiter != nullptr; waiter = waiter->next) {
      if (!scope || !waiter->scope || std::memcmp(scope, waiter->scope, kScopeBytes) == 0) wake(waiter);
    }
  }

  // Also wakes the waiters in `finished`.
  void wake_all() noexcept {
    notify(nullptr);
    waiters_.wake_all();
    finished.wake_all();
  }

  // Returns true when woken, or immediately if `last_ticket` is stale. Returns false on timeout.
  bool sleep(MutexLock& lock, Waiter* self, uint64_t last_ticket, int64_t timeout_us) noexcept {
    return ticket(self->scope) != last_ticket || waiters_.sleep(lock, self, timeout_us);
  }

 private:
  static constexpr size_t kShards = 64;

  static size_t shard(const char* scope) noexcept {
    uint64_t words[4];
    std::memcpy(words, scope, sizeof words);
    return (((words[0] ^ words[1] ^ words[2] ^ words[3]) * 0x9E3779B97F4A7C15u) >> 58) % kShards;
  }

  uint64_t global_ticket_ = 0;
  std::array<uint64_t, kShards> tickets_{};
  WaiterList waiters_;
};

}  // namespace telha
