// One process of Graphile Worker, with batching. With the argument "migrate", it only creates the tables.
const fs = require("node:fs");
const { Logger, run, runMigrations } = require("graphile-worker");

const SLOT_BYTES = 16; // see bench/ledger.py
const connectionString = process.env.BENCH_LOCATION;
const logger = new Logger(() => () => {});
const ledger = fs.openSync("started", "r+");
let hasJoined = false;
let unrecorded = [];

// Node.js cannot map a file into memory, and a system call for each task would slow the worker.
function record() {
  const tasks = unrecorded.sort((a, b) => a.number - b.number);
  unrecorded = [];
  for (let first = 0, end = 1; first < tasks.length; first = end++) {
    while (tasks[end]?.number === tasks[end - 1].number + 1) end++;
    const slots = new BigInt64Array(2 * (end - first));
    const position = SLOT_BYTES * tasks[first].number;
    fs.readSync(ledger, slots, 0, slots.byteLength, position);
    tasks.slice(first, end).forEach(({ timeNs }, index) => {
      slots[2 * index] += 1n;
      slots[2 * index + 1] = timeNs;
    });
    fs.writeSync(ledger, slots, 0, slots.byteLength, position);
  }
}

function embed({ number }) {
  const timeNs = process.hrtime.bigint();
  if (!hasJoined) fs.appendFileSync("joined", `${Number(timeNs) / 1e9}\n`);
  hasJoined = true;
  if (unrecorded.push({ number, timeNs }) === 1) setTimeout(record, 5);
}

if (process.argv[2] === "migrate") {
  runMigrations({ connectionString, logger });
} else {
  const batching = { localQueue: { size: 500 }, completeJobBatchDelay: 0, failJobBatchDelay: 0 };
  const worker = { connectionString, concurrentJobs: 24, maxPoolSize: 25, ...batching };
  run({ logger, taskList: { embed }, preset: { worker } });
}
