"""Reduces a large argument of a step to a sample, because every call is digested, even one that is only replayed."""

from __future__ import annotations

from itertools import islice
from typing import Any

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


def is_small(value: Any) -> bool:
    """Whether a value has at most `MAX_MEMBERS`. It visits no more than those."""
    remaining, unvisited = MAX_MEMBERS, [value]
    while unvisited and remaining >= 0:
        if type(value := unvisited.pop()) in _SCALARS:
            continue
        if isinstance(value, _STRINGS):
            remaining -= len(value) // _MEMBER_CHARACTERS
        elif members := value if isinstance(value, _COLLECTIONS) else fields_of(value):
            remaining -= len(members)
            if remaining >= 0:
                unvisited += members
                unvisited += members.values() if isinstance(members, dict) else ()
    return remaining >= 0


def sample(value: Any, budget: int = _SAMPLE_MEMBERS, depth: int = _SAMPLE_DEPTH) -> Any:
    """Replace each collection and long string with its length and a part, keeping at most `budget` members.

    The members of a collection share its budget equally, so that a large one cannot hide the id beside it.
    """
    if isinstance(value, _STRINGS):
        if len(value) <= (size := _MEMBER_CHARACTERS * (1 + budget // 16)):
            return value
        return [len(value), value[:size], value[:: len(value) // size], value[-size:]]
    members: Any = value if isinstance(value, _COLLECTIONS) else fields_of(value)
    if members is None:
        return value
    width = min(len(members), budget, _SAMPLE_WIDTH)
    if not width or not depth or isinstance(members, (set, frozenset)):  # a set has no part that every process picks
        return [len(members)]
    share = budget // width - 1
    if isinstance(members, dict):
        items = islice(members.items(), width)
        part: Any = {_hashable(sample(key, share, 1)): sample(each, share, depth - 1) for key, each in items}
    else:  # evenly spaced, from the first to the last
        indexes = (index * (len(members) - 1) // max(width - 1, 1) for index in range(width))
        part = [sample(members[index], share, depth - 1) for index in indexes]
    return [len(members), part]


def _hashable(key: Any) -> Any:
    """Let the sample of a key be a key again."""
    if isinstance(key, dict):
        key = [*key.values()]
    return tuple(map(_hashable, key)) if isinstance(key, list) else key
