"""A commit can be visible before the synchronous standby has it, so finding a job does not prove that it is safe."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import Scope, connect
from tests.postgres.servers import FAST_SETTINGS, Server

CANCEL_WAITS = """
    SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND backend_type = 'client backend'
"""


@pytest.mark.matrix
def test_duplicate_enqueue_waits_for_standby():
    with Server(FAST_SETTINGS | {"synchronous_standby_names": "absent"}) as server:
        with connect(server.url(options="-c synchronous_commit=local")) as queue:
            unreplicated = queue.enqueue(Scope.SYSTEM, "charge", idempotency_key="order 7")
        with connect(server.dsn) as queue, ThreadPoolExecutor() as pool:
            duplicate = pool.submit(queue.enqueue, Scope.SYSTEM, "charge", idempotency_key="order 7")
            waits = []
            server.wait_until(lambda: waits.extend(server.execute(CANCEL_WAITS)) or duplicate.done())
    assert duplicate.result().job_id == unreplicated.job_id
    assert waits
