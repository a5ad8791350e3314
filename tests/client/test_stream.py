"""Lease streams: ordering, credit-based flow control and the release of undelivered jobs."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable, Iterator
from contextlib import aclosing
from itertools import islice
from typing import Any
from unittest.mock import Mock

import grpc
import pytest

import telha_queue
from telha_queue import JobRecord, JobSpec, JobState, Queue, Scope
from telha_queue.client import AsyncQueue, LeaseStream
from telha_queue.client.channel_pool import ChannelPool
from telha_queue.client.shielding import CallFailed
from telha_queue.errors import InvalidArgument, InvalidType, StorageError, StoreClosed, Unauthenticated
from telha_queue.server.access import Permission
from telha_queue.server.grpc.caller import Caller
from telha_queue.server.grpc.lease_stream import lease_stream
from telha_queue.server.tokens import Tokens
from telha_queue.wire import messages
from tests.client.conftest import RestartableServer
from tests.conftest import TIMEOUT_SECS

ACME = Scope.named("acme")


@pytest.fixture
def short_polls(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make an idle stream check its token and connection more often."""
    for module in ("lease_stream", "local_connection"):
        monkeypatch.setattr(f"telha_queue.server.grpc.{module}.DISCONNECT_POLL_SECS", 0.05)


def test_stream_delivers_in_order_within_credit(connect: Callable[..., Queue], served: RestartableServer) -> None:
    queue = connect()
    jobs = queue.enqueue_many(ACME, [JobSpec("mail", str(n).encode()) for n in range(100)])
    received: list[Any] = []
    with LeaseStream(queue, ACME, "ma", worker_id="w", n=10, ahead=20) as stream:
        for leases in stream:
            assert 0 < len(leases) <= 10
            received += leases
            assert served.queue.counts(ACME)[JobState.LEASED] <= 20 + len(leases)
            queue.complete_many(leases)
            if len(received) == len(jobs):
                break
    assert [job.payload for job in received] == [job.payload for job in jobs]
    assert served.queue.counts(ACME)[JobState.COMPLETED] == len(jobs)


def test_stream_close_releases_undelivered_jobs_without_using_attempts(
    connect: Callable[..., Queue], served: RestartableServer
) -> None:
    queue = connect()
    queue.enqueue_many(ACME, [JobSpec("mail")] * 30)
    stream = LeaseStream(queue, ACME, worker_id="w", n=10, ahead=30)
    delivered = next(iter(stream))
    stream.close()
    ticket = served.queue.ready_ticket(ACME)
    while served.queue.counts(ACME)[JobState.LEASED] > 10:
        served.queue.wait_ready(ACME, None, ticket, 0.1)
    assert {job.attempts for job in served.queue.list(ACME, state=JobState.PENDING)} == {0}
    assert [job.state for job in queue.complete_many(delivered)] == [JobState.COMPLETED] * 10  # type: ignore[union-attr]


@pytest.mark.parametrize("address", ["unix:telha.sock", "127.0.0.1:0"])
@pytest.mark.usefixtures("short_polls")
def test_revoking_token_ends_stream(served: RestartableServer, address: str) -> None:
    served.stop()
    served.start(grpc=address)
    tokens = Tokens(served.directory)
    token = tokens.create("bob", [ACME], [Permission.LEASE])
    served.queue.enqueue(ACME, "mail")
    with telha_queue.connect(served.address, token=token) as queue:
        received = iter(LeaseStream(queue, ACME, worker_id="w"))
        next(received)
        tokens.revoke("bob")
        with pytest.raises(Unauthenticated):
            next(received)


def test_stream_prefetches_many_small_batches(connect: Callable[..., Queue]) -> None:
    """The prefetched batches exceed the socket buffers of both ends."""
    queue = connect()
    queue.enqueue_many(ACME, [JobSpec("mail")] * 1000)
    received = sum(1 for _ in islice(LeaseStream(queue, ACME, worker_id="w", n=1, ahead=1000), 1000))
    assert received == 1000


