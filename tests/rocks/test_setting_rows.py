"""Stored settings in a directory: their rows, damage, snapshots and changes under load."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import JobSpec, Queue, Scope
from telha_queue.reports import Setting
from tests.conftest import FAST_CONFIG

ACME = Scope.named("acme")


@pytest.mark.quick
def test_an_overridden_value_is_logged_once(path, caplog, monkeypatch):
    with Queue.open(path, FAST_CONFIG) as queue:
        queue.configure(max_attempts=9, max_crashes=2)
    assert caplog.messages == []
    monkeypatch.setenv("TELHA_JOBS_MAX_ATTEMPTS", "5")
    with Queue.open(path) as queue:
        assert queue.config.max_attempts == 9
        queue.configure(max_crashes=3)
        queue.configure(max_attempts=None)
        assert queue.settings()["max_attempts"] == Setting(5, "environment")
    assert caplog.messages == ["using the stored max_attempts=9 instead of this process's 5"]


def test_only_configure_writes_rows_and_damage_stops_purging(path, ldb, clock, caplog):
    config = FAST_CONFIG.replace(purge_after_secs=1)
    with Queue.open(path, config, clock) as queue:
        queue.configure(fairness="fair", lease_ttl_secs=60.0)
        queue.enqueue(ACME, "mail")
        queue.complete(queue.lease_next(ACME, worker_id="w"))
    assert {key: value for key, value in ldb.rows("default").items() if key.startswith((b"setting:", b"format"))} == {
        b"format": b"1",
        b"setting:fairness": b'"fair"',
        b"setting:lease_ttl_secs": b"60",
    }
    ldb.put("default", b"setting:purge_after_secs", b"25\xff2000")
    ldb.put("default", b"setting:of_a_newer_release", b"\xff")
    clock.advance(secs=10)
    with Queue.open(path, config, clock) as queue:
        assert "purge_after_secs is damaged" in caplog.text
        assert queue.fsck(repair=True).found == {"setting_wrong": 1}
        assert (queue.reap_expired().purged, queue.config.fairness) == (0, "fair")
        queue.configure(purge_after_secs=None)
        assert (queue.fsck().is_clean, queue.reap_expired().purged) == (True, 1)


def test_a_snapshot_keeps_the_settings(path, tmp_path, clock, open_restored):
    with Queue.open(path, FAST_CONFIG, clock) as queue:
        queue.configure(max_attempts=9)
        queue.reopen()
        queue.snapshot(tmp_path / "snapshot")
    assert open_restored().config.max_attempts == 9


def test_each_job_is_leased_once_while_the_settings_change(path):
    def drain():
        leased = []
        while job := queue.lease_next_any(worker_id="w"):
            leased.append(queue.complete(job).job_id)
        return leased

    with Queue.open(path, FAST_CONFIG) as queue, ThreadPoolExecutor() as pool:
        ids = [job.job_id for name in "abc" for job in queue.enqueue_many(Scope.named(name), [JobSpec("k")] * 1000)]
        drains, flips = [pool.submit(drain) for _ in range(3)], 0
        while not all(each.done() for each in drains):
            flips += 1
            queue.configure(fairness="fair" if flips % 2 else None, purge_after_secs=1000 + flips)
            queue.reap_expired()
        assert sorted(job_id for each in drains for job_id in each.result()) == ids
