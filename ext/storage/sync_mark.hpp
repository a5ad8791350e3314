// The sync mark (`telha.mark`) records which data is known to be durable, so that its loss can be detected at open.
//
// The file has two 4 KiB slots. One holds the last fsynced mark; updates overwrite the other, the spare, and the two
// swap roles at each fsync. An update therefore survives a process crash at once, and a power failure that loses or
// tears it leaves an earlier mark intact. The file stays open and never grows, so updates work even when disk space or
// descriptors run out. It is not memory-mapped, because an I/O error or a truncation would then raise SIGBUS.
// docs/internals/format.md specifies the layout.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <string>
#include <vector>

#include "storage/crc32c.hpp"
#include "storage/pinned_path.hpp"
#include "storage/process.hpp"

namespace telha {

// kSyncedWal is a WAL of mode `sync`: each batch is fsynced before the next, unless that one has WalCheck::flag().
enum class FileKind : uint8_t { kManifest = 0, kWal = 1, kSyncedWal = 2 };

struct MarkedFile {
  FileKind kind;
  uint64_t number;
  uint64_t bytes;  // length of the durable prefix
  bool operator==(const MarkedFile&) const = default;
};

struct SyncMark {
  uint64_t sequence = 0;  // rows up to this sequence number are durable
  std::vector<MarkedFile> files;
  bool operator==(const SyncMark&) const = default;
};

// How far an update of the mark is written. The page cache survives a process crash, but not a power failure.
enum class MarkTarget { kPageCache, kDisk };

// Fsyncs a file, or with O_DIRECTORY the entries of a directory. Returns 0 or an errno.
inline int sync_file(const std::string& path, int flags) noexcept {
  const int fd = pinned::open(path, O_RDONLY | flags);
  if (fd < 0) return errno;
  const int error = platform::fsync(fd) == 0 ? 0 : errno;
  ::close(fd);
  return error;
}

class SyncMarkFile {
 public:
  static constexpr const char* kName = "telha.mark";

  SyncMarkFile() noexcept = default;
  SyncMarkFile(const SyncMarkFile&) = delete;
  SyncMarkFile& operator=(const SyncMarkFile&) = delete;
  ~SyncMarkFile() { close(); }

  // Reads the directory's sync mark into `out`, or creates an empty one if the file is missing. Returns 0 or an errno;
  // EBADMSG means that neither slot is valid.
  int open(const std::string& directory, SyncMark* out) noexcept {
    close();
    const std::string path = directory + '/' + kName;
    reserve_standard_descriptors();
    fd_ = pinned::open(path, O_RDWR | O_NOFOLLOW);
    if (fd_ < 0 && errno == ENOENT) return create(directory, path);
    // A crashed owner may have left the newer slot unsynced. It must be durable before the older one is overwritten.
    return fd_ < 0 || platform::fdatasync(fd_) != 0 ? errno : read(out);
  }

  // Overwrites the spare slot. Returns 0 or an errno. The slot remains the spare until it has been fsynced.
  int write(const SyncMark& mark, MarkTarget target = MarkTarget::kDisk) noexcept {
    is_synced_ = false;
    const int error = write_slot(mark, generation_ + 1);
    if (error != 0 || target == MarkTarget::kPageCache) return error;
    if (platform::fdatasync(fd_) != 0) return errno;
    ++generation_;
    is_synced_ = true;
    return 0;
  }

  // False if the last write failed or went only to the page cache.
  bool is_synced() const noexcept { return is_synced_; }

  void close() noexcept {
    if (fd_ >= 0) ::close(fd_);
    fd_ = -1;
  }

 private:
  static constexpr size_t kSlotBytes = 4096;
  static constexpr size_t kHeaderBytes = 32;  // magic, CRC of the rest of the slot, file count, generation, sequence
  static constexpr size_t kEntryBytes = 17;
  static constexpr size_t kMaxFiles = (kSlotBytes - kHeaderBytes) / kEntryBytes;
  static constexpr char kMagic[] = "telhamk1";

