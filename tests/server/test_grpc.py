"""The gRPC API through a plain channel: messages, status details and authentication."""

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

Rpc = Callable[..., Any]
LEASE = (Permission.LEASE, Permission.ENQUEUE)


@pytest.fixture
def channel(serve: Serve) -> Iterator[grpc.Channel]:
    """A plain gRPC channel, as a client in another language would use."""
    with grpc.insecure_channel(serve().listeners[0].address) as channel:
        yield channel


@pytest.fixture
def rpc(channel: grpc.Channel) -> Rpc:
    """Make a unary call and return its reply: `rpc("Enqueue", token, scope=..., job=...)`."""

    def call(name: str, token: str | None = None, *extra_metadata: tuple[str, str], **fields: Any) -> Any:
        method = CALLS[name]
        request = messages.POOL.FindServiceByName(messages.SERVICE).FindMethodByName(name).input_type
        message = getattr(messages, request.name)(**fields)
        metadata = (*extra_metadata, *([] if token is None else [headers.with_token(token)]))
        return channel.unary_unary(method.path, method.encode_request, method.decode_reply)(message, metadata=metadata)

    return call


def rpc_error(call: Callable[[], object]) -> tuple[grpc.StatusCode, Any]:
    """Assert that a call fails, and return its status code and decoded error."""
    with pytest.raises(grpc.RpcError) as caught:
        call()
    return caught.value.code(), queue_error_of(caught.value)


def test_life_cycle_and_stale_lease_aborted(rpc: Rpc, jobs: Queue) -> None:
    acme = {"name": "acme"}
    stored = rpc(
        "Enqueue", scope=acme, job={"kind": "mail", "payload": b"hello", "headers": [{"name": "a", "value": "b"}]}
    )
    assert (stored.kind, stored.is_new, stored.state, stored.priority) == ("mail", True, 0, 128)
    (job,) = rpc("LeaseMany", scope=acme, kinds={"prefixes": ["ma"]}, worker_id="w").jobs
    assert (job.job_id, job.payload, job.headers[0].value) == (stored.job_id, b"hello", "b")
    jobs.release(jobs.find(jobs.list()[0].job_id))
    (again,) = rpc("LeaseMany", scope=acme, worker_id="w").jobs
    code, error = rpc_error(lambda: rpc("Complete", lease=job.lease))
    assert code is grpc.StatusCode.ABORTED
    assert isinstance(error, LeaseConflict)
    assert (error.presented, error.held) == (1, 2)
    done = rpc("Complete", lease=again.lease, result=b"")
    assert (done.state, done.HasField("lease")) == (2, False)
    assert rpc("Get", job_id=done.job_id).result == b""


def test_missing_or_malformed_field_is_invalid_argument(rpc: Rpc) -> None:
    calls = [
        lambda: rpc("Enqueue", job={"kind": "mail"}),
        lambda: rpc("Enqueue", scope={"name": "acme"}),
        lambda: rpc("Enqueue", scope={"key": b"short"}, job={"kind": "mail"}),
        lambda: rpc("Enqueue", scope={"name": "acme"}, job={"kind": "mail", "delay_us": -1}),
        lambda: rpc("Complete"),
        lambda: rpc("Complete", lease={"scope_key": ACME.key, "job_id": b"x"}),
        lambda: rpc("Get", job_id=b""),
        lambda: rpc("LeaseMany", n=5000, worker_id="w"),
        lambda: rpc("LeaseMany"),
        lambda: rpc("List", state=77),
        lambda: rpc("Transact", changes=[{}]),
    ]
    assert {rpc_error(call)[0] for call in calls} == {grpc.StatusCode.INVALID_ARGUMENT}


def test_tenant_isolation(rpc: Rpc, jobs: Queue, make_token: Callable[..., str]) -> None:
    mine, theirs = jobs.enqueue(ACME, "mail"), jobs.enqueue(GLOBEX, "mail")
    token = make_token("bob", ACME, permissions=(Permission.READ, Permission.LEASE))
    assert rpc("Get", token, job_id=mine.job_id.bytes).kind == "mail"
    unknown = rpc_error(lambda: rpc("Get", token, job_id=bytes(16)))
    foreign = rpc_error(lambda: rpc("Get", token, job_id=theirs.job_id.bytes))
    assert unknown[0] is foreign[0] is grpc.StatusCode.NOT_FOUND
    assert isinstance(foreign[1], JobNotFound)
    code, error = rpc_error(lambda: rpc("LeaseMany", token, scope={"name": "globex"}, worker_id="w"))
    assert (code, type(error)) == (grpc.StatusCode.PERMISSION_DENIED, PermissionDenied)
    (leased,) = rpc("LeaseMany", token, n=9, worker_id="w").jobs  # Defaults to the token's only scope.
    assert leased.job_id == mine.job_id.bytes


def test_invalid_token_rejected(rpc: Rpc) -> None:
    code, error = rpc_error(lambda: rpc("Greet", "wrong"))
    assert (code, type(error)) == (grpc.StatusCode.UNAUTHENTICATED, Unauthenticated)


@pytest.mark.quick
def test_retried_call_runs_once(rpc: Rpc, jobs: Queue) -> None:
    def enqueue(*extra_metadata: tuple[str, str]) -> bytes:
        return rpc(
            "Enqueue", None, (headers.CALL, "c1"), *extra_metadata, scope={"name": "acme"}, job={"kind": "mail"}
        ).job_id

    server_id = rpc("Greet").server_id
    first = enqueue()
    assert enqueue(headers.repeated(server_id, 1)) == first
    assert len(jobs.list(ACME)) == 1


@pytest.mark.quick
def test_retry_on_different_server_reports_unknown_outcome(rpc: Rpc, jobs: Queue) -> None:
    repeated = headers.repeated("another", 1)
    code, error = rpc_error(
        lambda: rpc("Enqueue", None, (headers.CALL, "c"), repeated, scope={"name": "acme"}, job={"kind": "mail"})
    )
    assert (code, type(error), error.outcome) == (grpc.StatusCode.UNKNOWN, StorageError, "unknown")
    assert jobs.list(ACME) == []


def test_health_check_reports_serving(channel: grpc.Channel) -> None:
    assert HealthStub(channel).Check(HealthCheckRequest(service=messages.SERVICE)).status == HealthCheckResponse.SERVING


def test_search_by_text(rpc: Rpc, jobs: Queue) -> None:
    wanted, _ = (jobs.enqueue(ACME, "mail", payload) for payload in (b"to Ann", b"to Bob"))
    assert [job.job_id for job in rpc("Search", text="ANN").jobs.jobs] == [wanted.job_id.bytes]


def test_list_reads_prefixes_as_prefixes(rpc: Rpc, jobs: Queue) -> None:
    for kind in ("mail", "mailbox"):
        jobs.enqueue(ACME, kind)
    for kinds, count in (messages.Kinds(prefixes=["mail"]), 2), (messages.Kinds(exact=["mail"]), 1):
        assert len(rpc("List", kinds=kinds, limit=10).jobs) == count
