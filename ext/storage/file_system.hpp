// The file system wrapper given to RocksDB: quota errors, permissions, SST checks and fsync tracking.
#pragma once

#include <fcntl.h>
#include <rocksdb/file_system.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "storage/compaction_room.hpp"
#include "storage/owner_lock.hpp"
#include "storage/pinned_file_system.hpp"
#include "storage/pinned_path.hpp"
#include "storage/portable_manifest.hpp"
#include "storage/process.hpp"
#include "storage/record_type_guard.hpp"
#include "storage/sst_check.hpp"
#include "storage/synced_files.hpp"
#if TELHA_LINUX
#include "storage/mapped_wal.hpp"
#include "storage/prefilled_wal.hpp"
#endif

namespace telha {

// Runs a file system call and reports an exceeded quota as NoSpace. RocksDB treats EDQUOT as a generic I/O error.
template <typename Call>
rocksdb::IOStatus map_quota_error(Call call) noexcept {
  errno = 0;
  rocksdb::IOStatus status = call();
  if (status.ok() || errno != EDQUOT) return status;
  rocksdb::IOStatus no_space = rocksdb::IOStatus::NoSpace(status.ToString());
  no_space.SetRetryable(true);  // as RocksDB does for ENOSPC
  return no_space;
}

class QuotaFile final : public rocksdb::FSWritableFileOwnerWrapper {
 public:
  using IOStatus = rocksdb::IOStatus;
  using Options = rocksdb::IOOptions;
  using Debug = rocksdb::IODebugContext;

  explicit QuotaFile(std::unique_ptr<rocksdb::FSWritableFile>&& file) noexcept
      : FSWritableFileOwnerWrapper(std::move(file)) {}

  IOStatus Append(const rocksdb::Slice& data, const Options& options, Debug* debug) override {
    return map_quota_error([&] { return target()->Append(data, options, debug); });
  }
  IOStatus Append(const rocksdb::Slice& data, const Options& options, const rocksdb::DataVerificationInfo& info,
                  Debug* debug) override {
    return map_quota_error([&] { return target()->Append(data, options, info, debug); });
  }
  IOStatus Sync(const Options& options, Debug* debug) override {
    return map_quota_error([&] { return target()->Sync(options, debug); });
  }
  IOStatus Fsync(const Options& options, Debug* debug) override {
    return map_quota_error([&] { return target()->Fsync(options, debug); });
  }
  IOStatus Close(const Options& options, Debug* debug) override {
    return map_quota_error([&] { return target()->Close(options, debug); });
  }
};

// Gives a file that root has just created in another user's queue to that user, who could otherwise not reopen it.
inline void keep_queue_user(int file, const std::string& path) noexcept {
  if (::geteuid() != 0) return;
  const std::string lock = path.substr(0, path.rfind('/') + 1) + OwnerLock::kName;
  struct stat queue{};
  if (pinned::stat(lock, &queue, AT_SYMLINK_NOFOLLOW) != 0 || queue.st_uid == 0) return;
  [[maybe_unused]] const int result = ::fchown(file, queue.st_uid, queue.st_gid);
}

// Creates a file with mode 0600 before RocksDB can create it with a wider mode. Errors are ignored, because RocksDB
// will hit and report the same ones. An existing file is never opened: closing any descriptor of LOCK would release
// this process's fcntl lock on it.
inline void create_private_file(const std::string& path) noexcept {
  reserve_standard_descriptors();
  const int file = pinned::open(path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW);
  if (file >= 0) {
    (void)::fchmod(file, 0600);  // regardless of the umask
    keep_queue_user(file, path);
    ::close(file);
  } else {
    (void)pinned::chmod(path, 0600);
  }
}

// Removes group and world access from files that an earlier release may have created with a wider mode.
inline void restrict_permissions(const std::string& directory, const std::vector<std::string>& names) noexcept {
  for (const std::string& name : names) {
    const std::string path = directory + '/' + name;
    struct stat status{};
    const bool is_exposed =
        pinned::stat(path, &status, AT_SYMLINK_NOFOLLOW) == 0 && S_ISREG(status.st_mode) && (status.st_mode & 077) != 0;
    if (is_exposed) (void)pinned::chmod(path, 0600);
  }
}

// A WAL or MANIFEST that reports its appends, fsyncs and failures to SyncedFiles.
class TrackingWritableFile final : public rocksdb::FSWritableFileOwnerWrapper {
 public:
  using IOStatus = rocksdb::IOStatus;
  using Options = rocksdb::IOOptions;
  using Debug = rocksdb::IODebugContext;

