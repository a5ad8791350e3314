// Reader and writer for the subset of MessagePack that job records use.
#pragma once

#include <utility>

#include "record/bytes.hpp"

namespace telha::msgpack {

constexpr int kMaxDepth = 8;

enum Type : uint8_t { kNil, kBool, kInt, kStr, kBin, kArray };

// A scalar, or the header of an array whose elements follow.
struct Value {
  Type type = kNil;
  bool is_negative = false;
  uint64_t number = 0;  // kBool: 0 or 1; kInt: the value, in two's complement if negative; kArray: element count
  Bytes bytes;          // kStr, kBin
};

// Reads nil, booleans, integers, strings, binaries and arrays from untrusted input. Never allocates or reads past the
// end. Returns false for any other type, invalid UTF-8, or a length that exceeds the remaining input. After a failure
// the position is unspecified and the reader must be discarded.
class Reader {
 public:
  Reader() noexcept : Reader(nullptr, 0) {}
  Reader(const char* data, size_t size) noexcept
      : pos_(reinterpret_cast<const unsigned char*>(data)), end_(pos_ + size) {}
  explicit Reader(const Bytes& span) noexcept : Reader(span.data, span.size) {}

  const char* at() const noexcept { return reinterpret_cast<const char*>(pos_); }
  size_t left() const noexcept { return static_cast<size_t>(end_ - pos_); }
  Bytes since(const char* start) const noexcept { return {start, static_cast<size_t>(at() - start)}; }

  bool read(Value* out) noexcept;

  // Skips one value that is nested in `depth` arrays.
  [[gnu::noinline]] bool skip(int depth) noexcept {
    Value value;
    if (!read(&value)) return false;
    if (value.type != kArray) return true;
    if (depth >= kMaxDepth) return false;
    for (uint64_t i = 0; i < value.number; ++i) {
      if (!skip(depth + 1)) return false;
    }
    return true;
  }

  // The typed readers below have fast paths for common encodings and fall back to read().

  template <typename Number>
  bool uint(Number* out, uint64_t max) noexcept {
    uint64_t number = 0;
    if (pos_ != end_ && *pos_ < 0x80) {
      number = *pos_++;
    } else if (left() > 8 && *pos_ == 0xCF) {
      ++pos_;
      consume_number<8>(&number);
    } else if (left() > 1 && *pos_ == 0xCC) {
      number = pos_[1];
      pos_ += 2;
    } else {
      Value value;
      if (!read(&value) || value.type != kInt || value.is_negative) return false;
      number = value.number;
    }
    *out = static_cast<Number>(number);
    return number <= max;
  }

  bool optional_uint(int64_t* out, uint64_t max) noexcept { return consume_nil(out) || uint(out, max); }

  // Consumes the next value only if it is nil. Returning false is not a failure.
  bool nil() noexcept {
    if (pos_ == end_ || *pos_ != 0xC0) return false;
    ++pos_;
    return true;
  }

  bool array(uint32_t* count) noexcept {
    if (left() > 2 && *pos_ == 0xDC) {  // array 16, the header of a record
      *count = uint32_t{pos_[1]} << 8 | pos_[2];
      pos_ += 3;
      return *count <= left();
    }
    if (pos_ != end_ && (*pos_ & 0xF0) == 0x90) {
      *count = *pos_++ & 0x0F;
      return *count <= left();
    }
    Value value;
    if (!read(&value) || value.type != kArray) return false;
    *count = static_cast<uint32_t>(value.number);
    return true;
  }

  bool text(Bytes* out) noexcept {
    if (pos_ != end_ && (*pos_ & 0xE0) == 0xA0) {
      const size_t size = *pos_++ & 0x1F;
      if (size > left()) return false;
      *out = {at(), size};
      pos_ += size;
      return is_ascii(*out) || is_utf8(*out);
    }
    return span(kStr, out);
  }

