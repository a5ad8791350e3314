"""Jobs with many dependencies, whose completions go into a settlement log instead of rewriting the record."""

from __future__ import annotations

import random
import shutil
from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue.config import QueueConfig
from telha_queue.errors import StorageError
from telha_queue.job import JobSpec, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import memory_queue

ACME = Scope.named("acme")
CONFIG = QueueConfig(durability="os")


def start_joins(queue, parents, joins=1, **options):
    """Enqueue joins on the same parents. Returns the parents' leases and the joins' ids."""
    pages = queue.enqueue_many(ACME, [JobSpec("page")] * parents)
    join_ids = [queue.enqueue(ACME, "join", depends_on=pages, **options).job_id for _ in range(joins)]
    return list(queue.lease_many(ACME, parents, "page", worker_id="w")), join_ids


def ids_of(leases):
    return tuple(lease.job_id for lease in leases)


def wal_bytes(path):
    (wal,) = path.glob("*.log")
    return wal.stat().st_size


def marked_ids(ldb):
    return {key[1:] for key in ldb.rows("links") if key[0] == 2}


@pytest.mark.parametrize("parents", [100, 1000])
@pytest.mark.parametrize("order", ["forward", "backward", "shuffled"])
def test_bytes_written_per_parent_are_bounded(path, clock, parents, order):
    with Queue.open(path, CONFIG, clock) as queue:
        leases, (join_id,) = start_joins(queue, parents)
        if order == "backward":
            leases.reverse()
        elif order == "shuffled":
            random.Random(1).shuffle(leases)
        before = wal_bytes(path)
        for lease in leases:
            queue.complete(lease)
            queue.reap_expired()
        assert 100 < (wal_bytes(path) - before) / parents < 1000
        assert queue.lease_next(ACME, worker_id="w").job_id == join_id


def observe_random_run(queue, clock, seed, policy):
    """Finish the parents of two joins amid other operations. Returns what a caller saw, without ids or clock offset."""
    rng = random.Random(seed)
    queue.keep_changes()
    leases, join_ids = start_joins(queue, 400, joins=2, dependency_policy=policy)
    numbers = {job_id: number for number, job_id in enumerate([*ids_of(leases), *join_ids])}
    numbers_by_text = {str(job_id): number for job_id, number in numbers.items()}
    start_us, seen = queue.now_us(), []
    rng.shuffle(leases)
    while leases:
        clock.advance(0.01)
        action, join = rng.randrange(8) if len(leases) < 120 else None, queue.find(rng.choice(join_ids))
        if join.state == JobState.DEAD:
            queue.retry(ACME, join.job_id)
        elif action == 0:
            queue.cancel(ACME, join.job_id)
        elif action == 1:
            queue.reschedule(ACME, join.job_id, priority=rng.randrange(3))
        elif action == 2:
            queue.retry(ACME, queue.fail(leases.pop(), "boom", retryable=False).job_id)
            leases.insert(0, queue.lease_next(ACME, "page", worker_id="w"))
        elif action == 3:
            queue.enqueue(ACME, "after", depends_on=[join])
        elif action == 4:
            queue.purge(ACME, [queue.complete(leases.pop()).job_id])
            queue.reap_expired()
        else:
            queue.complete_many([leases.pop() for _ in range(min(len(leases), rng.choice([1, 1, 3, 20])))])
        for job in queue.list(ACME, kinds="join"):
            assert job == queue.find(job.job_id)
            events = [
                (event.at - start_us, event.transition, [numbers_by_text.get(w, w) for w in str(event.detail).split()])
                for event in job.events[1:]
            ]
            seen.append((job.state, job.is_held, [numbers[on] for on in job.waits_for], events, job.events_dropped))
        if action == 4:
            assert queue.fsck().found == {}
    after = 0
    while (page := queue.changes(after)).changes:
        seen += [(numbers.get(change.job_id), change.kind, change.state, change.transition) for change in page.changes]
        after = page.after
    return seen


