"""A job that an application's transaction has locked delays only itself, directly and through a server."""

import asyncio
import threading
from contextlib import closing, contextmanager
from types import SimpleNamespace
from uuid import uuid4

import psycopg
import pytest

from telha_queue import JobState, Scope, connect, connect_async
from telha_queue.config import WAKE_KIND
from telha_queue.engines.postgres import row_locks
from telha_queue.server import Server, ServerSettings
from telha_queue.server.grpc.lease_stream import LeaseSupplier
from telha_queue.worker import Released, Throttled, Worker, task
from telha_queue.workflows import Step, children, retention
from tests.polling import wait_until

ACME = Scope.named("acme")


@pytest.fixture
def direct(postgres_url):
    with connect(postgres_url) as queue:
        yield queue


@pytest.fixture(params=["direct", "server"])
def queue(request, direct):
    if request.param == "direct":
        yield direct
        return
    with (
        Server(direct, None, ServerSettings(grpc="127.0.0.1:0", http=None)) as server,
        connect(server.listeners[0].address) as client,
    ):
        yield client


@pytest.fixture
def locking(direct):
    @contextmanager
    def locking(job):
        with psycopg.connect(**direct.database.address.parameters) as connection:
            direct.using(connection).enqueue(ACME, "later", depends_on=[job.job_id])
            yield

    return locking


def state(queue, job):
    return queue.get(ACME, job.job_id).state


@pytest.mark.parametrize("error", [None, OSError(), Released(delay_secs=60), Throttled(60)], ids=repr)
def test_other_outcomes_are_stored(queue, locking, error, monkeypatch, caplog):
    monkeypatch.setattr(row_locks, "LASTING_SECS", 0.1)
    may_return = threading.Event()

    @task("slow")
    def slow(job):
        may_return.wait(60)
        if error:
            raise error

    @task("mail")
    def mail(job):
        may_return.wait(60)

    locked, beside = queue.enqueue(ACME, "slow"), queue.enqueue(ACME, "mail")
    with Worker(queue, tasks=[slow, mail], concurrency=2):
        wait_until(lambda: state(queue, beside) is JobState.LEASED)
        with locking(locked):
            may_return.set()
            wait_until(lambda: f"job {locked.job_id}: locked by another transaction" in caplog.text)
            for job in beside, queue.enqueue(ACME, "mail"):
                assert queue.wait(ACME, job.job_id, 60).state is JobState.COMPLETED
            assert state(queue, locked) is JobState.LEASED
        wait_until(lambda: state(queue, locked) is (JobState.PENDING if error else JobState.COMPLETED))
    assert caplog.text.count("locked by another transaction") == 1


def test_other_leases_are_renewed(queue, locking):
    queue.enqueue(ACME, "a"), queue.enqueue(ACME, "a")
    locked, other = leases = queue.lease_many(ACME, 2, worker_id="w", lease_ttl_secs=1)

    def is_renewed(job):
        return queue.get(ACME, job.job_id).lease_deadline > job.lease_deadline

    with closing(queue.keeper()) as keeper:
        with locking(locked):
            keeper.hold(leases, timeout_secs=60)
            wait_until(lambda: is_renewed(other))
            assert not is_renewed(locked)
        wait_until(lambda: is_renewed(locked))


def test_other_jobs_are_released_at_shutdown(queue, locking):
    running, locked, *others = [queue.enqueue(ACME, "a") for _ in range(4)]
    worker = Worker(queue, tasks=[task("a")(lambda job: job.lost.wait(60))], concurrency=1, prefetch=3)
    stopping = threading.Thread(target=worker.stop, args=[0])
    with worker:
        wait_until(lambda: queue.counts()[JobState.LEASED] == 4)
        with locking(locked):
            stopping.start()
            wait_until(lambda: all(state(queue, job) is JobState.PENDING for job in (running, *others)))
        stopping.join()
    assert queue.counts()[JobState.LEASED] == 0


def test_other_dependents_are_released_and_the_reaper_goes_on(queue, locking):
    parent = queue.enqueue(ACME, "a")
    locked, other = (queue.enqueue(ACME, "a", depends_on=[parent.job_id]) for _ in range(2))
    worker = Worker(queue, tasks=[task("a")(lambda job: None)])
    try:
        with locking(locked):
            worker.start()
            assert queue.wait(ACME, other.job_id, 60).state is JobState.COMPLETED
            assert queue.reap_expired().reclaimed == 0
            assert queue.get(ACME, locked.job_id).is_held
        assert queue.wait(ACME, locked.job_id, 20).state is JobState.COMPLETED  # before the next reaper pass
    finally:
        worker.stop()


def test_a_programs_own_call_still_waits(queue, locking):
    queue.enqueue(ACME, "a")
    job = queue.lease_next(ACME, worker_id="w")
    completing = threading.Thread(target=queue.finish_many, args=[[job]])
    with locking(job):
        completing.start()
        completing.join(0.2)
        assert completing.is_alive()
    completing.join()
    assert state(queue, job) is JobState.COMPLETED


