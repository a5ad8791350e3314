// Detects damage in WAL and MANIFEST files, and stops WAL replay at a gap.
#pragma once

#include <fcntl.h>
#include <rocksdb/wal_filter.h>
#include <rocksdb/write_batch.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>
#include <vector>

#include "record/bytes.hpp"
#include "storage/log_format.hpp"
#include "storage/pinned_path.hpp"
#include "storage/sync_mark.hpp"

namespace telha {

// Verifies the checksums of a WAL or MANIFEST, without modifying the file.
//
// A WAL batch starts with its sequence number and row count.
struct WalCheck : private LogFormat {
  int error = 0;               // errno if the file could not be read
  uint64_t size = 0;           // file size in bytes
  bool is_valid = true;        // false if synced data is damaged or missing
  uint64_t valid_bytes = 0;    // length of the verified prefix; any damage found starts here
  uint64_t last_sequence = 0;  // highest sequence number in that prefix, or 0

  // The first `synced_bytes` must be intact. Later damage is normally tolerated as a torn write. In a kSyncedWal only
  // unsynced batches can be torn, and a batch that follows one is flagged. Damage is therefore corruption at any
  // offset if the valid start of a later batch shows that the damaged one had been synced, even if the damage hides
  // where that later batch starts.
  static WalCheck of(const std::string& path, uint64_t synced_bytes, FileKind kind) noexcept {
    WalCheck check;
    const int fd = pinned::open(path, O_RDONLY);
    struct stat status{};
    if (fd < 0 || ::fstat(fd, &status) != 0) {
      check.error = errno;
    } else {
      check.size = static_cast<uint64_t>(status.st_size);
      check.read(fd, synced_bytes, kind);
    }
    if (fd >= 0) ::close(fd);
    return check;
  }

  // Records that `batch` follows an unsynced batch, and that rows through `synced_sequence` are durable. Call before
  // adding any row.
  static void flag(rocksdb::WriteBatch* batch, uint64_t synced_sequence) noexcept {
    synced_sequence = big_endian(synced_sequence);
    (void)batch->PutLogData({});
    (void)batch->PutLogData({reinterpret_cast<const char*>(&synced_sequence), sizeof synced_sequence});
  }

  // Whether the verified prefix is known to lack rows up to `sequence`. This distinguishes a synced record whose length
  // field is damaged from a torn one that straddles the end of the synced prefix.
  bool ends_before(uint64_t sequence) const noexcept { return last_sequence > 0 && last_sequence < sequence; }

 private:
  static constexpr size_t kBatchHeaderBytes = 12;

  enum class ParseResult { kRecord, kBatch, kEnd, kDamage };

  void read(int fd, uint64_t synced_bytes, FileKind kind) noexcept {
    const bool syncs_every_write = kind == FileKind::kSyncedWal;
    std::vector<char> block(kBlockBytes);
    const uint64_t end = kind == FileKind::kWal ? std::min(size, synced_bytes) : size;
    for (uint64_t start = 0; start < end; start += kBlockBytes) {
      const size_t length = static_cast<size_t>(std::min<uint64_t>(kBlockBytes, size - start));
      if (!read_fully(fd, block.data(), length, start)) return;
      for (size_t offset = 0; offset < length && start + offset < end;) {
        size_t next = kBlockBytes, declared_end = 0;
        const ParseResult result = parse(block.data(), length, offset, &next, &declared_end);
        if (result == ParseResult::kDamage) is_in_batch_head_ = false;
        if (result == ParseResult::kDamage && !has_unsynced_damage_) {
          valid_bytes = start + offset;
          // A record beyond the synced prefix may be torn. In a kWal, so may one that straddles the end of the prefix,
          // because the fsync ran concurrently with appends.
          is_valid = valid_bytes >= synced_bytes || (kind == FileKind::kWal && start + declared_end > synced_bytes);
          if (!is_valid || !syncs_every_write) return;
          has_unsynced_damage_ = true;
        } else if (result == ParseResult::kBatch && has_unsynced_damage_) {
          is_valid = false;
          return;
        } else if (!has_unsynced_damage_) {
          valid_bytes = start + std::min(next, length);
        }
        offset = result == ParseResult::kDamage ? skip_damage({block.data(), length}, start, offset) : next;
      }
    }
    if (size < synced_bytes) is_valid = false;
  }

