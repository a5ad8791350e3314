"""The application and operator of the workflow harnesses: it starts, signals, cancels and retries the workflows."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import Any, TypeVar
from uuid import UUID

from telha_queue import JobRecord, JobState
from telha_queue.errors import InvalidTransition, StorageError
from telha_queue.job import shown_error
from telha_queue.workflows import read_steps, retry_from, send_signal
from tests.torture.harness import Request
from tests.torture.workflows.ledger import Entry, Ledger, Oracle
from tests.torture.workflows.plans import plan, signal_value
from tests.torture.workflows.worker import FATAL, Workload

T = TypeVar("T")

OPEN_ROOTS = 40
CANCELLED_SHARE = 0.15
RESENDS = 10


class Driver:
    """Reacts to the ledger. It never wakes a workflow except by a planned signal, cancellation or retry."""

    WORKLOAD = Workload
    KINDS: tuple[str, ...] = ("sync", "async")
    """Those of the roots."""
    KILL_RATE = 1
    """Multiplies the number of kills per event."""

    def __init__(self, request: Request, workload: Workload, ledger: Ledger) -> None:
        self._request, self._workload, self._ledger = request, workload, ledger
        self._queue, self._scope = workload.app.queue, workload.app.scope
        self._unstarted = [f"{request.seed}-{number}" for number in reversed(range(request.cycles))]
        self._open: dict[str, UUID] = {}
        self._handled: set[tuple[str, str, str]] = set()
        self._late: list[Entry] = []
        """The waits whose signal is sent once the workflow has been released."""
        self._until_cancel: dict[str, int] = {}
        """By root, the number of further events in its tree at which it is cancelled."""
        self.results: dict[str, Any] = {}
        self.failures: list[str] = []
        self.counters: Counter[str] = Counter()
        self.pids: set[int] = set()
        """The workers that have run a job."""

    @property
    def is_done(self) -> bool:
        return not self._unstarted and not self._open

    @property
    def progress(self) -> int:
        """The number of distinct events so far, which a workflow that only repeats itself does not increase."""
        return len(self._handled)

    def advance(self) -> None:
        """Do everything that is due."""
        while self._unstarted and len(self._open) < OPEN_ROOTS:
            self._start(self._unstarted.pop())
        for entry in self._ledger.read():
            self.pids.add(entry.pid)
            if entry[:3] not in self._handled:
                self._handled.add(entry[:3])
                self._react(entry)
        self._late = [entry for entry in self._late if not self._signal_if_released(entry)]
        for path, job_id in [*self._open.items()]:
            self._check(path, self._call(self._queue.get, self._scope, job_id))

    def describe_unfinished(self) -> list[str]:
        """Return the state and last step of each root that has not finished."""
        return [
            f"{path} is stuck: {self._queue.get(self._scope, job_id).state.name}, "
            f"at {[step.name for step in read_steps(self._queue, self._scope, job_id)][-1:]}"
            for path, job_id in self._open.items()
        ]

    def check_results(self, oracle: Oracle) -> Iterator[str]:
        """Yield a failure for each wrong result."""
        for path, result in self.results.items():
            yield from oracle.check_result(path, result)

    def _kind(self, path: str) -> str:
        return self.KINDS[int(path.rpartition("-")[2]) % len(self.KINDS)]

    def _start(self, path: str) -> None:
        rng = self._request.rng(path)
        workflow = self._workload.tasks[self._kind(path)].options(idempotency_key=path)
        self._open[path] = self._call(workflow.enqueue, path).job_id
        if rng.random() < CANCELLED_SHARE and all(stage.type != "defer" for stage in plan(path)):
            self._until_cancel[path] = rng.randint(1, 20)

    def _react(self, entry: Entry) -> None:
        for stage in plan(entry.path) if entry.event in ("began", "reached") else ():
            for number, timing in enumerate(stage.timings):
                if entry.name != ("" if timing == "early" else f"{stage.name}.{number}"):
                    continue
                if timing == "late":
                    self._late.append(entry)
                else:
                    self._signal(entry, stage.name, number)
            if stage.type == "timeouts" and entry.name == f"{stage.name}.1":
                self._signal(entry, stage.name, 0)
                self._signal(entry, stage.name, 1, " sent")
        root = entry.path.partition("/")[0]
        if root in self._until_cancel and root in self._open:
            self._until_cancel[root] -= 1
            if self._until_cancel[root] == 0:
                with suppress(InvalidTransition):  # it has ended
                    self._call(self._queue.cancel, self._scope, self._open[root])

    def _signal_if_released(self, entry: Entry) -> bool:
        steps = self._call(lambda: [*read_steps(self._queue, self._scope, UUID(entry.job_id))])
        if is_released := any(step.name == entry.name for step in steps):
            name, _, number = entry.name.partition(".")
            self._signal(entry, name, int(number))
        return is_released

    def _signal(self, entry: Entry, stage: str, number: int, suffix: str = "") -> None:
        value, job_id = signal_value(entry.path, stage, number), UUID(entry.job_id)
        for _ in range(self._request.rng(value).choice((1, 1, 2))):
            self._call(send_signal, self._queue, self._scope, job_id, stage + suffix, value, idempotency_key=value)
        self.counters["signals"] += 1

    def _check(self, path: str, root: JobRecord) -> None:
        if root.state is JobState.COMPLETED:
            self.results[path] = json.loads(root.result)
            del self._open[path]
        elif root.state is JobState.DEAD:
            with suppress(InvalidTransition):  # a retry with an unknown outcome had succeeded
                self._retry(path, root)

    def _retry(self, path: str, root: JobRecord) -> None:
        error = shown_error(root) or ""
        if root.dead_reason == "cancelled" and path in self._until_cancel:
            self.counters["cancellations"] += 1
        elif FATAL not in error:
            self.failures.append(f"{path} is dead: {root.dead_reason}: {error}")
            del self._open[path]
            return
        elif "ChildFailed" not in error and self._request.rng(path, "rewind").random() < 0.5:
            step = error.partition(f"{FATAL} after ")[2].split()[0]
            self._ledger.rewinds[path, step] = root.lease_generation
            self.counters["retries from an earlier step"] += 1
            self._call(retry_from, self._queue, self._scope, root.job_id, step)
            return
        self.counters["retries"] += 1
        self._call(self._queue.retry, self._scope, root.job_id)

    def _call(self, function: Callable[..., T], *args: Any, **kwargs: Any) -> T:
        """Repeat a call whose outcome a kill has made unknown."""
        for _ in range(RESENDS):
            try:
                return function(*args, **kwargs)
            except StorageError as error:
                if error.outcome != "unknown":
                    raise
        return function(*args, **kwargs)
