// Tests that a recount includes each concurrent write exactly once. Writers apply their count deltas some time after
// writing, while another thread recounts repeatedly. The final counts must match the model.
//
//   counts BURSTS [skip-barrier]
//
// skip-barrier injects a bug, to show that the test can fail.

#include <array>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "cache/job_counts.hpp"
#include "cache/write_barrier.hpp"

using namespace telha;

namespace {

constexpr int kWriters = 3, kWrites = 40;
const std::string kScope(kScopeBytes, 's');
const char* const kKinds[] = {"a", "b"};

struct Model {
  std::mutex mutex;
  std::map<std::string, StateCounts> jobs;
};

void write(Model* model, WriteBarrier* barrier, JobCounts* counts, unsigned seed) {
  for (int i = 0; i < kWrites; ++i) {
    const Bytes kind = text(kKinds[rand_r(&seed) % 2]);
    const uint8_t state = rand_r(&seed) % 2 ? 0 : 2;
    CountDeltas deltas;
    deltas.increment(kScope.data(), kind, state);
    barrier->enter();
    {
      std::lock_guard lock(model->mutex);
      model->jobs[{kind.data, kind.size}][state] += 1;
    }
    if (rand_r(&seed) % 4 == 0) std::this_thread::yield();
    counts->apply(true, &deltas);
    barrier->leave();
  }
}

void recount(Model* model, WriteBarrier* barrier, JobCounts* counts, bool use_barrier) {
  counts->invalidate();
  if (counts->check_availability() != JobCounts::Availability::kNeedsScan) return;
  std::map<std::string, StateCounts> rows;
  if (use_barrier) barrier->block();
  {
    std::lock_guard lock(model->mutex);
    rows = model->jobs;
  }
  counts->begin_count();
  if (use_barrier) barrier->unblock();
  CountTable table = counts->new_table();
  for (const auto& [kind, state_counts] : rows) {
    std::this_thread::yield();
    table.add(kScope, kind, state_counts);
  }
  counts->end_count(&table);
}

}  // namespace

int main(int argc, char** argv) {
  const int bursts = argc > 1 ? std::atoi(argv[1]) : 1;
  const bool use_barrier = argc < 3 || std::strcmp(argv[2], "skip-barrier") != 0;
  Model model;
  WriteBarrier barrier;
  JobCounts counts;
  for (int burst = 0; burst < bursts; ++burst) {
    std::atomic<int> active_writers{kWriters};
    std::vector<std::thread> threads;
    for (int i = 0; i < kWriters; ++i) {
      threads.emplace_back([&, i] {
        write(&model, &barrier, &counts, static_cast<unsigned>(burst * kWriters + i));
        --active_writers;
      });
    }
    while (active_writers > 0) recount(&model, &barrier, &counts, use_barrier);
    for (auto& thread : threads) thread.join();
    List<KindCount> actual;
    // The writers may have finished before the first recount.
    while (!counts.list(kScope.data(), &actual)) recount(&model, &barrier, &counts, use_barrier);
    for (size_t i = 0; i < actual.size(); ++i) {
      if (actual.at(i)->jobs == model.jobs[actual.at(i)->kind]) continue;
      std::fprintf(stderr, "a write was counted twice or not at all\n");
      return 1;
    }
  }
  return 0;
}
