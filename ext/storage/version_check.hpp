// Detects a directory that this build cannot read, without writing to it. This must run before any other step of
// opening: RocksDB's recovery rewrites CURRENT, the MANIFEST and the WAL, and newer files may look damaged.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/file_system.h>
#include <rocksdb/table.h>
#include <rocksdb/version.h>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "storage/column_families.hpp"
#include "storage/pinned_file_system.hpp"
#include "storage/sst_check.hpp"

namespace telha {

// The metadata row that holds the version of the directory format.
inline constexpr const char* kFormatKey = "format";
inline constexpr const char* kFormatVersion = "1";

// Refuses deletions. To a database opened with only some column families, the files of the others look obsolete.
class NoDeleteFileSystem final : public rocksdb::FileSystemWrapper {
 public:
  using FileSystemWrapper::FileSystemWrapper;
  const char* Name() const override { return "TelhaNoDelete"; }
  rocksdb::IOStatus DeleteFile(const std::string& path, const rocksdb::IOOptions&, rocksdb::IODebugContext*) override {
    return rocksdb::IOStatus::IOError(path, "cannot delete a file during the version check");
  }
};

// Each check returns NotSupported with a message for the user, OK, or the error that kept it from reading.
namespace version_check {

inline rocksdb::Status newer_release(const std::string& finding) noexcept {
  return rocksdb::Status::NotSupported(finding + "; the queue was written by a newer release, so upgrade telha-queue");
}

inline rocksdb::Status newer_rocksdb(const std::string& finding) noexcept {
  return rocksdb::Status::NotSupported(
      finding + ", which this build's RocksDB " + rocksdb::GetRocksVersionAsString() +
      " cannot read; use the build that wrote the queue, or build telha-queue against a newer RocksDB");
}

inline bool is_readable_sst_format(uint32_t version) noexcept {
  rocksdb::BlockBasedTableOptions table;
  table.format_version = version;
  table.no_block_cache = true;
  const std::unique_ptr<rocksdb::TableFactory> factory(rocksdb::NewBlockBasedTableFactory(table));
  return factory->ValidateOptions({}, {}).ok();
}

inline rocksdb::Status sst_files(const std::string& directory) noexcept {
  const auto files = std::make_unique<PinnedFileSystem>();
  std::vector<std::string> names;
  rocksdb::Status status = files->GetChildren(directory, {}, &names, nullptr);
  uint32_t readable = kSstFormatVersion;
  for (const std::string& name : names) {
    if (!name.ends_with(".sst")) continue;
    const std::string path = directory + '/' + name;
    std::unique_ptr<rocksdb::FSRandomAccessFile> file;
    uint64_t bytes = 0;
    // RocksDB reports an unreadable file, if it needs that file.
    if (!files->GetFileSize(path, {}, &bytes, nullptr).ok()) continue;
    if (!files->NewRandomAccessFile(path, {}, &file, nullptr).ok()) continue;
    const uint32_t version = SstCheck::extended_format_version(file.get(), bytes);
    if (version <= readable) continue;
    if (!is_readable_sst_format(version)) {
      return newer_rocksdb(name + " has SST format version " + std::to_string(version));
    }
    readable = version;
  }
  return status;
}

inline rocksdb::Status column_families(const rocksdb::DBOptions& options, const std::string& directory) noexcept {
  std::vector<std::string> names;
  rocksdb::Status status = rocksdb::DB::ListColumnFamilies(options, directory, &names);
  // RocksDB decodes an entry only after verifying its checksum, so damage seldom causes this error.
  if (status.IsCorruption() && status.ToString().starts_with("Corruption: VersionEdit")) {
    return newer_rocksdb("the MANIFEST has an entry that is damaged or of an unknown format");
  }
  for (const std::string& name : names) {
    if (std::find(kColumnFamilyNames.begin(), kColumnFamilyNames.end(), name) == kColumnFamilyNames.end()) {
      return newer_release("the column family \"" + name + "\" is unknown");
    }
  }
  return status;
}

inline rocksdb::Status format_version(const rocksdb::Slice& stored) noexcept {
  constexpr size_t kShownBytes = 20;
  if (stored == kFormatVersion) return rocksdb::Status::OK();
  return newer_release("the format version is \"" + stored.ToString().substr(0, kShownBytes) +
                       "\", but this release reads only version " + kFormatVersion);
}

}  // namespace version_check
}  // namespace telha
