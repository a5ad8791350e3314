// Cache of the scopes that have jobs, for operations that span all scopes. Listing scopes from disk costs one seek per
// scope, and each seek must skip the tombstones at the start of that scope.
//
// Grows by about 100 bytes per scope and never shrinks. Requires the store mutex.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "cache/outcome.hpp"
#include "cache/timer_heap.hpp"

namespace telha {

class KnownScopes {
 public:
  // True once all scopes on disk have been added. Until then, new scopes need not be added.
  bool is_complete() const noexcept { return is_complete_; }
  void set_complete() noexcept { is_complete_ = true; }

  void add(const char* scope) noexcept {
    const std::string_view bytes(scope, JobKey::kScopeBytes);
    if (bytes == last_) return;  // consecutive jobs usually share a scope
    last_ = *scopes_.emplace(bytes).first;
  }

  void copy_to(StringList* out) const noexcept {
    for (const auto& scope : scopes_) *out->add() = scope;
  }

 private:
  std::set<std::string> scopes_;
  std::string last_;
  bool is_complete_ = false;
};

}  // namespace telha
