"""Invalid argument values: wrong types, out-of-range sizes, misbehaving subclasses and concurrently modified buffers.

Values that a call could consume, such as iterators, come from FACTORIES.
"""

from __future__ import annotations

import array
import threading
from collections import UserString, deque
from collections.abc import Callable, Iterator
from decimal import Decimal
from fractions import Fraction
from itertools import count, repeat
from random import Random
from typing import Any
from uuid import UUID

from telha_queue import Exact, JobSpec, JobState, Lease, Scope


class CallerError(Exception):
    """Raised by an argument's own methods. The queue may propagate it."""


class LyingStr(str):
    """A str whose overridden methods pass every validation."""

    def isprintable(self) -> bool:
        return True

    def isascii(self) -> bool:
        return True

    def encode(self, *_: Any, **__: Any) -> bytes:
        return b"x"

    def __len__(self) -> int:
        return 1

    def __str__(self) -> str:
        return "fine"

    def __eq__(self, other: object) -> bool:
        return True

    def __hash__(self) -> int:
        return 7

    def __repr__(self) -> str:
        raise CallerError


class LyingInt(int):
    """An int that passes every range check."""

    def __lt__(self, other: object) -> bool:
        return True

    __le__ = __gt__ = __ge__ = __eq__ = __lt__  # type: ignore[assignment]

    def __hash__(self) -> int:
        return 7

    def __index__(self) -> int:
        raise CallerError


class LyingBytes(bytes):
    """Bytes that misreport their length and contents."""

    def __len__(self) -> int:
        return 1

    def __bytes__(self) -> bytes:
        return b"other"

    def __getitem__(self, _: Any) -> Any:
        raise CallerError


class LyingFloat(float):
    """A float that passes every range check."""

    def __le__(self, other: object) -> bool:
        return True

    __ge__ = __lt__ = __gt__ = __le__

    def __round__(self, *_: Any) -> Any:
        return "soon"


class FakeStr:
    """Passes isinstance(x, str) without being a str."""

    __class__ = str  # type: ignore[assignment]

    def __repr__(self) -> str:
        raise CallerError


class LyingUUID(UUID):
    """A UUID whose `bytes` has the wrong length."""

    bytes = b"short"  # type: ignore[assignment]


class UninitializedUUID(UUID):
    """A UUID without a value."""

    def __init__(self) -> None:
        pass


class RaisingIterable:
    """Looks iterable, but raises when iterated."""

    def __iter__(self) -> Iterator[Any]:
        raise CallerError


def raising_generator() -> Iterator[Any]:
    yield JobSpec("x")
    raise CallerError


def forged_uuid(number: Any) -> UUID:
    """Return a UUID with an arbitrary `int`, bypassing validation."""
    uuid = UUID(int=0)
    object.__setattr__(uuid, "int", number)
    return uuid


class MutatingBuffer:
    """A bytearray that another thread keeps modifying and resizing until `stop`."""

    def __init__(self) -> None:
        self.data = bytearray(b"restless" * 64)
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._change, daemon=True)
        self._thread.start()

    def stop(self) -> None:
        self._stop.set()
        self._thread.join()

    def _change(self) -> None:
        for n in count():
            if self._stop.is_set():
                return
            try:
                self.data[n % 64] = n % 256
                self.data.extend(b"y" * 64) if n % 2 else self.data.__delitem__(slice(-64, None))
            except BufferError:  # an exported buffer cannot be resized
                continue


def _released_view() -> memoryview:
    view = memoryview(b"gone")
    view.release()
    return view


HUGE_BYTES = b"x" * (1024 * 1024 + 1)
STRINGS: tuple[Any, ...] = (
    "", "a\0b", "\ud800", "\x1b[2J", "\n", "\u202e", "k" * 128, "k" * 129, "k" * 256, "ä" * 64, "ä" * 65, "ä" * 128,
    "x" * 4096, "x" * 4097, "\U0010ffff", "e\u0301", " ", "refuse", "embed", "x" * 100_000,
)  # fmt: skip
NUMBERS: tuple[Any, ...] = (
    -1, 0, 1, 255, 256, 1000, 1001, 2**31, 2**32 - 1, 2**32, 2**63 - 1, 2**63, 2**64 - 1, 2**64, -(2**63) - 1, 10**5000,
    -(10**5000), True, False, 1.0, -0.0, 0.5, 1e-9, 4e-7, 1e18, 1e308, float("nan"), float("inf"), float("-inf"), 1j,
    Decimal(1), Fraction(1, 3), JobState.PENDING, JobState.DEAD, LyingInt(-5), LyingInt(7), LyingFloat(-1.0), 3,
)  # fmt: skip
BLOBS: tuple[Any, ...] = (
    b"", b"\0", b"embed", b"x" * 5000, HUGE_BYTES, bytearray(b"abc"), bytearray(HUGE_BYTES), memoryview(b"abc"),
    memoryview(b"abcdef")[::2], memoryview(array.array("i", [1, 2, 3])), array.array("b", b"abc"),
    LyingBytes(b"abc" * 9),
    memoryview(bytearray(b"abc")).cast("B", (1, 3)), LyingBytes(HUGE_BYTES),
)  # fmt: skip
OBJECTS: tuple[Any, ...] = (
    None, object(), Ellipsis, type, str, Scope.SYSTEM, Scope.named("acme"), UUID(int=0), UUID(int=2**128 - 1),
    forged_uuid(2**128), forged_uuid(-1), forged_uuid("7"), forged_uuid(None), LyingUUID(int=5),
    (), [], {}, set(), frozenset("ab"), {"a": 1}, [1, 2], ["x", 1], ("a",) * 64, ("a",) * 65, [None],
    [JobSpec("x")], JobSpec("x"), JobSpec(1), JobSpec("x", priority=300), Exact("embed"), Exact(""), Exact("\ud800"),
    UserString("embed"), deque(["a"]), range(5), range(10**12), NotImplemented, FakeStr(),
    Lease(Scope.SYSTEM, UUID(int=5), "w", 1), Lease(None, None, None, None), Lease("a", "b", "c", "d"),
    CallerError, RaisingIterable(), Lease(Scope.SYSTEM, UUID(int=5), "", -1), (Scope.SYSTEM, UUID(int=5), "w", 1),
    [Lease(Scope.SYSTEM, UUID(int=5), "w", 1)],
)  # fmt: skip
FACTORIES: tuple[Callable[[], Any], ...] = (
    lambda: repeat("a"), lambda: repeat(JobSpec("x")), raising_generator, lambda: iter(["a", "b"]),
    lambda: (n for n in range(3)), _released_view, UninitializedUUID, lambda: iter(()),
    lambda: map(JobSpec, ["x", None]), lambda: memoryview(bytearray(9)),
)  # fmt: skip


def invalid_value(rng: Random, buffer: MutatingBuffer) -> Any:
    roll = rng.random()
    if roll < 0.25:
        text = rng.choice(STRINGS)
        return LyingStr(text) if rng.random() < 0.2 else text
    if roll < 0.5:
        return rng.choice(NUMBERS)
    if roll < 0.65:
        return buffer.data if rng.random() < 0.1 else rng.choice(BLOBS)
    if roll < 0.9:
        return rng.choice(OBJECTS)
    return rng.choice(FACTORIES)()
