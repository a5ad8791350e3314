// A ThreadSanitizer stress test of ready windows, job locks, leased rows, known scopes and waiters. It uses them over
// in-memory rows in the same way as ops/{enqueue,lease,update}.pxd and store/{lease_order,notify}.pxd.
//
//   races SEED ROUNDS [skip-wakeups | ignore-locks]
//
// Each round runs producers, consumers with various scope and kind filters, and a thread that locks jobs without
// changing them. Odd rounds add delayed jobs and a clock. Every job must be leased to one consumer at a time and
// completed once, no wakeup may be lost, and the job table must end up empty. The optional argument injects a bug.
// Exits with 0, or prints the failed check and exits with 1.
#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <map>
#include <memory>
#include <mutex>
#include <random>
#include <shared_mutex>
#include <string>
#include <thread>
#include <vector>

#include "cache/job_locks.hpp"
#include "cache/ready_window.hpp"
#include "cache/scopes.hpp"
#include "cache/waiters.hpp"

namespace {

using namespace telha;
using MutexLock = std::unique_lock<std::mutex>;
using Random = std::mt19937;

constexpr int kJobs = 160, kScopes = 2, kScanRows = 24;
constexpr size_t kReadyLimit = 8;
enum State : uint8_t { kPending, kLeased, kCompleted };

bool skip_wakeups = false, ignore_locks = false;
constexpr int64_t kWaitTimeoutUs = 200'000;  // after this, a waiter checks for a lost wakeup

void require(bool condition, const char* message) {
  if (condition) return;
  std::fprintf(stderr, "races: %s\n", message);
  std::_Exit(1);
}

// A simplified job record. not_before is -1 if the job is not delayed.
struct Value {
  char kind;
  int64_t not_before;
  int generation;
};

Value value_of(const Row& row) {
  Value value;
  std::memcpy(&value, row.value().data, sizeof value);
  return value;
}

int number_of(const char* key) {
  return static_cast<uint8_t>(key[Row::kJobIdAt]) | (static_cast<uint8_t>(key[Row::kJobIdAt + 15]) << 8);
}

std::string scope_of(int scope) { return std::string(kScopeBytes, static_cast<char>('A' + scope)); }

std::string key_of(int job, int scope) {
  std::string key = scope_of(scope) + std::string(kKeyBytes - kScopeBytes, '\0');
  key[JobKey::kOrderAt + 7] = static_cast<char>(job >> 8);
  key[JobKey::kOrderAt + 8] = key[Row::kJobIdAt] = static_cast<char>(job);
  key[Row::kJobIdAt + 15] = static_cast<char>(job >> 8);
  return key;
}

Row row_of(const char* key, State state, const Value& value) {
  Value bytes;
  std::memset(static_cast<void*>(&bytes), 0, sizeof bytes);
  bytes = value;
  return Row::of(key, state, 0, Bytes{reinterpret_cast<const char*>(&bytes), sizeof bytes});
}

std::string filter_of(const char* kind) { return kind == nullptr ? "" : std::string("\1=") + kind; }

bool matches_kind(const KindFilter& kinds, char kind) {
  return kinds.count == 0 || kinds.patterns[0].text.data[0] == kind;
}

// A stand-in for RocksDB: an ordered map with atomic writes.
class Rows {
 public:
  void write(const char* before, const Row& after) {
    std::unique_lock lock(mutex_);
    if (before != nullptr) rows_.erase(std::string(before, kKeyBytes));
    rows_[std::string(after.key(), kKeyBytes)] = after;
  }
  Row get(const std::string& key) const {
    std::shared_lock lock(mutex_);
    const auto found = rows_.find(key);
    return found == rows_.end() ? Row() : found->second;
  }
  bool has(const std::string& scope) const {
    std::shared_lock lock(mutex_);
    const auto it = rows_.lower_bound(scope);
    return it != rows_.end() && it->first.compare(0, scope.size(), scope) == 0;
  }
  // Returns the pending rows of a scope, starting at `cursor`.
  std::vector<Row> pending(const std::string& scope, const std::string& cursor) const {
    std::vector<Row> found;
    std::shared_lock lock(mutex_);
    const std::string prefix = scope + std::string(1, '\0');
    for (auto it = rows_.lower_bound(prefix + cursor); it != rows_.end(); ++it) {
      if (it->first.compare(0, prefix.size(), prefix) != 0) break;
      found.push_back(it->second);
    }
    return found;
  }

