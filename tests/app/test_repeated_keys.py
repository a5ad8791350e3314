"""A repeated idempotency key is compared by the decoded arguments, however an App enqueues."""

import asyncio
import copy
import multiprocessing
from collections import OrderedDict
from collections.abc import Generator, Iterable
from contextlib import closing
from datetime import datetime
from typing import Annotated, Any

import pytest
from pydantic import AfterValidator, BaseModel, Field

from telha_queue import App, Flow, JobSpec, QueueConfig, Scope
from telha_queue.app.same_arguments import have_same_arguments
from telha_queue.errors import IdempotencyConflict, TooBusy
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens

NOTE = "n" * 5000  # a payload of this size is loaded separately
STORED = b'{"note":"%s","lines":[{"sku":"a","count":1}]}' % NOTE.encode()


class Line(BaseModel, extra="allow"):
    sku: str
    count: int = 1


class Patch(BaseModel):
    email: str | None = None
    line: Line | None = None
    cached: int = Field(0, exclude=True)


def ship(lines: Iterable[Line], note: str) -> None: ...


def save(row: dict) -> None: ...


def check_every_way(app: App) -> None:
    keyed, queue, scope = app.task(ship).options(idempotency_key="k"), app.queue, app.scope
    first = queue.enqueue(scope, "ship", STORED, idempotency_key="k")

    def in_transaction(lines):
        with queue.transaction() as tx:
            tx.enqueue_many(scope, iter([keyed.spec(lines, NOTE)]))
        return tx.jobs[0]

    for enqueue in (
        lambda lines: keyed.enqueue(lines, NOTE),
        lambda lines: asyncio.run(keyed.enqueue_async(lines, NOTE)),
        lambda lines: app.enqueue("ship", {"lines": lines, "note": NOTE}, idempotency_key="k"),
        lambda lines: queue.enqueue_many(scope, iter([keyed.spec(lines, NOTE)]), atomic=True)[0],
        in_transaction,
    ):
        assert enqueue(iter([Line(sku="a")])).job_id == first.job_id
        with pytest.raises(IdempotencyConflict):
            enqueue([Line(sku="a", count=2)])
    spec = keyed.spec([Line(sku="a")], NOTE)
    *others, same = queue.enqueue_many(scope, [keyed.spec([], NOTE), JobSpec._make(spec), spec], atomic=False)
    assert [*map(type, others)] == [IdempotencyConflict] * 2
    assert (same.job_id, same.is_new) == (first.job_id, False)
    assert [job.payload for job in queue.list(scope)] == [STORED]

    named = app.enqueue("elsewhere", {"a": 1, "b": 2}, idempotency_key="n")
    for _ in range(2):  # the second call starts on the event loop
        again = asyncio.run(app.enqueue_async("elsewhere", {"b": 2, "a": 1}, idempotency_key="n"))
        assert again.job_id == named.job_id
    for kind, a in ("elsewhere", True), ("other", 1):
        with pytest.raises(IdempotencyConflict):
            app.enqueue(kind, {"b": 2, "a": a}, idempotency_key="n")


def test_same_call_gets_the_holder(live_app: App) -> None:
    check_every_way(live_app)


@pytest.mark.quick
def test_same_call_gets_the_holder_in_a_test(app: App) -> None:
    with app.testing():
        check_every_way(app)


@pytest.mark.quick
def test_workflow_starts_the_holder(app: App) -> None:
    keyed = app.task(ship).options(idempotency_key="k", scope="other")

    @app.workflow
    def order(flow: Flow, sku: str) -> str:
        try:
            return str(flow.start("ship", keyed.spec([Line(sku=sku)], NOTE)))
        except IdempotencyConflict:
            return "conflict"

    with app.testing(replay=True) as queue:
        first = queue.enqueue(Scope.named("other"), "ship", STORED, idempotency_key="k")
        assert [order.enqueue(sku).result(60) for sku in "ab"] == [str(first.job_id), "conflict"]


@pytest.mark.quick
def test_modified_spec_keeps_its_scope_and_decoder(app: App) -> None:
    task = app.task(save)

    @app.workflow
    def order(flow: Flow) -> list[None]:
        flow.start("copy", task.options(scope="other").spec({})._replace(idempotency_key="k"))
        return flow.gather("save", [task.spec({})._replace(max_attempts=2)])

    with app.testing() as queue:
        assert order.enqueue().result(60) == [None]
        assert queue.get_by_idempotency_key(Scope.named("other"), "k").kind == "save"


def test_modified_spec_can_be_copied_and_sent_to_another_process(app: App) -> None:
    spec = app.task(save).options(scope="other").spec({})._replace(priority=3, cost=2)
    for copied in copy.copy(spec), copy.deepcopy(spec):
        assert (copied, vars(copied)) == (spec, vars(spec))
    sender, receiver = multiprocessing.Pipe()
    with sender, receiver:
        sender.send(spec)
        sent = receiver.recv()
    assert (sent, sent.scope) == (spec, Scope.named("other"))


def test_atomic_batch_keeps_its_dependencies_and_ignores_an_expired_holder(app: App) -> None:
    task = app.task(save)
    keyed = task.options(idempotency_key="k")
    specs = [keyed.spec({"a": 1, "b": 2}), keyed.spec({"b": 2, "a": 1})]
    with app.testing(config=QueueConfig(idempotency_secs=60)) as queue:
        keyed.enqueue({"b": 2, "a": 1})
        queue.advance(61)
        dependent = task.options(depends_on=specs[1:]).spec({})
        first, second, last = queue.enqueue_many(app.scope, [*specs, dependent], atomic=True)
        assert (first.is_new, first.payload) == (True, specs[0].payload)
        assert [second.job_id, *last.depends_on] == [first.job_id] * 2


