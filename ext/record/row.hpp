// An immutable, reference-counted job row (key and value) in a single allocation. Operations, ready windows, the leased
// row cache and Python's JobRecord share it without copying.
#pragma once

#include <atomic>
#include <cstdlib>
#include <cstring>
#include <new>
#include <utility>

#include "record/block_pool.hpp"
#include "record/bytes.hpp"

namespace telha {

// A nullable handle. Different handles to the same row may be copied and destroyed concurrently.
class Row {
 public:
  static constexpr size_t kStateAt = 32;
  static constexpr size_t kJobIdAt = 42;

  Row() noexcept = default;
  Row(const Row& other) noexcept : block_(other.block_) {
    if (block_ != nullptr) block_->ref_count.fetch_add(1, std::memory_order_relaxed);
  }
  Row(Row&& other) noexcept : block_(std::exchange(other.block_, nullptr)) {}
  Row& operator=(Row other) noexcept {
    std::swap(block_, other.block_);
    return *this;
  }
  [[gnu::always_inline]] ~Row() {
    if (block_ != nullptr) release(block_);
  }

  // Copies the key and value into a new row. Aborts if out of memory.
  static Row of(const char* key, const Bytes& value) noexcept {
    const size_t bytes = block_bytes(value.size);
    BlockPool* const pool = BlockPool::of(bytes);
    void* const memory = pool != nullptr ? pool->allocate(bytes) : std::malloc(sizeof(Block) + value.size);
    if (memory == nullptr) std::abort();
    Row row;
    row.block_ = new (memory) Block;
    row.block_->pool = pool;
    row.block_->value_size = value.size;
    std::memcpy(row.block_->key, key, kKeyBytes);
    if (value.size != 0) std::memcpy(static_cast<void*>(row.block_ + 1), value.data, value.size);  // data may be null
    return row;
  }

  // As above, but overrides the state and priority in the key.
  static Row of(const char* key, uint8_t state, uint8_t priority, const Bytes& value) noexcept {
    Row row = of(key, value);
    row.block_->key[kStateAt] = static_cast<char>(state);
    row.block_->key[kStateAt + 1] = static_cast<char>(priority);
    return row;
  }

  // Creates a row that is flagged as archived.
  static Row of_archived(const char* key, const Bytes& value) noexcept {
    Row row = of(key, value);
    row.block_->is_archived = true;
    return row;
  }

  bool is_null() const noexcept { return block_ == nullptr; }
  // The accessors below require a non-null row.
  const char* key() const noexcept { return block_->key; }
  const char* job_id() const noexcept { return block_->key + kJobIdAt; }
  Bytes value() const noexcept { return {reinterpret_cast<const char*>(block_ + 1), block_->value_size}; }
  bool is_archived() const noexcept { return block_->is_archived; }
  size_t bytes() const noexcept { return block_bytes(block_->value_size); }

  // Starts loading a typical row into the CPU cache. Accepts a null row.
  void prefetch() const noexcept {
    constexpr uintptr_t kLineBytes = 64, kLines = 6;
    const auto address = reinterpret_cast<uintptr_t>(block_);
    for (uintptr_t i = 0; i < kLines; ++i) __builtin_prefetch(reinterpret_cast<const void*>(address + i * kLineBytes));
  }

 private:
  struct Block {
    std::atomic<uint32_t> ref_count{1};
    char key[kKeyBytes];
    bool is_archived = false;
    size_t value_size = 0;
    BlockPool* pool = nullptr;  // each extension module has its own pools, and another module may free the row
  };

  static size_t block_bytes(size_t value_size) noexcept { return BlockPool::round_up(sizeof(Block) + value_size); }

  [[gnu::noinline]] static void release(Block* block) noexcept {
    // No other thread can copy the only handle, so it needs no atomic decrement.
    const bool is_shared = block->ref_count.load(std::memory_order_acquire) != 1;
    if (is_shared && block->ref_count.fetch_sub(1, std::memory_order_acq_rel) != 1) return;
    if (block->pool == nullptr) return std::free(block);
    block->pool->deallocate(block, block_bytes(block->value_size));
  }

  Block* block_ = nullptr;
};

}  // namespace telha
