"""A workflow with every type of step, which tests of the operators' views run up to the point that they need."""

from __future__ import annotations

import json
from collections.abc import Iterable
from typing import Any

from telha_queue import JobRecord, Queue, Scope
from telha_queue.data import STEPS_FAMILY
from telha_queue.facade.batching import batches
from telha_queue.model.workflow_rows import Rows
from telha_queue.testing import ManualClock, run_due
from telha_queue.worker import JSON, Job, Permanent, task
from telha_queue.workflows import CONTROL_TASKS, Flow, Step, TaskSpec, run_workflow, send_signal
from telha_queue.workflows.steps import encode_step

ACME = Scope.named("acme")
HOSTILE = "<b>\x1b[2J\ud800"
"""Markup, a terminal control sequence and a lone surrogate."""


class Ingest:
    """One run. The pages in `bad_pages` fail, and so does the last step while `publish_error` is set."""

    def __init__(self, queue: Queue, clock: ManualClock, pages: int = 3, scope: Scope = ACME) -> None:
        self.queue, self.clock, self.scope = queue, clock, scope
        self.calls: list[str] = []
        self.bad_pages: set[int] = set()
        self.publish_error: str | None = "the index is read-only"

        @task("embed", codec=JSON, keeps_result=True)
        def embed(job: Job, page: int) -> int:
            clock.advance(0.5)
            if page in self.bad_pages:
                raise Permanent(f"page {page} is blank")
            return page

        def work(name: str, secs: float, value: Any, error: str | None = None) -> Any:
            self.calls.append(name)
            clock.advance(secs)
            if error is not None:
                raise Permanent(error)
            return value

        def function(flow: Flow) -> None:
            flow.step("split", work, "split", 2, [f"page-{page}.png" for page in range(pages)])
            flow.gather("embed", [TaskSpec.of(embed.spec(page), json.loads) for page in range(pages)])
            flow.wait("approved", timeout_secs=86_400)
            flow.sleep("embargo", 3600)
            flow.step("publish", work, "publish", 4, "v2", self.publish_error)

        @task("ingest", codec=JSON)
        def ingest(job: Job) -> None:
            run_workflow(job, function, {})

        self._ingest, self._embed = ingest, embed
        self.job_id = ingest.enqueue(queue, scope).job_id

    @property
    def job(self) -> JobRecord:
        return self.queue.get(self.scope, self.job_id)

    def run(self, *, has_children: bool = True) -> Ingest:
        """Run all that is due. At first, that ends in the wait, or without children in the gather."""
        run_due(self.queue, [self._ingest, *CONTROL_TASKS, *[self._embed] * has_children], scope=self.scope)
        return self

    def signal(self, name: str, value: Any = True) -> Ingest:
        send_signal(self.queue, self.scope, self.job_id, name, value)
        return self.run()

    def finish(self) -> Ingest:
        """Run to the last step, with a wait of ten minutes."""
        self.run()
        self.clock.advance(600)
        self.signal("approved")
        self.clock.advance(3600)
        return self.run()


def put_rows(queue: Queue, rows: Iterable[tuple[bytes, bytes]]) -> None:
    """Write rows as any program could."""
    for batch in batches(rows, lambda row: len(row[1])):
        with queue.transaction() as tx:
            for key, value in batch:
                tx.put(STEPS_FAMILY, key, value)


def long_workflow(queue: Queue, steps: int, value: bytes = b"1") -> JobRecord:
    """Return a pending job with many stored steps."""
    job = queue.enqueue(ACME, "long")
    rows, numbers = Rows(queue, ACME, job.job_id), range(1, steps + 1)
    put_rows(queue, ((rows.step(n), encode_step(Step(n, "step", f"s{n}", n, n + 1, value=value))) for n in numbers))
    return job


def hostile_workflow(queue: Queue) -> JobRecord:
    """Return a suspended job with `HOSTILE` in every text, and with malformed rows."""
    queue.enqueue(ACME, "hostile")
    job = queue.release(queue.lease_next(ACME, "hostile", worker_id="w"), delay_secs=10**6)
    rows, raw, never = Rows(queue, ACME, job.job_id), HOSTILE.encode(errors="surrogatepass"), 2**64 - 1
    first = Step(1, HOSTILE, HOSTILE * 999, never, 1, received=HOSTILE, error=HOSTILE * 999, value=raw)
    put_rows(
        queue,
        [
            (rows.step(1), encode_step(first)),
            (rows.step(2), b"\xff"),
            (rows.step(3), b'{"number":9,"type":"step","name":"","started_at":0,"ended_at":[],"until":{},"error":0}'),
            (rows.step(3) + b"x", b""),
            (rows.open_step, encode_step(Step(5, "wait", HOSTILE, 1, until=never, signals=(HOSTILE,) * 999))),
            (rows.signals("")[:-1] + raw, raw * 99),
            (rows.signals("late") + b"\xff" * 24, b""),
        ],
    )
    return job
