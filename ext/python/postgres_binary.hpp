// Packs a composite value as an array element in PostgreSQL's binary format.
#pragma once

#include <cstdint>
#include <string>

#include "record/bytes.hpp"

namespace telha::postgres {

// An element is its size, its number of fields, and for each field a type OID, a size and the value, all big-endian.
class Element {
 public:
  void start() noexcept {
    out_.assign(8, '\0');
    fields_ = 0;
  }

  void bytea(const char* data, size_t size) noexcept {
    field(kBytea, size);
    out_.append(data, size);
  }
  void bigint(int64_t value) noexcept { integer(kBigint, value, 8); }
  // A negative value becomes NULL.
  void optional_bigint(int64_t value) noexcept { value < 0 ? field(kBigint, kNullSize) : bigint(value); }
  void smallint(int value) noexcept { integer(kSmallint, value, 2); }
  void boolean(bool value) noexcept { integer(kBoolean, value ? 1 : 0, 1); }

  // The result is valid until the next start().
  Bytes finish() noexcept {
    store(out_.data(), (out_.size() - 4) << 32 | fields_, 8);
    return {out_.data(), out_.size()};
  }

 private:
  static constexpr uint64_t kBoolean = 16, kBytea = 17, kBigint = 20, kSmallint = 21;
  static constexpr uint64_t kNullSize = UINT32_MAX;

  static void store(char* at, uint64_t value, size_t size) noexcept {
    for (size_t i = size; i-- > 0; value >>= 8) at[i] = static_cast<char>(value);
  }

  void append(uint64_t value, size_t size) noexcept {
    char bytes[8];
    store(bytes, value, size);
    out_.append(bytes, size);
  }

  void field(uint64_t type, uint64_t size) noexcept {
    ++fields_;
    append(type << 32 | size, 8);
  }

  void integer(uint64_t type, int64_t value, size_t size) noexcept {
    field(type, size);
    append(static_cast<uint64_t>(value), size);
  }

  std::string out_;
  uint64_t fields_ = 0;
};

}  // namespace telha::postgres
