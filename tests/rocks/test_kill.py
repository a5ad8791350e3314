"""After SIGKILL at any point, the queue contains every acknowledged write and no write that was never requested.

TELHA_KILL_CYCLES sets the number of kills per durability mode.
"""

from __future__ import annotations

import os
import random
from pathlib import Path
from uuid import UUID

import msgpack
import pytest
from kill_ledger import Ledger, all_jobs

from telha_queue.bulk import JobFilter
from telha_queue.config import QueueConfig
from telha_queue.errors import StorageError
from telha_queue.job import JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from tests.rocks.kill_worker import OPERATIONS
from tests.seed import SEED
from tests.selection import quick_for, scaled
from tests.stats_checks import assert_stats_match

CYCLES = int(os.environ.get("TELHA_KILL_CYCLES") or scaled(5))
MAX_LINES = 2500


WORKER = Path(__file__).with_name("kill_worker.py")
ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")


@pytest.fixture
def kill(path, run_and_kill):
    """kill(durability, seed, lines): run kill_worker.py, kill it after `lines` lines, and return its call reports.

    With `lines=1` it is killed while opening the queue.
    """

    def run(durability, seed, lines, directory=path):
        output = run_and_kill([WORKER, directory, durability, seed], lines)
        assert output[0] == "opening\n"
        return output[2:]

    return run


@pytest.mark.parametrize("durability", quick_for(["sync", "group", "os"], "group"))
@pytest.mark.timeout(60 + 10 * CYCLES)
def test_acknowledged_calls_survive_sigkill(path, kill, ldb, durability):
    rng = random.Random(f"{SEED} {durability}")
    ledger, follower = Ledger(), ChangeFollower()
    for cycle in range(CYCLES):
        lines = rng.randrange(2, MAX_LINES)
        for line in kill(durability, cycle, lines):
            ledger.read(line)
        for _ in range(rng.randrange(3)):  # up to two more kills during recovery
            kill(durability, "unused", 1)
        if rng.random() < 0.3:
            check_invariants(ldb)
        with Queue.open(path, QueueConfig(durability="os")) as queue:
            ledger.check(queue)
            assert_stats_match(queue)
            follower.catch_up(queue)
            follower.check(queue)
            report = queue.fsck()
            assert report.is_clean, report
    check_invariants(ldb)
    assert ledger.acknowledged["enqueue"] > 0


def test_kill_workload_covers_every_operation(path, kill):
    operations = set(OPERATIONS)
    ledger = Ledger()
    for seed in range(10):  # under load, some threads barely run before the kill
        for line in kill("os", f"all {seed}", 4000):
            ledger.read(line)
        with Queue.open(path, QueueConfig(durability="os")) as queue:
            ledger.check(queue)
        if operations <= ledger.acknowledged.keys():
            return
    raise AssertionError(f"never acknowledged: {operations - ledger.acknowledged.keys()}")


def test_queue_opens_after_kill_during_creation(path, kill):
    for cycle in range(CYCLES):
        directory = path.with_name(f"queue{cycle}")
        for _ in range(3):
            kill("sync", "unused", 1, directory)
        with Queue.open(directory, QueueConfig(durability="os")) as queue:
            assert sum(queue.counts().values()) == 0


def test_leases_survive_kill_until_their_deadline(start_child, path, clock):
    child = start_child("""
queue = Queue.open(PATH, OS_CONFIG)
for _ in range(20):
    queue.enqueue(ACME, "x")
leases = queue.lease_many(ACME, 10, worker_id="lost", lease_ttl_secs=60)
emit(max(lease.lease_deadline for lease in leases))
signal.pause()
""")
    deadline = int(child.stdout.readline())
    with pytest.raises(StorageError):
        Queue.open(path, QueueConfig(durability="os"))
    child.kill()
    child.wait()
    clock.set_us(deadline - 1_000_000)
    with Queue.open(path, QueueConfig(durability="os", backoff_base_secs=0), clock) as queue:
        assert queue.reap_expired().reclaimed == 0
        assert len(queue.lease_many(queue.scopes()[0], 20, worker_id="next")) == 10
        clock.set_us(deadline)
        assert queue.reap_expired().reclaimed == 10
        leases = queue.lease_many(queue.scopes()[0], 20, worker_id="next")
        assert [lease.lease_generation for lease in leases] == [2] * 10


class ChangeFollower:
    """Reconstructs job states and events from the change feed alone, across restarts."""

    def __init__(self):
        self.after = 0
        self.events = {}
        self.states = {}

    def catch_up(self, queue):
        lag = 1
        while lag:
            page = queue.changes(self.after)
            for change in page.changes:
                if change.transition == "removed":
                    del self.states[change.job_id]
                    continue
                self.states[change.job_id] = change.state
                if change.transition != "archived":  # archiving adds no event to the trail
                    self.events.setdefault(change.job_id, []).append(change.transition)
            self.after, lag = page.after, page.lag

    def check(self, queue):
        jobs = all_jobs(queue)
        assert self.states == {job.job_id: job.state for job in jobs}
        for job in jobs:
            events = [event.transition for event in job.events if event.transition != "extended"]
            assert self.events[job.job_id] == events, job.job_id


