// Collects the WAL records that will share an fsync, so that they also share one write.
#pragma once

#include <rocksdb/file_system.h>

#include <mutex>
#include <string>
#include <utility>

namespace telha {

// Passes appends to a file in order. Thread-safe. The first error is sticky, because later records would follow a gap.
class AppendBuffer {
 public:
  using IOStatus = rocksdb::IOStatus;

  // While set, this thread's appends may stay in memory until drain().
  static inline thread_local bool is_deferring = false;

  // Call with null before the file is closed or destroyed.
  void set_file(rocksdb::FSWritableFile* file) noexcept {
    std::lock_guard file_lock(file_mutex_);
    file_ = file;
  }

  IOStatus append(const rocksdb::Slice& data) noexcept {
    if (is_deferring && data.size() < kLargeBytes && hold(data)) return IOStatus::OK();
    std::lock_guard file_lock(file_mutex_);
    write_held();
    write(data);
    return status_;
  }

  // Writes the appends that are in memory. Further ones can be held meanwhile.
  IOStatus drain() noexcept {
    std::lock_guard file_lock(file_mutex_);
    write_held();
    return status_;
  }

 private:
  static constexpr size_t kMaxHeldBytes = 1 << 20;
  static constexpr size_t kLargeBytes = 512 << 10;  // copying this much costs more than a write of its own

  bool hold(const rocksdb::Slice& data) noexcept {
    std::lock_guard lock(held_mutex_);
    if (held_.size() + data.size() > kMaxHeldBytes) return false;
    held_.append(data.data(), data.size());
    return true;
  }

  void write_held() noexcept {
    {
      std::lock_guard lock(held_mutex_);
      if (held_.empty()) return;
      writing_.swap(held_);
    }
    write(writing_);
    writing_.clear();
  }

  void write(const rocksdb::Slice& data) noexcept {
    if (!status_.ok()) return;
    status_ = file_ != nullptr ? file_->Append(data, {}, nullptr) : IOStatus::IOError("the file is closed");
  }

  std::mutex held_mutex_;
  std::string held_;
  std::mutex file_mutex_;  // guards the members below; acquire before `held_mutex_`
  rocksdb::FSWritableFile* file_ = nullptr;
  std::string writing_;
  IOStatus status_;
};

}  // namespace telha
