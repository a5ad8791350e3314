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
  std::string loaded_scope;  // the last scope read from disk; empty before the first

  // Call before reading scopes from disk. Until then, add() does nothing.
  void begin_tracking() noexcept { is_tracking_ = true; }

  // True once all scopes on disk have been added.
  bool is_complete() const noexcept { return is_complete_; }
  void set_complete() noexcept { is_complete_ = true; }

  void add(const char* scope) noexcept {
    if (!is_tracking_) return;
    const std::string_view bytes(scope, kScopeBytes);
    if (bytes == last_) return;  // consecutive jobs usually share a scope
    last_ = *scopes_.emplace(bytes).first;
  }

  size_t size() const noexcept { return scopes_.size(); }

  // Replaces `scope` with the next one in key order, or an empty string with the first. Returns false after the last.
  bool advance(std::string* scope) const noexcept {
    const auto next = scopes_.upper_bound(*scope);
    if (next != scopes_.end()) *scope = *next;
    return next != scopes_.end();
  }

  void copy_to(StringList* out) const noexcept {
    for (const auto& scope : scopes_) *out->add() = scope;
  }

 private:
  std::set<std::string> scopes_;
  std::string last_;
  bool is_tracking_ = false;
  bool is_complete_ = false;
};

}  // namespace telha