  TrackingWritableFile(std::unique_ptr<rocksdb::FSWritableFile>&& file, std::shared_ptr<TrackedFile> tracked,
                       SyncedFiles* synced_files, bool is_wal) noexcept
      : FSWritableFileOwnerWrapper(std::move(file)),
        tracked_(std::move(tracked)),
        synced_files_(synced_files),
        is_wal_(is_wal) {
    tracked_->appends.set_file(target());
  }
  ~TrackingWritableFile() override { tracked_->appends.set_file(nullptr); }

  IOStatus Append(const rocksdb::Slice& data, const Options&, Debug*) override {
    IOStatus status = tracked_->appends.append(data);
    if (status.ok()) tracked_->written_bytes.fetch_add(data.size());
    return record_failure(std::move(status));
  }
  IOStatus Append(const rocksdb::Slice& data, const Options& options, const rocksdb::DataVerificationInfo&,
                  Debug* debug) override {
    return Append(data, options, debug);
  }
  IOStatus Close(const Options& options, Debug* debug) override {
    (void)tracked_->appends.drain();  // an error is reported to the fsync that awaits those records
    tracked_->appends.set_file(nullptr);
    return target()->Close(options, debug);
  }
  IOStatus RangeSync(uint64_t from, uint64_t bytes, const Options& options, Debug* debug) override {
    return record_failure(target()->RangeSync(from, bytes, options, debug));
  }
  IOStatus Sync(const Options& options, Debug* debug) override {
    return sync_and_record([&] { return target()->Sync(options, debug); });
  }
  IOStatus Fsync(const Options& options, Debug* debug) override {
    return sync_and_record([&] { return target()->Fsync(options, debug); });
  }

 private:
  template <typename Sync>
  IOStatus sync_and_record(Sync sync) noexcept {
    const uint64_t bytes = tracked_->written_bytes.load();
    // A flush fsyncs closed WALs again. Skip those that are already fully synced.
    if (is_wal_ && tracked_->synced_bytes.load() == bytes) return IOStatus::OK();
    IOStatus status = tracked_->appends.drain();
    if (status.ok()) status = sync();
    if (!status.ok()) {
      tracked_->fail();
      return record_failure(std::move(status));
    }
    tracked_->advance_synced(bytes);
    return is_wal_ ? status : rocksdb::status_to_io_status(synced_files_->write_mark());
  }

  // Flags a WAL error before RocksDB sees it, and so before RocksDB can advance its sequence number.
  IOStatus record_failure(IOStatus status) noexcept {
    if (!status.ok() && is_wal_) synced_files_->set_wal_failed();
    return status;
  }

  std::shared_ptr<TrackedFile> tracked_;
  SyncedFiles* synced_files_;
  bool is_wal_;  // otherwise a MANIFEST
};

// A WAL that appears to end after `bytes`. RocksDB's log reader calls only Read().
class WalPrefix final : public rocksdb::FSSequentialFileOwnerWrapper {
 public:
  WalPrefix(std::unique_ptr<rocksdb::FSSequentialFile>&& file, uint64_t bytes) noexcept
      : FSSequentialFileOwnerWrapper(std::move(file)), remaining_bytes_(bytes) {}

  rocksdb::IOStatus Read(size_t bytes, const rocksdb::IOOptions& options, rocksdb::Slice* result, char* scratch,
                         rocksdb::IODebugContext* debug) override {
    const rocksdb::IOStatus status = target()->Read(bytes, options, result, scratch, debug);
    if (result->size() > remaining_bytes_) result->remove_suffix(result->size() - remaining_bytes_);
    remaining_bytes_ -= result->size();
    return status;
  }

