// A sorted set stored in small arrays, which needs almost no memory beyond its items.
#pragma once

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>
#include <vector>

namespace telha {

// Items are ordered by their key(). Appending and removing the first item are the fast cases. Any change invalidates
// pointers and positions.
template <typename Item>
class SortedList {
 public:
  struct Position {
    size_t chunk = 0;
    size_t offset = 0;
  };

  bool is_empty() const noexcept { return chunks_.empty(); }
  Item& front() noexcept { return *chunks_.front().begin(); }

  size_t size() const noexcept {
    size_t count = 0;
    for (const Chunk& chunk : chunks_) count += chunk.items.size() - chunk.first;
    return count;
  }

  // Returns the item at `position` and advances it, or returns null at the end.
  Item* next(Position* position) noexcept {
    if (position->chunk == chunks_.size()) return nullptr;
    Chunk& chunk = chunks_[position->chunk];
    Item* const item = &chunk.items[chunk.first + position->offset++];
    if (item == &chunk.items.back()) *position = {position->chunk + 1, 0};
    return item;
  }

  Item* find(const auto& key) noexcept {
    if (is_empty() || last_key() < key) return nullptr;
    const auto item = locate(key).second;
    return item->key() == key ? &*item : nullptr;
  }

  // The position of the first item that is not before `key`.
  Position seek(const auto& key) noexcept {
    if (is_empty() || last_key() < key) return {chunks_.size(), 0};
    const auto [chunk, item] = locate(key);
    return {static_cast<size_t>(chunk - chunks_.begin()), static_cast<size_t>(item - chunk->begin())};
  }

  // Calls `visit` with the items below `key`, highest first, until it returns false.
  void visit_descending(const auto& key, auto visit) const noexcept {
    const auto is_below = [&](const Item& item) { return item.key() < key; };
    auto chunk = std::partition_point(chunks_.begin(), chunks_.end(),
                                      [&](const Chunk& other) { return is_below(other.items[other.first]); });
    while (chunk != chunks_.begin()) {
      --chunk;
      const auto first = chunk->items.begin() + static_cast<ptrdiff_t>(chunk->first);
      for (auto item = std::partition_point(first, chunk->items.end(), is_below); item != first;) {
        if (!visit(*--item)) return;
      }
    }
  }

  // Requires that the key is absent.
  void insert(Item item) noexcept {
    if (is_empty() || last_key() < item.key()) {
      if (is_empty() || chunks_.back().items.size() >= kChunkItems) chunks_.emplace_back();
      chunks_.back().make_room();
      return chunks_.back().items.push_back(std::move(item));
    }
    const auto chunk = locate(item.key()).first;
    chunk->make_room();
    chunk->items.insert(chunk->lower_bound(item.key()), std::move(item));
    if (chunk->items.size() - chunk->first > kChunkItems) split(chunk);
  }

  // Requires that the key is present.
  void erase(const auto& key) noexcept {
    const auto [chunk, item] = locate(key);
    if (item == chunk->begin()) {
      *item = Item();
      ++chunk->first;
    } else {
      chunk->items.erase(item);
    }
    if (chunk->first == chunk->items.size()) chunks_.erase(chunk);
  }

 private:
  static constexpr size_t kChunkItems = 256;

  struct Chunk {
    std::vector<Item> items;
    size_t first = 0;  // earlier items are erased

    auto begin() noexcept { return items.begin() + static_cast<ptrdiff_t>(first); }
    auto lower_bound(const auto& key) noexcept {
      return std::partition_point(begin(), items.end(), [&](const Item& item) { return item.key() < key; });
    }
    // Grows by a quarter, because doubling wastes too much when there are many short lists.
    void make_room() noexcept {
      if (items.size() < items.capacity()) return;
      items.erase(items.begin(), begin());
      first = 0;
      items.reserve(std::min(items.size() + items.size() / 4, kChunkItems) + 1);
    }
  };

  decltype(auto) last_key() const noexcept { return chunks_.back().items.back().key(); }

  // Finds the first item that is not before `key`, which must exist.
  auto locate(const auto& key) noexcept {
    if (!(front().key() < key)) return std::pair(chunks_.begin(), chunks_.front().begin());
    const auto chunk = std::partition_point(chunks_.begin(), chunks_.end(),
                                            [&](const Chunk& other) { return other.items.back().key() < key; });
    return std::pair(chunk, chunk->lower_bound(key));
  }

  void split(typename std::vector<Chunk>::iterator chunk) noexcept {
    const auto middle = chunk->begin() + kChunkItems / 2;
    Chunk upper{{std::make_move_iterator(middle), std::make_move_iterator(chunk->items.end())}};
    chunk->items.erase(middle, chunk->items.end());
    chunk->items.shrink_to_fit();
    chunks_.insert(chunk + 1, std::move(upper));
  }

  std::vector<Chunk> chunks_;  // none is empty
};

}  // namespace telha
