// The column families of a store and the RocksDB options of each.
#pragma once

#include <rocksdb/cache.h>
#include <rocksdb/convenience.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/options.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/table.h>

#include <algorithm>
#include <array>
#include <memory>

#include "storage/settings.hpp"
#include "storage/tombstone_range.hpp"

namespace telha {

enum class ColumnFamily : size_t {
  kMeta = 0,
  kJobs,
  kIds,
  kIdempotency,
  kPayloads,
  kResults,
  kExpiries,
  kData,
  kUnique,
  kLinks,
  kArchive,
  kChanges,
  kCount
};

inline constexpr size_t kColumnFamilies = static_cast<size_t>(ColumnFamily::kCount);
inline constexpr std::array<const char*, kColumnFamilies> kColumnFamilyNames = {
    "default",  "jobs", "ids",    "idempotency", "payloads", "results",
    "expiries", "data", "unique", "links",       "archive",  "changes"};
// The newest SST format that every supported RocksDB reads. RocksDB's default rises with its releases.
inline constexpr uint32_t kSstFormatVersion = 5;
inline constexpr size_t kArchiveBlockBytes = 32 << 10;  // large blocks compress similar records better
inline constexpr size_t kJobsBlockBytes = 16 << 10;     // `jobs` is mostly scanned, and each block has a fixed cost
// At this speed, LZ4 gives up on data that barely shrinks, such as vectors, and RocksDB stores it as it is. Text takes
// 7% more space and no less time, so payloads keep the default. RocksDB 7.8 ignores the setting.
inline constexpr int kResultAcceleration = 2;
// The WAL limit can switch a memtable while its predecessor is being flushed. With two, writes would stop until then.
inline constexpr int kMemtablesPerFamily = 3;
// Key prefix of a priority band: scope, state, priority. Rows within a band are inserted in key order.
inline constexpr size_t kBandBytes = 34;

// Memtables are sized by write volume. `jobs` gets three writes for each write to `ids`, `idempotency`, `payloads` or
// `results`. Metadata gets a small receipt per call from another process. Few jobs have rows in the other column
// families. Each full memtable starts a new WAL, and writers wait for the fsync of the old one.
inline uint64_t memtable_bytes(ColumnFamily family, const Settings& settings) noexcept {
  constexpr uint64_t kMinBytes = 64 << 10;
  switch (family) {
    case ColumnFamily::kJobs: return settings.memtable_bytes;
    case ColumnFamily::kMeta:
    case ColumnFamily::kExpiries:
    case ColumnFamily::kData:
    case ColumnFamily::kUnique:
    case ColumnFamily::kLinks:
    case ColumnFamily::kArchive:
    case ColumnFamily::kChanges: return std::max(settings.memtable_bytes / 16, kMinBytes);
    default: return std::max(settings.memtable_bytes / 4, kMinBytes);
  }
}

// Picks a codec that the linked RocksDB supports. The archive is rarely read, so it trades speed for size.
inline rocksdb::CompressionType compression(ColumnFamily family) noexcept {
  const auto supported = rocksdb::GetSupportedCompressions();
  const auto is_supported = [&](rocksdb::CompressionType codec) {
    return std::find(supported.begin(), supported.end(), codec) != supported.end();
  };
  if (family == ColumnFamily::kArchive && is_supported(rocksdb::kZSTD)) return rocksdb::kZSTD;
  return is_supported(rocksdb::kLZ4Compression) ? rocksdb::kLZ4Compression : rocksdb::kNoCompression;
}

// For `jobs` and `ids`, where new rows arrive at one end of the key range and tombstones at the other. Each L0 file
// then spans all of it, and each L0 compaction rewrites the whole base level. A small base level, compacted less often,
// cuts the CPU time of compaction to a third. Files grow with the level, because each one needs a descriptor.
inline void limit_base_level(uint64_t bytes, rocksdb::ColumnFamilyOptions* options) noexcept {
  options->max_bytes_for_level_base = bytes;
  options->target_file_size_base = bytes / 4;
  options->target_file_size_multiplier = 3;
  options->level0_file_num_compaction_trigger = 8;
}

// When a snapshot is released, RocksDB rewrites every file of the last level that no compaction has written, although
// most have nothing to drop. A template, because RocksDB 7.8 cannot turn that off.
void keep_moved_files(auto* options) noexcept {
  if constexpr (requires { options->bottommost_file_compaction_delay; }) {
    options->bottommost_file_compaction_delay = UINT32_MAX;
  }
}

inline rocksdb::ColumnFamilyOptions family_options(ColumnFamily family, const Settings& settings,
                                                   const std::shared_ptr<rocksdb::Cache>& cache) noexcept {
  rocksdb::BlockBasedTableOptions table;
  table.format_version = kSstFormatVersion;
  table.block_cache = cache;
  // Index and filter blocks live in the block cache to bound memory. They are partitioned because a whole index is
  // larger than a cache shard and would never stay cached, which made each SST lookup take 150 us instead of 1 us.
  table.cache_index_and_filter_blocks = true;
  table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  table.partition_filters = true;
  // Bloom filters help point lookups that may miss. `jobs` is only scanned, or read by a key known to exist.
  if (family == ColumnFamily::kIds || family == ColumnFamily::kIdempotency || family == ColumnFamily::kArchive) {
    table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));
  }
  if (family == ColumnFamily::kArchive) table.block_size = kArchiveBlockBytes;
  if (family == ColumnFamily::kJobs) table.block_size = kJobsBlockBytes;
  rocksdb::ColumnFamilyOptions options;
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  options.write_buffer_size = memtable_bytes(family, settings);
  options.max_write_buffer_number = kMemtablesPerFamily;
  options.compression = compression(family);
  options.level_compaction_dynamic_level_bytes = true;
  options.table_properties_collector_factories = {std::make_shared<TombstoneRange::Factory>()};
  keep_moved_files(&options);
  if (family == ColumnFamily::kPayloads || family == ColumnFamily::kResults) {
    options.max_bytes_for_level_base = 64 << 20;  // under retention, each L0 compaction rewrites the base level
  }
  if (family == ColumnFamily::kResults) options.compression_opts.level = -kResultAcceleration;
  if (family == ColumnFamily::kIds) limit_base_level(16 << 20, &options);
  if (family == ColumnFamily::kJobs) {
    limit_base_level(32 << 20, &options);
    options.memtable_insert_with_hint_prefix_extractor.reset(rocksdb::NewFixedPrefixTransform(kBandBytes));
  }
  return options;
}

}  // namespace telha
