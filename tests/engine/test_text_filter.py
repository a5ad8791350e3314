"""`JobFilter.text` in searches and bulk actions."""

from __future__ import annotations

import json

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import InvalidArgument
from telha_queue.search import JobFilter
from tests.celery_jobs import CALL, SECRET, TASK_ID, enqueue_task

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def found(queue, text):
    return [job.job_id for job in queue.search(JobFilter(text=text)).jobs]


def test_finds_each_part_in_any_case(queue):
    arguments = json.dumps({"to": "Jürgen Straße", "padding": "x" * 300, "city": "İzmir", "copies": 2}).encode()
    job = queue.enqueue(Scope.named("Globex"), "Mail:Send", arguments, group="ΟΔΟΣ")
    queue.fail(queue.lease_next(job.scope, worker_id="Host-B:7"), "Mailbox  is\tfull", retryable=False)
    queue.enqueue(ACME, "index", b'{"to": "ann"}')
    texts = "JÜRGEN STRASSE", 'to="j', "izmir", "copies=2", "l:send", "globex", "οδος", "host-b", "Not Retryable"
    for text in (*texts, "mailbox is\tFULL", r"is\tfull", str(job.job_id)[-14:].upper()):
        assert found(queue, text) == [job.job_id], text
    assert found(queue, "globex mail") == found(queue, "Jurgen") == []


def test_bulk_action_changes_only_the_matches(queue):
    kept, _ = (queue.enqueue(ACME, "mail", payload) for payload in (b"to Bob", b"to Ann"))
    assert queue.bulk("cancel", JobFilter(text="TO ANN"), actor="ops").done == 1
    assert [job.job_id for job in queue.list(state=JobState.PENDING)] == [kept.job_id]


def test_does_not_search_what_a_row_withholds(queue):
    tasks = [enqueue_task(queue, body=SECRET * copies).job_id for copies in (1, 1000, 10_000)]
    queue.enqueue(ACME, "without-header", queue.find(tasks[0]).payload)
    inline = queue.enqueue(ACME, "text", b"needle".rjust(4096, b"."))
    queue.enqueue(ACME, "large-binary", b"\xffneedle".rjust(4097, b"."))
    queue.enqueue(ACME, "binary", b"\xffneedle")
    assert found(queue, "needle") == [inline.job_id]
    assert found(queue, SECRET) == []
    assert found(queue, CALL)[1:] == found(queue, TASK_ID)[1:] == tasks[::-1]


def test_finds_arguments_of_any_size(queue):
    payloads = [json.dumps({"text": "word " * 1000, "name": name}).encode() for name in ("Jürgen", "Ann")]
    wanted, other = (queue.enqueue(ACME, "index", payload).job_id for payload in payloads)
    assert found(queue, 'name="JÜRGEN"') == [wanted]
    assert queue.bulk("cancel", JobFilter(text="jürgen"), actor="ops").done == 1
    assert [job.job_id for job in queue.list(state=JobState.PENDING)] == [other]


@pytest.mark.parametrize("text", ["", "  ", "\u0307", "\ud800", 7])
def test_text_that_would_match_everything_or_nothing_is_rejected(queue, text):
    with pytest.raises(InvalidArgument, match="text"):
        queue.bulk("cancel", JobFilter(text=text), actor="ops")


def test_typed_accents_find_combining_ones(queue):
    """File names from macOS have combining accents, which a row displays like the typed ones."""
    job = queue.enqueue(ACME, "import", "Sa\u0303o Paulo, z\u0307aba.pdf".encode())
    for text in ("S\u00c3O", "sa\u0303o", "\u017caba"):
        assert found(queue, text) == [job.job_id], text