 private:
  mutable std::shared_mutex mutex_;
  std::map<std::string, Row> rows_;
};

struct Store {
  std::mutex mutex;
  JobTable table;
  JobLocks locks{&table};
  LeasedRows leased{&table};
  ReadyWindows windows;
  Waiters waiters;
  KnownScopes scopes;
  Rows rows;
  std::atomic<uint64_t> cache_version{0};
  std::atomic<int64_t> now{0};
  std::atomic<int> completed{0};
  std::atomic<int> job_states[kJobs] = {};  // 0: pending, 1: leased, 2: completed
  int notified[kJobs] = {};  // 1 + the generation that waiters were last notified of; guarded by the mutex

  bool is_done() const { return completed.load() == kJobs; }
};

// offer() and notify_updated() mirror store/notify.pxd. Both require the mutex.
void offer(Store* store, const Row& row, bool is_current) {
  const Value value = value_of(row);
  for (const char* scope : {row.key(), static_cast<const char*>(nullptr)}) {
    for (ReadyWindow* window : *store->windows.for_scope(scope)) {
      if (!matches_kind(window->kinds, value.kind)) continue;
      window->offer(row, value.not_before, is_current);
      store->windows.update_totals(window);
    }
  }
  store->windows.trim();
  store->notified[number_of(row.key())] = value.generation + 1;
  store->waiters.notify(row.key());
  for (Waiter* waiter = store->waiters.first(); waiter != nullptr; waiter = waiter->next) {
    const bool is_in_scope =
        waiter->scope == nullptr || std::memcmp(waiter->scope, row.key(), kScopeBytes) == 0;
    if (!is_in_scope || !matches_kind(*static_cast<const KindFilter*>(waiter->kinds), value.kind)) continue;
    if (!skip_wakeups) store->waiters.wake(waiter);
  }
}

void notify_updated(Store* store, const Row& row) {
  store->cache_version.fetch_add(1);
  store->windows.remove(row.key());
  if (row.key()[Row::kStateAt] == kLeased) return store->leased.put(row);
  store->leased.erase(row.job_id());
  if (row.key()[Row::kStateAt] == kPending) offer(store, row, true);
}

void enqueue(Store* store, int job, int scope, const Value& value) {
  const uint64_t cache_version = store->cache_version.load();
  const Row row = row_of(key_of(job, scope).data(), kPending, value);
  store->rows.write(nullptr, row);
  MutexLock lock(store->mutex);
  if (store->scopes.is_complete()) store->scopes.add(row.key());
  offer(store, row, store->cache_version.load() == cache_version);
}

// Mirrors store/lease_order.pxd: scans up to kScanRows rows of each scope. Requires the mutex.
void fill(Store* store, ReadyWindow* window, int64_t now) {
  store->cache_version.fetch_add(1);
  StringList scopes;
  if (window->scope() != nullptr) {
    *scopes.add() = std::string(window->scope(), kScopeBytes);
  } else {
    for (int scope = 0; scope < kScopes && !store->scopes.is_complete(); ++scope) {
      if (store->rows.has(scope_of(scope))) store->scopes.add(scope_of(scope).data());
    }
    store->scopes.set_complete();
    store->scopes.copy_to(&scopes);
  }
  std::string scan_end;
  window->begin_scan();
  for (const std::string& scope : scopes.items()) {
    int scanned = 0;
    std::string last;
    for (const Row& row : store->rows.pending(scope, std::string(window->cursor(), window->cursor_size()))) {
      if (scanned++ == kScanRows) {
        if (scan_end.empty() || last < scan_end) scan_end = last;
        break;
      }
      last.assign(row.key() + JobKey::kOrderAt, JobKey::kOrderBytes);
      const Value value = value_of(row);
      if (matches_kind(window->kinds, value.kind)) {
        window->add(row.key(), row.value(), value.not_before > now ? value.not_before : -1);
      }
    }
  }
  window->end_scan(scan_end.empty() ? nullptr : scan_end.data());
}

// Mirrors ops/lease.pxd: locks the next job. Returns false if none is ready.
bool pick(Store* store, MutexLock& lock, const char* scope, const KindFilter& kinds, int64_t now, ReadyJob* picked) {
  for (;;) {
    ReadyWindow* const window = store->windows.find(scope, kinds);
    const ReadyJob* const ready = window->first(now);
    if (ready == nullptr) {
      if (window->is_complete()) return false;
      fill(store, window, now);
      lock.unlock();
      lock.lock();
      continue;
    }
    const JobId id(ready->key.bytes + Row::kJobIdAt);
    const JobLock job_lock = store->locks.state(id);
    if (job_lock == JobLock::kOther) {
      store->locks.wait_for(lock, id);
      continue;
    }
    *picked = *ready;
    store->windows.remove(picked->key.bytes);
    if (job_lock == JobLock::kLease && !ignore_locks) continue;
    store->locks.acquire(id, JobLock::kLease);
    return true;
  }
}

// Leases one job, reading and writing rows without the mutex. Skips jobs that are delayed or no longer pending.
Row lease(Store* store, const char* scope, const KindFilter& kinds) {
  const int64_t now = store->now.load();
  MutexLock lock(store->mutex);
  Row leased;
  for (ReadyJob picked; leased.is_null() && pick(store, lock, scope, kinds, now, &picked);) {
    lock.unlock();
    if (ignore_locks) std::this_thread::yield();
    const Row row = picked.row.is_null() ? store->rows.get(std::string(picked.key.bytes, kKeyBytes)) : picked.row;
    if (!row.is_null() && value_of(row).not_before <= now) {
      Value value = value_of(row);
      ++value.generation;
      leased = row_of(row.key(), kLeased, value);
      const int before = store->job_states[number_of(row.key())].exchange(1);
      require(before == 0, "a job was leased twice, or after completion");
      store->rows.write(row.key(), leased);
    }
    lock.lock();
    store->locks.release(JobId(picked.key.bytes + Row::kJobIdAt));
    if (!row.is_null()) notify_updated(store, leased.is_null() ? row : leased);
  }
  return leased;
}

// Mirrors ops/update.pxd, and checks that the cached row belongs to the current lease.
void finish(Store* store, const Row& leased_row, State state, int64_t not_before) {
  const std::vector<JobId> ids{JobId(leased_row.job_id())};
  MutexLock lock(store->mutex);
  store->locks.acquire_all(lock, ids);
  const Row row = store->leased.find(leased_row.job_id());
  lock.unlock();
  require(!row.is_null() && value_of(row).generation == value_of(leased_row).generation, "the cached lease is stale");
  Value value = value_of(leased_row);
  value.not_before = not_before;
  const Row new_row = row_of(leased_row.key(), state, value);
  require(store->job_states[number_of(leased_row.key())].exchange(state == kPending ? 0 : 2) == 1, "a lease was lost");
  store->rows.write(leased_row.key(), new_row);
  lock.lock();
  store->locks.release(ids[0]);
  notify_updated(store, new_row);
  if (state == kCompleted && store->completed.fetch_add(1) == kJobs - 1) store->waiters.wake_all();
}

// True if a matching job is ready and unlocked, and waiters were notified of it. A consumer must then either have been
// woken or have seen the job before sleeping. Ignores delayed jobs, which become due without a notification. Requires
// the mutex.
bool has_missed_job(Store* store, int scope, const KindFilter& kinds) {
  for (int other = 0; other < kScopes; ++other) {
    if (scope >= 0 && scope != other) continue;
    for (const Row& row : store->rows.pending(scope_of(other), "")) {
      const Value value = value_of(row);
      const bool is_notified = store->notified[number_of(row.key())] == value.generation + 1;
      const bool is_free = store->locks.state(JobId(row.job_id())) == JobLock::kNone;
      if (is_notified && is_free && value.not_before < 0 && matches_kind(kinds, value.kind)) return true;
    }
  }
  return false;
}

void consume(Store* store, Random random, int scope, const char* kind, bool has_clock) {
  const std::string filter = filter_of(kind), scope_bytes = scope_of(scope < 0 ? 0 : scope);
  const char* const scope_filter = scope < 0 ? nullptr : scope_bytes.data();
  const KindFilter kinds = KindFilter::of(filter);
  while (!store->is_done()) {
    MutexLock lock(store->mutex);
    const uint64_t ticket = store->waiters.ticket(scope_filter);
    lock.unlock();
    const Row leased_row = lease(store, scope_filter, kinds);
    if (!leased_row.is_null()) {
      const bool is_last = value_of(leased_row).generation >= 3 || random() % 3 != 0;
      const int64_t not_before = has_clock && random() % 2 == 0 ? store->now.load() + 1 + random() % 3 : -1;
      finish(store, leased_row, is_last ? kCompleted : kPending, is_last ? -1 : not_before);
      continue;
    }
    Waiter waiter;
    waiter.scope = scope_filter;
    waiter.kinds = &kinds;
    lock.lock();
    if (store->is_done()) return;
    const bool was_woken = store->waiters.sleep(lock, &waiter, ticket, kWaitTimeoutUs);
    require(was_woken || !has_missed_job(store, scope, kinds), "a wakeup was lost");
  }
}

void produce(Store* store, Random random, int first, bool has_clock) {
  for (int job = first; job < kJobs; job += 2) {
    const int64_t not_before = has_clock && random() % 4 == 0 ? store->now.load() + 2 : -1;
    enqueue(store, job, static_cast<int>(random() % kScopes), {random() % 2 == 0 ? 'a' : 'b', not_before, 0});
    if (random() % 8 == 0) std::this_thread::sleep_for(std::chrono::microseconds(200));  // let consumers go idle
  }
}

// Simulates rejected operations: briefly locks jobs in any state and changes nothing.
void lock_random_jobs(Store* store, Random random) {
  while (!store->is_done()) {
    std::vector<JobId> ids;
    for (unsigned n = random() % 3 + 1; n > 0; --n) {
      ids.emplace_back(key_of(static_cast<int>(random() % kJobs), 0).data() + Row::kJobIdAt);
    }
    MutexLock lock(store->mutex);
    store->locks.acquire_all(lock, ids);
    lock.unlock();
    std::this_thread::yield();
    lock.lock();
    for (const JobId& id : ids) store->locks.release(id);
    lock.unlock();
    std::this_thread::sleep_for(std::chrono::microseconds(100));
  }
}

void tick(Store* store) {
  while (!store->is_done()) {
    store->now.fetch_add(1);
    std::unique_lock lock(store->mutex);
    store->waiters.wake_all();
    lock.unlock();
    std::this_thread::sleep_for(std::chrono::microseconds(300));
  }
}

void run_round(unsigned seed, int round) {
  const auto random = [&](unsigned thread_index) {
    return Random(seed + 1000u * static_cast<unsigned>(round) + thread_index);
  };
  const bool has_clock = round % 2 == 1;
  const auto store = std::make_unique<Store>();
  store->windows.set_ready_limit(kReadyLimit);
  std::vector<std::thread> threads;
  const auto spawn = [&](auto work, auto... args) {
    const unsigned thread_index = static_cast<unsigned>(threads.size());
    threads.emplace_back([=, s = store.get()] { work(s, random(thread_index), args...); });
  };
  for (int scope = 0; scope < kScopes; ++scope) {
    for (const char* kind : {"a", "b"}) spawn(consume, scope, kind, has_clock);
  }
  if (round % 3 != 0) spawn(consume, -1, static_cast<const char*>(nullptr), has_clock);
  if (round % 3 == 2) spawn(consume, -1, "a", has_clock);
  if (round % 3 == 2) spawn(consume, 0, static_cast<const char*>(nullptr), has_clock);
  spawn(produce, 0, has_clock);
  spawn(produce, 1, has_clock);
  spawn(lock_random_jobs);
  if (has_clock) threads.emplace_back(tick, store.get());
  for (auto& thread : threads) thread.join();
  for (int job = 0; job < kJobs; ++job) {
    require(store->job_states[job].load() == 2, "a job was not completed");
    require(store->table.find(JobId(key_of(job, 0).data() + Row::kJobIdAt)) == nullptr, "a job table entry leaked");
  }
  require(lease(store.get(), nullptr, KindFilter()).is_null(), "a job was leased after all were completed");
}

}  // namespace

int main(int argc, char** argv) {
  if (argc < 3) return std::fprintf(stderr, "usage: races SEED ROUNDS [skip-wakeups | ignore-locks]\n"), 2;
  const std::string bug = argc > 3 ? argv[3] : "";
  skip_wakeups = bug == "skip-wakeups";
  ignore_locks = bug == "ignore-locks";
  for (int round = 0; round < std::atoi(argv[2]); ++round) run_round(static_cast<unsigned>(std::atoll(argv[1])), round);
  return 0;
}
