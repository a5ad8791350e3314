"""Decides whether two payloads are the same call of a task, when an idempotency key is repeated."""

from __future__ import annotations

from collections import OrderedDict, deque
from collections.abc import Iterator, Mapping, Set
from datetime import datetime, time
from decimal import Decimal
from functools import partial
from typing import Any

from telha_queue.tasks.codecs import Codec
from telha_queue.tasks.codecs.numpy_values import from_numpy
from telha_queue.workflows.values import fields_of


def have_same_arguments(codec: Codec, stored: bytes, given: bytes) -> bool:
    """Whether both payloads can be decoded, and have equal values of the same types."""
    try:
        return _is_same(codec.decode(stored), codec.decode(given))
    except Exception:  # noqa: BLE001  # codecs, validators and __eq__ are user code; the conflict then stands
        return False


def _is_same(one: Any, other: Any, in_iterable: bool = False) -> bool:
    """Stricter than ==, for which 1 is True. Taking another call for a repeat would lose its job. `one` is stored."""
    if type(one) is not type(other):
        return False
    if one is None or isinstance(one, (str, bytes, int)):
        return bool(one == other)
    if isinstance(one, (float, Decimal, datetime, time)):  # NaN equals itself; precision and UTC offsets count
        return str(one) == str(other)
    is_same = partial(_is_same, in_iterable=in_iterable or isinstance(one, Iterator))
    if isinstance(one, OrderedDict):
        return is_same([*one.items()], [*other.items()])
    if isinstance(one, Mapping):
        return is_same(set(one), set(other)) and all(is_same(member, other[key]) for key, member in one.items())
    if isinstance(one, Set):
        partners = {member: member for member in other}
        return one == other and all(is_same(member, partners[member]) for member in one)
    if isinstance(one, (list, tuple, deque, Iterator)):
        one, other = [*one], [*other]
        return len(one) == len(other) and all(map(is_same, one, other))
    if (built_in := from_numpy(one)) is not one:
        return is_same(built_in, from_numpy(other))
    if (fields := fields_of(one)) is not None:
        private = [getattr(each, "__pydantic_private__", None) for each in (one, other)]
        return is_same(fields, fields_of(other)) and is_same(*private) and _sets_same_fields(one, other, in_iterable)
    return (one == other) is True


def _sets_same_fields(stored: Any, given: Any, in_iterable: bool) -> bool:
    """Compare what `exclude_unset` reveals, except for an iterable's model that has all fields, as 0.3.0 stored it."""
    names = getattr(stored, "__pydantic_fields_set__", None)
    if names is None or names == given.__pydantic_fields_set__:
        return True
    return in_iterable and all(
        name in names or field.exclude or (field.exclude_if and field.exclude_if(getattr(stored, name)))
        for name, field in type(stored).model_fields.items()
    )
