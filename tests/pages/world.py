"""A queue with half an hour behind it, as a small company has one: for pictures of the dashboard."""

from __future__ import annotations

import json
import random

from telha_queue.job import Exact, JobRecord
from telha_queue.scope import Scope
from telha_queue.server.pages.history import Histories
from telha_queue.server.session import Session
from telha_queue.testing import ManualClock

ACME, GLOBEX, INITECH = (Scope.named(name) for name in ("acme", "globex", "initech"))
STEP_SECS = 5
WORKERS = ("host-a:41", "host-a:42", "host-b:7", "host-c:19")
KINDS = {"ingest:pdf": 6, "ingest:md": 3, "embed:chunk": 14, "mail:send": 4, "report:daily": 1}
"""How often each is enqueued."""
_TRACEBACK = """Traceback (most recent call last):
  File "ingest/parser.py", line 84, in parse
    answer = client.post(url, body, timeout=300)
  File "ingest/client.py", line 31, in post
    raise TimeoutError(f"no answer from the parser within {timeout} s")
TimeoutError: no answer from the parser within 300 s"""


def error_of(kind: str, dice: random.Random) -> str:
    """What goes wrong in a kind of work."""
    return {
        "ingest:pdf": _TRACEBACK,
        "ingest:md": f"FileNotFoundError: [Errno 2] No such file or directory: '/data/in/{dice.randrange(9999)}.md'",
        "embed:chunk": "RateLimited: HTTP 429 Too Many Requests",
        "mail:send": f"SMTPRecipientsRefused: mailbox 'u{dice.randrange(999)}@example.com' is full",
    }.get(kind, "KeyError: 'region'")


class World:
    """Turns the clock and has jobs done on the way; the same every time."""

    def __init__(self, session: Session, clock: ManualClock, histories: Histories) -> None:
        self.session = session
        self._clock = clock
        self._histories = histories
        self._dice = random.Random(7)
        self._steps = 0

    def half_an_hour(self) -> JobRecord:
        """All of it; returns a dead job that is worth a look."""
        self.live(1100)
        job = self.kill()
        self.live(200)
        self.lease_some()
        self.live(10)
        return job

    def live(self, secs: int) -> None:
        """Let so much time pass."""
        for _ in range(secs // STEP_SECS):
            self._steps += 1
            is_slow = 100 < self._steps < 130
            self._enqueue(1.0)
            self._work(12 if is_slow else 40)
            self._clock.advance(secs=STEP_SECS)
            self._histories.sample()

    def _enqueue(self, much: float) -> None:
        for kind, often in KINDS.items():
            for _ in range(round(often * much * self._dice.uniform(0.6, 1.4))):
                scope = self._dice.choices((ACME, GLOBEX, INITECH), (5, 3, 1))[0]
                payload = {"path": f"inbox/{self._dice.randrange(9999)}.{kind[-3:]}", "pages": self._dice.randrange(90)}
                self.session.enqueue(scope, kind, json.dumps(payload).encode(), max_attempts=2)

    def _work(self, jobs: int) -> None:
        for lease in self.session.lease_many(None, jobs, worker_id=self._dice.choice(WORKERS)):
            if self._dice.random() < 0.03:
                self.session.fail(lease, error_of(lease.kind, self._dice), delay_secs=self._dice.randrange(60))
            else:
                self.session.complete(lease)

    def lease_some(self) -> None:
        """Leave a few jobs at work for good, and some in line."""
        self._enqueue(1.5)
        for worker, jobs in zip(WORKERS, (4, 3, 2, 1), strict=True):
            self.session.lease_many(None, jobs, worker_id=worker)
            self._clock.advance(secs=1)

    def kill(self, scope: Scope = ACME, kind: str = "ingest:pdf") -> JobRecord:
        """A job that fails twice and is dead, while others go on: a trail worth reading."""
        self.session.enqueue(scope, kind, b'{"path": "reports/q3.pdf", "pages": 90}', priority=0, max_attempts=2)
        for worker in WORKERS[:2]:
            lease = self.session.lease_next(scope, Exact(kind), worker_id=worker)
            assert lease is not None
            self.live(40)
            self.session.checkpoint(lease, b"page 40 of 90")
            for _ in range(4):
                self.live(50)
                self.session.extend(lease)
            job = self.session.fail(lease, _TRACEBACK, delay_secs=30)
            self.live(30)
        return job
