"""Compares the ORM objects in the calls of steps by their primary keys, which the digest of plain data omits.

A loop over a query whose result has changed would otherwise give each row the stored value of another.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator, Mapping
from functools import lru_cache, partial
from types import FunctionType, MethodType
from typing import Any

from telha_queue.workflows.inputs import SCALARS, arguments_of, canonical, captured_variables, value_digest

RowKeys = dict[str, str]
"""A digest for each input that is a saved row, or a collection of them, by its position or name."""
_COLLECTIONS = list, tuple, set, frozenset


def row_keys_of(function: object, args: tuple[Any, ...], kwargs: Mapping[str, Any]) -> RowKeys | None:
    """Return the keys in a call, or None if it has none."""
    if "django.db.models" not in sys.modules and "sqlalchemy.orm" not in sys.modules:
        return None
    if args and not kwargs and type(function) is FunctionType and SCALARS.issuperset(map(type, args)):
        return None
    inputs = _inputs(function, args, kwargs)
    return {str(label): value_digest(keys) for label, value in inputs if (keys := _keys_of(value))} or None


def are_other_rows(stored: RowKeys, given: RowKeys) -> bool:
    """Only rows that are saved in both runs count, because a replay omits the step that saves or deletes one."""
    return any(stored.get(label, digest) != digest for label, digest in given.items())


def _inputs(function: Any, args: tuple[Any, ...], kwargs: Mapping[str, Any]) -> Iterator[tuple[object, object]]:
    if type(function) is partial:
        function, args, kwargs = function.func, *arguments_of(function, args, kwargs)
    yield from enumerate(args)
    yield from kwargs.items()
    if type(function) is MethodType:
        yield "self", function.__self__
    elif type(function) is FunctionType and not (args or kwargs):
        variables = *enumerate(function.__defaults__ or ()), *captured_variables(function)
        yield from (each for each in variables if type(each[1]) not in _COLLECTIONS)  # steps may fill those


def _keys_of(value: Any) -> list[str]:
    """Return no keys unless every row has one. They are sorted, because a query need not have an order."""
    keys = []
    for row in value if type(value) in _COLLECTIONS else (value,):
        cls: type = type(row)
        if (read_key := _key_reader(cls)) is None or (key := read_key(row)) is None:
            return []
        keys.append(canonical(key))
    return sorted(keys)


@lru_cache(1024)
def _key_reader(cls: type) -> Callable[[Any], object] | None:
    """Return a function that gives an object's primary key without a query, if the class is a model."""
    if issubclass(cls, getattr(sys.modules.get("django.db.models"), "Model", ())):
        return lambda row: None if row._state.adding else row.pk  # a new object may have a random default
    if (mapper_class := getattr(sys.modules.get("sqlalchemy.orm"), "Mapper", None)) is not None:
        inspect = sys.modules["sqlalchemy"].inspect
        if isinstance(inspect(cls, raiseerr=False), mapper_class):
            return lambda row: getattr(inspect(row, raiseerr=False), "identity", None)  # a class can be unmapped again
    return None
