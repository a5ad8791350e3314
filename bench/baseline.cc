// Benchmark baseline: the writes of a job's life cycle, issued directly to RocksDB.
//
// Performs the writes that docs/internals/format.md specifies for enqueue, lease and complete. Keys and values are
// prepared before timing starts, nothing is read or decoded, and one write batch is reused. The RocksDB options come
// from the queue's own Database class. tests/bench/test_baseline.py checks that the rows match the queue's.
//
// Every command prints JSON:
//   baseline run PATH JOBS BATCH THREADS DURABILITY ORDER BYTES BYTES BYTES [BACKLOG]
//                                                                             time one run in a new directory
//   baseline trial PATH JOBS BATCH DB JOBS_FAMILY BYTES BYTES BYTES           time a cycle run with option overrides
//   baseline rows PATH                                                        list the rows of a closed store
//
//   DURABILITY   os or sync
//   ORDER        phases: enqueue all jobs, then lease all, then complete all; cycle: finish each batch before the next
//   BYTES        record size after enqueue, lease and complete, respectively
//   BACKLOG      jobs enqueued before timing starts; leases take the oldest job, so this many stay pending
//   DB           RocksDB option string for the database
//   JOBS_FAMILY  RocksDB option string for the jobs column family, or "deletions" to enable compaction of files that
//                contain many tombstones
#include <rocksdb/convenience.h>
#include <rocksdb/db.h>
#include <rocksdb/utilities/table_properties_collectors.h>
#include <rocksdb/version.h>
#include <rocksdb/write_batch.h>
#include <time.h>

#include <array>
#include <barrier>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <random>
#include <string>
#include <thread>
#include <vector>

#include "storage/database.hpp"

namespace {

using rocksdb::Slice;
using telha::ColumnFamily;
using telha::Database;

constexpr size_t kScopeBytes = 32;
constexpr size_t kStateOffset = 32;
constexpr size_t kJobIdOffset = 42;
constexpr size_t kJobIdBytes = 16;
constexpr size_t kKeyBytes = 58;
constexpr size_t kIdRowBytes = 41;
constexpr size_t kFillBatch = 1000;
constexpr size_t kRandomBytes = 1 << 16;
constexpr size_t kOffsets = kRandomBytes / 2;
enum State : char { kPending = 0, kLeased = 1, kCompleted = 2 };
enum Operation : size_t { kEnqueue, kLease, kComplete, kOperationCount };
constexpr std::array<const char*, kOperationCount> kOperationNames = {"enqueue", "lease", "complete"};

[[noreturn]] void fail(const std::string& message) {
  std::fprintf(stderr, "baseline: %s\n", message.c_str());
  std::exit(1);
}

void check(const rocksdb::Status& status) {
  if (!status.ok()) fail(status.ToString());
}

struct Job {
  std::array<char, kKeyBytes> pending, leased, completed;
  std::array<char, kIdRowBytes> id_row;

  Slice key(State state) const {
    const auto& bytes = state == kPending ? pending : state == kLeased ? leased : completed;
    return Slice(bytes.data(), bytes.size());
  }
  Slice job_id() const { return Slice(pending.data() + kJobIdOffset, kJobIdBytes); }
};

struct Plan {
  std::string path;
  size_t jobs = 0, batch = 1, threads = 1, backlog = 0;
  bool sync = false, is_cycle = false;
  size_t stride = 1;  // offset between consecutive values in the random buffer; 1 models a payload shared by all jobs
  std::array<size_t, kOperationCount> bytes{};
};

// Models a busy producer: one scope, one priority, and creation times a few microseconds apart.
std::vector<Job> make_jobs(size_t n) {
  std::mt19937_64 random(1);
  std::vector<Job> jobs(n);
  uint64_t created_at = 1'800'000'000'000'000;
  for (Job& job : jobs) {
    char* key = job.pending.data();
    std::memset(key, 7, kScopeBytes);
    key[kStateOffset] = kPending;
    key[kStateOffset + 1] = static_cast<char>(128);
    created_at += 5;
    for (int i = 0; i < 8; ++i) key[34 + i] = static_cast<char>(created_at >> (56 - 8 * i));
    const uint64_t milliseconds = created_at / 1000;  // job IDs are UUIDv7, so they sort by creation time
    for (int i = 0; i < 6; ++i) key[kJobIdOffset + i] = static_cast<char>(milliseconds >> (40 - 8 * i));
    key[kJobIdOffset + 6] = static_cast<char>(0x70 | ((created_at % 1000) >> 8));
    key[kJobIdOffset + 7] = static_cast<char>(created_at % 1000);
    const uint64_t random_bits = random();
    std::memcpy(key + kJobIdOffset + 8, &random_bits, 8);
    job.leased = job.completed = job.pending;
    job.leased[kStateOffset] = kLeased;
    job.completed[kStateOffset] = kCompleted;
    std::memcpy(job.id_row.data(), key, kScopeBytes);
    std::memcpy(job.id_row.data() + kScopeBytes, key + kStateOffset + 1, 1 + 8);
  }
  return jobs;
}

class Worker {
 public:
  Worker(const Database& database, const Plan& plan, const std::vector<Job>& jobs)
      : db_(database.db()),
        jobs_family_(database.family(ColumnFamily::kJobs)),
        ids_family_(database.family(ColumnFamily::kIds)),
        jobs_(jobs),
        bytes_(plan.bytes),
        stride_(plan.stride) {
    options_.sync = plan.sync;
    std::mt19937_64 random(2);
    random_bytes_.resize(kRandomBytes);
    for (char& byte : random_bytes_) byte = static_cast<char>(random());
  }

