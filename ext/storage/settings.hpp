// The settings of a store.
#pragma once

#include <atomic>
#include <cstdint>
#include <forward_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace telha {

// Strongest first. The values are indexes into telha_queue.config.DURABILITIES.
enum class Durability : int { kSync = 0, kGroup = 1, kOs = 2 };

// The settings that can change while the store is open.
struct JobSettings {
  bool is_fair = false;
  int64_t max_attempts = 5;
  int64_t max_crashes = 0;
  int64_t lease_grace_us = 0;
  int64_t backoff_base_secs = 10;
  int64_t backoff_factor = 4;
  int64_t backoff_cap_secs = 3600;
  int64_t archive_after_us = 0;          // 0: never
  int64_t purge_after_us = 0;            // 0: never
  int64_t purge_completed_after_us = 0;  // 0: like other jobs; otherwise at most a purge_after_us that is set
  int64_t idempotency_us = 0;            // 0: for as long as the job is stored

  void add_kind_base(const char* kind, size_t size, int64_t base_secs) noexcept {
    kind_bases_.emplace_back(std::string(kind, size), base_secs);
  }

  // Returns the backoff base configured for exactly this kind, or -1 if there is none.
  int64_t kind_base_secs(const char* kind, size_t size) const noexcept {
    for (const auto& [name, base_secs] : kind_bases_) {
      if (std::string_view(kind, size) == name) return base_secs;
    }
    return -1;
  }

 private:
  std::vector<std::pair<std::string, int64_t>> kind_bases_;
};

// Holds the current JobSettings. Readers take no lock, so replaced values are kept until the store is destroyed.
class CurrentJobSettings {
 public:
  const JobSettings* get() const noexcept { return current_.load(std::memory_order_acquire); }

  // Calls must not overlap.
  void set(const JobSettings& settings) noexcept {
    current_.store(&all_.emplace_front(settings), std::memory_order_release);
  }

 private:
  std::forward_list<JobSettings> all_{JobSettings{}};
  std::atomic<const JobSettings*> current_{&all_.front()};
};

// The settings that are fixed when the store is opened.
struct Settings {
  std::string path;
  Durability durability = Durability::kSync;
  int64_t group_sync_ms = 50;
  uint64_t memtable_bytes = 64 << 20;
  uint64_t block_cache_bytes = 32 << 20;
  uint64_t window_jobs = 4096;
  bool uses_stock_wal = false;  // for bench/baseline.cc: RocksDB's own WAL file instead of a WalFile

  void set_path(const char* data, size_t size) noexcept { path.assign(data, size); }
};

}  // namespace telha
