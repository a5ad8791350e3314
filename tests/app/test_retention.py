"""Retention as an application sees it: timed unique keys, joins and periodic tasks."""

from __future__ import annotations

from datetime import timedelta

import pytest

from telha_queue import App, JobState, Unique
from telha_queue.worker import periodic

pytestmark = pytest.mark.quick


def test_daily_reminder_is_sent_once_a_day(tmp_path):
    app, sent = App(tmp_path / "jobs"), []

    @app.task
    def remind(user: int) -> None:
        sent.append(user)

    daily = remind.options(unique=Unique("remind 7", until=timedelta(hours=23)))
    with app.testing() as queue:
        queue.configure(purge_completed_after_secs=60)
        for _ in range(25):
            daily.enqueue(7)
            queue.advance(secs=3600)
            queue.reap_expired()
    assert sent == [7, 7]


def test_join_reads_the_result_of_a_dependency_that_is_older_than_the_purge_age(tmp_path):
    app = App(tmp_path / "jobs")

    @app.task
    def count(pages: int) -> int:
        return pages

    @app.task(max_attempts=1)
    def total(job_ids: list[str]) -> int:
        return sum(count.handle(job_id).result(0) for job_id in job_ids)

    with app.testing() as queue:
        queue.configure(purge_completed_after_secs=60)
        parts = [count.enqueue(1), count.options(delay_secs=100).enqueue(2)]
        join = total.options(depends_on=parts).enqueue([str(part.job_id) for part in parts])
        queue.advance(secs=99)
        assert queue.reap_expired().purged == 0
        queue.advance(secs=1)
        assert join.result(0) == 3
        queue.reap_expired()
        assert queue.counts()[JobState.COMPLETED] == 2  # the slow part and the join


def test_ticks_are_purged_although_their_keys_last_ten_years(tmp_path):
    app, ticks = App(tmp_path / "jobs"), []

    @periodic(every_secs=60)
    @app.task
    def report() -> None:
        ticks.append(None)

    with app.testing() as queue:
        queue.configure(purge_after_secs=30)
        for _ in range(5):
            queue.advance(secs=60)
        queue.reap_expired()
        assert len(ticks) >= 4
        assert queue.counts()[JobState.COMPLETED] <= 1
