// Tests the lease keeper against a fake store, with concurrent calls to hold(), end(), wait() and close().
//
//   keeper holds THREADS     each hold is either ended, or reported once with the correct reason
//   keeper closes ROUNDS     several threads, or the store, close the keeper at varying points of a renewal
//   keeper bounds SEED       timeouts that expire immediately, never, or while renewals are failing
//
// test_native.py builds it with sanitizers. Exits with 0, or prints the failed check and exits with 1.
#include "keeper/keeper.hpp"

#include <cstdio>
#include <cstdlib>
#include <map>
#include <random>
#include <set>
#include <string>

namespace {

using telha::Hold;
using telha::HoldPtr;
using telha::Keeper;
using telha::kMaxBatchJobs;
using telha::Renewal;
using telha::Renewer;
using telha::RenewResult;
using telha::StopReason;

constexpr int64_t kForeverUs = int64_t{3600} * 1'000'000;
constexpr int64_t kTtlUs = 6'000;

void require(bool condition, const char* message) {
  if (condition) return;
  std::fprintf(stderr, "keeper: %s\n", message);
  std::exit(1);
}

void sleep_us(int64_t us) { std::this_thread::sleep_for(std::chrono::microseconds(us)); }

int64_t wall_now_us() {
  int64_t wall_us = 0, monotonic_ns = 0;
  telha::read_system_clocks(&wall_us, &monotonic_ns);
  return wall_us;
}

std::string id_of(int job) {
  std::string id = std::to_string(job);
  id.resize(16, '.');
  return id;
}

// Stores leases by job id, counts their renewals and returns preset results.
class FakeStore {
 public:
  struct Lease {
    uint64_t generation = 1;
    RenewResult result = RenewResult::kRenewed;
    int64_t deadline_us = 0;
    int renewals = 0;
  };

  Renewer renewer() {
    return {.store = this,
            .renew = [](void* store, Renewal* renewals, size_t count,
                        int64_t now_us) { return static_cast<FakeStore*>(store)->renew(renewals, count, now_us); },
            .seen_us = [](void* store) { return static_cast<FakeStore*>(store)->seen_us_.load(); }};
  }

  Renewal lease(int job, int64_t ttl_us = kTtlUs) {
    std::lock_guard lock(mutex_);
    auto& [id, lease] = *leases_.try_emplace(id_of(job)).first;
    lease = Lease{.deadline_us = wall_now_us() + ttl_us};
    return {.scope = nullptr,
            .job_id = id.data(),
            .known_key = nullptr,
            .worker_id = {"worker", 6},
            .lease_generation = lease.generation,
            .deadline_us = lease.deadline_us,
            .ttl_us = ttl_us};
  }

  void set_result(int job, RenewResult result) {
    std::lock_guard lock(mutex_);
    leases_[id_of(job)].result = result;
  }

  int renewals(int job) {
    std::lock_guard lock(mutex_);
    return leases_[id_of(job)].renewals;
  }

  std::atomic<bool> is_open{true};
  std::atomic<bool> is_failing{false};
  std::atomic<int64_t> latency_us{0};
  std::atomic<int> calls{0};

 private:
  bool renew(Renewal* renewals, size_t count, int64_t now_us) {
    ++calls;
    if (latency_us > 0) sleep_us(latency_us);
    require(count > 0 && count <= kMaxBatchJobs, "a batch is empty or too large");
    require(now_us >= seen_us_.exchange(now_us), "time went back");
    if (!is_open || is_failing) return is_open;
    std::lock_guard lock(mutex_);
    for (size_t i = 0; i < count; ++i) {
      Renewal& renewal = renewals[i];
      Lease& lease = leases_[std::string(renewal.job_id, 16)];
      require(renewal.lease_generation == lease.generation, "wrong lease generation");
      require(std::string(renewal.worker_id.data, renewal.worker_id.size) == "worker", "wrong worker id");
      require(now_us >= lease.deadline_us - kTtlUs + kTtlUs / 3 - kTtlUs / 10, "a lease was renewed too early");
      ++lease.renewals;
      renewal.result = lease.result;
      renewal.deadline_us = lease.deadline_us = std::max(lease.deadline_us, now_us + kTtlUs);
      renewal.ttl_us = kTtlUs;
    }
    return true;
  }

