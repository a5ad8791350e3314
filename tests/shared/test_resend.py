"""What the connection pool does when a reply is lost, late or interrupted."""

from __future__ import annotations

import threading
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import Mock

import pytest

from telha_queue import JobState, Queue, Scope
from telha_queue.errors import InvalidPath, ServerUnreachable, StorageError, StorageFull, TooBusy
from telha_queue.shared import pool
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.shared_engine import open_shared

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


@pytest.fixture
def queue(tmpfs_path):
    with Queue(open_shared(tmpfs_path / "queue", FAST_CONFIG)) as queue:
        yield queue


def before_reply(queue, method, action):
    """Make the owner run `action` after each call of an engine method."""
    owner = queue._engine.launcher.queue
    store = owner._engine

    class Proxy:
        def __getattr__(self, name):
            return call if name == method else getattr(store, name)

    def call(*args):
        result = getattr(store, method)(*args)
        action()
        return result

    owner._engine = Proxy()


def lose_replies(queue, method, count):
    remaining = [None] * count

    def disconnect():
        if remaining:
            remaining.pop()
            for connection in queue._engine._pool._connections():
                connection.interrupt()

    before_reply(queue, method, disconnect)
    return remaining


def test_resent_write_takes_effect_once(queue):
    remaining = [lose_replies(queue, method, 2) for method in ("enqueue", "lease_next", "complete")]
    job = queue.enqueue(ACME, "x")
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    assert not any(remaining)
    assert [(each.job_id, each.state) for each in queue.list()] == [(job.job_id, JobState.COMPLETED)]


@pytest.mark.parametrize(("method", "args", "outcome"), [("enqueue", (ACME, "x"), "unknown"), ("counts", (), "none")])
def test_call_gives_up_if_owners_keep_dying(queue, monkeypatch, method, args, outcome):
    monkeypatch.setattr(pool, "MAX_SENDS", 3)
    lose_replies(queue, method, 3)
    with pytest.raises(ServerUnreachable, match=f"3 times during one {method} call") as caught:
        getattr(queue, method)(*args)
    assert caught.value.outcome == outcome
    assert queue.enqueue(ACME, "later").kind == "later"


@pytest.mark.parametrize(("cause", "raised"), [(StorageFull, StorageFull), (InvalidPath, ServerUnreachable)])
def test_outcome_is_unknown_if_no_successor_starts(queue, cause, raised):
    def fail(*_):
        raise cause("cannot start")

    lose_replies(queue, "enqueue", 1)
    queue._engine.launcher.connect = fail
    with pytest.raises(raised, match="cannot start") as caught:
        queue.enqueue(ACME, "x")
    assert caught.value.outcome == "unknown"
    with pytest.raises(cause) as caught:
        queue.enqueue(ACME, "x")
    assert getattr(caught.value, "outcome", "none") == "none"
    del queue._engine.launcher.connect


def test_outcome_is_unknown_if_the_owner_is_too_busy_for_the_resend(queue):
    lose_replies(queue, "enqueue", 1)
    before_reply(queue, "enqueue", Mock(side_effect=TooBusy("no thread")))
    with pytest.raises(StorageError, match="no thread") as caught:
        queue.enqueue(ACME, "x")
    assert caught.value.outcome == "unknown"
    with pytest.raises(TooBusy):
        queue.enqueue(ACME, "x")


def test_snapshot_succeeds_although_its_reply_is_lost(queue, tmpfs_path):
    lose_replies(queue, "snapshot", 1)
    assert queue.snapshot(tmpfs_path / "copy").directory == tmpfs_path / "copy"
    assert (tmpfs_path / "copy" / "telha.snapshot").exists()
    assert not list(tmpfs_path.glob(".telha.*"))


def test_slow_call_continues_while_the_owner_answers_probes(queue, monkeypatch):
    probed, connect = threading.Event(), queue._engine.launcher.connect
    before_reply(queue, "fsck", lambda: probed.wait(TIMEOUT_SECS))
    monkeypatch.setattr(pool, "PROBE_SECS", 0.001)
    queue._engine.launcher.connect = lambda *args: probed.set() or connect(*args)
    assert queue.fsck().jobs == 0
    assert probed.is_set()


def test_close_lets_a_running_call_finish(queue, monkeypatch):
    started, closing, has_other_calls = threading.Event(), threading.Event(), pool.ConnectionPool._has_other_calls
    before_reply(queue, "fsck", lambda: started.set() or closing.wait(TIMEOUT_SECS))
    monkeypatch.setattr(pool, "CLOSE_SECS", TIMEOUT_SECS)
    queue._engine._pool._has_other_calls = lambda: closing.set() or has_other_calls(queue._engine._pool)
    with ThreadPoolExecutor(1) as threads:
        report = threads.submit(queue.fsck)
        assert started.wait(TIMEOUT_SECS)
        queue.close()
    assert report.result().jobs == 0


@pytest.mark.parametrize("writes", [0, 1])
def test_close_syncs_earlier_writes(queue, writes):
    flushes = []
    before_reply(queue, "flush", lambda: flushes.append(None))
    for _ in range(writes):
        queue.enqueue(ACME, "x")
    queue.close()
    assert len(flushes) == writes
