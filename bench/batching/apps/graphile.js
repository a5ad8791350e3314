// One process of Graphile Worker, with batching. With the argument "migrate", it only creates the tables.
const fs = require("node:fs");
const { Logger, run, runMigrations } = require("graphile-worker");

const POLL_MS = 100;
const connectionString = process.env.BENCH_LOCATION;
const logger = new Logger(() => () => {});
// Node.js cannot map the shared ledger into memory, so each process keeps its own, in the format of bench/ledger.py.
const ledger = new BigInt64Array(fs.statSync("started").size / BigInt64Array.BYTES_PER_ELEMENT);
const lastNumber = ledger.length / 2 - 1;
let hasJoined = false;

function saveOnceDrained() {
  if (!fs.existsSync("drained")) {
    setTimeout(saveOnceDrained, POLL_MS);
    return;
  }
  fs.writeFileSync(`${process.pid}.partial`, ledger);
  fs.renameSync(`${process.pid}.partial`, `${process.pid}.ledger`);
}

function embed({ number }) {
  const timeNs = process.hrtime.bigint();
  ledger[2 * number] += 1n;
  ledger[2 * number + 1] = timeNs;
  if (!hasJoined) {
    hasJoined = true;
    fs.appendFileSync("joined", `${Number(timeNs) / 1e9}\n`);
    saveOnceDrained();
  }
  if (number === lastNumber) fs.writeFileSync("last", "");
}

if (process.argv[2] === "migrate") {
  runMigrations({ connectionString, logger });
} else {
  // The settings of the rate published at https://worker.graphile.org/docs/performance.
  const batching = { localQueue: { size: 500 }, completeJobBatchDelay: 0, failJobBatchDelay: 0 };
  const worker = { connectionString, concurrentJobs: 24, maxPoolSize: 25, ...batching };
  run({ logger, taskList: { embed }, preset: { worker } });
}
