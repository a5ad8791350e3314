// Tracks how much of each WAL and MANIFEST has been fsynced, and records it in the sync mark.
#pragma once

#include <fcntl.h>
#include <rocksdb/status.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <charconv>
#include <cstdint>
#include <cstring>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "storage/append_buffer.hpp"
#include "storage/pinned_path.hpp"
#include "storage/settings.hpp"
#include "storage/sync_mark.hpp"

namespace telha {

// The written and fsynced lengths of one WAL or MANIFEST.
class TrackedFile {
 public:
  explicit TrackedFile(uint64_t bytes) noexcept : written_bytes(bytes) {}
  TrackedFile(const TrackedFile&) = delete;
  TrackedFile& operator=(const TrackedFile&) = delete;
  ~TrackedFile() {
    if (file_ >= 0) ::close(file_);
  }

  AppendBuffer appends;
  std::atomic<uint64_t> written_bytes;  // including those in `appends`
  std::atomic<uint64_t> synced_bytes{0};
  std::atomic<bool> is_dir_synced{false};  // the file's directory entry is durable

  void advance_synced(uint64_t bytes) noexcept {
    uint64_t current = synced_bytes.load();
    while (current < bytes && !synced_bytes.compare_exchange_weak(current, bytes)) {
    }
  }

  // Opens a separate descriptor, so that sync() can bypass RocksDB. Returns 0 or an errno.
  int open(const std::string& path) noexcept {
    file_ = pinned::open(path, O_RDONLY);
    return file_ < 0 ? errno : 0;
  }

  // Returns 0 or an errno. The first error is sticky: the kernel reports a failed writeback only once per descriptor,
  // so a later fsync could succeed although data was lost. Calls are serialized for the same reason.
  int sync() noexcept {
    std::lock_guard io_lock(mutex_);
    if (error_ == 0 && platform::fdatasync(file_) != 0) error_ = errno;
    return error_;
  }

  // Makes every later sync() fail. Call when another fsync of this file, or of its directory entry, has failed.
  void fail() noexcept {
    std::lock_guard lock(mutex_);
    if (error_ == 0) error_ = EIO;
  }

 private:
  std::mutex mutex_;
  int file_ = -1;
  int error_ = 0;
};

// The parsed name of a WAL or MANIFEST file.
struct FileName {
  bool is_wal = false;
  uint64_t number = 0;

  static std::optional<FileName> parse(std::string_view name) noexcept {
    constexpr std::string_view kManifest = "MANIFEST-", kWal = ".log";
    FileName parsed{name.ends_with(kWal), 0};
    if (parsed.is_wal) {
      name.remove_suffix(kWal.size());
    } else if (name.starts_with(kManifest)) {
      name.remove_prefix(kManifest.size());
    } else {
      return std::nullopt;
    }
    const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), parsed.number);
    if (error != std::errc() || end != name.data() + name.size()) return std::nullopt;
    return parsed;
  }

  static std::string of(FileKind kind, uint64_t number) noexcept {
    std::string digits = std::to_string(number);
    if (digits.size() < 6) digits.insert(0, 6 - digits.size(), '0');
    return kind == FileKind::kManifest ? "MANIFEST-" + digits : digits + ".log";
  }
};

// Tracks the WALs and MANIFESTs of an open store and maintains its sync mark.
//
// Invariant: the mark never lists data that a power failure could lose or that RocksDB has deleted. A file therefore
// counts only up to its length at the start of its last successful fsync, and a WAL only once its directory entry is
// durable. The mark is fsynced after each MANIFEST fsync (before RocksDB acts on the new contents), before a WAL is
// created or deleted, after the first commit to a kSyncedWal, and periodically by SyncThread. In between, each commit's
// fsync updates it in the page cache.
class SyncedFiles {
 public:
  // The error from opening CURRENT for reading. RocksDB tries that first, and misreports a failure as InvalidArgument.
  rocksdb::Status current_file_error;

