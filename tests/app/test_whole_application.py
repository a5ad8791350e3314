"""An app's defaults, workers for some of its tasks, producers that lack its tasks, and mocks as steps."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import date
from unittest.mock import AsyncMock, MagicMock, Mock, create_autospec

import pytest

from telha_queue import App, AsyncFlow, Flow, JobState, current_job
from telha_queue.errors import ConfigError, InvalidArgument, JobFailed, JobNotFound, ServerUnreachable
from telha_queue.worker import ErrorRules
from tests.polling import TIMEOUT_SECS


@dataclass
class Receipt:
    day: date


RECEIPT = Receipt(date(2026, 1, 2))


@pytest.fixture
def hooked():
    """An app whose location must not be looked up, a task, and the calls of its hooks."""
    calls = []

    def database():
        calls.append("open")
        yield "app"
        calls.append("close")

    def around(job):
        calls.append("around")
        yield

    app = App(pytest.fail, lifespan={"db": database}, middleware=[around], rules=ErrorRules(permanent=(KeyError,)))

    @app.task(max_attempts=2)
    def read(name: str) -> str:
        return current_job().resources[name]

    return app, read, calls


@pytest.mark.quick
def test_block_opens_the_resources_once(hooked):
    app, read, calls = hooked
    with app.testing():
        assert read.enqueue("db").result(0) == "app"
        with pytest.raises(JobFailed, match="not_retryable"):
            read.enqueue("other").result(100)
    assert calls == ["open", "around", "around", "close"]


@pytest.mark.quick
def test_arguments_replace_the_defaults(hooked):
    app, read, calls = hooked
    with app.testing(lifespan={"db": lambda: (yield "fake")}, middleware=[], rules=ErrorRules()):
        assert read.enqueue("db").result(0) == "fake"
        with pytest.raises(JobFailed, match="attempts"):
            read.enqueue("other").result(100)
    assert calls == []


@pytest.mark.quick
def test_location_is_looked_up_on_first_use(tmpfs_path):
    locate = Mock(return_value=f"unix:{tmpfs_path}/none.sock")
    app = App(locate, patience_secs=0.01)
    assert locate.call_count == 0
    for _ in range(2):
        with pytest.raises(ServerUnreachable):
            app.enqueue("mail")
    assert locate.call_count == 1


@pytest.mark.parametrize("option", ["lifespan", "middleware", "rules", "patience_secs"])
def test_invalid_default_is_rejected(option):
    with pytest.raises(ConfigError, match=option):
        App("unused", **{option: -1})


def test_workflow_spans_workers_and_a_producer_without_its_code(live_app):
    @live_app.task
    def embed(receipt: Receipt, data: bytes) -> str:
        return f"{receipt.day.year} {data.hex()} {current_job().record.worker_id}"

    @live_app.workflow
    def embed_all(flow: Flow, receipts: list[Receipt], data: bytes) -> list[str]:
        flow.wait("go")
        return flow.gather("embed", [embed.spec(each, data) for each in receipts])

    producer = App(live_app._source.location.address, config=live_app._config)
    try:
        run = asyncio.run(producer.enqueue_async("embed_all", {"receipts": [RECEIPT], "data": "_w=="}, priority=3))
        with live_app.worker(only="embed", worker_id="gpu") as worker:
            assert worker.wait_idle(TIMEOUT_SECS)
            assert (run.record().lease_generation, run.record().priority) == (0, 3)
            with live_app.worker(exclude=[embed]):
                producer.handle(str(run.job_id)).signal("go")
                assert run.result(TIMEOUT_SECS) == ["2026 ff gpu"]
        with pytest.raises(JobNotFound):
            producer.handle(run.job_id, scope="other")
    finally:
        producer.close()


@pytest.mark.parametrize(
    "selection", [{"only": "emb"}, {"exclude": ["telha.wake"]}, {"only": []}, {"exclude": "embed"}]
)
def test_invalid_selection_is_rejected(app, selection):
    app.task("embed")(lambda: None)
    with app.testing(), pytest.raises(ConfigError, match="no task"):
        app.worker(**selection)


def test_declared_kind_keeps_its_types_and_defaults(app):
    @app.task(priority=7)
    def pay(day: date) -> Receipt:
        return Receipt(day)

    with app.testing():
        job = app.enqueue("pay", {"day": RECEIPT.day})
        assert (app.handle(job.job_id).result(0), job.record().priority) == (RECEIPT, 7)


@pytest.mark.parametrize("call", [("", {}), ("telha.wake", {}), ("a", [1]), ("a", {1: 1}), ("a", {"x": object()})])
def test_invalid_enqueue_stores_nothing(app, call):
    with app.testing() as queue:
        with pytest.raises(InvalidArgument):
            app.enqueue(*call)
        assert queue.counts()[JobState.PENDING] == 0


def charge(cents: int) -> Receipt:
    raise NotImplementedError


DOUBLES = {
    "mock": Mock,
    "magic": MagicMock,
    "spec": lambda: Mock(spec=charge),
    "autospec": lambda: create_autospec(charge),
    "async": AsyncMock,
}


@pytest.mark.parametrize("value", [MagicMock(), None, {"a": [1]}, RECEIPT, [RECEIPT], object()], ids=type)
@pytest.mark.parametrize(("kind", "is_async"), [(kind, each) for kind in DOUBLES for each in {kind == "async", True}])
def test_mock_replaces_a_step(app, kind, is_async, value):
    double = DOUBLES[kind]()
    double.return_value = value

    def in_thread(flow: Flow) -> bool:
        return flow.step("charge", double, 5) == value

    async def on_loop(flow: AsyncFlow) -> bool:
        return await flow.step("charge", double, 5) == value

    with app.testing(replay=True):
        assert app.workflow(on_loop if is_async else in_thread).enqueue().result(0)
    double.assert_called_once_with(5)


def test_mock_tells_apart_values_with_the_same_json(app):
    values = [RECEIPT, {"day": "2026-01-02"}, "2026-01-02", RECEIPT.day]
    double = create_autospec(charge, side_effect=values)

    @app.workflow
    def pay(flow: Flow) -> bool:
        return [flow.step("charge", double, cents) for cents in range(4)] == values

    with app.testing(replay=True):
        assert pay.enqueue().result(0)


def test_slow_location_is_looked_up_once_and_blocks_no_other_app():
    started, may_end, calls = threading.Event(), threading.Event(), []

    def locate():
        started.set()
        calls.append(may_end.wait(TIMEOUT_SECS))
        return "slow"

    slow = App(locate)
    with ThreadPoolExecutor(4) as threads:
        for _ in range(4):
            threads.submit(lambda: slow._source.location)
        assert started.wait(TIMEOUT_SECS)
        assert App(lambda: "other")._source.location.is_directory
        may_end.set()
    assert calls == [True]
