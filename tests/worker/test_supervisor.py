"""Restart delays and the combined status. tests/cli/test_worker_processes.py runs real processes."""

from itertools import accumulate

import pytest

from telha_queue import Scope
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker, task
from telha_queue.worker.metrics import exposition
from telha_queue.worker.monitoring.group_status import SILENCE_SECS, GroupStatus
from telha_queue.worker.processes.supervisor import restart_delay_secs

pytestmark = pytest.mark.quick


def status_after(kind: str, jobs: int) -> dict:
    with memory_queue() as queue, Worker(queue, tasks=[task(kind)(lambda job: None)], concurrency=2) as worker:
        for _ in range(jobs):
            queue.enqueue(Scope.SYSTEM, kind)
        assert worker.wait_idle()
        return worker.status()


def test_restart_delay_doubles_until_a_process_is_stable():
    delays = accumulate([1] * 11 + [10, 0], restart_delay_secs, initial=0)
    assert list(delays)[1:] == [0.1, 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6, 30, 30, 0.1, 0.2]


def test_full_limits_are_added_up():
    group, status = GroupStatus(), status_after("a", 0)
    group.update(1, 101, status | {"full_limits": {"processes": 2}})
    group.update(2, 102, status | {"full_limits": {"processes": 2, "in lane mail": 1}})
    group.update(3, 103, status | {"full_limits": {}})
    assert group.full_limits() == {"processes": 4, "in lane mail": 1}


def test_counters_include_exited_processes_and_gauges_do_not():
    group, single = GroupStatus(), status_after("a", 3)
    group.update(1, 101, single)
    group.update(2, 102, status_after("a", 4))
    before = group.status()
    group.retire(1)
    assert group.status()["kinds"] == before["kinds"]
    group.update(1, 103, status_after("b", 1))
    assert before.keys() == single.keys() | {"processes", "restarts", "recycles"}
    assert set(exposition(group).decode().splitlines()) >= {
        'telha_worker_jobs_total{ending="completed",kind="a"} 7.0',
        'telha_worker_jobs_total{ending="completed",kind="b"} 1.0',
        'telha_worker_run_seconds_count{kind="a"} 7.0',
        'telha_worker_permits{lane="general"} 4.0',
        "telha_worker_processes_ready 2.0",
    }


def test_group_is_ready_and_healthy_while_any_process_reports():
    now, status = 0.0, status_after("a", 0)
    group = GroupStatus(lambda: now)
    assert (group.is_healthy, group.is_ready) == (True, False)
    group.update(1, 101, status)
    now += SILENCE_SECS
    assert (group.is_healthy, group.is_ready) == (False, False)
    group.update(2, 102, status)
    assert (group.is_healthy, group.is_ready, group.ready_processes) == (True, True, 1)
    group.is_stopping = True
    assert (group.is_healthy, group.is_ready) == (True, False)
