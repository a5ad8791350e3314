"""finish_many on every transport: restricted tokens, size limits and lost replies."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from typing import Any
from unittest.mock import Mock

import grpc
import pytest

from telha_queue import Failure, JobRecord, JobSpec, JobState, Queue, Scope
from telha_queue.client import connect_async
from telha_queue.client.local_transport import LocalTransport
from telha_queue.client.shielding import CallFailed
from telha_queue.errors import LeaseConflict, PayloadTooLarge, PermissionDenied, StorageError, TooBusy
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.client.conftest import ACME, RestartableServer

pytestmark = pytest.mark.quick

Finish = Callable[..., Any]
Connect = Callable[..., Any]
GLOBEX = Scope.named("globex")
LARGE = b"x" * 5000
TERMS = {"scope": ACME, "worker_id": "w"}
WITH_TOKEN = ["local socket", "grpc", "async"]
TRANSPORTS = ["shared", "shared socket", *WITH_TOKEN]


@pytest.fixture
def open_finish(served: RestartableServer, connect: Connect, monkeypatch: pytest.MonkeyPatch) -> Iterator[Finish]:
    """open_finish(transport): return a client's `finish_many`. If it has a token, that can only lease from ACME."""
    with ExitStack() as stack:

        def open_client(transport: str) -> Finish:
            if transport not in WITH_TOKEN:
                queue = Queue.open(served.directory, shared=True) if transport == "shared" else connect()
                stack.callback(queue.close)
                return queue.finish_many
            token = Tokens(served.directory).create("bob", [ACME], [Permission.LEASE])
            if transport == "async":
                run, client = stack.enter_context(asyncio.Runner()).run, connect_async(served.address, token=token)
                opened = run(client.__aenter__())
                stack.callback(lambda: run(opened.close()))
                return lambda *args, **kwargs: run(opened.finish_many(*args, **kwargs))
            if transport == "grpc":
                monkeypatch.setattr(LocalTransport, "_connection", lambda _: None)
            return connect(token=token).finish_many  # type: ignore[no-any-return]

        yield open_client


def start(served: RestartableServer, finish: Finish, leased: int, pending: int = 0) -> Any:
    served.queue.enqueue_many(ACME, [JobSpec("x", LARGE)] * (leased + pending))
    return finish([], n=leased, **TERMS)[1]


def stored(served: RestartableServer, jobs: list[JobRecord]) -> list[tuple[JobState, bytes | None]]:
    return [(job.state, job.result) for job in (served.queue.find(job.job_id) for job in jobs)]


@pytest.mark.parametrize("transport", TRANSPORTS)
def test_worker_cycles(served: RestartableServer, open_finish: Finish, transport: str) -> None:
    finish = open_finish(transport)
    served.queue.enqueue(GLOBEX, "x")
    first = start(served, finish, 3, 4)
    outcomes, second = finish(first[:2], [b"", LARGE], [Failure(first[2], "no", retryable=False)], n=2, **TERMS)
    assert [job.job_id for job in outcomes] == [job.job_id for job in first]
    assert [job.payload for job in second] == [LARGE] * 2

    served.queue.release(served.queue.find(second[0].job_id))
    other = served.queue.lease_next(ACME, worker_id="other")
    (conflict, done), third = finish(second, [b"lost", b"r"], n=9, **TERMS)
    assert (type(conflict), done.state) == (LeaseConflict, JobState.COMPLETED)
    assert conflict.holder == (None if transport in WITH_TOKEN else "other")
    assert served.queue.find(second[0].job_id) == other

    assert finish(third, n=9, **TERMS)[1] == []
    assert stored(served, [*first, second[1], *third]) == [
        *((JobState.COMPLETED, b""), (JobState.COMPLETED, LARGE), (JobState.DEAD, None)),
        *((JobState.COMPLETED, b"r"), (JobState.COMPLETED, None), (JobState.COMPLETED, None)),
    ]


