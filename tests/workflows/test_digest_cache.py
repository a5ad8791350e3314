"""A cached digest equals the one that would be computed, and both equal that of release 0.5.0."""

import gc
import sys
import tracemalloc
from collections import OrderedDict, defaultdict, namedtuple
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import Enum, IntEnum, StrEnum
from hashlib import sha256
from random import Random
from typing import Any
from unittest.mock import Mock
from uuid import UUID

import pytest
from pydantic import BaseModel

from telha_queue._internal._arguments import TextCache, samples
from telha_queue.workflows import inputs
from telha_queue.workflows.inputs import Sample, bounded, call_digest, join_digest, value_digest
from telha_queue.workflows.values import fields_of
from tests.seed import SEED
from tests.selection import scaled

Pair = namedtuple("Pair", "left right")


class Message(BaseModel, extra="allow"):
    role: Any
    content: Any


@dataclass(slots=True)
class Part:
    content: Any


KEYS = [0, 1, -1, -2, 2**70, 2**71, "", "1", "a" * 70, "é" * 3000, "\ud800", b"1", (1, 2), UUID(int=1), UUID(int=2)]
SCALARS = [*KEYS, None, True, 1.0, 0.0, -0.0, Decimal("1.0"), Decimal("1.00"), date(2030, 1, 1), object(), int]
SCALARS += [*Enum("Color", "red blue"), *IntEnum("Level", "low high"), *StrEnum("Role", "user tool"), b"x" * 2000]


def scalar(random):
    if random.random() < 0.2:  # an excerpt omits the difference
        return "x" * 1001 + random.choice("ab") + "x" * random.choice([1000, 70_000])
    return random.choice(SCALARS)


def value(random, mutable, depth=3):
    """Return random data, and append its lists, dicts and objects to `mutable`."""
    if not depth or random.random() < 0.2:
        return scalar(random)

    def member():
        return value(random, mutable, depth - 1)

    def items():
        return [(key, member()) for key in random.sample(random.choice([KEYS, "abcd"]), random.randrange(4))]

    made = random.choice(
        [
            lambda: [member() for _ in range(random.randrange(4))],
            lambda: [member(), member()] * random.choice([40, 170, 500, 501]),
            lambda: dict(items()),
            lambda: OrderedDict(items()),
            lambda: defaultdict(list, items()),
            lambda: set(random.sample(KEYS, 3)),
            lambda: Pair(member(), member()),
            lambda: Part(member()),
            lambda: Message(role="user", content=member()),
            lambda: Message(role="user", content=1, extra=member()),
            lambda: Message.model_construct(content=member()),
            lambda: bytearray(random.choice([b"1", b"2" * 2000])),
        ]
    )()
    mutable.append(made)
    return made


def change(random, target):
    match target:
        case list([_, *_]):
            target[random.choice([0, -1, random.randrange(len(target))])] = scalar(random)
        case dict():
            target[random.choice([*target, "new"])] = scalar(random)
        case set():
            target ^= {random.choice(KEYS)}
        case bytearray():
            target[0] += 1
        case Part():
            target.content = scalar(random)
        case Message():
            setattr(target, random.choice(["content", "extra"]), scalar(random))


def calls(random, count):
    """Yield random arguments, and then the same objects after each of several changes."""
    for _ in range(count):
        mutable = [None]
        args = tuple(value(random, mutable) for _ in range(random.randrange(3)))
        kwargs = {name: value(random, mutable) for name in random.sample("xy", random.randrange(2))}
        for _ in range(5):
            yield args, kwargs
            change(random, random.choice(mutable))


@pytest.fixture(autouse=True)
def computed(monkeypatch):
    monkeypatch.setattr(inputs, "_digests", {})
    monkeypatch.setattr(inputs, "_member_texts", TextCache(inputs.MAX_CACHED_TEXT_BYTES))
    monkeypatch.setattr(inputs, "_digest_arguments", compute := Mock(wraps=inputs._digest_arguments))
    return compute


def test_cached_digest_equals_the_computed_one(computed):
    for args, kwargs in calls(Random(SEED), scaled(400)):
        assert call_digest(print, args, kwargs) == computed(args, kwargs)


def test_digests_equal_those_of_release_0_5():
    digests = [call_digest(print, *call) for call in calls(Random(1), 100)]
    assert sha256(" ".join(digests).encode()).hexdigest()[:16] == "433964923feb9e21"


@pytest.mark.parametrize("count", [1, 200, 5000])
@pytest.mark.parametrize("message", [dict, Message, lambda **fields: Part(fields)], ids=["dict", "model", "dataclass"])
def test_equal_arguments_are_digested_once(computed, message, count):
    for _ in range(2):
        call_digest(print, ([message(role="user", content=f"{n:500}") for n in range(count)],), {"client": object()})
    assert computed.call_count == 1


@pytest.mark.quick
def test_argument_that_changes_while_it_is_digested_is_not_cached(computed):
    expected, items = computed(([1],), {}), [1]
    computed.side_effect = lambda *_: items.append(2) or "of the changed list"
    call_digest(print, (items,), {})
    computed.side_effect = None
    assert call_digest(print, ([1],), {}) == expected


@pytest.mark.quick
def test_proxies_have_the_digest_of_release_0_5():
    lazy = pytest.importorskip("django.utils.functional").SimpleLazyObject
    assert call_digest(print, ([1, lazy(lambda: {1: 2}), lazy(object)],), {}) == "adf6743bc05422cf"


