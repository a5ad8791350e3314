"""Crash safety and I/O cost of job dependencies.

The kill tests stop the process at every file system call. Each step must be atomic, and the next open must finish
any pending release of dependents, so that no job stays blocked by a dependency that is already satisfied.
"""

from __future__ import annotations

import signal
from functools import partial

import pytest

from telha_queue.config import QueueConfig
from telha_queue.job import JobSpec, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from tests.torture import trace
from tests.torture.shim import Shim

ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")
OPEN = "queue = Queue.open(PATH, OS_CONFIG)\n"
KILL = "os.kill(os.getpid(), signal.SIGKILL)\n"
ENQUEUE = """
root, other = JobSpec("root"), JobSpec("other")
blocked = JobSpec("blocked", depends_on=[root, other])
cancels = JobSpec("cancels", depends_on=[root], dependency_policy="cancel")
queue.enqueue_many(ACME, [
    root, other, blocked, cancels,
    JobSpec("cascades", depends_on=[cancels], dependency_policy="cancel"),
    JobSpec("proceeds", depends_on=[root], dependency_policy="proceed"),
], atomic=True)
"""
LEASE = 'lease = queue.lease_next(ACME, "root", worker_id="w")\n'
FAIL_PERMANENTLY = 'queue.fail(lease, "boom", retryable=False)\n'
RETRY = "queue.retry(ACME, lease.job_id)\n"
COMPLETE = "queue.complete(lease)\n"
STATES_AFTER_FAILURE = {"root": 4, "other": 0, "blocked": 0, "cancels": 4, "cascades": 4, "proceeds": 0}
PAGES = 200
COMPLETE_ALL = f"""
queue = Queue.open(PATH, QueueConfig(durability="sync"))
pages = [JobSpec("page")] * {PAGES}
queue.enqueue_many(ACME, [*pages, JobSpec("join", depends_on=pages[:1])], atomic=True)
queue.complete_many(queue.lease_many(ACME, {PAGES}, "page", worker_id="w"))
assert queue.lease_next(ACME, worker_id="w").kind == "join"
"""


@pytest.fixture
def kill_at_each_call(tmp_path, start_child):
    """kill_at_each_call(setup, step): run both programs repeatedly, killed at each file system call of `step`.

    Yields the queue directory that each run leaves.
    """
    root = tmp_path / "root"
    root.mkdir()
    shim = Shim(tmp_path, root)

    def run(program, directory, **kwargs):
        child = start_child(program, directory=directory, extra_env=shim.environment(**kwargs))
        assert child.wait(60) == -signal.SIGKILL, child.stderr.read()

    def count_calls(program):
        trace_file = tmp_path / f"trace{len(program)}"
        run(program + KILL, root / trace_file.name, trace=trace_file)
        return len(trace.kinds(trace_file))

    def run_all(setup, step):
        first, last = count_calls(setup), count_calls(setup + step)
        assert last > first
        for at in range(first + 1, last + 1):
            for action in ("torn", "after"):
                run(setup + step + KILL, root / f"{at} {action}", at=at, action=action)
                yield root / f"{at} {action}"

    return run_all


def count_pending_releases(ldb, path):
    """Count the finished jobs whose dependents have not been released yet."""
    ldb.path = path
    return sum(key[0] == 2 for key in ldb.rows("links"))


def verify_jobs(path):
    """Open the queue, verify its dependency state, and return its jobs by kind."""
    with Queue.open(path, OS_CONFIG) as queue:
        jobs = {job.kind: job for job in queue.list(ACME)}
        assert queue.fsck().found == {}
        assert sum(queue.counts().values()) == len(jobs)
        for job in jobs.values():
            if job.state == JobState.PENDING:
                dependency_states = [queue.find(job_id).state for job_id in job.waits_for]
                assert JobState.COMPLETED not in dependency_states
                assert job.dependency_policy == "hold" or JobState.DEAD not in dependency_states
            assert {dependent.kind for dependent in queue.dependents(ACME, job.job_id)} == {
                dependent.kind for dependent in jobs.values() if job.job_id in dependent.depends_on
            }
    return jobs


