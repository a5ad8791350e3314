"""Closing a lease stream that waits for jobs."""

import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

import telha_queue
from telha_queue.client import LeaseStream
from telha_queue.facade.wakeup_queue import WakeupQueue
from tests.client.conftest import ACME
from tests.conftest import TIMEOUT_SECS

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("address", ["127.0.0.1:0", "unix:telha.sock"])
@pytest.mark.parametrize("closed", ["leader", "follower"])
def test_close_ends_the_wait_of_that_stream_only(served, monkeypatch, address, closed):
    for module in ("lease_stream", "local_connection"):  # so that no wait ends by its timeout
        monkeypatch.setattr(f"telha_queue.server.grpc.{module}.DISCONNECT_POLL_SECS", 3600)
    joined, join = threading.Semaphore(0), WakeupQueue._join
    monkeypatch.setattr(WakeupQueue, "_join", lambda *args: (join(*args), joined.release())[0])
    served.stop()
    served.start(grpc=address)
    with ThreadPoolExecutor() as threads, telha_queue.connect(served.address) as queue:
        streams, results = {}, {}
        for name in ("leader", "follower"):
            streams[name] = LeaseStream(queue, ACME, worker_id=name)
            results[name] = threads.submit(lambda stream: next(iter(stream), None), streams[name])
            assert joined.acquire(timeout=TIMEOUT_SECS)
        streams[closed].close()
        assert results.pop(closed).result(TIMEOUT_SECS) is None
        job = queue.enqueue(ACME, "mail")
        [(name, result)] = results.items()
        [lease] = result.result(TIMEOUT_SECS)
        assert (lease.job_id, lease.worker_id, lease.attempts) == (job.job_id, name, 0)
        queue.complete(lease)
