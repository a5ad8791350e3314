"""Check that pages and lists cost about the same in a queue of 1,000,000 jobs as in one of 10,000.

In both queues, half of the jobs are dead, a quarter completed and a quarter pending, in ten scopes and five kinds. The
queues are reopened before the timing and, on PostgreSQL, vacuumed. Nothing writes to them meanwhile.

A result is the ratio of median times, with the two queues alternating for three seconds. Pages are fetched over
loopback HTTP. The first call on the large queue is reported separately, because it may fill a cache. The search
examines 10,000 jobs in both queues.

Known limit: on RocksDB, listing the newest jobs of all states can exceed its bound of 2. Version 0.6.0 measured 2.48
(4.9 ms against 2.0 ms).
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from statistics import median
from urllib.request import ProxyHandler, build_opener

import psycopg

from bench import both_engines
from bench.both_engines import alternate, open_queue
from bench.load import Measurement, Options, format_secs, random_bytes, time_call, wait_until_idle
from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.search import JobFilter
from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings

SMALL_JOBS, LARGE_JOBS = 10_000, 1_000_000
MAX_RATIO = 2
CONFIG = QueueConfig(durability="os")
SCOPES = [Scope.named(f"tenant-{number}") for number in range(10)]
ROUND_JOBS = 200
SPECS = [JobSpec(f"kind-{number % 5}", random_bytes(200)) for number in range(ROUND_JOBS)]
PATHS = {
    "overview": "/",
    "overview of one scope": "/?scope=tenant-3",
    "jobs page": "/jobs",
    "dead jobs page": "/jobs?state=dead",
    "failure causes page": "/dead",
    "HTTP list, newest first": "/v1/work-items?newest=true&state=dead",
    "HTTP list, key order": "/v1/work-items?state=dead",
}
CALLS: dict[str, Callable[[Queue], object]] = {
    "`list`, newest of all states": lambda queue: queue.list(newest=True),
    "`list`, newest dead of one scope": lambda queue: queue.list(SCOPES[3], state=JobState.DEAD, newest=True),
    "`search` without a match": lambda queue: queue.search(JobFilter(error="no such error")),
}


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench dashboard", description=__doc__)
    return both_engines.run(_run, both_engines.parse_arguments(parser))


def fill(queue: Queue, jobs: int) -> None:
    """Add jobs of which half are dead, a quarter completed and a quarter pending, spread evenly over time."""
    for number in range(jobs // ROUND_JOBS):
        scope = SCOPES[number % len(SCOPES)]
        queue.enqueue_many(scope, SPECS)
        leased = queue.lease_many(scope, 3 * ROUND_JOBS // 4, worker_id=f"worker-{number % 7}")
        queue.complete_many(leased[::3])
        del leased[::3]
        errors = (f"{job.kind}: no answer within {number} ms" for job in leased)
        queue.fail_many(list(zip(leased, errors, strict=True)), retryable=False)


def _run(engine: str, new_location: Callable[[], str], options: Options) -> Iterator[Measurement]:
    with ExitStack() as stack:
        queues, urls = [], []
        for jobs in (LARGE_JOBS // options.size(1, 20), SMALL_JOBS):
            location = new_location()
            with open_queue(location, CONFIG) as queue:
                fill(queue, jobs)
                queue.counts()  # a running queue has them cached, and saves them on close
            if engine == "postgres":
                with psycopg.connect(location, autocommit=True) as connection:
                    connection.execute("VACUUM ANALYZE")  # so that autovacuum does not start during the timing
            queues.append(stack.enter_context(open_queue(location, CONFIG)))
            directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
            settings = ServerSettings(grpc=None, http="127.0.0.1:0", anonymous=True)
            server = stack.enter_context(Server(queues[-1], directory, settings))
            urls.append(server.listeners[0].address)
        wait_until_idle()
        for label, path in PATHS.items():
            yield compare(label, [partial(fetch, url + path) for url in urls], options)
        for label, call in CALLS.items():
            yield compare(label, [partial(call, queue) for queue in queues], options)


def compare(label: str, calls: list[Callable[[], object]], options: Options) -> Measurement:
    """Time the same call on the large and the small queue."""
    timers = [partial(time_call, call) for call in calls]
    first_secs, _ = (timer() for timer in timers)
    large, small = map(median, alternate(timers, options.size(3, 1), 1000))
    detail = f"{format_secs(large)} vs {format_secs(small)}; first call {format_secs(first_secs)}"
    return Measurement(label, large / small, MAX_RATIO, detail=detail)


def fetch(url: str) -> None:
    with build_opener(ProxyHandler({})).open(url) as response:
        response.read()


if __name__ == "__main__":
    sys.exit(main())
