"""A workflow's own code cannot enqueue or signal before a step, because every replay would do it again."""

import asyncio
from contextlib import suppress

import pytest

from telha_queue import AsyncFlow, Flow
from telha_queue.errors import JobFailed
from telha_queue.worker import task
from telha_queue.workflows import send_signal


@pytest.fixture
def mail(app):
    @app.task
    def mail() -> None: ...

    return mail


@pytest.mark.quick
@pytest.mark.parametrize("form", ["plain", "options", "by name", "queue", "many", "transaction", "explicit task"])
def test_enqueue_between_steps_is_refused(app, mail, form):
    def in_transaction():
        with app.queue.transaction() as tx:
            tx.enqueue(app.scope, "elsewhere")

    enqueue = {
        "plain": mail.enqueue,
        "options": mail.options(scope="acme").enqueue,
        "by name": lambda: app.enqueue("elsewhere"),
        "queue": lambda: app.queue.enqueue(app.scope, "elsewhere"),
        "many": lambda: app.queue.enqueue_many(app.scope, [mail.spec()]),
        "transaction": in_transaction,
        "explicit task": lambda: task("elsewhere")(lambda job: None).enqueue(app.queue, app.scope),
    }[form]

    @app.workflow
    def order(flow: Flow) -> None:
        flow.step("before", int)
        with suppress(Exception):
            enqueue()
        flow.sleep("pause", 5)

    with app.testing() as queue:
        with pytest.raises(JobFailed, match=r"InvalidStep.*flow\.start"):
            order.enqueue().result(timeout_secs=60)
        assert len(queue.list(kinds=["mail", "elsewhere"])) == 1


@pytest.mark.quick
@pytest.mark.parametrize("place", ["main task", "thread", "beside a step"])
def test_async_enqueue_between_steps_is_refused(app, mail, place):
    has_begun, has_tried = asyncio.Event(), asyncio.Event()

    async def slow() -> None:
        has_begun.set()
        await has_tried.wait()

    async def branch():
        await has_begun.wait()
        has_tried.set()
        await mail.enqueue_async()

    @app.workflow
    async def order(flow: AsyncFlow) -> None:
        if place == "main task":
            await mail.enqueue_async()
        elif place == "thread":
            await asyncio.to_thread(mail.enqueue)
        else:
            await asyncio.gather(flow.step("slow", slow), branch())
        await asyncio.gather(flow.step("one", int), flow.step("two", int))

    with app.testing() as queue:
        with pytest.raises(JobFailed, match=r"InvalidStep.*flow\.start"):
            order.enqueue().result(timeout_secs=60)
        assert len(queue.list(kinds="mail")) == (0 if place == "beside a step" else 1)


@pytest.mark.quick
@pytest.mark.parametrize("replay", [False, True])
def test_enqueue_after_the_last_step_happens_once(app, mail, replay):
    @app.workflow
    def order(flow: Flow, repeats: int) -> None:
        try:
            flow.sleep("pause", 5)
            flow.step("last", int)
        finally:
            mail.enqueue()
        if repeats:
            flow.restart(order.spec(repeats - 1))

    @app.workflow
    async def order_async(flow: AsyncFlow) -> None:
        await asyncio.gather(flow.step("one", int), flow.step("two", int))
        await flow.sleep("pause", 5)
        await mail.enqueue_async()

    with app.testing(replay=replay) as queue:
        order.enqueue(1).result(timeout_secs=60)
        order_async.enqueue().result(timeout_secs=60)
        assert len(queue.list(kinds="mail")) == 3


def test_enqueue_before_a_stored_step_stores_nothing(app, mail):
    is_deployed = False

    @app.workflow
    def order(flow: Flow) -> None:
        if is_deployed:
            mail.enqueue()
        flow.sleep("pause", 5)

    with app.testing() as queue:
        run = order.enqueue()
        queue.run_due()
        is_deployed = True
        with pytest.raises(JobFailed, match=r"InvalidStep.*flow\.start"):
            run.result(timeout_secs=60)
        assert not queue.list(kinds="mail")


