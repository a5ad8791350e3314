"""Lease renewal on a shared queue needs a running process, but neither its GIL nor the same owner."""

from __future__ import annotations

import os
import signal
import struct
import subprocess
import sys
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest

from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.errors import InvalidArgument
from tests.owners import kill_owner, owner_pids
from tests.polling import wait_until

ACME = Scope.named("acme")
TTL_US = 100_000
NEVER_REAPED = QueueConfig(durability="os", lease_grace_secs=3600)  # however slow the machine
HOLDER = """
import ctypes, sys
from telha_queue import Queue

with Queue.open(sys.argv[1], shared=True) as queue:
    keeper = queue.keeper()
    [held] = keeper.hold(queue.lease_many(None, 1, worker_id="w", lease_ttl_secs=0.1))
    libc = ctypes.PyDLL(None)  # its calls keep the GIL
    libc.write(1, b"held\\n", 5)
    libc.getchar()
    keeper.wait(60)
    print(held.over)
"""


@contextmanager
def gil_holder(path):
    """Start a process that leases a job and holds the GIL until its input is closed."""
    command = [sys.executable, "-c", HOLDER, path]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout.readline() == "held\n"
            yield process
        finally:
            process.kill()


def wait_for_renewals(queue, job, ttls):
    target_us = queue.now_us() + ttls * TTL_US
    wait_until(lambda: queue.find(job.job_id).lease_deadline > target_us)


def aliases_of(directory):
    """Return the temporary links by which Python or the keeper reaches a directory."""
    aliases = []
    for entry in Path("/tmp").glob("telha-*"):
        for link in (entry, entry / "queue"):
            with suppress(OSError):  # not a link, or just removed by another test
                if link.readlink() == directory:
                    aliases.append(link)
    return aliases


@pytest.mark.parametrize("name", ["queue", "d" * 200], ids=["short", "deep"])
def test_process_that_holds_the_gil_renews_and_replaces_a_dead_owner(shared_path, name):
    shared_path = shared_path.with_name(name)
    with Queue.open(shared_path, NEVER_REAPED, shared=True) as queue:
        job = queue.enqueue(ACME, "x")
        with gil_holder(shared_path) as holder:
            wait_for_renewals(queue, job, 4)
            kill_owner(shared_path)
            wait_until(lambda: owner_pids(shared_path))  # no call from here, which would start the owner
            wait_for_renewals(queue, job, 2)
            assert (queue.find(job.job_id).lease_generation, queue.config) == (1, NEVER_REAPED)
            queue.release(queue.find(job.job_id))
            assert holder.communicate()[0] == "lost\n"
        assert aliases_of(shared_path) == []


@pytest.mark.parametrize("number", [signal.SIGSTOP, signal.SIGKILL], ids=["stopped", "killed"])
def test_process_that_does_not_run_loses_its_lease(shared_path, number):
    with Queue.open(shared_path, QueueConfig(durability="os"), shared=True) as queue:
        job = queue.enqueue(ACME, "x")
        with gil_holder(shared_path) as holder:
            holder.send_signal(number)
            while queue.find(job.job_id).state is JobState.LEASED:
                queue.reap_expired()
            holder.send_signal(signal.SIGCONT)
            assert holder.communicate()[0] == ("lost\n" if number == signal.SIGSTOP else "")
        assert queue.find(job.job_id).crashes == 1


def test_each_lease_of_a_full_batch_gets_its_own_result(shared_path):
    with Queue.open(shared_path, NEVER_REAPED, shared=True) as queue:
        queue.enqueue_many(ACME, [JobSpec("x")] * 1000)
        leases = queue.lease_many(ACME, 1000, worker_id="w" * 128, lease_ttl_secs=0.1)
        queue.complete(leases[0])
        queue.release(leases[500])
        keeper = queue.keeper()
        holds = keeper.hold(leases)
        assert keeper.wait(60) == [holds[500]]
        wait_for_renewals(queue, leases[-1], 1)
        assert {index: hold.over for index, hold in enumerate(holds) if hold.over} == {0: "ended", 500: "lost"}


def test_stopped_owner_blocks_neither_timeouts_nor_later_renewals(shared_path):
    with Queue.open(shared_path, NEVER_REAPED, shared=True) as queue:
        queue.enqueue_many(ACME, [JobSpec("x")] * 2)
        first, second = queue.lease_many(ACME, 2, worker_id="w", lease_ttl_secs=0.1)
        keeper = queue.keeper()
        [kept] = keeper.hold([first])
        wait_for_renewals(queue, first, 1)
        [pid] = owner_pids(shared_path)
        os.kill(pid, signal.SIGSTOP)
        timed = keeper.hold([second], timeout_secs=0.2)
        assert keeper.wait(60) == timed
        os.kill(pid, signal.SIGCONT)
        wait_for_renewals(queue, first, 3)
        assert (kept.over, timed[0].over) == (None, "timeout")


@pytest.mark.quick
def test_malformed_request_renews_nothing(tmp_path):
    with Queue.open(tmp_path / "queue", NEVER_REAPED) as queue:
        queue.enqueue(ACME, "x")
        lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=0.1)
        valid = b"\1" + ACME.key + lease.job_id.bytes + struct.pack("=QI", 1, 1) + b"w"
        renewer = queue._engine.renewer()
        for request in [b"", valid * 1001, *(valid + valid[:size] for size in range(1, len(valid)))]:
            with pytest.raises(InvalidArgument):
                renewer.renew_packed(request, queue.now_us())
        assert queue.find(lease.job_id) == lease
        reply = renewer.renew_packed(valid, queue.now_us())
        assert struct.unpack("=Bqq", reply) == (0, queue.find(lease.job_id).lease_deadline, TTL_US)