  std::mutex mutex_;
  std::map<std::string, Lease> leases_;
  std::atomic<int64_t> seen_us_{0};
};

int check_holds(int count) {
  constexpr int kJobs = 60, kRounds = 40;
  FakeStore store;
  Keeper keeper(store.renewer(), wall_now_us());
  std::mutex mutex;
  std::map<const Hold*, StopReason> expected;  // holds that the keeper must stop by itself
  std::set<const Hold*> reported;
  std::vector<HoldPtr> all;  // keeps every hold alive, so that addresses are not reused
  std::atomic<bool> is_done{false};

  const auto work = [&](int thread) {
    std::mt19937 random(static_cast<unsigned>(thread));
    for (int round = 0; round < kRounds; ++round) {
      std::vector<HoldPtr> holds;
      for (int i = 0; i < kJobs; ++i) {
        const int job = (thread * kRounds + round) * kJobs + i;
        const int outcome = static_cast<int>(random() % 12);
        const Renewal lease = store.lease(job);
        if (outcome == 0) store.set_result(job, RenewResult::kLost);
        if (outcome == 1) store.set_result(job, RenewResult::kCompleted);
        const int64_t timeout_us = outcome == 2 ? 1000 : kForeverUs, progress_us = outcome == 3 ? 1000 : -1;
        holds.push_back(telha::make_hold(lease, timeout_us, progress_us));
        std::lock_guard lock(mutex);
        all.push_back(holds.back());
        if (outcome == 0) expected[holds.back().get()] = StopReason::kLost;
        if (outcome == 2) expected[holds.back().get()] = StopReason::kTimeout;
        if (outcome == 3) expected[holds.back().get()] = StopReason::kStalled;
      }
      const size_t batch = 1 + random() % 16;
      for (size_t start = 0; start < holds.size(); start += batch) {
        require(keeper.hold(&holds[start], std::min(batch, holds.size() - start)) == 0, "hold() failed");
      }
      if (random() % 4 == 0) sleep_us(static_cast<int64_t>(random() % 4000));
      for (const HoldPtr& hold : holds) {
        hold->progress();
        std::unique_lock lock(mutex);
        if (expected.contains(hold.get())) continue;
        lock.unlock();
        keeper.end(hold);
        require(hold->stop_reason() == StopReason::kEnded, "wrong stop reason after end()");
      }
    }
  };
  const auto wait = [&] {
    std::vector<HoldPtr> stopped;
    while (!is_done) {
      require(keeper.wait(1000, &stopped), "the keeper closed unexpectedly");
      std::lock_guard lock(mutex);
      for (const HoldPtr& hold : stopped) {
        require(reported.insert(hold.get()).second, "a hold was reported twice");
        require(expected.contains(hold.get()), "an ended hold was reported");
        require(hold->stop_reason() == expected[hold.get()], "wrong stop reason");
      }
      stopped.clear();
    }
  };

  std::vector<std::thread> workers, waiters;
  for (int t = 0; t < 2; ++t) waiters.emplace_back(wait);
  for (int t = 0; t < count; ++t) workers.emplace_back(work, t);
  for (auto& thread : workers) thread.join();
  const auto all_reported = [&] {
    std::lock_guard lock(mutex);
    return reported.size() == expected.size();
  };
  while (!all_reported()) sleep_us(1000);
  is_done = true;
  for (auto& thread : waiters) thread.join();
  keeper.close();
  for (const HoldPtr& hold : all) require(hold->stop_reason() != StopReason::kNone, "a hold is active after close()");
  return 0;
}

int check_close(int rounds) {
  for (int round = 0; round < rounds; ++round) {
    FakeStore store;
    store.latency_us = 150;
    const bool by_store = round % 3 == 0;
    Keeper keeper(store.renewer(), wall_now_us());
    std::vector<HoldPtr> holds;
    for (int job = 0; job < 20; ++job) holds.push_back(telha::make_hold(store.lease(job, 1), kForeverUs, -1));
    if (round % 7 != 0) require(keeper.hold(holds.data(), holds.size()) == 0, "hold() failed");
    std::vector<std::thread> threads;
    threads.emplace_back([&] {
      std::vector<HoldPtr> stopped;
      if (round % 7 != 0 || !by_store) require(!keeper.wait(kForeverUs, &stopped), "a hold was reported unexpectedly");
    });
    threads.emplace_back([&] {
      for (const HoldPtr& hold : holds) keeper.end(hold);
      const HoldPtr extra = telha::make_hold(store.lease(21), kForeverUs, -1);
      while (by_store && keeper.hold(&extra, 1) == 0) {
        store.is_open = false;
        sleep_us(20);
        keeper.end(extra);
      }
    });
    sleep_us(round * 3 % 400);
    if (by_store) {
      const HoldPtr due = telha::make_hold(store.lease(22, 1), kForeverUs, -1);
      (void)keeper.hold(&due, 1);
      store.is_open = false;
    } else {
      for (int t = 0; t < 3; ++t) threads.emplace_back([&] { keeper.close(); });
    }
    for (auto& thread : threads) thread.join();
    if (!by_store) {
      require(keeper.hold(holds.data(), 1) == Keeper::kClosed, "a closed keeper accepted a hold");
    }
  }
  return 0;
}

int check_timeouts(unsigned seed) {
  std::mt19937 random(seed);
  FakeStore store;
  Keeper keeper(store.renewer(), wall_now_us());
  std::vector<HoldPtr> holds, stopped;
  for (int job = 0; job < 3000; ++job) {  // more than kMaxBatchJobs
    holds.push_back(telha::make_hold(store.lease(job), random() % 3 == 0 ? 0 : kForeverUs, random() % 3 == 0 ? 0 : -1));
  }
  require(keeper.hold(holds.data(), holds.size()) == 0, "hold() failed");
  store.is_failing = true;
  const int calls = store.calls;
  while (store.calls < calls + 20) sleep_us(500);  // far beyond the deadlines
  store.is_failing = false;
  size_t active = 0;
  for (const HoldPtr& hold : holds) active += hold->stop_reason() == StopReason::kNone ? 1 : 0;
  require(active > 1000 && active < 2000, "too many or too few holds timed out");
  const auto all_renewed = [&] {
    for (int job = 0; job < 3000; ++job) {
      if (holds[static_cast<size_t>(job)]->stop_reason() == StopReason::kNone && store.renewals(job) < 3) return false;
    }
    return true;
  };
  while (!all_renewed()) sleep_us(500);
  require(keeper.wait(0, &stopped) && stopped.size() == holds.size() - active, "a stopped hold was not reported");
  for (const HoldPtr& hold : stopped)
    require(hold->stop_reason() == StopReason::kTimeout || hold->stop_reason() == StopReason::kStalled,
            "wrong stop reason");
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  const std::string scenario = argc == 3 ? argv[1] : "";
  const int number = argc == 3 ? std::atoi(argv[2]) : 0;
  if (scenario == "holds") return check_holds(number);
  if (scenario == "closes") return check_close(number);
  if (scenario == "bounds") return check_timeouts(static_cast<unsigned>(number));
  std::fprintf(stderr, "usage: keeper holds|closes|bounds NUMBER\n");
  return 2;
}
