"""A simulated one-hour workload for the dashboard screenshots."""

from __future__ import annotations

import json
import math
import random

from telha_queue.job import Exact, JobRecord
from telha_queue.queue import Queue
from telha_queue.reports import WorkerSchedule
from telha_queue.scope import Scope
from telha_queue.server.pages.history import Histories
from telha_queue.server.session import Session
from telha_queue.testing import ManualClock
from telha_queue.ticks import SCHEDULE_HEADER, TICK_HEADER, tick_key

ACME, GLOBEX, INITECH = (Scope.named(name) for name in ("acme", "globex", "initech"))
STEP_SECS = 5
WORKERS = ("host-a:41", "host-a:42", "host-b:7", "host-c:19")
KINDS = {"ingest:pdf": 6, "ingest:md": 3, "embed:chunk": 14, "mail:send": 4, "report:daily": 1}
"""Mean number of jobs enqueued per step."""
_TRACEBACK = """Traceback (most recent call last):
  File "ingest/parser.py", line 84, in parse
    text = client.read_page(document, page)
  File "ingest/client.py", line 31, in read_page
    raise ParserError(f"connection lost at page {page}")
ParserError: connection lost at page """


def error_of(kind: str, rng: random.Random) -> str:
    """Return a typical error for a job kind."""
    return {
        "ingest:pdf": f"{_TRACEBACK}{rng.randrange(1, 20)}",
        "ingest:md": f"FileNotFoundError: [Errno 2] No such file or directory: '/data/in/{rng.randrange(9999)}.md'",
        "embed:chunk": "RateLimited: HTTP 429 Too Many Requests",
        "mail:send": f"SMTPRecipientsRefused: mailbox 'u{rng.randrange(999)}@example.com' is full",
    }.get(kind, "KeyError: 'region'")


def enqueue_ticks(queue: Queue | Session, kind: str, error: str | None = None) -> WorkerSchedule:
    """Run the current tick of an hourly task, enqueue the next one, and return what a worker would announce."""
    schedule = WorkerSchedule(kind, ACME, "every 1 h", (queue.now_us(), queue.now_us() + 3_600_000_000))
    for at_us in schedule.ticks:
        headers = {SCHEDULE_HEADER: schedule.schedule, TICK_HEADER: str(at_us)}
        key = tick_key(kind, schedule.schedule, at_us)
        queue.enqueue(ACME, kind, not_before=at_us, idempotency_key=key, headers=headers)
    lease = queue.lease_next(ACME, Exact(kind), worker_id=WORKERS[0])
    if error is None:
        queue.complete(lease)
    else:
        queue.fail(lease, error, retryable=False)
    return schedule


class Workload:
    """Deterministically enqueues and processes jobs while advancing a manual clock."""

    def __init__(self, session: Session, clock: ManualClock, histories: Histories) -> None:
        self.session = session
        self._clock = clock
        self._histories = histories
        self._rng = random.Random(7)
        self._steps = 0

    def run(self) -> JobRecord:
        """Run the whole simulation and return a dead job for the details page."""
        self.simulate(2900)
        job = self.make_dead_job()
        self.simulate(200)
        self.lease_some()
        self.simulate(10)
        self.announce_workers()
        return job

    def simulate(self, secs: int) -> None:
        """Simulate `secs` seconds of traffic."""
        for _ in range(secs // STEP_SECS):
            self._steps += 1
            is_slow = 400 < self._steps < 450
            self._enqueue(1 + 0.3 * math.sin(self._steps / 45))
            self._work(12 if is_slow else 40)
            self._histories.record()

    def _enqueue(self, load_factor: float) -> None:
        for kind, rate in KINDS.items():
            for _ in range(round(rate * load_factor * self._rng.uniform(0.6, 1.4))):
                scope = self._rng.choices((ACME, GLOBEX, INITECH), (5, 3, 1))[0]
                path = f"inbox/{self._rng.randrange(9999)}.{'md' if kind == 'ingest:md' else 'pdf'}"
                payload = {"path": path, "pages": self._rng.randint(20, 90)}
                self.session.enqueue(scope, kind, json.dumps(payload).encode(), max_attempts=2)

    def _work(self, jobs: int) -> None:
        """Run up to `jobs` jobs, which finish at different times within one step."""
        leases = self.session.lease_many(None, jobs, worker_id=self._rng.choice(WORKERS))
        step_ms, run_ms = STEP_SECS * 1000, STEP_SECS * 1000 // jobs
        for lease in leases:
            self._clock.advance(secs=run_ms / 1000)
            if self._rng.random() < 0.03:
                self.session.fail(lease, error_of(lease.kind, self._rng), delay_secs=self._rng.randrange(60))
            else:
                self.session.complete(lease)
        self._clock.advance(secs=(step_ms - run_ms * len(leases)) / 1000)

    def lease_some(self) -> None:
        """Leave some jobs leased and some pending."""
        self._enqueue(1.5)
        for worker, jobs in zip(WORKERS, (4, 3, 2, 1), strict=True):
            self.session.lease_many(None, jobs, worker_id=worker)
            self._clock.advance(secs=1)

    def announce_workers(self) -> None:
        """List the busy workers and an idle one, each with a periodic task."""
        schedules, started_at = [enqueue_ticks(self.session, "report:daily")], self._clock() - 7_200_000_000
        for worker, running in zip((*WORKERS, "host-d:3"), (4, 3, 2, 1, 0), strict=True):
            load = {"concurrency": 8, "running": running, "schedules": schedules}
            self.session.announce_worker(None, map(Exact, KINDS), worker_id=worker, started_at=started_at, **load)

    def make_dead_job(self, scope: Scope = ACME, kind: str = "ingest:pdf") -> JobRecord:
        """Create a job that checkpoints, extends its lease and fails twice while other traffic continues."""
        self.session.enqueue(scope, kind, b'{"path": "reports/q3.pdf", "pages": 90}', priority=0, max_attempts=2)
        for worker in WORKERS[:2]:
            lease = self.session.lease_next(scope, Exact(kind), worker_id=worker)
            assert lease is not None
            self.simulate(40)
            self.session.checkpoint(lease, b"page 40 of 90")
            for _ in range(4):
                self.simulate(50)
                self.session.extend(lease)
            job = self.session.fail(lease, f"{_TRACEBACK}41", delay_secs=30)
            self.simulate(30)
        return job
