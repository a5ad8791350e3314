"""Leases that come by themselves: in order, never more than were asked for, and none is lost with its stream."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable, Iterator
from contextlib import aclosing
from itertools import islice
from typing import Any

import pytest

import telha_queue
from telha_queue import JobRecord, JobSpec, JobState, Queue, Scope
from telha_queue.client import AsyncQueue, LeaseStream
from telha_queue.errors import InvalidArgument, InvalidType, StoreClosed, Unauthenticated
from telha_queue.server.access import Permission
from telha_queue.server.grpc.caller import Caller
from telha_queue.server.grpc.lease_stream import lease_stream
from telha_queue.server.tokens import Tokens
from telha_queue.wire import messages
from tests.client.conftest import Served
from tests.conftest import PATIENCE_SECS

ACME = Scope.named("acme")


def test_jobs_come_in_order_and_no_more_than_there_is_credit_for(connect: Callable[..., Queue], served: Served) -> None:
    queue = connect()
    jobs = queue.enqueue_many(ACME, [JobSpec("mail", str(n).encode()) for n in range(100)])
    came: list[Any] = []
    with LeaseStream(queue, ACME, "ma", worker_id="w", n=10, ahead=20) as stream:
        for leases in stream:
            assert 0 < len(leases) <= 10
            came += leases
            assert served.queue.counts(ACME)[JobState.LEASED] <= 20 + len(leases)
            queue.complete_many(leases)
            if len(came) == len(jobs):
                break
    assert [job.payload for job in came] == [job.payload for job in jobs]
    assert served.queue.counts(ACME)[JobState.COMPLETED] == len(jobs)


def test_what_has_not_come_out_of_a_stream_goes_back_unspent(connect: Callable[..., Queue], served: Served) -> None:
    queue = connect()
    queue.enqueue_many(ACME, [JobSpec("mail")] * 30)
    stream = LeaseStream(queue, ACME, worker_id="w", n=10, ahead=30)
    held = next(iter(stream))
    stream.close()
    ticket = served.queue.ready_ticket(ACME)
    while served.queue.counts(ACME)[JobState.LEASED] > 10:
        served.queue.wait_ready(ACME, None, ticket, 0.1)
    assert {job.attempts for job in served.queue.list(ACME, state=JobState.PENDING)} == {0}
    assert [job.state for job in queue.complete_many(held)] == [JobState.COMPLETED] * 10  # type: ignore[union-attr]


@pytest.mark.parametrize("address", ["unix:telha.sock", "127.0.0.1:0"])
def test_a_stream_ends_when_its_token_is_revoked(served: Served, address: str) -> None:
    served.stop()
    served.start(grpc=address)
    tokens = Tokens(served.directory)
    token = tokens.create("bob", [ACME], [Permission.LEASE])
    served.queue.enqueue(ACME, "mail")
    with telha_queue.connect(served.address, token=token) as queue:
        came = iter(LeaseStream(queue, ACME, worker_id="w"))
        next(came)
        tokens.revoke("bob")
        with pytest.raises(Unauthenticated):
            next(came)


def test_many_small_lists_may_be_ahead(connect: Callable[..., Queue]) -> None:
    """More than the buffers of both ends hold."""
    queue = connect()
    queue.enqueue_many(ACME, [JobSpec("mail")] * 1000)
    came = sum(1 for _ in islice(LeaseStream(queue, ACME, worker_id="w", n=1, ahead=1000), 1000))
    assert came == 1000


@pytest.mark.parametrize("address", ["unix:telha.sock", "127.0.0.1:0"])
def test_what_has_come_out_of_a_stream_stays_leased_when_the_queue_is_closed(served: Served, address: str) -> None:
    served.stop()
    served.start(grpc=address)
    served.queue.enqueue_many(ACME, [JobSpec("mail")] * 300)
    with telha_queue.connect(served.address) as queue:
        held = [job for jobs in islice(LeaseStream(queue, ACME, worker_id="w", n=1, ahead=200), 100) for job in jobs]
    outcomes = served.queue.complete_many(held)
    assert [type(outcome) for outcome in outcomes] == [JobRecord] * 100


def test_a_stream_goes_on_at_a_server_that_was_started_anew(connect: Callable[..., Queue], served: Served) -> None:
    queue = connect()
    queue.enqueue(ACME, "mail")
    came = []
    for leases in LeaseStream(queue, ACME, worker_id="w"):
        came += queue.complete_many(leases)
        if len(came) == 2:
            break
        served.stop()
        served.start()
        served.queue.enqueue(ACME, "mail")
    assert served.queue.counts(ACME)[JobState.COMPLETED] == 2


def test_a_report_that_is_read_after_the_connection_has_ended_still_counts(served: Served) -> None:
    """The job has come out of the client's end, so it is not released."""
    served.queue.enqueue_many(ACME, [JobSpec("mail")] * 2)
    has_ended = threading.Event()

    def requests() -> Iterator[Any]:
        wanted = messages.LeaseManyRequest(scope=messages.Scope(key=ACME.key), n=1, worker_id="w")
        yield messages.LeaseStreamRequest(lease=wanted, credit=2)
        assert has_ended.wait(PATIENCE_SECS)
        yield messages.LeaseStreamRequest(arrived=1)

    session: Any = served.queue
    replies: Any = lease_stream(Caller(session, True, lambda: False), requests(), bool)
    assert [next(replies), next(replies)]
    ticket = served.queue.ready_ticket(ACME)
    replies.close()
    has_ended.set()
    served.queue.wait_ready(ACME, None, ticket, PATIENCE_SECS)
    counts = served.queue.counts(ACME)
    assert (counts[JobState.LEASED], counts[JobState.PENDING]) == (1, 1)


