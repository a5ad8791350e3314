// The SST files of one column family at one moment, and what a compaction of a key range would gain and cost.
#pragma once

#include <rocksdb/db.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "storage/tombstone_range.hpp"

namespace telha {

// Reads only metadata, which is in memory, and the index blocks at the ends of range tombstones.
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
    std::vector<KeyRange> deleted_ranges;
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
        if (found == properties.end() || found->second->num_range_deletions == 0) continue;
        std::vector<KeyRange> ranges = TombstoneRange::deleted_ranges_of(*found->second);
        if (ranges.empty()) ranges.push_back(keys);  // of an earlier release; one compaction removes them
        deleted_ranges.insert(deleted_ranges.end(), ranges.begin(), ranges.end());
      }
    }
    for (const KeyRange& range : disjoint(std::move(deleted_ranges))) add_deleted_range(db, family, range);
  }

  Totals totals;

  // Returns one range for each file that has tombstones and for each deleted range, starting with those whose
  // compaction keeps the fewest rows.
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

  // Merges the ranges that overlap.
  static std::vector<KeyRange> disjoint(std::vector<KeyRange> ranges) noexcept {
    std::ranges::sort(ranges, {}, &KeyRange::first);
    std::vector<KeyRange> merged;
    for (const KeyRange& range : ranges) {
      if (merged.empty() || !merged.back().overlaps(range)) merged.push_back(range);
      merged.back().extend(range);
    }
    return merged;
  }

  // RocksDB counts a range tombstone as one. This counts one for each value that it deletes, estimated from the share
  // of the overlapping files' bytes that lies in the range. No row is ever written to a range after its deletion.
  void add_deleted_range(rocksdb::DB* db, rocksdb::ColumnFamilyHandle* family, const KeyRange& range) noexcept {
    tombstone_ranges_.push_back(range);
    std::vector<Totals*> overlapping;
    uint64_t file_bytes = 0, deleted_bytes = 0;
    for (std::vector<File>& level : levels_) {
      for (File& file : level) {
        if (!file.keys.overlaps(range)) continue;
        overlapping.push_back(&file.rows);
        file_bytes += file.rows.bytes;
      }
    }
    const rocksdb::Range keys(range.first, range.last);
    (void)db->GetApproximateSizes(rocksdb::SizeApproximationOptions(), family, &keys, 1, &deleted_bytes);
    for (Totals* rows : overlapping) {
      const double share = static_cast<double>(deleted_bytes) / static_cast<double>(file_bytes);
      rows->tombstones += static_cast<uint64_t>(std::llround(share * static_cast<double>(rows->values)));
    }
  }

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
