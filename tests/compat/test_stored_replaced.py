"""A stored job that a newer one has replaced does not run again."""

import shutil

import pytest

from telha_queue import JobState, Queue
from telha_queue.search import JobFilter
from tests.compat.stored_queue import ACME, CONFIG, STORED

pytestmark = pytest.mark.quick


def test_stored_replaced_jobs_give_way(tmp_path):
    directory = shutil.copytree(STORED / "format_1_replaced/queue", tmp_path / "queue")
    with Queue.open(directory, CONFIG, create=False) as queue:
        jobs = {(job.kind, job.payload): job for job in queue.list(ACME)}
        for kind in "leased", "dead":
            assert jobs[kind, b"old"].replaced_by == jobs[kind, b"new"].job_id
        assert queue.release(jobs["leased", b"old"]).dead_reason == "cancelled"
        assert queue.bulk("retry", JobFilter(ACME), actor="test").done == 0
        assert [job.payload for job in queue.list(ACME, state=JobState.PENDING)] == [b"new"] * 2
        assert not queue.fsck().findings
