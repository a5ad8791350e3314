// The sync thread. In mode `group`, it fsyncs the WAL every group_sync_ms. In mode `sync`, it fsyncs deferred writes
// when an event loop requests it. In both, it fsyncs the sync mark about once a second.
#pragma once

#include <rocksdb/db.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <exception>
#include <mutex>
#include <thread>
#include <utility>

#include "storage/database.hpp"
#include "storage/group_commit.hpp"
#include "storage/settings.hpp"
#include "storage/thread_check.hpp"
#include "storage/write_failure.hpp"

namespace telha {

class SyncThread {
 public:
  SyncThread(const Settings* settings, Database* database, GroupCommit* group_commit, WriteFailure* failure) noexcept
      : settings_(settings), database_(database), group_commit_(group_commit), failure_(failure) {}

  rocksdb::Status start() noexcept {
    std::lock_guard lock(mutex_);
    try {
      if (settings_->durability != Durability::kOs) thread_ = std::thread([this] { run(); });
    } catch (const std::exception& error) {
      return thread_error(error);
    }
    is_running_ = thread_.joinable();
    return rocksdb::Status::OK();
  }

  void stop() noexcept {
    {
      std::lock_guard lock(mutex_);
      is_running_ = false;
    }
    wakeup_.notify_all();
    if (thread_.joinable()) thread_.join();
  }

  // Starts an fsync of the deferred writes, and writes a byte to the pipe `event` when it has ended, whatever its
  // result. The caller must keep `event` open until then. If the thread is stopped or has another request, signals it
  // at once.
  void request_sync(int event) noexcept {
    std::unique_lock lock(mutex_);
    if (!is_running_ || event_ >= 0) return signal(event);
    event_ = event;
    lock.unlock();
    wakeup_.notify_one();
  }

  // Call after each write in mode `group`, so that the next tick fsyncs the WAL.
  void set_dirty() noexcept { is_dirty_.store(true, std::memory_order_release); }

  // Makes all completed writes durable. On success, raises `synced_sequence` to the newest sequence number covered.
  // An error is also recorded as the store's write failure.
  rocksdb::Status sync(uint64_t* synced_sequence) noexcept {
    const Database::WalPosition position = database_->wal_position();
    const rocksdb::Status status = database_->sync(position);
    if (status.ok()) {
      *synced_sequence = std::max(*synced_sequence, position.sequence);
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
    for (bool is_running = true; is_running;) {
      std::unique_lock lock(mutex_);
      wakeup_.wait_for(lock, interval, [this] { return !is_running_ || event_ >= 0; });
      const int event = std::exchange(event_, -1);
      is_running = is_running_;
      lock.unlock();
      if (event >= 0) {
        (void)group_commit_->sync(*database_, {0, group_commit_->last_write()}, failure_);
        signal(event);
      }
      if (is_group_mode) sync_if_dirty(&synced_sequence);  // even after a failed write, to persist earlier ones
      const auto now = std::chrono::steady_clock::now();
      if (!is_running || failure_->is_set() || now - marked_at < kMarkInterval) continue;
      marked_at = now;
      (void)database_->mark(synced_sequence);  // on failure the previous mark is still valid
    }
  }

  static void signal(int event) noexcept { [[maybe_unused]] const ssize_t written = ::write(event, "", 1); }

  void sync_if_dirty(uint64_t* synced_sequence) noexcept {
    if (!is_dirty_.exchange(false) || !sync(synced_sequence).ok()) return;
    (void)database_->mark(*synced_sequence, MarkTarget::kPageCache);
  }

  const Settings* settings_;
  Database* database_;
  GroupCommit* group_commit_;
  WriteFailure* failure_;
  std::thread thread_;
  std::atomic<bool> is_dirty_{false};
  std::mutex mutex_;  // guards the members below
  std::condition_variable wakeup_;
  bool is_running_ = false;
  int event_ = -1;  // of the request that has not started yet
};

}  // namespace telha
