"""A queue from a server's address: found again when the server is started anew, and worked on like any other."""

from __future__ import annotations

import logging
import os
import signal
import threading
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import trustme

import telha_queue
from telha_queue import JobState, Queue, Scope
from telha_queue.errors import (
    ConfigError,
    InvalidPath,
    PayloadTooLarge,
    PermissionDenied,
    ServerUnreachable,
    StoreClosed,
    Unauthenticated,
)
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.worker import Job, Worker, task
from tests.client.conftest import Served
from tests.conftest import PATIENCE_SECS, QUICK

ACME = Scope.named("acme")


@task("mail", keeps_result=True)
def send(job: Job) -> bytes:
    return job.payload.upper()


def test_a_worker_runs_on_it_as_on_any_queue(connect: Callable[..., Queue]) -> None:
    queue = connect()
    jobs = [send.enqueue(queue, ACME, b"x" * size) for size in (1, 10_000)]
    with Worker(queue, tasks=[send]) as worker:
        worker.wait_idle()
    assert [queue.wait(ACME, job.job_id, 10).result for job in jobs] == [b"X", b"X" * 10_000]
    assert queue.config.durability == QUICK.durability


def test_a_worker_needs_a_token_for_leases_and_no_more(quick_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    """The server reaps, and not the worker."""
    directory = quick_path / "queue"
    settings = QUICK._replace(lease_grace_secs=1, reaper_interval_secs=0.001)
    with Queue.open(directory, settings) as owned:
        token = Tokens(directory).create("w", [ACME], [Permission.LEASE])
        job = send.enqueue(owned, ACME, b"x")
        with (
            Server(owned, directory, ServerSettings(grpc="127.0.0.1:0", http=None)) as server,
            telha_queue.connect(server.doors[0].address, token=token) as queue,
            Worker(queue, tasks=[send], scope=ACME),
        ):
            assert owned.wait(ACME, job.job_id, PATIENCE_SECS).result == b"X"
    assert [line for line in caplog.messages if "reaper" in line or "denied" in line] == []


def test_it_finds_a_server_that_was_started_anew(
    served: Served, connect: Callable[..., Queue], caplog: pytest.LogCaptureFixture
) -> None:
    queue = connect()
    queue.enqueue(ACME, "mail")
    lease = queue.lease_next(ACME, worker_id="w")
    assert lease is not None
    served.stop()
    served.start()
    assert queue.complete(lease).state is JobState.COMPLETED
    assert queue.counts(ACME)[JobState.COMPLETED] == 1


def test_who_waits_when_the_server_is_lost_goes_on_waiting_at_the_next_one(
    served: Served,
    connect: Callable[..., Queue],
    together: Callable[..., Any],
    caplog: pytest.LogCaptureFixture,
    watch: Callable[..., None],
) -> None:
    queue, waits = connect(), threading.Event()
    watch(queue, waits.set)

    def restart() -> None:
        assert waits.wait(PATIENCE_SECS)  # of a lease that is under way nobody would know whether it was done
        served.stop()
        served.start()
        queue.enqueue(ACME, "mail")

    with caplog.at_level(logging.WARNING, "telha_queue.client"):
        lease, _ = together(lambda: queue.lease_next(ACME, worker_id="w", wait_secs=60), restart)
    assert lease.kind == "mail"


def test_patience_ends(served: Served, connect: Callable[..., Queue]) -> None:
    queue = connect()
    transport = queue._engine.transport  # type: ignore[attr-defined]
    transport._address = transport._address._replace(
        timeout_secs=0.2
    )  # only now: to connect takes as long as the machine needs
    transport._write_options["timeout"] = 0.2
    served.stop()
    for call in (lambda: queue.enqueue(ACME, "mail"), queue.counts, lambda: connect(patience_secs=0.1)):
        with pytest.raises(ServerUnreachable):
            call()
    queue.close()
    with pytest.raises(StoreClosed):
        queue.counts()
    served.start()


def test_a_snapshot_is_made_where_the_server_has_them_and_nowhere_else(
    served: Served, connect: Callable[..., Queue], tmp_path: Path
) -> None:
    queue = connect()
    job = queue.enqueue(ACME, "mail")
    for path in (tmp_path / "s", "../s", "..", "a/b", ".s"):
        with pytest.raises(InvalidPath, match="takes a name without"):
            queue.snapshot(path)
    report = queue.snapshot("monday")
    assert report.directory == served.directory.with_name("queue.snapshots") / "monday"
    assert report.size_bytes > 0
    with pytest.raises(InvalidPath, match="exists already"):
        queue.snapshot("monday")
    telha_queue.restore(report.directory, tmp_path / "restored")
    with Queue.open(tmp_path / "restored") as restored:
        assert restored.get(ACME, job.job_id).kind == "mail"


def test_what_is_too_long_for_the_server_is_not_sent(connect: Callable[..., Queue]) -> None:
    queue = connect()
    jobs = [telha_queue.JobSpec("mail", b"x" * 1_000_000)] * 5
    with pytest.raises(PayloadTooLarge):
        queue.enqueue_many(ACME, jobs)
    assert queue.list() == []


def test_what_is_no_address_is_refused(served: Served) -> None:
    for address in ("", None, "pics", "http://127.0.0.1:8640", "localhost", "localhost:http"):
        with pytest.raises(ConfigError, match="an address must be unix:PATH or HOST:PORT"):
            telha_queue.connect(address)  # type: ignore[arg-type]
    with pytest.raises(ConfigError, match=f"directory, use unix:{served.directory}/telha.sock"):
        telha_queue.connect(str(served.directory))


def test_over_tcp_it_takes_a_token_and_a_certificate_that_is_trusted(served: Served, tmp_path: Path) -> None:
    served.stop()
    authority = trustme.CA()
    authority.issue_cert("127.0.0.1").private_key_and_cert_chain_pem.write_to_path(str(tmp_path / "server.pem"))
    authority.cert_pem.write_to_path(str(tmp_path / "ca.pem"))
    token = Tokens(served.directory).create("bob", [ACME], [Permission.ENQUEUE, Permission.LEASE])
    served.start(grpc="127.0.0.1:0", tls_cert=str(tmp_path / "server.pem"))
    trusted = str(tmp_path / "ca.pem")
    with telha_queue.connect(served.address, token=token, tls=trusted) as queue:
        queue.enqueue(ACME, "mail")
        lease = queue.lease_next(ACME, worker_id="w")
        assert lease is not None
        assert queue.complete(lease).state is JobState.COMPLETED
        with pytest.raises(PermissionDenied):
            queue.enqueue(Scope.named("globex"), "mail")
    with pytest.raises(Unauthenticated):
        telha_queue.connect(served.address, token="wrong", tls=trusted)
    for tls in (True, False):  # an authority that it does not know, and no TLS at all
        with pytest.raises(ServerUnreachable):
            telha_queue.connect(served.address, token=token, tls=tls, patience_secs=0.5)


def test_ctrl_c_as_a_wait_begins_leaves_no_half_of_a_call(
    connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    queue = connect()
    job = queue.enqueue(ACME, "mail")
    transport, begun = queue._engine.transport, threading.Event()  # type: ignore[attr-defined]
    monkeypatch.setattr(transport, "_connection", lambda: None)  # so that it goes by gRPC
    calls = transport._calls
    begin = calls["Wait"].future

    def interrupted(*request: Any, **how: Any) -> Any:
        os.kill(os.getpid(), signal.SIGINT)
        waiting = begin(*request, **how)
        begun.set()
        return waiting

    monkeypatch.setitem(calls, "Wait", SimpleNamespace(future=interrupted))
    with pytest.raises(KeyboardInterrupt):
        queue.wait(ACME, job.job_id, 60)
    assert begun.wait(PATIENCE_SECS)
    queue.close()