  // Loads the sync mark, whose files remain listed until finish_open(). Returns 0 or an errno.
  int open(const Settings& settings) noexcept {
    directory_ = settings.path;
    syncs_every_write_ = settings.durability == Durability::kSync;
    uses_wal_files_ = TELHA_LINUX && settings.durability != Durability::kGroup && !settings.uses_stock_wal;
    files_.clear();
    last_mark_ = SyncMark();
    const int error = file_.open(directory_, &last_mark_);
    sequence_ = last_mark_.sequence;
    has_wal_failed_ = false;
    for (const MarkedFile& file : last_mark_.files) {
      auto tracked = std::make_shared<TrackedFile>(file.bytes);
      tracked->synced_bytes = file.bytes;
      tracked->is_dir_synced = true;
      files_[FileName::of(file.kind, file.number)] = {file.kind, file.number, std::move(tracked), true};
    }
    return error;
  }

  void close() noexcept {
    std::unique_lock lock(files_mutex_);
    for (const auto& [name, file] : files_) {
      const bool is_ours = file.kind == FileKind::kSyncedWal && !file.is_from_last_open;
      if (is_ours) synced_wal_bytes_.emplace(name, file.tracked->synced_bytes.load());
    }
    lock.unlock();
    clear();
    file_.close();
  }

  // While set, RocksDB reads a WAL only up to readable_bytes().
  bool hides_unsynced_tails = false;

  // In mode `sync`, the records that follow a WAL's last successful fsync belong to failed writes. They may be in the
  // page cache without ever reaching the disk, so they must not be read until recovery has made them durable.
  std::optional<uint64_t> readable_bytes(const std::string& path) const noexcept {
    if (!hides_unsynced_tails) return std::nullopt;
    const auto wal = synced_wal_bytes_.find(path.substr(path.rfind('/') + 1));
    return wal == synced_wal_bytes_.end() ? std::nullopt : std::optional(wal->second);
  }

  // Stops tracking all files, so that the next sync mark omits them.
  void clear() noexcept {
    std::lock_guard lock(files_mutex_);
    files_.clear();
  }

  // The sync mark that was most recently read or written.
  const SyncMark& last_mark() const noexcept { return last_mark_; }

  // Fsyncs the existing WALs before RocksDB creates a new one. Otherwise a power failure could keep the new WAL and
  // lose writes from an older one, and recovery would replay across the gap.
  //
  // No WAL follows a failed one: a RocksDB built with assertions would abort when a flush switches from it.
  rocksdb::Status before_create(const std::string& path) noexcept {
    const auto name = name_of(path);
    if (!name || !name->is_wal) return rocksdb::Status::OK();
    const rocksdb::Status status = sync_wals(unsynced_wals());
    if (!status.ok()) return status;
    return has_wal_failed() ? rocksdb::Status::IOError("an earlier write to the WAL has failed") : write_mark();
  }

  // Returns the total length of the WALs.
  uint64_t wal_bytes() noexcept {
    uint64_t bytes = 0;
    std::lock_guard lock(files_mutex_);
    for (const auto& [name, file] : files_) {
      if (file.kind != FileKind::kManifest) bytes += file.tracked->written_bytes.load();
    }
    return bytes;
  }

  struct WalLength {
    std::string name;
    std::shared_ptr<TrackedFile> file;
    uint64_t bytes;
  };
  using WalLengths = std::vector<WalLength>;

  // Returns the current lengths of the WALs that are not fully synced.
  WalLengths unsynced_wals() noexcept {
    WalLengths unsynced;
    std::lock_guard lock(files_mutex_);
    for (const auto& [name, file] : files_) {
      const bool is_wal = file.kind != FileKind::kManifest && !file.is_from_last_open;
      const uint64_t bytes = file.tracked->written_bytes.load();
      if (is_wal && file.tracked->synced_bytes.load() < bytes) unsynced.push_back({name, file.tracked, bytes});
    }
    return unsynced;
  }

  // Makes WALs durable up to the given lengths. Bypasses DB::SyncWAL, which aborts a RocksDB built with assertions if a
  // write to the same WAL fails in another thread.
  rocksdb::Status sync_wals(const WalLengths& wals) noexcept {
    bool are_entries_synced = true;
    for (const WalLength& wal : wals) {
      are_entries_synced = are_entries_synced && wal.file->is_dir_synced;
      if (rocksdb::Status status = wal.file->appends.drain(); !status.ok()) return status;
      if (const int error = wal.file->sync(); error != 0) return status_of(error, wal.name);
    }
    if (!are_entries_synced) {
      const rocksdb::Status status = sync_directory();
      if (!status.ok()) return status;
    }
    for (const WalLength& wal : wals) wal.file->advance_synced(wal.bytes);
    return rocksdb::Status::OK();
  }

