"""A bulk action says why it may have skipped jobs that did not change."""

from __future__ import annotations

import pytest

from telha_queue import Scope, Unique

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def test_purge_names_waiting_dependents(telha, open_queue, make_dead_job) -> None:
    with open_queue() as queue:
        queue.enqueue(ACME, "index", depends_on=[make_dead_job(queue)])
    expected = "0 purged, 1 skipped because they changed concurrently or other jobs wait for them\n"
    assert telha("jobs", "purge", "--all", "--yes").stdout == expected


def test_retry_names_unique_keys(telha, open_queue) -> None:
    with open_queue() as queue:
        queue.cancel(ACME, queue.enqueue(ACME, "index", unique=Unique("site")).job_id)
        queue.enqueue(ACME, "index", unique=Unique("site"))
    expected = "0 retried, 1 skipped because they changed concurrently or other jobs hold their unique keys\n"
    assert telha("jobs", "retry", "--all").stdout == expected
