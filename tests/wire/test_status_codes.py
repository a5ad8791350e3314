"""Errors cross the wire as what they are, with all that they know, and each under the status that the page names."""

from __future__ import annotations

import inspect
from uuid import UUID

import pytest

from telha_queue import errors
from telha_queue.errors import JobError
from telha_queue.wire.status_codes import code_of, details_of, error_of, problem_of
from tests.checks.pages import page, quoted, table

JOB = UUID(int=7)
EXAMPLES = [
    errors.LeaseConflict(JOB, held=3, presented=2, state=1),
    errors.JobNotFound(JOB),
    errors.InvalidTransition(JOB, verb="retry", state=0),
    errors.IdempotencyConflict(JOB),
    errors.UniqueConflict(JOB, state=0),
    errors.NotEnded(JOB, state=0, waited_secs=1.5),
    errors.PayloadTooLarge("payload", size_bytes=2, limit_bytes=1),
    errors.ChangesLost(5, oldest=2**40),
    errors.ChangesNotKept(),
    errors.StorageError("the disk fails", outcome="unknown"),
    errors.StorageFull("no room"),
    errors.InvalidType("not that"),
    errors.TooBusy("later"),
]


@pytest.mark.parametrize("error", EXAMPLES, ids=lambda error: type(error).__name__)
def test_an_error_is_the_same_on_the_other_side(error):
    told = error_of(problem_of(error))
    assert (type(told), str(told), vars(told)) == (type(error), str(error), vars(error))


def test_a_text_that_is_in_no_encoding_can_be_told():
    error = errors.StorageError("no room in /srv/caf\udce9")
    assert str(error_of(problem_of(error))) == "no room in /srv/caf\\udce9"
    assert details_of(error)


def test_an_error_of_a_later_release_is_a_job_error():
    problem = problem_of(errors.TooBusy("later"))
    for name in ("Unheard", "UUID", "Exception", "__name__"):
        problem.error = name
        assert type(error_of(problem)) is JobError


def test_the_page_says_which_status_each_error_has():
    rows = {
        name: quoted(row["status"])
        for row in table(page("docs/guides/server.md"), "status")
        for name in quoted(row["error"])
    }
    for name, kind in inspect.getmembers(errors, inspect.isclass):
        error = kind.__new__(kind, "text")
        if name in rows and name != "StorageError":
            assert code_of(error).name in rows[name]
    assert code_of(errors.StorageError("", outcome="unknown")).name == "UNKNOWN"
    assert code_of(errors.StorageError("")).name == "UNAVAILABLE"
