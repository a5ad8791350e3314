// A filter on job kinds.
#pragma once

#include <string>
#include <string_view>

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

  // Whether `kind` matches any pattern, by prefix or exactly.
  bool matches(std::string_view kind) const noexcept {
    for (size_t i = 0; i < count; ++i) {
      const std::string_view text(patterns[i].text.data, patterns[i].text.size);
      if (patterns[i].is_exact ? kind == text : kind.starts_with(text)) return true;
    }
    return count == 0;
  }
  bool matches(const Bytes& kind) const noexcept { return matches(std::string_view(kind.data, kind.size)); }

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

  // Whether of() can read `name`.
  static bool is_name(std::string_view name) noexcept {
    for (size_t i = 0; i < kMaxKinds && !name.empty(); ++i) {
      const size_t size = static_cast<unsigned char>(name[0]);
      if (name.size() < 2 + size || !is_utf8({name.data() + 2, size})) return false;
      name.remove_prefix(2 + size);
    }
    return name.empty();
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
