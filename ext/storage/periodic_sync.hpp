// Durability mode `group`: a background thread fsyncs the WAL every group_sync_ms. The same thread fsyncs the sync
// mark about once a second, in mode `sync` too.
#pragma once

#include <rocksdb/db.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <exception>
#include <mutex>
#include <thread>

#include "storage/database.hpp"
#include "storage/settings.hpp"
#include "storage/thread_check.hpp"
#include "storage/write_failure.hpp"

namespace telha {

class SyncThread {
 public:
  SyncThread(const Settings* settings, Database* database, WriteFailure* failure) noexcept
      : settings_(settings), database_(database), failure_(failure) {}

  rocksdb::Status start() noexcept {
    is_stopping_ = false;
    try {
      if (settings_->durability != Durability::kOs) thread_ = std::thread([this] { run(); });
    } catch (const std::exception& error) {
      return thread_error(error);
    }
    return rocksdb::Status::OK();
  }

  void stop() noexcept {
    {
      std::lock_guard lock(mutex_);
      is_stopping_ = true;
    }
    stop_cv_.notify_all();
    if (thread_.joinable()) thread_.join();
  }

  // Call after each write in mode `group`, so that the next tick fsyncs the WAL.
  void set_dirty() noexcept { is_dirty_.store(true, std::memory_order_release); }

  // Makes all completed writes durable. On success, raises `synced_sequence` to the newest sequence number covered,
  // which must be read before the fsync starts. An error is also recorded as the store's write failure.
  rocksdb::Status sync(uint64_t* synced_sequence) noexcept {
    const uint64_t sequence = database_->newest_sequence();
    const rocksdb::Status status = database_->sync();
    if (status.ok()) {
      *synced_sequence = std::max(*synced_sequence, sequence);
    } else {
      failure_->set_if_first(status);
    }
    return status;
  }

 private:
  static constexpr std::chrono::milliseconds kMarkInterval{1000};  // minimum time between periodic sync mark fsyncs

  void run() noexcept {
    const bool is_group_mode = settings_->durability == Durability::kGroup;
    const auto interval = is_group_mode ? std::chrono::milliseconds(settings_->group_sync_ms) : kMarkInterval;
    auto marked_at = std::chrono::steady_clock::now();
    uint64_t synced_sequence = 0;
    std::unique_lock lock(mutex_);
    while (!stop_cv_.wait_for(lock, interval, [this] { return is_stopping_; })) {
      if (is_group_mode) sync_if_dirty(&synced_sequence);  // even after a failed write, to persist earlier ones
      if (failure_->is_set()) continue;
      const auto now = std::chrono::steady_clock::now();
      if (now - marked_at < kMarkInterval) continue;
      marked_at = now;
      (void)database_->mark(synced_sequence);  // on failure the previous mark is still valid
    }
    if (is_group_mode) sync_if_dirty(&synced_sequence);
  }

  void sync_if_dirty(uint64_t* synced_sequence) noexcept {
    if (!is_dirty_.exchange(false) || !sync(synced_sequence).ok()) return;
    (void)database_->mark(*synced_sequence, MarkTarget::kPageCache);
  }

  const Settings* settings_;
  Database* database_;
  WriteFailure* failure_;
  std::thread thread_;
  std::mutex mutex_;
  std::condition_variable stop_cv_;
  std::atomic<bool> is_dirty_{false};
  bool is_stopping_ = false;
};

}  // namespace telha
