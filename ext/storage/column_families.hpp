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
inline constexpr size_t kArchiveBlockBytes = 32 << 10;  // so that much that is alike is compressed together
inline constexpr size_t kBandBytes = 34;  // scope, state, priority: rows of one band are inserted in key order

// The jobs family takes three writes for one of the others, and the meta family next to none. The last seven have
// rows of few jobs.
inline uint64_t memtable_bytes(ColumnFamily family, const Settings& settings) noexcept {
  constexpr uint64_t kMinBytes = 64 << 10;
  switch (family) {
    case ColumnFamily::kJobs: return settings.memtable_bytes;
    case ColumnFamily::kMeta: return kMinBytes;
    case ColumnFamily::kResults:
    case ColumnFamily::kExpiries:
    case ColumnFamily::kData:
    case ColumnFamily::kUnique:
    case ColumnFamily::kLinks:
    case ColumnFamily::kArchive:
    case ColumnFamily::kChanges: return std::max(settings.memtable_bytes / 16, kMinBytes);
    default: return std::max(settings.memtable_bytes / 4, kMinBytes);
  }
}

// What the library has: the archive is read seldom, so it may take longer and get smaller.
inline rocksdb::CompressionType compression(ColumnFamily family) noexcept {
  const auto supported = rocksdb::GetSupportedCompressions();
  const auto has = [&](rocksdb::CompressionType kind) {
    return std::find(supported.begin(), supported.end(), kind) != supported.end();
  };
  if (family == ColumnFamily::kArchive && has(rocksdb::kZSTD)) return rocksdb::kZSTD;
  return has(rocksdb::kLZ4Compression) ? rocksdb::kLZ4Compression : rocksdb::kNoCompression;
}

inline rocksdb::ColumnFamilyOptions family_options(ColumnFamily family, const Settings& settings,
                                                   const std::shared_ptr<rocksdb::Cache>& cache) noexcept {
  rocksdb::BlockBasedTableOptions table;
  table.block_cache = cache;
  // In the cache, so that memory has a bound, and in parts: the whole index of a file is larger than a shard of the
  // cache, is then never kept, and reading it made each look-up in a file cost 150 us instead of 1.
  table.cache_index_and_filter_blocks = true;
  table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  table.partition_filters = true;
  // Look-ups of these are by whole key; the jobs family is scanned, and looked up where the row is known to be.
  if (family == ColumnFamily::kIds || family == ColumnFamily::kIdempotency || family == ColumnFamily::kArchive) {
    table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));
  }
  if (family == ColumnFamily::kArchive) table.block_size = kArchiveBlockBytes;
  rocksdb::ColumnFamilyOptions options;
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  options.write_buffer_size = memtable_bytes(family, settings);
  options.compression = compression(family);
  options.level_compaction_dynamic_level_bytes = true;
  if (family == ColumnFamily::kJobs) {
    options.memtable_insert_with_hint_prefix_extractor.reset(rocksdb::NewFixedPrefixTransform(kBandBytes));
  }
  return options;
}

}  // namespace telha