@pytest.mark.parametrize(("seed", "policy"), list(enumerate(["hold", "cancel", "proceed"])))
def test_callers_see_the_same_as_with_the_memory_engine(path, clock, seed, policy):
    with Queue.open(path, CONFIG, clock) as queue, memory_queue(CONFIG, clock) as reference:
        actual, expected = (observe_random_run(each, clock, seed, policy) for each in (queue, reference))
    for step, expected_step in zip(actual, expected, strict=True):
        assert step == expected_step


def test_concurrent_completions_are_visible_on_return(path, clock):
    with Queue.open(path, QueueConfig(durability="sync"), clock) as queue:
        leases, (join_id,) = start_joins(queue, 300)

        def complete(lease):
            queue.complete(lease)
            assert lease.job_id not in queue.find(join_id).waits_for
            queue.reap_expired()

        with ThreadPoolExecutor(8) as pool:
            list(pool.map(complete, leases))
        join = queue.find(join_id)
        assert (join.is_held, len(join.events) + join.events_dropped) == (False, 301)


def test_markers_are_retained_until_every_dependent_is_rewritten(path, clock, ldb):
    with Queue.open(path, CONFIG, clock) as queue:
        leases, join_ids = start_joins(queue, 20, joins=300)  # more than one write releases
        queue.complete(leases[3])
        for join_id in join_ids[1:]:
            queue.cancel(ACME, join_id)
        queue.reap_expired()
    assert marked_ids(ldb) == {leases[3].job_id.bytes}
    with Queue.open(path, CONFIG, clock) as queue:
        assert queue.cancel(ACME, join_ids[0]).waits_for == ids_of(leases[:3] + leases[4:])
        queue.reap_expired()
    assert marked_ids(ldb) == set()


def test_log_is_recovered_from_the_wal(path, clock, tmp_path):
    with Queue.open(path, CONFIG, clock) as queue:
        leases, (join_id,) = start_joins(queue, 50)
        for lease in leases[:9:-1]:
            clock.advance(0.01)
            queue.complete(lease)
        queue.flush()
        shutil.copytree(path, tmp_path / "crashed")
        with Queue.open(tmp_path / "crashed", CONFIG, clock) as recovered:
            assert recovered.find(join_id) == queue.find(join_id)
            assert recovered.dependents(ACME, leases[0].job_id)[0].waits_for == ids_of(leases[:10])


@pytest.mark.parametrize("chunk", [b"\xc1", b"\1\0", b"\1\x7f\1", b"\1\x09\1\x09\1", b"\2\x09\1"])
def test_corrupt_log_is_rebuilt(path, clock, ldb, chunk):
    with Queue.open(path, CONFIG, clock) as queue:
        leases, join_ids = start_joins(queue, 20, joins=2)
        queue.complete_many(leases[:2])
    ldb.put("links", b"\1" + leases[0].job_id.bytes + join_ids[0].bytes, chunk)
    with Queue.open(path, CONFIG, clock) as queue:
        assert queue.fsck(repair=True).found == {"wait_lost": 2}
        queue.reap_expired()
        assert queue.fsck().found == {}
        assert [queue.find(join_id).waits_for for join_id in join_ids] == [ids_of(leases[2:])] * 2


@pytest.mark.quick
def test_reaper_reports_unreadable_release_markers(path, clock):
    with Queue.open(path, CONFIG, clock) as queue:
        leases, _ = start_joins(queue, 20)
        queue.complete(leases[0])
        queue.reopen()  # moves the WAL into SST files
    (links,) = (file for file in path.glob("*.sst") if b"links" in file.read_bytes())
    links.write_bytes(b"\xff" * 8 + links.read_bytes()[8:])
    with Queue.open(path, CONFIG, clock) as queue, pytest.raises(StorageError, match="checksum"):
        queue.reap_expired()