@pytest.mark.quick
def test_cache_is_bounded(monkeypatch):
    monkeypatch.setattr(inputs, "MAX_CACHED_DIGESTS", 10)
    for number in range(25):
        call_digest(print, (number,), {})
        assert 0 < len(inputs._digests) <= 10


def uncached(argument):
    """Return what `bounded` does for an argument that is not a list."""
    if (both := samples(argument, fields_of)) is None:
        return argument
    return Sample(join_digest(value_digest(both[0]), value_digest(both[1]) if both[1] else ""))


class Shifted(list):
    """Its state changes what an index returns, but not what iteration does."""

    shift = 0

    def __getitem__(self, index):
        return super().__getitem__((index + self.shift) % len(self))


class Redacted(str):
    """Its state changes its excerpts, but not its characters."""

    shift = 0

    def __getitem__(self, index):
        return super().__getitem__(index)[self.shift :]


def message(random, mutable):
    content = random.choice(
        [
            lambda: scalar(random),
            lambda: f"{random.randrange(9):{random.choice([1, 64, 65, 2000])}}",
            lambda: value(random, mutable, depth=random.choice([1, 1, 2])),
            lambda: mutable.append(random.choice([Shifted([1, 2, 3]), Redacted("ab" * 1000)])) or mutable[-1],
        ]
    )()
    wrap = random.choice([dict, dict, OrderedDict, Message, lambda **fields: Part(fields), lambda **_: [content]])
    mutable.append(made := wrap(role=random.choice(["user", "tool"]), content=content))
    return random.choice([made, made, made, (made, 1), content])


def conversations(random, count):
    """Yield lists that grow, and whose members change in place. Their lengths are around the limits of a sample."""
    for _ in range(count):
        mutable = [None]
        pool = [message(random, mutable) for _ in range(random.choice([1, 3, 12]))]
        messages = random.choices(pool, k=random.choice([1, 2, 30, 62, 200, 330, 998]))
        for _ in range(6):
            yield messages
            messages.append(random.choice([*pool, message(random, mutable)]))
            if isinstance(target := random.choice(mutable), (Shifted, Redacted)):
                target.shift += 1
            else:
                change(random, target)


@pytest.mark.parametrize("max_bytes", [inputs.MAX_CACHED_TEXT_BYTES, 40_000])
def test_cached_texts_give_the_digest_of_the_uncached_sample(monkeypatch, max_bytes):
    monkeypatch.setattr(inputs, "_member_texts", cache := TextCache(max_bytes))
    for messages in conversations(Random(SEED), scaled(100)):
        assert inputs._bounded_list(messages) == uncached(messages)
    assert 0 < cache.size_bytes <= max_bytes


@pytest.mark.parametrize("count", [100, 1000])
@pytest.mark.parametrize("message", [dict, Message, lambda **fields: Part(fields)], ids=["dict", "model", "dataclass"])
def test_only_new_members_are_encoded(monkeypatch, message, count):
    messages = [message(role="user", content=f"{n:2000}") for n in range(count)]
    bounded(messages)
    monkeypatch.setattr(inputs, "_text", encode := Mock(wraps=inputs._text))
    messages[-1] = message(role="user", content="new" * 700)
    bounded(messages)
    assert encode.call_count == 2  # its excerpts and its checksums


def test_member_that_changes_and_changes_back_does_not_spoil_the_cache(monkeypatch):
    messages, text_of = [{"content": ["a"]}, "x" * 70_000], inputs._text

    def encode_during_a_change(sample):
        messages[0]["content"][0] = "b"
        try:
            return text_of(sample)
        finally:
            messages[0]["content"][0] = "a"

    with monkeypatch.context() as patch:
        patch.setattr(inputs, "_text", encode_during_a_change)
        bounded(messages)
    assert bounded(messages) == uncached(messages)


def test_threads_share_the_cache_while_they_change_a_common_list(monkeypatch):
    monkeypatch.setattr(inputs, "_member_texts", cache := TextCache(100_000))
    states = [{"role": role, "content": content * 9000} for role in "ab" for content in "xy"]
    common = [dict(states[0]) for _ in range(20)]

    def digest(number):
        random = Random(f"{SEED} {number}")
        for messages in conversations(random, scaled(10)):
            random.choice(common).update(random.choice(states))
            bounded(common)
            assert bounded(messages) == uncached(messages)

    interval_secs = sys.getswitchinterval()
    sys.setswitchinterval(1e-5)
    try:
        with ThreadPoolExecutor(4) as threads:
            [*threads.map(digest, range(4))]
    finally:
        sys.setswitchinterval(interval_secs)
    assert [bounded([state] * 20) for state in states] == [uncached([state] * 20) for state in states]
    assert cache.size_bytes <= 100_000


@pytest.mark.parametrize("characters", [1, 60])
def test_memory_of_the_texts_is_bounded(monkeypatch, characters):
    monkeypatch.setattr(inputs, "_member_texts", TextCache(100_000))
    lists = [[[f"{turn} {n:{characters}}"] * 20 for n in range(64)] for turn in range(8)]
    bounded(lists[0])
    tracemalloc.start()
    try:
        for each in lists:
            bounded(each)
            gc.collect()  # empties the interpreter's free lists
            assert tracemalloc.get_traced_memory()[0] <= 100_000
    finally:
        tracemalloc.stop()