@pytest.mark.quick
def test_enqueue_in_a_step_or_with_a_key_happens_once(app, mail):
    def send(number: int) -> None:
        mail.enqueue()

    async def send_async(number: int) -> None:
        await mail.enqueue_async()

    @app.workflow
    def order(flow: Flow) -> None:
        mail.options(idempotency_key="order").enqueue()
        flow.step("send", send, 1)
        flow.sleep("pause", 5)

    @app.workflow
    async def order_async(flow: AsyncFlow) -> None:
        await mail.options(idempotency_key="order_async").enqueue_async()
        await flow.step("send", send, 1)
        await flow.step("send", send_async, 2)
        await asyncio.gather(flow.step("send", send, 3), flow.step("send", send_async, 4))
        await flow.sleep("pause", 5)

    with app.testing(replay=True) as queue:
        order.enqueue().result(timeout_secs=60)
        assert len(queue.list(kinds="mail")) == 2
        order_async.enqueue().result(timeout_secs=60)
        assert len(queue.list(kinds="mail")) == 2 + 5


def test_signal_between_steps_needs_a_key(app):
    @app.workflow
    def count(flow: Flow) -> int:
        received = 0
        while flow.wait("add", timeout_secs=100):
            received += 1
        return received

    @app.workflow
    def notify(flow: Flow, key: str | None) -> None:
        counter.signal("add", idempotency_key=key)
        flow.step("add", counter.signal, "add")
        flow.sleep("pause", 5)

    with app.testing():
        counter = count.enqueue()
        with pytest.raises(JobFailed, match=r"InvalidStep.*idempotency_key"):
            notify.enqueue(None).result(timeout_secs=60)
        notify.enqueue("once").result(timeout_secs=60)
        assert counter.result(timeout_secs=600) == 3


def test_worker_refuses_it_too(live_app):
    @live_app.task
    def mail() -> None: ...

    async def send() -> None:
        await mail.enqueue_async()

    @live_app.workflow
    async def order(flow: AsyncFlow) -> None:
        await flow.step("send", send)
        await send()
        await flow.step("end", int)

    with live_app.worker(), pytest.raises(JobFailed, match=r"InvalidStep.*flow\.start"):
        order.enqueue().result(timeout_secs=30)
    assert len(live_app.queue.list(kinds="mail")) == 2


@pytest.mark.quick
def test_send_signal_between_steps_is_refused(app):
    @app.workflow
    def order(flow: Flow) -> None:
        send_signal(app.queue, app.scope, flow.job.job_id, "paid")
        flow.wait("paid")

    with app.testing(), pytest.raises(JobFailed, match=r"InvalidStep.*sends a signal.*flow\.step"):
        order.enqueue().result(timeout_secs=60)


def test_enqueue_that_shares_a_write_is_refused(live_app):
    @live_app.task
    def mail() -> None: ...

    @live_app.workflow
    async def order(flow: AsyncFlow) -> None:
        await mail.enqueue_async()
        await flow.step("after", int)

    asyncio.run(mail.enqueue_async())  # the first call of a task runs in a thread
    with live_app.worker(only=[order]), pytest.raises(JobFailed, match=r"InvalidStep.*between steps"):
        order.enqueue().result(timeout_secs=60)


@pytest.mark.quick
def test_jobs_that_a_test_runs_meanwhile_are_not_the_workflows(app, mail):
    @app.task(on_dead=mail, max_attempts=1)
    def charge() -> None:
        raise ValueError

    @app.workflow
    def order(flow: Flow) -> None:
        with pytest.raises(JobFailed):
            charge.options(idempotency_key="charge").enqueue().result(timeout_secs=60)
        flow.step("after", int)

    with app.testing():
        order.enqueue().result(timeout_secs=60)