@pytest.mark.parametrize("address", ["unix:telha.sock", "127.0.0.1:0"])
@pytest.mark.parametrize(("closed", "how_it_ends"), [(LeaseStream, StopIteration), (Queue, StoreClosed)])
def test_nothing_comes_out_of_a_stream_that_is_closed_as_a_reply_is_read(
    served: Served, connect: Callable[..., Queue], address: str, closed: type, how_it_ends: type[Exception]
) -> None:
    served.stop()
    served.start(grpc=address)
    served.queue.enqueue_many(ACME, [JobSpec("mail")] * 2)
    queue: Any = connect()
    stream = LeaseStream(queue, ACME, worker_id="w", n=1, ahead=2)
    came = iter(stream)
    next(came)
    read = queue._engine.jobs_of

    def read_late(reply: Any) -> Any:
        (stream if closed is LeaseStream else queue).close()
        return read(reply)

    queue._engine.jobs_of = read_late
    with pytest.raises(how_it_ends):
        next(came)


def test_a_task_takes_jobs_from_a_stream_and_gives_back_the_rest(awaiting: Callable[..., None], served: Served) -> None:
    served.queue.enqueue_many(ACME, [JobSpec("mail")] * 30)

    async def use(queue: AsyncQueue) -> None:
        async with aclosing(aiter(LeaseStream(queue, ACME, worker_id="w", n=10, ahead=30))) as stream:
            async for leases in stream:
                assert {job.scope.name for job in leases} == {"acme"}
                await queue.complete_many(leases)
                break

    awaiting(use)
    counts = served.queue.counts(ACME)
    assert (counts[JobState.COMPLETED], counts[JobState.PENDING]) == (10, 20)


def test_a_loop_is_not_held_up_by_the_stream_of_a_blocking_queue(connect: Callable[..., Queue]) -> None:
    async def read() -> None:
        async for _ in LeaseStream(connect(), ACME, worker_id="w"):
            pass

    with pytest.raises(InvalidType):
        asyncio.run(read())


def test_what_makes_no_stream_is_refused(connect: Callable[..., Queue], served: Served) -> None:
    with pytest.raises(InvalidType):
        LeaseStream(served.queue, ACME, worker_id="w")
    for wrong in ({"n": 0}, {"n": 10, "ahead": 5}, {"kinds": 5}, {"worker_id": ""}):
        with pytest.raises(InvalidArgument):
            LeaseStream(connect(), ACME, **{"worker_id": "w", **wrong})
