"""Counting and listing ready jobs, and explaining why the others wait."""

from __future__ import annotations

import pytest
from named_jobs import ACME, GLOBEX, add, lease_all, names

from telha_queue import JobSpec, JobState
from telha_queue.errors import InvalidArgument, InvalidType
from telha_queue.limits import WaitReason

pytestmark = pytest.mark.quick


def test_only_leasable_jobs_are_ready(queue, clock):
    (running,) = add(queue, "running")
    lease_all(queue)
    (delayed,) = add(queue, "delayed", delay_secs=2)
    (expired,) = add(queue, "expired", expires_secs=1)
    (paused,) = add(queue, "paused", kind="index")
    (held,) = add(queue, "held", depends_on=[running])
    (ready,) = add(queue, "ready", delay_secs=1)
    add(queue, "a b", GLOBEX, "mail")
    queue.pause(kind="index")
    clock.advance(secs=1)
    assert list(queue.ready_counts_by_kind().items()) == [("mail", 2), ("sync", 1)]
    assert (queue.ready_count(), queue.ready_count(ACME), queue.ready_count(kinds="m")) == (3, 1, 2)
    assert queue.list(ACME, ready=True) == [ready]
    assert queue.why_waiting(running) == queue.why_waiting(ready) == []
    assert queue.why_waiting(delayed) == [WaitReason("delay", until=delayed.not_before)]
    assert queue.why_waiting(expired) == [WaitReason("expired")]
    assert queue.why_waiting(paused) == [WaitReason("pause")]
    assert queue.why_waiting(held) == [WaitReason("dependencies", jobs=(running.job_id,))]


def test_ready_jobs_are_those_that_the_same_lease_would_return(queue):
    queue.set_limit("crm", running=2)
    add(queue, "a b c")
    add(queue, "d e", GLOBEX, "mail")
    queue.lease_next(ACME, worker_id="w")
    assert queue.ready_counts_by_kind() == {"sync": 1}
    assert queue.ready_counts_by_kind(GLOBEX) == queue.ready_counts_by_kind(kinds="mail") == {"mail": 1}
    assert names(queue.list(ready=True)) == names(lease_all(queue)) == "b"
    assert queue.ready_count() == 0


def test_paging_and_group_filter_do_not_change_what_is_ready(queue):
    queue.set_limit("smtp", rate=(3, 60))
    add(queue, "a b", group="g")
    add(queue, "c d", group="h")
    page = queue.list(ready=True, limit=2)
    assert names(page) == "a b"
    assert names(queue.list(ready=True, after=page[-1])) == names(queue.list(ready=True, group="h")) == "c"


def test_invalid_arguments_are_rejected(queue):
    for options in ({"state": JobState.DEAD}, {"archived": True}, {"group": ""}, {"ready": 1}):
        with pytest.raises(InvalidArgument):
            queue.list(**{"ready": True, **options})
    with pytest.raises(InvalidType, match="must be a JobRecord"):
        queue.why_waiting(queue.enqueue(ACME, "sync").job_id)


@pytest.mark.parametrize(("limit", "ready"), [({"by": "scope", "running": 7}, 7), ({"by": "group", "running": 1}, 20)])
def test_many_kinds_share_the_keys_of_a_limit(queue, limit, ready):
    queue.set_limit("shared", **limit)
    queue.enqueue_many(GLOBEX, [JobSpec(f"kind{n:02}", group=str(n % 20)) for n in range(40)])
    assert queue.ready_counts_by_kind(GLOBEX) == {f"kind{n:02}": 1 for n in range(ready)}