def test_failed_read_does_not_hide_the_stored_jobs_of_a_batch(app: App, monkeypatch) -> None:
    def fail(*args):
        raise TooBusy("no connection")

    keyed = app.task(save).options(idempotency_key="k")
    with app.testing() as queue:
        monkeypatch.setattr(queue, "get_by_idempotency_key", fail)
        stored, unknown = queue.enqueue_many(app.scope, [keyed.spec({"a": 1}), keyed.spec({})], atomic=False)
        assert (stored.is_new, type(unknown)) == (True, TooBusy)


def test_token_that_cannot_read_keeps_the_conflict(served_directory) -> None:
    token = Tokens(served_directory).create("web", [Scope.named("app")], {Permission.ENQUEUE})
    with closing(App(f"unix:{served_directory}/telha.sock", token=token)) as app:
        keyed = app.task(save).options(idempotency_key="k")
        assert keyed.enqueue({"a": 1, "b": 2}).job_id == keyed.enqueue({"a": 1, "b": 2}).job_id
        with pytest.raises(IdempotencyConflict):
            keyed.enqueue({"b": 2, "a": 1})
        [refused] = app.queue.enqueue_many(app.scope, [keyed.spec({"b": 2, "a": 1})], atomic=False)
        assert isinstance(refused, IdempotencyConflict)


def test_holder_may_be_uncommitted(postgres, postgres_url) -> None:
    import psycopg

    from tests.postgres.test_async_transactions import DRIVERS, transaction

    row, reordered = {"a": 1, "b": NOTE}, {"b": NOTE, "a": 1}

    async def repeat(keyed):
        first = await keyed.enqueue_async(row)
        with pytest.raises(IdempotencyConflict):
            await keyed.enqueue_async({})
        assert (await keyed.enqueue_async(reordered)).job_id == first.job_id
        return first.job_id

    async def repeat_on(driver):
        async with transaction(postgres, driver) as source:
            return await repeat(task.options(idempotency_key=driver).using(source))

    with closing(App(postgres_url)) as app:
        task = app.task(save)
        with psycopg.connect(postgres.dsn) as connection:
            keyed = task.options(idempotency_key="k").using(connection)
            job_id = asyncio.run(repeat(keyed))
            assert keyed.enqueue(reordered).job_id == job_id
            assert app.queue.using(connection).enqueue_many(app.scope, [keyed.spec(reordered)])[0].job_id == job_id
            assert not app.queue.list()
        job_ids = {job_id, *(asyncio.run(repeat_on(driver)) for driver in DRIVERS)}
        assert {job.job_id for job in app.queue.list()} == job_ids


def test_comparison_may_query_the_callers_connection(postgres, postgres_url) -> None:
    import psycopg

    def look_up(row: dict) -> dict:
        assert not connection.lock.locked()  # the query would never return
        connection.execute("SELECT 1")
        return row

    def checked(row: Annotated[dict, AfterValidator(look_up)]) -> None: ...

    with closing(App(postgres_url)) as app, psycopg.connect(postgres.dsn) as connection:
        keyed = app.task(checked).options(idempotency_key="k").using(connection)
        first = keyed.enqueue({"a": 1, "b": 2})
        for again in keyed.enqueue({"b": 2, "a": 1}), asyncio.run(keyed.enqueue_async({"b": 2, "a": 1})):
            assert (again.job_id, again._enqueued.is_new) == (first.job_id, False)


@pytest.mark.parametrize(
    ("annotation", "stored", "given", "is_same"),
    [
        (Any, '{"a":[1],"b":null}', '{"b": null, "a": [1]}', True),
        (Any, "[1]", "[true]", False),
        (Any, "1", "1.0", False),
        (Any, "[1,2]", "[2,1]", False),
        (Any, "{}", '{"a":null}', False),
        (Any, "not JSON", "1", False),
        (list[float], '[1,"NaN"]', '[1.0,"NaN"]', True),
        (set[Any], "[1,2]", "[2,1]", True),
        (set[Any], "[1]", "[true]", False),
        (OrderedDict[str, int], '{"a":1,"b":2}', '{"b":2,"a":1}', False),
        (Generator[int, None, None], "[1]", "[ 1]", True),
        (Generator[int, None, None], "[1]", "[1,2]", False),
        (Line, '{"sku":"a","x":1}', '{"sku":"a","x":true}', False),
        (Patch, "{}", '{"email":null}', False),
        (Patch, '{"email":null,"line":null}', '{"line":null,"email":null}', True),
        (list[Patch], '[{"email":null,"line":null}]', "[{}]", False),
        (Iterable[Patch], "[{}]", '[{"email":null,"line":null}]', False),
        (Iterable[Patch], '[{"email":null}]', "[{}]", False),
        (Iterable[Patch], '[{"email":null,"line":{"sku":"a","count":1}}]', '[{"line":{"sku":"a"}}]', True),
        (Generator[Patch, None, None], '[{"email":null,"line":null}]', "[{}]", True),
        (datetime, '"2030-01-01T00:00:00Z"', '"2030-01-01T00:00:00+00:00"', True),
        (datetime, '"2030-01-01T00:00:00Z"', '"2030-01-01T01:00:00+01:00"', False),
    ],
)
def test_comparison(annotation, stored: str, given: str, is_same: bool) -> None:
    @App("never opened").task
    def use(value: annotation) -> None: ...

    payloads = [f'{{"value":{text}}}'.encode() for text in (stored, given)]
    assert have_same_arguments(use.task.codec, *payloads) is is_same
