"""`connect()` returns a queue that behaves like a local one and reconnects after a server restart."""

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
from tests.client.conftest import RestartableServer
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS

ACME = Scope.named("acme")


@task("mail", keeps_result=True)
def send(job: Job) -> bytes:
    return job.payload.upper()


def test_worker_runs_on_remote_queue(connect: Callable[..., Queue]) -> None:
    queue = connect()
    jobs = [send.enqueue(queue, ACME, b"x" * size) for size in (1, 10_000)]
    with Worker(queue, tasks=[send]) as worker:
        worker.wait_idle()
    assert [queue.wait(ACME, job.job_id, 10).result for job in jobs] == [b"X", b"X" * 10_000]
    assert queue.config.durability == FAST_CONFIG.durability


def test_worker_needs_only_lease_permission(tmpfs_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    """The server runs the reaper, so the worker needs no permission to reap."""
    directory = tmpfs_path / "queue"
    settings = FAST_CONFIG._replace(lease_grace_secs=1, reaper_interval_secs=0.001)
    with Queue.open(directory, settings) as server_queue:
        token = Tokens(directory).create("w", [ACME], [Permission.LEASE])
        job = send.enqueue(server_queue, ACME, b"x")
        with (
            Server(server_queue, directory, ServerSettings(grpc="127.0.0.1:0", http=None)) as server,
            telha_queue.connect(server.listeners[0].address, token=token) as queue,
            Worker(queue, tasks=[send], scope=ACME),
        ):
            assert server_queue.wait(ACME, job.job_id, TIMEOUT_SECS).result == b"X"
    assert [line for line in caplog.messages if "reaper" in line or "denied" in line] == []


def test_client_reconnects_after_server_restart(
    served: RestartableServer, connect: Callable[..., Queue], caplog: pytest.LogCaptureFixture
) -> None:
    queue = connect()
    queue.enqueue(ACME, "mail")
    lease = queue.lease_next(ACME, worker_id="w")
    assert lease is not None
    served.stop()
    served.start()
    assert queue.complete(lease).state is JobState.COMPLETED
    assert queue.counts(ACME)[JobState.COMPLETED] == 1


def test_waiting_lease_survives_server_restart(
    served: RestartableServer,
    connect: Callable[..., Queue],
    run_concurrently: Callable[..., Any],
    caplog: pytest.LogCaptureFixture,
    on_wait: Callable[..., None],
) -> None:
    queue, wait_started = connect(), threading.Event()
    on_wait(queue, wait_started.set)

    def restart() -> None:
        assert wait_started.wait(TIMEOUT_SECS)  # Stopping during the lease call itself would leave its outcome unknown.
        served.stop()
        served.start()
        queue.enqueue(ACME, "mail")

    with caplog.at_level(logging.WARNING, "telha_queue.client"):
        lease, _ = run_concurrently(lambda: queue.lease_next(ACME, worker_id="w", wait_secs=60), restart)
    assert lease.kind == "mail"


def test_calls_time_out_without_server(served: RestartableServer, connect: Callable[..., Queue]) -> None:
    queue = connect()
    transport = queue._engine.transport  # type: ignore[attr-defined]
    # Shorten the timeout only after connecting, which can be slow on a busy machine.
    transport._address = transport._address._replace(timeout_secs=0.2)
    served.stop()
    for call in (lambda: queue.enqueue(ACME, "mail"), queue.counts, lambda: connect(patience_secs=0.1)):
        with pytest.raises(ServerUnreachable):
            call()
    queue.close()
    with pytest.raises(StoreClosed):
        queue.counts()
    served.start()


def test_snapshot_is_confined_to_server_snapshot_directory(
    served: RestartableServer, connect: Callable[..., Queue], tmp_path: Path
) -> None:
    queue = connect()
    job = queue.enqueue(ACME, "mail")
    for path in (tmp_path / "s", "../s", "..", "a/b", ".s"):
        with pytest.raises(InvalidPath, match="takes a name without"):
            queue.snapshot(path)
    report = queue.snapshot("monday")
    assert report.directory == served.directory.with_name("queue.snapshots") / "monday"
    assert report.size_bytes > 0
    with pytest.raises(InvalidPath, match="already exists"):
        queue.snapshot("monday")
    telha_queue.restore(report.directory, tmp_path / "restored")
    with Queue.open(tmp_path / "restored") as restored:
        assert restored.get(ACME, job.job_id).kind == "mail"


def test_oversized_request_is_not_sent(connect: Callable[..., Queue]) -> None:
    queue = connect()
    jobs = [telha_queue.JobSpec("mail", b"x" * 1_000_000)] * 5
    with pytest.raises(PayloadTooLarge):
        queue.enqueue_many(ACME, jobs)
    assert queue.list() == []


@pytest.mark.quick
def test_connect_rejects_invalid_address(served: RestartableServer) -> None:
    for address in ("", None, "pics", "http://127.0.0.1:8640", "localhost", "localhost:http"):
        with pytest.raises(ConfigError, match="an address must be unix:PATH or HOST:PORT"):
            telha_queue.connect(address)  # type: ignore[arg-type]
    with pytest.raises(ConfigError, match=f"directory, use unix:{served.directory}/telha.sock"):
        telha_queue.connect(str(served.directory))


def test_tcp_requires_valid_token_and_trusted_certificate(served: RestartableServer, tmp_path: Path) -> None:
    served.stop()
    ca = trustme.CA()
    ca.issue_cert("127.0.0.1").private_key_and_cert_chain_pem.write_to_path(str(tmp_path / "server.pem"))
    ca.cert_pem.write_to_path(str(tmp_path / "ca.pem"))
    token = Tokens(served.directory).create("bob", [ACME], [Permission.ENQUEUE, Permission.LEASE])
    served.start(grpc="127.0.0.1:0", tls_cert=str(tmp_path / "server.pem"))
    ca_file = str(tmp_path / "ca.pem")
    with telha_queue.connect(served.address, token=token, tls=ca_file) as queue:
        queue.enqueue(ACME, "mail")
        lease = queue.lease_next(ACME, worker_id="w")
        assert lease is not None
        assert queue.complete(lease).state is JobState.COMPLETED
        with pytest.raises(PermissionDenied):
            queue.enqueue(Scope.named("globex"), "mail")
    with pytest.raises(Unauthenticated):
        telha_queue.connect(served.address, token="wrong", tls=ca_file)
    for tls in (True, False):  # An unknown CA, then no TLS.
        with pytest.raises(ServerUnreachable):
            telha_queue.connect(served.address, token=token, tls=tls, patience_secs=0.5)


def test_interrupt_at_start_of_wait_leaves_no_partial_call(
    connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    queue = connect()
    job = queue.enqueue(ACME, "mail")
    transport, started = queue._engine.transport, threading.Event()  # type: ignore[attr-defined]
    monkeypatch.setattr(transport, "_connection", lambda: None)  # Force gRPC.
    calls = transport._calls
    start_call = calls["Wait"].future

    def interrupt_then_start(*request: Any, **options: Any) -> Any:
        os.kill(os.getpid(), signal.SIGINT)
        waiting = start_call(*request, **options)
        started.set()
        return waiting

    monkeypatch.setitem(calls, "Wait", SimpleNamespace(future=interrupt_then_start))
    with pytest.raises(KeyboardInterrupt):
        queue.wait(ACME, job.job_id, 60)
    assert started.wait(TIMEOUT_SECS)
    queue.close()