  bool binary(Bytes* out) noexcept {
    if (left() > 2 && *pos_ == 0xC4) {
      const size_t size = pos_[1];
      pos_ += 2;
      if (size > left()) return false;
      *out = {at(), size};
      pos_ += size;
      return true;
    }
    return span(kBin, out);
  }
  [[gnu::always_inline]] bool optional_text(Bytes* out) noexcept { return consume_nil(out) || text(out); }
  [[gnu::always_inline]] bool optional_binary(Bytes* out) noexcept { return consume_nil(out) || binary(out); }

 private:
  bool consume_nil(int64_t* out) noexcept {
    *out = -1;
    return nil();
  }

  bool consume_nil(Bytes* out) noexcept {
    *out = {};
    return nil();
  }

  [[gnu::noinline]] bool span(Type type, Bytes* out) noexcept {
    Value value;
    if (!read(&value) || value.type != type) return false;
    *out = value.bytes;
    return true;
  }

  template <size_t kWidth>
  bool consume_number(uint64_t* out) noexcept {
    if (left() < kWidth) return false;
    *out = big_endian(pos_, std::make_index_sequence<kWidth>{});
    pos_ += kWidth;
    return true;
  }

  // A single fold expression, which the compiler reduces to one byte-swapped load.
  template <size_t... kIndex>
  static uint64_t big_endian(const unsigned char* data, std::index_sequence<kIndex...>) noexcept {
    return ((uint64_t{data[kIndex]} << 8 * (sizeof...(kIndex) - 1 - kIndex)) | ...);
  }

  template <size_t kWidth>
  bool read_int(Value* out) noexcept {
    out->type = kInt;
    return consume_number<kWidth>(&out->number);
  }

  template <size_t kWidth>
  bool read_signed(Value* out) noexcept {
    if (!read_int<kWidth>(out)) return false;
    constexpr uint64_t kSign = uint64_t{1} << (8 * kWidth - 1);
    out->is_negative = (out->number & kSign) != 0;
    out->number = (out->number ^ kSign) - kSign;  // sign extension
    return true;
  }

  template <size_t kWidth>
  bool read_span(Type type, Value* out) noexcept {
    uint64_t size = 0;
    return consume_number<kWidth>(&size) && consume_span(type, size, out);
  }

  bool consume_span(Type type, uint64_t size, Value* out) noexcept {
    if (size > left()) return false;
    out->type = type;
    out->bytes = {at(), static_cast<size_t>(size)};
    pos_ += size;
    return type != kStr || is_utf8(out->bytes);
  }

  template <size_t kWidth>
  bool read_array(Value* out) noexcept {
    return consume_number<kWidth>(&out->number) && begin_array(out->number, out);
  }

  bool begin_array(uint64_t count, Value* out) noexcept {
    out->type = kArray;
    out->number = count;
    return count <= left();  // each element needs at least one byte
  }

  const unsigned char* pos_;
  const unsigned char* end_;
};

[[gnu::noinline]] inline bool Reader::read(Value* out) noexcept {
  if (pos_ == end_) return false;
  const unsigned char tag = *pos_++;
  *out = {};
  if (tag < 0x80 || tag >= 0xE0) {
    out->type = kInt;
    out->is_negative = tag >= 0xE0;
    out->number = static_cast<uint64_t>(static_cast<int64_t>(static_cast<signed char>(tag)));
    return true;
  }
  if (tag < 0x90) return false;  // a map
  if (tag < 0xA0) return begin_array(tag & 0x0F, out);
  if (tag < 0xC0) return consume_span(kStr, tag & 0x1F, out);
  switch (tag) {
    case 0xC0: return true;
    case 0xC2:
    case 0xC3:
      out->type = kBool;
      out->number = tag & 1;
      return true;
    case 0xC4: return read_span<1>(kBin, out);
    case 0xC5: return read_span<2>(kBin, out);
    case 0xC6: return read_span<4>(kBin, out);
    case 0xCC: return read_int<1>(out);
    case 0xCD: return read_int<2>(out);
    case 0xCE: return read_int<4>(out);
    case 0xCF: return read_int<8>(out);
    case 0xD0: return read_signed<1>(out);
    case 0xD1: return read_signed<2>(out);
    case 0xD2: return read_signed<4>(out);
    case 0xD3: return read_signed<8>(out);
    case 0xD9: return read_span<1>(kStr, out);
    case 0xDA: return read_span<2>(kStr, out);
    case 0xDB: return read_span<4>(kStr, out);
    case 0xDC: return read_array<2>(out);
    case 0xDD: return read_array<4>(out);
    default: return false;  // 0xC1, extension types, floats, maps
  }
}

constexpr size_t kMaxHeaderBytes = 9;

// Writes each value in its shortest form, so that the encoding is canonical. There are no bounds checks: the buffer
// must have kMaxHeaderBytes per value, plus the contents of strings and binaries.
class Writer {
 public:
  Writer() noexcept : Writer(nullptr) {}
  explicit Writer(char* out) noexcept : pos_(out) {}

