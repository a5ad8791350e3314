"""Direct calls (ext/python/direct_calls.pxd) give the same replies and stored rows as the general path."""

import re
import shutil
from contextlib import closing, contextmanager
from unittest.mock import Mock
from uuid import UUID

import pytest

from telha_queue import JobSpec, Queue, Scope
from telha_queue._internal._facade import token
from telha_queue.config import MAX_BATCH_BYTES, MAX_US
from telha_queue.engines.interface import MAX_LEASE_BYTES, FailureInfo, LeaseToken, NewJob
from telha_queue.engines.rules.updates import fenced
from telha_queue.errors import LeaseConflict, PayloadTooLarge
from telha_queue.job import Cause
from telha_queue.model.transitions import Command, Operation
from telha_queue.server.throughput import ThroughputCounter
from telha_queue.shared.protocol import encode
from telha_queue.testing import START_US, ManualClock
from tests.conftest import FAST_CONFIG
from tests.rocks.conftest import COLUMN_FAMILIES
from tests.torture.server.shared_frames import SCOPE, dial, frame, serving

LIMIT_BYTES = 5000
CONFIG = FAST_CONFIG.replace(max_payload_bytes=LIMIT_BYTES)
KINDS = ("k", False), ("seed", True)
TTL_US = 10**9
NAMES = "", " ~", "\x1f", "\x7f", "é", "\ud800", *("k" * size for size in (128, 129, 255, 256))
BLOBS = b"", *(b"x" * size for size in (4096, 4097, LIMIT_BYTES, LIMIT_BYTES + 1))
BOUNDARIES = {
    str: NAMES,
    bytes: (*BLOBS, bytes(32), bytes(31) + b"\1", b"\1" + bytes(31), bytes(31), bytes(33)),
    int: (-1, 0, 1, 1000, 1001, MAX_US, MAX_US + 1, MAX_LEASE_BYTES, MAX_LEASE_BYTES + 1, 2**63),
    bool: (False, True),
}


class Terms(tuple):
    """The argument of `finish_many` that is sent encoded."""


class GeneralPath:
    """An engine proxy, which the loop does not bypass."""

    def __init__(self, engine):
        self.engine = engine

    def __getattr__(self, name):
        return getattr(self.engine, name)


def job(kind="kind", payload=b"payload", key=None, **options):
    return NewJob(kind, payload, 7, None, key, None, **options)


TERMS = Terms((SCOPE.key, KINDS, "worker", TTL_US, (2, 100, KINDS)))
ARGUMENTS = {
    "enqueue": lambda a, b: (SCOPE.key, job()),
    "enqueue_many": lambda a, b: (SCOPE.key, [job(key="key"), job(group="group"), job(cost=0)], False),
    "lease_next": lambda a, b: (SCOPE.key, KINDS, "worker", TTL_US),
    "lease_many": lambda a, b: (SCOPE.key, 2, 10**6, KINDS, "worker", TTL_US),
    "complete": lambda a, b: (a, False, b"result"),
    "complete_many": lambda a, b: ([a, b], False, False),
    "complete_and_lease": lambda a, b: (a, KINDS, TTL_US),
    "finish_many": lambda a, b: ([a, b], [b"result", None], [], False, 2, TERMS),
    "progress": lambda a, b: (a, 10**6, "text", 0),
    "checkpoint": lambda a, b: (a, b"position", True, 0),
    "transact": lambda a, b: (
        [
            (*fenced(a, Command(Operation.COMPLETE), b"result"),),
            (*fenced(b, Command(Operation.RESET)),),
            (*fenced(b, Command(Operation.PROGRESS, progress=10**6, detail="text")),),
        ],
        [(SCOPE.key, [job()])],
        [(b"\1fkey", b"value"), (b"\1fold", None)],
    ),
}
"""Valid arguments before `now_us`, given two lease tokens."""


