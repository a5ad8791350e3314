// A filter on job kinds.
#pragma once

#include <string>
#include <string_view>

#include "record/bytes.hpp"

namespace telha {

inline constexpr size_t kMaxKinds = 64;  // in a short filter, and so in a stored limit

struct KindPattern {
  Bytes text;
  bool is_exact = false;

  std::string_view view() const noexcept { return {text.data, text.size}; }
  bool matches(std::string_view kind) const noexcept { return is_exact ? kind == view() : kind.starts_with(view()); }

  // Reads a size byte, '=' for an exact kind or '^' for a prefix, and the text.
  static KindPattern at(const char* entry) noexcept {
    return {{entry + 2, static_cast<unsigned char>(entry[0])}, entry[1] == '='};
  }
};

// The patterns of a long filter, built by telha_queue/engines/long_filter.py: the marker, a SHA-256 digest, the width
// of an entry, and the entries. They are sorted, and no two match the same kind.
struct KindTable {
  static constexpr char kMarker = '\xff';  // never the size of a pattern
  static constexpr size_t kKeyBytes = 33;

  const char* data;
  size_t size;

  std::string_view key() const noexcept { return {data, kKeyBytes}; }
  size_t width() const noexcept { return static_cast<unsigned char>(data[kKeyBytes]); }
  size_t count() const noexcept { return (size - kKeyBytes - 1) / width(); }
  KindPattern at(size_t i) const noexcept { return KindPattern::at(data + kKeyBytes + 1 + i * width()); }

  // Only the last pattern that does not sort after `kind` can match it.
  [[gnu::noinline]] bool matches(std::string_view kind) const noexcept {
    size_t low = 0;
    for (size_t high = count(); high - low > 1;) {
      const size_t middle = (low + high) / 2;
      (at(middle).view() <= kind ? low : high) = middle;
    }
    return at(low).matches(kind);
  }
};

// An empty filter matches every kind. The pattern strings, or the table, are borrowed.
struct KindFilter {
  size_t count = 0;
  union {  // leaves the patterns uninitialized, for speed
    KindPattern patterns[kMaxKinds];
    KindTable table;  // if is_long()
  };

  KindFilter() noexcept {}

  bool is_long() const noexcept { return count > kMaxKinds; }
  KindPattern at(size_t i) const noexcept { return is_long() ? table.at(i) : patterns[i]; }

  void set_table(const Bytes& bytes) noexcept {
    table = {bytes.data, bytes.size};
    count = table.count();
  }

  // Whether `kind` matches any pattern, by prefix or exactly.
  bool matches(std::string_view kind) const noexcept {
    if (count == 0) return true;
    if (is_long()) return table.matches(kind);
    for (size_t i = 0; i < count; ++i) {
      if (patterns[i].matches(kind)) return true;
    }
    return false;
  }
  bool matches(const Bytes& kind) const noexcept { return matches(std::string_view(kind.data, kind.size)); }

  bool operator==(const KindFilter& other) const noexcept {
    if (count != other.count) return false;
    if (is_long()) return table.key() == other.table.key();
    for (size_t i = 0; i < count; ++i) {
      if (patterns[i].is_exact != other.patterns[i].is_exact || !equal(patterns[i].text, other.patterns[i].text)) {
        return false;
      }
    }
    return true;
  }

  // Identifies the filter in a cache.
  std::string key() const noexcept { return is_long() ? std::string(table.key()) : name(); }

  // Serializes the filter.
  std::string name() const noexcept {
    if (is_long()) return {table.data, table.size};
    std::string name;
    for (size_t i = 0; i < count; ++i) {
      name += static_cast<char>(patterns[i].text.size);  // at most 128
      name += patterns[i].is_exact ? '=' : '^';
      name.append(patterns[i].text.data, patterns[i].text.size);
    }
    return name;
  }

  // Whether `name` is that of a short filter.
  static bool is_name(std::string_view name) noexcept {
    for (size_t i = 0; i < kMaxKinds && !name.empty(); ++i) {
      const size_t size = static_cast<unsigned char>(name[0]);
      if (name[0] == KindTable::kMarker || name.size() < 2 + size || !is_utf8({name.data() + 2, size})) return false;
      name.remove_prefix(2 + size);
    }
    return name.empty();
  }

  // The inverse of name(). The result borrows from `name`.
  static KindFilter of(const std::string& name) noexcept {
    KindFilter kinds;
    if (name.starts_with(KindTable::kMarker)) {
      kinds.set_table({name.data(), name.size()});
      return kinds;
    }
    for (size_t offset = 0; offset < name.size();) {
      kinds.patterns[kinds.count] = KindPattern::at(name.data() + offset);
      offset += 2 + kinds.patterns[kinds.count++].text.size;
    }
    return kinds;
  }
};

}  // namespace telha
