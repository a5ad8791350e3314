"""Replaces the parts of a value that the TYPED codec cannot use as they are. Requires pydantic."""

from __future__ import annotations

from array import array
from collections import deque
from collections.abc import Callable, Generator, Iterator, Mapping, MappingView
from copy import copy
from functools import partial
from operator import is_
from types import GeneratorType
from typing import Any, get_args, get_origin

from pydantic import BaseModel

from telha_queue.tasks.codecs.numpy_values import from_numpy
from telha_queue.tasks.codecs.signatures import resolve_alias
from telha_queue.tasks.codecs.typed_equality import SCALARS, fields_of, is_plain
from telha_queue.tasks.codecs.typed_items import Items, UnionItems, ValidatorIterator, generate, items_of, was_read

_COLLECTIONS = (list, tuple, set, frozenset, deque)


def to_built_in(value: Any, *, arrays: bool) -> Any:
    """Return an equal value without NumPy scalars, or the argument if it has none. The argument is not modified.

    With `arrays`, also convert arrays, deques, ranges and dict views to lists. Raises ValueError for an iterator whose
    items are unknown, because an earlier attempt to encode the value may have consumed some.
    """
    if type(value) in SCALARS:
        return value
    value = from_numpy(value, arrays=arrays)
    if arrays and isinstance(value, (array, deque, range, MappingView)):
        value = [*value]  # type: ignore[misc]
    elif isinstance(value, Iterator) and not isinstance(value, list):
        if not was_read(value):
            raise ValueError("an iterator can be read only once")
        value = items_of(value)
    return _map_members(partial(to_built_in, arrays=arrays), value)


def names_generator(hint: Any, outer: tuple[Any, ...] = ()) -> bool:
    """Whether an annotation asks for a `Generator`, whose schema is the same as that of an `Iterable`."""
    if hint in outer:  # a recursive alias
        return False
    resolved = resolve_alias(hint)
    is_generator = (get_origin(resolved) or resolved) is Generator
    return is_generator or any(names_generator(each, (*outer, hint)) for each in get_args(resolved))


def read_iterators(value: Any) -> Any:
    """Replace the iterators in unvalidated data with lists, because pydantic's serializer would consume them."""
    if is_plain(value):
        return value
    if hasattr(type(value), "__pydantic_fields__"):
        return read_model_iterators(value)
    if isinstance(value, Iterator) and not isinstance(value, list) and fields_of(value) is None:
        value = items_of(value)
    return _map_members(read_iterators, value)


def read_model_iterators(value: Any) -> Any:
    """Replace the single-use iterators that models have made of their iterables.

    Models are changed in place. Otherwise encoding would leave the caller's model empty for its next use.
    """
    if is_plain(value):
        return value
    if type(value) is ValidatorIterator:
        value = UnionItems(items_of(value))
    if (declared := getattr(type(value), "__pydantic_fields__", None)) is None:
        value = _map_members(read_model_iterators, value)
        if isinstance(value, Items):
            value.rewinds = True
        return value
    for name, member in (fields_of(value) or {}).items():
        is_single_use = name in declared and names_generator(declared[name].annotation)
        if is_single_use and type(member) in (ValidatorIterator, GeneratorType) and not was_read(member):
            # A custom serializer would consume it before its items are known.
            object.__setattr__(value, name, generate(read_model_iterators(items_of(member))))
        elif not is_single_use and (read := read_model_iterators(member)) is not member:
            object.__setattr__(value, name, read)
    return value


def _map_members(convert: Callable[[Any], Any], value: Any) -> Any:
    """Return a copy of a container with converted members, or the value itself if none of them changes."""
    if isinstance(value, _COLLECTIONS):
        if SCALARS.issuperset(map(type, value)) or all(map(is_, members := [*map(convert, value)], value)):
            return value
        return getattr(type(value), "_make", type(value))(members)
    if (fields := fields_of(value)) is not None:
        if isinstance(value, BaseModel):
            fields["__pydantic_extra__"] = value.model_extra
        changed = {name: new for name, old in fields.items() if (new := convert(old)) is not old}
        value = copy(value) if changed else value
        for name, member in changed.items():
            object.__setattr__(value, name, member)
    elif isinstance(value, Mapping):
        pairs = [*value.items()]
        if (converted := _map_members(convert, pairs)) is not pairs and len(result := dict(converted)) == len(pairs):
            return result
    return value
