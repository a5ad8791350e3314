// Lets every supported RocksDB read the MANIFEST of every other.
//
// If a compaction starts an SST file inside a range tombstone, RocksDB 9.11 may record the file's first key with the
// type kTypeMaxValid (https://github.com/facebook/rocksdb/issues/14101). That placeholder's value differs between
// releases, and older ones reject the whole MANIFEST. No option prevents it, so it is corrected in the data read. Each
// open writes a new MANIFEST, which makes the correction permanent.
#pragma once

#include <rocksdb/file_system.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "record/bytes.hpp"
#include "storage/log_format.hpp"
#include "storage/varint.hpp"

namespace telha {

// Parses one MANIFEST entry (a VersionEdit) as far as the SST files that it adds.
class ManifestEntry {
 public:
  // Gives each placeholder the type of the range tombstone that it stands for. Both types sort before the row with the
  // same key and sequence number, so the file's bounds include the same rows. That would not hold for blob indexes or
  // wide columns, which the store never writes. Returns whether there was any placeholder.
  static bool replace_placeholders(std::string* bytes) noexcept {
    ManifestEntry entry(*bytes);
    while (entry.read_field()) continue;
    for (const char* type : entry.placeholders_) (*bytes)[static_cast<size_t>(type - bytes->data())] = kRangeDeletion;
    return !entry.placeholders_.empty();
  }

 private:
  // The fields that can precede a new file in a store's entry, from RocksDB's db/version_edit.h.
  enum Tag : uint64_t {
    kLogNumber = 2,
    kNextFileNumber = 3,
    kLastSequence = 4,
    kDeletedFile = 6,
    kPrevLogNumber = 9,
    kMinLogNumberToKeep = 10,
    kNewFile = 103,
    kMaxColumnFamily = 203,
  };
  static constexpr uint64_t kEndOfAttributes = 1;
  static constexpr size_t kKeyTrailerBytes = 8;  // the type, then the sequence number
  static constexpr char kRangeDeletion = 0x0F;
  // kTypeMaxValid before and since RocksDB 9.1. The first is now a type of row, which the store never writes.
  static constexpr std::string_view kPlaceholders = "\x18\x1A";

  explicit ManifestEntry(std::string_view bytes) noexcept : rest_(bytes) {}

  // Returns false at the end of the entry, and at a malformed or unlisted field.
  bool read_field() noexcept {
    uint64_t tag = 0;
    if (!consume_varint(&rest_, &tag)) return false;
    switch (tag) {
      case kLogNumber:
      case kNextFileNumber:
      case kLastSequence:
      case kPrevLogNumber:
      case kMinLogNumberToKeep:
      case kMaxColumnFamily: return skip_numbers(1);
      case kDeletedFile: return skip_numbers(2);
      case kNewFile: return read_new_file();
      default: return false;
    }
  }

  // A file has a level, a number, a size, a first and a last key, two sequence numbers, and tagged attributes.
  bool read_new_file() noexcept {
    std::string_view first_key, skipped;
    if (!skip_numbers(3) || !read_string(&first_key) || first_key.size() < kKeyTrailerBytes) return false;
    const char* const type = &first_key[first_key.size() - kKeyTrailerBytes];
    if (kPlaceholders.find(*type) != std::string_view::npos) placeholders_.push_back(type);
    if (!read_string(&skipped) || !skip_numbers(2)) return false;
    for (uint64_t tag = 0; consume_varint(&rest_, &tag);) {
      if (tag == kEndOfAttributes) return true;
      if (!read_string(&skipped)) break;
    }
    return false;
  }

  bool skip_numbers(int count) noexcept {
    for (uint64_t number = 0; count > 0; --count) {
      if (!consume_varint(&rest_, &number)) return false;
    }
    return true;
  }

  bool read_string(std::string_view* text) noexcept {
    uint64_t bytes = 0;
    if (!consume_varint(&rest_, &bytes) || bytes > rest_.size()) return false;
    *text = rest_.substr(0, bytes);
    rest_.remove_prefix(bytes);
    return true;
  }

  std::string_view rest_;
  std::vector<const char*> placeholders_;
};

// A MANIFEST without placeholders. Only whole entries with valid checksums are changed, so damage is never hidden.
// RocksDB calls only Read(), both to open a store and to copy the file into a snapshot.
class PortableManifest final : public rocksdb::FSSequentialFileOwnerWrapper, LogFormat {
 public:
  explicit PortableManifest(std::unique_ptr<rocksdb::FSSequentialFile>&& file) noexcept
      : FSSequentialFileOwnerWrapper(std::move(file)) {}

  rocksdb::IOStatus Read(size_t bytes, const rocksdb::IOOptions& options, rocksdb::Slice* result, char* scratch,
                         rocksdb::IODebugContext* debug) override {
    result->clear();
    while (!is_at_end_ && final_bytes() < bytes) {
      std::string space(kBlockBytes, '\0');
      rocksdb::Slice block;
      const rocksdb::IOStatus status = target()->Read(kBlockBytes, options, &block, space.data(), debug);
      if (!status.ok()) return status;
      add_block(block);
    }
    *result = {scratch, buffer_.copy(scratch, bytes)};
    buffer_.erase(0, result->size());
    for (Record& record : entry_) record.offset -= result->size();
    return rocksdb::IOStatus::OK();
  }

 private:
  struct Record {
    size_t offset, body_bytes;  // the offset is in `buffer_`

    size_t body() const noexcept { return offset + kHeaderBytes; }
    size_t end() const noexcept { return body() + body_bytes; }
  };

  // The length of the prefix of `buffer_` that later blocks cannot change.
  size_t final_bytes() const noexcept { return entry_.empty() ? buffer_.size() : entry_.front().offset; }

  void add_block(const rocksdb::Slice& block) noexcept {
    size_t offset = buffer_.size();
    buffer_.append(block.data(), block.size());
    while (offset + kHeaderBytes <= buffer_.size()) {
      const Record record{offset, load_little_endian<uint16_t>(&buffer_[offset + kLengthOffset])};
      if (record.end() > buffer_.size() || !has_checksum(buffer_.data(), offset, record.end())) {
        entry_.clear();
        break;
      }
      add_record(record);
      offset = record.end();
    }
    is_at_end_ = block.size() < kBlockBytes;
    if (is_at_end_) entry_.clear();
  }

  void add_record(const Record& record) noexcept {
    const auto type = static_cast<uint8_t>(buffer_[record.offset + kTypeOffset]);
    if (type == kFullType || type == kFirstType) {
      entry_.clear();
    } else if (entry_.empty()) {
      return;  // the start of its entry is damaged
    }
    entry_.push_back(record);
    if (type == kFullType || type == kLastType) correct(std::exchange(entry_, {}));
  }

  void correct(const std::vector<Record>& records) noexcept {
    std::string entry;
    for (const Record& record : records) entry.append(buffer_, record.body(), record.body_bytes);
    if (!ManifestEntry::replace_placeholders(&entry)) return;
    size_t copied = 0;
    for (const Record& record : records) {
      copied += entry.copy(&buffer_[record.body()], record.body_bytes, copied);
      const uint32_t crc = checksum(buffer_.data(), record.offset, record.end());
      for (size_t i = 0; i < sizeof crc; ++i) buffer_[record.offset + i] = static_cast<char>(crc >> 8 * i);
    }
  }

  std::string buffer_;         // read from the file, but not yet returned
  std::vector<Record> entry_;  // the records of an entry whose last one has not been read
  bool is_at_end_ = false;
};

}  // namespace telha
