"""Digests of the inputs of steps and children, which show whether a replay gives each stored value to the same item."""

from __future__ import annotations

import json
from collections import defaultdict, deque
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from datetime import date, time, timedelta
from decimal import Decimal
from enum import Enum
from functools import partial
from hashlib import blake2b
from pathlib import PurePath
from types import MethodType
from typing import Any
from uuid import UUID

from telha_queue.job import JobRecord, JobSpec
from telha_queue.workflows.values import fields_of

Call = tuple[object, tuple[Any, ...], Mapping[str, Any]]
"""A function and its arguments."""

DIGEST_BYTES = 8
_new_hash = blake2b(digest_size=DIGEST_BYTES).copy


def _plain_form(value: Any) -> Any:
    """Convert plain data that JSON lacks. Anything else, such as a client, becomes null."""
    if isinstance(value, (set, frozenset)):
        return sorted(map(_text, value))
    if isinstance(value, (bytes, bytearray)):
        return blake2b(value).hexdigest()
    if isinstance(value, (UUID, Decimal, date, time, timedelta, PurePath, Enum)):
        return str(value)
    return fields_of(value)


# `json.dumps` would build this encoder on every call, which takes as long as a replayed step.
# The arguments after `default` are the string encoder, indent, two separators, sort_keys, skipkeys and allow_nan.
_encode: Callable[[Any, int], Sequence[str]] = json.encoder.c_make_encoder(  # type: ignore[attr-defined]
    None, _plain_form, json.encoder.encode_basestring_ascii, None, ":", ",", True, False, True
)


def _text(value: Any) -> str:
    try:
        return "".join(_encode(value, 0))
    except TypeError:  # some dict has keys that JSON cannot hold or sort
        members = fields_of(value) or value
    parts = sorted(map(_text, members.items())) if isinstance(members, dict) else map(_text, members)
    return f"[{','.join(parts)}]"


def canonical(value: Any) -> str:
    """Return a text that is the same for equal plain data in every process and release."""
    try:
        return _text(value)
    except Exception:  # noqa: BLE001  # a cycle, or an object that another thread is changing
        return "null"


def call_digest(function: object, args: tuple[Any, ...], kwargs: Mapping[str, Any]) -> str:
    """Return the digest of a call's plain-data arguments. The object of a method counts if it is immutable data."""
    if type(function) is partial:
        _, args, kwargs = without_partial(function, args, kwargs)
    elif type(function) is MethodType and type(function.__self__).__hash__ not in (None, object.__hash__):
        with suppress(Exception):  # it has a mutable member
            hash(function.__self__)
            args = function.__self__, *args
    if (text := canonical(arguments := (*args, kwargs) if kwargs else args)) == "null":
        text = ",".join(map(canonical, arguments))
    digest = _new_hash()
    digest.update(text.encode())
    return digest.hexdigest()


def without_partial(function: object, args: tuple[Any, ...], kwargs: Mapping[str, Any]) -> Call:
    """Add the arguments that a `partial` has bound."""
    if type(function) is partial:
        return None, function.args + args, {**function.keywords, **kwargs}
    return function, args, kwargs


def value_digest(value: object) -> str:
    """Return the digest of one value."""
    return call_digest(None, (value,), {})


def child_digest(child: JobSpec | JobRecord) -> bytes:
    """Return the digest of a job's kind and payload."""
    digest = _new_hash()
    digest.update(child.kind.encode() + b"\0")
    digest.update(child.payload)
    return digest.digest()


def spec_digest(spec: JobSpec) -> bytes:
    """Like `child_digest`, but empty for an invalid spec, whose enqueue will say what is wrong."""
    try:
        return child_digest(spec)
    except (TypeError, ValueError, AttributeError):
        return b""


def match_children(given: Sequence[bytes], stored: Sequence[bytes | None]) -> list[int] | None:
    """Return, for each position of a gather, the index of its spec in this run.

    `given` has the digests of the specs, and `stored` those of the enqueued children, where known. A child that no
    spec equals gets the spec at its own position. Returns None if that one belongs to another child.
    """
    indexes = {position: position for position, digest in enumerate(stored) if digest == given[position]}
    moved: dict[bytes | None, deque[int]] = defaultdict(deque)
    for index, digest in enumerate(given):
        if index not in indexes:
            moved[digest].append(index)
    for position, wanted in enumerate(stored):
        if position not in indexes:
            indexes[position] = moved[wanted].popleft() if moved[wanted] else position
    taken = set(indexes.values())
    if len(taken) < len(stored):
        return None
    return [*map(indexes.__getitem__, range(len(stored))), *(each for each in range(len(given)) if each not in taken)]