def check_invariants(ldb) -> None:
    """Check the invariants of docs/internals/format.md on the raw rows, without the product's decoder."""
    rows = ldb.all_rows()
    job_rows = [*rows["jobs"].items(), *rows["archive"].items()]
    jobs = {key[42:]: (key, msgpack.unpackb(value[1:])) for key, value in job_rows}
    assert len(jobs) == len(job_rows)
    assert {key[32] for key in rows["archive"]} <= {JobState.COMPLETED, JobState.DEAD}
    assert {job_id: key[:32] + key[33:42] for job_id, (key, _) in jobs.items()} == rows["ids"]
    idempotency_rows = {
        key[:32] + record[11].encode(): job_id for job_id, (key, record) in jobs.items() if record[11] is not None
    }
    assert rows["idempotency"] == idempotency_rows
    for name, job_id in rows["unique"].items():
        key, record = jobs[job_id]
        assert key[:32] + record[28].encode() == name
    assert {job_id for job_id, (_, record) in jobs.items() if record[2] is None} == rows["payloads"].keys()
    expiring = {expiry_key(record, job_id): record[5] for job_id, (_, record) in jobs.items() if len(record) > 22}
    assert {row for row, state in expiring.items() if state < 2 and row} <= rows["expiries"].keys() <= expiring.keys()
    for job_id, (key, record) in jobs.items():
        assert (record[5], record[3], record[4], record[0]) == (
            key[32],
            key[33],
            int.from_bytes(key[34:42], "big"),
            job_id,
        )
        assert UUID(bytes=job_id).version == 7
        assert record[15] == len(record[2] if record[2] is not None else rows["payloads"][job_id])


def expiry_key(record, job_id):
    """Return the key of the job's expiry row, or None if the job does not expire."""
    return None if record[22] is None else record[22].to_bytes(8, "big") + job_id


def read_and_kill(child, lines):
    """Kill the child after `lines` output lines, and return the fields of every complete line."""
    output = [child.stdout.readline() for _ in range(lines)]
    child.kill()
    output += child.stdout.readlines()
    child.wait()
    return [line.split() for line in output if line.endswith("\n")]


@pytest.mark.quick
@pytest.mark.parametrize("lines", [30, 101, 500])
def test_pauses_survive_sigkill(start_child, path, lines):
    child = start_child(
        """
import random
queue = Queue.open(PATH, QueueConfig(durability="os", memtable_bytes=65536))
for n in range(10):
    queue.enqueue(ACME, f"k{n}")
rng = random.Random(sys.argv[2])
while True:
    operation, n = rng.choice(("pause", "resume")), rng.randrange(10)
    emit("try", operation, n)
    getattr(queue, operation)(ACME if n else None, f"k{n}")
    emit("ok", operation, n)
""",
        random.randrange(2**32),
    )
    paused, in_flight = set(), None
    for phase, operation, number in read_and_kill(child, lines):
        in_flight = (operation, f"k{number}") if phase == "try" else None
        if phase == "ok":
            (paused.add if operation == "pause" else paused.discard)(f"k{number}")
    valid_states = [paused]
    if in_flight is not None:
        valid_states.append(paused | {in_flight[1]} if in_flight[0] == "pause" else paused - {in_flight[1]})
    with Queue.open(path, OS_CONFIG) as queue:
        assert {pause.kind for pause in queue.paused()} in valid_states
        assert all((pause.scope is None) == (pause.kind == "k0") for pause in queue.paused())
        kinds = {job.kind for job in queue.lease_many(None, 20, worker_id="w")}
        assert kinds == {f"k{n}" for n in range(10)} - {pause.kind for pause in queue.paused()}
        assert queue.fsck().is_clean


@pytest.mark.parametrize("after_batches", [1, 2])
def test_killed_bulk_action_leaves_whole_batches_and_can_resume(start_child, path, after_batches):
    child = start_child("""
from telha_queue.bulk import JobFilter
queue = Queue.open(PATH, QueueConfig(durability="os", memtable_bytes=65536))
batches = [queue.enqueue_many(ACME, [JobSpec("x", b"p" * 300)] * 1000) for _ in range(5)]
def report_batches():
    for batch in batches:
        queue.wait(ACME, batch[0].job_id, 30)
        emit("batch written")
threading.Thread(target=report_batches, daemon=True).start()
queue.bulk("cancel", JobFilter(ACME), actor="alice")
signal.pause()
""")
    read_and_kill(child, after_batches)
    with Queue.open(path, OS_CONFIG) as queue:
        done = queue.counts()[JobState.DEAD]
        assert done % 1000 == 0
        assert done >= 1000 * after_batches
        assert queue.bulk("cancel", JobFilter(ACME), actor="alice").done == 5000 - done
        assert queue.counts()[JobState.DEAD] == 5000
        assert queue.fsck().is_clean
