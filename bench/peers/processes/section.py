"""Run the multi-process comparison and summarize it."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from statistics import median

from bench.load import Measurement
from bench.peers.adapters.beanstalkd import Beanstalkd
from bench.peers.adapters.local_queue import LocalQueue
from bench.peers.adapters.redis_streams import RedisStreams, RedisStreamsDirect
from bench.peers.adapters.telha_processes import TelhaCombining, TelhaServed, TelhaShared
from bench.peers.measure import Workload
from bench.peers.processes.owner import IDLE_CLIENTS, IDLE_PROCESSES, cold_start_ms, idle_memory_mb
from bench.peers.processes.throughput import jobs_per_sec
from bench.peers.protocol import Durability, Peer
from bench.peers.rounds import BATCH, BATCHED, CLIENTS, SINGLE, Failures, scratch_directory
from bench.published import Data
from bench.turns import log, rotated

SUBJECTS = (TelhaShared(), TelhaCombining(), TelhaServed())
QUEUES = (*SUBJECTS, RedisStreams(), RedisStreamsDirect(), Beanstalkd(), LocalQueue())
WORKLOADS = [Workload(mode, batch, CLIENTS) for mode in (Durability.OS, Durability.SYNC) for batch in (1, BATCH)]
OWNER_COSTS = (  # label, measurement, repeats, unit, bound
    ("Cold start: import, create the queue, start the owner and enqueue", cold_start_ms, 7, "ms", None),
    (f"Peak memory with {IDLE_CLIENTS} waiting clients in {IDLE_PROCESSES} processes", idle_memory_mb, 1, "MB", 300),
)

Rates = dict[str, dict[Workload, list[float]]]  # queue name -> workload -> jobs/s in each round


def measure_rates(queues: Sequence[Peer], repeats: int, secs: float, parent: Path, failures: Failures) -> Rates:
    """Run all rounds. A queue that fails is recorded in `failures` and has no results."""
    rates: Rates = {queue.name: {workload: [] for workload in WORKLOADS} for queue in queues}
    for number in range(repeats):
        for workload in WORKLOADS:
            for queue in rotated(queues, number, step=2):
                if queue.name not in rates:
                    continue
                try:
                    with scratch_directory(parent) as directory:
                        rate = jobs_per_sec(queue, workload, directory, secs)
                except Exception as error:  # noqa: BLE001  one queue's failure must not stop the others
                    failures.record(queue, error)
                    del rates[queue.name]
                else:
                    rates[queue.name][workload].append(rate)
                    log(f"round {number + 1} of {repeats}: {heading(workload)}: {queue.name}: {rate:,.0f} jobs/s")
    return rates


def measure_owner(parent: Path) -> list[Measurement]:
    """Measure the costs of the background owner."""
    rows = []
    for label, measure, repeats, unit, bound in OWNER_COSTS:
        values = []
        for _ in range(repeats):
            with scratch_directory(parent) as directory:
                values.append(measure(directory))
        rows.append(Measurement(label, median(values), bound, unit=unit))
    return rows


def summarize(rates: Rates) -> Data:
    medians = {
        name: {heading(workload): int(round(median(rounds), -1)) for workload, rounds in results.items()}
        for name, results in rates.items()
    }
    return {"workloads": list(map(heading, WORKLOADS)), "rates": medians}


def heading(workload: Workload) -> str:
    return f"`{workload.durability}`, {SINGLE if workload.batch == 1 else BATCHED}"
