// JSON strings, written exactly as pydantic writes them. Prose has an escape every few dozen characters, so they are
// found a block at a time, and the text between them is copied in whole blocks that later writes overlap.
// The loops of constant length are meant to be vectorized by the compiler.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

#if defined(__SSE2__) && !defined(TELHA_PORTABLE)
#include <emmintrin.h>
#endif

namespace telha::json {

inline constexpr size_t kBlock = 64;          // also the spare bytes that every output buffer needs
inline constexpr size_t kChunk = 1024;        // the most characters that `escape` takes
inline constexpr size_t kMaxEscapeBytes = 6;  // for one character

constexpr std::array<uint8_t, 256> translation(std::string_view from, std::string_view to) {
  std::array<uint8_t, 256> table{};
  for (size_t i = 0; i < from.size(); ++i) table[uint8_t(from[i])] = uint8_t(to[i]);
  return table;
}

inline constexpr auto kEscaped = translation("\"\\\b\f\n\r\t", "\"\\bfnrt");
inline constexpr auto kUnescaped = translation("\"\\bfnrt/", "\"\\\b\f\n\r\t/");
inline constexpr std::string_view kHexDigits = "0123456789abcdef";

// Returns a bit for each quote, backslash and control character in a block.
inline uint64_t special_bits(const uint8_t* block) {
  using Vector = uint8_t __attribute__((vector_size(16)));
  uint64_t bits = 0;
#pragma GCC unroll 4
  for (size_t i = 0; i < kBlock; i += sizeof(Vector)) {
    Vector bytes;
    std::memcpy(&bytes, block + i, sizeof bytes);
    const auto matches = (bytes < 0x20) | (bytes == '"') | (bytes == '\\');
#if defined(__SSE2__) && !defined(TELHA_PORTABLE)
    bits |= uint64_t(_mm_movemask_epi8(__m128i(matches))) << i;
#else
    static_assert(std::endian::native == std::endian::little);
    uint64_t halves[2];
    std::memcpy(halves, &matches, sizeof halves);
    // Keeps bit n of byte n, and sums the bytes in the highest one.
    const auto gather = [](uint64_t half) { return (half & 0x8040201008040201) * 0x0101010101010101 >> 56; };
    bits |= (gather(halves[0]) | gather(halves[1]) << 8) << i;
#endif
  }
  return bits;
}

inline bool is_surrogate(uint32_t code) { return code >= 0xD800 && code <= 0xDFFF; }

// Returns the end of the output, or null for a surrogate.
[[gnu::always_inline]] inline uint8_t* escape_one(uint32_t code, uint8_t* out) {
  if (code >= 0x80) {
    if (code < 0x800) {
      *out++ = uint8_t(0xC0 | code >> 6);
    } else if (code < 0x10000) {
      if (is_surrogate(code)) return nullptr;
      *out++ = uint8_t(0xE0 | code >> 12);
      *out++ = uint8_t(0x80 | (code >> 6 & 0x3F));
    } else {
      *out++ = uint8_t(0xF0 | code >> 18);
      *out++ = uint8_t(0x80 | (code >> 12 & 0x3F));
      *out++ = uint8_t(0x80 | (code >> 6 & 0x3F));
    }
    *out++ = uint8_t(0x80 | (code & 0x3F));
  } else if (const uint8_t letter = kEscaped[code]) {
    *out++ = '\\';
    *out++ = letter;
  } else if (code >= 0x20) {
    *out++ = uint8_t(code);
  } else {
    out = std::copy_n("\\u00", 4, out);
    *out++ = uint8_t(kHexDigits[code >> 4]);
    *out++ = uint8_t(kHexDigits[code & 15]);
  }
  return out;
}

template <typename Char>
uint8_t* escape_each(const Char* text, size_t length, uint8_t* out) {
  for (size_t i = 0; i < length && out; ++i) out = escape_one(text[i], out);
  return out;
}

// Writes up to kChunk code points as escaped UTF-8. Returns the end of the output, or null for a surrogate.
template <typename Char>
uint8_t* escape(const Char* __restrict text, size_t length, uint8_t* out) {
  const size_t whole = length - length % kBlock;
  uint8_t ascii[kChunk + kBlock];  // other characters are zeros, and so count as special
  for (size_t at = 0; at < whole; at += kBlock) {
    for (size_t i = 0; i < kBlock; ++i) ascii[at + i] = text[at + i] < 0x80 ? uint8_t(text[at + i]) : 0;
  }
  for (size_t at = 0; at < whole && out; at += kBlock) {
    uint64_t bits = special_bits(ascii + at);
    if (std::popcount(bits) > int(kBlock / 2)) {  // not the Latin alphabet
      out = escape_each(text + at, kBlock, out);
      continue;
    }
    size_t next = at;
    for (; bits; bits &= bits - 1) {
      const size_t special = at + size_t(std::countr_zero(bits));
      std::memcpy(out, ascii + next, kBlock);
      out = escape_one(text[special], out + (special - next));
      if (!out) return nullptr;
      next = special + 1;
    }
    std::memcpy(out, ascii + next, kBlock);
    out += at + kBlock - next;
  }
  return escape_each(text + whole, length - whole, out);
}

// Copies a string without its escapes, from after its opening quote, and advances `output`. Returns the position after
// the closing quote, or null if the string is malformed or has a \u escape that `escape` would not write.
inline const uint8_t* unescape(const uint8_t* in, const uint8_t* end, uint8_t*& output) {
  uint8_t* out = output;
  uint8_t padded[2 * kBlock];
  while (true) {
    const uint8_t* block = in;
    if (size_t(end - in) < sizeof padded) {  // an unterminated string fails at the first zero
      std::memset(padded, 0, sizeof padded);
      block = static_cast<uint8_t*>(std::memcpy(padded, in, size_t(end - in)));
    }
    size_t next = 0;
    for (uint64_t bits = special_bits(block); bits;) {
      const size_t special = size_t(std::countr_zero(bits));
      std::memcpy(out, block + next, kBlock);
      out += special - next;
      if (block[special] != '\\') {
        output = out;
        return block[special] == '"' ? in + special + 1 : nullptr;
      }
      if (const uint8_t character = kUnescaped[block[special + 1]]) {
        *out++ = character;
        next = special + 2;
      } else {
        const size_t high = kHexDigits.find(char(block[special + 4]));
        const size_t low = kHexDigits.find(char(block[special + 5]));
        if (std::memcmp(block + special, "\\u00", 4) != 0 || high > 1 || low > 15) return nullptr;
        *out++ = uint8_t(high << 4 | low);
        next = special + kMaxEscapeBytes;
      }
      bits &= ~((bits & -bits) * 3);  // the escaped character may be special too
    }
    if (next < kBlock) {
      std::memcpy(out, block + next, kBlock);
      out += kBlock - next;
      next = kBlock;
    }
    in += next;
  }
}

struct Extent {
  size_t length;      // in code points
  uint32_t max_code;  // rounded up to 0x7F, 0xFF, 0xFFFF or 0x10FFFF
};

// Measures UTF-8 that is followed by a block of zeros.
inline Extent measure_utf8(const uint8_t* in, size_t size) {
  size_t length = size;
  uint8_t highest = 0;
  for (size_t at = 0; at < size; at += kBlock) {
    uint64_t words[kBlock / 8], merged = 0;
    std::memcpy(words, in + at, kBlock);
#pragma GCC unroll 8
    for (const uint64_t word : words) merged |= word;
    if (!(merged & 0x8080808080808080)) continue;
    uint8_t continuations = 0;
    for (size_t i = 0; i < kBlock; ++i) {
      const uint8_t byte = in[at + i];
      continuations = uint8_t(continuations + ((byte & 0xC0) == 0x80));
      highest = byte > highest ? byte : highest;
    }
    length -= continuations;
  }
  return {length, highest < 0x80 ? 0x7Fu : highest < 0xC4 ? 0xFFu : highest < 0xF0 ? 0xFFFFu : 0x10FFFFu};
}

// Decodes what `measure_utf8` has measured, or returns false if it is invalid. CPython's decoder takes several times as
// long on text that is almost all ASCII.
template <typename Char>
bool decode_utf8(const uint8_t* __restrict in, size_t size, Char* __restrict out) {
  constexpr size_t kRun = 16;
  for (const uint8_t* const end = in + size; in < end;) {
    uint64_t words[2];
    std::memcpy(words, in, kRun);
    const uint8_t* const stop = in + std::min(kRun, size_t(end - in));
    if (stop == in + kRun && !((words[0] | words[1]) & 0x8080808080808080)) {
      for (size_t i = 0; i < kRun; ++i) out[i] = in[i];
      in += kRun;
      out += kRun;
      continue;
    }
    while (in < stop) {
      uint32_t code = *in++;
      const auto extend = [&] {
        code = code << 6 | (*in & 0x3F);
        return (*in++ & 0xC0) == 0x80;
      };
      if (code >= 0xF0) {
        code -= 0xF0;
        if (!extend() || !extend() || !extend() || code < 0x10000 || code > 0x10FFFF) return false;
      } else if (code >= 0xE0) {
        code -= 0xE0;
        if (!extend() || !extend() || code < 0x800 || is_surrogate(code)) return false;
      } else if (code >= 0xC2) {
        code -= 0xC0;
        if (!extend()) return false;
      } else if (code >= 0x80) {
        return false;
      }
      *out++ = Char(code);
    }
  }
  return true;
}

}  // namespace telha::json
