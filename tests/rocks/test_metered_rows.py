"""The rows of budgets, costs, overrides, cooldowns and timed pauses: their format, recovery and deletion."""

from __future__ import annotations

import struct
from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import Queue, QueueConfig
from tests.engine.named_jobs import ACME, GLOBEX, add_priced, lease_all, names
from tests.torture.crash.live_copy import copy_live_directory

CONFIG = QueueConfig(durability="os")
PREFIXES = (b"budget:", b"cooldown:", b"cost:", b"override:", b"timed:")
SECOND_US = 1_000_000


@pytest.fixture
def queue(path, clock):
    with Queue.open(path, CONFIG, clock) as opened:
        opened.set_limit("llm", by="scope", cost_rate=(100, 60))
        yield opened


def rows(queue, *prefixes):
    return [row for prefix in prefixes or PREFIXES for row in queue._engine.list_meta_rows(prefix, prefix, 1000)]


def fill(queue):
    """Store one row of each prefix, and return a lease."""
    add_priced(queue, "a70 b70")
    (lease,) = lease_all(queue)
    queue.set_limit_override("llm", scope=ACME, cost_rate=(120, 90))
    queue.report_cost(lease, 60)
    queue.cool_down("llm", 30, scope=GLOBEX)
    queue.pause(kind="other", actor="alice", duration_secs=20)
    return lease


@pytest.mark.quick
def test_row_layout(queue, clock):
    lease, now_us = fill(queue), clock()
    budget, cooldown, *others = rows(queue)
    assert budget == (b"budget:llm", struct.pack(">qq", 100, 60 * SECOND_US))
    assert (cooldown[0][:-8], cooldown[1]) == (b"cooldown:llm\0" + (now_us + 30 * SECOND_US).to_bytes(8), GLOBEX.key)
    assert others == [
        (b"cost:llm\0" + now_us.to_bytes(8) + lease.job_id.bytes + (1).to_bytes(8), (60).to_bytes(8) + ACME.key),
        (b"override:llm\0" + ACME.key, struct.pack(">6q", -1, -1, -1, 120, 90 * SECOND_US, -1)),
        (b"timed:\0other", struct.pack(">qq", now_us + 20 * SECOND_US, now_us) + b"alice"),
    ]
    assert rows(queue, b"pause:") == []


@pytest.mark.quick
@pytest.mark.parametrize("how", ["crash", "snapshot"])
def test_all_rows_apply_in_a_copy(queue, path, tmp_path, clock, open_restored, how):
    fill(queue)
    if how == "crash":
        copy_live_directory(path, tmp_path / "crashed")
    else:
        queue.snapshot(tmp_path / "snapshot")
    with Queue.open(tmp_path / "crashed", CONFIG, clock) if how == "crash" else open_restored() as copy:
        assert (copy.limits(), copy.paused()) == (queue.limits(), queue.paused())
        assert [usage._replace(running=0) for usage in copy.limit_usage("llm")] == [
            usage._replace(running=0) for usage in queue.limit_usage("llm")
        ]
        assert copy.fsck().is_clean
        clock.advance(secs=89)
        assert lease_all(copy) == []
        clock.advance(secs=1)
        assert len(lease_all(copy)) == 1


def test_cost_of_a_lease_from_before_a_restart_can_be_reported(queue):
    add_priced(queue, "a30")
    queue.release(*lease_all(queue))
    add_priced(queue, "b30 c50")
    first, _ = lease_all(queue)
    queue.reopen()
    queue.report_cost(first, 0)
    queue.reopen()
    assert queue.limit_usage("llm")[0].cost == 60


@pytest.mark.quick
def test_rows_are_deleted_after_they_end(queue, clock):
    fill(queue)
    clock.advance(secs=90)
    assert names(lease_all(queue)) == "b70"
    queue.pause(GLOBEX)
    assert [key.partition(b":")[0] for key, _ in rows(queue)] == [b"budget", b"cost", b"override"]


@pytest.mark.parametrize("is_removed", [False, True])
def test_rows_are_deleted_with_their_limit(queue, is_removed):
    fill(queue)
    queue.resume(kind="other")
    queue.remove_limit("llm") if is_removed else queue.set_limit("llm", by="kind", running=1)
    assert rows(queue) == []


def test_rows_that_an_earlier_release_orphaned_do_not_apply_to_a_new_limit(queue):
    fill(queue)
    queue._engine.delete_meta_row(*rows(queue, b"limit:")[0])
    queue.reopen()
    assert queue.limits() == []
    queue.set_limit("llm", by="scope", rate=(5, 60))
    queue.reopen()
    assert (queue.limits()[0].cost_rate, queue.limit_overrides("llm")) == (None, [])
    assert [usage.scope for usage in queue.limit_usage("llm")] == [ACME]


def test_new_cooldown_and_pause_outlive_the_deletion_of_ended_ones(queue, clock):
    for _ in range(2):
        clock.advance(secs=10)
        assert lease_all(queue) == []
        queue.cool_down("llm", 10, scope=GLOBEX)
        queue.pause(kind="other", duration_secs=10)
    add_priced(queue, "a1")
    add_priced(queue, "b1", GLOBEX)
    add_priced(queue, "c1", kind="other")
    assert names(lease_all(queue)) == "a1"
    queue.pause(kind="unrelated")
    queue.reopen()
    assert lease_all(queue) == []


@pytest.mark.parametrize("durability", ["os", "sync"])
def test_stored_costs_match_the_counted_ones_when_calls_overlap(path, clock, durability):
    def act(step):
        add_priced(queue, "a3 b5", group=str(step % 3))
        if step % 7 == 0:
            queue.set_limit("llm", by="group", cost_rate=(10_000 + step, 60))
            queue.set_limit_override("llm", scope=ACME, group="1", cost_rate=(20_000, 90))
        leases = queue.lease_many(ACME, 2, worker_id="w")
        for lease in leases:
            queue.report_cost(lease, step)
            queue.complete(lease)
        return step * len(leases)

    with Queue.open(path, QueueConfig(durability=durability), clock) as queue:
        queue.set_limit("llm", by="group", cost_rate=(10_000, 60))
        with ThreadPoolExecutor(8) as pool:
            reported = sum(pool.map(act, range(60)))
        counted = queue.limit_usage("llm")
        assert sum(usage.cost for usage in counted) == reported
        queue.reopen()
        assert queue.limit_usage("llm") == counted
