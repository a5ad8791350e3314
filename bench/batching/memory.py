"""How much a worker's peak memory grows while it drains a backlog, with and without prefetching."""

from __future__ import annotations

import sys

from bench.batching import LIMIT_SECS
from bench.load import FILL_BATCH, Options, memory_bytes, open_shared
from bench.peers.protocol import expect
from bench.peers.rounds import scratch_directory
from bench.programs import Programs
from bench.tasks import DOCUMENT
from bench.workloads import check_counts
from telha_queue import App

PREFETCHES = {"0": 0, '"auto"': "auto"}
LARGE_TEXT = "x" * (2**20 - 100)
"""Leaves room for the JSON around it in a payload of 1 MiB."""

app = App("queue")


@app.task("discard")
def discard(text: str) -> None:
    pass


def run(options: Options) -> dict[str, dict[str, int]]:
    """Return the growth in bytes, by payload size and setting."""
    return {
        payloads: {f"`prefetch={prefetch}`": _measure(options, large_jobs, prefetch) for prefetch in PREFETCHES}
        for payloads, large_jobs in {"small": 0, "1 MiB": options.size(300, 3)}.items()
    }


def _measure(options: Options, large_jobs: int, prefetch: str) -> int:
    """The large jobs follow small ones, so that they reach a worker that already prefetches as many as it will."""
    batches = [[discard.spec(DOCUMENT)] * FILL_BATCH] * options.size(10, 1) + [[discard.spec(LARGE_TEXT)]] * large_jobs
    with scratch_directory(options.folder) as directory, open_shared(directory / "queue", "os") as queue:
        for batch in batches:
            queue.enqueue_many(app.scope, batch)
        growth = Programs(directory).call(f"{__name__} {prefetch}")
        check_counts(queue, completed=sum(map(len, batches)))
    return growth


def _drain(prefetch: str) -> int:
    worker = app.worker(prefetch=PREFETCHES[prefetch])
    before = memory_bytes("VmRSS")
    with worker:
        expect(worker.wait_idle(LIMIT_SECS), f"the worker did not finish in {LIMIT_SECS} s")
    return memory_bytes("VmHWM") - before


if __name__ == "__main__":
    print(_drain(sys.argv[1]))
