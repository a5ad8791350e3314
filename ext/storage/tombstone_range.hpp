// Records in each SST file which keys its tombstones span. The file's own key range does not show that: a flush puts
// the tombstones of the oldest jobs and the rows of the newest into one file.
#pragma once

#include <rocksdb/table_properties.h>

#include <algorithm>
#include <optional>
#include <string>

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

  // Returns nullopt if the file has no tombstones, or was written by release 0.4.0 or earlier.
  static std::optional<KeyRange> of(const rocksdb::TableProperties& file) noexcept {
    const auto& properties = file.user_collected_properties;
    if (!properties.contains(kFirst) || !properties.contains(kLast)) return std::nullopt;
    return KeyRange{properties.at(kFirst), properties.at(kLast)};
  }

  const char* Name() const override { return kName; }

  rocksdb::Status AddUserKey(const rocksdb::Slice& key, const rocksdb::Slice&, rocksdb::EntryType type,
                             rocksdb::SequenceNumber, uint64_t) override {
    if (type != rocksdb::kEntryDelete) return rocksdb::Status::OK();
    if (!range_) range_ = KeyRange{key.ToString(), {}};
    range_->last.assign(key.data(), key.size());
    return rocksdb::Status::OK();
  }

  rocksdb::Status Finish(rocksdb::UserCollectedProperties* properties) override {
    if (range_) properties->insert({{kFirst, range_->first}, {kLast, range_->last}});
    return rocksdb::Status::OK();
  }

  rocksdb::UserCollectedProperties GetReadableProperties() const override { return {}; }

 private:
  static constexpr const char* kName = "TelhaTombstoneRange";
  static constexpr const char* kFirst = "telha.tombstones.first";
  static constexpr const char* kLast = "telha.tombstones.last";

  std::optional<KeyRange> range_;
};

}  // namespace telha
