"""In listings and actions, a kind is exact unless it ends in a colon or a dot."""

from __future__ import annotations

import pytest

from telha_queue import Exact, JobSpec, JobState, Scope
from telha_queue.config import MAX_KINDS
from telha_queue.search import JobFilter

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
KINDS = ["export", "export_invoices", "export:", "export:csv", "export.pdf"]


@pytest.mark.parametrize(
    ("kinds", "expected"),
    [
        ("export", ["export"]),
        ("exp", []),
        ("export:", ["export:", "export:csv"]),
        (Exact("export:"), ["export:"]),
        (["export.", "export"], ["export", "export.pdf"]),
        (["export", "export:csv", *map(str, range(MAX_KINDS))], ["export", "export:csv"]),
    ],
    ids=["whole", "part", "colon", "exact", "dot", "long"],
)
def test_list_search_and_bulk_agree(queue, kinds, expected):
    queue.enqueue_many(ACME, [*map(JobSpec, KINDS)])
    assert [job.kind for job in queue.list(kinds=kinds)] == expected
    assert [job.kind for job in queue.list(kinds=kinds, ready=True)] == expected
    assert [job.kind for job in queue.list(kinds=kinds, newest=True)] == expected[::-1]
    assert [job.kind for job in queue.search(JobFilter(kinds=kinds)).jobs] == expected[::-1]
    queue.bulk("cancel", JobFilter(kinds=kinds), actor="ops")
    assert [job.kind for job in queue.list(state=JobState.DEAD)] == expected


def test_pages_are_full_among_longer_kinds(queue):
    queue.enqueue_many(ACME, [*map(JobSpec, KINDS)] * 3)
    first = queue.list(kinds="export", limit=2)
    assert [job.kind for job in first + queue.list(kinds="export", limit=2, after=first[-1])] == ["export"] * 3


def test_leases_and_counts_keep_prefixes(queue):
    queue.enqueue_many(ACME, [*map(JobSpec, KINDS)])
    assert queue.counts(ACME, "export")[JobState.PENDING] == len(KINDS)
    assert [job.kind for job in queue.lease_many(ACME, 10, "export", worker_id="w")] == KINDS
