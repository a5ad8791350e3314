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
#include <vector>

#include "record/bytes.hpp"
#include "storage/crc32c.hpp"
#include "storage/sync_mark.hpp"

namespace telha {

// Whether a file in RocksDB's log format, a log or a MANIFEST, is sound as far as it is known to be on
// disk. Reads one file and changes nothing; knows nothing of who demands what.
//
// The format: blocks of 32 KiB, in which records follow each other, each of a checksum, a length, a type and its bytes.
// A batch that does not fit in the rest of a block is cut into a first, middle and last record. A batch begins with its
// sequence number and the count of its rows.

struct WalCheck {
  int error = 0;               // an errno: the file could not be read
  uint64_t size = 0;           // of the file
  bool is_valid = true;        // false: `valid_bytes` is where the damage begins
  uint64_t valid_bytes = 0;    // what precedes has no damage
  uint64_t last_sequence = 0;  // of the rows in there; 0 for none

  // `durable` bytes are demanded. If each batch of a log was on disk before the next was begun, then damage with a
  // whole batch behind it is no write that was cut short, wherever it is.
  static WalCheck of(const std::string& path, uint64_t durable, FileKind kind) noexcept {
    WalCheck check;
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    struct stat status{};
    if (file < 0 || ::fstat(file, &status) != 0) {
      check.error = errno;
    } else {
      check.size = static_cast<uint64_t>(status.st_size);
      check.read(file, durable, kind);
    }
    if (file >= 0) ::close(file);
    return check;
  }

 private:
  static constexpr size_t kBlockBytes = 32 * 1024;
  static constexpr size_t kHeaderBytes = 7;

  enum class ParseResult { kRecord, kBatch, kEnd, kDamage };

  void read(int file, uint64_t durable, FileKind kind) noexcept {
    const bool syncs_every_write = kind == FileKind::kSyncedWal;
    std::vector<char> block(kBlockBytes);
    const uint64_t end = kind == FileKind::kWal ? std::min(size, durable) : size;
    for (uint64_t start = 0; start < end; start += kBlockBytes) {
      const size_t length = static_cast<size_t>(std::min<uint64_t>(kBlockBytes, size - start));
      if (!read_fully(file, block.data(), length, start)) return;
      for (size_t at = 0; at < length && start + at < end;) {
        size_t next = kBlockBytes, claimed = 0;
        const ParseResult found = parse(block.data(), length, at, &next, &claimed);
        if (found == ParseResult::kDamage && !has_unsynced_damage_) {
          valid_bytes = start + at;
          // Beyond what is demanded a record may be cut short; so may one that straddles the end of it, in a log that
          // one thread had fsynced while others wrote.
          is_valid = valid_bytes >= durable || (kind == FileKind::kWal && start + claimed > durable);
          if (!is_valid || !syncs_every_write) return;
          has_unsynced_damage_ = true;
        } else if (found == ParseResult::kBatch && has_unsynced_damage_) {
          is_valid = false;
          return;
        } else if (!has_unsynced_damage_) {
          valid_bytes = start + std::min(next, length);
        }
        at = next;
      }
    }
    if (size < durable) is_valid = false;
  }

  bool read_fully(int file, char* out, size_t length, uint64_t at) noexcept {
    while (length > 0) {
      const ssize_t got = ::pread(file, out, length, static_cast<off_t>(at));
      if (got < 0 && errno == EINTR) continue;
      if (got <= 0) {
        error = got < 0 ? errno : EIO;
        return false;
      }
      out += got;
      length -= static_cast<size_t>(got);
      at += static_cast<uint64_t>(got);
    }
    return true;
  }

  // One record at `at` of a block. `next` is where another may begin; `claimed` where this one ends by its own account.
  ParseResult parse(const char* block, size_t length, size_t at, size_t* next, size_t* claimed) noexcept {
    if (kBlockBytes - at < kHeaderBytes) return ParseResult::kEnd;  // too little for a header: the rest is filled up
    *claimed = at + kHeaderBytes;
    if (*claimed > length) return ParseResult::kDamage;
    const char* header = block + at;
    const auto type = static_cast<uint8_t>(header[6]);
    const size_t bytes = load_little_endian<uint16_t>(header + 4);
    const bool is_recycled = type >= 5 && type <= 8;  // its header tells the number of the log too
    const size_t body_at = at + kHeaderBytes + (is_recycled ? 4 : 0);
    *claimed = 0;
    if (type == 0 || body_at + bytes > kBlockBytes) return ParseResult::kDamage;
    *claimed = *next = body_at + bytes;
    if (*next > length) return ParseResult::kDamage;
    const uint32_t crc = crc32c(header + 6, *next - at - 6);
    if (((crc >> 15) | (crc << 17)) + 0xA282EAD8u != load_little_endian<uint32_t>(header)) return ParseResult::kDamage;
    if (type != 1 && type != 2 && type != 5 && type != 6) return ParseResult::kRecord;
    if (!has_unsynced_damage_ && bytes >= 12) {
      const uint64_t first = load_little_endian<uint64_t>(block + body_at);
      const uint64_t rows = load_little_endian<uint32_t>(block + body_at + 8);
      if (rows > 0) last_sequence = first + rows - 1;
    }
    return ParseResult::kBatch;
  }

  bool has_unsynced_damage_ = false;  // damage was met where nothing is demanded
};

// Where reading the log has to end after a power cut.
//
// A file system may have written a later page of a log and not an earlier one, which then reads as zeros. RocksDB steps
// over zeros, and would go on with what stands behind them: writes from the middle would be lost, and not the newest
// ones. But it numbers every write, so a gap shows; and one at the beginning of a log by the zeros themselves.

class WalGapFilter final : public rocksdb::WalFilter {
 public:
  const char* Name() const override { return "TelhaEndAtGap"; }

  // Before a database is opened.
  void begin() noexcept { next_ = log_ = 0; }

  WalProcessingOption LogRecordFound(unsigned long long log, const std::string& path, const rocksdb::WriteBatch& batch,
                                     rocksdb::WriteBatch*, bool*) override {
    const uint64_t sequence = sequence_of(batch);
    if (next_ != 0 && sequence != next_) return WalProcessingOption::kStopReplay;
    if (log != log_ && begins_with_zeros(path)) return WalProcessingOption::kStopReplay;
    log_ = log;
    next_ = sequence + static_cast<uint64_t>(batch.Count());
    return WalProcessingOption::kContinueProcessing;
  }

 private:
  // The first eight bytes of a batch, least significant first.
  static uint64_t sequence_of(const rocksdb::WriteBatch& batch) noexcept {
    uint64_t sequence = 0;
    for (size_t i = 8; i-- > 0;) sequence = sequence << 8 | static_cast<unsigned char>(batch.Data()[i]);
    return sequence;
  }

  static bool begins_with_zeros(const std::string& path) noexcept {
    constexpr size_t kHeaderBytes = 7;
    char header[kHeaderBytes] = {};
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) return false;  // RocksDB is reading it, and will say what is wrong
    const ssize_t got = ::pread(file, header, kHeaderBytes, 0);
    ::close(file);
    return got == static_cast<ssize_t>(kHeaderBytes) &&
           std::all_of(header, header + kHeaderBytes, [](char byte) { return byte == 0; });
  }

  uint64_t next_ = 0;  // what the next batch has to begin with; 0 before the first
  uint64_t log_ = 0;   // the log that is being read
};

}  // namespace telha
