"""Finding the leases of a dead worker downloads no other worker's jobs."""

from unittest.mock import Mock

import pytest

from telha_queue import Queue
from telha_queue.config import MAX_INLINE_BYTES, MAX_KIND_BYTES
from telha_queue.engines.postgres import lease_checks
from telha_queue.engines.postgres.reads import Reads
from telha_queue.worker.leasing.lock_file import Search
from telha_queue.worker.leasing.reclaimer import Reclaimer
from tests.server.conftest import ACME, GLOBEX
from tests.server.test_repeats import served as served

KIND = "k" * MAX_KIND_BYTES


def lease(queue, worker_id, scope=ACME, *, has_checkpoint=False):
    """A checkpoint moves the holder from PostgreSQL's stamp into the record, behind the longest inline payload."""
    queue.enqueue(scope, KIND, b"dead" * (MAX_INLINE_BYTES // 4))
    job = queue.lease_next(scope, worker_id=worker_id)
    return queue.checkpoint(job, b"dead" * 10_000) if has_checkpoint else job


def found(client, scope):
    reclaimer = Reclaimer(client, True, None)
    leases = reclaimer._find(Search(scope), "dead", reclaimer._list_leases)
    return sorted((each.job_id, each.scope, each.worker_id, each.lease_generation) for each in leases)


def as_found(*jobs):
    return sorted((job.job_id, job.scope, "dead", job.lease_generation) for job in jobs)


@pytest.mark.parametrize("served", ["rocks-grpc", "rocks-local", "rocks-owner", "postgres-grpc"], indirect=True)
def test_only_the_jobs_of_the_holder_are_read(served, monkeypatch):
    queue, client = served
    own, foreign = [], lease(queue, "dead", GLOBEX)
    for has_checkpoint in False, True:
        own += [lease(queue, name, has_checkpoint=has_checkpoint) for name in ("dead", "token/dead")]
        lease(queue, "deadly", has_checkpoint=has_checkpoint)
        queue.release(lease(queue, "dead"))
        taken_over = queue.lease_next(ACME, worker_id="other")  # its trail still names the dead worker
        if has_checkpoint:
            queue.extend(taken_over)
    read_row = Mock(wraps=lease_checks.read_row)
    monkeypatch.setattr(lease_checks, "read_row", read_row)
    monkeypatch.setattr("telha_queue.engines.interface._HELD_PAGE_JOBS", 2)
    monkeypatch.delattr(Queue, "list")
    monkeypatch.delattr(Reads, "list")
    assert found(client, ACME) == as_found(*own)
    assert {call.args[0][0] for call in read_row.call_args_list} <= {job.job_id.bytes for job in own}
    assert found(client, None) == as_found(*own, foreign)
