// Tests that run_with_wakeups() keeps signaling a blocked call, and leaves manual compactions enabled.

#include "storage/wakeup.hpp"

namespace {

struct FakeDb {
  std::mutex mutex;
  std::condition_variable signaled;
  int disabled = 0, enabled = 0;

  void DisableManualCompaction() {
    std::lock_guard lock(mutex);
    ++disabled;
    signaled.notify_all();
  }
  void EnableManualCompaction() { ++enabled; }
};

}  // namespace

int main() {
  FakeDb db;
  const bool has_run = telha::run_with_wakeups(&db, [&] {
    std::unique_lock lock(db.mutex);
    db.signaled.wait(lock, [&] { return db.disabled >= 2; });
  });
  return has_run && db.disabled >= 2 && db.enabled == db.disabled ? 0 : 1;
}
