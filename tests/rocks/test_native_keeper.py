"""The native lease keeper renews leases without the GIL and shuts down cleanly on close, fork and exit."""

from __future__ import annotations

import gc
import os
import signal
import sysconfig
import threading
from contextlib import suppress
from pathlib import Path

import pytest

from telha_queue._internal import _keeper
from telha_queue.config import QueueConfig
from telha_queue.errors import StoreClosed
from telha_queue.job import JobSpec, JobState, Lease
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from tests.polling import wait_until
from tests.selection import scaled

ACME = Scope.named("acme")
SMALL_MEMTABLE_CONFIG = QueueConfig(durability="os", memtable_bytes=65536)
TIMEOUT_SECS = 30
DAY_US = 86_400_000_000
PF_EXITING = 4
"""The kernel flag of an exiting thread, which can remain in /proc briefly after it is joined."""

KEEPER_PREAMBLE = """
import ctypes, time
queue = Queue.open(PATH, QueueConfig(durability="os", memtable_bytes=65536))
def lease_jobs(n, ttl_secs=0.1):
    queue.enqueue_many(ACME, [JobSpec("x", b"y" * 100)] * n)
    return queue.lease_many(ACME, n, worker_id="w", lease_ttl_secs=ttl_secs)
def wait_for_renewal(lease):
    before = queue.find(lease.job_id).lease_deadline
    while queue.find(lease.job_id).lease_deadline == before:
        threading.Event().wait(0.002)
keeper = queue.keeper()
"""


@pytest.fixture
def queue(path):
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        yield queue


@pytest.fixture
def lease_jobs(queue):
    """lease_jobs(n): enqueue and lease n jobs."""

    def lease(n, ttl_secs=0.05):
        queue.enqueue_many(ACME, [JobSpec("x")] * n)
        return queue.lease_many(ACME, n, worker_id="w", lease_ttl_secs=ttl_secs)

    return lease


def wait_for_renewal(queue, lease, before=None):
    """Wait until the deadline differs from `before`, which defaults to the current one."""
    before = before or queue.find(lease.job_id).lease_deadline
    wait_until(lambda: queue.find(lease.job_id).lease_deadline != before)


def keeper_threads():
    """Return the ids of the running lease keeper threads in this process."""
    found = set()
    for thread_id in os.listdir("/proc/self/task"):
        with suppress(FileNotFoundError, ProcessLookupError):  # any thread may exit during the scan
            name, _, fields = Path(f"/proc/self/task/{thread_id}/stat").read_text().rpartition(")")
            if name.endswith("(telha-keeper") and not int(fields.split()[6]) & PF_EXITING:
                found.add(thread_id)
    return found


@pytest.mark.skipif(bool(sysconfig.get_config_var("Py_GIL_DISABLED")), reason="needs the GIL")
def test_lease_is_renewed_while_gil_is_held_for_three_ttls(run_child):
    program = """
leased_at_us = time.time_ns() // 1000
lease, control = lease_jobs(2, ttl_secs=1)
[hold] = keeper.hold([lease])
ticks = []
def tick():
    while True:
        ticks.append(time.time_ns() // 1000)
        threading.Event().wait(0.001)
threading.Thread(target=tick, daemon=True).start()
[wal] = [f"{PATH}/{name}" for name in os.listdir(PATH) if name.endswith(".log")]
usleep = ctypes.PyDLL(None).usleep  # calls through PyDLL hold the GIL
start_us, initial_wal_bytes = time.time_ns() // 1000, os.stat(wal).st_size
usleep(3_000_000)
end_us, final_wal_bytes = time.time_ns() // 1000, os.stat(wal).st_size
job = queue.find(lease.job_id)
assert not [us for us in ticks if start_us + 1_000_000 < us < end_us - 1_000_000]  # no Python thread ran
assert final_wal_bytes > initial_wal_bytes  # but the lease keeper wrote
[renewal] = [event for event in job.events if event.transition == "extended"]
assert leased_at_us <= renewal.at <= end_us
assert renewal.last_at >= start_us
assert renewal.last_at > lease.lease_deadline
queue.extend(lease, lease_ttl_secs=3600)  # a loaded machine can delay the next renewal past the deadline
assert queue.reap_expired().reclaimed == 1
assert queue.find(control.job_id).state == JobState.PENDING  # this lease was not renewed
assert hold.over is None
assert queue.complete(lease).state == JobState.COMPLETED
"""
    run_child(KEEPER_PREAMBLE + program)


@pytest.mark.quick
@pytest.mark.linux  # only there does the thread have a name
def test_thread_starts_on_first_hold_and_stops_on_close(queue, lease_jobs):
    others = keeper_threads()
    keeper = queue.keeper()
    assert keeper_threads() <= others
    [hold] = keeper.hold(lease_jobs(1))
    assert type(hold) is _keeper.Held
    keeper.hold(lease_jobs(5))
    wait_until(lambda: keeper_threads() - others)  # the thread sets its name after it starts
    assert len(keeper_threads() - others) == 1
    keeper.close()
    assert keeper_threads() <= others


@pytest.mark.parametrize("target", ["queue", "engine"])
def test_close_during_renewal_stops_keeper(path, run_concurrently, target):
    for _ in range(scaled(10)):
        queue = Queue.open(path, SMALL_MEMTABLE_CONFIG)
        queue.enqueue_many(ACME, [JobSpec("x")] * 200)
        leases = queue.lease_many(ACME, 200, worker_id="w", lease_ttl_secs=0.003)
        keeper = queue.keeper()
        holds = keeper.hold(leases)

        def wait(keeper=keeper):
            with pytest.raises(StoreClosed):
                keeper.wait(TIMEOUT_SECS)

        wait_for_renewal(queue, leases[0])
        run_concurrently(wait, queue.close if target == "queue" else queue._engine.close)
        assert {hold.over for hold in holds} == {"ended"}
        queue.close()


