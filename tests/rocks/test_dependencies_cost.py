"""What jobs that wait for others cost those who have nothing to do with them, and how often their end goes to disk."""

from __future__ import annotations

from functools import partial

from telha_queue.config import QueueConfig
from telha_queue.job import JobSpec
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from tests.torture import trace
from tests.torture.shim import Shim

ACME = Scope.named("acme")
PAGES = 200
COMPLETE_ALL = f"""
queue = Queue.open(PATH, QueueConfig(durability="sync"))
pages = [JobSpec("page")] * {PAGES}
queue.enqueue_many(ACME, [*pages, JobSpec("join", depends_on=pages[:1])], atomic=True)
queue.complete_many(queue.lease_many(ACME, {PAGES}, "page", worker_id="w"))
assert queue.lease_next(ACME, worker_id="w").kind == "join"
"""


def test_complete_many_batches_release_of_dependents(tmp_path, start_child):
    root, trace_file = tmp_path / "root", tmp_path / "trace"
    root.mkdir()
    child = start_child(
        COMPLETE_ALL, directory=root / "queue", extra_env=Shim(tmp_path, root).environment(trace=trace_file)
    )
    assert child.wait(60) == 0, child.stderr.read()
    assert trace.kinds(trace_file).count("sync") < PAGES / 2


def test_blocked_job_does_not_wake_waiters(path):
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        first, second = queue.enqueue_many(ACME, [JobSpec("page")] * 2)
        leases = queue.lease_many(ACME, 2, worker_id="w")
        ready_ticket = partial(queue._engine.ready_ticket, ACME.key)
        ticket = ready_ticket()
        queue.enqueue(ACME, "join", depends_on=[first, second])
        queue.complete(leases[0])
        assert ready_ticket() == ticket
        queue.complete(leases[1])
        assert ready_ticket() > ticket


def test_corrupt_dependency_does_not_block_other_pending_releases(path, ldb):
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        pages = queue.enqueue_many(ACME, [JobSpec("page")] * 2)
        joins = [queue.enqueue(ACME, "join", depends_on=[page]) for page in pages]
        for page in pages:
            queue.cancel(ACME, page.job_id)
    row = ldb.rows("ids")[pages[0].job_id.bytes]
    ldb.put("ids", pages[0].job_id.bytes, row[:-1])
    for page in pages:
        ldb.put("links", b"\2" + page.job_id.bytes, b"12345678")
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        assert all(queue.find(join.job_id).is_held for join in joins)
    assert [key[1:] for key in ldb.rows("links") if key[0] == 2] == [pages[0].job_id.bytes]
