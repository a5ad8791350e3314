"""The compiled fast path for argument validation gives the same results and errors as facade/arguments.py."""

from __future__ import annotations

from uuid import UUID

import pytest
from hypothesis import given
from hypothesis import strategies as st

from telha_queue._internal import _facade
from telha_queue.errors import InvalidArgument
from telha_queue.facade import arguments
from telha_queue.job import Exact, JobSpec, Lease, Unique
from telha_queue.scope import Scope
from telha_queue.testing import START_US, memory_queue
from telha_queue.workflows import TaskSpec

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
LIMIT_BYTES = 1000


class StrSubclass(str):
    """Passes isinstance(value, str) but fails an exact type check."""


class IntSubclass(int):
    """Passes isinstance(value, int) but fails an exact type check."""


STRINGS = st.one_of(
    st.text(max_size=140),
    st.text(st.characters(min_codepoint=0x1F, max_codepoint=0x80), max_size=20),
    st.sampled_from(
        ["", "k" * 128, "k" * 129, "k" * 255, "k" * 256, "\x7f", "a\x1f", "naïve", "\ud800", StrSubclass("kind")]
    ),
    st.sampled_from([None, 5, b"kind"]),
)
PAYLOADS = st.one_of(
    st.binary(max_size=20), st.sampled_from([bytes(LIMIT_BYTES), bytes(LIMIT_BYTES + 1), bytearray(b"x"), "text", None])
)
NUMBERS = st.one_of(
    st.none(), st.integers(), st.integers(-1, 256), st.sampled_from([True, 1.0, "1", IntSubclass(3), 2**32 - 1, 2**32])
)
HEADERS = st.one_of(
    st.none(), st.none(), st.dictionaries(STRINGS, STRINGS, max_size=2), st.sampled_from([{}, "a", {"k": "x" * 1024}])
)
PLAIN_SPECS = st.sampled_from([JobSpec("kind"), TaskSpec("kind", cost=7), TaskSpec("")])
SPECS = st.builds(
    JobSpec,
    *(STRINGS, PAYLOADS, NUMBERS, NUMBERS, st.sampled_from([None, 1, 0.5, "x"]), STRINGS, NUMBERS, HEADERS),
    *(st.sampled_from([None, None, START_US + 5, START_US, 1.5]), st.sampled_from([None, None, 1, 0.5, 0, "x"])),
    st.sampled_from([None, None, Unique("k"), Unique("k", 5, "replace"), Unique(""), "k"]),
    st.sampled_from([None, None, [], [UUID(int=1)], [UUID(int=1), UUID(int=2), UUID(int=1)], [None], "x", 5]),
    st.sampled_from(["hold", "hold", StrSubclass("hold"), "cancel", "proceed", "never", None]),
    st.none() | STRINGS,
    st.just(1) | NUMBERS,
)


def outcome(call):
    """Return the call's result or InvalidArgument error in a comparable form."""
    try:
        result = call()
    except InvalidArgument as error:
        return type(error), str(error)
    return [comparable(item) for item in result] if isinstance(result, list) else comparable(result)


def comparable(result):
    if isinstance(result, InvalidArgument):
        return type(result), str(result)
    names = ("kind", "payload", "priority", "not_before", "idempotency_key", "max_attempts", "headers", "expires_at")
    names += ("unique", "depends_on", "dependency_policy", "group", "cost", "max_wait_us")
    if isinstance(result, _facade.LeaseToken):
        names = ("scope", "job_id", "worker_id", "lease_generation")
    if isinstance(result, (_facade.LeaseToken, _facade.NewJob)):
        return [(type(getattr(result, name)), getattr(result, name)) for name in names]
    return type(result), result


@given(SPECS)
def test_new_job_matches_reference(spec):
    assert outcome(lambda: _facade.new_job(*spec, LIMIT_BYTES, START_US)) == outcome(
        lambda: arguments.new_job(*spec, LIMIT_BYTES, START_US)
    )


@given(st.lists(st.one_of(SPECS, PLAIN_SPECS, st.none()), max_size=5), st.booleans())
def test_new_jobs_matches_reference(specs, atomic):
    for batch in (specs, tuple(specs)):
        assert outcome(lambda batch=batch: _facade.new_jobs(batch, LIMIT_BYTES, START_US, atomic)) == outcome(
            lambda: arguments.new_jobs(specs, LIMIT_BYTES, START_US, atomic)
        )


def test_new_jobs_enforces_limits_and_accepts_iterators():
    specs = [JobSpec("kind", bytes(LIMIT_BYTES))] * 1001
    for invalid in (specs, iter(specs), None, "text", specs[0]):
        with pytest.raises(InvalidArgument):
            _facade.new_jobs(invalid, LIMIT_BYTES, START_US, False)
    assert len(_facade.new_jobs(iter(specs[:5]), LIMIT_BYTES, START_US, False)) == 5
    with pytest.raises(InvalidArgument, match="16777217"):
        _facade.new_jobs([JobSpec("kind", bytes(2**24)), JobSpec("kind", b"x")], 2**24, START_US, False)


@given(STRINGS)
def test_worker_id_matches_reference(worker_id):
    assert outcome(lambda: _facade.worker(worker_id)) == outcome(lambda: arguments.worker(worker_id))


@given(STRINGS | st.just(Exact("kind")))
def test_kind_filter_matches_reference(kinds):
    assert outcome(lambda: _facade.kind_filter(kinds)) == outcome(lambda: arguments.kind_filter(kinds))


@pytest.mark.parametrize("scope", [ACME, Scope.SYSTEM, "acme", None, ACME.key], ids=repr)
def test_scope_key_matches_reference(scope):
    assert outcome(lambda: _facade.scope_key(scope)) == outcome(lambda: arguments.scope_key(scope))


def leases():
    queue = memory_queue()
    pending = queue.enqueue(ACME, "x")
    queue.enqueue(Scope.SYSTEM, "x")
    leased = [queue.lease_next_any(worker_id=worker_id) for worker_id in ("w", "Zoë")]
    return [
        *leased, pending, queue.complete(leased[0]), Lease(ACME, leased[1].job_id, "w", 2**64 - 1), None, 5, "lease",
        Lease(ACME, leased[1].job_id, "w", -1), Lease("acme", leased[1].job_id, "w", 1),
        Lease(ACME, UUID(int=0), "", 1),
    ]  # fmt: skip


def test_token_matches_reference():
    for lease in leases():
        assert outcome(lambda lease=lease: _facade.token(lease)) == outcome(lambda lease=lease: arguments.token(lease))
        assert outcome(lambda lease=lease: _facade.tokens([lease])) == outcome(
            lambda lease=lease: arguments.tokens([lease])
        )


def test_tokens_match_reference():
    leased = leases()[:2]
    for batch in (leased, tuple(leased), iter(leased)):
        assert outcome(lambda batch=batch: _facade.tokens(batch)) == outcome(lambda: arguments.tokens(leased))
    for bad in (leased * 501, leased[0], None, 5):
        assert outcome(lambda bad=bad: _facade.tokens(bad)) == outcome(lambda bad=bad: arguments.tokens(bad))
