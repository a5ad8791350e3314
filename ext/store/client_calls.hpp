// The calls that a store is running on behalf of other processes. store/receipts.hpp makes each take effect once.
#pragma once

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <string>
#include <vector>

#include "cache/outcome.hpp"
#include "record/job_id.hpp"

namespace telha {

// 16 random bytes that identify a series of calls, of which at most one is in flight.
using Slot = JobId;
inline constexpr size_t kSlotBytes = sizeof(Slot::words);

// The operation that wrote a receipt. These values are stored.
enum class ReceiptKind : uint8_t { kNone = 0, kEnqueue, kLease, kUpdate, kTransact, kArchive, kSetting, kFinish };

// The state that a store shares among client calls. Thread-safe.
class ClientCalls {
 public:
  std::mutex expiry_mutex;                    // serializes receipts::expire()
  std::atomic<bool> may_have_receipts{true};  // if false, there is nothing to expire
  std::atomic<uint64_t> finished{0};

  // A slot is locked while its call runs or its receipt is being deleted.
  bool try_lock(const Slot& slot) noexcept {
    std::lock_guard lock(mutex_);
    return insert(slot);
  }

  void lock(const Slot& slot) noexcept {
    std::unique_lock lock(mutex_);
    while (!insert(slot)) unlocked_.wait(lock);
  }

  void unlock(const Slot& slot) noexcept {
    std::lock_guard lock(mutex_);
    std::erase(locked_, slot);
    unlocked_.notify_all();
  }

 private:
  bool insert(const Slot& slot) noexcept {
    if (std::find(locked_.begin(), locked_.end(), slot) != locked_.end()) return false;
    locked_.push_back(slot);
    return true;
  }

  std::mutex mutex_;
  std::condition_variable unlocked_;
  std::vector<Slot> locked_;
};

// The client call that a thread is running.
struct ClientCall {
  ClientCalls* calls = nullptr;  // identifies the store; null between calls
  Slot slot;
  uint64_t sequence = 0;
  ReceiptKind committed = ReceiptKind::kNone;  // set if an earlier attempt of this call took effect
  List<Outcome> outcomes;                      // those of that attempt
  std::string buffer;                          // reused to encode receipts
};

}  // namespace telha
