// Verifies that a directory still holds everything that its sync mark records as durable. This must run before RocksDB
// opens the directory: RocksDB accepts a truncated WAL or MANIFEST, opens with fewer rows and deletes the remainder.
#pragma once

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <string>
#include <string_view>
#include <vector>

#include "storage/pinned_path.hpp"
#include "storage/synced_files.hpp"
#include "storage/wal_check.hpp"

namespace telha {

struct OpenCheck {
  std::vector<std::string> damage;  // one message per problem
  // Path of a MANIFEST whose unsynced tail is garbled. RocksDB rejects such a file, so the caller truncates it.
  std::string torn_manifest;
  uint64_t torn_offset = 0;  // start of the garbled tail
  int error = 0;             // errno if a file could not be read; the check is then inconclusive
  // CURRENT names a newer MANIFEST than the sync mark does, as after an open by RocksDB's own tools.
  bool is_stale = false;

  static OpenCheck run(const std::string& directory, const SyncMark& mark) noexcept {
    OpenCheck result;
    result.check_current(directory, mark);
    if (result.is_stale) return result;
    std::vector<MarkedFile> wals;
    for (const MarkedFile& file : mark.files) {
      if (file.kind != FileKind::kManifest) wals.push_back(file);
    }
    std::sort(wals.begin(), wals.end(), [](const auto& left, const auto& right) { return left.number < right.number; });
    uint64_t readable = 0;  // highest sequence number readable from the WALs
    bool is_intact = true;
    for (const MarkedFile& wal : wals) {
      const WalCheck check = result.check_file(directory, wal, mark.sequence);
      is_intact = is_intact && result.damage.empty();
      if (check.last_sequence > 0 && (is_intact || readable == 0)) readable = check.last_sequence;
      if (!is_intact) break;
    }
    if (is_intact || mark.sequence == 0) return result;
    result.damage.push_back(
        "rows up to sequence number " + std::to_string(mark.sequence) + " had been synced" +
        (readable == 0 || readable >= mark.sequence
             ? std::string()
             : ", the last " + std::to_string(mark.sequence - readable) + " are gone or unreadable"));
    return result;
  }

  // Returns 0 or an errno.
  int truncate_torn_manifest() const noexcept {
    if (torn_manifest.empty()) return 0;
    const int fd = pinned::open(torn_manifest, O_WRONLY);
    if (fd < 0) return errno;
    const int error = ::ftruncate(fd, static_cast<off_t>(torn_offset)) == 0 ? 0 : errno;
    ::close(fd);
    return error;
  }

  // Reports damage if the sequence number that RocksDB recovered is behind the sync mark.
  void compare(uint64_t sequence, const SyncMark& mark) noexcept {
    if (sequence >= mark.sequence) return;
    damage.push_back("the last " + std::to_string(mark.sequence - sequence) + " of " + std::to_string(mark.sequence) +
                     " synced sequence numbers are gone");
  }

  std::string text() const noexcept {
    std::string text;
    for (const std::string& message : damage) text += (text.empty() ? "" : "; ") + message;
    return text;
  }

 private:
  void check_current(const std::string& directory, const SyncMark& mark) noexcept {
    char text[64] = {};
    const int fd = pinned::open(directory + "/CURRENT", O_RDONLY);
    if (fd < 0) {
      if (errno != ENOENT) error = errno;
      if (errno == ENOENT && mark.sequence > 0) damage.emplace_back("the file CURRENT is missing");
      return;
    }
    const ssize_t size = ::read(fd, text, sizeof text);
    if (size < 0) error = errno;
    ::close(fd);
    if (size < 0) return;
    const std::string_view line(text, static_cast<size_t>(size));
    const auto name = FileName::parse(line.substr(0, line.find('\n')));
    if (!name || name->is_wal || !line.ends_with('\n')) {
      damage.emplace_back("the file CURRENT is damaged");
      return;
    }
    const std::string manifest_path = directory + '/' + FileName::of(FileKind::kManifest, name->number);
    if (struct stat status{}; pinned::stat(manifest_path, &status) != 0) {
      if (errno != ENOENT) {
        error = errno;
        return;
      }
      damage.push_back("the file CURRENT names MANIFEST number " + std::to_string(name->number) + ", which is missing");
      return;
    }
    bool is_newer = true;
    for (const MarkedFile& manifest : mark.files) {
      if (manifest.kind != FileKind::kManifest) continue;
      is_newer = is_newer && name->number > manifest.number;
      if (name->number != manifest.number) continue;
      const WalCheck check = check_file(directory, manifest, 0);
      if (!check.is_valid || check.error != 0 || check.valid_bytes == check.size) continue;
      torn_manifest = manifest_path;
      torn_offset = check.valid_bytes;
    }
    is_stale = is_newer;
  }

  WalCheck check_file(const std::string& directory, const MarkedFile& file, uint64_t synced_sequence) noexcept {
    const std::string name = FileName::of(file.kind, file.number);
    const WalCheck check = WalCheck::of(directory + '/' + name, file.bytes, file.kind);
    const std::string synced = std::to_string(file.bytes);
    if (check.error == ENOENT) {
      damage.push_back(name + " is missing, but " + synced + " bytes had been synced");
    } else if (check.error != 0) {
      error = check.error;
    } else if (check.size < file.bytes) {
      damage.push_back(name + " has " + std::to_string(check.size) + " bytes, but " + synced + " had been synced");
    } else if (!check.is_valid || (check.valid_bytes < file.bytes && check.ends_before(synced_sequence))) {
      damage.push_back(name + " is damaged at byte " + std::to_string(check.valid_bytes));
    }
    return check;
  }
};

}  // namespace telha
