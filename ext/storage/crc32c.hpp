// CRC-32C (Castagnoli), the checksum of RocksDB's WAL records and of the sync mark.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>

namespace telha {

namespace crc32c_detail {

inline constexpr std::array<uint32_t, 256> kTable = [] {
  std::array<uint32_t, 256> table{};
  for (uint32_t i = 0; i < 256; ++i) {
    uint32_t crc = i;
    for (int bit = 0; bit < 8; ++bit) crc = (crc >> 1) ^ ((crc & 1) != 0 ? 0x82F63B78u : 0u);
    table[i] = crc;
  }
  return table;
}();

inline uint32_t extend_portable(uint32_t crc, const char* data, size_t size) noexcept {
  for (size_t i = 0; i < size; ++i) crc = kTable[(crc ^ static_cast<uint8_t>(data[i])) & 0xFF] ^ (crc >> 8);
  return crc;
}

#ifdef __x86_64__
__attribute__((target("sse4.2"))) inline uint32_t extend_sse42(uint32_t crc, const char* data, size_t size) noexcept {
  uint64_t crc64 = crc;
  for (; size >= 8; data += 8, size -= 8) {
    uint64_t word;
    std::memcpy(&word, data, sizeof word);
    crc64 = __builtin_ia32_crc32di(crc64, word);
  }
  return extend_portable(static_cast<uint32_t>(crc64), data, size);
}
#endif

}  // namespace crc32c_detail

inline uint32_t crc32c(const char* data, size_t size) noexcept {
#ifdef __x86_64__
  if (__builtin_cpu_supports("sse4.2")) return ~crc32c_detail::extend_sse42(~0u, data, size);
#endif
  return ~crc32c_detail::extend_portable(~0u, data, size);
}

}  // namespace telha
