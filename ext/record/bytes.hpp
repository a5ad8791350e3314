// A non-owning byte span, with byte order helpers and ASCII and UTF-8 validation.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>

#include "record/sizes.hpp"

namespace telha {

// Valid only while the underlying buffer lives. Null `data` means nil, which is distinct from an empty string.
struct Bytes {
  const char* data = nullptr;
  size_t size = 0;
};

inline bool is_nil(const Bytes& bytes) noexcept { return bytes.data == nullptr; }
inline Bytes nil() noexcept { return {}; }
inline Bytes text(const char* literal) noexcept { return {literal, std::strlen(literal)}; }

// Nil equals nothing, not even nil, so that an absent worker id never matches a caller's.
inline bool equal(const Bytes& left, const Bytes& right) noexcept {
  return left.data != nullptr && right.data != nullptr && left.size == right.size &&
         std::memcmp(left.data, right.data, left.size) == 0;
}

template <typename Word>
inline Word load(const char* data) noexcept {
  Word word;
  std::memcpy(&word, data, sizeof(word));
  return word;
}

// Converts between native and big-endian byte order, in either direction.
inline uint64_t big_endian(uint64_t number) noexcept {
  return std::endian::native == std::endian::little ? __builtin_bswap64(number) : number;
}

// Reads a little-endian integer, as stored in RocksDB's files.
template <typename Number>
inline Number load_little_endian(const char* data) noexcept {
  Number number = 0;
  for (size_t i = sizeof number; i-- > 0;) {
    number = static_cast<Number>((uint64_t{number} << 8) | static_cast<uint8_t>(data[i]));
  }
  return number;
}

// Optimized for short strings: tests a word at a time, and covers the tail with one overlapping load.
inline bool is_ascii(const Bytes& text) noexcept {
  const char* const data = text.data;
  const size_t size = text.size;
  uint64_t high = 0;
  if (size >= 8) {
    for (size_t i = 0; i + 8 <= size; i += 8) high |= load<uint64_t>(data + i);
    high |= load<uint64_t>(data + size - 8);
  } else if (size >= 4) {
    high = load<uint32_t>(data) | load<uint32_t>(data + size - 4);
  } else {
    for (size_t i = 0; i < size; ++i) high |= static_cast<unsigned char>(data[i]);
  }
  return (high & 0x8080808080808080U) == 0;
}

// True if every byte is in the range 0x20 (space) to 0x7E.
inline bool is_printable_ascii(const Bytes& text) noexcept {
  if (text.size < 8) {
    for (size_t i = 0; i < text.size; ++i) {
      if (text.data[i] < 0x20 || text.data[i] > 0x7E) return false;
    }
    return true;
  }
  constexpr uint64_t kOnes = 0x0101010101010101U;
  uint64_t invalid = 0;
  const auto check_word = [&](uint64_t word) {
    // For bytes below 0x80 neither sum carries. The first sets the high bit for bytes >= 0x20, the second for 0x7F.
    invalid |= (word | ~(word + 0x60 * kOnes) | (word + kOnes)) & (0x80 * kOnes);
  };
  for (size_t i = 0; i + 8 <= text.size; i += 8) check_word(load<uint64_t>(text.data + i));
  check_word(load<uint64_t>(text.data + text.size - 8));
  return invalid == 0;
}

// Validates UTF-8 like Python's strict decoder: rejects surrogates, overlong forms and code points above U+10FFFF.
[[gnu::noinline]] inline bool is_utf8(const Bytes& text) noexcept {
  if (is_ascii(text)) return true;
  const auto* pos = reinterpret_cast<const unsigned char*>(text.data);
  const auto* const end = pos + text.size;
  while (pos != end) {
    const unsigned char lead = *pos;
    const ptrdiff_t length = lead < 0x80   ? 1
                             : lead < 0xC2 ? 0
                             : lead < 0xE0 ? 2
                             : lead < 0xF0 ? 3
                             : lead < 0xF5 ? 4
                                           : 0;
    if (length == 0 || end - pos < length) return false;
    for (ptrdiff_t i = 1; i < length; ++i) {
      if ((pos[i] & 0xC0) != 0x80) return false;
    }
    if ((lead == 0xE0 && pos[1] < 0xA0) || (lead == 0xED && pos[1] > 0x9F)) return false;
    if ((lead == 0xF0 && pos[1] < 0x90) || (lead == 0xF4 && pos[1] > 0x8F)) return false;
    pos += length;
  }
  return true;
}

}  // namespace telha
