// A filter on job kinds. matches_kind() in store/lease_order.pxd evaluates it.
#pragma once

#include <string>

#include "record/bytes.hpp"

namespace telha {

inline constexpr size_t kMaxKinds = 64;

struct KindPattern {
  Bytes text;
  bool is_exact = false;
};

// An empty filter matches every kind. The pattern strings are borrowed.
struct KindFilter {
  size_t count = 0;
  union {  // leaves the patterns uninitialized, for speed
    KindPattern patterns[kMaxKinds];
  };

  KindFilter() noexcept {}

  bool operator==(const KindFilter& other) const noexcept {
    if (count != other.count) return false;
    for (size_t i = 0; i < count; ++i) {
      if (patterns[i].is_exact != other.patterns[i].is_exact || !equal(patterns[i].text, other.patterns[i].text)) {
        return false;
      }
    }
    return true;
  }

  // Serializes the filter unambiguously, for use as a cache key.
  std::string name() const noexcept {
    std::string name;
    for (size_t i = 0; i < count; ++i) {
      name += static_cast<char>(patterns[i].text.size);  // at most 128
      name += patterns[i].is_exact ? '=' : '^';
      name.append(patterns[i].text.data, patterns[i].text.size);
    }
    return name;
  }

  // The inverse of name(). The result borrows from `name`.
  static KindFilter of(const std::string& name) noexcept {
    KindFilter kinds;
    for (size_t offset = 0; offset < name.size();) {
      KindPattern& pattern = kinds.patterns[kinds.count++];
      pattern.text.size = static_cast<unsigned char>(name[offset]);
      pattern.is_exact = name[offset + 1] == '=';
      pattern.text.data = name.data() + offset + 2;
      offset += 2 + pattern.text.size;
    }
    return kinds;
  }
};

}  // namespace telha
