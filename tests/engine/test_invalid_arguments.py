"""Argument validation: invalid input raises a typed error and leaves the queue unchanged."""

from __future__ import annotations

import math
from uuid import UUID

import pytest

from telha_queue.bulk import JobFilter
from telha_queue.errors import InvalidArgument, InvalidScope, InvalidType, PayloadTooLarge
from telha_queue.job import JobSpec, JobState, Lease
from telha_queue.scope import NIL, Scope

ACME = Scope.named("acme")
NAN = math.nan
INF = math.inf


class StrSubclass(str):
    """A str subclass."""


BAD_NAMES = {
    "empty": "",
    "NUL": "a\0b",
    "newline": "a\nb",
    "escape": "\x1b[31m",
    "DEL": "\x7f",
    "surrogate": "a\ud800",
    "right to left mark": "a\u202eb",
    "None": None,
    "bytes": b"embed",
    "int": 7,
}
BAD_DURATIONS = {
    "negative": -1,
    "tiny negative": -1e-9,
    "NaN": NAN,
    "inf": INF,
    "huge": 10**18,
    "bool": True,
    "str": "5",
}
BAD_TTLS = BAD_DURATIONS | {"zero": 0, "less than a microsecond": 1e-9}
BAD_INTEGERS = {"negative": -1, "bool": True, "float": 1.0, "str": "1", "NaN": NAN, "None": None}
BAD_BYTES = {"str": "text", "list": [1, 2], "int": 5, "None": None}
BAD_SCOPES = {"None": None, "str": "acme", "bytes": bytes(32), "uuid": UUID(int=1)}
BAD_IDS = {"str": str(UUID(int=1)), "bytes": bytes(16), "int": 1, "None": None}