@pytest.mark.parametrize("address", ["unix:telha.sock", "127.0.0.1:0"])
def test_delivered_jobs_stay_leased_after_queue_close(served: RestartableServer, address: str) -> None:
    served.stop()
    served.start(grpc=address)
    served.queue.enqueue_many(ACME, [JobSpec("mail")] * 300)
    with telha_queue.connect(served.address) as queue:
        delivered = [
            job for jobs in islice(LeaseStream(queue, ACME, worker_id="w", n=1, ahead=200), 100) for job in jobs
        ]
    outcomes = served.queue.complete_many(delivered)
    assert [type(outcome) for outcome in outcomes] == [JobRecord] * 100


@pytest.mark.usefixtures("short_polls")
def test_stream_resumes_after_server_restart(connect: Callable[..., Queue], served: RestartableServer) -> None:
    queue = connect()
    queue.enqueue(ACME, "mail")
    received = []
    for leases in LeaseStream(queue, ACME, worker_id="w"):
        received += queue.complete_many(leases)
        if len(received) == 2:
            break
        served.stop()
        served.start()
        served.queue.enqueue(ACME, "mail")
    assert served.queue.counts(ACME)[JobState.COMPLETED] == 2


def test_acknowledgement_read_after_disconnect_is_honoured(served: RestartableServer) -> None:
    """The application has received the acknowledged job, so the server must not release it."""
    served.queue.enqueue_many(ACME, [JobSpec("mail")] * 2)
    disconnected = threading.Event()

    def requests() -> Iterator[Any]:
        request = messages.LeaseManyRequest(scope=messages.Scope(key=ACME.key), n=1, worker_id="w")
        yield messages.LeaseStreamRequest(lease=request, credit=2)
        assert disconnected.wait(TIMEOUT_SECS)
        yield messages.LeaseStreamRequest(arrived=1)

    session: Any = served.queue
    replies: Any = lease_stream(Caller(session, True, lambda: False), requests(), bool)
    assert [next(replies), next(replies)]
    ticket = served.queue.ready_ticket(ACME)
    replies.close()
    disconnected.set()
    served.queue.wait_ready(ACME, None, ticket, TIMEOUT_SECS)
    counts = served.queue.counts(ACME)
    assert (counts[JobState.LEASED], counts[JobState.PENDING]) == (1, 1)


@pytest.mark.parametrize("address", ["unix:telha.sock", "127.0.0.1:0"])
@pytest.mark.parametrize(("closed", "exception"), [(LeaseStream, StopIteration), (Queue, StoreClosed)])
def test_stream_closed_while_reading_reply_delivers_nothing(
    served: RestartableServer, connect: Callable[..., Queue], address: str, closed: type, exception: type[Exception]
) -> None:
    served.stop()
    served.start(grpc=address)
    served.queue.enqueue_many(ACME, [JobSpec("mail")] * 2)
    queue: Any = connect()
    stream = LeaseStream(queue, ACME, worker_id="w", n=1, ahead=2)
    received = iter(stream)
    next(received)
    read = queue._engine.jobs_of

    def close_then_read(reply: Any) -> Any:
        (stream if closed is LeaseStream else queue).close()
        return read(reply)

    queue._engine.jobs_of = close_then_read
    with pytest.raises(exception):
        next(received)


def test_async_stream_releases_undelivered_jobs(run_async: Callable[..., None], served: RestartableServer) -> None:
    served.queue.enqueue_many(ACME, [JobSpec("mail")] * 30)

    async def scenario(queue: AsyncQueue) -> None:
        async with aclosing(aiter(LeaseStream(queue, ACME, worker_id="w", n=10, ahead=30))) as stream:
            async for leases in stream:
                assert {job.scope.name for job in leases} == {"acme"}
                await queue.complete_many(leases)
                break

    run_async(scenario)
    counts = served.queue.counts(ACME)
    assert (counts[JobState.COMPLETED], counts[JobState.PENDING]) == (10, 20)


def test_async_iteration_rejects_blocking_queue(connect: Callable[..., Queue]) -> None:
    async def read() -> None:
        async for _ in LeaseStream(connect(), ACME, worker_id="w"):
            pass

    with pytest.raises(InvalidType):
        asyncio.run(read())


