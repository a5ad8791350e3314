"""Finds the jobs of tasks, and reads their outcomes."""

import json

import pytest

from telha_queue import JobState
from telha_queue.causes import cause_of
from telha_queue.search import JobFilter
from tests.conftest import TIMEOUT_SECS
from tests.contrib.celery.outcome_tasks import INCLUDE
from tests.contrib.celery.support import SCOPE, wait_until

FLAGS = ("--without-mingle", "--without-gossip", INCLUDE)
POOLS = ("prefork", "threads", "solo", "gevent")
on_directory = pytest.mark.parametrize("broker", ["directory"], indirect=True)


def jobs_of(broker, result):
    """Repeats an empty search, which can miss a job that changes state meanwhile."""
    jobs = wait_until(lambda: broker.queue.search(JobFilter(SCOPE, header=f"task_id={result.id}")).jobs)
    return sorted(jobs, key=lambda job: job.created_at)


def ended(broker, result):
    """Wait for the end of a task's first job."""
    return broker.queue.wait(SCOPE, jobs_of(broker, result)[0].job_id, 2 * TIMEOUT_SECS)


def summary(job):
    return json.loads(job.result) if job.state == JobState.COMPLETED else cause_of(job)
