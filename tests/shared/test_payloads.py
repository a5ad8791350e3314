"""Large payloads: loading those of a lease together, and the buffer that a client's connections share."""

from concurrent.futures import ThreadPoolExecutor
from random import Random
from unittest.mock import Mock

import pytest

from telha_queue import JobSpec, Queue
from telha_queue.errors import StorageError
from telha_queue.shared import service
from telha_queue.shared.owner import take_over
from telha_queue.shared.payloads import PRELOAD_BYTES, REPLY_BYTES
from tests.conftest import FAST_CONFIG
from tests.torture.server.shared_frames import SCOPE, serving


@pytest.fixture
def owner(tmpfs_path):
    with take_over(tmpfs_path / "queue", FAST_CONFIG) as queue:
        queue._engine.load_payload = Mock(wraps=queue._engine.load_payload)
        yield queue


@pytest.fixture
def bulk_reads(monkeypatch):
    monkeypatch.setattr(service, "read_payloads", Mock(wraps=service.read_payloads))
    return service.read_payloads


@pytest.fixture
def client(owner, tmpfs_path):
    with serving(owner, tmpfs_path / "queue", role="server"), Queue.open(tmpfs_path / "queue", shared=True) as queue:
        yield queue


def refill(queue, sizes):
    """Lease jobs with payloads of these sizes through `finish_many`. Returns the leases and the payloads."""
    payloads = [Random(i).randbytes(size) for i, size in enumerate(sizes)]
    queue.enqueue_many(SCOPE, [JobSpec("kind", payload) for payload in (b"", *payloads)])
    first = queue.lease_next(SCOPE, worker_id="w")
    return queue.finish_many([first], scope=SCOPE, n=len(sizes), worker_id="w")[1], payloads


@pytest.mark.parametrize(("sizes", "calls"), [([0, 5000, 4096, 4097], 1), ([REPLY_BYTES // 2] * 5, 3), ([9, 9], 0)])
def test_leases_arrive_with_their_payloads(client, bulk_reads, sizes, calls):
    leases, payloads = refill(client, sizes)
    client.close()
    assert [lease.payload for lease in leases] == payloads
    assert bulk_reads.call_count == calls


def test_payloads_beyond_the_limit_are_loaded_on_access(owner, client):
    leases, payloads = refill(client, [PRELOAD_BYTES // 16] * 18)
    assert owner._engine.load_payload.call_count == 16
    assert [lease.payload for lease in leases] == payloads


@pytest.mark.quick
def test_unreadable_payload_affects_only_its_job(owner, client):
    def load(job_id):
        payload = type(owner._engine).load_payload(owner._engine, job_id)
        if len(payload) == 6000:
            raise StorageError("damaged")
        return payload

    owner._engine.load_payload = load
    leases, payloads = refill(client, [5000, 6000, 7000])
    assert [lease.payload for lease in leases[::2]] == payloads[::2]
    with pytest.raises(StorageError, match="damaged"):
        _ = leases[1].payload


def test_failed_load_loses_no_lease(client, bulk_reads):
    bulk_reads.side_effect = StorageError("unavailable")
    leases, payloads = refill(client, [5000, 6000])
    assert [lease.payload for lease in leases] == payloads


def test_concurrent_large_frames_stay_separate(client):
    def round_trip(seed):
        random = Random(seed)
        payload = random.randbytes(random.choice((5000, 65_500, 70_000, 400_000)))
        return client.enqueue(SCOPE, "kind", payload).payload == payload

    with ThreadPoolExecutor(4) as threads:
        assert all(threads.map(round_trip, range(60)))