  // Returns where to continue after a damaged record in the block that begins at file offset `start`.
  //
  // The body of a torn record may contain a payload that resembles a record. It is therefore searched only if the
  // header is implausible, or if the checksum shows that the record ends earlier than its length field says.
  size_t skip_damage(const Bytes& block, uint64_t start, size_t damaged) const noexcept {
    const size_t declared_end = plausible_end(block, start, damaged);
    for (size_t offset = damaged + 1; offset < block.size; ++offset) {
      if (offset == declared_end) return offset;
      const size_t end = plausible_end(block, start, offset);
      if (end == 0 || end > block.size || !has_checksum(block.data, offset, end)) continue;
      if (declared_end == 0 || (offset >= damaged + kHeaderBytes && has_checksum(block.data, damaged, offset))) {
        return offset;
      }
    }
    return kBlockBytes;
  }

  // Returns the declared end of the record at `offset`, or 0 if RocksDB cannot have written its header there after the
  // verified prefix. Ignores the checksum.
  size_t plausible_end(const Bytes& block, uint64_t start, size_t offset) const noexcept {
    const size_t body_offset = offset + kHeaderBytes;
    if (body_offset > block.size) return 0;
    const auto type = static_cast<uint8_t>(block.data[offset + kTypeOffset]);
    const size_t end = body_offset + load_little_endian<uint16_t>(block.data + offset + kLengthOffset);
    if (type < kFullType || type > kLastType || end > kBlockBytes) return 0;
    if ((type == kFirstType || type == kMiddleType) && end != kBlockBytes) return 0;
    if (type == kMiddleType || type == kLastType) return offset == 0 ? end : 0;
    if (std::min(end, block.size) < body_offset + kBatchHeaderBytes) return type == kFirstType ? end : 0;
    // Each row since the verified prefix took one sequence number and more than one byte.
    const uint64_t sequence = load_little_endian<uint64_t>(block.data + body_offset);
    const uint64_t max_rows = start + offset - valid_bytes;
    return last_sequence == 0 || (sequence > last_sequence && sequence - last_sequence - 1 <= max_rows) ? end : 0;
  }

  bool read_fully(int fd, char* out, size_t length, uint64_t offset) noexcept {
    while (length > 0) {
      const ssize_t bytes_read = ::pread(fd, out, length, static_cast<off_t>(offset));
      if (bytes_read < 0 && errno == EINTR) continue;
      if (bytes_read <= 0) {
        error = bytes_read < 0 ? errno : EIO;
        return false;
      }
      out += bytes_read;
      length -= static_cast<size_t>(bytes_read);
      offset += static_cast<uint64_t>(bytes_read);
    }
    return true;
  }

  // Parses the record at `offset` in a block. Sets `next` to where the next record may start, and `declared_end` to
  // where this one ends according to its header (0 if the header is invalid). kBatch means a batch that proves that the
  // first record after the verified prefix had been synced.
  ParseResult parse(const char* block, size_t length, size_t offset, size_t* next, size_t* declared_end) noexcept {
    if (kBlockBytes - offset < kHeaderBytes) return ParseResult::kEnd;  // no room for a header: the rest is padding
    *declared_end = offset + kHeaderBytes;
    if (*declared_end > length) return ParseResult::kDamage;
    const char* header = block + offset;
    const auto type = static_cast<uint8_t>(header[kTypeOffset]);
    const size_t bytes = load_little_endian<uint16_t>(header + kLengthOffset);
    const bool is_recycled = type >= 5 && type <= 8;  // these headers also hold the WAL number
    const size_t body_offset = offset + kHeaderBytes + (is_recycled ? 4 : 0);
    *declared_end = 0;
    if (type == 0 || body_offset + bytes > kBlockBytes) return ParseResult::kDamage;
    *declared_end = *next = body_offset + bytes;
    if (*next > length || !has_checksum(block, offset, *next)) return ParseResult::kDamage;
    const bool is_first = type == 1 || type == 2 || type == 5 || type == 6;
    const bool is_last = type == 1 || type == 4 || type == 5 || type == 8;
    if (is_first && !has_unsynced_damage_ && bytes >= kBatchHeaderBytes) {
      const uint64_t first = load_little_endian<uint64_t>(block + body_offset);
      const uint64_t rows = load_little_endian<uint32_t>(block + body_offset + 8);
      if (rows > 0) last_sequence = first + rows - 1;
    }
    if (is_last && !has_unsynced_damage_) last_whole_sequence_ = last_sequence;
    return read_batch_head({block + body_offset, bytes}, is_first, is_last);
  }