@contextmanager
def referencing(direct, job):
    """Hold the lock of a foreign key, which blocks only the job's deletion."""
    with psycopg.connect(**direct.database.address.parameters) as connection:
        lock = direct.database.sql("SELECT FROM {schema}.job WHERE id = %s FOR KEY SHARE")
        connection.execute(lock, [job.job_id.bytes])
        yield


def completed(queue, kind, count):
    for _ in range(count):
        queue.enqueue(ACME, kind)
    return queue.complete_many(queue.lease_many(ACME, count, kind, worker_id="w"))


def test_retention_purges_the_other_jobs(postgres_url, clock):
    with connect(postgres_url, clock=clock) as queue:
        queue.configure(purge_after_secs=1, idempotency_secs=1)
        jobs = completed(queue, "a", 5)
        clock.advance(2)
        with referencing(queue, jobs[2]):
            assert queue.reap_expired().purged == 4
        assert queue.reap_expired().purged == 1


def test_other_control_jobs_are_purged(queue, direct, monkeypatch):
    monkeypatch.setattr(retention, "JOBS_PER_SWEEP", 1)
    monkeypatch.setattr(retention, "KEPT_JOBS", 0)
    locked, *_ = completed(direct, WAKE_KIND, 3)
    with referencing(direct, locked):
        retention.sweep(SimpleNamespace(queue=queue, scope=ACME, job_id=locked.job_id))
    assert [job.job_id for job in queue.list(ACME, state=JobState.COMPLETED)] == [locked.job_id]


def test_async_keeper_renews_other_leases(direct, postgres_url, locking):
    direct.enqueue(ACME, "a"), direct.enqueue(ACME, "a")
    locked, other = leases = direct.lease_many(ACME, 2, worker_id="w", lease_ttl_secs=1)

    def is_renewed():
        return direct.get(ACME, other.job_id).lease_deadline > other.lease_deadline

    async def main():
        async with await connect_async(postgres_url) as queue:
            with locking(locked):
                await queue.keeper().hold(leases, timeout_secs=60)
                await asyncio.to_thread(wait_until, is_renewed)

    asyncio.run(main())


@pytest.mark.parametrize("is_worker", [False, True])
def test_celery_ends_other_deliveries(queue, locking, is_worker):
    from telha_queue.contrib.celery.leases import ACKNOWLEDGED, Leases

    locked, other = queue.enqueue(ACME, "a"), queue.enqueue(ACME, "a")
    with closing(Leases(queue, 60, "w", repeats_writes=is_worker)) as leases:
        tags = leases.lease(ACME, ["a"], 2)
        flushing = threading.Thread(target=leases.flush)
        with locking(locked):
            leases.extend_started(tags)
            for tag in tags:
                leases.end(tag, ACKNOWLEDGED)
            flushing.start()
            wait_until(lambda: state(queue, other) is JobState.COMPLETED)
            if is_worker:
                wait_until(lambda: not flushing.is_alive())
        flushing.join()
    assert state(queue, locked) is JobState.COMPLETED


def test_other_children_are_cancelled(queue, locking):
    parent, step = uuid4(), Step(1, "gather", "all", 1, generation=1, enqueued=2, until=0)
    locked, other = (queue.enqueue(ACME, "a", idempotency_key=children.child_key(parent, step, n)) for n in range(2))
    cancelling = threading.Thread(target=children.cancel_children, args=[queue, ACME, parent, step])
    with locking(locked):
        cancelling.start()
        wait_until(lambda: state(queue, other) is JobState.DEAD)
    cancelling.join()
    assert state(queue, locked) is JobState.DEAD


def test_lease_stream_releases_other_jobs(direct, locking):
    direct.enqueue(ACME, "a"), direct.enqueue(ACME, "a")
    locked, other = leases = direct.lease_many(ACME, 2, worker_id="w")
    supplier = object.__new__(LeaseSupplier)
    supplier._caller = SimpleNamespace(session=direct, is_stopping=lambda: False)
    releasing = threading.Thread(target=supplier._release, args=[leases])
    with locking(locked):
        releasing.start()
        wait_until(lambda: state(direct, other) is JobState.PENDING)
    releasing.join()
    assert state(direct, locked) is JobState.PENDING


@pytest.mark.quick
def test_lease_stream_leaves_a_locked_job_when_the_server_stops(direct, locking):
    direct.enqueue(ACME, "a")
    locked = direct.lease_next(ACME, worker_id="w")
    supplier = object.__new__(LeaseSupplier)
    supplier._caller = SimpleNamespace(session=direct, is_stopping=lambda: True)
    with locking(locked):
        supplier._release([locked])
    assert state(direct, locked) is JobState.LEASED
