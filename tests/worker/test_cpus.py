"""Defaults follow the CPU affinity and the quotas of control groups."""

import os

import pytest
from worker_tasks import report_pid

from telha_queue.testing import memory_queue
from telha_queue.worker import Worker
from telha_queue.worker.execution.event_loop import LoopExecutor
from telha_queue.worker.processes import cpus

pytestmark = pytest.mark.quick

V1, V2 = "cgroup cgroup rw,cpu,cpuacct", "cgroup2 cgroup2 rw"


@pytest.fixture
def confine(tmp_path, monkeypatch):
    """confine(...) describes the control groups of a process whose affinity has 8 of 64 CPUs."""
    monkeypatch.setattr(cpus, "_PROC", tmp_path)
    monkeypatch.setattr(os, "sched_getaffinity", lambda pid: set(range(8)), raising=False)
    monkeypatch.setattr(os, "cpu_count", lambda: 64)

    def confine(mount_type, root, group, quotas):
        (tmp_path / "cgroup").write_text(f"3:cpuset:/other\n{'2:cpu,cpuacct' if mount_type == V1 else '0:'}:{group}\n")
        (tmp_path / "mountinfo").write_text(
            f"1 0 0:1 / / rw - ext4 /dev/vda rw\n2 1 0:2 {root} {tmp_path}/fs rw shared:4 - {mount_type}\n"
        )
        for path, quota in quotas.items():
            (folder := tmp_path / "fs" / path).mkdir(parents=True, exist_ok=True)
            if mount_type == V1:
                (folder / "cpu.cfs_quota_us").write_text(f"{quota or -1}\n")
                (folder / "cpu.cfs_period_us").write_text("100\n")
            else:
                (folder / "cpu.max").write_text(f"{quota or 'max'} 100\n")

    return confine


@pytest.mark.parametrize("mount_type", [V1, V2], ids=["v1", "v2"])
@pytest.mark.parametrize(
    ("root", "group", "quotas", "count"),
    [
        ("/", "/", {"": None}, 8),
        ("/", "/", {"": 10}, 1),
        ("/", "/", {"": 250}, 3),
        ("/", "/", {"": 1600}, 8),
        ("/", "/pod/app", {"pod": 200, "pod/app": None, "other": 100}, 2),
        ("/", "/pod/app", {"pod": 400, "pod/app": 300}, 3),
        ("/docker/id", "/docker/id", {"": 200}, 2),
        (r"/a\134x2db", r"/a\x2db/app", {"app": 200}, 2),
        ("/docker/id", "/elsewhere", {"": 200}, 8),
    ],
)
def test_lowest_limit_applies(confine, mount_type, root, group, quotas, count):
    confine(mount_type, root, group, quotas)
    assert cpus.usable_cpus() == count


def test_affinity_applies_without_proc(confine):
    assert cpus.usable_cpus() == 8


def test_pools_are_sized_by_the_usable_cpus(confine):
    confine(V2, "/", "/", {"": 300})
    with memory_queue() as queue:
        worker = Worker(queue, tasks=[report_pid])
        worker.stop()
    assert (worker._worker_settings.max_task_processes, LoopExecutor(1).max_threads) == (3, 8)