def test_dependency_graph_is_enqueued_atomically(kill_at_each_call):
    sizes = {len(verify_jobs(path)) for path in kill_at_each_call(OPEN, ENQUEUE)}
    assert sizes == {0, 6}


def test_dependency_failure_reaches_all_dependents_after_kill(kill_at_each_call, ldb):
    interrupted_releases = 0
    for path in kill_at_each_call(OPEN + ENQUEUE + LEASE, FAIL_PERMANENTLY):
        interrupted_releases += count_pending_releases(ldb, path) > 0
        jobs = verify_jobs(path)
        assert count_pending_releases(ldb, path) == 0
        if jobs["root"].state == JobState.DEAD:
            assert {kind: job.state for kind, job in jobs.items()} == STATES_AFTER_FAILURE
            assert (jobs["blocked"].is_held, jobs["proceeds"].is_held) == (True, False)
        else:
            assert all(job.is_held for kind, job in jobs.items() if kind not in ("root", "other"))
    assert interrupted_releases


def test_dependency_completion_reaches_dependents_after_kill(kill_at_each_call, ldb):
    interrupted_releases = 0
    for path in kill_at_each_call(OPEN + ENQUEUE + LEASE + FAIL_PERMANENTLY + RETRY + LEASE, COMPLETE):
        interrupted_releases += count_pending_releases(ldb, path) > 0
        jobs = verify_jobs(path)
        is_done = jobs["root"].state == JobState.COMPLETED
        assert jobs["blocked"].waits_for == (jobs["other"].job_id,) if is_done else len(jobs["blocked"].waits_for) == 2
    assert interrupted_releases


def test_completion_reaches_wide_join_exactly_once_after_kill(kill_at_each_call):
    setup = """
parents = queue.enqueue_many(ACME, [JobSpec("root"), *(JobSpec(f"page{i}") for i in range(19))])
queue.enqueue(ACME, "join", depends_on=parents)
queue.complete(queue.lease_next(ACME, "page7", worker_id="w"))
"""
    runs = (verify_jobs(path) for path in kill_at_each_call(OPEN + setup + LEASE, COMPLETE))
    outcomes = {(jobs["root"].state, len(jobs["join"].waits_for), len(jobs["join"].events)) for jobs in runs}
    assert outcomes == {(JobState.LEASED, 19, 2), (JobState.COMPLETED, 18, 3)}


def test_dependents_are_released_after_disk_recovers(run_with_disk_faults):
    assert run_with_disk_faults("""
root = queue.enqueue(ACME, "root")
queue.enqueue(ACME, "blocked", depends_on=[root])
lease = queue.lease_next(ACME, "root", worker_id="w")
set_faults(write=errno.ENOSPC)
try:
    queue.complete(lease)
except StorageError:
    emit("rejected")
set_faults()
queue.reopen()
if queue.find(root.job_id).state != JobState.COMPLETED:
    queue.complete(lease)
emit(queue.lease_next(ACME, "blocked", worker_id="w").kind, queue.fsck().found)
""", "os") == ["rejected", "blocked {}"]  # fmt: skip


def test_dependencies_survive_snapshot_and_restore(path, clock, tmp_path, open_restored):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        root = queue.enqueue(ACME, "root")
        queue.enqueue(ACME, "blocked", depends_on=[root])
        queue.lease_next(ACME, worker_id="w")
        queue.snapshot(tmp_path / "snapshot")
    copy = open_restored()
    assert copy.fsck().found == {}
    assert copy.lease_next(ACME, "blocked", worker_id="w") is None
    copy.complete(copy.lease_next(ACME, "root", worker_id="w"))
    assert copy.lease_next(ACME, "blocked", worker_id="w").waits_for == ()


@pytest.mark.linux(tool="LD_PRELOAD")
def test_complete_many_batches_release_of_dependents(tmp_path, start_child):
    root, trace_file = tmp_path / "root", tmp_path / "trace"
    root.mkdir()
    child = start_child(
        COMPLETE_ALL, directory=root / "queue", extra_env=Shim(tmp_path, root).environment(trace=trace_file)
    )
    assert child.wait(60) == 0, child.stderr.read()
    assert trace.kinds(trace_file).count("sync") < PAGES / 2


@pytest.mark.quick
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