  bool syncs_every_write() const noexcept { return syncs_every_write_; }

  // Whether `path` is written through a WalFile.
  bool uses_wal_file(const std::string& path) const noexcept {
    const auto name = name_of(path);
    return uses_wal_files_ && name && name->is_wal;
  }

  // Returns the length of the records in a file, or nullopt unless it was opened for writing since open().
  std::optional<uint64_t> written_bytes(const std::string& path) noexcept {
    std::lock_guard lock(files_mutex_);
    const auto file = files_.find(path.substr(path.rfind('/') + 1));
    if (file == files_.end() || file->second.is_from_last_open) return std::nullopt;
    return file->second.tracked->written_bytes.load();
  }

  bool is_store_directory(const std::string& path) const noexcept {
    return trim_slashes(path) == trim_slashes(directory_);
  }

  // Makes the directory's entries durable.
  rocksdb::Status sync_directory() noexcept {
    const TrackedFileList wals = wals_awaiting_dir_sync();
    const int error = sync_file(directory_, O_DIRECTORY);
    record_dir_sync(wals, error == 0);
    return status_of(error, directory_);
  }

  using TrackedFileList = std::vector<std::shared_ptr<TrackedFile>>;

  // Returns the WALs whose directory entries may not be durable yet.
  TrackedFileList wals_awaiting_dir_sync() noexcept {
    TrackedFileList wals;
    std::lock_guard lock(files_mutex_);
    for (const auto& [name, file] : files_) {
      if (file.kind != FileKind::kManifest && !file.tracked->is_dir_synced) wals.push_back(file.tracked);
    }
    return wals;
  }

  // Records the result of a directory fsync. `wals` must have been listed before that fsync started.
  void record_dir_sync(const TrackedFileList& wals, bool is_ok) noexcept {
    for (const auto& wal : wals) {
      if (is_ok) wal->is_dir_synced = true;
      if (!is_ok) wal->fail();
    }
    if (!is_ok && !wals.empty()) set_wal_failed();
  }

  // Starts tracking a file that RocksDB opened for writing. Sets `tracked` only for a WAL or MANIFEST of this store.
  rocksdb::Status track(const std::string& path, uint64_t bytes, std::shared_ptr<TrackedFile>* tracked) noexcept {
    const auto name = name_of(path);
    if (!name) return rocksdb::Status::OK();
    auto file = std::make_shared<TrackedFile>(bytes);
    if (const int error = name->is_wal ? file->open(path) : 0; error != 0) return status_of(error, path);
    const FileKind wal_kind = syncs_every_write_ ? FileKind::kSyncedWal : FileKind::kWal;
    const FileKind kind = name->is_wal ? wal_kind : FileKind::kManifest;
    std::lock_guard lock(files_mutex_);
    files_[FileName::of(kind, name->number)] = {kind, name->number, file, false};
    *tracked = std::move(file);
    return rocksdb::Status::OK();
  }

  // Fsyncs the directory before RocksDB points CURRENT at a new MANIFEST. Otherwise a power failure could keep the
  // rename and lose the MANIFEST's directory entry.
  rocksdb::Status before_rename(const std::string& path) noexcept {
    const bool is_current = path == directory_ + "/CURRENT";
    return is_current ? sync_directory() : rocksdb::Status::OK();
  }

  // Stops tracking a file that RocksDB is about to delete. A WAL must leave the stored sync mark first. An old MANIFEST
  // need not, because OpenCheck examines only the one that CURRENT names.
  rocksdb::Status before_delete(const std::string& path) noexcept {
    const auto name = name_of(path);
    if (!name) return rocksdb::Status::OK();
    {
      std::lock_guard lock(files_mutex_);
      files_.erase(FileName::of(name->is_wal ? FileKind::kWal : FileKind::kManifest, name->number));
    }
    return name->is_wal ? write_mark() : rocksdb::Status::OK();
  }

