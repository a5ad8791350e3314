"""The cases that repeat one call of an interface, and the program that times them.

It prints the calls per second of each case that it is given, or the error of one that fails, such as an operation that
an older release lacks. The cases share one queue of pending, completed and dead jobs.
"""

from __future__ import annotations

import asyncio
import inspect
import json
import os
import subprocess
import sys
import time
from collections.abc import Callable, Coroutine, Iterable
from contextlib import suppress
from functools import cache
from http.client import HTTPConnection
from pathlib import Path
from typing import Any, NamedTuple
from uuid import uuid4

from bench.batching.corpus import DOCUMENT_CHARS, documents
from bench.features.calls_app import app, approval, echo, echo_async, gather, speak, steps, stored
from telha_queue import JobRecord, JobSpec, JobState, Scope, Unique
from telha_queue.app import WorkflowHandle
from telha_queue.errors import JobFailed
from telha_queue.search import JobFilter

STORED_JOBS, TENANTS, BATCH, WAIT_SECS = 5000, 100, 500, 60
TEXT, PAYLOAD = "q3.pdf", b'{"path": "q3.pdf"}'
OLD, NEW, LEAVING = Scope.named("old"), Scope.named("new"), Scope.named("leaving")
"""Cases read the first scope and write to the others, so that a faster installation does not read more."""
ITEM = {"scope": "new", "kind": "posted", "payload": {"path": TEXT}}


class Call(NamedTuple):
    run: Callable[[Any], object]
    """Takes what `prepare` returns. It may return a coroutine."""
    size: int = 1
    """The jobs, steps or characters of one call, before scaling."""
    prepare: Callable[[int], object] = lambda size: size
    """Runs before each call, and is not timed."""


def add(count: int, kind: str, scope: Scope = NEW, payload: bytes = PAYLOAD) -> None:
    for remaining in range(count, 0, -BATCH):
        app.queue.enqueue_many(scope, [JobSpec(kind, payload)] * min(remaining, BATCH), atomic=True)


def lease(count: int, kind: str, scope: Scope = NEW, payload: bytes = PAYLOAD) -> list[JobRecord]:
    add(count, kind, scope, payload)
    return app.queue.lease_many(scope, count, kind, worker_id="bench")


