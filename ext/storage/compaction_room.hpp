// Keeps work that can wait from filling the disk, which would fail the writes that cannot.
#pragma once

#include <rocksdb/file_system.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

namespace telha {

// The most that one such file may take: half of the free space, apart from a reserve for its index and the MANIFEST.
inline uint64_t background_room_bytes(rocksdb::FileSystem* files, const std::string& path) noexcept {
  constexpr uint64_t kReserveBytes = 64 << 10;
  uint64_t free_bytes = 0;
  if (!files->GetFreeSpace(path, {}, &free_bytes, nullptr).ok()) return UINT64_MAX;
  return std::max(free_bytes / 2, kReserveBytes) - kReserveBytes;
}

// An SST file that reports a full disk if it outgrows its room. The limit applies only at the priority IO_LOW, which
// RocksDB gives to a compaction unless writes are stalled.
class RoomLimitedFile final : public rocksdb::FSWritableFileOwnerWrapper {
 public:
  using IOStatus = rocksdb::IOStatus;
  using Options = rocksdb::IOOptions;
  using Debug = rocksdb::IODebugContext;

  RoomLimitedFile(std::unique_ptr<rocksdb::FSWritableFile>&& file, uint64_t room_bytes) noexcept
      : FSWritableFileOwnerWrapper(std::move(file)), room_bytes_(room_bytes) {}

  IOStatus Append(const rocksdb::Slice& data, const Options& options, Debug* debug) override {
    written_bytes_ += data.size();
    if (written_bytes_ > room_bytes_ && GetIOPriority() == rocksdb::Env::IO_LOW) {
      return IOStatus::NoSpace("a compaction needs more than half of the free disk space");
    }
    return target()->Append(data, options, debug);
  }
  IOStatus Append(const rocksdb::Slice& data, const Options& options, const rocksdb::DataVerificationInfo&,
                  Debug* debug) override {
    return Append(data, options, debug);
  }

 private:
  const uint64_t room_bytes_;
  uint64_t written_bytes_ = 0;
};

}  // namespace telha
