// The SST files of one column family at one moment, and what a compaction of a key range would gain and cost.
#pragma once

#include <rocksdb/db.h>

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "storage/tombstone_range.hpp"

namespace telha {

// Reads only metadata, which is in memory.
class SstLayout {
 public:
  struct Totals {
    uint64_t bytes = 0, values = 0, tombstones = 0;
    bool is_being_compacted = false;

    void add(const Totals& other) noexcept {
      bytes += other.bytes;
      values += other.values;
      tombstones += other.tombstones;
      is_being_compacted = is_being_compacted || other.is_being_compacted;
    }
  };

  SstLayout(rocksdb::DB* db, rocksdb::ColumnFamilyHandle* family) noexcept {
    rocksdb::ColumnFamilyMetaData metadata;
    db->GetColumnFamilyMetaData(family, &metadata);
    rocksdb::TablePropertiesCollection properties;
    (void)db->GetPropertiesOfAllTables(family, &properties);
    for (const rocksdb::LevelMetaData& level : metadata.levels) {
      std::vector<File>& files = levels_.emplace_back();
      for (const rocksdb::SstFileMetaData& file : level.files) {
        const KeyRange keys{file.smallestkey, file.largestkey};
        const Totals rows{file.size, file.num_entries - file.num_deletions, file.num_deletions, file.being_compacted};
        files.push_back({keys, rows});
        totals.add(rows);
        if (rows.tombstones == 0) continue;
        const auto found = properties.find(file.directory + '/' + file.relative_filename);
        const auto recorded = found == properties.end() ? std::nullopt : TombstoneRange::of(*found->second);
        tombstone_ranges_.push_back(recorded.value_or(keys));
      }
    }
  }

  Totals totals;

  // Returns one range for each file that has tombstones, starting with those whose compaction keeps the fewest rows.
  std::vector<KeyRange> tombstone_ranges() const noexcept {
    std::multimap<uint64_t, KeyRange> by_kept_rows;
    for (const KeyRange& range : tombstone_ranges_) {
      const Totals inputs = inputs_of(aligned(range));
      by_kept_rows.emplace(inputs.values - std::min(inputs.values, inputs.tombstones), range);
    }
    std::vector<KeyRange> ranges;
    for (const auto& [kept_rows, range] : by_kept_rows) ranges.push_back(range);
    return ranges;
  }

  // Widens a range to whole files of the deepest level that it overlaps. RocksDB 7.8 would leave out a file that has no
  // key in the range, and then keep the tombstones because of that file.
  KeyRange aligned(const KeyRange& range) const noexcept {
    for (auto level = levels_.rbegin(); level != levels_.rend(); ++level) {
      if (const auto span = span_of(*level, range)) return *span;
    }
    return range;
  }

  // Estimates the files that a compaction of the range reads. The files of each level that overlap the range are merged
  // with all that they overlap in the next. In level 0, they also bring along all that they overlap there.
  Totals inputs_of(const KeyRange& range) const noexcept {
    Totals inputs;
    KeyRange merged = range;
    while (const auto span = span_of(levels_.front(), merged)) {
      if (std::exchange(merged, *span) == *span) break;
    }
    for (const std::vector<File>& level : levels_) {
      for (const File& file : level) {
        if (file.keys.overlaps(merged)) inputs.add(file.rows);
      }
      if (&level != &levels_.front() && span_of(level, merged)) merged = span_of(level, range).value_or(range);
    }
    return inputs;
  }

 private:
  struct File {
    KeyRange keys;
    Totals rows;
  };

  // Returns the range extended by the files that overlap it, or nullopt if none does.
  static std::optional<KeyRange> span_of(const std::vector<File>& files, const KeyRange& range) noexcept {
    std::optional<KeyRange> span;
    for (const File& file : files) {
      if (!file.keys.overlaps(range)) continue;
      if (!span) span = range;
      span->extend(file.keys);
    }
    return span;
  }

  std::vector<std::vector<File>> levels_;
  std::vector<KeyRange> tombstone_ranges_;
};

}  // namespace telha