 private:
  uint64_t remaining_bytes_;
};

// Observes RocksDB's directory fsyncs, which make the directory entries of new WALs durable.
class TrackingDirectory final : public rocksdb::FSDirectoryWrapper {
 public:
  TrackingDirectory(std::unique_ptr<rocksdb::FSDirectory>&& directory, SyncedFiles* synced_files) noexcept
      : FSDirectoryWrapper(std::move(directory)), synced_files_(synced_files) {}

  rocksdb::IOStatus Fsync(const rocksdb::IOOptions& options, rocksdb::IODebugContext* debug) override {
    return sync_and_record([&] { return FSDirectoryWrapper::Fsync(options, debug); });
  }
  rocksdb::IOStatus FsyncWithDirOptions(const rocksdb::IOOptions& options, rocksdb::IODebugContext* debug,
                                        const rocksdb::DirFsyncOptions& dir_options) override {
    return sync_and_record([&] { return FSDirectoryWrapper::FsyncWithDirOptions(options, debug, dir_options); });
  }

 private:
  template <typename Fsync>
  rocksdb::IOStatus sync_and_record(Fsync fsync) noexcept {
    const SyncedFiles::TrackedFileList wals = synced_files_->wals_awaiting_dir_sync();
    rocksdb::IOStatus status = fsync();
    synced_files_->record_dir_sync(wals, status.ok());
    return status;
  }

  SyncedFiles* synced_files_;
};

// Creates files with mode 0600, rejects SST files that would crash RocksDB, and calls the SyncedFiles hooks.
class TrackingFileSystem final : public rocksdb::FileSystemWrapper {
 public:
  using IOStatus = rocksdb::IOStatus;
  using Options = rocksdb::FileOptions;
  using Debug = rocksdb::IODebugContext;
  using WritableFile = std::unique_ptr<rocksdb::FSWritableFile>;

  explicit TrackingFileSystem(SyncedFiles* synced_files)
      : FileSystemWrapper(std::make_shared<PinnedFileSystem>()), synced_files_(synced_files) {}

  const char* Name() const override { return "TelhaWatchedFiles"; }

