// Sizes of keys and ids, and the limits that several layers enforce. telha_queue/config.py has the same limits.
#pragma once

#include <cstddef>

namespace telha {

inline constexpr size_t kScopeBytes = 32;
inline constexpr size_t kJobIdBytes = 16;
inline constexpr size_t kKeyBytes = 58;  // see record/keys.pxd for the layout
inline constexpr size_t kMaxKindBytes = 128;
inline constexpr size_t kMaxGroupBytes = 255;
inline constexpr size_t kMaxBatchJobs = 1000;

}  // namespace telha
