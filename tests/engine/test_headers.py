"""Headers: opaque job metadata such as a trace context. A broken mapping fails only the job it belongs to."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import count, product

import pytest

from telha_queue.errors import InvalidArgument
from telha_queue.job import JobSpec
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
TRACE = {"traceparent": "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01", "tenant": "Zoë", "empty": ""}


class EndlessMapping(Mapping):
    """A mapping whose items() is practically endless."""

    def __getitem__(self, key):
        return "x"

    def __iter__(self):
        return iter([])

    def __len__(self):
        return 1

    def items(self):
        return ((f"k{n}", "x") for n in range(10**9))


@pytest.mark.parametrize("headers", [TRACE, {f"k{n}": "x" * 60 for n in range(16)}, {"k": "x" * 1023}])
def test_headers_round_trip_in_order(queue, headers):
    for job in (
        queue.enqueue(ACME, "embed", headers=headers),
        queue.enqueue_many(ACME, [JobSpec("embed"), JobSpec("embed", headers=headers)])[1],
    ):
        assert list(queue.get(ACME, job.job_id).headers.items()) == list(job.headers.items()) == list(headers.items())


@pytest.mark.parametrize("empty", [None, {}])
def test_headers_default_to_empty_mapping(queue, empty):
    assert queue.enqueue(ACME, "embed", headers=empty).headers == {}
    assert queue.enqueue(ACME, "embed").value[1:4] == queue.enqueue(ACME, "embed", headers=empty).value[1:4]


def test_headers_survive_every_transition(queue, clock):
    queue.enqueue(ACME, "embed", headers=TRACE)

    def lease():
        clock.advance(secs=3600)
        return queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)

    def reaped():
        leased = lease()
        clock.advance(secs=1)
        queue.reap_expired()
        return queue.find(leased.job_id)

    leased = lease()
    records = [
        leased,
        queue.extend(leased),
        queue.checkpoint(leased, b"half"),
        queue.stats(leased, "line"),
        queue.release(leased),
    ]
    records += [queue.fail(lease(), "boom"), reaped(), queue.fail(lease(), "boom", retryable=False)]
    records += [queue.retry(ACME, leased.job_id), queue.complete(lease())]
    assert [dict(job.headers) for job in records] == [TRACE] * len(records)


def test_headers_survive_restart(queue, reopen):
    job = queue.enqueue(ACME, "embed", headers=TRACE)
    assert reopen(queue).find(job.job_id).headers == TRACE


def test_headers_are_copied_and_immutable(queue):
    source = dict(TRACE)
    job = queue.enqueue(ACME, "embed", headers=source)
    source["more"] = "later"
    assert job.headers == TRACE
    with pytest.raises(TypeError):
        job.headers["more"] = "later"


def test_idempotent_enqueue_keeps_original_headers(queue):
    queue.enqueue(ACME, "embed", idempotency_key="k", headers={"a": "first"})
    assert queue.enqueue(ACME, "embed", idempotency_key="k", headers={"a": "second"}).headers == {"a": "first"}


@pytest.mark.parametrize(
    "bad",
    [
        "a=b",
        [("a", "b")],
        7,
        {"": "x"},
        {"a\n": "x"},
        {"a": "x\0"},
        {"a": "\ud800"},
        {"a": b"x"},
        {"a": None},
        {b"a": "x"},
        {1: "x"},
        {f"k{n}": "x" for n in range(17)},
        {"k": "x" * 1024},
        {"k": "ä" * 512},
        EndlessMapping(),
    ],
    ids=lambda bad: ascii(bad)[:30],
)
def test_invalid_headers_are_rejected(queue, assert_rejected, bad):
    with assert_rejected(queue, InvalidArgument) as caught:
        queue.enqueue(ACME, "embed", headers=bad)
    assert len(str(caught.value)) < 300
    with assert_rejected(queue, InvalidArgument):
        queue.enqueue_many(ACME, [JobSpec("embed", headers=bad)], atomic=True)


# Mappings that raise or yield malformed items


class CallbackMapping(Mapping):
    """A mapping whose items() calls an arbitrary function, which may raise."""

    def __init__(self, items):
        self._items = items

    def items(self):
        return self._items()

    def __getitem__(self, key):
        raise KeyError(key)

    def __iter__(self):
        raise RuntimeError

    def __len__(self):
        return -1


class CallbackDict(dict):
    """A dict subclass with items() replaced."""

    def __init__(self, items):
        super().__init__(a="b")
        self.items = items


class BrokenClass:
    """An object that makes isinstance() raise."""

    @property
    def __class__(self):
        raise RuntimeError


class UnprintableError(Exception):
    """An exception whose str() and repr() raise."""

    def __str__(self):
        raise RuntimeError

    __repr__ = __str__


def raising(error, after=()):
    """Return a generator function that yields the items of `after` and then raises `error`."""

    def items():
        yield from after
        raise error

    return items


ERRORS = (RuntimeError("boom"), ValueError("v" * 5000), TypeError(), KeyError("k"), StopIteration(), UnprintableError())
SHAPES = (5, None, "a", "abc", b"ab", 1.5, object(), (), ("a",), ("a", "b", "c"), [["a", "b"]], count(), {"a": 1})
MALFORMED_ITEMS = [
    *(lambda shape=shape: shape for shape in (5, None, 1.5, object())),
    *(lambda before=before, shape=shape: [*before, shape] for before, shape in product(([], [("a", "b")]), SHAPES)),
    *(raising(error, after) for error, after in product(ERRORS, ((), [("a", "b")]))),
    lambda: raising(RuntimeError())().throw(KeyError()),
    lambda: zip(count(), count(), strict=False),
]


@pytest.mark.parametrize(
    "factory", [CallbackMapping, CallbackDict, lambda _: BrokenClass()], ids=["mapping", "dict", "broken __class__"]
)
def test_malformed_headers_fail_only_their_own_job(queue, assert_rejected, factory):
    for items in MALFORMED_ITEMS:
        bad = factory(items)
        with assert_rejected(queue, InvalidArgument) as caught:
            queue.enqueue(ACME, "embed", headers=bad)
        assert len(str(caught.value)) < 200
        with assert_rejected(queue, InvalidArgument):
            queue.enqueue_many(ACME, [JobSpec("embed"), JobSpec("embed", headers=bad)], atomic=True)
        first, rejection, last = queue.enqueue_many(
            ACME, [JobSpec("embed"), JobSpec("embed", headers=factory(items)), JobSpec("embed")], atomic=False
        )
        assert isinstance(rejection, InvalidArgument)
        assert str(rejection).startswith("job 1: ")
        assert first.created_at < last.created_at


@pytest.mark.parametrize("error", [KeyboardInterrupt, MemoryError])
def test_interrupt_and_memory_error_propagate_from_headers(queue, error):
    with pytest.raises(error):
        queue.enqueue(ACME, "embed", headers=CallbackMapping(raising(error)))
    assert queue.list(ACME) == []
