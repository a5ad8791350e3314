// Writers that tell of each write a while after they made it, and one who counts again and again what there is beside
// them: when all are done, the numbers are those of the model.
//
// counts <bursts> [forgets-the-gate]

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

void write(Model* model, WriteBarrier* gate, JobCounts* counts, unsigned seed) {
  for (int i = 0; i < kWrites; ++i) {
    const Bytes kind = text(kKinds[rand_r(&seed) % 2]);
    const uint8_t state = rand_r(&seed) % 2 ? 0 : 2;
    CountDeltas moves;
    moves.increment(kScope.data(), kind, state);
    gate->enter();
    {
      std::lock_guard lock(model->mutex);
      model->jobs[{kind.data, kind.size}][state] += 1;
    }
    if (rand_r(&seed) % 4 == 0) std::this_thread::yield();
    counts->apply(true, &moves);
    gate->leave();
  }
}

void count(Model* model, WriteBarrier* gate, JobCounts* counts, bool has_gate) {
  counts->invalidate();
  if (counts->check_availability() != JobCounts::Availability::kNeedsScan) return;
  std::map<std::string, StateCounts> rows;
  if (has_gate) gate->block();
  {
    std::lock_guard lock(model->mutex);
    rows = model->jobs;
  }
  counts->begin_count();
  if (has_gate) gate->unblock();
  CountTable table = counts->new_table();
  for (const auto& [kind, numbers] : rows) {
    std::this_thread::yield();
    table.add(kScope, kind, numbers);
  }
  counts->end_count(&table);
}

}  // namespace

int main(int argc, char** argv) {
  const int bursts = argc > 1 ? std::atoi(argv[1]) : 1;
  const bool has_gate = argc < 3 || std::strcmp(argv[2], "forgets-the-gate") != 0;
  Model model;
  WriteBarrier gate;
  JobCounts counts;
  for (int burst = 0; burst < bursts; ++burst) {
    std::atomic<int> writing{kWriters};
    std::vector<std::thread> threads;
    for (int i = 0; i < kWriters; ++i) {
      threads.emplace_back([&, i] {
        write(&model, &gate, &counts, static_cast<unsigned>(burst * kWriters + i));
        --writing;
      });
    }
    while (writing > 0) count(&model, &gate, &counts, has_gate);
    for (auto& thread : threads) thread.join();
    List<KindCount> told;
    while (!counts.list(kScope.data(), &told)) count(&model, &gate, &counts, has_gate);  // the writers were done first
    for (size_t i = 0; i < told.size(); ++i) {
      if (told.at(i)->jobs == model.jobs[told.at(i)->kind]) continue;
      std::fprintf(stderr, "a write was counted twice or not at all\n");
      return 1;
    }
  }
  return 0;
}