def test_stream_rejects_invalid_arguments(connect: Callable[..., Queue], served: RestartableServer) -> None:
    with pytest.raises(InvalidType):
        LeaseStream(served.queue, ACME, worker_id="w")
    for invalid in ({"n": 0}, {"n": 10, "ahead": 5}, {"kinds": 5}, {"worker_id": ""}):
        with pytest.raises(InvalidArgument):
            LeaseStream(connect(), ACME, **{"worker_id": "w", **invalid})


@pytest.mark.quick
def test_token_revoked_during_wait_receives_no_jobs(served: RestartableServer, monkeypatch) -> None:
    tokens = Tokens(served.directory)
    token = tokens.create("bob", [ACME], [Permission.LEASE])

    def revoke_and_enqueue(*arguments):
        tokens.revoke("bob")
        served.queue.enqueue(ACME, "mail")
        return True

    monkeypatch.setattr("telha_queue.facade.wakeup_queue.WakeupQueue.wait_as", revoke_and_enqueue)
    with telha_queue.connect(served.address, token=token) as queue, pytest.raises(Unauthenticated):
        next(iter(LeaseStream(queue, ACME, worker_id="w")))
    assert [job.lease_generation for job in served.queue.list(ACME)] == [0]


@pytest.mark.parametrize("refused", ["handshake", "resend"])
@pytest.mark.parametrize("address", ["unix:telha.sock", "127.0.0.1:0"])
def test_token_revoked_after_a_lost_reply_leaves_the_outcome_unknown(served, address, monkeypatch, refused) -> None:
    served.stop()
    served.start(grpc=address)
    tokens = Tokens(served.directory)
    with telha_queue.connect(served.address, token=tokens.create("bob", [ACME], [Permission.ENQUEUE])) as queue:
        transport = queue._engine.transport
        attempt = transport._attempt

        def lose_reply(*args, **options):
            attempt(*args, **options)
            tokens.revoke("bob")
            transport.reconnect_count += refused == "resend"  # as if another thread had reconnected
            raise CallFailed(grpc.StatusCode.UNAVAILABLE, "injected")

        monkeypatch.setattr(transport, "_attempt", lose_reply)
        with pytest.raises(StorageError, match="revoked") as raised:
            queue.enqueue(ACME, "mail")
        with pytest.raises(Unauthenticated):
            queue.enqueue(ACME, "mail")
    assert (raised.value.outcome, len(served.queue.list())) == ("unknown", 1)


def test_handshake_refused_before_a_resend_on_the_shared_socket_leaves_the_outcome_unknown(served, monkeypatch) -> None:
    with telha_queue.connect(served.address) as queue, monkeypatch.context() as patch:
        transport = queue._engine.transport
        patch.setattr(transport, "_greet", Mock(side_effect=Unauthenticated("revoked")))
        patch.setattr(ChannelPool, "_dial", lambda _: None)
        pool = ChannelPool(transport, None)
        with pytest.raises(StorageError, match="revoked") as first:
            pool._prepare_resend(Mock(), "enqueue", 1, True)
        with pytest.raises(StorageError, match="revoked") as later:
            pool._connect(Mock(), True)
    assert first.value.outcome == later.value.outcome == "unknown"


def test_storage_error_from_a_resend_leaves_the_outcome_unknown(served, monkeypatch) -> None:
    token = Tokens(served.directory).create("bob", [ACME], [Permission.ENQUEUE])
    errors = [CallFailed(grpc.StatusCode.UNAVAILABLE, "injected"), StorageError("tokens"), StorageError("tokens")]
    with telha_queue.connect(served.address, token=token) as queue, monkeypatch.context() as patch:
        patch.setattr(queue._engine.transport, "_attempt", Mock(side_effect=errors))
        for outcome in ("unknown", "none"):
            with pytest.raises(StorageError, match="tokens") as raised:
                queue.enqueue(ACME, "mail")
            assert raised.value.outcome == outcome