  // Records that a WAL append or fsync failed. RocksDB's sequence number may still include the rows of that write.
  void set_wal_failed() noexcept { has_wal_failed_.store(true); }
  bool has_wal_failed() const noexcept { return has_wal_failed_.load(); }

  // Records that rows up to `sequence` are durable.
  void advance_synced(uint64_t sequence) noexcept {
    std::lock_guard lock(files_mutex_);
    sequence_ = std::max(sequence, sequence_);
  }

  // Call once recovery has made all data durable in new files. Drops the files inherited from the previous sync mark.
  void finish_open(uint64_t sequence) noexcept {
    std::lock_guard lock(files_mutex_);
    std::erase_if(files_, [](const auto& file) { return file.second.is_from_last_open; });
    synced_wal_bytes_.clear();
    sequence_ = sequence;
  }

  // Writes the sync mark, unless the one on disk is up to date.
  rocksdb::Status write_mark(MarkTarget target = MarkTarget::kDisk) noexcept {
    std::lock_guard io_lock(write_mutex_);
    SyncMark mark;
    {
      std::lock_guard lock(files_mutex_);
      mark.sequence = sequence_;
      for (const auto& [name, file] : files_) {
        const uint64_t bytes = file.tracked->synced_bytes.load();
        const bool is_entry_synced = file.kind == FileKind::kManifest || file.tracked->is_dir_synced;
        if (bytes > 0 && is_entry_synced) mark.files.push_back({file.kind, file.number, bytes});
      }
    }
    if (mark == last_mark_ && file_.is_synced()) return rocksdb::Status::OK();
    const int error = file_.write(mark, adds_synced_wal(mark) ? MarkTarget::kDisk : target);
    if (error != 0) return status_of(error);
    last_mark_ = std::move(mark);
    return rocksdb::Status::OK();
  }

  static rocksdb::Status status_of(int error, const std::string& file = SyncMarkFile::kName) noexcept {
    if (error == 0) return rocksdb::Status::OK();
    const std::string text = file + ": " + std::strerror(error);
    if (error == EBADMSG) return rocksdb::Status::Corruption(file + " is damaged");
    return error == ENOSPC || error == EDQUOT ? rocksdb::Status::NoSpace(text) : rocksdb::Status::IOError(text);
  }

 private:
  struct File {
    FileKind kind;
    uint64_t number;
    std::shared_ptr<TrackedFile> tracked;
    bool is_from_last_open;  // loaded from the sync mark and not written to since
  };

  // OpenCheck examines only the WALs that the mark lists, so a power failure must not undo the listing of a WAL that
  // holds acknowledged writes. Requires `write_mutex_`.
  bool adds_synced_wal(const SyncMark& mark) const noexcept {
    return std::any_of(mark.files.begin(), mark.files.end(), [&](const MarkedFile& file) {
      const auto is_same = [&](const MarkedFile& listed) { return listed.number == file.number; };
      return file.kind == FileKind::kSyncedWal &&
             std::none_of(last_mark_.files.begin(), last_mark_.files.end(), is_same);
    });
  }

  // Returns nullopt unless `path` is a WAL or MANIFEST directly inside the store's directory.
  std::optional<FileName> name_of(const std::string& path) const noexcept {
    const size_t slash = path.rfind('/');
    if (slash == std::string::npos || !is_store_directory(path.substr(0, slash))) return std::nullopt;
    return FileName::parse(std::string_view(path).substr(slash + 1));
  }

  static std::string trim_slashes(std::string path) noexcept {
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    return path;
  }

  std::string directory_;
  bool syncs_every_write_ = false;
  bool uses_wal_files_ = false;
  std::atomic<bool> has_wal_failed_{false};
  std::map<std::string, uint64_t> synced_wal_bytes_;  // by name, as of close(); kept until an open succeeds
  std::mutex files_mutex_;                            // guards files_ and sequence_
  std::map<std::string, File> files_;
  uint64_t sequence_ = 0;
  std::mutex write_mutex_;  // serializes write_mark(); acquire before files_mutex_
  SyncMarkFile file_;
  SyncMark last_mark_;
};

}  // namespace telha
