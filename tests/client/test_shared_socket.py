"""`connect("unix:...")` makes frequent calls on the shared-mode socket, with the guarantees of the RPCs."""

from __future__ import annotations

import os
import socket
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from telha_queue import Failure, JobSpec, JobState, Queue, Scope
from telha_queue.client.transport import Transport
from telha_queue.errors import PayloadTooLarge, PermissionDenied, ServerUnreachable, StorageError, Unauthenticated
from telha_queue.facade.tickets import COUNTER_MASK
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.shared import protocol
from telha_queue.shared.protocol import SOCKET_NAME, Channel
from tests.client.conftest import ACME, RestartableServer, run_life_cycle

Connect = Callable[..., Any]


@pytest.fixture
def rpcs(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The names of the RPCs made so far."""
    names, call = [], Transport.call

    def record(transport: Transport, name: str, request: Any) -> Any:
        if name != "Settings":  # sent every few seconds
            names.append(name)
        return call(transport, name, request)

    monkeypatch.setattr(Transport, "call", record)
    return names


@pytest.fixture
def client(connect: Connect, rpcs: list[str]) -> Any:
    """A client that has sent its scope's name and has one idle channel."""
    queue = connect()
    run_life_cycle(queue)
    rpcs.clear()
    return queue


@pytest.fixture
def break_next_call(client: Any, monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    """break_next_call(has_run, then): lose the next request or its reply, and call `then`."""

    def install(has_run: bool, then: Callable[[], object]) -> None:
        (connection,) = client._engine._channels._idle
        channel = connection.channel

        def break_once(*call: Any) -> None:
            if has_run:
                channel.call(*call)
            channel.close()
            then()
            raise ConnectionError

        connection.channel = SimpleNamespace(call=break_once, sock=channel.sock, close=channel.close, is_usable=False)

    monkeypatch.setattr("telha_queue._internal._pool.is_from_signal_handler", lambda _: False)
    return install


def restart(served: RestartableServer, **settings: Any) -> None:
    served.stop()
    served.start(**settings)


def test_frequent_calls_need_no_rpc(served: RestartableServer, client: Any, rpcs: list[str]) -> None:
    client.enqueue(ACME, "mail", b"first", headers={"a": "b"})
    client.enqueue_many(ACME, [JobSpec("mail")] * 7)
    job = client.lease_next(ACME, worker_id="w")
    assert (job.payload, job.headers, job.scope.name) == (b"first", {"a": "b"}, "acme")
    client.progress(client.extend(job), 0.5)
    client.complete(client.complete_and_lease(job))
    jobs = client.extend_many(client.lease_many(ACME, 5, worker_id="w", wait_secs=1))
    client.fail(jobs[0], "no", retryable=False)
    client.fail_many([Failure(jobs[1], "no", retryable=False)])
    client.release(jobs[2])
    client.complete_many(jobs[3:])
    assert rpcs == []
    counts = {state: count for state, count in served.queue.counts(ACME).items() if count}
    assert counts == {JobState.PENDING: 2, JobState.COMPLETED: 7, JobState.DEAD: 2}
    assert served.queue._engine._throughput.totals(ACME) == (7, 2)  # type: ignore[attr-defined]
    assert [scope.name for scope in served.queue.scopes()] == ["acme"]


def test_ticket_equals_that_of_the_rpc(client: Any) -> None:
    engine = client._engine
    by_rpc = super(type(engine), engine)._server_ticket
    before, ticket, after = by_rpc(ACME.key), engine._server_ticket(ACME.key), by_rpc(ACME.key)
    assert before <= ticket <= after
    assert before & COUNTER_MASK == ticket & COUNTER_MASK


def test_large_payloads_come_with_the_lease(client: Any) -> None:
    client.enqueue_many(ACME, [JobSpec("mail", b"x" * 5000)] * 3)
    jobs = [client.lease_next(ACME, worker_id="w"), *client.lease_many(ACME, 1, worker_id="w")]
    jobs.append(client.complete_and_lease(jobs[0]))
    client.close()
    assert [job.payload for job in jobs] == [b"x" * 5000] * 3


def test_token_holder_keeps_its_restrictions(served: RestartableServer, connect: Connect) -> None:
    tokens = Tokens(served.directory)
    queue = connect(token=tokens.create("bob", [ACME], [Permission.ENQUEUE, Permission.LEASE]))
    queue.enqueue(ACME, "mail")
    job = queue.lease_next(ACME, worker_id="w")
    assert job.worker_id == "bob/w"
    with pytest.raises(PermissionDenied):
        queue.lease_next(Scope.named("globex"), worker_id="w")
    tokens.revoke("bob")
    with pytest.raises(Unauthenticated):
        queue.complete(job)


def test_loopback_client_needs_a_token_once_there_is_one(served: RestartableServer, connect: Connect) -> None:
    restart(served, grpc="127.0.0.1:0")
    queue = connect()
    run_life_cycle(queue)
    assert not queue._engine.transport.greeting.shared_socket
    Tokens(served.directory).create("bob", None, [Permission.READ])
    with pytest.raises(Unauthenticated):
        queue.lease_next(ACME, worker_id="w")


def test_limits_of_a_restarted_server_apply(served: RestartableServer, client: Any, rpcs: list[str]) -> None:
    restart(served, max_message_bytes=2000)
    for _ in range(2):  # the first calls find the stale connections
        run_life_cycle(client)
    rpcs.clear()
    client.enqueue(ACME, "mail", b"x" * 1000)
    assert rpcs == []
    with pytest.raises(PayloadTooLarge):
        client.enqueue(ACME, "mail", b"x" * 2000)
    assert served.queue.counts(ACME)[JobState.PENDING] == 1


def test_address_outside_the_directory(
    served: RestartableServer, connect: Connect, rpcs: list[str], tmpfs_path: Path
) -> None:
    (tmpfs_path / "a/b").mkdir(parents=True)
    (tmpfs_path / "link").symlink_to("a/b")
    restart(served, grpc=f"unix:{tmpfs_path}/link/socket")
    assert connect().lease_next(ACME, worker_id="w") is None
    assert "LeaseMany" not in rpcs


@pytest.mark.parametrize("fault", ["missing", "full", "other protocol", "other queue"])
def test_unusable_socket_falls_back(
    served: RestartableServer, connect: Connect, rpcs: list[str], fault: str, request: pytest.FixtureRequest
) -> None:
    path = served.directory / SOCKET_NAME
    if fault == "missing":
        path.unlink()
    elif fault == "full":
        restart(served, max_connections=1)
        request.addfinalizer(Queue.open(served.directory, shared=True).close)
    elif fault == "other protocol":
        request.getfixturevalue("monkeypatch").setattr(protocol, "PROTOCOL", -1)
    else:
        other = RestartableServer(served.directory.with_name("other"))
        other.start()
        request.addfinalizer(other.stop)
        os.replace(other.directory / SOCKET_NAME, path)
    run_life_cycle(connect())
    assert rpcs[-4:] == ["EnqueueMany", "LeaseMany", "CompleteMany", "Complete"]


@pytest.mark.parametrize("has_run", [True, False])
@pytest.mark.parametrize("restarts", [True, False])
def test_interrupted_write_takes_effect_once(
    served: RestartableServer, client: Any, break_next_call: Callable[..., None], has_run: bool, restarts: bool
) -> None:
    break_next_call(has_run, lambda: restart(served) if restarts else None)
    job = client.enqueue(ACME, "mail")
    assert [stored.job_id for stored in served.queue.list(ACME, state=JobState.PENDING)] == [job.job_id]


def test_interrupted_write_is_not_repeated_as_an_rpc(
    served: RestartableServer, client: Any, break_next_call: Callable[..., None], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("telha_queue.server.grpc.listener.GrpcListener.announce", lambda *_: None)
    break_next_call(True, lambda: restart(served))
    with pytest.raises(StorageError) as raised:
        client.enqueue(ACME, "mail")
    assert raised.value.outcome == "unknown"
    assert served.queue.counts(ACME)[JobState.PENDING] == 1


def test_client_starts_no_owner(served: RestartableServer, client: Any, break_next_call: Callable[..., None]) -> None:
    transport = client._engine.transport
    transport._address = transport._address._replace(timeout_secs=0.05)
    break_next_call(True, served.stop)
    with pytest.raises(ServerUnreachable) as raised:
        client.enqueue(ACME, "mail")
    assert raised.value.outcome == "unknown"
    Queue.open(served.directory).close()


@pytest.mark.linux
def test_interrupted_rpc_has_an_unknown_outcome(
    served: RestartableServer, client: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    transport = client._engine.transport
    transport._address = transport._address._replace(timeout_secs=0.05)
    ((_, frames),) = transport._idle
    monkeypatch.setattr(frames, "receive", served.stop)
    with pytest.raises(ServerUnreachable) as raised:
        client.enqueue(Scope.named("globex"), "mail")
    assert raised.value.outcome == "unknown"


@pytest.mark.quick
def test_silent_server_times_out(client: Any) -> None:
    (connection,) = client._engine._channels._idle
    assert connection.channel.poll_ms == 30_000
    connection.channel.close()
    ours, theirs = socket.socketpair()
    ours.settimeout(0.001)
    connection.channel = Channel(ours)
    with theirs, pytest.raises(ServerUnreachable, match="no reply") as raised:
        client.enqueue(ACME, "mail")
    assert raised.value.outcome == "unknown"
    run_life_cycle(client)
