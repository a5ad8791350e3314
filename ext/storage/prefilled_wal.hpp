// The WAL file of mode `sync`, which overwrites zeros with direct I/O.
//
// An fsync after an append must also commit the file's size and extents. Overwriting zeros changes neither.
//
// Records are written as whole pages. The earlier records in a page are rewritten unchanged, as in writeback from the
// page cache, so they survive whichever sectors reach the disk.
#pragma once

#include <fcntl.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <utility>

#include "storage/wal_file.hpp"

namespace telha {

class PrefilledWal final : public WalFile {
 public:
  using WalFile::WalFile;

 private:
  static constexpr size_t kBufferBytes = 1 << 20;
  // Writing everything twice does not pay for a WAL that is hardly used, or for large appends.
  static constexpr uint64_t kPlainAppends = 64;
  static constexpr size_t kMaxMeanBytes = 64 << 10;
  // A large append goes through the page cache, so that the disk works while the batch is inserted into the memtables.
  // So does the next append, which is usually the rest of the batch: a direct write would wait for that writeback.
  static constexpr size_t kLargeBytes = 512 << 10;
  static_assert(kPageBytes + kLargeBytes <= kBufferBytes);

  int append(const char* data, size_t bytes) noexcept override {
    const uint64_t end = size_ + bytes;
    const size_t head = size_ % kPageBytes, tail = end % kPageBytes;
    const bool is_busy = ++appends_ > kPlainAppends;
    const bool is_in_large_batch = std::max(bytes, std::exchange(last_bytes_, bytes)) >= kLargeBytes;
    mean_bytes_ = (7 * mean_bytes_ + bytes) / 8;
    if (is_busy && end > filled_ && mean_bytes_ <= kMaxMeanBytes) fill_after(end);
    int error = 0;
    if (is_busy && !has_fill_failed_ && !is_in_large_batch) {
      const size_t padded = round_up(head + bytes, kPageBytes);
      std::memcpy(buffer_ + head, data, bytes);
      std::memset(buffer_ + head + bytes, 0, padded - head - bytes);
      filled_ = std::max(filled_, round_up(end, kPageBytes));
      set_direct(true);
      error = write(buffer_, padded, size_ - head);
    } else {
      set_direct(false);
      error = write(data, bytes, size_);
      if (bytes >= kLargeBytes) start_writeback(size_ - head, head + bytes - tail);
    }
    const size_t added = std::min(bytes, tail);
    if (error == 0) std::memcpy(buffer_ + tail - added, data + bytes - added, added);
    return error;
  }

  // Writes zeros after the page that holds `end`, in steps that grow with the file. The next fsync covers them.
  void fill_after(uint64_t end) noexcept {
    const uint64_t target = round_up(end + std::min<uint64_t>(end, kMaxFillBytes - kBlockBytes), kBlockBytes);
    for (uint64_t offset = round_up(end, kPageBytes); offset < target && !has_fill_failed_; offset = filled_) {
      set_direct(true);
      // A large buffered write creates large folios, which slow down every later fsync.
      fill(offset, is_direct_ ? target : offset + kPageBytes);
    }
  }

  void set_direct(bool is_wanted) noexcept {
    is_wanted = is_wanted && supports_direct_;
    if (is_wanted == is_direct_) return;
    if (::fcntl(fd_, F_SETFL, is_wanted ? O_DIRECT : 0) == 0) {
      is_direct_ = is_wanted;
    } else {
      supports_direct_ = false;
    }
  }

  int write(const char* data, size_t bytes, uint64_t offset) noexcept override {
    const int error = WalFile::write(data, bytes, offset);
    if (error != EINVAL || !is_direct_) return error;
    supports_direct_ = false;  // the device needs a larger alignment
    set_direct(false);
    return WalFile::write(data, bytes, offset);
  }

  uint64_t appends_ = 0;
  size_t last_bytes_ = 0;
  size_t mean_bytes_ = 0;  // moving average per append
  bool supports_direct_ = true;
  bool is_direct_ = false;
  alignas(kPageBytes) char buffer_[kBufferBytes];  // between appends, starts with the last partial page of records
};

}  // namespace telha
