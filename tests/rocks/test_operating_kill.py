"""kill -9 while an operator pauses, resumes and changes jobs by the thousand: what was told is so, whole."""

from __future__ import annotations

import random

import pytest

from telha_queue.bulk import JobFilter
from telha_queue.config import QueueConfig
from telha_queue.job import JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope

ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")


def read_and_kill(child, lines):
    """Kill the child after `lines` output lines, and return the fields of every complete line."""
    output = [child.stdout.readline() for _ in range(lines)]
    child.kill()
    output += child.stdout.readlines()
    child.wait()
    return [line.split() for line in output if line.endswith("\n")]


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
