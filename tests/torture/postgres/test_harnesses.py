"""Short runs of the PostgreSQL harnesses."""

from __future__ import annotations

import pytest

from telha_queue import Scope, connect
from tests.postgres.programs import bin_directory, find_program
from tests.postgres.proxy import Cut
from tests.torture import runner
from tests.torture.harness import Request
from tests.torture.postgres import clock_skew, cuts, promotion
from tests.torture.postgres.scenarios import CONTENDED
from tests.torture.postgres.workload import Workload


@pytest.fixture(autouse=True)
def require_postgres():
    bin_directory()


def test_calls_apply_once_across_cut_connections():
    assert runner.check(cuts.DIRECT).counters == {cut.value: 12 for cut in Cut}


def test_calls_apply_once_through_pgbouncer():
    find_program("pgbouncer")
    runner.check(cuts.POOLED)


def test_acknowledged_calls_survive_failover():
    assert runner.check(promotion.HARNESS).counters["unreplicated commits"] > 0


def test_workers_ignore_their_wall_clocks():
    runner.check(clock_skew.HARNESS)


def test_workload_detects_missing_and_extra_jobs(postgres_url, tmp_path):
    workload = Workload(postgres_url, Request("ci", 0, 1, tmp_path))
    with connect(postgres_url) as queue:
        queue.purge(CONTENDED, [queue.complete(queue.lease_next(CONTENDED, worker_id="w")).job_id])
        queue.enqueue(Scope.SYSTEM, "extra")
    failures = "\n".join(workload.verify(0, {}).failures)
    assert "lost: ('spare'" in failures
    assert "phantom: ('extra'" in failures