  char* at() const noexcept { return pos_; }

  void nil() noexcept { byte(0xC0); }

  void boolean(bool value) noexcept { byte(value ? 0xC3 : 0xC2); }

  void uint(uint64_t number) noexcept {
    if (number < 0x80) return byte(number);
    if (number <= UINT8_MAX) return header(0xCC, 1, number);
    if (number <= UINT16_MAX) return header(0xCD, 2, number);
    if (number <= UINT32_MAX) return header(0xCE, 4, number);
    header(0xCF, 8, number);
  }

  void negative(int64_t number) noexcept {  // requires number < 0
    const auto bits = static_cast<uint64_t>(number);
    if (number >= -32) return byte(bits);
    if (number >= INT8_MIN) return header(0xD0, 1, bits);
    if (number >= INT16_MIN) return header(0xD1, 2, bits);
    if (number >= INT32_MIN) return header(0xD2, 4, bits);
    header(0xD3, 8, bits);
  }

  void optional_uint(int64_t number) noexcept {  // -1 is written as nil
    number < 0 ? nil() : uint(static_cast<uint64_t>(number));
  }

  void array(uint64_t count) noexcept {
    if (count < 16) return byte(0x90 | count);
    count <= UINT16_MAX ? header(0xDC, 2, count) : header(0xDD, 4, count);
  }

  // Starts a string of `size` bytes. Write its contents with one or more calls to raw(), as for binary_header().
  void text_header(uint64_t size) noexcept {
    if (size < 32) return byte(0xA0 | size);
    if (size <= UINT8_MAX) return header(0xD9, 1, size);
    size <= UINT16_MAX ? header(0xDA, 2, size) : header(0xDB, 4, size);
  }

  void text(const Bytes& value) noexcept {
    text_header(value.size);
    raw(value);
  }

  void binary_header(uint64_t size) noexcept {
    if (size <= UINT8_MAX) return header(0xC4, 1, size);
    size <= UINT16_MAX ? header(0xC5, 2, size) : header(0xC6, 4, size);
  }

  void binary(const Bytes& value) noexcept {
    binary_header(value.size);
    raw(value);
  }

  void optional_text(const Bytes& value) noexcept { is_nil(value) ? nil() : text(value); }
  void optional_binary(const Bytes& value) noexcept { is_nil(value) ? nil() : binary(value); }

  void raw(const Bytes& value) noexcept {
    if (value.size != 0) std::memcpy(pos_, value.data, value.size);
    pos_ += value.size;
  }

 private:
  void byte(uint64_t value) noexcept { *pos_++ = static_cast<char>(value); }

  void header(uint64_t tag, size_t width, uint64_t number) noexcept {
    byte(tag);
    const uint64_t bytes = big_endian(number << (8 * (8 - width)));
    std::memcpy(pos_, &bytes, sizeof bytes);  // writes up to 7 extra bytes, which kMaxHeaderBytes allows for
    pos_ += width;
  }

  char* pos_;
};

}  // namespace telha::msgpack
