"""During an outage, each call waits for its own `patience_secs`, however many others are waiting."""

import asyncio
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue.client import connect_async, greenlets
from telha_queue.errors import ServerUnreachable

pytestmark = pytest.mark.quick

PATIENCE_SECS = 0.2
CALLS = 6


def shorten_patience(transport):
    """Call after connecting, which may take longer on a busy machine."""
    transport._address = transport._address._replace(timeout_secs=PATIENCE_SECS)


def test_time_behind_other_threads_counts(served, connect):
    transport = connect()._engine.transport
    served.stop()
    shorten_patience(transport)
    greet, lock, deadlines, arrivals = transport._greet, transport._handshake_lock, [], []

    class RecordingLock:
        release = lock.release

        def acquire(self, *options):
            arrivals.append(time.monotonic())
            return lock.acquire(*options)

    transport._handshake_lock = RecordingLock()
    transport._greet = lambda deadline: deadlines.append(deadline) or greet(deadline)
    with ThreadPoolExecutor(CALLS) as threads:
        waits = [threads.submit(transport.await_server, 0, "lost") for _ in range(CALLS)]
    assert {type(wait.exception()) for wait in waits} == {ServerUnreachable}
    assert max(deadlines) <= max(arrivals) + PATIENCE_SECS


def test_call_gives_up_while_another_is_still_reconnecting(served, connect):
    queue = connect()
    served.stop()
    shorten_patience(queue._engine.transport)
    with queue._engine.transport._handshake_lock, pytest.raises(ServerUnreachable, match="there is no socket"):
        queue.counts()


def test_async_call_gives_up_while_another_is_still_reconnecting(served):
    async def scenario():
        async with connect_async(served.address) as queue:
            await asyncio.to_thread(served.stop)
            transport = queue._blocking._engine.transport
            shorten_patience(transport)
            await greenlets.run(transport._handshake_lock.acquire)
            with pytest.raises(ServerUnreachable, match="there is no socket"):
                await queue.counts()

    asyncio.run(scenario())


def test_stopping_worker_does_not_wait_for_a_call_that_it_has_abandoned(served, connect):
    queue = connect(patience_secs=3600)
    served.stop()
    with ThreadPoolExecutor(1) as thread, queue._engine.transport.in_flight.track():
        queue._limit_close(0)
        assert thread.submit(queue.close).exception(60) is None
    queue._engine.transport._disconnect()