def fill(count: int) -> None:
    """Store that many pending and completed jobs, a fifth as many dead ones, and a few for each of many tenants."""
    add(count, "waiting", OLD)
    for remaining in range(count, 0, -BATCH):
        size = min(remaining, BATCH)
        app.queue.complete_many(lease(size, "done", OLD))
        failures = [(job, f"no such file: {job.job_id}") for job in lease(max(size // 5, 1), "failed", OLD)]
        app.queue.fail_many(failures, retryable=False)
    for number in range(max(count * TENANTS // STORED_JOBS, 1)):
        add(3, "waiting", Scope.named(f"t{number}"))


@cache
def old_id(_: int) -> Any:
    return app.queue.list(OLD, state=JobState.COMPLETED, limit=1)[0].job_id


@cache
def handle(_: int) -> Any:
    return stored.enqueue(TEXT)


@cache
def text(chars: int) -> str:
    return "".join(documents())[:chars]


@cache
def lines(count: int) -> str:
    Path("jobs.jsonl").write_text(f"{json.dumps(ITEM)}\n" * count)
    return "jobs.jsonl"


@cache
def waiting_tree(children: int) -> WorkflowHandle[None]:
    run = gather.enqueue("stored", children)
    while not run.children().jobs or run.record().state is JobState.LEASED:
        echo.enqueue(TEXT).result(WAIT_SECS)  # a pause that lasts as long as the worker is busy
    return run


def dead_tree(children: int) -> JobFilter:
    run = gather.enqueue("broken", children)
    with suppress(JobFailed):
        run.result(WAIT_SECS)
    return JobFilter(run.scope, JobState.DEAD, parent=run.job_id)


def repair(dead: JobFilter) -> None:
    if not app.queue.bulk("retry", dead, actor="bench").workflows.get("retried"):
        raise ValueError("the retry of the children has not revived their workflow")


def signal(_: int) -> None:
    run = approval.enqueue()
    run.signal("approved")
    run.result(WAIT_SECS)


async def together(calls: Iterable[Coroutine[Any, Any, Any]]) -> list[Any]:
    return await asyncio.gather(*calls)


async def results_async(count: int) -> None:
    handles = await together(echo_async.enqueue_async(TEXT) for _ in range(count))
    await together(each.result_async(WAIT_SECS) for each in handles)


def cycle(_: int) -> None:
    app.queue.enqueue(NEW, "one", PAYLOAD)
    app.queue.complete(app.queue.lease_next(NEW, "one", worker_id="bench"))


def cycle_documents(count: int) -> None:
    jobs = lease(count, "large", payload=text(DOCUMENT_CHARS).encode())
    app.queue.complete_many([job for job in jobs if job.payload])


def bulk_actions(_: None) -> None:
    for action in ("cancel", "retry", "cancel", "purge"):
        app.queue.bulk(action, JobFilter(LEAVING), actor="bench")


def python(*arguments: str) -> None:
    subprocess.run([sys.executable, *arguments], check=True, stdout=subprocess.DEVNULL)


def telha(command: str) -> None:
    python("-m", "telha_queue.cli", *command.split())


@cache
def connection() -> HTTPConnection:
    return HTTPConnection(os.environ["BENCH_HTTP"])


def fetch(path: str, body: object = None) -> None:
    connection().request(
        "POST" if body else "GET", path, body and json.dumps(body), {"Content-Type": "application/json"}
    )
    with connection().getresponse() as response:
        content = response.read()
    if response.status >= 300:
        raise ValueError(f"{path} answered {response.status}: {content[:200]!r}")


CALLS = {
    "app/enqueue": Call(lambda _: stored.enqueue(TEXT)),
    "app/enqueue-document": Call(stored.enqueue, DOCUMENT_CHARS, text),
    "app/enqueue-key": Call(lambda _: stored.options(idempotency_key=uuid4().hex).enqueue(TEXT)),
    "app/enqueue-unique": Call(lambda _: stored.options(unique=Unique(uuid4().hex)).enqueue(TEXT)),
    "app/enqueue-delay": Call(lambda _: stored.options(delay_secs=600).enqueue(TEXT)),
    "app/enqueue-dependent": Call(lambda first: stored.options(depends_on=[first]).enqueue(TEXT), prepare=handle),
    "app/enqueue-by-name": Call(lambda _: app.enqueue("elsewhere", {"text": TEXT})),
    "app/bulk": Call(lambda n: app.queue.enqueue_many(NEW, [stored.spec(TEXT) for _ in range(n)], atomic=True), 100),
    "app/bulk-documents": Call(
        lambda n: app.queue.enqueue_many(NEW, [stored.spec(text(DOCUMENT_CHARS)) for _ in range(n)], atomic=True), 20
    ),
    "app/record": Call(lambda each: each.record(), prepare=handle),
    "app/result": Call(lambda _: echo.enqueue(TEXT).result(WAIT_SECS)),
    "app/result-document": Call(lambda document: echo.enqueue(document).result(WAIT_SECS), DOCUMENT_CHARS, text),
    "app/results": Call(lambda n: [each.result(WAIT_SECS) for each in [*map(echo.enqueue, [TEXT] * n)]], 100),
    "app/output": Call(lambda n: [*speak.enqueue(n).output()], 1000),
    "app/steps": Call(lambda n: steps.enqueue(n).result(WAIT_SECS), 20),
    "app/small-gather": Call(lambda n: gather.enqueue("echo", n).result(WAIT_SECS), 4),
    "app/gather": Call(lambda n: gather.enqueue("echo", n).result(WAIT_SECS), 500),
    "app/signal": Call(signal),
    "app/async-enqueue": Call(lambda _: stored.enqueue_async(TEXT)),
    "app/async-enqueues": Call(lambda n: together(map(stored.enqueue_async, [TEXT] * n)), 50),
    "app/async-record": Call(lambda each: each.record_async(), prepare=handle),
    "app/async-result": Call(lambda _: results_async(1)),
    "app/async-results": Call(results_async, 50),
    "app/counts": Call(lambda run: run.counts(), 500, waiting_tree),
    "app/children": Call(lambda run: run.children(), 500, waiting_tree),
    "app/repair": Call(repair, 100, dead_tree),
    "queue/cycle": Call(cycle),
    "queue/cycle-many": Call(lambda n: app.queue.complete_many(lease(n, "many")), 100),
    "queue/cycle-documents": Call(cycle_documents, 20),
    "queue/get": Call(lambda job_id: app.queue.get(OLD, job_id), prepare=old_id),
    "queue/counts": Call(lambda _: app.queue.counts()),
    "queue/ready-count": Call(lambda _: app.queue.ready_count(OLD)),
    "queue/list": Call(lambda n: app.queue.list(OLD, state=JobState.COMPLETED, limit=n), 100),
    "queue/newest": Call(lambda n: app.queue.list(OLD, newest=True, limit=n), 100),
    "queue/search": Call(lambda _: app.queue.search(JobFilter(OLD, JobState.COMPLETED, text="absent"))),
    "queue/bulk-actions": Call(bulk_actions, 1000, lambda n: add(n, "bulk", LEAVING)),
    "queue/erase": Call(lambda _: app.queue.erase(LEAVING), 1000, lambda n: add(n, "erased", LEAVING)),
    "cli/import-app": Call(lambda _: python("-c", "from telha_queue import App")),
    "cli/version": Call(lambda _: telha("--version")),
    "cli/stats": Call(lambda _: telha("stats")),
    "cli/top-by-scope": Call(lambda _: telha("top --by-scope --once")),
    "cli/causes": Call(lambda _: telha("jobs causes")),
    "cli/show": Call(lambda job_id: telha(f"jobs show {job_id}"), prepare=old_id),
    "cli/list": Call(lambda _: telha("jobs list")),
    "cli/export": Call(lambda _: telha("jobs export --scope old --kind waiting")),
    "cli/worker": Call(lambda _: telha("worker --batch --only echo bench.features.calls_app:app")),
    "cli/enqueue": Call(lambda _: telha("jobs enqueue typed --scope new --payload {}")),
    "cli/import": Call(lambda path: telha(f"jobs enqueue --jsonl {path}"), 5000, lines),
    "http/get": Call(lambda job_id: fetch(f"/v1/work-items/{job_id}"), prepare=old_id),
    "http/list": Call(lambda n: fetch(f"/v1/work-items?scope=old&state=completed&limit={n}"), 100),
    "http/counts": Call(lambda _: fetch("/v1/counts")),
    "http/metrics": Call(lambda _: fetch("/metrics")),
    "http/overview-page": Call(lambda _: fetch("/")),
    "http/jobs-page": Call(lambda _: fetch("/jobs")),
    "http/dead-page": Call(lambda _: fetch("/dead")),
    "http/enqueue": Call(lambda _: fetch("/v1/work-items", ITEM)),
    "http/enqueue-document": Call(
        lambda document: fetch("/v1/work-items", ITEM | {"payload": {"text": document}}), DOCUMENT_CHARS, text
    ),
    "http/bulk": Call(lambda n: fetch("/v1/bulk/enqueue", [ITEM] * n), 100),
}
"""By interface and operation. At ten times its size, a batch or page is still within the queue's limits."""


async def rate(call: Call, scale: float, secs: float) -> float:
    """Return the calls per second after a first one, which warms up. With no `secs`, time only that call."""
    size = max(round(call.size * scale), 1)
    times = [await _time(call, size)]
    deadline = time.monotonic() + secs
    while time.monotonic() < deadline:
        times.append(await _time(call, size))
    timed = times[1:] or times
    return len(timed) / sum(timed)


async def _time(call: Call, size: int) -> float:
    argument = call.prepare(size)
    started = time.perf_counter()
    if inspect.iscoroutine(outcome := call.run(argument)):
        await outcome
    return time.perf_counter() - started


async def main(scale: float, secs: float, names: list[str]) -> None:
    fill(max(round(STORED_JOBS * scale), 1))
    rates: dict[str, float | str] = {}
    for name in names:
        try:
            rates[name] = await rate(CALLS[name], scale, secs)
        except Exception as error:  # noqa: BLE001  one failure must not lose the other results
            rates[name] = repr(error)
    print(json.dumps(rates))


if __name__ == "__main__":
    asyncio.run(main(float(sys.argv[1]), float(sys.argv[2]), sys.argv[3:]))
