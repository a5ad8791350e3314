"""Undoes what pydantic's `float` loses, even in strict mode: an integer's last digits, or an imaginary part."""

from __future__ import annotations

from collections import deque
from collections.abc import Mapping
from operator import is_
from types import GeneratorType
from typing import Any

from telha_queue.tasks.codecs.numpy_values import from_numpy
from telha_queue.tasks.codecs.typed_items import generate, items_of, was_read

_SHAPES = bytes.maketrans(b"123456789+[:- ", b"0000000000,,,,")
_LONG_INTEGER = b"," + b"0" * len(str(2**53))
_SEQUENCES = (list, tuple, deque)
_SETS = (set, frozenset)
_COLLECTIONS = _SEQUENCES + _SETS
_UNCHANGED = frozenset([float, str, bool, type(None)])


def may_have_large_number(encoded: bytes) -> bool:
    """Whether JSON may have a number above 2**53, where floats begin to skip integers."""
    shape = b"," + encoded.translate(_SHAPES)
    return shape.find(_LONG_INTEGER) >= 0 or shape.find(b"0e0") >= 0


def may_have_long_integer(encoded: bytes | str) -> bool:
    """Like `may_have_large_number`, for one that is written in full."""
    return isinstance(encoded, str) or (b"," + encoded.translate(_SHAPES)).find(_LONG_INTEGER) >= 0


def unrounded(given: Any, valid: Any) -> Any:
    """Copy `valid` with the integers of `given` that it has rounded, or return it if there are none.

    Raises ValueError if it lacks an imaginary part.
    """
    if given is valid or type(given) in _UNCHANGED:
        return valid
    given = items_of(given) if was_read(given) else from_numpy(given)
    if type(valid) is float:
        if isinstance(given, complex) and given.imag and given.real == valid:
            raise ValueError("a float would lose the imaginary part; annotate it as complex, or pass its real part")
        is_rounded = isinstance(given, int) and given != valid and given.bit_length() < 1024 and float(given) == valid
        return int(given) if is_rounded else valid
    if type(valid) is dict and isinstance(given, Mapping) and len(given) == len(valid):
        # A TypedDict reorders its keys, and JSON turns those of other maps into strings.
        members = [given[key] for key in valid] if given.keys() == valid.keys() else [*given.values()]
        old = [*valid.values()]
        return valid if (new := unrounded(members, old)) is old else dict(zip(valid, new, strict=True))
    if type(valid) is GeneratorType and type(given) is list:
        return generate(unrounded(given, items_of(valid)))
    are_collections = isinstance(given, _COLLECTIONS) and isinstance(valid, _COLLECTIONS)
    if not are_collections or _UNCHANGED.issuperset(map(type, given)):
        return valid
    if isinstance(given, _SETS) or isinstance(valid, _SETS):
        return _unrounded_set(given, valid)
    if len(given) != len(valid) or all(map(is_, new := [*map(unrounded, given, valid)], valid)):
        return valid
    return getattr(type(valid), "_make", type(valid))(new)


def _unrounded_set(given: Any, valid: Any) -> Any:
    """Members have no positions to pair them by, and rounding may have merged some."""
    if set(map(type, valid)) != {float}:
        return valid
    members = [*map(from_numpy, given)]
    if not all(type(each) in (int, float, complex) for each in members):
        return valid
    floats = [float(each.real) for each in members]
    exact = unrounded(members, floats)
    return type(valid)(sorted(exact)) if exact is not floats and {*floats} == {*valid} else valid
