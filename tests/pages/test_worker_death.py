"""Text for people says that a job's worker died. Values for programs keep the stored error."""

from contextlib import closing

import pytest

from telha_queue import App, Scope
from telha_queue.errors import JobFailed
from telha_queue.job import explained_error, has_error
from telha_queue.render.describe import error_line

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
NOTE = "the worker died (signal SIGSEGV)"
STORED = "lease of w expired"


def reclaim(queue, note, scope=ACME):
    lease = queue.lease_next(scope, worker_id="w")
    queue.stats(lease, note)
    return queue.reclaim(lease)


def test_job_failed_names_the_signal(tmp_path):
    with closing(App(tmp_path / "jobs")) as app:
        handle = app.enqueue("convert", max_attempts=1)
        reclaim(app.queue, NOTE, app.scope)
        with pytest.raises(JobFailed) as raised:
            handle.result(5)
    assert str(raised.value).endswith(f"{STORED} because {NOTE}")
    assert raised.value.error == STORED


def test_lists_and_pages_name_the_signal(client, queue):
    queue.enqueue(ACME, "convert", max_attempts=1)
    job = reclaim(queue, NOTE)
    assert error_line(job) == f"{NOTE}, so the {STORED}"
    assert has_error(job, "SIGSEGV")
    assert has_error(job, STORED)
    for page in ("/dead", f"/jobs/{job.job_id}"):
        assert error_line(job) in client.text_of(page)


def test_note_explains_only_its_own_attempt(queue, clock):
    queue.enqueue(ACME, "convert")
    assert NOTE in explained_error(reclaim(queue, NOTE))
    clock.advance(secs=3600)
    assert explained_error(reclaim(queue, "3 pages read")) == STORED
