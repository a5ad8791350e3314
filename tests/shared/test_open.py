"""`Queue.open(shared=True)` with real background owners: arguments, files and owner changes."""

from __future__ import annotations

import os
import signal
import threading
import weakref
from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import JobState, Queue, Scope, restore
from telha_queue.errors import ConfigError, InvalidPath, InvalidType, ServerUnreachable, StoreClosed, StoreLocked
from telha_queue.shared import election, launch, pool
from telha_queue.shared.owner import take_over
from telha_queue.shared.service import Service
from telha_queue.testing import ManualClock
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.engine.wait_spy import WaitSpy
from tests.owners import kill_owner, owner_pids
from tests.selection import scaled

ACME = Scope.named("acme")


@pytest.fixture
def queue(shared_path):
    with Queue.open(shared_path, FAST_CONFIG, shared=True) as queue:
        yield queue


@pytest.mark.parametrize(
    ("options", "error"),
    [({"clock": ManualClock()}, ConfigError), ({"create": False}, InvalidPath), ({"shared": "no"}, InvalidType)],
)
def test_rejected_open_creates_nothing(shared_path, options, error):
    with pytest.raises(error):
        Queue.open(shared_path, **{"shared": True} | options)
    assert not shared_path.exists()


def test_exclusive_open_succeeds_as_soon_as_the_last_client_is_dropped(shared_path):
    queue = Queue.open(shared_path, FAST_CONFIG, shared=True)
    job_id, engine = queue.enqueue(ACME, "x").job_id, weakref.ref(queue._engine)
    with pytest.raises(StoreLocked, match="shared=True"):
        Queue.open(shared_path)
    del queue
    assert engine() is None
    with Queue.open(shared_path, FAST_CONFIG) as exclusive:
        assert exclusive.find(job_id).kind == "x"


def test_second_opener_sees_settings_names_and_time_of_the_first(queue, shared_path, monkeypatch):
    monkeypatch.setattr(pool, "CLOCK_SYNC_US", 1)
    with Queue.open(shared_path, shared=True) as other:
        assert other.config == FAST_CONFIG
        assert other.known_scope(Scope(ACME.key)).name is None
        tomorrow_us = queue.now_us() + 86_400_000_000
        queue.reap_expired(tomorrow_us)
        assert other.find(queue.enqueue(ACME, "x").job_id).scope.name == "acme"
        assert other.enqueue(ACME, "x", delay_secs=60).not_before >= tomorrow_us + 60_000_000


