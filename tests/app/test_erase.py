"""A job that still runs when its scope is erased cannot enqueue into it."""

import asyncio
import threading

import pytest

from telha_queue import App, Scope, current_job, current_jobs
from telha_queue.errors import JobNotFound
from tests.owners import end_owners
from tests.polling import TIMEOUT_SECS, wait_until

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
process_app = App("unused")


@process_app.task
def index(secret: str) -> None:
    pass


@process_app.task(process=True)
def crawl() -> None:
    index.enqueue("first")
    assert current_job().lost.wait(TIMEOUT_SECS)
    wait_until(lambda: not process_app.queue.scopes())
    with pytest.raises(JobNotFound):
        index.enqueue("late")
    index.options(scope=GLOBEX).enqueue("refused")


def test_no_way_to_enqueue_brings_the_scope_back(live_app):
    started, erased, refused = threading.Barrier(4), threading.Event(), []
    follow_up = live_app.task("follow_up")(index.__wrapped__)

    def in_transaction():
        with live_app.queue.transaction() as tx:
            tx.enqueue_many(ACME, [follow_up.spec("card")])

    def attempt(*calls):
        started.wait(TIMEOUT_SECS)
        assert erased.wait(TIMEOUT_SECS)
        for call in calls:
            with pytest.raises(JobNotFound):
                call()
            refused.append(call)

    @live_app.task
    def export() -> None:
        attempt(
            lambda: follow_up.enqueue("card"),
            lambda: follow_up.options(scope=ACME, priority=1).enqueue("card"),
            lambda: asyncio.run(follow_up.enqueue_async("card")),
            lambda: live_app.queue.enqueue_many(ACME, [follow_up.spec("card")]),
            lambda: live_app.queue.enqueue(ACME, "follow_up", b"card"),
            in_transaction,
        )
        follow_up.options(scope=GLOBEX).enqueue("other tenant")

    @live_app.task(batch=2)
    def embed(text: list[str]) -> None:
        attempt(lambda: follow_up.options(scope=current_jobs()[0].scope).enqueue("card"))

    @live_app.task
    def flood() -> None:
        follow_up.enqueue("card")
        started.wait(TIMEOUT_SECS)
        while not erased.wait(0.05):
            follow_up.enqueue("card")

    export.options(scope=ACME).enqueue()
    embed.options(scope=ACME).enqueue("text")
    flood.options(scope=ACME).enqueue()
    with live_app.worker(exclude=[follow_up], concurrency=4):
        started.wait(TIMEOUT_SECS)
        try:
            live_app.queue.erase(ACME)
        finally:
            erased.set()
    assert (len(refused), live_app.queue.scopes()) == (7, [GLOBEX])


def test_cancelled_job_can_still_enqueue(live_app):
    started = threading.Event()
    clean_up = live_app.task("clean_up")(index.__wrapped__)

    @live_app.task
    def export() -> None:
        started.set()
        assert current_job().lost.wait(TIMEOUT_SECS)
        clean_up.enqueue("file")

    handle = export.options(scope=ACME).enqueue()
    with live_app.worker(exclude=[clean_up]):
        assert started.wait(TIMEOUT_SECS)
        handle.cancel()
    assert len(live_app.queue.list(ACME, kinds="clean_up")) == 1


def test_task_in_a_process(request, tmp_path):
    request.addfinalizer(lambda: end_owners(tmp_path))
    request.addfinalizer(process_app.close)
    process_app._source.relocate(App(tmp_path / "jobs")._source.location)
    queue = process_app.queue
    crawl.options(scope=ACME).enqueue()
    with process_app.worker(only=[crawl]):
        wait_until(lambda: queue.list(ACME, kinds=index.kind))
        queue.erase(ACME)
        wait_until(queue.scopes)
    assert queue.scopes() == [GLOBEX]