def variants(value):
    """Yield copies of a value, each with one part at or beyond a boundary, or of another type."""
    yield from (None, 2, b"x", "x", *BOUNDARIES.get(type(value), ()))
    if isinstance(value, NewJob):
        yield from (job(**{field: name}) for field in ("kind", "key", "group") for name in NAMES)
        yield from (job(payload=payload) for payload in BLOBS)
        yield from (job(cost=10**12), job(key="key", payload=b"conflict"), job(headers=("a", "b")))
    elif isinstance(value, LeaseToken):
        scope, job_id, generation = value.scope, value.job_id, value.lease_generation
        yield from (LeaseToken(scope, job_id, name, generation) for name in NAMES if name != "\ud800")
        yield from (LeaseToken(other, job_id, "worker", generation) for other in (None, bytes(32)))
        yield from (LeaseToken(scope, job_id, "worker", 2**64 - 1), LeaseToken(scope, bytes(16), "worker", generation))
    elif isinstance(value, Command):
        yield from (value._replace(operation=each) for each in Operation)
        for name in Command._fields[1 : 15 if value.progress else 9]:
            yield from (value._replace(**{name: each}) for each in variants(getattr(value, name)))
    elif value == b"\1fkey":
        yield from (bytes([size]) + b"f" * (size + rest) for size in (0, 1, 64, 65) for rest in (-1, 0, 1, 1024, 1025))
    elif isinstance(value, (tuple, list)):
        yield from (list(value), value[:-1], value[:0], *(value[:1] * count for count in (2, 64, 65, 1000, 1001)))
        yield [FailureInfo("error", True, None, Cause.ERROR)]
        for i, item in enumerate(value):
            yield from (type(value)([*value[:i], each, *value[i + 1 :]]) for each in variants(item))


def body(method, args, call_id, now_us=START_US):
    args = (encode(tuple(each)) if isinstance(each, Terms) else each for each in args)
    return encode((method, (*args, now_us), call_id))


def requests(method, leases):
    """Yield the bodies of valid, borderline and invalid requests, most with leases that no earlier one has used."""
    sequences = iter(range(START_US, 2 * START_US))

    def fresh():
        return ARGUMENTS[method](leases.pop(), leases.pop())

    def call_id():
        return bytes(16), next(sequences), False

    yield from (body(method, args, call_id()) for args in [fresh()] * 2)
    for i, argument in enumerate(fresh()):
        for n, _ in enumerate(variants(argument)):
            args = fresh()
            yield body(method, (*args[:i], [*variants(args[i])][n], *args[i + 1 :]), call_id())
    for now_us in (-1, 0, START_US + 1, 2**63, None):
        yield body(method, fresh(), call_id(), now_us)
    slot, sequence, _ = call_id()
    for odd_id in (None, (slot, 0, False), (slot[1:], sequence, False), (slot, sequence, 0), (slot, sequence), ()):
        yield body(method, fresh(), odd_id)
    args = fresh()
    yield from (body(method, args, (slot, sequence, is_retry)) for is_retry in (False, True))
    yield body(method, fresh(), None) + b"N"
    for at in range(len(body(method, args, None)) - 9):  # a changed `now_us` could move the clock by centuries
        valid = body(method, fresh(), None)
        yield from (valid[:at], valid[:at] + bytes([valid[at] ^ 1]) + valid[at + 1 :])


def exchange(directory, bodies):
    """Return the raw reply to each request, which is empty if the owner disconnects."""
    replies, channel = [], dial(directory)
    for each in bodies:
        channel.sock.sendall(frame(each))
        with channel.sock.makefile("rb") as stream:
            replies.append(stream.read(int.from_bytes(stream.read(4), "little")))
        if not replies[-1]:
            channel.close()
            channel = dial(directory)
    channel.close()
    return replies


def run(directory, bodies, wrap):
    """Return the replies and then all stored rows, with the random job ids replaced by their ranks."""
    with Queue.open(directory, CONFIG, ManualClock()) as queue:
        store = queue._engine
        queue._engine = wrap(store)
        with serving(queue, directory):
            replies = exchange(directory, bodies)
        families = {name: store.scan_rows(i, b"", b"", 10**6, 2**40) for i, name in enumerate(COLUMN_FAMILIES)}
    ranks = {}
    for rank, (job_id, _) in enumerate(families["ids"]):
        ranks[job_id] = ranks[str(UUID(bytes=job_id)).encode()] = b"<%d>" % rank
    forms = {re.escape(key[:5]) + b".{%d}" % (len(key) - 5) for key in ranks}
    pattern = re.compile(b"|".join(forms), re.DOTALL)
    rows = [key + value for family in families.values() for key, value in family]
    return [pattern.sub(lambda match: ranks.get(match[0], match[0]), each) for each in replies + rows]


