"""Workers with more tasks than a short kind filter can name."""

import pytest

from telha_queue import JobSpec, JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.facade import arguments
from telha_queue.render.workers import kinds_label
from telha_queue.worker import Lane, Worker, task
from telha_queue.worker.settings import MAX_TASKS

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def tasks(count, **options):
    return [task(f"task.{number}", **options)(lambda job: None) for number in range(count)]


@pytest.mark.parametrize("settings", [{}, {"lanes": [Lane("first", ["task.1"], reserved=1)]}], ids=["plain", "lanes"])
def test_worker_runs_and_announces_all_its_tasks(queue, start_worker, wait_until, settings):
    worker = start_worker(*tasks(MAX_TASKS), concurrency=4, **settings)
    queue.enqueue_many(ACME, [JobSpec(f"task.{number}") for number in (1024, 0, 1023, 17, 500)])
    wait_until(lambda: queue.counts(ACME)[JobState.COMPLETED] == 4)
    assert worker.wait_idle(10)
    assert [job.kind for job in queue.list(state=JobState.PENDING)] == ["task.1024"]
    [info] = wait_until(queue.workers)
    assert len(info.kinds) == 1024
    assert kinds_label(info).endswith("task.1005 and 1014 more")


def test_filter_is_not_validated_for_each_lease(queue, start_worker, wait_until, monkeypatch):
    validate, calls = arguments.kind_filter, []
    monkeypatch.setattr(arguments, "kind_filter", lambda kinds: calls.append(kinds) or validate(kinds))
    start_worker(*tasks(100), task("limited", concurrency=1)(lambda job: None), concurrency=1)
    queue.enqueue_many(ACME, [JobSpec("task.1"), JobSpec("limited")] * 30)
    wait_until(lambda: queue.counts(ACME)[JobState.COMPLETED] == 60)
    assert 0 < len(calls) < 30


def test_too_many_tasks_are_rejected(queue):
    with pytest.raises(ConfigError, match="from 1 to 1024 tasks, not 1025"):
        Worker(queue, tasks=tasks(MAX_TASKS + 1))
