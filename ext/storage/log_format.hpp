// RocksDB's log format, which WAL and MANIFEST files share. Its db/log_format.h is not a public header.
//
// A file consists of 32 KiB blocks of records, each with a checksum, a length, a type and a body. An entry that does
// not fit in the rest of a block is split into first, middle and last records.
#pragma once

#include <cstddef>
#include <cstdint>

#include "record/bytes.hpp"
#include "storage/crc32c.hpp"

namespace telha {

struct LogFormat {
  static constexpr size_t kBlockBytes = 32 * 1024;
  static constexpr size_t kLengthOffset = 4, kTypeOffset = 6, kHeaderBytes = 7;
  static constexpr uint8_t kFullType = 1, kFirstType = 2, kMiddleType = 3, kLastType = 4;

  // Computes the checksum of the record from `offset` to `end`. It omits the length field.
  static uint32_t checksum(const char* block, size_t offset, size_t end) noexcept {
    const uint32_t crc = crc32c(block + offset + kTypeOffset, end - offset - kTypeOffset);
    return ((crc >> 15) | (crc << 17)) + 0xA282EAD8u;
  }

  // Whether the record at `offset` has a valid checksum if it ends at `end`.
  static bool has_checksum(const char* block, size_t offset, size_t end) noexcept {
    return checksum(block, offset, end) == load_little_endian<uint32_t>(block + offset);
  }
};

}  // namespace telha