  IOStatus NewWritableFile(const std::string& path, const Options& options, WritableFile* out, Debug* debug) override {
    reserve_standard_descriptors();
    rocksdb::Status sync_status = synced_files_->before_create(path);
    if (!sync_status.ok()) return rocksdb::status_to_io_status(std::move(sync_status));
    create_private_file(path);
#if TELHA_LINUX
    if (synced_files_->uses_wal_file(path)) {
      const auto open = synced_files_->syncs_every_write() ? PlainFile::open<PrefilledWal> : PlainFile::open<MappedWal>;
      return track(path, 0, open(path, O_TRUNC, out), out);
    }
#endif
    IOStatus status = map_quota_error([&] { return target()->NewWritableFile(path, options, out, debug); });
    status = track(path, 0, std::move(status), out);
    if (status.ok() && path.ends_with(".sst")) {
      *out = std::make_unique<RoomLimitedFile>(std::move(*out), DiskRoom(target(), path));
    }
    return status;
  }
  IOStatus ReopenWritableFile(const std::string& path, const Options& options, WritableFile* out,
                              Debug* debug) override {
    create_private_file(path);
    const IOStatus status = map_quota_error([&] { return target()->ReopenWritableFile(path, options, out, debug); });
    // Recovery reopens a WAL only to release any preallocated space. If it were tracked, the sync mark would come to
    // include its torn tail, which the next open would report as damage.
    if (path.ends_with(".log")) return status;
    uint64_t bytes = 0;
    (void)target()->GetFileSize(path, options.io_options, &bytes, debug);
    return track(path, bytes, status, out);
  }
  IOStatus NewRandomAccessFile(const std::string& path, const Options& options,
                               std::unique_ptr<rocksdb::FSRandomAccessFile>* out, Debug* debug) override {
    reserve_standard_descriptors();
    IOStatus status = target()->NewRandomAccessFile(path, options, out, debug);
    if (!status.ok() && path.ends_with("/CURRENT")) synced_files_->current_file_error = status;
    if (!status.ok() || !path.ends_with(".sst")) return status;
    uint64_t bytes = 0;
    status = target()->GetFileSize(path, options.io_options, &bytes, debug);
    if (status.ok()) status = SstCheck::of(path, out->get(), bytes);
    return status;
  }
  IOStatus NewSequentialFile(const std::string& path, const Options& options,
                             std::unique_ptr<rocksdb::FSSequentialFile>* out, Debug* debug) override {
    IOStatus status = target()->NewSequentialFile(path, options, out, debug);
    const auto name = FileName::parse(path.substr(path.rfind('/') + 1));
    if (!status.ok() || !name) return status;
    if (!name->is_wal) *out = std::make_unique<PortableManifest>(std::move(*out));
    *out = std::make_unique<RecordTypeGuard>(std::move(*out));
    if (const auto bytes = synced_files_->readable_bytes(path)) {
      *out = std::make_unique<WalPrefix>(std::move(*out), *bytes);
    }
    return status;
  }
  // Excludes a WAL's zero tail, which may be overwritten or truncated while a checkpoint copies the file.
  IOStatus GetFileSize(const std::string& path, const rocksdb::IOOptions& options, uint64_t* bytes,
                       Debug* debug) override {
    IOStatus status = target()->GetFileSize(path, options, bytes, debug);
    if (status.ok() && synced_files_->uses_wal_file(path)) {
      *bytes = std::min(*bytes, synced_files_->written_bytes(path).value_or(*bytes));
    }
    return status;
  }
  IOStatus RenameFile(const std::string& from, const std::string& to, const rocksdb::IOOptions& options,
                      Debug* debug) override {
    rocksdb::Status sync_status = synced_files_->before_rename(to);
    if (!sync_status.ok()) return rocksdb::status_to_io_status(std::move(sync_status));
    return map_quota_error([&] { return target()->RenameFile(from, to, options, debug); });
  }
  IOStatus LinkFile(const std::string& from, const std::string& to, const rocksdb::IOOptions& options,
                    Debug* debug) override {
    return map_quota_error([&] { return target()->LinkFile(from, to, options, debug); });
  }
  IOStatus NewDirectory(const std::string& path, const rocksdb::IOOptions& options,
                        std::unique_ptr<rocksdb::FSDirectory>* out, Debug* debug) override {
    reserve_standard_descriptors();
    IOStatus status = target()->NewDirectory(path, options, out, debug);
    if (!status.ok() || !synced_files_->is_store_directory(path)) return status;  // a snapshot has its own directory
    *out = std::make_unique<TrackingDirectory>(std::move(*out), synced_files_);
    return status;
  }
  IOStatus LockFile(const std::string& path, const rocksdb::IOOptions& options, rocksdb::FileLock** lock,
                    Debug* debug) override {
    create_private_file(path);
    return target()->LockFile(path, options, lock, debug);
  }
  IOStatus DeleteFile(const std::string& path, const rocksdb::IOOptions& options, Debug* debug) override {
    rocksdb::Status mark_status = synced_files_->before_delete(path);
    if (!mark_status.ok()) return rocksdb::status_to_io_status(std::move(mark_status));
    return target()->DeleteFile(path, options, debug);
  }

 private:
  IOStatus track(const std::string& path, uint64_t bytes, IOStatus status, WritableFile* out) noexcept {
    if (!status.ok()) return status;
    *out = std::make_unique<QuotaFile>(std::move(*out));
    std::shared_ptr<TrackedFile> tracked;
    if (rocksdb::Status track_status = synced_files_->track(path, bytes, &tracked); !track_status.ok()) {
      out->reset();
      return rocksdb::status_to_io_status(std::move(track_status));
    }
    if (tracked == nullptr) return status;
    *out = std::make_unique<TrackingWritableFile>(std::move(*out), std::move(tracked), synced_files_,
                                                  path.ends_with(".log"));
    return status;
  }

  SyncedFiles* synced_files_;
};

}  // namespace telha
