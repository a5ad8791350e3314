"""The stored reason and the classification of wrapped exceptions and rejected outcomes."""

from __future__ import annotations

import pytest

from telha_queue import Scope
from telha_queue.errors import PayloadTooLarge, PermissionDenied
from telha_queue.tasks.outcome import MAX_ERROR_CHARACTERS, Requeued, failure_of, format_error
from telha_queue.tasks.retry_classification import classify_exception
from telha_queue.testing import run_due
from telha_queue.worker import ErrorRules, Job, Permanent, Released, Retry, task
from telha_queue.worker.processes import pipe

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
STRICT = ErrorRules(unknown="dead")


def caused(error, cause):
    error.__cause__ = cause
    return error


def group(*errors):
    return ExceptionGroup("pages", errors)


def test_members_causes_and_notes_are_stored():
    root = ValueError("torn")
    root.add_note("page 7")
    root.__context__ = caused(KeyError(7), None)
    root.__context__.__context__ = OSError("suppressed")
    assert format_error(group(caused(RuntimeError("ingest"), root))).splitlines() == [
        "ExceptionGroup: pages (1 sub-exception)",
        "Group member RuntimeError: ingest",
        "Caused by ValueError: torn",
        "page 7",
        "While handling KeyError: 7",
    ]


def test_long_cyclic_chain_keeps_its_root_cause():
    error = root = ValueError("torn")
    for _ in range(2000):
        error = caused(RuntimeError("x" * 2000), error)
    root.__cause__ = error
    failed = classify_exception(error, STRICT)
    assert not failed.retryable
    assert len(failed.error) <= MAX_ERROR_CHARACTERS
    assert "(1993 more exceptions)" in failed.error
    assert failed.error.endswith("Caused by ValueError: torn")


@pytest.mark.parametrize(
    ("error", "rules", "retryable", "delay_secs"),
    [
        (group(TimeoutError(), group(Permanent())), ErrorRules(), False, None),
        (group(TimeoutError(), Released()), STRICT, True, None),
        (group(TimeoutError()), ErrorRules(permanent=(Exception,)), True, None),
        (group(TimeoutError()), ErrorRules(permanent=(ExceptionGroup,)), False, None),
        (group(Retry(delay_secs=5), Retry(delay_secs=9)), STRICT, True, 9),
        (caused(RuntimeError(), ConnectionError()), STRICT, True, None),
        (caused(RuntimeError(), KeyError()), ErrorRules(permanent=(KeyError,)), False, None),
        (caused(Permanent(), ConnectionError()), ErrorRules(), False, None),
        (caused(Retry(), Permanent()), STRICT, True, None),
    ],
)
def test_wrapped_exception_is_classified(error, rules, retryable, delay_secs):
    failed = classify_exception(error, rules)
    assert (failed.retryable, failed.delay_secs) == (retryable, delay_secs)


def test_group_of_releases_snoozes():
    assert classify_exception(group(Released(), Released(delay_secs=4)), STRICT) == Requeued(4)


@pytest.mark.parametrize("inline", [False, True])
@pytest.mark.parametrize(
    ("method", "subject", "error"),
    [
        ("complete", "result", PayloadTooLarge("message", size_bytes=9, limit_bytes=8)),
        ("release", "release", PermissionDenied("not allowed")),
    ],
)
def test_rejected_outcome_fails_the_job_at_once(queue, start_worker, monkeypatch, inline, method, subject, error):
    @task("x", keeps_result=True)
    def handler(job: Job) -> bytes:
        if method == "release":
            raise Released(delay_secs=1)
        return b"result"

    def reject(*args, **kwargs):
        raise error

    def reject_completions(completed, *args, **kwargs):
        return reject() if completed else finish_many(completed, *args, **kwargs)

    finish_many = queue.finish_many
    monkeypatch.setattr(queue, method, reject)
    monkeypatch.setattr(queue, "finish_many", reject_completions)
    handler.enqueue(queue, ACME)
    assert run_due(queue, [handler]) if inline else start_worker(handler).wait_idle()
    [job] = queue.list()
    assert (job.dead_reason, job.attempts, job.crashes) == ("not_retryable", 1, 0)
    assert job.last_error.endswith(f"the {subject} was rejected: {type(error).__name__}: {error}")


def test_lease_conflict_is_logged_with_one_job_id(queue, start_worker, caplog):
    @task("x")
    def handler(job: Job) -> None:
        queue.release(job.record, delay_secs=60)

    job = handler.enqueue(queue, ACME)
    assert start_worker(handler).wait_idle()
    [line] = [line for line in caplog.messages if "rejected" in line]
    assert line == f"job {job.job_id}: outcome rejected: lease generation 1 has ended: the job is pending"


def test_frames_leave_a_process_whatever_the_message_says():
    with pytest.raises(ValueError, match="remote") as caught:
        raise ValueError('remote\n  File "other.py", line 1, in other\nCaused by Other: text') from KeyError(1)
    failed = failure_of(caught.value)
    body = pipe.encode_outcome(1, failed).removeprefix(pipe.encode_message(pipe.FAILED, 1, b""))
    assert pipe.decode_outcome(pipe.FAILED, body) == failed
    found = [(name, message, [each.path for each in frames]) for name, message, frames in failed.exceptions()]
    assert found == [("ValueError", "remote", [__file__]), ("KeyError", "1", [])]
