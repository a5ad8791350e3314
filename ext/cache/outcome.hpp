// Per-job outcomes of an operation, and the changes that it has staged but not yet written.
#pragma once

#include <algorithm>
#include <cstring>
#include <string>
#include <utility>
#include <vector>

#include "record/job_id.hpp"
#include "record/row.hpp"
#include "storage/status.hpp"

namespace telha {

inline void assign_bytes(std::string* out, const char* data, size_t size) noexcept { out->assign(data, size); }
inline void append_bytes(std::string* out, const char* data, size_t size) noexcept { out->append(data, size); }

// The result of an operation for one job: an error, or the job's current row.
struct Outcome {
  Status status;
  Row row;
  Row old_row;              // the previous row if the job changed priority, left the archive or reserved a slot
  int64_t due_us = -1;      // the lease deadline, the end of a cancelled lease's slot, or not_before; -1 for none
  bool is_written = false;  // this call wrote the row, so caches and waiters must be notified
  bool is_new = false;      // this call created the job
};

// A metadata key and its stored value, such as a scope and its name. The value is empty if there is none.
struct MetaRow {
  std::string key;
  std::string value;
};

// A std::vector with noexcept methods, for use from nogil Cython code.
template <typename Item>
class List {
 public:
  size_t size() const noexcept { return items_.size(); }
  Item* at(size_t index) noexcept { return &items_[index]; }
  Item* data() noexcept { return items_.data(); }  // unlike at(0), valid on an empty list
  Item* add() noexcept { return &items_.emplace_back(); }
  void resize(size_t size) noexcept { items_.resize(size); }
  void fill(size_t size, const Item& item) noexcept { items_.assign(size, item); }
  void reserve(size_t size) noexcept { items_.reserve(size); }
  void remove_last() noexcept { items_.pop_back(); }
  void clear() noexcept { items_.clear(); }
  std::vector<Item>& items() noexcept { return items_; }

 private:
  std::vector<Item> items_;
};

using StringList = List<std::string>;

inline void sort_unique(StringList* strings) noexcept {
  auto& items = strings->items();
  std::sort(items.begin(), items.end());
  items.erase(std::unique(items.begin(), items.end()), items.end());
}

// A job that acquired a unique key in the current call. Later jobs in the call may conflict with it.
struct UniqueKeyOwner {
  std::string name;  // row key in the `unique` column family
  Row row;           // as of acquiring the key; see PendingChanges::latest()
};

// Changes that a call has staged but not yet committed. The call holds the locks of all jobs that its keys refer to, so
// the stored rows plus these changes are the complete current state.
struct PendingChanges {
  List<Outcome>* updated = nullptr;  // explicit updates, staged before any new job
  List<Outcome> side_effects;        // jobs changed indirectly (e.g. replaced or coalesced), in order
  List<UniqueKeyOwner> unique_owners;
  bool has_duplicates = true;  // two jobs in the call may share a key

  UniqueKeyOwner* find_unique_owner(const std::string& name) noexcept {
    if (!has_duplicates) return nullptr;
    for (size_t i = unique_owners.size(); i > 0; --i) {
      if (unique_owners.at(i - 1)->name == name) return unique_owners.at(i - 1);
    }
    return nullptr;
  }

  // Returns the most recently staged version of the job, or `row` if there is none.
  Row latest(const Row& row) noexcept {
    for (List<Outcome>* const jobs : {&side_effects, updated}) {
      for (size_t i = jobs->size(); i > 0; --i) {
        const Outcome& job = *jobs->at(i - 1);
        if (!job.is_written || !job.status.ok()) continue;
        if (std::memcmp(job.row.job_id(), row.job_id(), kJobIdBytes) == 0) return job.row;
      }
    }
    return row;
  }
};

}  // namespace telha
