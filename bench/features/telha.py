"""The application of one case. Running this module configures the queue and enqueues the backlog."""

from __future__ import annotations

import mmap
import os
from collections.abc import Iterator
from datetime import date
from typing import Any

from pydantic import BaseModel

from bench.batching.corpus import DOCUMENTS, documents
from bench.features import DRAINS
from telha_queue import App, AsyncFlow, Flow, JobSpec, Scope, Unique, current_job
from telha_queue.worker import Permanent

NAME = os.environ["BENCH_CASE"]
CASE, BATCH, TEXT = DRAINS[NAME], 100, "reports/q3.pdf"
marks = mmap.mmap(os.open("marks", os.O_RDWR), 0)
"""One byte for each unit. A `Ledger` also reads the clock, which would slow the plain case and raise every ratio."""


class Page(BaseModel):
    path: str
    day: date
    tags: list[str]


def mark(number: int) -> None:
    marks[number] = 1


def plain(number: int, text: str) -> None:
    mark(number)


def models(number: int, page: Page) -> Page:
    mark(number)
    return page


def progress(number: int, text: str) -> None:
    mark(number)
    current_job().progress(0.5)


def completing(number: int, text: str) -> None:
    mark(number)
    job = current_job()
    with job.completing() as transaction:
        transaction.enqueue_many(job.scope, [child.spec(number + 1)])


def steps(flow: Flow, number: int, text: str) -> None:
    for index in range(CASE.units):
        flow.step(f"s{index}", read_document if NAME == "document-steps" else mark, number + index)


def gather(flow: Flow, number: int, text: str) -> None:
    first, *children, last = range(number, number + CASE.units)
    mark(first)
    flow.gather("pages", [child.spec(each) for each in children])
    mark(last)


def progress_twice(number: int, text: str) -> None:
    mark(number)
    current_job().progress(0.1, "reading")
    current_job().progress(1, "done")


def checkpoint(number: int, text: str) -> None:
    mark(number)
    current_job().checkpoint(b"page 7", durable=True)


def output(number: int, text: str) -> None:
    mark(number)
    current_job().emit("word")


def dies(number: int, text: str) -> None:
    mark(number)
    raise Permanent("no such file")


def chain(number: int, text: str) -> None:
    mark(number)
    child.enqueue(number + 1)


def batch(number: list[int], text: list[str]) -> None:
    for each in number:
        mark(each)


def read_document(number: int) -> str:
    mark(number)
    return document(number)


async def mark_async(number: int) -> None:
    mark(number)


async def plain_async(number: int, text: str) -> None:
    mark(number)


async def progress_async(number: int, text: str) -> None:
    progress(number, text)


async def chain_async(number: int, text: str) -> None:
    mark(number)
    await child.enqueue_async(number + 1)


async def completing_async(number: int, text: str) -> None:
    mark(number)
    job = current_job()
    async with job.completing() as transaction:
        transaction.enqueue_many(job.scope, [child.spec(number + 1)])


async def steps_async(flow: AsyncFlow, number: int, text: str) -> None:
    for index in range(CASE.units):
        await flow.step(f"s{index}", mark_async, number + index)


def document(number: int) -> str:
    return documents()[number % DOCUMENTS]


def hook(job: object = None) -> Iterator[None]:
    yield


def uses(feature: str) -> bool:
    return NAME in (feature, "production")


app = App(
    os.environ["BENCH_QUEUE"],
    middleware=[hook] if uses("middleware") else [],
    lifespan={"model": hook} if uses("lifespan") else None,
)
WORKFLOWS = {
    **dict.fromkeys(("steps", "short-workflow", "document-steps"), steps),
    **dict.fromkeys(("gather", "small-gather"), gather),
    "async-steps": steps_async,
}
HANDLERS = {
    **{each.__name__: each for each in (models, progress, completing, checkpoint, output, dies, chain, batch)},
    "progress-twice": progress_twice,
    "async": plain_async,
    "async-progress": progress_async,
    "async-chain": chain_async,
    "async-completing": completing_async,
}
OPTIONS: dict[str, dict[str, Any]] = {
    **{name: {"timeout_secs": 600} for name in ("timeout", "production")},
    "process": {"process": True},
    "batch": {"batch": 64},
    "output": {"output": str},
}
if NAME == "on-dead":
    OPTIONS[NAME] = {"on_dead": app.task(dies)}
if NAME.endswith(("completing", "gather", "chain", "idle-limit")):
    child = app.task(mark)
if uses("idle-batch"):
    app.task(batch=64)(batch)
if NAME in WORKFLOWS:
    work = app.workflow(WORKFLOWS[NAME])
else:
    work = app.task(**OPTIONS.get(NAME, {}))(HANDLERS.get(NAME, plain))


def spec(number: int) -> JobSpec:
    if NAME == "ordered":
        return work.options(group=f"g{number % 2000}").spec(number, TEXT)
    if NAME == "unique":
        return work.options(unique=Unique(f"k{number}")).spec(number, TEXT)
    if NAME == "models":
        return work.spec(number, Page(path="q3.pdf", day=date(2026, 1, 2), tags=["a", "b"]))
    return work.spec(number, document(number) if NAME == "document" else TEXT)


def main() -> None:
    queue, numbers = app.queue, range(0, len(marks), CASE.units)
    if uses("fair"):
        queue.configure(fairness="fair")
    if uses("running"):
        queue.set_limit("tenant", by="scope", running=1000)
    if uses("retention"):
        queue.configure(purge_after_secs=1)
    if NAME == "ordered":
        queue.set_limit("order", by="group", running=1, ordered=True)
    if NAME == "rate":
        queue.set_limit("tenant", by="scope", rate=(100_000, 1))
    if NAME == "idle-limit":
        queue.set_limit("other", kinds="mark", running=4)
    for low in range(0, len(numbers), BATCH):
        scope = Scope.named(f"t{low // BATCH % CASE.tenants}")
        queue.enqueue_many(scope, [spec(number) for number in numbers[low : low + BATCH]], atomic=True)
    print(len(numbers))


if __name__ == "__main__":
    main()
