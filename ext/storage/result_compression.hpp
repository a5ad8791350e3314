// Turns the compression of `results` off while they do not shrink, as with vectors. RocksDB would compress each block,
// find that it gained too little, and store it as it is.
//
// The rule: compression is off only while neither the sampled results nor the stored ones shrink. Results are sampled
// as they are written, so the first sample of text turns it on again before that text is flushed. The stored ones count
// because a compaction rewrites them with the current setting. Each open starts with compression on.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/sst_file_writer.h>

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <memory>
#include <random>

#include "storage/column_families.hpp"

namespace telha {

// Works in the writer's thread, so that a change precedes the flush. A change costs a write of the MANIFEST and of the
// OPTIONS file, whose errors RocksDB treats as it does for a flush or an open.
class ResultCompression {
 public:
  ResultCompression(rocksdb::DB* db, rocksdb::ColumnFamilyHandle* family) noexcept : db_(db), family_(family) {}

  // Call before writing a result, without the store mutex. Thread-safe.
  void note(const rocksdb::Slice& result) noexcept {
    const auto bytes = static_cast<int64_t>(result.size());
    const int64_t remaining_bytes = bytes_to_sample_.fetch_sub(bytes, std::memory_order_acquire);
    if (0 < remaining_bytes && remaining_bytes <= bytes) sample(result);
  }

 private:
  static constexpr int64_t kIntervalBytes = 512 << 10;  // between samples, on average
  static constexpr int64_t kSlowdown = 8;               // of the sampling, while results shrink
  static constexpr uint64_t kFirstRun = 6;
  static constexpr size_t kMaxSampleBytes = 128 << 10;  // a larger result would delay the writer; it counts as text
  static constexpr uint64_t kNegligibleGainPercent = 2;

  // Only the thread that has exhausted `bytes_to_sample_` runs this, until it stores the next value.
  [[gnu::cold, gnu::noinline]] void sample(const rocksdb::Slice& result) noexcept {
    if (memory_ == nullptr) prepare();
    const bool is_useful = shrinks(result) || (++run_ == required_run_ && have_stored_results_shrunk());
    if (is_useful) {
      // The next run must outlast the memtables, which may now hold text. Doubling it keeps changes rare in a mixture.
      const uint64_t unflushed_samples = kMemtablesPerFamily * options_.write_buffer_size / kIntervalBytes;
      required_run_ = std::max(required_run_, unflushed_samples) * (is_on_ ? 1 : 2);
      run_ = 0;
    }
    if (is_on_ != (run_ < required_run_)) set(!is_on_);
    // A fixed interval could always hit the same member of a repeating sequence of results.
    const int64_t interval_bytes = kIntervalBytes / 2 + static_cast<int64_t>(random_() % kIntervalBytes);
    bytes_to_sample_.store(interval_bytes * (is_useful ? kSlowdown : 1), std::memory_order_release);
  }

  void prepare() noexcept {
    memory_.reset(rocksdb::NewMemEnv(db_->GetEnv()));
    options_ = rocksdb::Options(rocksdb::DBOptions(), db_->GetOptions(family_));
    options_.env = memory_.get();
  }

  // Asks RocksDB itself, because the answer depends on its release. A separately stored result fills a block, which the
  // second row ends.
  bool shrinks(const rocksdb::Slice& result) const noexcept {
    if (result.size() > kMaxSampleBytes) return true;
    rocksdb::SstFileWriter file({}, options_);
    const bool is_written = file.Open("/sample").ok() && file.Put("1", result).ok() && file.Put("2", "").ok();
    return !is_written || file.FileSize() < result.size();
  }

  bool have_stored_results_shrunk() const noexcept {
    rocksdb::TablePropertiesCollection files;
    if (!db_->GetPropertiesOfAllTables(family_, &files).ok()) return true;
    uint64_t raw_bytes = 0, stored_bytes = 0;
    for (const auto& [name, file] : files) {
      raw_bytes += file->raw_key_size + file->raw_value_size;
      stored_bytes += file->data_size;
    }
    return 100 * stored_bytes < (100 - kNegligibleGainPercent) * raw_bytes;
  }

  // A call that fails may still have taken effect. If it has not, the next sample tries again.
  void set(bool is_on) noexcept {
    (void)db_->SetOptions(family_, {{"compression", is_on ? "kLZ4Compression" : "kNoCompression"}});
    is_on_ = db_->GetOptions(family_).compression != rocksdb::kNoCompression;
  }

  rocksdb::DB* const db_;
  rocksdb::ColumnFamilyHandle* const family_;
  std::atomic<int64_t> bytes_to_sample_{kIntervalBytes};

  std::unique_ptr<rocksdb::Env> memory_;  // holds the file of the last sample
  rocksdb::Options options_;              // those of the column family when it was opened
  std::minstd_rand random_;
  uint64_t run_ = 0;  // consecutive samples that have not shrunk
  uint64_t required_run_ = kFirstRun;
  bool is_on_ = true;
};

}  // namespace telha
