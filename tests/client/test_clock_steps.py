"""Clients whose copy of queue time has missed a step, on every transport."""

from contextlib import ExitStack, closing
from unittest.mock import Mock

import pytest

from telha_queue import JobSpec, Queue, Scope, Unique, connect, connect_async
from telha_queue.client.engine import ServerEngine
from telha_queue.errors import InvalidArgument, PermissionDenied
from telha_queue.search import JobFilter
from telha_queue.shared.engine import SharedEngine
from tests.async_adapter import BlockingProxy, call_and_await, in_loop
from tests.polling import wait_until

ACME = Scope.named("acme")
MINUTE_US = 60_000_000
HOUR_US = 60 * MINUTE_US


@pytest.fixture(params=["shared", "shared socket", "local socket", "async"])
def client(request, served):
    if request.param == "local socket":
        request.getfixturevalue("rpcs_only")
    with ExitStack() as stack:
        if request.param == "shared":
            queue = Queue.open(served.directory, shared=True)
        elif request.param == "async":
            queue = BlockingProxy(in_loop(call_and_await(connect_async, served.address)))
        else:
            queue = connect(served.address)
        stack.callback(queue.close)
        for _ in range(2):  # the first call of a scope is always an RPC
            queue.enqueue(ACME, "mail")
        yield queue


def step(queue):
    stepped_us = queue.now_us() + HOUR_US
    queue.reap_expired(stepped_us)
    return stepped_us


def lease(queue):
    return queue.lease_next(ACME, worker_id="w")


def debounced(queue):
    unique = Unique.debounce("key", 60)
    return queue.enqueue(ACME, "later", not_before=queue.now_us() + 2 * HOUR_US, unique=unique).not_before


def chained(queue):
    return queue.enqueue_chained(lease(queue), [JobSpec("later", delay_secs=60)])[0].not_before


def cooled_down(queue):
    queue.cool_down("api", 60, scope=ACME)
    return queue.limit_usage("api")[0].cooldown_until


def throttled(queue):
    queue.throttle(lease(queue), 60, limit="api")
    return queue.limit_usage("api")[0].cooldown_until


ENDS_IN_A_MINUTE = {
    "delay": lambda queue: queue.enqueue(ACME, "later", delay_secs=60).not_before,
    "expiry": lambda queue: queue.enqueue(ACME, "later", expires_secs=60).expires_at,
    "unique": lambda queue: queue.enqueue(ACME, "later", unique=Unique("key", 60)).unique_until,
    "debounce": debounced,
    "batch": lambda queue: queue.enqueue_many(ACME, [JobSpec("later", delay_secs=60)])[0].not_before,
    "transaction": chained,
    "reschedule": lambda queue: queue.reschedule(ACME, queue.list(ACME)[0].job_id, delay_secs=60).not_before,
    "pause": lambda queue: queue.pause(ACME, duration_secs=60) or queue.paused()[0].until,
    "cooldown": cooled_down,
    "throttle": throttled,
}


@pytest.mark.parametrize("call", ENDS_IN_A_MINUTE)
def test_duration_counts_from_the_stepped_clock(served, client, call):
    served.queue.set_limit("api", by="scope", running=10)
    stepped_us = step(served.queue)
    end_us = ENDS_IN_A_MINUTE[call](client)
    assert stepped_us <= end_us - MINUTE_US <= served.queue.now_us()


def test_rescheduling_to_a_past_time_does_not_ask_for_the_time(served, client, monkeypatch):
    job = client.enqueue(ACME, "later", delay_secs=2 * 3600)
    step(served.queue)
    for engine in (ServerEngine, SharedEngine):
        monkeypatch.setattr(engine, "sync_clock", Mock(side_effect=AssertionError))
    due = client.reschedule(ACME, job.job_id, not_before=job.created_at - MINUTE_US)
    assert due.events[-1].detail == "due now"
    assert served.queue.lease_next(ACME, "later", worker_id="w").job_id == job.job_id


