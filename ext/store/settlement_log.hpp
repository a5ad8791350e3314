// The settlement log: the dependencies of a blocked job that have completed since its record was last written.
//
// A record grows with its dependencies, so rewriting it for each one would write a quadratic number of bytes. The log
// is stored in chunks, as the values of the job's own link rows; docs/internals/format.md specifies the bytes. A chunk
// is addressed by the state of the record that it continues. Rewriting the record therefore empties the log without
// deleting anything, and a reader that holds an older record needs neither a lock nor a snapshot.
#pragma once

#include <rocksdb/db.h>

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <vector>

#include "record/record.hpp"
#include "store/store.hpp"

namespace telha {

constexpr size_t kLinkBytes = 1 + 2 * kJobIdBytes;

inline void encode_link(char* out, const char* dependency, const char* dependent) noexcept {
  *out = kLinkPrefix;
  std::memcpy(out + 1, dependency, kJobIdBytes);
  std::memcpy(out + 1 + kJobIdBytes, dependent, kJobIdBytes);
}

class SettlementLog {
 public:
  // Reads the log that continues `row`, a record as stored. A null snapshot reads the latest state. The log ends before
  // the first chunk that does not fit the record.
  [[gnu::cold, gnu::noinline]] Status load(Store* store, const Row& row, const rocksdb::Snapshot* snapshot) noexcept {
    *this = SettlementLog();
    row_ = row;
    const char* reason = nullptr;
    if (record::decode(row.value().data, row.value().size, &job_, &reason) != record::kOk) return {};
    if (!index_blockers()) return {};
    rocksdb::ReadOptions options;
    options.snapshot = snapshot;
    for (size_t start = 0; start == size() && has_room(); start += kChunkEntries) {
      rocksdb::PinnableSlice chunk;
      const auto key = chunk_key(start);
      rocksdb::Status status = store->database.db()->Get(options, store->database.family(ColumnFamily::kLinks),
                                                         {key.data(), key.size()}, &chunk);
      if (status.IsNotFound()) break;
      if (!status.ok()) return Status::from_read(std::move(status));
      if (!read_chunk({chunk.data(), chunk.size()})) truncate(start);
    }
    return {};
  }

  const Row& row() const noexcept { return row_; }
  const record::RecordView* job() const noexcept { return &job_; }
  size_t size() const noexcept { return entries_.size(); }
  const char* id_at(size_t i) const noexcept { return dependency(entries_[i].index); }
  int64_t time_at(size_t i) const noexcept { return static_cast<int64_t>(entries_[i].at_us); }

  bool contains(const char* id) const noexcept {
    return std::any_of(entries_.begin(), entries_.end(), [&](const Entry& entry) { return is_at(entry.index, id); });
  }

  // Stages an entry, and its change for the feed. Requires the job's lock. Returns false, staging nothing, if `id` does
  // not block the job or the record must be rewritten instead.
  [[gnu::cold, gnu::noinline]] bool append(Store* store, const char* id, int64_t now_us,
                                           rocksdb::WriteBatch* batch) noexcept {
    Entry entry{0, static_cast<uint64_t>(now_us)};
    while (entry.index < is_blocking_.size() && !is_at(entry.index, id)) ++entry.index;
    const size_t start = size() - size() % kChunkEntries;
    if (!add(entry)) return false;
    char chunk[msgpack::kMaxHeaderBytes * (1 + 2 * kChunkEntries)];
    msgpack::Writer out(chunk);
    out.uint(events_before(start));
    for (size_t i = start; i < size(); ++i) {
      out.uint(entries_[i].index);
      out.uint(entries_[i].at_us);
    }
    const auto key = chunk_key(start);
    (void)batch->Put(store->database.family(ColumnFamily::kLinks), {key.data(), key.size()},
                     {chunk, static_cast<size_t>(out.at() - chunk)});
    ChangeFeed::stage_change(batch, entry.at_us, row_.key(), job_.kind, text("settled"));
    return true;
  }

