"""The values of `Iterable` annotations in the TYPED codec. Encoding reads each several times, and so may a handler."""

from __future__ import annotations

import weakref
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from itertools import chain
from typing import Any

from pydantic_core import SchemaValidator, core_schema

from telha_queue.tasks.codecs.numpy_values import from_numpy

ValidatorIterator: type[Iterator[Any]] = type(SchemaValidator(core_schema.generator_schema()).validate_python(()))
"""The single-use iterator that pydantic makes of an iterable."""

_read: ContextVar[dict[int, tuple[object, list[Any] | Exception]]] = ContextVar("telha_read_iterables")
"""By id, each iterable and the outcome of reading it. Holding the iterable keeps its id unique."""


class _Loop(chain[Any]):
    """An iterator that supports weak references."""


class Items(list[Any]):
    """A decoded iterable: a list that also supports `next`.

    A model's serializer calls `next`, and so may a handler. From then on, the value is a single-use iterator, which
    shares its position with a loop in progress.
    """

    rewinds = False
    """Whether it is whole again once `next` reaches the end. A model's serializer reads it that way each time."""
    _iterator: Iterator[Any] | None = None
    _loop: weakref.ref[Iterator[Any]] | None = None

    def __iter__(self) -> Iterator[Any]:
        if self._iterator is not None:
            return self._iterator
        loop = _Loop(super().__iter__())
        self._loop = weakref.ref(loop)
        return loop

    def __next__(self) -> Any:
        if self._iterator is None:
            loop = self._loop() if self._loop and not self.rewinds else None
            self._iterator = loop or iter(self[:])  # a copy avoids a reference cycle
        try:
            return next(self._iterator)
        except StopIteration:
            if self.rewinds:
                self._iterator = None
            raise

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


def is_iterable(value: Any) -> bool:
    """Whether a value has items. Does not call its `__iter__`, which may work only once."""
    if isinstance(value, Iterable):
        return from_numpy(value, arrays=False) is value  # an array without dimensions is a scalar
    try:
        iter(value)  # succeeds for a sequence that has only `__getitem__`
    except TypeError:
        return False
    return True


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


def generate(items: list[Any]) -> Iterator[Any]:
    """Return a generator whose items `items_of` knows within `reading_once`, even after it is consumed."""
    generator = (each for each in items)
    _read.get({})[id(generator)] = generator, items
    return generator