def test_paths_are_relative_to_the_caller(shared_path, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with Queue.open(shared_path.name, FAST_CONFIG, shared=True) as queue:
        queue.enqueue(ACME, "x")
        os.mkdir("elsewhere")
        monkeypatch.chdir("elsewhere")
        kill_owner(shared_path)
        assert queue.snapshot("copy").directory == tmp_path / "elsewhere" / "copy"
        with pytest.raises(InvalidPath, match="already exists"):
            queue.snapshot("copy")
        queue.reopen()
        assert (queue.fsck().jobs, queue.failure, queue.recovered) == (1, None, None)
    assert os.listdir() == ["copy"]
    restore("copy", "restored")
    with Queue.open("restored", FAST_CONFIG) as restored:
        assert [job.kind for job in restored.list()] == ["x"]


@pytest.mark.quick
def test_leases_and_waits_survive_a_killed_owner(queue, shared_path):
    queue.enqueue(ACME, "first")
    lease = queue.lease_next(ACME, worker_id="w")
    spy = WaitSpy(queue._engine)
    waiter = Queue(spy)
    with ThreadPoolExecutor(2) as threads:
        finished = threads.submit(waiter.wait, ACME, lease.job_id, 2 * TIMEOUT_SECS)
        leased = threads.submit(waiter.lease_next, ACME, worker_id="w", wait_secs=2 * TIMEOUT_SECS)
        assert all(spy.blocked.acquire(timeout=TIMEOUT_SECS) for _ in range(2))
        kill_owner(shared_path)
        queue.complete(lease, result=b"r" * 100_000)
        queue.enqueue(ACME, "second")
        assert finished.result(TIMEOUT_SECS).result == b"r" * 100_000
        assert leased.result(TIMEOUT_SECS).kind == "second"


def test_ticket_of_a_dead_owner_is_stale(queue, shared_path):
    ticket = queue.ready_ticket(ACME)
    queue.enqueue(ACME, "x")
    kill_owner(shared_path)
    queue.counts()  # the new owner's counter is back at the ticket's value
    with ThreadPoolExecutor(1) as threads:
        threads.submit(queue.wait_ready, ACME, None, ticket, 600).result(TIMEOUT_SECS)


def test_settings_follow_a_server_that_takes_over(shared_path):
    config = FAST_CONFIG.replace(lease_ttl_secs=7)
    with Queue.open(shared_path, shared=True) as queue, take_over(shared_path, config) as served:
        service = Service(served, shared_path, role="server")
        service.open()
        try:
            queue.enqueue(ACME, "x")
            assert queue.config == config
            assert queue.lease_next(ACME, worker_id="w").lease_deadline <= served.now_us() + 7_000_000
        finally:
            service.close()


def test_threads_lose_and_repeat_nothing_while_owners_are_killed(queue, shared_path):
    progress, stop = threading.Semaphore(0), threading.Event()

    def work():
        cycles = 0
        while not stop.is_set():
            queue.enqueue(ACME, "x")
            queue.complete(queue.lease_next(ACME, worker_id="w", wait_secs=TIMEOUT_SECS))
            cycles += 1
            progress.release()
        return cycles

    with ThreadPoolExecutor(8) as threads:
        workers = [threads.submit(work) for _ in range(8)]
        try:
            for _ in range(scaled(10)):
                assert all(progress.acquire(timeout=TIMEOUT_SECS) for _ in range(300))
                os.kill(launch.describe(shared_path).pid, signal.SIGKILL)
                queue.counts()
                while progress.acquire(blocking=False):
                    pass
        finally:
            stop.set()
    completed = sum(worker.result() for worker in workers)
    assert queue.counts() == dict.fromkeys(JobState, 0) | {JobState.COMPLETED: completed}


def test_largest_payload(shared_path):
    payload = bytes(range(256)) * 2**18
    with Queue.open(shared_path, FAST_CONFIG.replace(max_payload_bytes=len(payload)), shared=True) as queue:
        job = queue.enqueue(ACME, "x", payload)
        lease = queue.lease_next(ACME, worker_id="w")
        kill_owner(shared_path)
        assert lease.payload == payload
        queue.complete(lease, result=payload)
        assert queue.find(job.job_id).result == payload


def test_hung_owner_is_reported(queue, shared_path, monkeypatch):
    queue.enqueue(ACME, "x")
    [pid] = owner_pids(shared_path)
    with monkeypatch.context() as patch:
        patch.setattr(pool, "PROBE_SECS", 0.01)
        patch.setattr(election, "TIMEOUT_SECS", 0.01)
        patch.setattr(launch, "_GREETING_SECS", 0.01)
        os.kill(pid, signal.SIGSTOP)
        with pytest.raises(ServerUnreachable) as caught:  # noqa: PT012
            while True:  # the signal takes effect asynchronously
                queue.enqueue(ACME, "x")
    assert caught.value.outcome == "unknown"
    os.kill(pid, signal.SIGCONT)
    assert queue.enqueue(ACME, "later").kind == "later"
    queue.close()
    with pytest.raises(StoreClosed):
        queue.counts()


def test_settings_larger_than_the_socket_buffer_reach_a_new_owner(shared_path):
    config = FAST_CONFIG.replace(backoff_base_secs_by_kind={f"{n:0100}": 3 for n in range(5000)})
    with Queue.open(shared_path, config, shared=True), Queue.open(shared_path, shared=True) as other:
        assert other.config == config
