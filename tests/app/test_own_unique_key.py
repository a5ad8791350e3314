"""A task cannot enqueue its next run under the unique key that it holds, which would end the chain silently."""

import asyncio
from threading import get_ident

import pytest

from telha_queue import Flow, Queue, Unique, current_job
from telha_queue.errors import JobFailed, UniqueConflict
from telha_queue.testing import memory_queue

pytestmark = pytest.mark.quick

KEY = Unique("sync")
REFUSAL = r"UniqueConflict.*Unique\.one_waiting"


def in_transaction(app, spec):
    with app.queue.transaction() as tx:
        tx.enqueue_many(app.scope, [spec])


@pytest.mark.parametrize("until", ["done", 3600])
@pytest.mark.parametrize("form", ["arguments", "delay", "async", "many", "transaction"])
def test_next_run_is_refused(app, form, until):
    @app.task(max_attempts=1)
    def sync(page: int) -> None:
        {
            "arguments": lambda: keyed.enqueue(page + 1),
            "delay": lambda: keyed.options(delay_secs=60).enqueue(page),
            "async": lambda: asyncio.run(keyed.enqueue_async(page + 1)),
            "many": lambda: app.queue.enqueue_many(app.scope, [keyed.spec(page + 1)]),
            "transaction": lambda: in_transaction(app, keyed.spec(page + 1)),
        }[form]()

    keyed = sync.options(unique=Unique("sync", until))
    with app.testing(), pytest.raises(JobFailed, match=REFUSAL):
        keyed.enqueue(1).result(timeout_secs=60)


@pytest.mark.parametrize(("change", "until"), [("checkpoint", "done"), ("release", "done"), ("complete", 3600)])
def test_transaction_after_which_the_job_keeps_its_key_is_refused(app, change, until):
    @app.task(max_attempts=1)
    def sync(page: int) -> None:
        job = current_job()
        blocks = {"checkpoint": job.queue.transaction, "release": job.releasing, "complete": job.completing}
        with blocks[change]() as tx:
            if change == "checkpoint":
                tx.checkpoint(job.record, b"done")
            tx.enqueue_many(app.scope, [keyed.spec(page + 1)])

    keyed = sync.options(unique=Unique("sync", until))
    with app.testing(), pytest.raises(JobFailed, match=REFUSAL):
        keyed.enqueue(1).result(timeout_secs=60)


def test_async_block_under_a_timed_key_is_refused(live_app):
    @live_app.task(max_attempts=1)
    async def sync(page: int) -> None:
        async with current_job().completing() as tx:
            tx.enqueue_many(live_app.scope, [keyed.spec(page + 1)])

    keyed = sync.options(unique=Unique("sync", 3600))
    with live_app.worker(), pytest.raises(JobFailed, match=REFUSAL):
        keyed.enqueue(1).result(timeout_secs=60)


@pytest.mark.parametrize(("method", "error"), [("start", REFUSAL), ("gather", "has this workflow's unique key")])
def test_workflow_cannot_start_its_next_run_under_its_own_key(app, method, error):
    @app.workflow(max_attempts=1)
    def sync(flow: Flow, page: int) -> None:
        if method == "start":
            flow.start("next", keyed.spec(page + 1))
        else:
            flow.gather("next", [keyed.spec(page + 1)])

    keyed = sync.options(unique=KEY)
    with app.testing(), pytest.raises(JobFailed, match=error):
        keyed.enqueue(1).result(timeout_secs=60)


def test_async_task_that_shares_a_write_is_refused(live_app):
    @live_app.task(max_attempts=1)
    async def sync(page: int) -> None:
        await keyed.enqueue_async(page + 1)

    keyed = sync.options(unique=KEY)
    with live_app.worker(), pytest.raises(JobFailed, match=REFUSAL):
        asyncio.run(keyed.enqueue_async(1)).result(timeout_secs=60)


@pytest.mark.parametrize("remedy", ["one_waiting", "completing"])
def test_remedies_continue_the_chain(app, remedy):
    pages = []

    @app.task
    def sync(page: int) -> None:
        pages.append(page)
        if page < 3 and remedy == "one_waiting":
            keyed.enqueue(page + 1)
        elif page < 3:
            with current_job().completing() as tx:
                tx.enqueue_many(app.scope, [keyed.spec(page + 1)])

    keyed = sync.options(unique=KEY if remedy == "completing" else Unique.one_waiting("sync"))
    with app.testing() as queue:
        keyed.enqueue(1)
        queue.run_due()
    assert pages == [1, 2, 3]


def test_same_call_and_another_queue_are_allowed(app):
    @app.task
    def sync(page: int) -> bool:
        with memory_queue() as other:
            [passed_on] = other.enqueue_many(app.scope, [keyed.spec(page + 1)])
        return passed_on.is_new and keyed.enqueue(page).job_id == current_job().job_id

    keyed = sync.options(unique=KEY)
    with app.testing():
        assert keyed.enqueue(1).result(timeout_secs=60)


def test_each_job_of_a_batch_holds_its_key(app):
    @app.task(batch=2, max_attempts=1)
    def sync(page: list[int]) -> None:
        sync.options(unique=KEY).enqueue(3)

    with app.testing():
        sync.enqueue(1)
        with pytest.raises(JobFailed, match=REFUSAL):
            sync.options(unique=KEY).enqueue(2).result(timeout_secs=60)


def test_call_that_is_not_atomic_stores_the_other_jobs(app):
    @app.task(max_attempts=1)
    def crawl(url: str, depth: int) -> list[str]:
        links = [] if depth else [crawl.options(unique=Unique(link)).spec(link, 1) for link in ("home", "about")]
        return [type(outcome).__name__ for outcome in app.queue.enqueue_many(app.scope, links, atomic=False)]

    with app.testing():
        home = crawl.options(unique=Unique("home")).enqueue("home", 0)
        assert home.result(timeout_secs=60) == ["UniqueConflict", "JobRecord"]


def test_refusal_reads_nothing_on_the_event_loop(live_app, monkeypatch):
    readers, check_leases = [], Queue.check_leases
    monkeypatch.setattr(Queue, "check_leases", lambda *args: readers.append(get_ident()) or check_leases(*args))

    @live_app.task(max_attempts=1)
    async def sync(page: int) -> int:
        with pytest.raises(UniqueConflict):
            await keyed.enqueue_async(page + 1)
        return get_ident()

    keyed = sync.options(unique=KEY)
    with live_app.worker():
        loop_thread = asyncio.run(keyed.enqueue_async(1)).result(timeout_secs=60)
    assert readers
    assert loop_thread not in readers


def test_same_call_is_allowed_if_another_producer_has_encoded_the_job(app):
    @app.task(max_attempts=1)
    def crawl(url: str, depth: int) -> bool:
        return crawl.options(unique=KEY).enqueue(url, depth).job_id == current_job().job_id

    with app.testing() as queue:
        job = queue.enqueue(app.scope, "crawl", b'{"depth": 0, "url": "home"}', unique=KEY)
        queue.run_due()
        assert queue.get(app.scope, job.job_id).result == b"true"