  // Looks for the entries of flag() after the 12-byte batch header. A block boundary may split them. Earlier releases
  // wrote only the first.
  ParseResult read_batch_head(const Bytes& body, bool is_first, bool is_last) noexcept {
    constexpr std::string_view kFlag{"\3\0", 2}, kFlagWithSequence{"\3\0\3\10", 4};
    constexpr size_t kSequenceOffset = kBatchHeaderBytes + kFlagWithSequence.size();
    constexpr size_t kHeadBytes = kSequenceOffset + sizeof(uint64_t);
    if (!is_first && !is_in_batch_head_) return ParseResult::kRecord;
    if (is_first) batch_head_.clear();
    batch_head_.append(body.data, std::min(body.size, kHeadBytes - batch_head_.size()));
    is_in_batch_head_ = batch_head_.size() < kHeadBytes && !is_last;
    const auto entries = std::string_view(batch_head_).substr(std::min(batch_head_.size(), kBatchHeaderBytes));
    if (is_in_batch_head_ && entries.size() < kFlag.size()) return ParseResult::kRecord;
    if (!entries.starts_with(kFlag)) return ParseResult::kBatch;
    if (batch_head_.size() < kHeadBytes || !entries.starts_with(kFlagWithSequence)) return ParseResult::kRecord;
    const uint64_t synced_sequence = big_endian(load<uint64_t>(batch_head_.data() + kSequenceOffset));
    const bool covers_next = last_whole_sequence_ != 0 && synced_sequence > last_whole_sequence_;
    return covers_next ? ParseResult::kBatch : ParseResult::kRecord;
  }

  uint64_t last_whole_sequence_ = 0;  // of the last batch that ends in the verified prefix, or 0
  std::string batch_head_;
  bool is_in_batch_head_ = false;
  bool has_unsynced_damage_ = false;  // damage was found beyond the synced prefix
};

// Stops WAL replay at the first gap left by a power failure.
//
// A file system may persist a later page of a WAL but not an earlier one, which then reads as zeros. RocksDB skips
// zeros and continues, so it would lose writes from the middle of the history and keep newer ones. A gap is detected
// by a jump in sequence numbers or, at the start of a WAL, by the zeros themselves.
class WalGapFilter final : public rocksdb::WalFilter {
 public:
  const char* Name() const override { return "TelhaEndAtGap"; }

  // Resets the filter. Call before each open.
  void begin() noexcept { next_sequence_ = wal_number_ = 0; }

  WalProcessingOption LogRecordFound(unsigned long long wal_number, const std::string& path,
                                     const rocksdb::WriteBatch& batch, rocksdb::WriteBatch*, bool*) override {
    const uint64_t sequence = sequence_of(batch);
    if (next_sequence_ != 0 && sequence != next_sequence_) return WalProcessingOption::kStopReplay;
    if (wal_number != wal_number_ && begins_with_zeros(path)) return WalProcessingOption::kStopReplay;
    wal_number_ = wal_number;
    next_sequence_ = sequence + static_cast<uint64_t>(batch.Count());
    return WalProcessingOption::kContinueProcessing;
  }

 private:
  // A batch starts with its sequence number: 8 bytes, little-endian.
  static uint64_t sequence_of(const rocksdb::WriteBatch& batch) noexcept {
    uint64_t sequence = 0;
    for (size_t i = 8; i-- > 0;) sequence = sequence << 8 | static_cast<unsigned char>(batch.Data()[i]);
    return sequence;
  }

  static bool begins_with_zeros(const std::string& path) noexcept {
    constexpr size_t kHeaderBytes = 7;
    char header[kHeaderBytes] = {};
    const int fd = pinned::open(path, O_RDONLY);
    if (fd < 0) return false;  // RocksDB is reading the same file and reports its own errors
    const ssize_t bytes_read = ::pread(fd, header, kHeaderBytes, 0);
    ::close(fd);
    return bytes_read == static_cast<ssize_t>(kHeaderBytes) &&
           std::all_of(header, header + kHeaderBytes, [](char byte) { return byte == 0; });
  }

  uint64_t next_sequence_ = 0;  // expected sequence number of the next batch; 0 before the first
  uint64_t wal_number_ = 0;     // the WAL being replayed
};

}  // namespace telha
