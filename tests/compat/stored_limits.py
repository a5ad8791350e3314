"""Record a directory with groups, limits and weights: `python -m tests.compat.stored_limits`.

These were added to format 1 after `stored/format_1` was recorded. Never regenerate the recording of a release.
"""

import pytest

from telha_queue import Exact, JobSpec, JobState, Queue, Scope
from telha_queue.errors import BacklogFull
from telha_queue.testing import START_US, ManualClock
from tests.compat.stored_queue import CONFIG, STORED

LIMITED = Scope.named("limited")
RECORDING = STORED / "format_1_limits" / "queue"


def lease_all(queue):
    return queue.lease_many(LIMITED, 100, worker_id="worker", lease_ttl_secs=600)


def add_limits(queue):
    """Set one limit of each type, and use it up."""
    queue.set_weight(LIMITED, 300)
    queue.set_limit("backlog", scope=LIMITED, by="scope", waiting=6)
    queue.set_limit("envío", kinds=Exact("send"), by="group", rate=(2, 60))
    queue.set_limit("limit:sync", kinds=["sync:", Exact("cópia")], by="kind", running=1)
    queue.set_limit("orders", scope=LIMITED, kinds="order", by="all", running=1, ordered=True)
    queue.enqueue_many(LIMITED, [JobSpec("send", group=group) for group in "éabéaa"])
    queue.complete_many(lease_all(queue))
    queue.enqueue_many(LIMITED, [JobSpec("order", group="first"), JobSpec("order", group="second")])
    queue.fail(lease_all(queue)[0], "connection reset", delay_secs=120)
    queue.enqueue_many(LIMITED, [JobSpec("sync:crm")] * 3)
    lease_all(queue)
    queue.enqueue(LIMITED, "send", group="b")


def check_limits(queue, clock):
    """Check that what `add_limits` stored is in force. The clock must not have advanced since."""
    assert sorted((str(job.state), job.kind, job.group) for job in queue.list(LIMITED)) == [
        *(("completed", "send", group) for group in "aabéé"),
        ("leased", "sync:crm", None),
        *(("pending", "order", group) for group in ("first", "second")),
        *(("pending", "send", group) for group in "ab"),
        *[("pending", "sync:crm", None)] * 2,
    ]
    assert queue.weights() == {LIMITED: 300}
    assert [(limit.name, limit.scope, limit.kinds, limit.by) for limit in queue.limits() if not limit.cost_rate] == [
        ("backlog", LIMITED, None, "scope"),
        ("envío", None, ("send",), "group"),
        ("limit:sync", None, ("cópia", "sync:"), "kind"),
        ("orders", LIMITED, ("order",), "all"),
    ]
    assert [isinstance(kind, Exact) for kind in queue.limits()[2].kinds] == [True, False]
    assert [usage.starts for usage in queue.limit_usage("envío")] == [2, 2, 1]
    with pytest.raises(BacklogFull):
        queue.enqueue(LIMITED, "extra")
    assert [job.group for job in lease_all(queue)] == ["b"]
    queue.complete_many(queue.list(LIMITED, state=JobState.LEASED))
    assert [job.kind for job in lease_all(queue)] == ["sync:crm"]
    for secs, groups in (59, []), (2, ["a"]), (60, ["first"]):
        clock.advance(secs=secs)
        assert [job.group for job in lease_all(queue)] == groups


if __name__ == "__main__":
    RECORDING.parent.mkdir()
    with Queue.open(RECORDING, CONFIG, ManualClock(START_US)) as recorded:
        add_limits(recorded)
    for path in RECORDING.glob("OPTIONS-*"):  # large, and never read
        path.unlink()
    (RECORDING / "telha.lock").write_bytes(b"")  # it identifies the recording process
