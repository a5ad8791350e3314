"""Sets that iterate in the same order in every process. The order of a built-in set depends on the hash seed."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import cache
from importlib import import_module
from operator import is_
from typing import Any

from telha_queue.workflows.inputs import canonical
from telha_queue.workflows.values import extra_fields_of, fields_of

_SCALARS = frozenset([str, int, float, bool, bytes, type(None)])
_DERIVING_METHODS = (
    *("copy", "union", "intersection", "difference", "symmetric_difference"),
    *(f"__{side}{operator}__" for operator in ("or", "and", "sub", "xor") for side in ("", "r")),
)


def sort_key(member: object) -> tuple[Any, ...]:
    """Order integers and strings naturally, and other values by their contents."""
    if isinstance(member, (int, str)):
        return isinstance(member, str), member
    return 2, canonical(member), repr(member)


class _Ordered:
    """Sorts a set when it is iterated. The sets that its methods return are ordered too."""

    __slots__ = ()

    def __init_subclass__(cls) -> None:
        def deriving(method: Callable[..., Any]) -> Callable[..., Any]:
            def derive(self: Any, *others: Any) -> Any:
                result = method(self, *others)
                return result if result is NotImplemented else type(self)(result)

            return derive

        for name in _DERIVING_METHODS:
            setattr(cls, name, deriving(getattr(cls, name)))

    def __iter__(self) -> Iterator[Any]:
        return iter(sorted(super().__iter__(), key=sort_key))  # type: ignore[misc]

    def __repr__(self: Any) -> str:
        members = f"{{{', '.join(map(repr, self))}}}" if self else ""
        return f"frozenset({members})" if isinstance(self, frozenset) else members or "set()"


class OrderedSet(_Ordered, set[Any]):
    """A `set` in a workflow."""

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), ([*self],)

    def pop(self) -> Any:
        """Remove the lowest member. Members that are added between two calls come after those already present."""
        waiting = vars(self).setdefault("_waiting", deque())
        while self:
            if not waiting:
                waiting.extend(self)
            if (member := waiting.popleft()) in self:
                self.remove(member)
                return member
        return super().pop()


class OrderedFrozenSet(_Ordered, frozenset[Any]):
    """A `frozenset` in a workflow."""


class InsertionOrderedSet(set[Any]):
    """A set of objects that cannot be sorted, such as futures. Their order does not depend on the other members."""

    def __init__(self, members: Iterable[Any] = ()) -> None:
        self._order = dict.fromkeys(members)
        """It may have removed members, and lack those that a method other than `add` has added."""
        super().__init__(self._order)

    def __iter__(self) -> Iterator[Any]:
        self._order = dict.fromkeys([*filter(self.__contains__, self._order), *super().__iter__()])
        return iter([*self._order])

    def add(self, member: Any) -> None:
        """Add a member after the others."""
        self._order[member] = None
        super().add(member)

    def pop(self) -> Any:
        """Remove the last member."""
        while self._order:
            if (member := self._order.popitem()[0]) in self:
                self.remove(member)
                return member
        return super().pop()


@cache
def _register_with_yaml() -> None:
    """These libraries look up the exact type of a value. A step may import one later, so it is imported now."""
    for library in "yaml", "ruamel.yaml":
        with suppress(ImportError, AttributeError):
            module = import_module(f"{library}.representer")
            for representer in module.SafeRepresenter, module.Representer:
                representer.add_multi_representer(OrderedSet, representer.represent_set)
            module.Representer.add_multi_representer(
                OrderedFrozenSet, lambda dumper, members: dumper.represent_data(frozenset(members))
            )


class SetOrderer:
    """Replaces the sets in one decoded value."""

    def __init__(self) -> None:
        self.has_found = False
        self._visited: set[int] = set()

    def apply(self, value: Any) -> Any:
        """Return the value with ordered sets. Lists, dicts and objects are changed in place."""
        if type(value) in _SCALARS or id(value) in self._visited:
            return value
        if type(value) in (set, frozenset):
            self.has_found = True
            _register_with_yaml()
            return (OrderedSet if type(value) is set else OrderedFrozenSet)(map(self.apply, value))
        if isinstance(value, (list, tuple)) and _SCALARS.issuperset(map(type, value)):
            return value
        if isinstance(value, tuple):
            members = [*map(self.apply, value)]
            return value if all(map(is_, members, value)) else tuple.__new__(type(value), members)
        self._visited.add(id(value))
        items: Any
        put: Any
        if isinstance(value, (list, deque, dict)):
            items, put = value.items() if isinstance(value, dict) else enumerate(value), type(value).__setitem__
        else:
            self.apply(extra_fields_of(value))
            items, put = (fields_of(value) or {}).items(), object.__setattr__
        for key, member in [*items]:
            if (ordered := self.apply(member)) is not member:
                put(value, key, ordered)
        return value
