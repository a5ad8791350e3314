// Bounded free lists for the memory of small rows.
//
// A batch or a window scan allocates hundreds of rows before freeing any. glibc caches only seven blocks of each size
// per thread, so nearly every row would take its slow path.
#pragma once

#include <atomic>
#include <cstdlib>
#include <new>

namespace telha {

// Free blocks of one size. Never waits: a thread that finds the pool in use falls back to malloc or free, which also
// makes it safe after a fork. It has no destructor, so rows may be freed during exit.
class alignas(64) BlockPool {
 public:
  static constexpr size_t kStepBytes = 64;
  static constexpr size_t kMaxBlockBytes = 1024;
  static constexpr size_t kMaxFreeBytes = 256 << 10;  // per size, so 4 MiB in total

  static size_t round_up(size_t bytes) noexcept { return (bytes + kStepBytes - 1) / kStepBytes * kStepBytes; }

  // Returns the pool for a positive result of round_up(), or null if such blocks are not pooled.
  static BlockPool* of([[maybe_unused]] size_t bytes) noexcept {
#ifdef __SANITIZE_ADDRESS__
    return nullptr;  // reuse would hide a use after free
#else
    static constinit BlockPool pools[kMaxBlockBytes / kStepBytes];
    return bytes <= kMaxBlockBytes ? &pools[bytes / kStepBytes - 1] : nullptr;
#endif
  }

  // `bytes` must be the same in every call on a pool. Returns null if out of memory.
  void* allocate(size_t bytes) noexcept {
    if (is_busy_.exchange(true, std::memory_order_acquire)) return std::malloc(bytes);
    FreeBlock* const block = first_;
    if (block != nullptr) {
      first_ = block->next;
      free_bytes_ -= bytes;
      __builtin_prefetch(first_);
    }
    is_busy_.store(false, std::memory_order_release);
    return block != nullptr ? block : std::malloc(bytes);
  }

  void deallocate(void* block, size_t bytes) noexcept {
    if (is_busy_.exchange(true, std::memory_order_acquire)) return std::free(block);
    const bool has_room = free_bytes_ + bytes <= kMaxFreeBytes;
    if (has_room) {
      first_ = new (block) FreeBlock{first_};
      free_bytes_ += bytes;
    }
    is_busy_.store(false, std::memory_order_release);
    if (!has_room) std::free(block);
  }

 private:
  struct FreeBlock {
    FreeBlock* next;
  };

  std::atomic<bool> is_busy_{false};
  FreeBlock* first_ = nullptr;
  size_t free_bytes_ = 0;
};

}  // namespace telha
