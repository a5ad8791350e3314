"""An enqueue stores each job where it was meant to go, or raises."""

import asyncio

import pytest

from telha_queue import Exact, JobState, Scope, Unique, current_job
from telha_queue.errors import BacklogFull, InvalidArgument, PayloadTooLarge, UniqueConflict

pytestmark = pytest.mark.quick

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


def bill(text: str = "") -> str:
    return str(current_job().scope)


def scan(text: str = "") -> None: ...


def test_enqueue_many_stores_all_or_raises(live_app):
    task, queue = live_app.task(bill), live_app.queue
    with pytest.raises(PayloadTooLarge):
        queue.enqueue_many(ACME, [task.spec(), task.spec("x" * 2**21)])
    queue.set_limit("backlog", kinds=Exact("bill"), waiting=2)
    with pytest.raises(BacklogFull):
        queue.enqueue_many(ACME, [task.spec()] * 3)
    assert queue.list() == []
    assert isinstance(queue.enqueue_many(ACME, [task.spec()] * 3, atomic=False)[2], BacklogFull)
    assert len(queue.list()) == 2


def in_transaction(queue, lease, specs):
    with queue.transaction() as tx:
        tx.enqueue_many(ACME, specs)


CALLS = {
    "enqueue_many": lambda queue, lease, specs: queue.enqueue_many(ACME, specs),
    "not atomic": lambda queue, lease, specs: queue.enqueue_many(ACME, iter(specs), atomic=False),
    "transaction": in_transaction,
    "enqueue_chained": lambda queue, lease, specs: queue.enqueue_chained(lease, specs),
    "complete": lambda queue, lease, specs: queue.complete(lease, then=specs),
}


@pytest.mark.parametrize("call", CALLS)
def test_spec_of_another_scope_is_refused(app, call):
    task = app.task(bill)
    with app.testing() as queue:
        queue.enqueue(ACME, "first")
        lease = queue.lease_next(ACME, worker_id="w")
        with pytest.raises(InvalidArgument, match="has scope globex, but this call stores its jobs in scope acme"):
            CALLS[call](queue, lease, [task.spec(), task.options(scope=GLOBEX).spec()])
        assert queue.list() == [lease]
        CALLS[call](queue, lease, [task.spec(), task.options(scope="acme").spec()])
        assert len(queue.list(ACME, kinds=Exact("bill"))) == 2


def test_restart_refuses_a_spec_of_another_scope(app):
    @app.workflow
    def cycle(flow) -> None:
        flow.restart(cycle.options(scope=GLOBEX).spec())

    with app.testing() as queue:
        run = cycle.options(scope=ACME).enqueue()
        queue.run_due()
        assert run.record().state is JobState.DEAD
        assert "a workflow keeps its scope" in run.record().last_error


def test_unique_key_of_another_task_raises(live_app):
    first, second = (live_app.task(each).options(unique=Unique("document 7")) for each in (bill, scan))
    holder = first.enqueue()
    with pytest.raises(UniqueConflict, match="another task"):
        second.enqueue()
    with pytest.raises(UniqueConflict):
        asyncio.run(second.enqueue_async())
    assert first.enqueue().job_id == holder.job_id
    replacing = second.options(unique=Unique("document 7", on_conflict="replace")).enqueue()
    assert holder.record().replaced_by == replacing.job_id


def test_debounced_task_ends_on_the_newest_revision(app):
    indexed = []

    @app.task
    def reindex(revision: int) -> None:
        if revision == 1:
            debounced.enqueue(2)
            raise ConnectionError("the index is restarting")
        indexed.append(revision)

    debounced = reindex.options(delay_secs=5, unique=Unique.debounce("doc 7", max_wait_secs=60))
    with app.testing() as queue:
        first = debounced.enqueue(1)
        queue.advance(secs=3600)
        assert (indexed, first.record().attempts, first.record().dead_reason) == ([2], 1, "cancelled")
