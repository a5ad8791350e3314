"""Run the multi-process comparison and format its section of bench/results/peers.md."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from statistics import median

from bench.peers.adapters.beanstalkd import Beanstalkd
from bench.peers.adapters.local_queue import LocalQueue
from bench.peers.adapters.redis_streams import RedisStreams, RedisStreamsDirect
from bench.peers.adapters.telha_processes import TelhaCombining, TelhaServed, TelhaShared
from bench.peers.measure import PAYLOAD_BYTES, Workload
from bench.peers.processes.owner import IDLE_CLIENTS, IDLE_PROCESSES, cold_start_ms, idle_memory_mb
from bench.peers.processes.throughput import jobs_per_sec
from bench.peers.protocol import Durability, Peer
from bench.peers.report import PROCESSES_HEADING, table, wrap
from bench.peers.rounds import BATCH, BATCHED, CLIENTS, SINGLE, Failures, rotated, scratch_directory

SUBJECTS = (TelhaShared(), TelhaCombining(), TelhaServed())
QUEUES = (*SUBJECTS, RedisStreams(), RedisStreamsDirect(), Beanstalkd(), LocalQueue())
TARGETS = {
    Workload(Durability.OS, 1, CLIENTS): 1.25,
    Workload(Durability.OS, BATCH, CLIENTS): 2.2,
    Workload(Durability.SYNC, 1, CLIENTS): 1.8,
    Workload(Durability.SYNC, BATCH, CLIENTS): 1.8,
}
"""The lowest acceptable ratio to the fastest peer's throughput. Bare hiredis is an upper reference, not a peer."""
OWNER_COSTS = (  # label, measurement, repeats, unit, limit
    ("Cold start: import, create the queue, start the owner and enqueue", cold_start_ms, 7, "ms", 300),
    (f"Peak memory with {IDLE_CLIENTS} waiting clients in {IDLE_PROCESSES} processes", idle_memory_mb, 1, "MB", 300),
)
INTRODUCTION = """\
{clients} client processes each loop over enqueue, lease and complete for {secs:g} s, with {payload}-byte payloads. \
Values are medians of {repeats} rounds. Each run checks that the jobs enqueued equal those completed plus those left. \
`make bench-peers ARGS="--only processes"` rewrites this section."""
CONFIGURATION = """\
The `complete_and_lease` row completes a job and leases the next in one call (`finish_many` for batches), so that, \
like beanstalkd, it makes two durable writes per job instead of three. \
Servers listen on Unix sockets, with the [settings](#settings) above. Redis is measured through redis-py. The bare \
hiredis row uses only that library's encoder and parser on a socket; it is an upper reference and is left out of the \
ratios. beanstalkd's client also writes straight to a socket. localqueue is a \
multi-process queue on SQLite, set to {settings.sync} for `sync` and {settings.os} for `os`, which still fsyncs at \
checkpoints. It can batch only enqueues. [Profiles](profiles.md#shared-mode) shows where \
telha-queue spends its time."""

Rates = dict[str, dict[Workload, list[float]]]  # queue name -> workload -> jobs/s in each round


def measure_rates(
    queues: Sequence[Peer], repeats: int, secs: float, parent: Path, failures: Failures, log: Callable[[str], None]
) -> Rates:
    """Run all rounds. A queue that fails is recorded in `failures` and has no results."""
    rates: Rates = {queue.name: {workload: [] for workload in TARGETS} for queue in queues}
    for number in range(repeats):
        for workload in TARGETS:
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


def measure_owner(parent: Path) -> str:
    """Measure the background owner and return a table of its costs."""
    rows = []
    for label, measure, repeats, unit, limit in OWNER_COSTS:
        values = []
        for _ in range(repeats):
            with scratch_directory(parent) as directory:
                values.append(measure(directory))
        value = median(values)
        rows.append([label, f"{value:.0f} {unit}: {status(value < limit)}", f"under {limit} {unit}"])
    return table(["Background owner", "Result", "Target"], rows)


def format_section(rates: Rates, versions: dict[str, str], repeats: int, secs: float, extras: Iterable[str]) -> str:
    introduction = INTRODUCTION.format(clients=CLIENTS, secs=secs, payload=PAYLOAD_BYTES, repeats=repeats)
    rows = [
        [name, *(f"{round(median(rounds), -1):,.0f}" for rounds in results.values()), versions[name]]
        for name, results in rates.items()
    ]
    parts = [PROCESSES_HEADING, wrap(introduction, ""), table(["Jobs/s", *map(heading, TARGETS), "Version"], rows)]
    parts += [ratios_table(rates), wrap(CONFIGURATION.format(settings=LocalQueue.settings), ""), *extras]
    return "\n\n".join(part.strip() for part in parts if part) + "\n"


def ratios_table(rates: Rates) -> str:
    """Compare each subject, round by round, with the peer that has the highest median."""
    subjects = [subject.name for subject in SUBJECTS if subject.name in rates]
    peers = [name for name in rates if name not in (*subjects, RedisStreamsDirect.name)]
    if not subjects or not peers:
        return ""
    columns = [["Fastest peer", "Target", *subjects]]
    for workload, target in TARGETS.items():
        _, fastest = max((median(rates[name][workload]), name) for name in peers)
        columns.append([fastest, f"{target:g}"])
        for name in subjects:
            pairs = zip(rates[name][workload], rates[fastest][workload], strict=True)
            ratios = sorted(ours / theirs for ours, theirs in pairs)
            ratio = median(ratios)
            columns[-1].append(f"**{ratio:.2f}** ({ratios[0]:.2f} to {ratios[-1]:.2f}): {status(ratio >= target)}")
    return table(["Ratio to the fastest peer", *map(heading, TARGETS)], list(zip(*columns, strict=True)))


def heading(workload: Workload) -> str:
    return f"`{workload.durability}`, {SINGLE if workload.batch == 1 else BATCHED}"


def status(is_met: bool) -> str:
    return "met" if is_met else "not met"
