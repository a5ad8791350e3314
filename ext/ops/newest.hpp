// Selects the newest unfinished jobs from several priority bands.
#pragma once

#include <map>

#include "cache/finished_windows.hpp"
#include "cache/outcome.hpp"
#include "record/row.hpp"

namespace telha {

// The position of an unfinished job, whose key ends with created_at and the id.
inline Position position_in_key(const char* key) noexcept {
  return Position::decode(key + kKeyBytes - Position::kBytes);
}

// Keeps the rows with the highest positions in a query's range.
class NewestRows {
 public:
  void begin(const NewestQuery& query, size_t limit) noexcept {
    low_ = query.low;
    high_ = query.high;
    limit_ = limit;
  }

  // No row below this position can be among the results.
  const Position& low() const noexcept { return low_; }

  bool accepts(const char* key) const noexcept { return low_ <= position_in_key(key) && position_in_key(key) < high_; }

  // Requires accepts().
  void add(const Row& row) noexcept {
    rows_.emplace(position_in_key(row.key()), row);
    if (rows_.size() > limit_) rows_.erase(rows_.begin());
    if (rows_.size() == limit_) low_ = rows_.begin()->first;
  }

  // Appends the rows, newest first.
  void copy_to(List<Outcome>* out) const noexcept {
    for (auto entry = rows_.rbegin(); entry != rows_.rend(); ++entry) out->add()->row = entry->second;
  }

 private:
  std::map<Position, Row> rows_;
  Position low_;
  Position high_;
  size_t limit_ = 0;
};

}  // namespace telha