def test_timestamps_are_not_shifted(served, client):
    due_us = step(served.queue) + MINUTE_US
    job = client.enqueue(ACME, "later", not_before=due_us, expires_at=due_us + 1, unique=Unique.debounce("key", 600))
    assert (job.not_before, job.expires_at) == (due_us, due_us + 1)


def test_age_of_a_filter_counts_from_the_stepped_clock(served, client):
    step(served.queue)
    assert len(client.search(JobFilter(older_than_secs=1800)).jobs) == 2
    step(served.queue)
    assert client.bulk("cancel", JobFilter(older_than_secs=5400), actor="test").done == 2


def test_keeper_renews_a_lease_that_started_after_a_missed_step(served, connect):
    queue = connect()
    step(served.queue)
    served.queue.enqueue(ACME, "mail")
    held = served.queue.lease_next(ACME, worker_id="w", lease_ttl_secs=0.3)
    with closing(queue.keeper()) as keeper:
        keeper.hold([held])
        wait_until(lambda: served.queue.get(ACME, held.job_id).lease_deadline > held.lease_deadline)


def enqueue_in_transaction(queue, **options):
    with BlockingProxy(queue._target.transaction()) if type(queue) is BlockingProxy else queue.transaction() as tx:
        tx.enqueue(ACME, "later", **options)
    return tx.jobs[0]


@pytest.mark.parametrize(
    "enqueue",
    [
        lambda queue, **options: queue.enqueue(ACME, "later", **options),
        lambda queue, **options: queue.enqueue_many(ACME, [JobSpec("later", **options)], atomic=True)[0],
        enqueue_in_transaction,
    ],
    ids=["single", "batch", "transaction"],
)
def test_debounced_job_is_judged_by_the_time_of_the_owner(served, client, enqueue):
    options = {"not_before": step(served.queue) + MINUTE_US, "unique": Unique.debounce("key", 600)}
    job = enqueue(client, expires_secs=120, **options)
    assert job.not_before == options["not_before"] < job.expires_at
    with pytest.raises(InvalidArgument, match="would expire before it is due"):
        enqueue(client, expires_secs=1, **options)
    expires_at = step(served.queue) + MINUTE_US
    with pytest.raises(InvalidArgument, match="would expire before it is due"):
        enqueue(client, delay_secs=120, expires_at=expires_at, unique=options["unique"])


def test_refused_step_leaves_the_estimate_alone(served, connect, monkeypatch):
    monkeypatch.setattr(served.queue, "_advance_clock", Mock(side_effect=PermissionDenied("no")))
    queue = connect()
    with pytest.raises(PermissionDenied):
        step(queue)
    assert queue.now_us() <= served.queue.now_us()


@pytest.mark.parametrize("is_rpc", [False, True])
@pytest.mark.parametrize(
    "lease_more",
    [
        lambda queue, held: lease(queue),
        lambda queue, held: queue.lease_many(ACME, 1, worker_id="w"),
        lambda queue, held: queue.complete_and_lease(held),
        lambda queue, held: queue.finish_many([held], n=1, worker_id="w"),
    ],
    ids=["next", "many", "complete", "finish"],
)
def test_estimate_catches_up_with_a_lease(request, served, connect, is_rpc, lease_more):
    if is_rpc:
        request.getfixturevalue("rpcs_only")
    queue = connect()
    queue.enqueue_many(ACME, [JobSpec("mail")] * 2)
    held = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=7200)
    stepped_us = step(served.queue)
    lease_more(queue, held)
    assert stepped_us <= queue.now_us() <= served.queue.now_us()


def test_estimate_catches_up_on_the_shared_socket(served, connect, monkeypatch):
    monkeypatch.setattr("telha_queue.client.channel_pool.CLOCK_SYNC_US", 1)
    queue = connect()
    stepped_us = step(served.queue)
    assert lease(queue) is None
    assert stepped_us <= queue.now_us() <= served.queue.now_us()


def test_clock_keeps_running_in_the_client_that_stepped_it(connect):
    queue = connect()
    assert step(queue) < queue.now_us()
