"""A memoryview is accepted only where bytes are expected, and only if it is contiguous and not released."""

from __future__ import annotations

import array

import pytest

from telha_queue.errors import InvalidArgument, InvalidType
from telha_queue.job import JobSpec
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def released():
    view = memoryview(b"data")
    view.release()
    return view


VALID_VIEWS = {
    "two-dimensional": memoryview(b"data").cast("B", (2, 2)),
    "array": memoryview(array.array("I", [7])),
    "scalar": memoryview(b"d").cast("B", ()),
    "empty": memoryview(b""),
}
INVALID_VIEWS = {"released": released(), "strided": memoryview(b"data")[::2], "reversed": memoryview(b"data")[::-1]}
BYTES_CALLS = {
    "payload": lambda q, lease, view: q.enqueue(ACME, "embed", view),
    "spec payload": lambda q, lease, view: q.enqueue_many(ACME, [JobSpec("embed", view)], atomic=True)[0],
    "continuation": lambda q, lease, view: q.checkpoint(lease, view),
}
NON_BYTES_CALLS = {
    "scope": lambda q, lease, view: q.enqueue(view, "embed"),
    "scope key": lambda q, lease, view: Scope(view),
    "scope name": lambda q, lease, view: Scope.named(view),
    "tenant": lambda q, lease, view: Scope.tenant(view),
    "kind": lambda q, lease, view: q.enqueue(ACME, view),
    "idempotency key": lambda q, lease, view: q.enqueue(ACME, "embed", idempotency_key=view),
    "priority": lambda q, lease, view: q.enqueue(ACME, "embed", priority=view),
    "specs": lambda q, lease, view: q.enqueue_many(ACME, view),
    "specs item": lambda q, lease, view: q.enqueue_many(ACME, [view], atomic=True),
    "kinds": lambda q, lease, view: q.lease_next(ACME, view, worker_id="w"),
    "kinds item": lambda q, lease, view: q.lease_next(ACME, [view], worker_id="w"),
    "worker": lambda q, lease, view: q.lease_next(ACME, worker_id=view),
    "n": lambda q, lease, view: q.lease_many(ACME, view, worker_id="w"),
    "lease": lambda q, lease, view: q.complete(view),
    "leases to complete": lambda q, lease, view: q.complete_many(view),
    "leases to extend": lambda q, lease, view: q.extend_many(view),
    "leases item": lambda q, lease, view: q.complete_many([view]),
    "failures": lambda q, lease, view: q.fail_many(view),
    "failures item": lambda q, lease, view: q.fail_many([view]),
    "failure lease": lambda q, lease, view: q.fail_many([(view, "broken")]),
    "failure error": lambda q, lease, view: q.fail_many([(lease, view)]),
    "error": lambda q, lease, view: q.fail(lease, view),
    "detail": lambda q, lease, view: q.stats(lease, view),
    "late": lambda q, lease, view: q.complete(lease, late=view),
    "job id": lambda q, lease, view: q.find(view),
    "state": lambda q, lease, view: q.list(state=view),
    "after": lambda q, lease, view: q.list(after=view),
}


@pytest.fixture
def lease(queue):
    queue.enqueue(ACME, "embed")
    return queue.lease_next(ACME, worker_id="w")


@pytest.mark.parametrize("argument", BYTES_CALLS)
def test_contiguous_view_is_stored_as_bytes(queue, lease, argument):
    for case, view in VALID_VIEWS.items():
        job = BYTES_CALLS[argument](queue, lease, view)
        stored = job.continuation if argument == "continuation" else job.payload
        assert (type(stored), stored) == (bytes, view.tobytes()), case


@pytest.mark.parametrize("argument", BYTES_CALLS)
def test_released_or_non_contiguous_view_is_rejected(queue, lease, assert_rejected, argument):
    for case, view in INVALID_VIEWS.items():
        with assert_rejected(queue, InvalidArgument, case=case):
            BYTES_CALLS[argument](queue, lease, view)


@pytest.mark.parametrize("argument", NON_BYTES_CALLS)
def test_view_is_rejected_for_non_bytes_argument(queue, lease, assert_rejected, argument):
    for case, view in {**VALID_VIEWS, **INVALID_VIEWS}.items():
        with assert_rejected(queue, InvalidArgument, case=case):
            NON_BYTES_CALLS[argument](queue, lease, view)


def test_invalid_view_fails_only_its_own_job(queue):
    for view in INVALID_VIEWS.values():
        good, bad = queue.enqueue_many(ACME, [JobSpec("embed", b"fine"), JobSpec("embed", view)], atomic=False)
        assert (good.payload, type(bad)) == (b"fine", InvalidArgument)
    for view in (*VALID_VIEWS.values(), *INVALID_VIEWS.values()):
        assert type(queue.enqueue_many(ACME, [view], atomic=False)[0]) is InvalidType