  // Creates the file atomically by renaming a temporary one. The directory is fsynced first: the lock file identifies
  // it as a queue, so its entry must be durable before a new store creates any other file.
  int create(const std::string& directory, const std::string& path) noexcept {
    if (const int error = sync_file(directory, O_DIRECTORY); error != 0) return error;
    const std::string temp_path = path + ".new";
    reserve_standard_descriptors();
    fd_ = pinned::open(temp_path, O_RDWR | O_CREAT | O_TRUNC | O_NOFOLLOW);
    if (fd_ < 0) return errno;
    generation_ = 0;
    for (uint64_t generation : {0, 1}) {
      if (const int error = write_slot(SyncMark(), generation); error != 0) return error;
    }
    if (platform::fsync(fd_) != 0 || pinned::rename(temp_path, path) != 0) return errno;
    generation_ = 1;
    return sync_file(directory, O_DIRECTORY);
  }

  int read(SyncMark* out) noexcept {
    bool is_found = false;
    for (size_t slot : {0, 1}) {
      char bytes[kSlotBytes];
      const ssize_t bytes_read = ::pread(fd_, bytes, sizeof bytes, static_cast<off_t>(slot * kSlotBytes));
      if (bytes_read < 0) return errno;
      SyncMark mark;
      uint64_t generation = 0;
      if (static_cast<size_t>(bytes_read) < sizeof bytes || !decode(bytes, &mark, &generation)) continue;
      if (is_found && generation < generation_) continue;
      is_found = true;
      generation_ = generation;
      *out = std::move(mark);
    }
    return is_found ? 0 : EBADMSG;
  }

  int write_slot(const SyncMark& mark, uint64_t generation) noexcept {
    char bytes[kSlotBytes] = {};
    const size_t count = std::min(mark.files.size(), kMaxFiles);
    std::memcpy(bytes, kMagic, 8);
    put_be(bytes + 12, count, 4);
    put_be(bytes + 16, generation, 8);
    put_be(bytes + 24, mark.sequence, 8);
    char* entry = bytes + kHeaderBytes;
    for (size_t i = 0; i < count; ++i, entry += kEntryBytes) {
      put_be(entry, static_cast<uint64_t>(mark.files[i].kind), 1);
      put_be(entry + 1, mark.files[i].number, 8);
      put_be(entry + 9, mark.files[i].bytes, 8);
    }
    put_be(bytes + 8, crc32c(bytes + 12, kSlotBytes - 12), 4);
    const off_t offset = static_cast<off_t>((generation % 2) * kSlotBytes);
    const ssize_t written = ::pwrite(fd_, bytes, kSlotBytes, offset);
    if (written < 0) return errno;
    return static_cast<size_t>(written) == kSlotBytes ? 0 : ENOSPC;
  }

  static bool decode(const char* bytes, SyncMark* out, uint64_t* generation) noexcept {
    const uint64_t count = get_be(bytes + 12, 4);
    if (std::memcmp(bytes, kMagic, 8) != 0 || count > kMaxFiles) return false;
    if (get_be(bytes + 8, 4) != crc32c(bytes + 12, kSlotBytes - 12)) return false;
    *generation = get_be(bytes + 16, 8);
    out->sequence = get_be(bytes + 24, 8);
    const char* entry = bytes + kHeaderBytes;
    for (uint64_t i = 0; i < count; ++i, entry += kEntryBytes) {
      out->files.push_back({static_cast<FileKind>(get_be(entry, 1)), get_be(entry + 1, 8), get_be(entry + 9, 8)});
    }
    return true;
  }

  static void put_be(char* out, uint64_t number, size_t bytes) noexcept {
    for (size_t i = 0; i < bytes; ++i) out[i] = static_cast<char>(number >> (8 * (bytes - 1 - i)));
  }

  static uint64_t get_be(const char* data, size_t bytes) noexcept {
    uint64_t number = 0;
    for (size_t i = 0; i < bytes; ++i) number = (number << 8) | static_cast<uint8_t>(data[i]);
    return number;
  }

  int fd_ = -1;
  uint64_t generation_ = 0;  // of the last fsynced slot
  bool is_synced_ = true;
};

}  // namespace telha