def lease_tokens(queue, count):
    queue.enqueue_many(SCOPE, [JobSpec("seed")] * count)
    return [token(lease) for lease in queue.lease_many(SCOPE, count, worker_id="worker")]


@pytest.mark.parametrize("method", ARGUMENTS)
def test_both_paths_give_the_same_replies_and_rows(tmpfs_path, method):
    direct, general = tmpfs_path / "direct", tmpfs_path / "general"
    with Queue.open(direct, CONFIG, ManualClock()) as queue:
        leases = [each for _ in range(8 if method == "transact" else 2) for each in lease_tokens(queue, 1000)]
        bodies = [*requests(method, leases)]
        for _ in range(2):
            queue.enqueue_many(SCOPE, [JobSpec("seed", b"payload")] * 1000)
    shutil.copytree(direct, general)
    results = run(direct, bodies, lambda store: store), run(general, bodies, GeneralPath)
    for i, (actual, expected) in enumerate(zip(*results, strict=True)):
        assert actual == expected, bodies[i : i + 1]


@contextmanager
def connected(directory, config=CONFIG):
    with Queue.open(directory, config) as queue, serving(queue, directory), closing(dial(directory)) as channel:
        yield queue, lambda method, *args: channel.call(method, (*args, 0), (bytes(16), queue.now_us(), False))


@pytest.mark.parametrize("is_counted", [False, True])
def test_frequent_calls_use_the_owners_clock_and_no_engine_method(tmpfs_path, is_counted):
    with connected(tmpfs_path / "queue") as (queue, call):
        leases, counter, start_us = lease_tokens(queue, 22), ThroughputCounter(), queue.now_us()
        vars(queue._engine).update(dict.fromkeys((*ARGUMENTS, "update"), Mock(side_effect=AssertionError)))
        if is_counted:
            counter.watch(queue)
        for method, arguments in ARGUMENTS.items():
            args = arguments(leases.pop(), leases.pop())
            call(method, *(encode(tuple(each)) if isinstance(each, Terms) else each for each in args))
        assert min(each.created_at for each in queue.list(kinds="kind")) >= start_us
        assert counter.totals(SCOPE) == counter.totals(None) == (7 * is_counted, 0)
        assert sum(done for key, (done, _) in counter.by_kind().items() if key != SCOPE.key) == 7 * is_counted


@pytest.mark.quick
def test_rejected_completions_are_not_counted(tmpfs_path):
    with connected(tmpfs_path / "queue") as (queue, call):
        (first, second, third), counter = lease_tokens(queue, 3), ThroughputCounter()
        counter.watch(queue)
        call("complete_many", [first, first], False, False)
        call("finish_many", [first, second], None, [], False, 0, None)
        for method, *args in (
            ("complete", first, False, None),
            ("complete_and_lease", first, None, TTL_US),
            ("complete_many", [third, first], False, True),
        ):
            with pytest.raises(LeaseConflict):
                call(method, *args)
        assert (counter.totals(SCOPE), counter.totals(Scope.SYSTEM)) == ((2, 0), (0, 0))


def test_total_size_of_a_batch_is_limited(tmpfs_path):
    blobs = [bytes(MAX_BATCH_BYTES), b"x"]
    with connected(tmpfs_path / "queue", FAST_CONFIG.replace(max_payload_bytes=MAX_BATCH_BYTES)) as (queue, call):
        with pytest.raises(PayloadTooLarge):
            call("enqueue_many", SCOPE.key, [job(payload=blob) for blob in blobs], False)
        with pytest.raises(PayloadTooLarge):
            call("finish_many", lease_tokens(queue, 2), blobs, [], False, 0, None)
