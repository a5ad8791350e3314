"""Adding fields to a released named tuple without changing it as a sequence, as `os.stat_result` does.

The added fields are stored in the tuple, so construction, attribute access and compiled readers cost no more. Python
code that needs every field must use `_asdict` or the functions here, and never iterate.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterable
from typing import Any, TypeVar, TypeVarTuple

_Class = TypeVar("_Class", bound=type)
_Fields = TypeVarTuple("_Fields")
_ALL = slice(None)
_slice: Callable[[Any, slice], Any] = tuple.__getitem__


def field_names(cls: Any) -> tuple[str, ...]:
    """Return the names of all fields of a named tuple class. `_fields` omits the attribute-only ones."""
    names: tuple[str, ...] = cls.__match_args__
    return names


def field_values(value: tuple[*_Fields]) -> tuple[*_Fields]:
    """Return the values of all fields of a named tuple. Iteration omits the attribute-only ones."""
    values: tuple[*_Fields] = _slice(value, _ALL)
    return values


def attribute_only(*, after: str) -> Callable[[_Class], _Class]:
    """Hide the fields that follow the field `after` from a named tuple's sequence methods and from `_fields`.

    Two instances compare on all fields, and an instance and another tuple on the visible ones. The hash covers only the
    visible fields, because it must equal that of an equal plain tuple.
    """

    def decorate(cls: Any) -> Any:
        names = field_names(cls)
        positions = {name: position for position, name in enumerate(names)}
        length = names.index(after) + 1
        visible = slice(length)

        def sequence_method(function: Callable[..., Any]) -> Callable[..., Any]:
            return lambda self, *args: function(_slice(self, visible), *args)

        def comparison(compare: Callable[[Any, Any], Any]) -> Callable[..., Any]:
            def method(self: Any, other: object) -> Any:
                if isinstance(other, cls):
                    return compare(field_values(self), field_values(other))
                return compare(_slice(self, visible), other) if isinstance(other, tuple) else NotImplemented

            return method

        def _make(subclass: Any, iterable: Iterable[Any]) -> Any:
            values = field_values(iterable) if isinstance(iterable, cls) else tuple(iterable)
            if len(values) != len(names):
                if not length <= len(values) < len(names):
                    raise TypeError(f"Expected {length} to {len(names)} arguments, got {len(values)}")
                values += tuple(cls._field_defaults[name] for name in names[len(values) :])
            return tuple.__new__(subclass, values)

        def _replace(self: Any, /, **changes: Any) -> Any:
            values = [*_slice(self, _ALL)]
            for name, value in changes.items():
                if name not in positions:
                    return replace(self, **changes)  # the original raises for the unknown names
                values[positions[name]] = value
            return tuple.__new__(type(self), values)

        replace = cls._replace
        for name in ("iter", "getitem", "contains", "hash", "mul", "rmul"):
            setattr(cls, f"__{name}__", sequence_method(getattr(tuple, f"__{name}__")))
        for name in ("eq", "ne", "lt", "le", "gt", "ge"):
            setattr(cls, f"__{name}__", comparison(getattr(operator, name)))
        cls.count, cls.index = sequence_method(tuple.count), sequence_method(tuple.index)
        cls.__add__ = sequence_method(operator.add)
        cls.__radd__ = sequence_method(lambda self, other: other + self if isinstance(other, tuple) else NotImplemented)
        cls.__len__ = lambda self: length
        cls._fields = names[visible]
        cls._make = classmethod(_make)
        cls._replace = cls.__replace__ = _replace
        cls._asdict = lambda self: dict(zip(names, field_values(self), strict=True))
        cls.__getnewargs__ = field_values
        cls.__reduce_ex__ = lambda self, protocol: object.__reduce_ex__(self, 2)  # protocols 0 and 1 would iterate
        return cls

    return decorate
