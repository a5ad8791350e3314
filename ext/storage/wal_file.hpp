// The base of the WAL files that keep zeros written ahead of their records.
//
// RocksDB skips a zero tail during replay, and the sync mark distinguishes it from records that were lost.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <cstdint>

#include "storage/plain_file.hpp"

namespace telha {

class WalFile : public PlainFile {
 public:
  using PlainFile::PlainFile;

  IOStatus Close(const Options& options, Debug* debug) override {
    if (fd_ >= 0 && (filled_ > size_ || has_fill_failed_)) remove_zeros();
    return PlainFile::Close(options, debug);
  }

 protected:
  static constexpr size_t kPageBytes = 4096;
  static constexpr size_t kBlockBytes = 32 << 10;  // of the log format; the zeros end with a whole block
  static constexpr size_t kMaxFillBytes = 1 << 20;

  static uint64_t round_up(uint64_t bytes, uint64_t unit) noexcept { return (bytes + unit - 1) / unit * unit; }

  // Writes at most kMaxFillBytes of zeros. After an error, such as a full disk, removes all zeros and sets
  // `has_fill_failed_`. Records must then be appended as usual, and report their own errors.
  void fill(uint64_t begin, uint64_t end) noexcept {
    alignas(kPageBytes) static char zeros[kMaxFillBytes];  // not const, which would store it in the binary
    filled_ = end;
    has_fill_failed_ = write(zeros, end - begin, begin) != 0;
    if (has_fill_failed_) remove_zeros();
  }

  // Keeps a later fsync short. That fsync reports any error.
  void start_writeback(uint64_t offset, uint64_t bytes) noexcept {
    (void)::sync_file_range(fd_, static_cast<off_t>(offset), static_cast<off_t>(bytes), SYNC_FILE_RANGE_WRITE);
  }

  uint64_t filled_ = 0;  // end of the zeros
  bool has_fill_failed_ = false;

 private:
  void remove_zeros() noexcept {
    [[maybe_unused]] const int result = ::ftruncate(fd_, static_cast<off_t>(size_));  // only frees space
    filled_ = 0;
  }
};

}  // namespace telha
