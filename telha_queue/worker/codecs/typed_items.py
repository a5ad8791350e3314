"""The values of `Iterable` annotations in the TYPED codec. Encoding reads each several times, and so may a handler."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from itertools import islice
from typing import Any

from pydantic_core import SchemaValidator, core_schema

ValidatorIterator: type[Iterator[Any]] = type(SchemaValidator(core_schema.generator_schema()).validate_python(()))
"""The single-use iterator that pydantic makes of an iterable."""

_read: ContextVar[dict[int, tuple[object, list[Any] | Exception]]] = ContextVar("telha_read_iterables")
"""By id, each iterable and the outcome of reading it. Holding the iterable keeps its id unique."""


class Items(list[Any]):
    """A decoded iterable: a list that also supports `next`.

    Pydantic's serializers call `next` on such a value, and so may handlers written for release 0.3.0. A loop skips the
    items that `next` has returned. When `next` reaches the end, the next reader starts at the beginning.
    """

    _position = 0

    def __iter__(self) -> Iterator[Any]:
        return islice(super().__iter__(), self._position, None)

    def __next__(self) -> Any:
        if self._position >= len(self):
            self._position = 0
            raise StopIteration
        self._position += 1
        return self[self._position - 1]

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), ([*self],)


class UnionItems(Items):
    """Items whose annotation may offer the same data both as a model and as a dict, as API clients do."""


@contextmanager
def reading_once() -> Iterator[None]:
    """Make `items_of` remember its results until the outermost of these blocks ends."""
    token = _read.set(_read.get({}))
    try:
        yield
    finally:
        _read.reset(token)


def items_of(iterable: Iterable[Any]) -> list[Any]:
    """Return the items of an iterable, which within `reading_once` are the same each time."""
    read = _read.get({})
    if id(iterable) not in read:
        try:
            read[id(iterable)] = iterable, [*iterable]
        except Exception as error:  # noqa: BLE001  # a second reader would find a failed generator empty
            read[id(iterable)] = iterable, error
    if isinstance(outcome := read[id(iterable)][1], Exception):
        raise outcome
    return outcome


def was_read(value: object) -> bool:
    """Whether `items_of` remembers this value."""
    return id(value) in _read.get(())
