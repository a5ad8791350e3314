// Keeps work that can wait from filling the disk, which would fail the writes that cannot.
#pragma once

#include <rocksdb/file_system.h>
#include <rocksdb/listener.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

namespace telha {

// Notes who asked for each compaction. RocksDB writes its files and reports its errors in the same thread.
struct CompactionOrigin final : rocksdb::EventListener {
  static inline thread_local bool is_reclaimer = false;  // of this thread's latest compaction

  void OnCompactionBegin(rocksdb::DB*, const rocksdb::CompactionJobInfo& job) override {
    is_reclaimer = job.compaction_reason == rocksdb::CompactionReason::kManualCompaction;
  }
};

// The most that one SST file may take. Each size is unlimited in effect if the free space is unknown.
class DiskRoom {
 public:
  DiskRoom(rocksdb::FileSystem* files, const std::string& path) noexcept {
    if (!files->GetFreeSpace(path, {}, &free_bytes_, nullptr).ok()) free_bytes_ = UINT64_MAX;
  }

  // Half of the free space.
  uint64_t for_reclaimer() const noexcept { return leaving(free_bytes_ / 2); }

  // Nearly all of it: while a compaction of RocksDB's own waits, further flushes use up the space that it needs.
  uint64_t for_rocksdb() const noexcept { return leaving(std::min(free_bytes_ / 2, kWalReserveBytes)); }

 private:
  static constexpr uint64_t kWalReserveBytes = 2 << 20;
  static constexpr uint64_t kMetadataBytes = 64 << 10;  // for the file's index and the MANIFEST

  uint64_t leaving(uint64_t bytes) const noexcept {
    return std::max(free_bytes_ - bytes, kMetadataBytes) - kMetadataBytes;
  }

  uint64_t free_bytes_ = 0;
};

// An SST file that reports a full disk if a compaction outgrows its room. Writes depend on flushes, and on RocksDB's
// own compactions during a stall, so those have no limit. RocksDB gives them a higher priority than IO_LOW.
class RoomLimitedFile final : public rocksdb::FSWritableFileOwnerWrapper {
 public:
  using IOStatus = rocksdb::IOStatus;
  using Options = rocksdb::IOOptions;
  using Debug = rocksdb::IODebugContext;

  RoomLimitedFile(std::unique_ptr<rocksdb::FSWritableFile>&& file, DiskRoom room) noexcept
      : FSWritableFileOwnerWrapper(std::move(file)), room_(room) {}

  IOStatus Append(const rocksdb::Slice& data, const Options& options, Debug* debug) override {
    written_bytes_ += data.size();
    if (written_bytes_ > room_bytes()) return IOStatus::NoSpace("a compaction would leave too little disk space");
    return target()->Append(data, options, debug);
  }
  IOStatus Append(const rocksdb::Slice& data, const Options& options, const rocksdb::DataVerificationInfo&,
                  Debug* debug) override {
    return Append(data, options, debug);
  }

 private:
  uint64_t room_bytes() noexcept {
    if (CompactionOrigin::is_reclaimer) return room_.for_reclaimer();
    return GetIOPriority() == rocksdb::Env::IO_LOW ? room_.for_rocksdb() : UINT64_MAX;
  }

  const DiskRoom room_;
  uint64_t written_bytes_ = 0;
};

}  // namespace telha