def test_renewals_continue_across_reopen(queue, lease_jobs):
    leases = lease_jobs(300)
    holds = queue.keeper().hold(leases)
    for _ in range(15):
        queue.reopen()
        wait_for_renewal(queue, leases[0])
    assert {hold.over for hold in holds} == {None}


@pytest.mark.quick
def test_renewal_timestamp_does_not_precede_queue_clock(queue, lease_jobs):
    [lease] = lease_jobs(1, ttl_secs=3 * 86_400)
    ahead_us = queue.enqueue(ACME, "x").created_at + DAY_US
    assert queue.reap_expired(ahead_us).reclaimed == 0
    queue.keeper().hold([Lease(ACME, lease.job_id, "w", lease.lease_generation)])  # renewed at once
    wait_for_renewal(queue, lease, lease.lease_deadline)
    renewal = queue.find(lease.job_id).events[-1]
    assert renewal.transition == "extended"
    assert ahead_us <= renewal.at <= queue.enqueue(ACME, "x").created_at


@pytest.mark.linux  # only there does the thread need a descriptor
def test_hold_can_be_retried_after_thread_start_failure(run_child):
    program = """
import resource
leases = lease_jobs(3)
soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
resource.setrlimit(resource.RLIMIT_NOFILE, (3, hard))
try:
    keeper.hold(leases)
except StorageError as error:
    emit(error)
resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard))
holds = keeper.hold(leases)
wait_for_renewal(leases[0])
"""
    assert run_child(KEEPER_PREAMBLE + program) == [f"cannot start the lease keeper thread: {os.strerror(24)}"]


def test_forked_child_cannot_use_or_affect_keeper(run_child):
    program = """
leases = lease_jobs(50, ttl_secs=0.02)
holds = keeper.hold(leases)
for _ in range(20):
    wait_for_renewal(leases[0])
    pid = os.fork()
    if pid == 0:
        rejections = 0
        for call in (lambda: keeper.hold(leases), lambda: keeper.wait(60), lambda: queue.keeper()):
            try:
                call()
            except StoreForked:
                rejections += 1
        keeper.end(holds)
        holds[0].progress()
        keeper.close()
        queue.close()
        del keeper, holds, queue
        gc.collect()
        os._exit(rejections)
    assert os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == 3
assert {hold.over for hold in holds} == {None}
"""
    run_child(KEEPER_PREAMBLE + program)


EXIT_MODES = {
    "return": ("", 0),
    "sys.exit": ("sys.exit(7)", 7),
    "exception": ("raise RuntimeError('boom')", 1),
    "os._exit": ("os._exit(7)", 7),
    "SIGTERM": ("os.kill(os.getpid(), signal.SIGTERM); signal.pause()", -signal.SIGTERM),
    "kill": ("os.kill(os.getpid(), signal.SIGKILL)", -signal.SIGKILL),
    "queue and keeper deleted": ("del queue, keeper; sys.exit(7)", 7),
}


@pytest.mark.parametrize("exit_mode", EXIT_MODES)
def test_exit_with_active_holds(run_child, path, exit_mode):
    line, code = EXIT_MODES[exit_mode]
    program = """
leases = lease_jobs(200, ttl_secs=0.003)
holds = keeper.hold(leases)
threading.Thread(target=keeper.wait, args=(3600,), daemon=True).start()
wait_for_renewal(leases[0])
"""
    run_child(f"{KEEPER_PREAMBLE}{program}{line}", code=code, stderr_suffix=None)
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        assert queue.counts()[JobState.LEASED] == 200


def test_sigint_interrupts_keeper_wait(start_child):
    child = start_child(KEEPER_PREAMBLE + "keeper.hold(lease_jobs(1))\nemit('waiting')\nkeeper.wait(3600)")
    assert child.stdout.readline() == "waiting\n"
    child.send_signal(signal.SIGINT)
    _, err = child.communicate(timeout=TIMEOUT_SECS)
    assert child.returncode == -signal.SIGINT
    assert err.endswith("KeyboardInterrupt\n")


def test_garbage_collected_queue_with_keeper_unlocks_directory(path):
    for _ in range(5):
        queue = Queue.open(path, SMALL_MEMTABLE_CONFIG)
        queue.enqueue(ACME, "x")
        keeper = queue.keeper()
        holds = keeper.hold([queue.lease_next_any(worker_id="w", lease_ttl_secs=0.003)])
        del queue, keeper
        gc.collect()
        Queue.open(path, SMALL_MEMTABLE_CONFIG).close()
        holds[0].progress()
        assert holds[0].over == "ended"


def test_unreferenced_hold_is_renewed_and_reported(queue, lease_jobs):
    keeper = queue.keeper()
    [lease] = lease_jobs(1)
    keeper.hold([lease])
    gc.collect()
    wait_for_renewal(queue, lease)
    queue.release(lease)
    [hold] = keeper.wait(TIMEOUT_SECS)
    assert hold.over == "lost"


def test_idle_keeper_does_not_advance_queue_time(queue, lease_jobs):
    keeper = queue.keeper()
    threading.Event().wait(0.5)
    [lease] = lease_jobs(1, ttl_secs=0.05)
    [hold] = keeper.hold([lease])
    wait_for_renewal(queue, lease)
    assert hold.over is None
    assert queue.find(lease.job_id).lease_deadline - queue.now_us() < 2 * 50_000
