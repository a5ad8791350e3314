"""Errors and related values survive copying and pickling, so they can cross process boundaries."""

from __future__ import annotations

import copy
import pickle
from uuid import UUID

import pytest

from telha_queue import errors
from telha_queue._internal.clock import ForkedClock
from telha_queue.errors import JobError, StorageError, StoreForked, short_repr
from telha_queue.job import JobSpec, Lease
from telha_queue.scope import Scope

JOB_ID = UUID(int=7)
STRUCTURED_ERRORS = [
    errors.PayloadTooLarge("payload", size_bytes=2, limit_bytes=1),
    errors.JobNotFound(JOB_ID),
    errors.LeaseConflict(JOB_ID, held=2, presented=1, state=1),
    errors.InvalidTransition(JOB_ID, verb="retry", state=2),
    errors.IdempotencyConflict(JOB_ID),
    errors.UniqueConflict(JOB_ID, state=0),
    errors.BacklogFull("backlog", waiting=3),
    errors.NotEnded(JOB_ID, state=1, waited_secs=0.5),
    errors.JobFailed(JOB_ID, kind="mail", dead_reason="attempts", error="OSError: down"),
    errors.StorageError("the disk is gone", outcome="unknown"),
    errors.StorageFull("the disk is full", outcome="unknown"),
    errors.StoreLocked("/queue", 4711),
    errors.ChangesNotKept(),
    errors.ChangesLost(3, oldest=7),
    errors.StoreClosed(),
    errors.StoreForked(),
]
ERROR_TYPES = [cls for cls in vars(errors).values() if isinstance(cls, type) and issubclass(cls, JobError)]
SIMPLE_ERRORS = [cls("text") for cls in ERROR_TYPES if cls not in {type(error) for error in STRUCTURED_ERRORS}]
CLONERS = [copy.copy, copy.deepcopy] + [
    lambda value, protocol=protocol: pickle.loads(pickle.dumps(value, protocol))
    for protocol in range(pickle.HIGHEST_PROTOCOL + 1)
]


@pytest.mark.parametrize("clone", CLONERS)
@pytest.mark.parametrize("error", STRUCTURED_ERRORS + SIMPLE_ERRORS, ids=lambda error: type(error).__name__)
def test_error_survives_copy_and_pickle(error, clone):
    error.args = (f"job 1: {error.args[0]}",)  # Batch operations add this prefix.
    other = clone(error)
    assert other is not error
    assert (type(other), str(other), other.args, vars(other)) == (type(error), str(error), error.args, vars(error))


@pytest.mark.quick
def test_error_notes_survive_pickle():
    error = errors.JobNotFound(JOB_ID)
    error.add_note("in the nightly run")
    assert pickle.loads(pickle.dumps(error)).__notes__ == ["in the nightly run"]


@pytest.mark.quick
def test_error_subclass_survives_pickle():
    error = CustomError(3)
    other = pickle.loads(pickle.dumps(error))
    assert (type(other), str(other), other.outcome, other.disk) == (CustomError, "disk 3 is gone", "unknown", 3)


class CustomError(StorageError):
    def __init__(self, disk):
        super().__init__(f"disk {disk} is gone", outcome="unknown")
        self.disk = disk


@pytest.mark.quick
@pytest.mark.parametrize("clone", CLONERS)
def test_scope_spec_and_lease_survive_copy_and_pickle(clone):
    for scope in (Scope.SYSTEM, Scope.named("acme"), Scope.tenant(UUID(int=1), UUID(int=2))):
        other = clone(scope)
        assert (other, other.name, str(other), hash(other)) == (scope, scope.name, str(scope), hash(scope))
        with pytest.raises(AttributeError):
            other.key = bytes(32)
        lease = Lease(scope, JOB_ID, "w", 3)
        assert clone(lease) == lease
    assert clone(JobSpec("embed", b"x")) == JobSpec("embed", b"x")


@pytest.mark.quick
def test_store_forked_message_gives_remedy():
    assert str(StoreForked()).endswith(
        "; a queue belongs to one process: run workers as threads of it, or open another queue in a process started "
        "with spawn"
    )


class BrokenRepr:
    def __repr__(self):
        raise RuntimeError


@pytest.mark.quick
def test_short_repr_handles_any_value():
    for value, text in (  # Not parametrized: pytest would fail to format some of these values as test IDs.
        (7, "7"),
        (2**64, "18446744073709551616"),
        (-(10**5000), f"an int of {(10**5000).bit_length()} bits"),
        ([10**5000], "a list"),
        ("x" * 100, f"'{'x' * 76}..."),
        (BrokenRepr(), "a BrokenRepr"),
    ):
        assert short_repr(value) == text


@pytest.mark.quick
def test_call_in_a_forked_child_suggests_shared_mode():
    with pytest.raises(StoreForked, match="shared=True"):
        ForkedClock()()
