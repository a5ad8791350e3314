"""Reduces a large argument of a step to a sample, because every call is digested, even one that is only replayed."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from itertools import islice
from typing import Any
from zlib import crc32

from telha_queue.workflows.values import fields_of

MAX_MEMBERS = 1000
"""Of a small argument, at all depths. A shared member counts once for each path to it."""
_MEMBER_CHARACTERS = 64
"""This much of a string counts as one more member."""
_SAMPLE_MEMBERS = 500
_SAMPLE_WIDTH = 64
_SAMPLE_DEPTH = 16
_SCALARS = frozenset({int, float, bool, type(None)})
_STRINGS = (str, bytes, bytearray)
_COLLECTIONS = (dict, list, tuple, set, frozenset)
_MIN_CACHED_CHARACTERS = 1024
_MAX_CACHED_STRINGS = 8192
_checksums: dict[tuple[type, int, int], int] = {}
"""By type, length and hash. A string remembers its hash, so a lookup neither reads it again nor keeps it alive."""


def is_small(value: Any, counts_characters: bool = True) -> bool:
    """Whether a value has at most `MAX_MEMBERS`. It visits no more than those."""
    remaining, unvisited = MAX_MEMBERS, [value]
    while unvisited and remaining >= 0:
        if type(value := unvisited.pop()) in _SCALARS:
            continue
        if isinstance(value, _STRINGS):
            remaining -= len(value) // _MEMBER_CHARACTERS if counts_characters else 0
        elif members := value if isinstance(value, _COLLECTIONS) else fields_of(value):
            remaining -= len(members)
            if remaining >= 0:
                unvisited += members
                unvisited += members.values() if isinstance(members, dict) else ()
    return remaining >= 0


def samples(value: Any) -> tuple[Any, Any]:
    """Return a sample with an excerpt of each long string, and one with their checksums, or None if there are none.

    The second has every member if only its strings make the value large.
    """
    has_long_string = False

    def excerpt(string: Any, size: int) -> list[Any]:
        nonlocal has_long_string
        has_long_string = True
        return [string[:size], string[:: len(string) // size], string[-size:]]

    with_excerpts = _sample(value, excerpt)
    if is_small(value, counts_characters=False):
        with suppress(RecursionError, TypeError):  # deep nesting, or a key that has an unhashable field
            return with_excerpts, _with_checksums(value)
    return with_excerpts, _sample(value, lambda string, _: [_checksum(string)]) if has_long_string else None


def _with_checksums(value: Any) -> Any:
    """Like `_sample`, but keep every member, and replace each long string with its length and checksum."""
    if type(value) in _SCALARS:
        return value
    if isinstance(value, _STRINGS):
        return value if len(value) <= _MEMBER_CHARACTERS else [len(value), _checksum(value)]
    members = value if isinstance(value, _COLLECTIONS) else fields_of(value)
    if members is None:
        return value
    if isinstance(members, dict):
        whole: Any = {_hashable(_with_checksums(key)): _with_checksums(each) for key, each in members.items()}
    elif isinstance(members, (set, frozenset)):
        whole = frozenset(_hashable(_with_checksums(each)) for each in members)
    else:
        whole = [*map(_with_checksums, members)]
    return [len(members), whole]


def _checksum(string: str | bytes | bytearray) -> int:
    if len(string) < _MIN_CACHED_CHARACTERS or isinstance(string, bytearray):
        return _crc32(string)
    content_hash = str.__hash__(string) if isinstance(string, str) else bytes.__hash__(string)  # not a subclass's own
    key = type(string), len(string), content_hash
    if (checksum := _checksums.get(key)) is None:
        if len(_checksums) >= _MAX_CACHED_STRINGS:
            _checksums.clear()
        checksum = _checksums[key] = _crc32(string)
    return checksum


def _crc32(string: str | bytes | bytearray) -> int:
    return crc32(str.encode(string, errors="surrogatepass") if isinstance(string, str) else string)


def _sample(
    value: Any, shorten: Callable[[Any, int], list[Any]], budget: int = _SAMPLE_MEMBERS, depth: int = _SAMPLE_DEPTH
) -> Any:
    """Replace each collection and long string with its length and a part, keeping at most `budget` members.

    The members of a collection share its budget equally, so that a large one cannot hide the id beside it.
    """
    if isinstance(value, _STRINGS):
        if len(value) <= (size := _MEMBER_CHARACTERS * (1 + budget // 16)):
            return value
        return [len(value), *shorten(value, size)]
    members: Any = value if isinstance(value, _COLLECTIONS) else fields_of(value)
    if members is None:
        return value
    width = min(len(members), budget, _SAMPLE_WIDTH)
    if not width or not depth or isinstance(members, (set, frozenset)):  # a set has no part that every process picks
        return [len(members)]
    share = budget // width - 1
    if isinstance(members, dict):
        items = islice(members.items(), width)
        part: Any = {
            _hashable(_sample(key, shorten, share, 1)): _sample(each, shorten, share, depth - 1) for key, each in items
        }
    else:  # evenly spaced, from the first to the last
        indexes = (index * (len(members) - 1) // max(width - 1, 1) for index in range(width))
        part = [_sample(members[index], shorten, share, depth - 1) for index in indexes]
    return [len(members), part]


def _hashable(key: Any) -> Any:
    """Let the sample of a key be a key again."""
    if isinstance(key, dict):
        key = [*key.values()]
    return tuple(map(_hashable, key)) if isinstance(key, list) else key
