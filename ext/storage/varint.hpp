// The variable-length integers in RocksDB's files.
#pragma once

#include <cstdint>
#include <string_view>

namespace telha {

// Consumes a varint: 7 bits per byte, least significant first, with the high bit clear in the last byte.
inline bool consume_varint(std::string_view* input, uint64_t* number) noexcept {
  *number = 0;
  for (int shift = 0; shift < 64 && !input->empty(); shift += 7) {
    const auto byte = static_cast<uint8_t>(input->front());
    input->remove_prefix(1);
    *number |= uint64_t{byte & 0x7FU} << shift;
    if (byte < 0x80) return true;
  }
  return false;
}

}  // namespace telha
