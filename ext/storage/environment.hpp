// The rocksdb::Env of a store: its file system, and the threads that flush and compact.
#pragma once

#include <rocksdb/env.h>
#include <rocksdb/file_system.h>
#include <rocksdb/threadpool.h>

#include <memory>
#include <utility>

#include "storage/process.hpp"

namespace telha {

// Runs background work in pools that are never destroyed. A static destructor joins the threads of RocksDB's default
// pools, which hangs in a forked child unless fork::kSkipsDestructors is set.
class LeakedPoolsEnv final : public rocksdb::EnvWrapper {
 public:
  explicit LeakedPoolsEnv(std::unique_ptr<rocksdb::Env> env) : EnvWrapper(std::move(env)) {
    file_system_ = target()->GetFileSystem();
    system_clock_ = target()->GetSystemClock();
  }

  const char* Name() const override { return "TelhaLeakedPools"; }

  // The work cannot be withdrawn, so a database that closes waits for its turn.
  void Schedule(void (*work)(void*), void* argument, Priority priority, void*, void (*)(void*)) override {
    pool(priority)->SubmitJob([=] { work(argument); });
  }
  int GetBackgroundThreads(Priority priority) override { return priority == HIGH || priority == LOW ? 1 : 0; }
  void IncBackgroundThreadsIfNeeded(int, Priority priority) override { pool(priority); }

 private:
  static rocksdb::ThreadPool* pool(Priority priority) {
    static rocksdb::ThreadPool* const flushes = rocksdb::NewThreadPool(1);
    static rocksdb::ThreadPool* const compactions = rocksdb::NewThreadPool(1);
    return priority == HIGH ? flushes : compactions;
  }
};

inline std::unique_ptr<rocksdb::Env> new_env(const std::shared_ptr<rocksdb::FileSystem>& files) {
  if constexpr (fork::kSkipsDestructors) return rocksdb::NewCompositeEnv(files);
  return std::make_unique<LeakedPoolsEnv>(rocksdb::NewCompositeEnv(files));
}

}  // namespace telha
