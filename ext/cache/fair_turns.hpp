// The weights of scopes, and whose turn it is in fair leasing. Requires the store mutex.
#pragma once

#include <map>

#include "cache/limits.hpp"

namespace telha {

class FairTurns {
 public:
  static constexpr int kMaxWeight = 1000;

  struct Turn {
    ScopeKey scope;
    int leases = 0;
  };

  void set_weight(const ScopeKey& scope, int weight) noexcept {
    weights_.erase(scope);
    if (1 < weight && weight <= kMaxWeight) weights_.emplace(scope, weight);
  }

  // The reference is valid until the next call.
  Turn& of(const KindFilter& kinds) noexcept {
    if (turns_.size() > kMaxFilters) turns_.clear();
    return turns_[kinds.key()];
  }

  bool is_over(const Turn& turn) const noexcept {
    const auto found = weights_.find(turn.scope);
    return turn.leases >= (found == weights_.end() ? 1 : found->second);
  }

  void count_lease(const KindFilter& kinds, const ScopeKey& scope) noexcept {
    Turn& turn = of(kinds);
    turn = {scope, turn.scope == scope && !is_over(turn) ? turn.leases + 1 : 1};
  }

 private:
  static constexpr size_t kMaxFilters = 8 * 1024;

  std::map<ScopeKey, int> weights_;
  TextMap<Turn> turns_;
};

}  // namespace telha
