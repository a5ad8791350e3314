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

#include "storage/sync_mark.hpp"

namespace telha {

// A log or MANIFEST: how much of it was written, and how much of that is on disk. Fsyncs a log
// without RocksDB; knows nothing of other files.

class TrackedFile {
 public:
  explicit TrackedFile(uint64_t bytes) noexcept : written_bytes(bytes) {}
  TrackedFile(const TrackedFile&) = delete;
  TrackedFile& operator=(const TrackedFile&) = delete;
  ~TrackedFile() {
    if (file_ >= 0) ::close(file_);
  }

  std::atomic<uint64_t> written_bytes;
  std::atomic<uint64_t> synced_bytes{0};   // of those, fsynced
  std::atomic<bool> is_dir_synced{false};  // its entry in the directory is on disk

  void advance_synced(uint64_t bytes) noexcept {
    uint64_t known = synced_bytes.load();
    while (known < bytes && !synced_bytes.compare_exchange_weak(known, bytes)) {
    }
  }

  // So that it can be fsynced without RocksDB. Returns 0 or an errno.
  int open(const std::string& path) noexcept {
    file_ = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    return file_ < 0 ? errno : 0;
  }

  // Returns 0 or an errno: the first, for good. What it was told of may be lost, and a later fsync would not say so.
  // One at a time, because the system tells each descriptor once.
  int sync() noexcept {
    std::lock_guard one_at_a_time(mutex_);
    if (error_ == 0 && ::fdatasync(file_) != 0) error_ = errno;
    return error_;
  }

  // An fsync failed that it needs.
  void fail() noexcept {
    std::lock_guard lock(mutex_);
    if (error_ == 0) error_ = EIO;
  }

 private:
  std::mutex mutex_;
  int file_ = -1;
  int error_ = 0;
};

// What of a store's logs and MANIFEST is on disk, while it is open, and the mark that says so.
//
// The mark must never demand what a power cut may take, nor what RocksDB has removed. So a file counts up to where it
// was when its last fsync began; the mark is written when a MANIFEST was fsynced, before RocksDB acts on what stands
// in it, and before a log is removed; and from time to time for the logs.

// A log or MANIFEST, by its name in the directory.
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

class SyncedFiles {
 public:
  // Why CURRENT could not be opened to be read. RocksDB, which tries that first, tells of it as of wrong options.
  rocksdb::Status current_file_error;

  // `syncs_every_write`: every write is on disk before the next one begins. What the mark demanded goes on being
  // demanded.
  int open(const std::string& directory, bool syncs_every_write) noexcept {
    directory_ = directory;
    syncs_every_write_ = syncs_every_write;
    files_.clear();
    last_mark_ = SyncMark();
    const int error = file_.open(directory, &last_mark_);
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
    clear();
    file_.close();
  }

  // The files that the mark named are demanded no more.
  void clear() noexcept {
    std::lock_guard lock(files_mutex_);
    files_.clear();
  }

  // As it was last written or read.
  const SyncMark& last_mark() const noexcept { return last_mark_; }

  // Before RocksDB begins another log: takes those before it to disk. Else a power cut could keep a newer log and lose
  // an older one, and RocksDB would read over the gap.
  rocksdb::Status before_create(const std::string& path) noexcept {
    const auto name = name_of(path);
    if (!name || !name->is_wal) return rocksdb::Status::OK();
    const rocksdb::Status status = sync_wals();
    return status.ok() ? write_mark() : status;
  }

  // Takes to disk all that was written to logs so far, without a word to RocksDB: one with assertions ends the process
  // when it is asked to fsync a log while a write to it fails in another thread.
  rocksdb::Status sync_wals() noexcept {
    std::vector<std::pair<std::shared_ptr<TrackedFile>, uint64_t>> unsynced;
    bool are_named = true;
    for (const auto& [name, log] : unsynced_wals()) {
      unsynced.emplace_back(log, log->written_bytes.load());
      are_named = are_named && log->is_dir_synced;
      if (const int error = log->sync(); error != 0) return status_of(error, name);
    }
    if (!are_named) {
      const rocksdb::Status status = sync_directory();
      if (!status.ok()) return status;
    }
    for (const auto& [log, bytes] : unsynced) log->advance_synced(bytes);
    return rocksdb::Status::OK();
  }

  // Takes to disk which files the directory has.
  rocksdb::Status sync_directory() noexcept {
    const TrackedFileList unnamed = wals_awaiting_dir_sync();
    const int error = sync_file(directory_, O_DIRECTORY);
    record_dir_sync(unnamed, error == 0);
    return status_of(error, directory_);
  }

  // Logs whose entries in the directory may not be on disk.
  using TrackedFileList = std::vector<std::shared_ptr<TrackedFile>>;
  TrackedFileList wals_awaiting_dir_sync() noexcept {
    TrackedFileList unnamed;
    std::lock_guard lock(files_mutex_);
    for (const auto& [name, file] : files_) {
      if (file.kind != FileKind::kManifest && !file.tracked->is_dir_synced) unnamed.push_back(file.tracked);
    }
    return unnamed;
  }

