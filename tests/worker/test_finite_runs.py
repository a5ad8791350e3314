"""`Worker.run` with `until_idle` and `max_jobs`."""

import pytest

from telha_queue import JobSpec, JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.schedules import set_schedule
from telha_queue.worker import Worker, task

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


@pytest.mark.parametrize(
    ("limits", "settings"),
    [({}, {}), ({}, {"concurrency": 2}), ({}, {"prefetch": 8}), ({"batch": 3, "batch_wait_secs": 3600}, {})],
)
def test_max_jobs_is_exact(queue, limits, settings):
    for _ in range(20):
        queue.enqueue(ACME, "work")
    assert Worker(queue, tasks=[task("work", **limits)(lambda job: None)], **settings).run(max_jobs=5) == 0
    assert queue.counts()[JobState.COMPLETED] == 5
    assert sum(event.transition == "leased" for job in queue.list() for event in job.events) == 5


@pytest.mark.parametrize("max_jobs", [None, 10])
def test_until_idle_runs_follow_ups_and_leaves_delayed_jobs(queue, max_jobs):
    @task("work")
    def work(job):
        if job.payload:
            queue.enqueue(ACME, "work", job.payload[1:])

    queue.enqueue(ACME, "work", b"..")
    queue.enqueue(ACME, "work", delay_secs=3600)
    assert Worker(queue, tasks=[work]).run(until_idle=True, max_jobs=max_jobs) == 0
    assert (queue.counts()[JobState.COMPLETED], queue.counts()[JobState.PENDING]) == (3, 1)


def test_max_jobs_must_be_positive(queue):
    worker = Worker(queue, tasks=[task("work")(lambda job: None)])
    with pytest.raises(ConfigError, match="positive integer, not 0"):
        worker.run(max_jobs=0)
    worker.stop()


def test_ticks_of_stored_schedules_do_not_count(queue, clock):
    set_schedule(queue, ACME, "often", JobSpec("work"), every_secs=60)
    clock.advance(60)
    ran = []
    worker = Worker(queue, tasks=[task("work")(lambda job: ran.append(job))], stored_schedules=True)
    assert (worker.run(max_jobs=1), len(ran)) == (0, 1)