CALLS = {
    "kind": (BAD_NAMES | {"long": "k" * 129, "long in bytes": "ä" * 65}, lambda q, _, bad: q.enqueue(ACME, bad)),
    "payload": (BAD_BYTES, lambda q, _, bad: q.enqueue(ACME, "embed", bad)),
    "priority": (BAD_INTEGERS | {"256": 256}, lambda q, _, bad: q.enqueue(ACME, "embed", priority=bad)),
    "idempotency_key": (
        {name: bad for name, bad in BAD_NAMES.items() if bad is not None} | {"long": "k" * 256},
        lambda q, _, bad: q.enqueue(ACME, "embed", idempotency_key=bad),
    ),
    "max_attempts": (
        {"zero": 0, "negative": -1, "2^32": 2**32, "bool": True, "float": 1.0},
        lambda q, _, bad: q.enqueue(ACME, "embed", max_attempts=bad),
    ),
    "not_before": (
        {"negative": -1, "far": 2**63, "bool": True, "float": 1e15, "NaN": NAN},
        lambda q, _, bad: q.enqueue(ACME, "embed", not_before=bad),
    ),
    "durability": (
        {"weaker": "os", "group": "group", "empty": "", "bool": True, "bytes": b"sync"},
        lambda q, lease, bad: q.complete(lease, durability=bad),
    ),
    "enqueue durability": ({"weaker": "os", "int": 1}, lambda q, _, bad: q.enqueue(ACME, "x", durability=bad)),
    "complete_many durability": (
        {"weaker": "os", "int": 1},
        lambda q, lease, bad: q.complete_many([lease], durability=bad),
    ),
    "enqueue_many durability": (
        {"weaker": "os", "int": 1},
        lambda q, _, bad: q.enqueue_many(ACME, [JobSpec("x")], durability=bad),
    ),
    "delay_secs": (BAD_DURATIONS, lambda q, _, bad: q.enqueue(ACME, "embed", delay_secs=bad)),
    "specs": (
        {"None": None, "int": 5, "specs": [JobSpec("embed"), JobSpec("")], "tuples": [("embed", b"")], "text": "ab"},
        lambda q, _, bad: q.enqueue_many(ACME, bad, atomic=True),
    ),
    "worker_id": (BAD_NAMES | {"long": "w" * 129}, lambda q, _, bad: q.lease_next(ACME, worker_id=bad)),
    "lease_ttl_secs": (BAD_TTLS, lambda q, _, bad: q.lease_next(ACME, worker_id="w", lease_ttl_secs=bad)),
    "wait_secs": (BAD_DURATIONS, lambda q, _, bad: q.lease_next(ACME, worker_id="w", wait_secs=bad)),
    "kinds": (
        {"int": 5, "empty": "", "none": [], "many": ["k"] * 1025, "one bad": ["a", None], "bytes": b"embed"},
        lambda q, _, bad: q.lease_next(ACME, bad, worker_id="w"),
    ),
    "n": (BAD_INTEGERS | {"zero": 0, "1001": 1001}, lambda q, _, bad: q.lease_many(ACME, bad, worker_id="w")),
    "extension": (BAD_TTLS, lambda q, lease, bad: q.extend(lease, lease_ttl_secs=bad)),
    "continuation": (BAD_BYTES, lambda q, lease, bad: q.checkpoint(lease, bad)),
    "durable": ({"int": 1, "None": None}, lambda q, lease, bad: q.checkpoint(lease, b"", durable=bad)),
    "fraction": (
        {"above": 1.5, "negative": -0.1, "NaN": NAN, "inf": INF, "bool": True, "str": "1", "None": None},
        lambda q, lease, bad: q.progress(lease, bad),
    ),
    "progress text": ({"long": "x" * 4097, "bytes": b"x"}, lambda q, lease, bad: q.progress(lease, 0.5, bad)),
    "progress ttl": (BAD_TTLS, lambda q, lease, bad: q.progress(lease, 0.5, lease_ttl_secs=bad)),
    "result": ({"str": "text", "list": [1], "int": 5}, lambda q, lease, bad: q.complete(lease, result=bad)),
    "timeout_secs": (BAD_DURATIONS | {"None": None}, lambda q, lease, bad: q.wait(ACME, lease.job_id, bad)),
    "job id to wait for": (BAD_IDS, lambda q, _, bad: q.wait(ACME, bad, 1)),
    "scope to wait in": (BAD_SCOPES, lambda q, lease, bad: q.wait(bad, lease.job_id, 1)),
    "detail": (
        {"None": None, "bytes": b"x", "NUL": "a\0b", "long": "x" * 4097},
        lambda q, lease, bad: q.stats(lease, bad),
    ),
    "error": ({"None": None, "bytes": b"x", "exception": ValueError("x")}, lambda q, lease, bad: q.fail(lease, bad)),
    "retryable": ({"int": 1, "None": None, "str": "no"}, lambda q, lease, bad: q.fail(lease, "x", retryable=bad)),
    "release delay": (BAD_DURATIONS, lambda q, lease, bad: q.release(lease, delay_secs=bad)),
    "lease": (
        {"None": None, "id": UUID(int=1), "tuple": (ACME, UUID(int=1), "w", 1), "dict": {}},
        lambda q, _, bad: q.complete(bad),
    ),
    "leases": ({"None": None, "int": 5, "one bad": [None]}, lambda q, _, bad: q.complete_many(bad)),
    "generation": (
        BAD_INTEGERS | {"2^64": 2**64},
        lambda q, lease, bad: q.complete(Lease(ACME, lease.job_id, "w", bad)),
    ),
    "holder": (BAD_NAMES | {"long": "w" * 129}, lambda q, lease, bad: q.complete(Lease(ACME, lease.job_id, bad, 1))),
    "lease id": (BAD_IDS, lambda q, lease, bad: q.complete(Lease(ACME, bad, "w", 1))),
    "lease scope": (BAD_SCOPES, lambda q, lease, bad: q.complete(Lease(bad, lease.job_id, "w", 1))),
    "extend_any id": (BAD_IDS, lambda q, lease, bad: q.extend_any(bad, "w", 1)),
    "extend_any generation": (
        {"2^64": 2**64, "bool": True},
        lambda q, lease, bad: q.extend_any(lease.job_id, "w", bad),
    ),
    "job id to get": (BAD_IDS, lambda q, _, bad: q.get(ACME, bad)),
    "job id to find": (BAD_IDS, lambda q, _, bad: q.find(bad)),
    "job id to retry": (BAD_IDS, lambda q, _, bad: q.retry(ACME, bad)),
    "state": ({"int": 0, "str": "pending", "bool": False}, lambda q, _, bad: q.list(state=bad)),
    "archived": ({"int": 1, "None": None, "str": "no"}, lambda q, _, bad: q.list(archived=bad)),
    "scope to archive": (BAD_SCOPES, lambda q, _, bad: q.archive(bad, [])),
    "scope to purge": (BAD_SCOPES, lambda q, _, bad: q.purge(bad, [])),
    "a job id to archive": (BAD_IDS, lambda q, _, bad: q.archive(ACME, [bad])),
    "a job id to purge": (BAD_IDS, lambda q, _, bad: q.purge(ACME, [bad])),
    "ids to archive": (BAD_IDS | {"id": UUID(int=1)}, lambda q, _, bad: q.archive(ACME, bad)),
    "too many to purge": ({"1001": [UUID(int=1)] * 1001}, lambda q, _, bad: q.purge(ACME, bad)),
    "limit": (BAD_INTEGERS | {"zero": 0, "1001": 1001}, lambda q, _, bad: q.list(limit=bad)),
    "after": ({"short": bytes(57), "bytearray": bytearray(58), "id": UUID(int=1)}, lambda q, _, bad: q.list(after=bad)),
    "now_us": ({"negative": -1, "2^63": 2**63, "float": 1.0, "bool": True}, lambda q, _, bad: q.reap_expired(bad)),
    "scope to enqueue": (BAD_SCOPES, lambda q, _, bad: q.enqueue(bad, "embed")),
    "scope to enqueue many": (BAD_SCOPES, lambda q, _, bad: q.enqueue_many(bad, [JobSpec("embed")])),
    "scope to lease": (BAD_SCOPES, lambda q, _, bad: q.lease_next(bad, worker_id="w")),
    "scope to lease many": (
        {name: bad for name, bad in BAD_SCOPES.items() if bad is not None},
        lambda q, _, bad: q.lease_many(bad, 2, worker_id="w"),
    ),
    "scope to get": (BAD_SCOPES, lambda q, _, bad: q.get(bad, UUID(int=1))),
    "scope to retry": (BAD_SCOPES, lambda q, _, bad: q.retry(bad, UUID(int=1))),
    "scope to count": ({"str": "acme"}, lambda q, _, bad: q.counts(bad)),
    "scope to list": ({"str": "acme"}, lambda q, _, bad: q.list(bad)),
}


