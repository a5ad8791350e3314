"""A worker follows settings that are stored after it was created."""

import pytest

from telha_queue import Scope
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker, task
from tests.polling import wait_until

pytestmark = pytest.mark.quick


def run_failing_job(clock, **options):
    """Return the TTL of a job's lease, and the job after its failure."""
    ttls_us = []

    @task("mail")
    def mail(job):
        ttls_us.append(job.record.lease_ttl_us)
        raise ConnectionError

    with memory_queue(clock=clock) as queue:
        worker = Worker(queue, tasks=[mail], **options)
        queue.configure(lease_ttl_secs=7, backoff_base_secs=1000)
        job_id = queue.enqueue(Scope.SYSTEM, "mail").job_id
        worker.start()
        wait_until(lambda: queue.find(job_id).attempts)
        worker.stop()
        return ttls_us[0], queue.find(job_id)


def test_jitter_lengthens_the_stored_backoff(clock):
    ttl_us, job = run_failing_job(clock, jitter=0.5)
    assert ttl_us == 7_000_000
    assert 1000 <= (job.not_before - clock()) / 1_000_000 <= 1500


def test_a_presets_grace_period_is_added_to_the_stored_ttl(clock):
    assert run_failing_job(clock, preset="fail-fast")[0] == 67_000_000
