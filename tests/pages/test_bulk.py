"""Bulk actions on a filter, and their previews."""

from __future__ import annotations

import pytest

from telha_queue import JobSpec, JobState, Queue, Scope, Unique
from telha_queue.job import shown_error
from telha_queue.server.pages import bulk
from tests.pages.client import DashboardClient
from tests.pages.conftest import ACME


def test_list_offers_the_actions_of_its_state(client: DashboardClient, queue: Queue, make_dead_jobs) -> None:
    queue.archive(ACME, [make_dead_jobs(2)[0].job_id])
    queue.enqueue(ACME, "mail")
    offers = {
        "": "Retry Cancel Archive",
        "pending": "Cancel",
        "dead": "Retry Archive",
        "archived": "Retry",
        "ready": "",
    }
    for state, expected in offers.items():
        page = f"/jobs?state={state}"
        assert [name for name in ("Retry", "Cancel", "Archive") if client.link(page, f"{name} matching…")] == (
            expected.split()
        )


def test_cancel_ignores_jobs_enqueued_after_the_preview(client: DashboardClient, queue: Queue) -> None:
    jobs = queue.enqueue_many(ACME, [JobSpec("mail"), JobSpec("mail"), JobSpec("mailer")])
    page = "/jobs?state=pending&kind=mail&exact=1"
    label, target = client.preview(client.link(page, "Cancel matching…"))
    assert (label, queue.counts()[JobState.PENDING]) == ("Cancel 2 jobs", 3)
    newer = queue.enqueue(ACME, "mail", priority=0)
    assert client.confirm(target, reason="duplicates") == f"{page}&cancelled=2"
    assert "2 jobs cancelled" in client.text_of(f"{page}&cancelled=2")
    assert queue.list(state=JobState.PENDING) == [newer, jobs[2]]
    assert shown_error(queue.find(jobs[0].job_id)) == "by dashboard: duplicates"


def test_cancel_ignores_older_jobs_that_became_pending(
    client: DashboardClient, queue: Queue, clock, make_dead_job
) -> None:
    retried, _ = make_dead_job(), queue.enqueue(ACME, "mail")
    running, shown = queue.lease_next(ACME, worker_id="w"), queue.enqueue(ACME, "mail")
    _, target = client.preview("/bulk/cancel?state=pending")
    clock.advance(secs=1)
    queue.retry(ACME, retried.job_id)
    queue.fail(running, "transient")
    assert client.confirm(target) == "/jobs?cancelled=1"
    assert [job.job_id for job in queue.list(state=JobState.DEAD)] == [shown.job_id]


