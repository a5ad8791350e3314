"""In mode `sync`, the event loop sends a reply only after its fsync, which may overlap with later calls."""

import os
import select
import threading
from contextlib import ExitStack, closing, contextmanager

import pytest

from telha_queue import Queue
from telha_queue.engines.interface import NewJob
from telha_queue.errors import StorageError
from telha_queue.shared.protocol import encode
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.polling import wait_until
from tests.torture.server.shared_frames import SCOPE, dial, frame, serving

pytestmark = pytest.mark.quick

ENQUEUE = ("enqueue", (SCOPE.key, NewJob("kind", b"", 128, None, None, None), 0), None)
READ = ("now_us", (), None)


@pytest.fixture
def store(tmpfs_path):
    with Queue.open(tmpfs_path / "queue", FAST_CONFIG.replace(durability="sync")) as queue:
        yield queue


@pytest.fixture
def send_together(store, tmpfs_path):
    """Send requests so that the loop finds all but the first at once, before it has timed an fsync."""

    def send(*requests):
        entered, resumed, defer_sync = threading.Event(), threading.Event(), store._engine.defer_sync
        store._engine.defer_sync = lambda: (entered.set(), resumed.wait(TIMEOUT_SECS), defer_sync())
        channels = [stack.enter_context(closing(dial(tmpfs_path / "queue"))) for _ in requests]
        for channel, request in zip(channels, requests, strict=True):
            channel.sock.sendall(frame(encode(request)))
            assert entered.wait(TIMEOUT_SECS)
        resumed.set()
        return channels

    with serving(store, tmpfs_path / "queue"), ExitStack() as stack:
        yield send


@contextmanager
def slow_background_fsync(engine):
    """The loop learns of the end of its first background fsync only after the block."""
    start_sync, events, (reader, writer) = engine.start_sync, [], os.pipe()
    engine.start_sync = lambda event: events.append(event) or start_sync(writer)
    try:
        yield
    finally:
        if events:
            os.write(events[0], os.read(reader, 1))
        os.close(reader)
        os.close(writer)


def test_calls_run_during_an_fsync_and_wait_for_their_own(store, send_together):
    sync_deferred, syncs = store._engine.sync_deferred, []
    store._engine.sync_deferred = lambda writes: syncs.append(writes) or sync_deferred(writes)
    with slow_background_fsync(store._engine):
        channels = send_together(*[ENQUEUE] * 4)
        wait_until(lambda: len(store.list()) == 4)
        assert select.select(channels, [], [], 0)[0] == []
    assert len({channel.receive().job_id for channel in channels}) == 4
    assert syncs == [(1, 1), None]


@pytest.mark.parametrize("failing", ["background", "last"])
def test_failed_fsync_replaces_every_reply_that_may_depend_on_it(store, send_together, failing):
    def fail(writes, sync_deferred=store._engine.sync_deferred):
        sync_deferred(writes)
        if (writes is None) == (failing == "last"):
            raise StorageError("fsync failed", outcome="unknown")

    store._engine.sync_deferred = fail
    with slow_background_fsync(store._engine):
        channels = send_together(ENQUEUE, READ, ENQUEUE)
        wait_until(lambda: len(store.list()) == 2)
    if failing == "last":
        assert channels.pop(0).receive().kind == "kind"
    for channel in channels:
        with pytest.raises(StorageError, match="fsync failed"):
            channel.receive()
