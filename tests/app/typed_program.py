"""Checked by test_typing.py, and never run. Each line that ends with "rejected" must be an error, and no other."""

from typing import assert_type
from uuid import UUID

from telha_queue import App, AsyncFlow, Flow, current_job
from telha_queue.app import Handle, WorkflowHandle
from telha_queue.worker import Job, periodic
from telha_queue.workflows import ChildFailed

app = App("jobs")


@periodic(every_secs=60)
@app.task(timeout_secs=5, backoff_base_secs=0.5, process=True)
def embed(page: str = "", *, size: int = 8) -> list[float]:
    assert_type(current_job(), Job)
    return [len(page) / size]


@app.task(kind="http:fetch")
async def fetch(url: str) -> bytes:
    return url.encode()


@app.workflow()
def ingest(flow: Flow, path: str) -> int:
    assert_type(flow.step("embed", embed, path), list[float])
    assert_type(flow.gather("fetch", [fetch.spec(path)]), list[bytes])
    assert_type(flow.gather("some", [embed.spec(path)], partial=True), list[list[float] | ChildFailed])
    assert_type(flow.first("any", [embed.spec(path)], timeout_secs=1), tuple[int, list[float]])
    assert_type(flow.start("fetch", fetch.spec(path)), UUID)
    return len(assert_type(flow.gather("embed", [embed.spec(path)]), list[list[float]]))


@app.workflow(max_attempts=2)
async def crawl(flow: AsyncFlow, url: str) -> bytes:
    assert_type(await flow.gather("all", [embed.spec(url)], timeout_secs=1), list[list[float]])
    if not url:
        await flow.restart(crawl.spec("url"))
    return assert_type(await flow.step("fetch", fetch, url), bytes)


async def correct() -> None:
    assert_type(embed("page", size=2), list[float])
    assert_type(await fetch("url"), bytes)
    assert_type(embed.enqueue("page"), Handle[list[float]])
    assert_type(embed.options(scope="acme", depends_on=[fetch.enqueue("url")]).enqueue().result(1), list[float])
    assert_type(await (await fetch.enqueue_async("url")).result_async(1), bytes)
    assert_type(fetch.handle("id").result(1), bytes)
    assert_type(ingest.enqueue("path"), WorkflowHandle[int])
    assert_type(await crawl.options(priority=1).enqueue_async(url="url"), WorkflowHandle[bytes])
    with app.testing() as queue:
        queue.advance(60)


async def wrong(flow: Flow) -> None:
    embed(1)  # rejected
    embed.enqueue("page", 2)  # rejected
    embed.spec(size="2")  # rejected
    embed.options(priority="high")  # rejected
    embed.options(delay=3)  # rejected
    embed.enqueue().signal("approved")  # rejected
    fetch.enqueue()  # rejected
    await fetch.enqueue_async(b"url")  # rejected
    ingest.enqueue(flow, "path")  # rejected
    crawl.enqueue(1)  # rejected
    app.task(timeout=5)  # rejected
    app.workflow(process=True)  # rejected
    app.workflow()(fetch)  # rejected
    app.worker(concurency=3)  # rejected


@app.task
async def bare(size: int) -> int:
    return size


@app.workflow
def bare_flow(flow: Flow) -> str:
    assert_type(bare.enqueue(1), Handle[int])
    return flow.wait_any("review", ["approved", "rejected"])[0]


assert_type(bare_flow.enqueue(), WorkflowHandle[str])
app.queue.enqueue(app.scope, "raw")
