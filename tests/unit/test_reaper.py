"""Failures in or around the reaper thread neither stop it silently nor leave waiters blocked."""

from __future__ import annotations

import logging
import threading

import pytest

from telha_queue.errors import StorageError
from telha_queue.job import ReapReport
from telha_queue.reaper import BUSY_JOBS, Reaper
from telha_queue.testing import memory_queue

pytestmark = pytest.mark.quick

TIMEOUT_SECS = 20


class EmptyQueue:
    """A queue in which nothing expires."""

    def reap_expired(self, now_us=None):
        return ReapReport(0, 0)


@pytest.fixture
def start():
    """start(queue, on_pass): start a reaper and stop it at teardown."""
    reapers = []

    def build(queue, on_pass=None):
        reapers.append(Reaper(queue, 3600, on_pass))
        reapers[-1].start()
        return reapers[-1]

    yield build
    for reaper in reapers:
        reaper.stop()


def fail_to_start(self):
    raise RuntimeError("can't start new thread")


def test_start_reaper_can_be_retried_after_failure(monkeypatch):
    with memory_queue() as queue:
        with monkeypatch.context() as patched:
            patched.setattr(threading.Thread, "start", fail_to_start)
            with pytest.raises(RuntimeError):
                queue.start_reaper()
        assert queue._reaper is None
        assert queue.start_reaper().wait_pass(beyond=0, timeout_secs=TIMEOUT_SECS)


def test_wait_pass_returns_if_reaper_is_not_running(monkeypatch):
    monkeypatch.setattr(threading.Thread, "start", fail_to_start)
    reaper = Reaper(EmptyQueue(), 3600)
    assert not reaper.wait_pass(beyond=0)
    with pytest.raises(RuntimeError):
        reaper.start()
    assert not reaper.wait_pass(beyond=0)
    reaper.stop()


def test_reaper_logs_callback_error_and_continues(start, caplog):
    def on_pass(outcome):
        raise ValueError("callback bug")

    with caplog.at_level(logging.ERROR, "telha_queue.reaper"):
        reaper = start(EmptyQueue(), on_pass)
        assert reaper.wait_pass(beyond=0, timeout_secs=TIMEOUT_SECS)
        assert reaper.wait_pass(reaper.run_now(), timeout_secs=TIMEOUT_SECS)
    assert "on_pass failed; the reaper continues" in caplog.messages
    assert "callback bug" in caplog.text


@pytest.mark.filterwarnings("ignore::pytest.PytestUnhandledThreadExceptionWarning")
def test_wait_pass_returns_when_thread_exits(start):
    may_exit = threading.Event()

    def on_pass(outcome):
        may_exit.wait(TIMEOUT_SECS)
        raise SystemExit

    reaper = start(EmptyQueue(), on_pass)
    may_exit.set()
    assert not reaper.wait_pass(beyond=0)
    assert not reaper.wait_pass(reaper.run_now())


def test_failed_pass_is_reported_and_counted(start):
    class FullDiskQueue:
        def reap_expired(self, now_us=None):
            raise StorageError("full")

    outcomes = []
    reaper = start(FullDiskQueue(), outcomes.append)
    assert reaper.wait_pass(beyond=0, timeout_secs=TIMEOUT_SECS)
    assert (reaper.passes, str(outcomes[0])) == (1, "full")


class BackloggedQueue:
    """A queue with more jobs to archive than one pass can handle."""

    remaining = 3 * BUSY_JOBS

    def reap_expired(self, now_us=None):
        done = min(self.remaining, BUSY_JOBS)
        self.remaining -= done
        return ReapReport(0, 0, archived=done)


def test_archive_backlog_triggers_early_pass(start):
    queue = BackloggedQueue()
    assert start(queue).wait_pass(beyond=3, timeout_secs=TIMEOUT_SECS)
    assert queue.remaining == 0


def test_pause_depends_on_backlog_and_on_jobs_changed_in_whole_scan():
    reaper = Reaper(EmptyQueue(), 30, is_behind=iter([True, True, False, False]).__next__)
    outcomes = [*(ReapReport(0, 0, purged=jobs) for jobs in (BUSY_JOBS, 0, 0, BUSY_JOBS - 1)), StorageError("full")]
    assert [reaper._pause_secs_after(outcome) for outcome in outcomes] == [0.001, 0.001, 1, 30, 30]


@pytest.mark.parametrize(
    ("idle_secs", "purged", "pause_secs"), [(10, 0, 12), (29, 0, 30), (0, 0, 30), (10, 1, 30), (10, BUSY_JOBS, 1)]
)
def test_pass_follows_first_due_time_after_scan_that_changed_nothing(idle_secs, purged, pause_secs):
    reaper = Reaper(EmptyQueue(), 30, is_behind=lambda: False, idle_secs=lambda: idle_secs)
    assert reaper._pause_secs_after(ReapReport(0, 0, purged=purged)) == pause_secs
