// Whether RocksDB can open a table without ending the process. It allots what the footer says, and
// takes the properties apart, before it has compared a checksum; any other damage it finds itself, and tells. Reads the
// end of one file and changes nothing.
//
// The format: a table ends with its properties, an index of such blocks, and a footer of 53 bytes that says where that
// index is. Five bytes with a checksum follow each block.
#pragma once

#include <rocksdb/file_system.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "record/bytes.hpp"

namespace telha {

class SstCheck {
 public:
  using IOStatus = rocksdb::IOStatus;

  // Corruption, or what reading the file came to.
  static IOStatus of(const std::string& path, rocksdb::FSRandomAccessFile* file, uint64_t bytes) noexcept {
    SstCheck check(file, bytes);
    if (check.is_valid() || !check.status_.ok()) return check.status_;
    return IOStatus::Corruption(path, "the end of this table is damaged");
  }

 private:
  static constexpr uint64_t kFooterBytes = 53, kTrailerBytes = 5;
  static constexpr uint64_t kMaxBlockBytes = 64 << 10;  // of the index and of the properties, which have about 1,000
  static constexpr uint64_t kMagic = 0x88E241B785F4CFF7;
  static constexpr std::string_view kProperties = "rocksdb.properties";

  struct Block {
    uint64_t at = 0, bytes = 0;
  };

  SstCheck(rocksdb::FSRandomAccessFile* file, uint64_t bytes) noexcept : file_(file), bytes_(bytes) {}

  bool is_valid() noexcept {
    if (bytes_ < kFooterBytes) return true;  // RocksDB says so, as it does of another magic number
    const std::string footer = read({bytes_ - kFooterBytes, kFooterBytes});
    if (footer.empty() || load_little_endian<uint64_t>(&footer[45]) != kMagic) return true;
    Block index;
    if (load_little_endian<uint32_t>(&footer[41]) >= 6) {
      index.bytes = load_little_endian<uint32_t>(&footer[13]);
      index.at = bytes_ - kFooterBytes - kTrailerBytes - index.bytes;
    } else {
      std::string_view handles = std::string_view(footer).substr(1, 40);
      Block rows;
      if (!consume(&handles, &index) || !consume(&handles, &rows) || !is_in_bounds(rows)) return false;
    }
    if (!is_in_bounds(index) || index.bytes > kMaxBlockBytes) return false;
    const std::string names = read(index);
    const size_t found = names.find(kProperties);
    if (found == std::string::npos) return true;  // the index has a checksum that is compared first
    std::string_view rest = std::string_view(names).substr(found + kProperties.size());
    Block properties;
    if (!consume(&rest, &properties) || !is_in_bounds(properties) || properties.bytes > kMaxBlockBytes) return false;
    return is_valid_block(read(properties));
  }

  // Entries, each the lengths of what its key shares with the one before, of the rest of the key, and of the value, and
  // then that rest and the value; the restart points, of which the first is where the entries begin; their count.
  static bool is_valid_block(std::string_view block) noexcept {
    constexpr uint64_t kEach = sizeof(uint32_t);
    if (block.size() < 2 * kEach) return false;
    const uint64_t points = load_little_endian<uint32_t>(block.data() + block.size() - kEach);
    if (points == 0 || (points + 1) * kEach > block.size()) return false;
    std::string_view entries = block.substr(0, block.size() - (points + 1) * kEach);
    if (load_little_endian<uint32_t>(entries.data() + entries.size()) != 0) return false;
    for (uint64_t key = 0, shared = 0, rest = 0, value = 0; !entries.empty(); key = shared + rest) {
      if (!consume(&entries, &shared) || !consume(&entries, &rest) || !consume(&entries, &value)) return false;
      if (shared > key || rest > entries.size() || value > entries.size() - rest) return false;
      entries.remove_prefix(rest + value);
    }
    return true;
  }

  bool is_in_bounds(const Block& block) const noexcept {
    const uint64_t end = bytes_ - kFooterBytes - kTrailerBytes;
    return end < bytes_ && block.bytes > 0 && block.bytes <= end && block.at <= end - block.bytes;
  }

  // Empty when it cannot be read: `status_` says why.
  std::string read(const Block& block) noexcept {
    std::string bytes(block.bytes, '\0');
    rocksdb::Slice read;
    status_ = file_->Read(block.at, bytes.size(), {}, &read, bytes.data(), nullptr);
    return status_.ok() && read.size() == bytes.size() ? std::string(read.data(), read.size()) : std::string();
  }

  static bool consume(std::string_view* from, Block* block) noexcept {
    return consume(from, &block->at) && consume(from, &block->bytes);
  }

  // Seven bits of a number in each byte, the lowest first; the last byte has its high bit clear.
  static bool consume(std::string_view* from, uint64_t* number) noexcept {
    *number = 0;
    for (int shift = 0; shift < 64 && !from->empty(); shift += 7) {
      const auto byte = static_cast<uint8_t>(from->front());
      from->remove_prefix(1);
      *number |= uint64_t{byte & 0x7FU} << shift;
      if (byte < 0x80) return true;
    }
    return false;
  }

  rocksdb::FSRandomAccessFile* file_;
  uint64_t bytes_;
  IOStatus status_;
};

}  // namespace telha
