"""Concurrent clients whose work is afterwards replayed on the memory engine, without faults.

Pass criteria: no call raises; every reply, job, event trail, count, data row and feed entry equals that of the replay;
and fsck finds nothing.
"""

from __future__ import annotations

import threading
import time
import traceback
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from itertools import cycle

from telha_queue import JobRecord, JobSpec, Queue, QueueConfig, Scope, connect
from telha_queue.engines.memory import MemoryEngine
from tests.torture.harness import Request, Result
from tests.torture.postgres.scenarios import CONTENDED, SCENARIOS, TABLE

CLIENTS = 4
SPARE_JOBS = 50
"""Keeps the contended scope from running empty."""
CONFIG = QueueConfig(lease_ttl_secs=3600)
PATIENCE_SECS = 120


class Workload:
    """Prepares the queue at `url`, runs the clients and verifies their work. Each pauses after every call."""

    def __init__(self, url: str, request: Request, *, pause_secs: float = 0) -> None:
        self.overrides: dict[int, Callable[..., Iterator[object]]] = {}
        """A scenario for a client to repeat instead of its usual ones."""
        self.longest_call_secs: defaultdict[int, float] = defaultdict(float)
        self._pause_secs = pause_secs
        self._url = url
        self._request = request
        self._history = []
        self._failures: list[str] = []
        self._rounds = [0] * CLIENTS
        self._progress = threading.Condition()
        self._stopping = False
        with connect(url, config=CONFIG) as queue:
            _prepare(queue)

    @contextmanager
    def running(
        self, url: str = "", host: Callable[[int], AbstractContextManager[object]] = nullcontext
    ) -> Iterator[None]:
        """Run the clients against the queue, or a proxy at `url`. Each finishes its last scenario.

        A client's thread runs inside `host(client)`.
        """
        threads = [
            threading.Thread(target=self._work, args=[url or self._url, client, host(client)], daemon=True)
            for client in range(CLIENTS)
        ]
        for thread in threads:
            thread.start()
        try:
            yield
        finally:
            self._stopping = True
        for thread in threads:
            thread.join(PATIENCE_SECS)
            if thread.is_alive():
                self._failures.append("a client hangs")

    def advance(self, scenarios: int = 2) -> bool:
        """Wait until every client has finished some more scenarios. Return False after a failure."""
        with self._progress:
            targets = [done + scenarios for done in self._rounds]
            if not self._progress.wait_for(
                lambda: self._failures or all(map(int.__ge__, self._rounds, targets)), PATIENCE_SECS
            ):
                self._failures.append("the clients make no progress")
            return not self._failures

    def wait(self, secs: float) -> None:
        """Let the clients work for some time, or until a failure."""
        with self._progress:
            self._progress.wait_for(lambda: self._failures, secs)

    def verify(self, cycles: int, counters: dict[str, int]) -> Result:
        """Compare the queue with the replay."""
        failures = list(self._failures)
        with Queue(MemoryEngine(CONFIG), CONFIG) as reference, connect(self._url, config=CONFIG) as queue:
            _prepare(reference)
            for scenario, scope, tag, replies in self._history:
                if replies != (replayed := _summarize(scenario(reference, scope, tag))):
                    failures.append(f"{scenario.__name__} {tag} returned {replies} instead of {replayed}")
            expected, stored = Counter(_final_contents(reference)), Counter(_final_contents(queue))
            failures += [f"fsck: {finding}" for finding in queue.fsck().findings]
        lost, phantom = expected - stored, stored - expected
        failures += [f"lost: {item}" for item in lost] + [f"phantom: {item}" for item in phantom]
        acknowledged = sum(len(replies) for *_, replies in self._history)
        return Result(cycles, acknowledged, lost.total(), phantom.total(), counters=counters, failures=tuple(failures))

    def _work(self, url: str, client: int, host: AbstractContextManager[object]) -> None:
        scope = Scope.named(f"client-{client}")
        scenarios = cycle(self._request.rng("client", client).sample(SCENARIOS, len(SCENARIOS)))
        try:
            with host, connect(url, config=CONFIG, patience_secs=PATIENCE_SECS) as queue:
                while not self._stopping:
                    scenario = self.overrides.get(client) or next(scenarios)
                    tag = f"{client}.{self._rounds[client]}".encode()
                    replies = _summarize(self._paced(client, scenario(queue, scope, tag)))
                    with self._progress:
                        self._history.append((scenario, scope, tag, replies))
                        self._rounds[client] += 1
                        self._progress.notify_all()
        except Exception:  # noqa: BLE001  # reported as a failure of the run
            with self._progress:
                self._failures.append(f"client {client} raised: {traceback.format_exc()}")
                self._progress.notify_all()

    def _paced(self, client: int, replies: Iterator[object]) -> Iterator[object]:
        started = time.monotonic()
        for reply in replies:
            self.longest_call_secs[client] = max(self.longest_call_secs[client], time.monotonic() - started)
            yield reply
            self.wait(self._pause_secs)
            started = time.monotonic()


def _prepare(queue: Queue) -> None:
    queue.keep_changes(10_000_000)
    queue.enqueue_many(CONTENDED, [JobSpec("spare")] * SPARE_JOBS)


def _summarize(value):
    """Reduce a reply to what does not depend on ids or times."""
    if isinstance(value, JobRecord):
        trail = tuple((event.transition, event.count) for event in value.events)
        contents = value.payload.rstrip(b"\0"), value.durable_continuation, value.result_bytes
        return value.kind, value.state, value.attempts, value.lease_generation, value.is_archived, contents, trail
    if isinstance(value, list | tuple | Iterator):
        return tuple(map(_summarize, value))
    return value


def _final_contents(queue: Queue) -> Iterator[object]:
    """Finish the contended jobs, then yield everything that is stored."""
    queue.complete_many(queue.lease_many(CONTENDED, SPARE_JOBS, worker_id="w"))
    for archived in (False, True):
        jobs = [None]
        while jobs := queue.list(limit=1000, after=jobs[-1], archived=archived):
            yield from map(_summarize, jobs)
    page = queue.changes(limit=1000)
    while page.changes:
        yield from (("change", change.kind, change.transition) for change in page.changes)
        page = queue.changes(page.after, limit=1000)
    yield from queue.data(TABLE).scan()
    yield from queue.counts().items()
