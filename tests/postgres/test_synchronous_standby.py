"""A commit can be visible before the synchronous standby has it, so neither success nor a row proves it safe."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest

from telha_queue import JobState, Scope, connect
from telha_queue.engines.postgres import database
from telha_queue.errors import ServerUnreachable
from tests.postgres.servers import PgBouncer, Server

SCOPE = Scope.SYSTEM
WAITING = "FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND backend_type = 'client backend'"


@pytest.fixture(scope="module")
def primary():
    with Server() as server:
        server.execute("ALTER ROLE telha SET client_min_messages = error")  # hides the warning of a cancelled wait
        yield server


@pytest.fixture
def server(primary):
    yield primary
    require_standby(primary, "")
    primary.execute("DROP SCHEMA IF EXISTS telha CASCADE")  # a skipped test creates none


def require_standby(server, name):
    server.execute(f"ALTER SYSTEM SET synchronous_standby_names = '{name}'")
    server.execute("SELECT pg_reload_conf()")

    def is_in_effect():
        with server.connect() as connection, ThreadPoolExecutor() as threads:
            commit = threads.submit(connection.execute, "SELECT pg_logical_emit_message(true, '', '')")
            mine = f"SELECT pg_cancel_backend(pid) {WAITING} AND pid = {connection.info.backend_pid}"
            waits = []
            server.wait_until(lambda: waits.extend(server.execute(mine)) or waits or commit.done())
        return bool(waits) == bool(name)

    server.wait_until(is_in_effect)


def end_waits(server, call, how="cancel", times=3):
    """End several waits of a call for the standby, and check that it waits again after each."""
    ended = set()

    def end_next():
        assert not call.done(), call.result()
        for wait in server.execute(f"SELECT pid, backend_xid::text {WAITING}"):
            if wait not in ended:
                ended.add(wait)
                server.execute(f"SELECT pg_{how}_backend({wait[0]})")
        return len(ended) > times

    server.wait_until(end_next)


def operations(queue):
    """Return calls by name, each with a check of its result."""
    queue.enqueue(SCOPE, "held")
    held = queue.lease_next(SCOPE, worker_id="w")
    for _ in range(20):
        queue.enqueue(SCOPE, "ready")
    queue.pause(kind="paused")
    return {
        "enqueue": (lambda: queue.enqueue(SCOPE, "new"), lambda job: queue.list(kinds="new") == [job]),
        "lease": (lambda: queue.lease_next(SCOPE, worker_id="w"), lambda job: job.lease_generation == 1),
        "batch": (lambda: queue.lease_many(SCOPE, 20, worker_id="w"), lambda jobs: len(jobs) == 20),
        "complete": (lambda: queue.complete(held), lambda job: job.state == JobState.COMPLETED),
        "pause": (lambda: queue.pause(kind="other"), lambda _: len(queue.paused()) == 2),
        "resume": (lambda: queue.resume(kind="paused"), lambda _: not queue.paused()),
    }


@pytest.mark.parametrize(
    ("name", "how", "is_pooled"),
    [(name, "cancel", False) for name in ("enqueue", "lease", "batch", "complete", "pause", "resume")]
    + [("enqueue", "terminate", False), ("batch", "terminate", False)]
    + [(name, "cancel", True) for name in ("enqueue", "batch", "pause")],
)
def test_ended_wait_is_not_acknowledged(server, name, how, is_pooled):
    with ExitStack() as stack:
        threads = stack.enter_context(ThreadPoolExecutor())
        queue = stack.enter_context(connect((stack.enter_context(PgBouncer(server)) if is_pooled else server).dsn))
        call, is_right = operations(queue)[name]
        require_standby(server, "absent")
        result = threads.submit(call)
        end_waits(server, result, how)
        require_standby(server, "")
        assert is_right(result.result())


@pytest.mark.parametrize(
    "call",
    [
        lambda queue: queue.enqueue(SCOPE, "charge", idempotency_key="order 7"),
        lambda queue: queue.pause(kind="charge"),
        lambda queue: queue.resume(kind="mail"),
    ],
    ids=["enqueue", "pause", "resume"],
)
def test_duplicate_waits_for_standby(server, call):
    with ThreadPoolExecutor() as threads, connect(server.dsn) as queue:
        queue.pause(kind="mail")
        require_standby(server, "absent")
        with connect(server.url(options="-c synchronous_commit=local")) as unreplicated:
            call(unreplicated)
        end_waits(server, duplicate := threads.submit(call, queue))
        require_standby(server, "")
        duplicate.result()


@pytest.mark.parametrize("finishes", [False, True], ids=["lease_many", "finish_many"])
def test_lease_that_times_out_is_released_during_the_outage(server, finishes, monkeypatch):
    with connect(server.dsn, patience_secs=0) as queue:
        queue.enqueue(SCOPE, "first")
        first, job = queue.lease_next(SCOPE, worker_id="w"), queue.enqueue(SCOPE, "second")
        require_standby(server, "absent")
        monkeypatch.setattr(database, "MIN_STATEMENT_SECS", 0.5)
        finish = lambda: queue.finish_many([first], scope=SCOPE, n=1, worker_id="w")  # noqa: E731
        with pytest.raises(ServerUnreachable) as caught:
            finish() if finishes else queue.lease_many(SCOPE, 1, worker_id="w")
        monkeypatch.undo()
        assert caught.value.outcome == "unknown"
        server.wait_until(lambda: queue.find(job.job_id).events[-1].transition == "released")
        assert queue.find(job.job_id).attempts == 0
