// The WAL file of mode `os`. While appends are frequent, it copies them into a shared mapping of zeros, which like a
// write puts them in the page cache, but needs no system call.
//
// Every error is reported by a plain write. If the zeros cannot be written or mapped, or a copy faults, the file is not
// mapped again. A mapping is used for one period at most, so that GuardedCopy's conditions were checked recently.
#pragma once

#include <linux/magic.h>
#include <sys/mman.h>
#include <sys/vfs.h>
#include <time.h>

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <string>
#include <thread>
#include <utility>

#include "storage/guarded_copy.hpp"
#include "storage/wal_file.hpp"

namespace telha {

class MappedWal final : public WalFile {
 public:
  MappedWal(int fd, std::string path) noexcept : WalFile(fd, std::move(path)), can_map_(overwrites_in_place(fd)) {}
  ~MappedWal() override { unmap(); }

  IOStatus RangeSync(uint64_t offset, uint64_t bytes, const Options&, Debug*) override {
    start_writeback(offset, bytes);
    return IOStatus::OK();
  }

  IOStatus Close(const Options& options, Debug* debug) override {
    unmap();
    return WalFile::Close(options, debug);
  }

 private:
  static constexpr int64_t kPeriodMs = 20;
  static constexpr uint64_t kBusyAppends = 256;  // per period; more than a caller that waits for fsyncs can make
  static constexpr size_t kMappedBytes = 256 << 10;
  static constexpr int kPopulateWrite = 23;  // MADV_POPULATE_WRITE, from Linux 5.14

  // On other file systems, page faults are slow or need space.
  static bool overwrites_in_place(int fd) noexcept {
    constexpr int kXfsMagic = 0x58465342;
    struct statfs status{};
    if (::fstatfs(fd, &status) != 0) return false;
    return status.f_type == EXT4_SUPER_MAGIC || status.f_type == kXfsMagic || status.f_type == TMPFS_MAGIC;
  }

  int append(const char* data, size_t bytes) noexcept override {
    count_append();
    const bool may_map = is_busy_ && can_map_ && bytes <= kMappedBytes / 4 && is_thread_guarded();
    if (may_map && size_ + bytes > mapped_end_) map();
    if (may_map && can_map_) {
      can_map_ = GuardedCopy::run(mapping_ + (size_ - mapped_begin_), data, bytes);
      if (can_map_) return 0;
    }
    return write(data, bytes, size_);
  }

  // Repeats the check for each period and each change of thread.
  bool is_thread_guarded() noexcept {
    if (guarded_thread_ == std::this_thread::get_id()) return true;
    is_busy_ = GuardedCopy::is_available();
    if (is_busy_) guarded_thread_ = std::this_thread::get_id();
    return is_busy_;
  }

  void count_append() noexcept {
    timespec now{};
    ::clock_gettime(CLOCK_MONOTONIC_COARSE, &now);
    const int64_t now_ms = now.tv_sec * 1000 + now.tv_nsec / 1'000'000;
    if (now_ms - period_start_ms_ >= kPeriodMs) {
      is_busy_ = appends_ >= kBusyAppends && now_ms - period_start_ms_ < 2 * kPeriodMs;
      period_start_ms_ = now_ms;
      appends_ = 0;
      guarded_thread_ = {};
      unmap();
    }
    ++appends_;
  }

  void map() noexcept {
    unmap();
    const uint64_t page_bytes = static_cast<uint64_t>(::getpagesize());
    const uint64_t begin = size_ / page_bytes * page_bytes, end = round_up(size_ + kMappedBytes / 4, kMappedBytes);
    if (end > filled_) fill(std::max(size_, filled_), end);
    void* const pages = has_fill_failed_ ? MAP_FAILED
                                         : ::mmap(nullptr, end - begin, PROT_READ | PROT_WRITE, MAP_SHARED, fd_,
                                                  static_cast<off_t>(begin));
    can_map_ = pages != MAP_FAILED;
    if (!can_map_) return;
    mapping_ = static_cast<char*>(pages);
    mapped_begin_ = begin;
    mapped_end_ = end;
    can_map_ = ::madvise(pages, end - begin, kPopulateWrite) == 0;
    if (!can_map_) unmap();
  }

  void unmap() noexcept {
    if (mapping_ != nullptr) ::munmap(std::exchange(mapping_, nullptr), mapped_end_ - mapped_begin_);
    mapped_begin_ = mapped_end_ = 0;
  }

  bool can_map_;
  bool is_busy_ = false;
  int64_t period_start_ms_ = 0;
  uint64_t appends_ = 0;  // in this period
  std::thread::id guarded_thread_;
  char* mapping_ = nullptr;
  uint64_t mapped_begin_ = 0, mapped_end_ = 0;  // offsets in the file
};

}  // namespace telha
