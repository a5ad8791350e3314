// Detects SST file damage that would crash RocksDB. When it opens a file, RocksDB allocates the block sizes given in
// the footer and parses the properties block before verifying a checksum. It detects and reports other damage itself.
// This check only reads the end of the file.
//
// An SST file ends with the properties block, the metaindex block that locates it, and a 53-byte footer that locates
// the metaindex. Each block is followed by a 5-byte trailer that holds its checksum.
#pragma once

#include <rocksdb/file_system.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "record/bytes.hpp"
#include "storage/varint.hpp"

namespace telha {

class SstCheck {
 public:
  using IOStatus = rocksdb::IOStatus;

  // Returns OK, Corruption, or the I/O error from reading the file.
  static IOStatus of(const std::string& path, rocksdb::FSRandomAccessFile* file, uint64_t bytes) noexcept {
    SstCheck check(file, bytes);
    if (check.is_valid() || !check.status_.ok()) return check.status_;
    return IOStatus::Corruption(path, "the footer or properties block of this SST file is damaged");
  }

  // Returns the format version of a file with the extended footer of version 6 and later. Returns 0 for an older
  // footer, and for one that is unreadable or evidently damaged.
  static uint32_t extended_format_version(rocksdb::FSRandomAccessFile* file, uint64_t bytes) noexcept {
    const std::string footer = SstCheck(file, bytes).read_footer();
    if (footer.empty() || load_little_endian<uint32_t>(&footer[1]) != kExtendedMagic) return 0;
    const auto version = load_little_endian<uint32_t>(&footer[41]);
    return version <= kMaxPlausibleVersion ? version : 0;
  }

 private:
  static constexpr uint32_t kExtendedMagic = 0x007A003E;
  static constexpr uint32_t kMaxPlausibleVersion = 13;  // one flipped bit turns version 6 into 14
  static constexpr uint64_t kFooterBytes = 53, kTrailerBytes = 5;
  static constexpr uint64_t kMaxBlockBytes = 64 << 10;  // metaindex and properties; normally about 1,000 bytes
  static constexpr uint64_t kMagic = 0x88E241B785F4CFF7;
  static constexpr std::string_view kProperties = "rocksdb.properties";

  struct BlockHandle {
    uint64_t offset = 0, bytes = 0;
  };

  SstCheck(rocksdb::FSRandomAccessFile* file, uint64_t bytes) noexcept : file_(file), file_bytes_(bytes) {}

  // Returns an empty string unless the file ends in a footer with the right magic number.
  std::string read_footer() noexcept {
    if (file_bytes_ < kFooterBytes) return {};
    const std::string footer = read({file_bytes_ - kFooterBytes, kFooterBytes});
    return !footer.empty() && load_little_endian<uint64_t>(&footer[45]) == kMagic ? footer : std::string();
  }

  bool is_valid() noexcept {
    const std::string footer = read_footer();
    if (footer.empty()) return true;  // RocksDB itself reports a short file or a wrong magic number
    BlockHandle metaindex;
    if (load_little_endian<uint32_t>(&footer[41]) >= 6) {  // format_version 6 stores only the metaindex size
      metaindex.bytes = load_little_endian<uint32_t>(&footer[13]);
      metaindex.offset = file_bytes_ - kFooterBytes - kTrailerBytes - metaindex.bytes;
    } else {
      std::string_view handles = std::string_view(footer).substr(1, 40);
      BlockHandle index;
      if (!consume(&handles, &metaindex) || !consume(&handles, &index) || !is_in_bounds(index)) return false;
    }
    if (!is_in_bounds(metaindex) || metaindex.bytes > kMaxBlockBytes) return false;
    const std::string names = read(metaindex);
    const size_t found = names.find(kProperties);
    if (found == std::string::npos) return true;  // RocksDB verifies the metaindex checksum before parsing it
    std::string_view rest = std::string_view(names).substr(found + kProperties.size());
    BlockHandle properties;
    if (!consume(&rest, &properties) || !is_in_bounds(properties) || properties.bytes > kMaxBlockBytes) return false;
    return is_valid_block(read(properties));
  }

  // A block consists of entries, restart offsets (the first is 0) and the number of restarts. An entry has three
  // varints (key bytes shared with the previous key, remaining key bytes, value bytes), the rest of the key, and the
  // value.
  static bool is_valid_block(std::string_view block) noexcept {
    constexpr uint64_t kRestartBytes = sizeof(uint32_t);
    if (block.size() < 2 * kRestartBytes) return false;
    const uint64_t restarts = load_little_endian<uint32_t>(block.data() + block.size() - kRestartBytes);
    if (restarts == 0 || (restarts + 1) * kRestartBytes > block.size()) return false;
    std::string_view entries = block.substr(0, block.size() - (restarts + 1) * kRestartBytes);
    if (load_little_endian<uint32_t>(entries.data() + entries.size()) != 0) return false;
    for (uint64_t key = 0, shared = 0, rest = 0, value = 0; !entries.empty(); key = shared + rest) {
      for (uint64_t* number : {&shared, &rest, &value}) {
        if (!consume_varint(&entries, number)) return false;
      }
      if (shared > key || rest > entries.size() || value > entries.size() - rest) return false;
      entries.remove_prefix(rest + value);
    }
    return true;
  }

  bool is_in_bounds(const BlockHandle& block) const noexcept {
    const uint64_t end = file_bytes_ - kFooterBytes - kTrailerBytes;
    return end < file_bytes_ && block.bytes > 0 && block.bytes <= end && block.offset <= end - block.bytes;
  }

  // Returns an empty string after a short or failed read. A failed read also sets `status_`.
  std::string read(const BlockHandle& block) noexcept {
    std::string bytes(block.bytes, '\0');
    rocksdb::Slice read;
    status_ = file_->Read(block.offset, bytes.size(), {}, &read, bytes.data(), nullptr);
    return status_.ok() && read.size() == bytes.size() ? std::string(read.data(), read.size()) : std::string();
  }

  static bool consume(std::string_view* input, BlockHandle* block) noexcept {
    return consume_varint(input, &block->offset) && consume_varint(input, &block->bytes);
  }

  rocksdb::FSRandomAccessFile* file_;
  uint64_t file_bytes_;
  IOStatus status_;
};

}  // namespace telha
