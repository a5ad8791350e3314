"""The application of one case. Running this module configures the queue and enqueues the backlog."""

from __future__ import annotations

import mmap
import os
from collections.abc import Iterator
from datetime import date

from pydantic import BaseModel

from bench.features import CASES
from telha_queue import App, Flow, JobSpec, Scope, current_job

NAME = os.environ["BENCH_CASE"]
CASE, BATCH, TEXT = CASES[NAME], 100, "reports/q3.pdf"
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
        flow.step(f"s{index}", mark, number + index)


def gather(flow: Flow, number: int, text: str) -> None:
    first, *children, last = range(number, number + CASE.units)
    mark(first)
    flow.gather("pages", [child.spec(each) for each in children])
    mark(last)


def idle_batch(number: list[int], text: list[str]) -> None:
    pass


def hook(job: object = None) -> Iterator[None]:
    yield


def uses(feature: str) -> bool:
    return NAME in (feature, "production")


app = App(
    os.environ["BENCH_QUEUE"],
    middleware=[hook] if uses("middleware") else [],
    lifespan={"model": hook} if uses("lifespan") else None,
)
if NAME in ("completing", "gather"):
    child = app.task(mark)
if NAME in ("steps", "gather"):
    work = app.workflow(steps if NAME == "steps" else gather)
elif NAME == "production":
    work = app.task(timeout_secs=600)(plain)
    app.task(batch=64)(idle_batch)
else:
    work = app.task({"models": models, "progress": progress, "completing": completing}.get(NAME, plain))


def spec(number: int) -> JobSpec:
    task = work.options(group=f"g{number % 2000}") if NAME == "ordered" else work
    return task.spec(number, Page(path="q3.pdf", day=date(2026, 1, 2), tags=["a", "b"]) if NAME == "models" else TEXT)


def main() -> None:
    queue, numbers = app.queue, range(0, len(marks), CASE.units)
    if uses("fair"):
        queue.configure(fairness="fair")
    if uses("running"):
        queue.set_limit("tenant", by="scope", running=1000)
    if NAME == "production":
        queue.configure(purge_after_secs=1)
    if NAME == "ordered":
        queue.set_limit("order", by="group", running=1, ordered=True)
    for low in range(0, len(numbers), BATCH):
        scope = Scope.named(f"t{low // BATCH % CASE.tenants}")
        queue.enqueue_many(scope, [spec(number) for number in numbers[low : low + BATCH]], atomic=True)
    print(len(numbers))


if __name__ == "__main__":
    main()
