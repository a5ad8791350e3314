"""Objects created without running their constructor are rejected wherever they are passed."""

from __future__ import annotations

import copy

import pytest

from telha_queue.errors import InvalidArgument, InvalidScope, InvalidType
from telha_queue.job import Exact, JobRecord, JobSpec, Lease
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")

SCOPE_CALLS = {
    "enqueue": lambda q, scope: q.enqueue(scope, "embed"),
    "enqueue_many": lambda q, scope: q.enqueue_many(scope, [JobSpec("embed")]),
    "lease_next": lambda q, scope: q.lease_next(scope, worker_id="w"),
    "lease_many": lambda q, scope: q.lease_many(scope, 1, worker_id="w"),
    "retry": lambda q, scope: q.retry(scope, q.list()[0].job_id),
    "get": lambda q, scope: q.get(scope, q.list()[0].job_id),
    "list": lambda q, scope: q.list(scope),
    "counts": lambda q, scope: q.counts(scope),
    "complete": lambda q, scope: q.complete(Lease(scope, q.list()[0].job_id, "w", 1)),
}
LEASE_CALLS = {
    "complete": lambda q, lease: q.complete(lease),
    "complete_many": lambda q, lease: q.complete_many([lease]),
    "complete_and_lease": lambda q, lease: q.complete_and_lease(lease),
    "extend": lambda q, lease: q.extend(lease),
    "extend_many": lambda q, lease: q.extend_many([lease]),
    "checkpoint": lambda q, lease: q.checkpoint(lease, b"page 1"),
    "stats": lambda q, lease: q.stats(lease, "line"),
    "fail": lambda q, lease: q.fail(lease, "broken"),
    "fail_many": lambda q, lease: q.fail_many([(lease, "broken")]),
    "release": lambda q, lease: q.release(lease),
}


def test_scope_construction_requires_valid_key():
    with pytest.raises(TypeError):
        Scope.__new__(Scope)
    with pytest.raises(InvalidScope):
        Scope.__new__(Scope, b"short")
    for copied in (copy.copy(ACME), copy.deepcopy(ACME)):
        assert (copied.key, copied.name) == (ACME.key, "acme")


def test_scope_cannot_be_reinitialized():
    before = ACME.key
    ACME.__init__(bytes(32))
    assert (ACME.key, ACME.name) == (before, "acme")


@pytest.mark.parametrize("operation", SCOPE_CALLS)
def test_uninitialized_scope_is_rejected(queue, assert_rejected, operation):
    queue.enqueue(ACME, "embed")
    with assert_rejected(queue, InvalidScope):
        SCOPE_CALLS[operation](queue, object.__new__(Scope))


def test_uninitialized_scope_raises_on_access():
    malformed = object.__new__(Scope)
    for access in (str, repr, hash, lambda scope: scope == ACME, lambda scope: scope.name):
        with pytest.raises(InvalidScope):
            access(malformed)
    for scope in (ACME, malformed):
        with pytest.raises(AttributeError, match="colour"):
            scope.colour  # noqa: B018


@pytest.mark.parametrize("operation", LEASE_CALLS)
def test_lease_with_wrong_field_count_is_rejected(queue, assert_rejected, operation):
    queue.enqueue(ACME, "embed")
    lease = Lease(ACME, queue.lease_next(ACME, worker_id="w").job_id, "w", 1)
    for malformed in (tuple.__new__(Lease), tuple.__new__(Lease, lease[:3]), tuple.__new__(Lease, (*lease, 5))):
        with assert_rejected(queue, InvalidType, case=len(malformed)):
            LEASE_CALLS[operation](queue, malformed)
    with assert_rejected(queue, InvalidType, case="a record"):
        LEASE_CALLS[operation](queue, JobRecord.__new__(JobRecord))


def test_spec_with_wrong_field_count_is_rejected(queue, assert_rejected):
    for fields in ((), ("embed",), JobSpec("embed")[:-1], (*JobSpec("embed"), 5)):
        malformed = tuple.__new__(JobSpec, fields)
        with assert_rejected(queue, InvalidType, case=fields):
            queue.enqueue_many(ACME, [malformed], atomic=True)
        assert type(queue.enqueue_many(ACME, [malformed], atomic=False)[0]) is InvalidType


def test_uninitialized_kind_filter_is_rejected(queue, assert_rejected):
    with assert_rejected(queue, InvalidArgument):
        queue.lease_next(ACME, Exact.__new__(Exact), worker_id="w")


def test_uninitialized_record_is_rejected_as_cursor(queue, assert_rejected):
    with assert_rejected(queue, InvalidType):
        queue.list(after=JobRecord.__new__(JobRecord))