  // Appends the ids of the dependencies that still block the job. Requires a log that is not empty.
  void remaining_ids(std::string* out) const noexcept {
    for (size_t i = 0; i < is_blocking_.size(); ++i) {
      if (is_blocking_[i]) out->append(dependency(i), kJobIdBytes);
    }
  }

 private:
  // These are part of the on-disk format.
  static constexpr size_t kMinDependencies = 17;  // a smaller record is about as cheap to rewrite
  static constexpr size_t kChunkEntries = 32;     // bounds the bytes written per entry
  static constexpr size_t kMaxEntries = 256;      // bounds the rows read per lookup

  struct Entry {
    uint64_t index;  // in depends_on
    uint64_t at_us;
  };

  const char* dependency(size_t index) const noexcept { return job_.depends_on.data + index * kJobIdBytes; }
  bool is_at(size_t index, const char* id) const noexcept { return JobId(dependency(index)) == JobId(id); }
  uint64_t events_before(size_t start) const noexcept { return job_.events_dropped + job_.events_count + start; }

  // The last blocker is never logged, so a scan can tell from the record alone whether the job is blocked.
  bool has_room() const noexcept { return size() < kMaxEntries && size() + 1 < blockers_; }

  // Matches waits_for against depends_on, of which it is a subsequence. Returns false if the job cannot have a log.
  bool index_blockers() noexcept {
    const size_t dependencies = job_.depends_on.size / kJobIdBytes;
    const size_t blockers = job_.waits_for.size / kJobIdBytes;
    if (dependencies < kMinDependencies) return false;
    is_blocking_.resize(dependencies);
    size_t matched = 0;
    for (size_t i = 0; i < dependencies && matched < blockers; ++i) {
      is_blocking_[i] = is_at(i, job_.waits_for.data + matched * kJobIdBytes);
      matched += is_blocking_[i];
    }
    if (matched == blockers) blockers_ = blockers;
    return blockers_ > 0;
  }

  // The link row that holds the chunk whose first entry is `start`.
  std::array<char, kLinkBytes> chunk_key(size_t start) const noexcept {
    std::array<char, kLinkBytes> key;
    encode_link(key.data(), dependency(is_blocking_.size() - blockers_ + start), row_.job_id());
    return key;
  }

  bool read_chunk(const Bytes& chunk) noexcept {
    msgpack::Reader in(chunk);
    uint64_t events = 0;
    if (!in.uint(&events, UINT64_MAX) || events != events_before(size())) return false;
    for (size_t i = 0; i < kChunkEntries && in.left() > 0; ++i) {
      Entry entry{};
      if (!in.uint(&entry.index, UINT64_MAX) || !in.uint(&entry.at_us, record::kMaxTime) || !add(entry)) return false;
    }
    return in.left() == 0;
  }

  bool add(const Entry& entry) noexcept {
    if (!has_room() || entry.index >= is_blocking_.size() || !is_blocking_[entry.index]) return false;
    is_blocking_[entry.index] = false;
    entries_.push_back(entry);
    return true;
  }

  void truncate(size_t count) noexcept {
    for (; size() > count; entries_.pop_back()) is_blocking_[entries_.back().index] = true;
  }

  Row row_;
  record::RecordView job_;            // points into row_
  size_t blockers_ = 0;               // in the stored record; 0 if the job cannot have a log
  std::vector<uint8_t> is_blocking_;  // per dependency, after the entries
  std::vector<Entry> entries_;
};

// The logs that one write batch has read or appended to, by job id.
class SettlementLogs {
 public:
  // The log has a null row until it is loaded.
  SettlementLog* of(const char* job_id) noexcept {
    const JobId id(job_id);
    return &logs_[{id.words[0], id.words[1]}];
  }

 private:
  std::map<std::pair<uint64_t, uint64_t>, SettlementLog> logs_;
};

}  // namespace telha
