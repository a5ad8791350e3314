"""`telha worker --batch` and `--max-tasks`."""

import pytest

from telha_queue import JobState, Queue, Scope

MODULE = """
from telha_queue.worker import task

@task("work")
def work(job): ...
"""


@pytest.mark.parametrize(("flag", "completed"), [("--batch", 3), ("--max-tasks=2", 2)])
def test_worker_exits_by_itself(telha_process, path, tmp_path, flag, completed):
    (tmp_path / "finite.py").write_text(MODULE)
    with Queue.open(path, shared=True) as queue:
        for _ in range(3):
            queue.enqueue(Scope.named("acme"), "work")
        assert telha_process("worker", flag, "finite", cwd=tmp_path).wait(60) == 0
        assert queue.counts()[JobState.COMPLETED] == completed


def test_batch_can_wait_for_limits(telha_process, path, tmp_path):
    (tmp_path / "finite.py").write_text(MODULE)
    with Queue.open(path, shared=True) as queue:
        queue.set_limit("slow", rate=(1, 0.5))
        for _ in range(3):
            queue.enqueue(Scope.named("acme"), "work")
        assert telha_process("worker", "--batch", "--wait-for-limits", "finite", cwd=tmp_path).wait(60) == 0
        assert queue.counts()[JobState.COMPLETED] == 3


@pytest.mark.parametrize(
    ("flags", "text"),
    [
        ("--max-tasks=0", "at least 1, not 0"),
        ("--wait-for-limits", "requires --batch"),
        ("--batch --processes=2", "omit it"),
        ("--max-tasks=1 --processes=2", "omit it"),
    ],
)
def test_invalid_flags(telha_process, flags, text):
    process = telha_process("worker", *flags.split(), "finite")
    assert text in process.communicate(timeout=60)[1]
    assert process.returncode == 2