def test_repeated_confirmation_changes_only_its_batch(
    client: DashboardClient, queue: Queue, run_concurrently, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(bulk, "MAX_JOBS", 2)
    jobs = queue.enqueue_many(ACME, [JobSpec("mail")] * 7)
    _, target = client.preview("/bulk/cancel")
    run_concurrently(*[lambda: client.confirm(target)] * 3)
    page = client.confirm(target)
    assert queue.list(state=JobState.PENDING) == jobs[2:]
    assert "0 jobs cancelled. 2 jobs had already changed" in client.text_of(page)
    assert client.job_ids(page) == [str(job.job_id) for job in jobs[2:4]]


def test_repeated_retry_of_a_cause_spares_jobs_that_died_with_it(
    client: DashboardClient, queue: Queue, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("telha_queue.server.pages.dead.PAGE_JOBS", 3)
    queue.enqueue_many(ACME, [JobSpec("mail")] * 7)
    queue.fail_many([(job, "no") for job in queue.lease_many(ACME, 7, worker_id="w")], retryable=False)
    _, target = client.preview(client.link("/dead", "Retry 3 jobs…"))
    assert [client.confirm(target) for _ in range(2)] == ["/dead?retried=3", "/dead?retried=0&refused=3"]


def test_outer_spaces_in_links_select_other_jobs(client: DashboardClient, queue: Queue) -> None:
    other = queue.enqueue(ACME, "mail", group="eu", idempotency_key="k", headers={"a": "b"})
    for query, scope, spec in (
        ("scope=acme+", Scope.named("acme "), JobSpec("mail")),
        ("group=+", ACME, JobSpec("mail", group=" ")),
        ("kind=+&exact=1", ACME, JobSpec(" ")),
        ("kind=+mail", ACME, JobSpec(" mail")),
        ("key=+k", ACME, JobSpec("mail", idempotency_key=" k")),
        ("header=a%3Db+", ACME, JobSpec("mail", headers={"a": "b "})),
    ):
        queue.enqueue_many(scope, [spec])
        _, target = client.preview(client.link(f"/jobs?{query}", "Cancel matching…"))
        assert client.confirm(target) == f"/jobs?{query}&cancelled=1"
        assert queue.list(state=JobState.PENDING) == [other], query


@pytest.mark.quick
@pytest.mark.parametrize("action", ["retry", "archive"])
def test_preview_pins_a_relative_time_range(
    client: DashboardClient, queue: Queue, clock, make_dead_jobs, action: str
) -> None:
    others = make_dead_jobs(1)
    clock.advance(secs=600)
    make_dead_jobs(2)
    slow = queue.enqueue(ACME, "slow")
    _, target = client.preview(f"/bulk/{action}?state=dead&since=5m")
    clock.advance(secs=3600)
    others.append(queue.cancel(ACME, slow.job_id))
    assert client.confirm(target).endswith("=2")
    assert queue.list(state=JobState.DEAD) == others


def test_large_action_continues_in_batches_past_skipped_jobs(
    client: DashboardClient, queue: Queue, make_dead_jobs, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(bulk, "MAX_JOBS", 2)
    for key in "ab":  # These cannot be retried, because another job holds their unique key.
        queue.cancel(ACME, queue.enqueue(ACME, "sync", unique=Unique(key)).job_id)
        queue.enqueue(ACME, "sync", unique=Unique(key))
    make_dead_jobs(3)
    page, labels = "/bulk/retry", []
    for notice in (
        "0 jobs requeued. 2 jobs had already changed or could not be retried",
        "2 jobs requeued.",
        "1 job requeued.",
    ):
        label, target = client.preview(page)
        page = client.confirm(target)
        labels.append(label)
        assert notice in client.text_of(page)
    assert (labels, page) == (["Retry 2 jobs", "Retry 2 jobs", "Retry 1 job"], "/dead?retried=1")


def test_dead_retry_takes_an_exact_kind_and_an_error(client: DashboardClient, queue: Queue, make_dead_jobs) -> None:
    make_dead_jobs(3)
    others = make_dead_jobs(1, "mailer") + make_dead_jobs(1, error="timeout")
    label, target = client.preview("/dead/retry?error=is+full&kind=mail")
    assert (label, client.confirm(target)) == ("Retry 3 jobs", "/dead?retried=3")
    assert queue.list(state=JobState.DEAD) == others


def test_invalid_action_changes_nothing(client: DashboardClient, queue: Queue, make_dead_job) -> None:
    jobs = [make_dead_job(), queue.enqueue(ACME, "mail")]
    queries = "state=pending", "knd=index", "count=x", "since=soon", "after=x", "resume=x", "preview=x"
    for target in ("purge", "cancel?state=ready", *(f"retry?{query}" for query in queries)):
        assert client.get(f"/bulk/{target}").status_code == 422, target
        assert client.submit_form("/pauses", f"/bulk/{target}").status_code == 422, target
    for target in ("/bulk/retry", f"/bulk/retry/selected?job={jobs[0].job_id}"):
        assert "needs a preview" in client.submit_form("/pauses", target).text
    assert queue.list() == jobs[::-1]


def test_action_returns_only_to_this_site(client: DashboardClient, queue: Queue) -> None:
    for url in ("//other.example", "https://other.example", "/\\other.example"):
        assert client.confirm(f"/bulk/retry?preview={queue.now_us()}~~~0", next=url) == "/dead?retried=0"