@pytest.fixture
def lease(queue):
    """Enqueue two jobs and lease the first to worker "w"."""
    queue.enqueue_many(ACME, [JobSpec("embed", b"x")] * 2)
    return queue.lease_next(ACME, worker_id="w")


@pytest.mark.parametrize("argument", CALLS)
def test_invalid_argument_is_rejected(queue, lease, assert_rejected, argument):
    invalid_values, call = CALLS[argument]
    for case, bad in invalid_values.items():
        with assert_rejected(queue, InvalidArgument, case=case) as caught:
            call(queue, lease, bad)
        assert len(str(caught.value)) < 300


@pytest.mark.quick
@pytest.mark.parametrize("size_bytes", [1024 * 1024 + 1, 64 * 1024 * 1024])
def test_oversized_payload_error_reports_size(queue, lease, assert_rejected, size_bytes):
    blob = bytes(size_bytes)
    for call in (lambda: queue.enqueue(ACME, "embed", blob), lambda: queue.checkpoint(lease, blob)):
        with assert_rejected(queue, PayloadTooLarge) as caught:
            call()
        assert (caught.value.size_bytes, caught.value.limit_bytes) == (size_bytes, 1024 * 1024)


@pytest.mark.quick
def test_max_payload_bytes_is_enforced(make_queue, assert_rejected):
    queue = make_queue(max_payload_bytes=10)
    assert queue.enqueue(ACME, "embed", b"x" * 10).payload_bytes == 10
    with assert_rejected(queue, PayloadTooLarge):
        queue.enqueue(ACME, "embed", b"x" * 11)