  // An fsync of the directory has ended that was begun after those were asked for.
  void record_dir_sync(const TrackedFileList& logs, bool is_ok) noexcept {
    for (const auto& log : logs) {
      if (is_ok) log->is_dir_synced = true;
      if (!is_ok) log->fail();
    }
    if (!is_ok && !logs.empty()) set_wal_failed();
  }

  // RocksDB begins to write a file of this directory. `tracked` stays null when it is none that counts.
  rocksdb::Status track(const std::string& path, uint64_t bytes, std::shared_ptr<TrackedFile>* tracked) noexcept {
    const auto name = name_of(path);
    if (!name) return rocksdb::Status::OK();
    auto file = std::make_shared<TrackedFile>(bytes);
    if (const int error = name->is_wal ? file->open(path) : 0; error != 0) return status_of(error, path);
    const FileKind log = syncs_every_write_ ? FileKind::kSyncedWal : FileKind::kWal;
    const FileKind kind = name->is_wal ? log : FileKind::kManifest;
    std::lock_guard lock(files_mutex_);
    files_[FileName::of(kind, name->number)] = {kind, name->number, file, false};
    *tracked = std::move(file);
    return rocksdb::Status::OK();
  }

  // RocksDB is about to have CURRENT name another MANIFEST: a power cut could keep that, and lose the MANIFEST's entry.
  rocksdb::Status before_rename(const std::string& path) noexcept {
    const bool is_current = path == directory_ + "/CURRENT";
    return is_current ? sync_directory() : rocksdb::Status::OK();
  }

  // RocksDB is about to remove a file.
  rocksdb::Status before_delete(const std::string& path) noexcept {
    const auto name = name_of(path);
    if (!name) return rocksdb::Status::OK();
    {
      std::lock_guard lock(files_mutex_);
      files_.erase(FileName::of(name->is_wal ? FileKind::kWal : FileKind::kManifest, name->number));
    }
    return name->is_wal ? write_mark() : rocksdb::Status::OK();
  }

  // A write to a log failed, in whatever way. RocksDB may count its rows nevertheless.
  void set_wal_failed() noexcept { has_wal_failed_.store(true); }
  bool has_wal_failed() const noexcept { return has_wal_failed_.load(); }

  // Rows up to this sequence number are on disk.
  void advance_synced(uint64_t sequence) noexcept {
    std::lock_guard lock(files_mutex_);
    sequence_ = std::max(sequence, sequence_);
  }

  // The store was opened and all that it has is on disk, in files that were begun since: older ones no longer count.
  void finish_open(uint64_t sequence) noexcept {
    std::lock_guard lock(files_mutex_);
    std::erase_if(files_, [](const auto& file) { return file.second.is_from_last_open; });
    sequence_ = sequence;
  }

  // Writes the mark, unless it says so already.
  rocksdb::Status write_mark() noexcept {
    std::lock_guard one_at_a_time(write_mutex_);
    SyncMark mark;
    {
      std::lock_guard lock(files_mutex_);
      mark.sequence = sequence_;
      for (const auto& [name, file] : files_) {
        const uint64_t bytes = file.tracked->synced_bytes.load();
        const bool is_there = file.kind == FileKind::kManifest || file.tracked->is_dir_synced;
        if (bytes > 0 && is_there) mark.files.push_back({file.kind, file.number, bytes});
      }
    }
    if (mark == last_mark_) return rocksdb::Status::OK();
    const int error = file_.write(mark);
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
    bool is_from_last_open;  // the mark names it, and nothing was written to it since
  };

  std::map<std::string, std::shared_ptr<TrackedFile>> unsynced_wals() noexcept {
    std::map<std::string, std::shared_ptr<TrackedFile>> unsynced;
    std::lock_guard lock(files_mutex_);
    for (const auto& [name, file] : files_) {
      const bool is_wal = file.kind != FileKind::kManifest && !file.is_from_last_open;
      if (is_wal && file.tracked->synced_bytes.load() < file.tracked->written_bytes.load())
        unsynced[name] = file.tracked;
    }
    return unsynced;
  }

  // Of a file that stands right in the directory.
  std::optional<FileName> name_of(const std::string& path) const noexcept {
    const size_t slash = path.rfind('/');
    if (slash == std::string::npos || trimmed(path.substr(0, slash)) != trimmed(directory_)) return std::nullopt;
    return FileName::parse(std::string_view(path).substr(slash + 1));
  }

  static std::string trimmed(std::string path) noexcept {
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    return path;
  }

  std::string directory_;
  bool syncs_every_write_ = false;
  std::atomic<bool> has_wal_failed_{false};
  std::mutex files_mutex_;
  std::map<std::string, File> files_;
  uint64_t sequence_ = 0;
  std::mutex write_mutex_;  // taken before the other
  SyncMarkFile file_;
  SyncMark last_mark_;
};

}  // namespace telha