  void write(Operation operation, size_t first, size_t count) {
    batch_.Clear();
    for (size_t i = first; i < first + count; ++i) {
      const Job& job = jobs_[i];
      const Slice value(random_bytes_.data() + i * stride_ % kOffsets, bytes_[operation]);
      switch (operation) {
        case kEnqueue:
          batch_.Put(jobs_family_, job.key(kPending), value);
          batch_.Put(ids_family_, job.job_id(), Slice(job.id_row.data(), job.id_row.size()));
          break;
        case kLease:
          batch_.Delete(jobs_family_, job.key(kPending));
          batch_.Put(jobs_family_, job.key(kLeased), value);
          break;
        default: batch_.Delete(jobs_family_, job.key(kLeased)); batch_.Put(jobs_family_, job.key(kCompleted), value);
      }
    }
    check(db_->Write(options_, &batch_));
  }

 private:
  rocksdb::DB* db_;
  rocksdb::ColumnFamilyHandle *jobs_family_, *ids_family_;
  const std::vector<Job>& jobs_;
  std::array<size_t, kOperationCount> bytes_;
  size_t stride_;
  rocksdb::WriteOptions options_;
  rocksdb::WriteBatch batch_;
  std::string random_bytes_;
};

double thread_cpu_s() {
  timespec now{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
  return static_cast<double>(now.tv_sec) + 1e-9 * static_cast<double>(now.tv_nsec);
}

struct Phase {
  double wall_s = 0, cpu_s = 0;
};

// Applies `operations` in order to each batch. Threads take batches round-robin, so all write to the same key range.
Phase run_phase(const Database& database, const Plan& plan, const std::vector<Job>& jobs,
                const std::vector<Operation>& operations) {
  std::barrier<> barrier(static_cast<std::ptrdiff_t>(plan.threads + 1));
  std::vector<double> cpu_s(plan.threads);
  std::vector<std::thread> threads;
  for (size_t t = 0; t < plan.threads; ++t) {
    threads.emplace_back([&, t] {
      Worker worker(database, plan, jobs);
      barrier.arrive_and_wait();
      const double started = thread_cpu_s();
      for (size_t first = t * plan.batch; first < plan.jobs; first += plan.threads * plan.batch) {
        for (const Operation operation : operations) {
          const size_t offset = operation == kEnqueue ? plan.backlog : 0;
          worker.write(operation, first + offset, std::min(plan.batch, plan.jobs - first));
        }
      }
      cpu_s[t] = thread_cpu_s() - started;
      barrier.arrive_and_wait();
    });
  }
  barrier.arrive_and_wait();
  const auto started = std::chrono::steady_clock::now();
  barrier.arrive_and_wait();
  Phase phase;
  phase.wall_s = std::chrono::duration<double>(std::chrono::steady_clock::now() - started).count();
  for (auto& thread : threads) thread.join();
  for (const double thread_s : cpu_s) phase.cpu_s += thread_s;
  return phase;
}

void print_phase(const char* name, const Phase& phase, size_t jobs, const char* end) {
  std::printf("\"%s\": {\"wall_s\": %.6f, \"cpu_s\": %.6f, \"jobs_per_s\": %.0f}%s", name, phase.wall_s, phase.cpu_s,
              static_cast<double>(jobs) / phase.wall_s, end);
}

telha::Settings make_settings(const std::string& path) {
  telha::Settings settings;
  settings.path = path;
  settings.uses_stock_wal = true;
  return settings;
}

int run(const Plan& plan) {
  Database database;
  std::filesystem::create_directories(plan.path);
  telha::DataLoss dropped;
  check(database.open(make_settings(plan.path), false, &dropped));
  const std::vector<Job> jobs = make_jobs(plan.backlog + plan.jobs);
  for (size_t first = 0; first < plan.backlog; first += kFillBatch)
    Worker(database, plan, jobs).write(kEnqueue, first, std::min(kFillBatch, plan.backlog - first));
  std::printf("{\"rocksdb\": \"%d.%d.%d\", ", ROCKSDB_MAJOR, ROCKSDB_MINOR, ROCKSDB_PATCH);
  if (plan.is_cycle) {
    print_phase("cycle", run_phase(database, plan, jobs, {kEnqueue, kLease, kComplete}), plan.jobs, "}\n");
  } else {
    for (const Operation operation : {kEnqueue, kLease, kComplete}) {
      print_phase(kOperationNames[operation], run_phase(database, plan, jobs, {operation}), plan.jobs,
                  operation == kComplete ? "}\n" : ", ");
    }
  }
  check(database.close());
  return 0;
}

// Returns a callback that applies the DB and JOBS_FAMILY overrides.
telha::Database::OptionsOverride parse_overrides(const std::string& db_options, const std::string& jobs_options) {
  return [=](rocksdb::DBOptions* db, rocksdb::ColumnFamilyOptions* jobs) {
    const rocksdb::ConfigOptions config;
    check(rocksdb::GetDBOptionsFromString(config, rocksdb::DBOptions(*db), db_options, db));
    if (jobs_options == "deletions") {
      jobs->table_properties_collector_factories = {rocksdb::NewCompactOnDeletionCollectorFactory(1000, 500)};
    } else {
      check(rocksdb::GetColumnFamilyOptionsFromString(config, rocksdb::ColumnFamilyOptions(*jobs), jobs_options, jobs));
    }
  };
}

// Times a run with option overrides, then measures the total SST file size and the first seek into the pending key
// range, whose rows have all been deleted.
int trial(const Plan& plan, const std::string& db_options, const std::string& jobs_options) {
  Database database;
  std::filesystem::create_directories(plan.path);
  telha::DataLoss dropped;
  database.set_options_override(parse_overrides(db_options, jobs_options));
  check(database.open(make_settings(plan.path), false, &dropped));
  const std::vector<Job> jobs = make_jobs(plan.jobs);
  const Phase phase = run_phase(database, plan, jobs, {kEnqueue, kLease, kComplete});
  auto* family = database.family(ColumnFamily::kJobs);
  check(database.db()->Flush(rocksdb::FlushOptions(), family));
#if ROCKSDB_MAJOR >= 9  // trials run only on the bundled RocksDB, but this must compile with older versions
  check(database.db()->WaitForCompact(rocksdb::WaitForCompactOptions()));
#endif
  const auto started = std::chrono::steady_clock::now();
  const std::unique_ptr<rocksdb::Iterator> row(database.db()->NewIterator(rocksdb::ReadOptions(), family));
  row->Seek(Slice(jobs[0].pending.data(), kStateOffset + 1));
  const std::chrono::duration<double, std::micro> seek = std::chrono::steady_clock::now() - started;
  check(row->status());
  uint64_t bytes = 0;
  database.db()->GetIntProperty(family, "rocksdb.total-sst-files-size", &bytes);
  std::printf("{\"wall_s\": %.6f, \"seek_us\": %.1f, \"disk_bytes\": %llu}\n", phase.wall_s, seek.count(),
              static_cast<unsigned long long>(bytes));
  return 0;
}

// `writes` is the latest sequence number, which equals the total number of puts and deletes.
int rows(const std::string& path) {
  Database database;
  telha::DataLoss dropped;
  check(database.open(make_settings(path), false, &dropped));
  std::printf("{\"writes\": %llu", static_cast<unsigned long long>(database.db()->GetLatestSequenceNumber()));
  for (size_t i = 0; i < telha::kColumnFamilies; ++i) {
    auto* family = database.family(static_cast<ColumnFamily>(i));
    const std::unique_ptr<rocksdb::Iterator> row(database.db()->NewIterator(rocksdb::ReadOptions(), family));
    std::printf(", \"%s\": [", family->GetName().c_str());
    const char* comma = "";
    for (row->SeekToFirst(); row->Valid(); row->Next(), comma = ", ") {
      const int state = row->key().size() == kKeyBytes ? row->key()[kStateOffset] : -1;
      std::printf("%s[%d, %zu, %zu]", comma, state, row->key().size(), row->value().size());
    }
    check(row->status());
    std::printf("]");
  }
  std::printf("}\n");
  check(database.close());
  return 0;
}

size_t parse_size(const char* text) { return std::strtoull(text, nullptr, 10); }

}  // namespace

int main(int argc, char** argv) {
  const std::string command = argc > 1 ? argv[1] : "";
  if (command == "rows" && argc == 3) return rows(argv[2]);
  if (command == "trial" && argc == 10) {
    Plan plan;
    plan.path = argv[2];
    plan.jobs = parse_size(argv[3]);
    plan.batch = parse_size(argv[4]);
    plan.stride = 331;
    for (size_t i = 0; i < kOperationCount; ++i) plan.bytes[i] = parse_size(argv[7 + i]);
    return trial(plan, argv[5], argv[6]);
  }
  if (command != "run" || argc < 11 || argc > 12) fail("invalid arguments; see the usage in bench/baseline.cc");
  Plan plan;
  plan.path = argv[2];
  plan.jobs = parse_size(argv[3]);
  plan.batch = parse_size(argv[4]);
  plan.threads = parse_size(argv[5]);
  plan.sync = std::strcmp(argv[6], "sync") == 0;
  plan.is_cycle = std::strcmp(argv[7], "cycle") == 0;
  for (size_t i = 0; i < kOperationCount; ++i) plan.bytes[i] = parse_size(argv[8 + i]);
  if (argc == 12) plan.backlog = parse_size(argv[11]);
  return run(plan);
}