@pytest.mark.quick
def test_not_before_and_delay_are_mutually_exclusive(queue, clock, lease, assert_rejected):
    with assert_rejected(queue, InvalidArgument):
        queue.enqueue(ACME, "embed", not_before=clock(), delay_secs=1)


@pytest.mark.quick
def test_not_before_is_limited_to_ten_years_ahead(queue, clock, lease, assert_rejected):
    ten_years_us = 10 * 365 * 24 * 3600 * 10**6
    assert queue.enqueue(ACME, "embed", not_before=clock() + ten_years_us).state == JobState.PENDING
    with assert_rejected(queue, InvalidArgument):
        queue.enqueue(ACME, "embed", not_before=clock() + ten_years_us + 1)


@pytest.mark.quick
def test_unleased_record_is_rejected_as_lease(queue, lease, assert_rejected):
    pending = queue.list(ACME, state=JobState.PENDING)[0]
    done = queue.complete(lease)
    for record in (pending, done):
        for operation in (queue.extend, queue.complete, queue.release, lambda job: queue.complete_many([job])):
            with assert_rejected(queue, InvalidArgument):
                operation(record)


@pytest.mark.quick
@pytest.mark.parametrize("job", [JobState.PENDING, object(), Ellipsis])
def test_errors_subclass_type_error_and_value_error(queue, lease, assert_rejected, job):
    with assert_rejected(queue, TypeError):
        queue.complete(job)
    with assert_rejected(queue, TypeError):
        queue.enqueue(ACME, "embed", job)
    with assert_rejected(queue, ValueError):
        queue.enqueue(ACME, "")


@pytest.mark.quick
@pytest.mark.parametrize(
    "build",
    [
        lambda: Scope.tenant(NIL),
        lambda: Scope.tenant(NIL, UUID(int=1)),
        lambda: Scope.tenant("acme"),
        lambda: Scope.tenant(UUID(int=1).bytes),
        lambda: Scope.tenant(UUID(int=1), None),
        lambda: Scope(bytes(31)),
        lambda: Scope(bytes(33)),
        lambda: Scope(bytearray(32)),
        lambda: Scope(bytes(31) + b"\x01"),
        lambda: Scope.named(""),
        lambda: Scope.named("a\0b"),
        lambda: Scope.named("a\ud800"),
        lambda: Scope.named("x" * 256),
        lambda: Scope.named(b"acme"),
    ],
)
def test_malformed_scope_is_rejected(build):
    with pytest.raises(InvalidScope):
        build()


@pytest.mark.quick
def test_str_subclass_is_accepted(queue):
    job = queue.enqueue(ACME, StrSubclass("embed"), idempotency_key=StrSubclass("one"))
    lease = queue.lease_next(ACME, StrSubclass("embed"), worker_id=StrSubclass("w"))
    assert (lease.job_id, lease.worker_id, lease.kind) == (job.job_id, "w", "embed")
    assert queue.enqueue(ACME, "embed", idempotency_key="one").job_id == job.job_id
    assert queue.stats(lease, StrSubclass("line")).events[-1].detail == "line"


@pytest.mark.quick
def test_raw_scope_key_and_string_job_id_are_rejected(queue, lease, assert_rejected):
    with assert_rejected(queue, InvalidScope):
        queue.enqueue(ACME.key, "embed")
    with assert_rejected(queue, InvalidType):
        queue.find("not an id")


# Expiry, cancel and reschedule


BAD_TIMES = {"negative": -1, "far": 2**63, "bool": True, "float": 1e15, "NaN": math.nan, "seconds": 1_750_000_000}

