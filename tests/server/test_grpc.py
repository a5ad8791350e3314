"""The gRPC door as any language sees it: messages, statuses with their details, and who is let in."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

import grpc
import pytest
from grpc_health.v1.health_pb2 import HealthCheckRequest, HealthCheckResponse
from grpc_health.v1.health_pb2_grpc import HealthStub

from telha_queue import Queue
from telha_queue.errors import JobNotFound, LeaseConflict, PermissionDenied, StorageError, Unauthenticated
from telha_queue.server.access import Permission
from telha_queue.wire import headers, messages
from telha_queue.wire.messages import CALLS
from telha_queue.wire.status_codes import queue_error_of
from tests.server.conftest import ACME, GLOBEX, Serve

Ask = Callable[..., Any]
LEASE = (Permission.LEASE, Permission.ENQUEUE)


@pytest.fixture
def channel(serve: Serve) -> Iterator[grpc.Channel]:
    """A connection such as a program in another language has."""
    with grpc.insecure_channel(serve().doors[0].address) as channel:
        yield channel


@pytest.fixture
def ask(channel: grpc.Channel) -> Ask:
    """ask("Enqueue", token, scope=..., job=...): one call; returns the reply."""

    def call(name: str, token: str | None = None, *more: tuple[str, str], **fields: Any) -> Any:
        known = CALLS[name]
        request = messages.POOL.FindServiceByName(messages.SERVICE).FindMethodByName(name).input_type
        made = getattr(messages, request.name)(**fields)
        metadata = (*more, *([] if token is None else [headers.with_token(token)]))
        return channel.unary_unary(known.path, known.encode_request, known.decode_reply)(made, metadata=metadata)

    return call


def refused(call: Callable[[], object]) -> tuple[grpc.StatusCode, Any]:
    """Status and error of a call that is refused."""
    with pytest.raises(grpc.RpcError) as caught:
        call()
    return caught.value.code(), queue_error_of(caught.value)


def test_a_job_goes_through_its_life_and_a_stale_lease_is_aborted(ask: Ask, jobs: Queue) -> None:
    acme = {"name": "acme"}
    stored = ask(
        "Enqueue", scope=acme, job={"kind": "mail", "payload": b"hello", "headers": [{"name": "a", "value": "b"}]}
    )
    assert (stored.kind, stored.is_new, stored.state, stored.priority) == ("mail", True, 0, 128)
    (job,) = ask("LeaseMany", scope=acme, kinds={"prefixes": ["ma"]}, worker_id="w").jobs
    assert (job.job_id, job.payload, job.headers[0].value) == (stored.job_id, b"hello", "b")
    jobs.release(jobs.find(jobs.list()[0].job_id))
    (again,) = ask("LeaseMany", scope=acme, worker_id="w").jobs
    code, error = refused(lambda: ask("Complete", lease=job.lease))
    assert code is grpc.StatusCode.ABORTED
    assert isinstance(error, LeaseConflict)
    assert (error.presented, error.held) == (1, 2)
    done = ask("Complete", lease=again.lease, result=b"")
    assert (done.state, done.HasField("lease")) == (2, False)
    assert ask("Get", job_id=done.job_id).result == b""


def test_what_is_missing_or_malformed_is_an_invalid_argument(ask: Ask) -> None:
    calls = [
        lambda: ask("Enqueue", job={"kind": "mail"}),
        lambda: ask("Enqueue", scope={"name": "acme"}),
        lambda: ask("Enqueue", scope={"key": b"short"}, job={"kind": "mail"}),
        lambda: ask("Enqueue", scope={"name": "acme"}, job={"kind": "mail", "delay_us": -1}),
        lambda: ask("Complete"),
        lambda: ask("Complete", lease={"scope_key": ACME.key, "job_id": b"x"}),
        lambda: ask("Get", job_id=b""),
        lambda: ask("LeaseMany", n=5000, worker_id="w"),
        lambda: ask("LeaseMany"),
        lambda: ask("List", state=77),
        lambda: ask("Transact", changes=[{}]),
    ]
    assert {refused(call)[0] for call in calls} == {grpc.StatusCode.INVALID_ARGUMENT}


def test_a_tenant_finds_its_own_jobs_and_nobody_elses(ask: Ask, jobs: Queue, token_of: Callable[..., str]) -> None:
    mine, theirs = jobs.enqueue(ACME, "mail"), jobs.enqueue(GLOBEX, "mail")
    token = token_of("bob", ACME, may=(Permission.READ, Permission.LEASE))
    assert ask("Get", token, job_id=mine.job_id.bytes).kind == "mail"
    unknown = refused(lambda: ask("Get", token, job_id=bytes(16)))
    foreign = refused(lambda: ask("Get", token, job_id=theirs.job_id.bytes))
    assert unknown[0] is foreign[0] is grpc.StatusCode.NOT_FOUND
    assert isinstance(foreign[1], JobNotFound)
    code, error = refused(lambda: ask("LeaseMany", token, scope={"name": "globex"}, worker_id="w"))
    assert (code, type(error)) == (grpc.StatusCode.PERMISSION_DENIED, PermissionDenied)
    (leased,) = ask("LeaseMany", token, n=9, worker_id="w").jobs  # of the one scope that it reaches
    assert leased.job_id == mine.job_id.bytes


def test_a_wrong_token_is_not_let_in(ask: Ask) -> None:
    code, error = refused(lambda: ask("Greet", "wrong"))
    assert (code, type(error)) == (grpc.StatusCode.UNAUTHENTICATED, Unauthenticated)


def test_a_call_that_is_repeated_under_its_id_is_done_once(ask: Ask, jobs: Queue) -> None:
    def enqueue(*more: tuple[str, str]) -> bytes:
        return ask("Enqueue", None, (headers.CALL, "c1"), *more, scope={"name": "acme"}, job={"kind": "mail"}).job_id

    server_id = ask("Greet").server_id
    first = enqueue()
    assert enqueue(headers.repeated(server_id, 1)) == first
    assert len(jobs.list(ACME)) == 1


def test_a_server_that_cannot_know_whether_it_was_done_says_so(ask: Ask, jobs: Queue) -> None:
    repeated = headers.repeated("another", 1)
    code, error = refused(
        lambda: ask("Enqueue", None, (headers.CALL, "c"), repeated, scope={"name": "acme"}, job={"kind": "mail"})
    )
    assert (code, type(error), error.outcome) == (grpc.StatusCode.UNKNOWN, StorageError, "unknown")
    assert jobs.list(ACME) == []


def test_it_tells_orchestrators_that_it_serves(channel: grpc.Channel) -> None:
    assert HealthStub(channel).Check(HealthCheckRequest(service=messages.SERVICE)).status == HealthCheckResponse.SERVING
