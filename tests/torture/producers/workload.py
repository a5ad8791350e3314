"""Threads and coroutines that enqueue through one `App`, in several scopes. Some use keys, and reuse them.

Pass criteria: each acknowledged call has exactly the job that it returned, in its scope and in its caller's order. A
rejected call has no job, and one with an unknown outcome at most one. A reused key returns its job or raises its
conflict, and no other call raises unless storage errors are expected. Finally, fsck finds nothing.
"""

from __future__ import annotations

import asyncio
import threading
import traceback
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from functools import partial
from itertools import pairwise
from uuid import UUID

from telha_queue import App, QueueConfig, Scope, Unique
from telha_queue.app.tasks import BoundTask
from telha_queue.errors import IdempotencyConflict, JobError, StorageError, UniqueConflict
from tests.polling import wait_until
from tests.rocks.kill_ledger import all_jobs
from tests.torture.children import TIMEOUT_SECS
from tests.torture.harness import Request, Result

THREADS, LOOPS, CALLERS = 8, 2, 32
SCOPES = ("app", "acme", "globex")
"""The first is the default, whose callers need no options."""


@dataclass
class Call:
    task: BoundTask
    tag: str
    conflict: type[JobError] | None = None
    """The error that it must raise."""
    is_repeat: bool = False
    outcome: UUID | JobError | None = None


class Producers:
    """Has the interface of the PostgreSQL `Workload`."""

    def __init__(
        self, location: str, request: Request, config: QueueConfig | None = None, *, storage_fails: bool = False
    ) -> None:
        self.app = App(location, config=config)
        self.calls: list[list[Call]] = [[] for _ in range(CALLERS)]
        """The finished calls of each caller."""
        self._task = self.app.task("work")(_work)
        self._request, self._storage_fails = request, storage_fails
        self._failures: list[str] = []
        self._stopping = False

    @contextmanager
    def running(self) -> Iterator[None]:
        targets = [partial(self._produce, caller) for caller in range(THREADS)]
        targets += [partial(self._run_loop, range(THREADS + loop, CALLERS, LOOPS)) for loop in range(LOOPS)]
        threads = [threading.Thread(target=self._report_errors, args=[each], daemon=True) for each in targets]
        for thread in threads:
            thread.start()
        try:
            yield
        finally:
            self._stopping = True
            self._wait(lambda: not any(thread.is_alive() for thread in threads), "a caller hangs")

    def advance(self, calls: int, outcome: type = UUID) -> bool:
        """Wait until every caller has made more calls with this type of outcome. Return False after a failure."""

        def has_advanced(made: list[Call], start: int) -> bool:
            return sum(isinstance(call.outcome, outcome) for call in made[start:]) >= calls

        starts = [len(made) for made in self.calls]
        self._wait(lambda: all(map(has_advanced, self.calls, starts)), f"a caller gets no {outcome.__name__}")
        return not self._failures

    def verify(self, cycles: int, counters: dict[str, int]) -> Result:
        """Compare the queue with the calls, and close it."""
        stored, positions, counts = defaultdict(list), {}, Counter(counters)
        with closing(self.app):
            failures = self._failures + [f"fsck: {finding}" for finding in self.app.queue.fsck().findings]
            for position, job in enumerate(all_jobs(self.app.queue)):
                stored[job.scope, job.payload].append(job.job_id)
                positions[job.job_id] = position
        unexplained = {job_id: key for key, ids in stored.items() for job_id in ids}
        for caller, calls in enumerate(self.calls):
            scope, order = Scope.named(SCOPES[caller % len(SCOPES)]), []
            for call in calls:
                ids, outcome = stored[scope, self._task.spec(call.tag).payload][:1], call.outcome
                is_tolerated = self._storage_fails and isinstance(outcome, StorageError)
                if not is_tolerated and not isinstance(outcome, call.conflict or UUID):
                    failures.append(f"unexpected: {call.tag} ended with {outcome!r}")
                counts[verdict := _classify(outcome)] += 1
                if ids and verdict != "rejected" and not call.conflict:
                    unexplained.pop(ids[0], None)
                if verdict == "acknowledged" and ids != [outcome]:
                    counts["lost"] += 1
                    failures.append(f"lost: {call.tag} returned {outcome}, but the queue has {ids}")
                elif verdict == "acknowledged" and not call.is_repeat:
                    order.append((positions[outcome], call.tag))
            failures += [f"reordered: {later[1]}" for earlier, later in pairwise(order) if later < earlier]
        failures += [f"phantom: {key}" for key in unexplained.values()]
        acknowledged, lost = counts.pop("acknowledged", 0), counts.pop("lost", 0)
        return Result(cycles, acknowledged, lost, len(unexplained), counters=counts, failures=tuple(failures))

    def _plan(self, caller: int) -> Iterator[Call]:
        """Yield a caller's calls. Each has its outcome before the next is requested."""
        rng, scope = self._request.rng("caller", caller), SCOPES[caller % len(SCOPES)]
        plain = self._task if scope == SCOPES[0] else self._task.options(scope=scope)
        while not self._stopping:
            tag, task, conflict = f"{caller}.{len(self.calls[caller])}", plain, None
            if caller % 5 == 0:
                task, conflict = plain.options(idempotency_key=tag), IdempotencyConflict
            elif caller % 5 == 1:
                task, conflict = plain.options(unique=Unique(tag, on_conflict="raise")), UniqueConflict
            yield (call := Call(task, tag))
            if conflict and isinstance(call.outcome, UUID) and rng.random() < 0.1:
                yield Call(task, f"{tag} changed", conflict)
                if conflict is IdempotencyConflict:
                    yield Call(task, tag, is_repeat=True)

    def _produce(self, caller: int) -> None:
        for call in self._plan(caller):
            with self._recording(caller, call):
                call.outcome = call.task.enqueue(call.tag).job_id

    def _run_loop(self, callers: range) -> None:
        async def produce(caller: int) -> None:
            for call in self._plan(caller):
                with self._recording(caller, call):
                    call.outcome = (await call.task.enqueue_async(call.tag)).job_id

        async def produce_all() -> None:
            await asyncio.gather(*map(produce, callers))

        asyncio.run(produce_all())

    @contextmanager
    def _recording(self, caller: int, call: Call) -> Iterator[None]:
        try:
            yield
        except JobError as error:
            call.outcome = error.with_traceback(None)
        self.calls[caller].append(call)

    def _report_errors(self, target: Callable[[], None]) -> None:
        try:
            target()
        except BaseException:  # noqa: BLE001  # reported as a failure of the run
            self._failures.append(f"a caller raised: {traceback.format_exc()}")

    def _wait(self, condition: Callable[[], bool], failure: str) -> None:
        try:
            wait_until(lambda: self._failures or condition(), TIMEOUT_SECS)
        except AssertionError:
            self._failures.append(failure)


def _work(tag: str) -> None:
    """No worker runs."""


def _classify(outcome: object) -> str:
    if isinstance(outcome, UUID):
        return "acknowledged"
    return "unknown outcomes" if isinstance(outcome, StorageError) and outcome.outcome == "unknown" else "rejected"
