// Records in each SST file which keys its tombstones span. The file's own key range does not show that: a flush puts
// the tombstones of the oldest jobs and the rows of the newest into one file. A range tombstone is recorded by itself.
#pragma once

#include <rocksdb/table_properties.h>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace telha {

// Includes both ends.
struct KeyRange {
  std::string first, last;

  bool overlaps(const KeyRange& other) const noexcept { return first <= other.last && other.first <= last; }
  void extend(const KeyRange& other) noexcept {
    first = std::min(first, other.first);
    last = std::max(last, other.last);
  }
  bool operator==(const KeyRange&) const = default;
};

class TombstoneRange final : public rocksdb::TablePropertiesCollector {
 public:
  struct Factory final : rocksdb::TablePropertiesCollectorFactory {
    const char* Name() const override { return kName; }
    TablePropertiesCollector* CreateTablePropertiesCollector(Context) override { return new TombstoneRange(); }
  };

  // Returns nullopt if the file has no point tombstones, or was written by release 0.4.0 or earlier.
  static std::optional<KeyRange> of(const rocksdb::TableProperties& file) noexcept {
    const auto& properties = file.user_collected_properties;
    if (!properties.contains(kFirst) || !properties.contains(kLast)) return std::nullopt;
    return KeyRange{properties.at(kFirst), properties.at(kLast)};
  }

  // Returns the bounds of the file's range tombstones. Release 0.5.0 and earlier did not record them.
  static std::vector<KeyRange> deleted_ranges_of(const rocksdb::TableProperties& file) noexcept {
    std::vector<KeyRange> ranges;
    for (const auto& [name, end] : file.user_collected_properties) {
      if (name.starts_with(kRangePrefix)) ranges.push_back({name.substr(kRangePrefix.size()), end});
    }
    return ranges;
  }

  const char* Name() const override { return kName; }

  rocksdb::Status AddUserKey(const rocksdb::Slice& key, const rocksdb::Slice& value, rocksdb::EntryType type,
                             rocksdb::SequenceNumber, uint64_t) override {
    if (type == rocksdb::kEntryRangeDeletion) {
      std::string& end = range_ends_[std::string(kRangePrefix).append(key.data(), key.size())];
      end = std::max(end, value.ToString());
    }
    if (type != rocksdb::kEntryDelete) return rocksdb::Status::OK();
    if (!range_) range_ = KeyRange{key.ToString(), {}};
    range_->last.assign(key.data(), key.size());
    return rocksdb::Status::OK();
  }

  rocksdb::Status Finish(rocksdb::UserCollectedProperties* properties) override {
    if (range_) properties->insert({{kFirst, range_->first}, {kLast, range_->last}});
    properties->insert(range_ends_.begin(), range_ends_.end());
    return rocksdb::Status::OK();
  }

  rocksdb::UserCollectedProperties GetReadableProperties() const override { return {}; }

 private:
  static constexpr const char* kName = "TelhaTombstoneRange";
  static constexpr const char* kFirst = "telha.tombstones.first";
  static constexpr const char* kLast = "telha.tombstones.last";
  static constexpr std::string_view kRangePrefix = "telha.tombstones.range.";  // followed by the first key

  std::optional<KeyRange> range_;
  rocksdb::UserCollectedProperties range_ends_;
};

}  // namespace telha
