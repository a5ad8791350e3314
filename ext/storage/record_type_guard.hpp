// Keeps RocksDB from reading a damaged WAL or MANIFEST record as the record of a recycled WAL. RocksDB 9.11 loops
// forever on such a record, before it verifies the checksum. The store never recycles WALs.
#pragma once

#include <rocksdb/file_system.h>

#include <cstdint>
#include <memory>
#include <utility>

#include "record/bytes.hpp"
#include "storage/log_format.hpp"

namespace telha {

// Replaces a recycled record type with an unused one in the data read, so that RocksDB reports a checksum mismatch.
class RecordTypeGuard final : public rocksdb::FSSequentialFileOwnerWrapper, LogFormat {
 public:
  explicit RecordTypeGuard(std::unique_ptr<rocksdb::FSSequentialFile>&& file) noexcept
      : FSSequentialFileOwnerWrapper(std::move(file)) {}

  rocksdb::IOStatus Read(size_t bytes, const rocksdb::IOOptions& options, rocksdb::Slice* result, char* scratch,
                         rocksdb::IODebugContext* debug) override {
    rocksdb::IOStatus status = target()->Read(bytes, options, result, scratch, debug);
    // The record parser reads one block at a time. Other reads, such as the copy for a snapshot, pass unchanged.
    reads_blocks_ = reads_blocks_ && bytes == kBlockBytes;
    if (status.ok() && reads_blocks_ && result->data() == scratch) replace_recycled_types(scratch, result->size());
    return status;
  }

 private:
  static constexpr char kUnusedType = 127;

  // The kRecycl* values in RocksDB's db/log_format.h, which is not a public header.
  static bool is_recycled(uint8_t type) noexcept { return (type >= 5 && type <= 8) || type == 11 || type == 131; }

  static void replace_recycled_types(char* block, size_t size) noexcept {
    for (size_t offset = 0; offset + kHeaderBytes <= size;) {
      char* header = block + offset;
      if (is_recycled(static_cast<uint8_t>(header[kTypeOffset]))) header[kTypeOffset] = kUnusedType;
      offset += kHeaderBytes + load_little_endian<uint16_t>(header + kLengthOffset);
    }
  }

  bool reads_blocks_ = true;
};

}  // namespace telha
