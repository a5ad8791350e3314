// JSON numbers, written exactly as pydantic writes them.
#pragma once

#include <array>
#include <bit>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <cstring>

namespace telha::json {

inline constexpr size_t kNumberBytes = 48;  // the room that writing a number needs

inline uint8_t* write_integer(int64_t number, uint8_t* out) {
  char* const text = reinterpret_cast<char*>(out);
  return out + (std::to_chars(text, text + kNumberBytes, number).ptr - text);
}

// Returns the position after an integer, or null if there is none that fits. A fraction or an exponent may follow.
inline const uint8_t* read_integer(const uint8_t* in, const uint8_t* end, int64_t& number) {
  const char* const text = reinterpret_cast<const char*>(in);
  const auto [after, error] = std::from_chars(text, text + (end - in), number);
  if (error != std::errc()) return nullptr;
  const bool has_leading_zero = text[*text == '-'] == '0' && after - text > 1;
  return has_leading_zero ? nullptr : in + (after - text);
}

inline constexpr auto kPowersOfFive = [] {
  std::array<uint64_t, 22> powers{1};
  for (size_t i = 1; i < powers.size(); ++i) powers[i] = 5 * powers[i - 1];
  return powers;
}();

struct Decimal {
  uint64_t digits;  // 16 or 17, with trailing zeros
  int places;       // after the point
};

// Returns the shortest decimal that reads back as a number from 1e-5 to 1e15, and of those the nearest.
//
// As in Giulietti's Schubfach, the number is scaled by a power of ten so that adjacent doubles are from 1 to 10 apart.
// At most one multiple of ten is then within half that gap; failing that, the nearest integer is. In this range the
// arithmetic is exact, and a power of two, whose lower gap is smaller, needs no rounding.
inline Decimal shortest_decimal(double number) {
  constexpr uint64_t kImplicitBit = uint64_t(1) << 52;
  const auto bits = std::bit_cast<uint64_t>(number);
  const int binary_places = 1075 - int(bits >> 52);
  const int places = (binary_places * 1233 >> 12) + 1;  // 1233 / 4096 is log10(2)
  const int shift = (binary_places - places) & 63;
  // These are fixed-point numbers with `shift` binary places.
  const uint64_t one = uint64_t(1) << shift, gap = kPowersOfFive[size_t(places)];
  const auto scaled = static_cast<unsigned __int128>(bits % kImplicitBit + kImplicitBit) * gap;
  const uint64_t fraction = uint64_t(scaled) & (one - 1);

  const uint64_t whole = uint64_t(scaled >> shift);
  const uint64_t nearest = whole + (2 * fraction + whole % 2 > one);  // a tie goes to the even one
  const uint64_t ten = (whole + ((fraction + gap / 2) >> shift)) / 10 * 10;
  const bool is_ten_near = int64_t(((whole - ten) << shift) + fraction) <= int64_t(gap / 2);
  return {nearest + (ten - nearest) * is_ten_near, places};  // a branch would be unpredictable
}

// Returns the eight decimal digits of a number, one in each byte, by dividing all of its parts at once.
inline uint64_t spread_digits(uint64_t number) {
  static_assert(std::endian::native == std::endian::little);
  const uint64_t fours = number / 10000 | number % 10000 << 32;
  const uint64_t hundreds = fours * 10486 >> 20 & 0x7F0000007F;
  const uint64_t twos = hundreds | (fours - 100 * hundreds) << 16;
  const uint64_t tens = twos * 103 >> 10 & 0x000F000F000F000F;
  return tens | (twos - 10 * tens) << 8;
}

// Returns the end of the output, or null for a number that is not finite or might be written with an exponent.
inline uint8_t* write_float(double number, uint8_t* out) {
  constexpr uint64_t kEight = 100'000'000, kSixteen = kEight * kEight, kZeros = 0x3030303030303030;
  *out = '-';
  out += std::signbit(number);
  number = std::fabs(number);
  std::memcpy(out, "0.000000", 8);
  if (number == 0) return out + 3;
  if (!(number >= 1e-5 && number < 1e15)) return nullptr;

  const Decimal decimal = shortest_decimal(number);
  const bool is_short = decimal.digits < kSixteen;
  const uint64_t digits = decimal.digits * (1 + 9 * uint64_t(is_short));
  const int before_point = 17 - decimal.places - is_short;
  const uint64_t middle = spread_digits(digits / kEight % kEight), last = spread_digits(digits % kEight);
  const int significant = last ? 17 - std::countl_zero(last) / 8 : 9 - std::countl_zero(middle) / 8;
  const uint64_t text[] = {middle + kZeros, last + kZeros};

  if (before_point <= 0) out += 2 - before_point;
  *out = uint8_t('0' + digits / kSixteen);
  std::memcpy(out + 1, &text[0], 8);
  std::memcpy(out + 9, &text[1], 8);
  if (before_point <= 0) return out + significant;
  std::memmove(out + before_point + 1, out + before_point, 16);
  out[before_point] = '.';
  return out + (significant > before_point ? significant + 1 : before_point + 2);
}

}  // namespace telha::json