SCHEDULING_CALLS = {
    "expires_at": (
        BAD_TIMES | {"zero": 0, "past": 1_700_000_000_000_000},
        lambda q, _, bad: q.enqueue(ACME, "x", expires_at=bad),
    ),
    "expires_secs": (BAD_TTLS, lambda q, _, bad: q.enqueue(ACME, "x", expires_secs=bad)),
    "JobSpec.expires_secs": (
        BAD_TTLS,
        lambda q, _, bad: q.enqueue_many(ACME, [JobSpec("x", expires_secs=bad)], atomic=True),
    ),
    "scope to cancel": (BAD_SCOPES, lambda q, job_id, bad: q.cancel(bad, job_id)),
    "job id to cancel": (BAD_IDS, lambda q, _, bad: q.cancel(ACME, bad)),
    "reason": (
        {"None": None, "bytes": b"x", "exception": ValueError("x")},
        lambda q, job_id, bad: q.cancel(ACME, job_id, bad),
    ),
    "scope to reschedule": (BAD_SCOPES, lambda q, job_id, bad: q.reschedule(bad, job_id, priority=1)),
    "job id to reschedule": (BAD_IDS, lambda q, _, bad: q.reschedule(ACME, bad, priority=1)),
    "new priority": (BAD_INTEGERS | {"256": 256}, lambda q, job_id, bad: q.reschedule(ACME, job_id, priority=bad)),
    "new delay": (BAD_DURATIONS, lambda q, job_id, bad: q.reschedule(ACME, job_id, delay_secs=bad)),
    "new not_before": (BAD_TIMES, lambda q, job_id, bad: q.reschedule(ACME, job_id, not_before=bad)),
}


@pytest.fixture
def job_id(queue) -> UUID:
    """The id of a pending job."""
    return queue.enqueue(ACME, "embed", b"x").job_id


@pytest.mark.parametrize("argument", SCHEDULING_CALLS)
def test_expiry_cancel_and_reschedule_reject_invalid_arguments(queue, job_id, assert_rejected, argument):
    invalid_values, call = SCHEDULING_CALLS[argument]
    for case, bad in invalid_values.items():
        with assert_rejected(queue, InvalidArgument, case=case) as caught:
            call(queue, job_id, bad)
        assert len(str(caught.value)) < 300


# Dependencies


ID = UUID(int=1)

DEPENDENCY_CALLS = {
    "depends_on": (
        {"int": 5, "str": "ab", "id": ID, "str item": [str(ID)], "None item": [None], "spec": JobSpec("x")}
        | {"spec item": [JobSpec("x")], "too many": [ID] * 1001, "bytes": ID.bytes, "bytes item": [ID.bytes]},
        lambda queue, job, bad: queue.enqueue(ACME, "embed", depends_on=bad),
    ),
    "dependency_policy": (
        {"other": "ignore", "empty": "", "None": None, "int": 1, "bytes": b"hold"},
        lambda queue, job, bad: queue.enqueue(ACME, "embed", dependency_policy=bad),
    ),
    "job_id": (
        {"str": str(ID), "bytes": ID.bytes, "None": None},
        lambda queue, job, bad: queue.dependents(ACME, bad),
    ),
    "scope": ({"str": "acme", "None": None}, lambda queue, job, bad: queue.dependents(bad, job.job_id)),
    "limit": (
        {"zero": 0, "1001": 1001, "bool": True, "float": 1.0},
        lambda queue, job, bad: queue.dependents(ACME, job.job_id, limit=bad),
    ),
    "after": (
        {"id": ID, "a short key": bytes(57)},
        lambda queue, job, bad: queue.dependents(ACME, job.job_id, after=bad),
    ),
}


@pytest.mark.parametrize("argument", DEPENDENCY_CALLS)
def test_invalid_dependency_argument_is_rejected(queue, assert_rejected, argument):
    job = queue.enqueue(ACME, "x")
    invalid_values, call = DEPENDENCY_CALLS[argument]
    for case, bad in invalid_values.items():
        with assert_rejected(queue, InvalidArgument, case=case) as caught:
            call(queue, job, bad)
        assert len(str(caught.value)) < 300


