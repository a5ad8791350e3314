"""Check that sleeping workflows hold no worker slot, and add no idle CPU time or memory."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from bench.load import FILL_BATCH, Measurement, Options, pause, wait_until_idle
from bench.peers.protocol import expect
from bench.usage import cpu_secs, total
from bench.workflows import LIMIT_SECS
from bench.workflows.application import Workflows, serving
from bench.workflows.stores import DIRECTORY, Store, empty_store
from telha_queue import JobState, QueueConfig

CPU, MEMORY, RESTARTED = "idle CPU", "memory", "memory after a restart"
UNITS = {CPU: "% of a core", MEMORY: "MB", RESTARTED: "MB"}
BOUNDS = {CPU: 0.1, MEMORY: 5, RESTARTED: 5}
"""The growth that counts as none. On 99,000 workflows, 5 MB is 50 bytes each."""
SETTLE_SECS = 2

Sample = dict[tuple[str, str], float]
"""Each figure of `UNITS`, by process and figure."""


def run(options: Options, engine: str) -> Iterator[Measurement]:
    counts = options.size(1000, 20), options.size(100_000, 200)
    few, many = (_measure(options, engine, count) for count in counts)
    return summarize(engine, counts, few, many)


def summarize(engine: str, counts: tuple[int, int], few: Sample, many: Sample) -> Iterator[Measurement]:
    for (process, figure), value in many.items():
        base = few[process, figure]
        label = f"{engine}, {counts[1]:,} vs {counts[0]:,} sleeping, growth of the {process}'s {figure}"
        detail = f"{value:,.2f} vs {base:,.2f} {UNITS[figure]}"
        # Any jobs fill the owner's write buffers and cache, which have their own limits.
        bound = None if process == "owner" and figure != CPU else BOUNDS[figure]
        yield Measurement(label, value - base, bound, unit=UNITS[figure], detail=detail)


def _measure(options: Options, engine: str, count: int) -> Sample:
    idle_secs = 0.2 if options.quick else QueueConfig().reaper_interval_secs  # includes one pass of each reaper
    sample: Sample = {}
    with empty_store(engine, options) as store:
        with serving(store.location, store.directory) as (workflows, worker_pid):
            _put_to_sleep(workflows, count)
            processes = _processes(engine, store, worker_pid)
            if not options.quick:  # the reaper's next pass may compact the rows that the load has deleted
                pause(idle_secs + SETTLE_SECS)
                wait_until_idle(lambda: total(cpu_secs, store.pids()))
            before = {name: total(cpu_secs, pids()) for name, pids in processes.items()}
            pause(idle_secs)
            for name, pids in processes.items():
                sample[name, CPU] = 100 * (total(cpu_secs, pids()) - before[name]) / idle_secs
                sample[name, MEMORY] = total(_private_megabytes, pids())
        if engine == DIRECTORY:
            with serving(store.location, store.directory):
                pause(0 if options.quick else SETTLE_SECS)
                sample["owner", RESTARTED] = total(_private_megabytes, store.pids())
    return sample


def _processes(engine: str, store: Store, worker_pid: int) -> dict[str, Callable[[], list[int]]]:
    return {"worker": lambda: [worker_pid], "owner" if engine == DIRECTORY else "database": store.pids}


def _put_to_sleep(workflows: Workflows, count: int) -> None:
    """Run each workflow up to its sleep, and check that none is then leased or ready."""
    queue, scope, specs = workflows.app.queue, workflows.app.scope, [workflows.sleeper.spec()] * FILL_BATCH
    for remaining in range(count, 0, -FILL_BATCH):
        queue.enqueue_many(scope, specs[:remaining])
    workflows.chain.enqueue(0).result(LIMIT_SECS)  # leased last, so it needs a slot that a sleeper has given up
    deadline = time.monotonic() + LIMIT_SECS
    while (counts := queue.counts())[JobState.LEASED]:
        expect(time.monotonic() < deadline, f"{counts[JobState.LEASED]} sleeping workflows hold a lease")
        pause(0.05)
    expect((counts[JobState.PENDING], queue.ready_count(scope)) == (count, 0), "some workflows are not asleep")


def _private_megabytes(pid: int) -> float:
    """Return the resident memory that no file or shared segment backs."""
    return int(re.search(r"RssAnon:\s+(\d+)|$", Path(f"/proc/{pid}/status").read_text())[1] or 0) * 1024 / 1e6
