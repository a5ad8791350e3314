"""Errors keep their type, message and attributes on the wire, and use the documented gRPC status codes."""

from __future__ import annotations

import inspect
from uuid import UUID

import pytest

from telha_queue import errors
from telha_queue.errors import JobError
from telha_queue.wire.status_codes import code_of, details_of, error_of, problem_of
from tests.checks.pages import page, quoted, table

pytestmark = pytest.mark.quick

JOB_ID = UUID(int=7)
EXAMPLES = [
    errors.LeaseConflict(JOB_ID, held=3, presented=2, state=1),
    errors.JobNotFound(JOB_ID),
    errors.InvalidTransition(JOB_ID, verb="retry", state=0),
    errors.IdempotencyConflict(JOB_ID),
    errors.UniqueConflict(JOB_ID, state=0),
    errors.NotEnded(JOB_ID, state=0, waited_secs=1.5),
    errors.PayloadTooLarge("payload", size_bytes=2, limit_bytes=1),
    errors.ChangesLost(5, oldest=2**40),
    errors.ChangesNotKept(),
    errors.StorageError("I/O error", outcome="unknown"),
    errors.StorageFull("disk full"),
    errors.InvalidType("wrong type"),
    errors.TooBusy("later"),
    errors.JobLocked(),
]


@pytest.mark.parametrize("error", EXAMPLES, ids=lambda error: type(error).__name__)
def test_error_round_trip(error):
    decoded = error_of(problem_of(error))
    assert (type(decoded), str(decoded), vars(decoded)) == (type(error), str(error), vars(error))


def test_surrogates_in_error_message_are_escaped():
    error = errors.StorageError("no room in /srv/caf\udce9")
    assert str(error_of(problem_of(error))) == "no room in /srv/caf\\udce9"
    assert details_of(error)


def test_unknown_error_name_decodes_as_job_error():
    problem = problem_of(errors.TooBusy("later"))
    for name in ("Unheard", "UUID", "Exception", "__name__"):
        problem.error = name
        assert type(error_of(problem)) is JobError


def test_status_codes_match_documentation():
    rows = {
        name: quoted(row["status"])
        for row in table(page("docs/reference/server.md"), "status")
        for name in quoted(row["error"])
    }
    for name, cls in inspect.getmembers(errors, inspect.isclass):
        if name in rows and name != "StorageError":
            assert code_of(cls.__new__(cls, "text")).name in rows[name]
    assert code_of(errors.StorageError("", outcome="unknown")).name == "UNKNOWN"
    assert code_of(errors.StorageError("")).name == "UNAVAILABLE"
