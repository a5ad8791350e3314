"""A failed flush is reported, and heals, like a failed write."""

from __future__ import annotations

import pytest


@pytest.mark.parametrize("durability", ["sync", "group", "os"])
@pytest.mark.parametrize("reopens", [0, 1])
def test_failed_flush_sets_failure_and_next_write_heals(run_child, durability, reopens):
    program = """
import resource
queue = Queue.open(PATH, QueueConfig(durability=sys.argv[2]))
for _ in range(int(sys.argv[3])):
    queue.reopen()
queue.snapshot(f"{PATH}/../first")
queue.enqueue(ACME, "before")
limits = resource.getrlimit(resource.RLIMIT_NOFILE)
os.close(spare := os.dup(0))  # the snapshot needs one descriptor before it flushes
resource.setrlimit(resource.RLIMIT_NOFILE, (spare + 1, limits[1]))
try:
    queue.snapshot(f"{PATH}/../second")
except StorageError:
    resource.setrlimit(resource.RLIMIT_NOFILE, limits)
emit("Too many open files" in str(queue.failure))
queue.enqueue(ACME, "after")
emit(queue.failure, *sorted(job.kind for job in queue.list()))
queue.close()
"""
    assert run_child(program, durability, reopens) == ["True", "None after before"]
