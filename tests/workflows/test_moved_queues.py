"""A workflow resumes in a copy of its queue, and in a restored snapshot."""

import pytest

from telha_queue import JobState, Queue, restore
from telha_queue.copying import copy_queue
from telha_queue.worker import JSON, task
from telha_queue.workflows import CONTROL_TASKS
from tests.postgres.copies import ends as ends
from tests.postgres.copies import open_queue
from tests.workflows.harness import ACME, Calls, Run, child


class Interrupted:
    """A workflow with a stored step, a completed and a pending child, and a delivered and an undelivered signal."""

    def __init__(self, queue):
        self.calls = calls = Calls()
        fast, slow = (task(kind, codec=JSON, keeps_result=True)(self._part) for kind in ("fast", "slow"))

        def function(flow):
            first = flow.step("first", calls, "first")
            parts = flow.gather("parts", [child(fast, "fast"), child(slow, "slow")])
            return [first, *parts, flow.wait("delivered"), flow.wait("undelivered"), flow.step("last", calls, "last")]

        self.run = Run(queue, function, fast, slow)
        self.run.signal("delivered", 1)
        assert self.run.run(tasks=[fast, *CONTROL_TASKS]).state is JobState.PENDING
        self.run.signal("undelivered", 2)
        assert calls == ["first", "fast"]

    def _part(self, job, name):
        return self.calls(name)

    def check_resumes(self, queue):
        self.run.queue = queue
        assert self.run.result() == ["first", "fast", "slow", 1, 2, "last"]
        assert self.calls == ["first", "fast", "slow", "last"]
        assert queue.fsck().found == {}


def test_workflow_resumes_after_a_copy(ends):
    source, target = ends
    with open_queue(source) as queue:
        workflow = Interrupted(queue)
    copy_queue(source, target)
    with open_queue(target) as queue:
        workflow.check_resumes(queue)


@pytest.mark.quick
def test_workflow_resumes_after_a_restore(tmp_path, clock):
    with Queue.open(tmp_path / "queue", clock=clock) as queue:
        workflow = Interrupted(queue)
        assert queue.lease_next(ACME, "slow", worker_id="lost") is not None
        queue.snapshot(tmp_path / "snapshot")
    restore(tmp_path / "snapshot", tmp_path / "restored", clock=clock)
    with Queue.open(tmp_path / "restored", clock=clock) as queue:
        workflow.check_resumes(queue)
