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

// What comes out of a verb: one outcome per job asked for.

inline void assign_bytes(std::string* out, const char* data, size_t size) noexcept { out->assign(data, size); }
inline void append_bytes(std::string* out, const char* data, size_t size) noexcept { out->append(data, size); }

// What became of one job: a fault, or the row as it is now.
struct Outcome {
  Status status;
  Row row;
  Row old_row;              // the row that it had under another priority, or in the archive; null: it kept its place
  int64_t due_us = -1;      // when the row's gate opens, or its lease runs out; -1: neither
  bool is_written = false;  // by this call, so that others have to be told; not one that was only found
  bool is_new = false;      // a job that this call has stored
};

// A scope's key and its name as it is stored; empty for none.
struct MetaRow {
  std::string key;
  std::string value;
};

// A growable list whose members are noexcept, as the core needs them.
template <typename Item>
class List {
 public:
  size_t size() const noexcept { return items_.size(); }
  Item* at(size_t index) noexcept { return &items_[index]; }
  Item* data() noexcept { return items_.data(); }  // all of them, and maybe none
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

inline void sort_unique(StringList* names) noexcept {
  auto& items = names->items();
  std::sort(items.begin(), items.end());
  items.erase(std::unique(items.begin(), items.end()), items.end());
}

// What a call that stores jobs has made of other jobs, and of its own, before any of it is written. It holds
// the claims of all jobs that its keys lead to, so that what stands here and what is stored is all there is.

// A job that has taken a unique key in this call, where a later one may meet it.
struct UniqueKeyOwner {
  std::string name;  // the key of the row in the family `unique`
  Row row;           // the job as it was stored; `latest` has it as it is by now
};

struct PendingChanges {
  List<Outcome>* updated = nullptr;  // by this call so far, before its first new job
  List<Outcome> side_effects;        // jobs that have given way to new ones or taken what they brought, in order
  List<UniqueKeyOwner> unique_owners;
  bool has_duplicates = true;  // whether two of its jobs may have one key

  UniqueKeyOwner* find_unique_owner(const std::string& name) noexcept {
    if (!has_duplicates) return nullptr;
    for (size_t i = unique_owners.size(); i > 0; --i) {
      if (unique_owners.at(i - 1)->name == name) return unique_owners.at(i - 1);
    }
    return nullptr;
  }

  // A job as this call leaves it so far.
  Row latest(const Row& row) noexcept {
    for (List<Outcome>* const jobs : {&side_effects, updated}) {
      for (size_t i = jobs->size(); i > 0; --i) {
        const Outcome& job = *jobs->at(i - 1);
        if (!job.is_written || !job.status.ok()) continue;
        if (std::memcmp(job.row.job_id(), row.job_id(), JobId::kBytes) == 0) return job.row;
      }
    }
    return row;
  }
};

}  // namespace telha
