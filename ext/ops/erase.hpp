// Removes what purging a scope's jobs leaves in the files of a store.
#pragma once

#include <string_view>
#include <vector>

#include "store/cursor.hpp"
#include "store/receipts.hpp"
#include "store/store.hpp"

namespace telha {

// Deletes the receipts that hold a copy of a record in `scope`, and counts those that it has found. A receipt whose
// slot is in use remains, so repeat the call until it finds none.
[[gnu::cold]] inline Status erase_receipts(Store* store, const char* scope, size_t* found) noexcept {
  store->reopen_if_failed();
  CallGuard guard;
  if (Status status = guard.enter(store); !status.ok()) return status;
  constexpr std::string_view prefix = receipts::kPrefix;
  std::vector<receipts::Listed> listed;
  Cursor rows;
  rows.set_source(ColumnFamily::kMeta, nullptr);
  for (rows.open(store, prefix.data(), prefix.size()); rows.valid(); rows.next()) {
    // A record follows its job key, which begins with the scope.
    const bool has_record = rows.value().ToStringView().find({scope, kScopeBytes}) != std::string_view::npos;
    if (has_record && rows.key().size() == prefix.size() + kSlotBytes) {
      listed.push_back({receipts::sequence_of(rows.value()), Slot(rows.key().data() + prefix.size())});
    }
  }
  *found = listed.size();
  return rows.status().ok() ? receipts::remove(store, listed) : rows.status();
}

// Rewrites every file without the deleted rows. Other calls continue meanwhile.
[[gnu::cold]] inline Status rewrite_files(Store* store) noexcept {
  store->reopen_if_failed();
  CallGuard guard;
  if (Status status = guard.enter_without_result(store); !status.ok()) return status;
  if (store->failure.is_set()) return store->failure.status();
  return Status::from_read(store->database.rewrite_files());
}

}  // namespace telha