def test_token_cannot_reach_other_scopes_or_leases(served: RestartableServer, open_finish: Finish) -> None:
    finish = open_finish("local socket")
    [own] = start(served, finish, 1, 1)
    served.queue.enqueue_many(GLOBEX, [JobSpec("x")] * 2)
    foreign, others = (served.queue.lease_next(scope, worker_id="w") for scope in (GLOBEX, ACME))
    for completed, options in [
        ([own, foreign], {}),
        ([own], {"failed": [Failure(foreign, "no")]}),
        ([own], {"scope": GLOBEX, "n": 1, "worker_id": "w"}),
    ]:
        with pytest.raises(PermissionDenied):
            finish(completed, **options)
    (done, conflict), leased = finish([own, others], n=1, worker_id="w")  # the token's only scope is the default
    assert (done.state, type(conflict), leased) == (JobState.COMPLETED, LeaseConflict, [])


@pytest.mark.parametrize("transport", ["shared socket", "async"])
def test_outcomes_above_the_request_limit_are_split(
    served: RestartableServer, open_finish: Finish, transport: str
) -> None:
    served.stop()
    served.start(max_message_bytes=20_000)
    finish = open_finish(transport)
    jobs = start(served, finish, 13, 3)
    results = [bytes([n]) * 8000 for n in range(5)]
    failed = [Failure(job, "é" * 2000, retryable=False) for job in jobs[5:]]
    with pytest.raises(PayloadTooLarge):
        finish(jobs[:5], [*results[:4], bytes(20_000)], failed, n=2, **TERMS)
    outcomes, leased = finish(jobs[:5], results, failed, n=2, **TERMS)
    assert ([job.job_id for job in outcomes], len(leased)) == ([job.job_id for job in jobs], 2)
    assert stored(served, outcomes) == [*((JobState.COMPLETED, each) for each in results), *[(JobState.DEAD, None)] * 8]


def test_error_after_the_first_half_has_an_unknown_outcome(
    served: RestartableServer, open_finish: Finish, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse_next(*args: Any, **kwargs: Any) -> Any:
        monkeypatch.setattr(served.queue, "finish_many", Mock(side_effect=TooBusy("busy")))
        return Queue.finish_many(served.queue, *args, **kwargs)

    served.stop()
    served.start(max_message_bytes=20_000)
    finish = open_finish("grpc")
    jobs = start(served, finish, 2)
    monkeypatch.setattr(served.queue, "finish_many", refuse_next)
    with pytest.raises(StorageError, match="only some outcomes") as raised:
        finish(jobs, [bytes(8000)] * 2)
    assert raised.value.outcome == "unknown"
    assert [state for state, _ in stored(served, jobs)] == [JobState.COMPLETED, JobState.LEASED]


@pytest.mark.parametrize("restarts", [False, True])
def test_lost_reply_is_never_reported_as_a_lost_lease(
    served: RestartableServer, open_finish: Finish, monkeypatch: pytest.MonkeyPatch, restarts: bool
) -> None:
    finish, attempt = open_finish("local socket"), LocalTransport._attempt
    jobs = start(served, finish, 1, 2)

    def lose_reply(*args: Any, **options: Any) -> None:
        monkeypatch.setattr(LocalTransport, "_attempt", attempt)
        attempt(*args, **options)
        args[0]._idle.pop()[1].socket.close()
        if restarts:
            served.stop()
            served.start()
        raise CallFailed(grpc.StatusCode.UNAVAILABLE, "lost")

    monkeypatch.setattr(LocalTransport, "_attempt", lose_reply)
    if restarts:
        with pytest.raises(StorageError) as raised:
            finish(jobs, n=1, **TERMS)
        assert raised.value.outcome == "unknown"
    else:
        [done], leased = finish(jobs, n=1, **TERMS)
        assert (done.state, leased) == (JobState.COMPLETED, served.queue.list(ACME, state=JobState.LEASED))
    assert served.queue.counts()[JobState.LEASED] == 1


def test_unreadable_payload_withholds_only_its_job(
    served: RestartableServer, open_finish: Finish, monkeypatch: pytest.MonkeyPatch
) -> None:
    finish, finish_many = open_finish("local socket"), served.queue.finish_many
    jobs = start(served, finish, 1, 3)

    def detach_first(*args: Any, **kwargs: Any) -> Any:
        outcomes, (first, *rest) = finish_many(*args, **kwargs)
        return outcomes, [JobRecord(first.key, first.value), *rest]

    monkeypatch.setattr(served.queue, "finish_many", detach_first)
    [done], leased = finish(jobs, n=3, **TERMS)
    assert (done.state, [job.payload for job in leased]) == (JobState.COMPLETED, [LARGE] * 2)