@pytest.mark.quick
def test_enqueue_many_reports_invalid_dependencies_per_job(queue, assert_rejected):
    specs = [JobSpec("x"), JobSpec("y", depends_on=5), JobSpec("z", dependency_policy="never")]
    with assert_rejected(queue, InvalidType):
        queue.enqueue_many(ACME, specs, atomic=True)
    valid, *errors = queue.enqueue_many(ACME, specs, atomic=False)
    assert valid.is_new
    assert [type(outcome) for outcome in errors] == [InvalidType, InvalidArgument]


# Bulk actions and pauses


GLOBEX = Scope.named("globex")

BAD_BULK_ARGUMENTS = {
    "action": [{"action": bad} for bad in ("complete", "", None, 5, b"retry")],
    "filter": [{"which": bad} for bad in (None, {}, (ACME,), "all")],
    "scope": [{"which": JobFilter("acme")}],
    "state": [{"which": JobFilter(state=bad)} for bad in (JobState.PENDING, JobState.COMPLETED, "dead", 4)],
    "kinds": [{"which": JobFilter(kinds=bad)} for bad in ((), b"x", 5, "")],
    "age": [{"which": JobFilter(older_than_secs=bad)} for bad in (-1, "1", float("nan"), True)],
    "before": [{"which": JobFilter(before=bad)} for bad in (-1, 1.0, 2**63)]
    + [{"which": JobFilter(before=1, older_than_secs=1)}],
    "error": [{"which": JobFilter(error=bad)} for bad in ("", b"x", "x" * 4097)],
    "actor": [{"actor": bad} for bad in ("", None, b"x", "a\nb", "x" * 129)],
    "reason": [{"reason": bad} for bad in (None, b"x")],
    "dry run": [{"dry_run": bad} for bad in (None, 1, "no")],
    "limit": [{"limit": bad} for bad in (0, -1, 1.0, True)],
    "per_second": [{"per_second": bad} for bad in (0, -1, "1", float("nan"), True, 10**7)],
    "cursor": [{"after": bad} for bad in ("", 5, "1.00", b"x", f"1.{bytes(58).hex()}", f"1.{'g' * 116}")]
    + [{"after": f"1.{(ACME.key + bytes([4]) + bytes(25)).hex()}", "which": JobFilter(GLOBEX)}],
}


@pytest.mark.parametrize("argument", BAD_BULK_ARGUMENTS)
def test_bulk_rejects_invalid_arguments(queue, assert_rejected, argument):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 2)
    queue.fail(queue.lease_next(ACME, worker_id="w"), "boom", retryable=False)
    for overrides in BAD_BULK_ARGUMENTS[argument]:
        call = {"action": "retry", "which": JobFilter(), "actor": "alice"} | overrides
        with assert_rejected(queue, InvalidArgument, case=str(overrides)) as caught:
            queue.bulk(call.pop("action"), call.pop("which"), **call)
        assert len(str(caught.value)) < 300


BAD_STRINGS = {"bytes": b"x", "int": 5, "NUL": "a\0b", "surrogate": "\ud800", "lines": "a\nb", "long": "k" * 129}


@pytest.mark.quick
@pytest.mark.parametrize("operation", ["pause", "resume"])
def test_pause_and_resume_reject_invalid_arguments(queue, assert_rejected, operation):
    calls = [{}, {"scope": "acme"}, {"scope": b"x" * 32}, {"scope": 5}]
    calls += [{"kind": bad} for bad in (*BAD_STRINGS.values(), "")]
    calls += [{"kind": "x", "actor": bad} for bad in (None, *BAD_STRINGS.values()) if operation == "pause"]
    for call in calls:
        with assert_rejected(queue, InvalidArgument, case=str(call)):
            getattr(queue, operation)(**call)
    assert queue.paused() == []
