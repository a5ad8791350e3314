"""A cached digest equals the one that would be computed, and both equal that of release 0.5.0."""

from collections import OrderedDict, defaultdict, namedtuple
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

from telha_queue.workflows import inputs
from telha_queue.workflows.inputs import call_digest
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


def test_argument_that_changes_while_it_is_digested_is_not_cached(computed):
    expected, items = computed(([1],), {}), [1]
    computed.side_effect = lambda *_: items.append(2) or "of the changed list"
    call_digest(print, (items,), {})
    computed.side_effect = None
    assert call_digest(print, ([1],), {}) == expected


def test_proxies_have_the_digest_of_release_0_5():
    lazy = pytest.importorskip("django.utils.functional").SimpleLazyObject
    assert call_digest(print, ([1, lazy(lambda: {1: 2}), lazy(object)],), {}) == "adf6743bc05422cf"


def test_cache_is_bounded(monkeypatch):
    monkeypatch.setattr(inputs, "MAX_CACHED_DIGESTS", 10)
    for number in range(25):
        call_digest(print, (number,), {})
        assert 0 < len(inputs._digests) <= 10
