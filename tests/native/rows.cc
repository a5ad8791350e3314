// Tests that row memory is reused, that the pools are bounded, and that rows stay intact when threads share them.

#include <cassert>
#include <string>
#include <thread>
#include <vector>

#include "record/row.hpp"

using telha::BlockPool;
using telha::Row;

// The pool is a stack, so the next allocation reveals the last block that it kept.
void check_limit(size_t bytes) {
  BlockPool* const pool = BlockPool::of(bytes);
  const size_t limit = BlockPool::kMaxFreeBytes / bytes;
  std::vector<void*> blocks(limit + 10);
  for (int round = 0; round < 2; ++round) {
    for (void*& block : blocks) block = pool->allocate(bytes);
    for (void* block : blocks) pool->deallocate(block, bytes);
    assert(pool->allocate(bytes) == blocks[limit - 1]);
    std::free(blocks[limit - 1]);
  }
}

// One row of every size, up to beyond the pooled sizes.
std::vector<Row> make_rows(char filler) {
  const std::string data(BlockPool::kMaxBlockBytes + 100, filler);
  std::vector<Row> rows;
  for (size_t size = 0; size < data.size(); ++size) rows.push_back(Row::of(data.data(), {data.data(), size}));
  return rows;
}

void check_and_free(std::vector<Row> rows, char filler) {
  for (size_t size = 0; size < rows.size(); ++size) {
    const telha::Bytes value = rows[size].value();
    assert(std::string(value.data, value.size) == std::string(size, filler));
  }
}

int main() {
  check_limit(BlockPool::kStepBytes);
  check_limit(BlockPool::kMaxBlockBytes);
  assert(BlockPool::of(BlockPool::round_up(BlockPool::kMaxBlockBytes + 1)) == nullptr);

  std::vector<Row> shared = make_rows('s');
  std::vector<std::thread> threads;
  for (const char filler : {'a', 'b', 'c'}) {
    threads.emplace_back([shared, filler]() mutable {
      check_and_free(std::move(shared), 's');
      for (int round = 0; round < 10; ++round) check_and_free(make_rows(filler), filler);
    });
  }
  shared.clear();
  for (auto& thread : threads) thread.join();
}
