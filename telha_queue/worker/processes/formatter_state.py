"""Describes what a log formatter can read, so that two processes can compare their copies of it.

That is its attributes, the methods and globals that its code names, and so on from those. The worker cannot tell when
the import ended, least of all in a script, so only such a comparison shows what the program has set since.
"""

from __future__ import annotations

import copyreg
import dis
import inspect
import io
import logging
import os
import re
import sys
import threading
import types
import zlib
from collections import Counter, deque
from collections.abc import Iterable, Iterator, KeysView, ValuesView
from contextvars import ContextVar
from datetime import datetime
from functools import cache, lru_cache
from importlib.util import resolve_name
from types import CodeType, FunctionType, MappingProxyType, MethodType, ModuleType
from typing import Any, NamedTuple

_MAX_VALUES = 2000
"""Limits the cost of `describe`, which runs for each record."""
_SCALAR_TYPES = (type(None), bool, int, float, str, bytes)
_PER_PROCESS_TYPES = (
    threading.local,
    type(threading.Lock()),
    type(threading.RLock()),
    io.IOBase,
    logging.Filterer,
    datetime,  # such as the time of the import
)
"""Only the type of these is compared. They hold the task's context, or differ although the program has set nothing."""
_IMPLICIT_NAMES = {
    *(name for name in vars(logging.Formatter) if not name.startswith("_")),
    *("default", "__call__", "__contains__", "__getitem__", "__iter__"),
}
"""Attributes that `logging`, `json` or an operator uses, although the formatter's code does not name them."""
_SKIPPED_PACKAGES = sys.stdlib_module_names | {"telha_queue", "opentelemetry", "rich"}
"""Their globals hold caches and random keys, which differ between processes, and no settings but the environment."""
_PARTS_BY_TYPE = {
    ContextVar: ["name"],
    MethodType: ["__func__", "__self__"],
    classmethod: ["__func__"],
    staticmethod: ["__func__"],
    property: ["fget"],
}
"""The attributes that determine a value for which `copy` has no full recipe."""
_CACHED_FUNCTION: type = type(cache(len))
_LAZY_IMPORT = getattr(types, "LazyImportType", None)


def describe(formatter: object) -> set[int] | None:
    """Return a checksum of each value that a formatter can read, with its place. Returns None if one is unreadable."""
    try:
        return _Walk().run(formatter)
    except Exception:  # noqa: BLE001  # any object may refuse to be copied, or change meanwhile
        return None


class _Walk:
    """Visits each value once. A value's place is its path from the formatter, or from the nearest class or module."""

    def __init__(self) -> None:
        self._pending: deque[tuple[str, object]] = deque()
        self._visited: dict[int, tuple[str, object]] = {}
        """By id, each value's first place, and the value. That is kept so that no later value has the same id."""
        self._names = set(_IMPLICIT_NAMES)
        """The attributes that the visited code may read, of any class or module."""
        self._namespaces: list[tuple[type | ModuleType, set[str]]] = []
        """The visited classes and modules, each with its attributes that are not yet visited."""

    def run(self, formatter: object) -> set[int] | None:
        facts: Counter[str] = Counter()
        self._pending.append(("formatter", formatter))
        for _ in range(_MAX_VALUES):
            place, value = self._pending.popleft()
            facts[ascii((place, self._visit(place, value)))] += 1
            if not self._pending:
                self._add_named_attributes()
            if not self._pending:  # the index gives each of a list's equal items its own checksum
                return {zlib.crc32(fact.encode(), index) for fact, count in facts.items() for index in range(count)}
        return None

    def _add_named_attributes(self) -> None:
        for namespace, unvisited in self._namespaces:
            for name in sorted(unvisited & self._names):
                unvisited.remove(name)
                self._pending.append((f"{_name_of(namespace)}.{name}", vars(namespace)[name]))

    def _visit(self, place: str, value: Any) -> object:
        """Return what must be equal in both processes, apart from the value's parts, which are visited later."""
        kind = type(value)  # `isinstance` would ask a proxy for its target's class
        if kind in _SCALAR_TYPES:
            return kind.__name__ if _is_per_process_number(place, value) else value
        if kind is _LAZY_IMPORT:  # which only one of the processes may have resolved
            return self._visit(place, value.resolve())
        is_definition = issubclass(kind, (type, FunctionType, ModuleType))
        if id(value) in self._visited:
            return _name_of(value) if is_definition else self._visited[id(value)][0]
        self._visited[id(value)] = place, value
        parts = list(self._parts_of_definition(value) if is_definition else _parts_of_data(value))
        self._pending.extend((f"{place}/{key}", part) for key, part in parts)
        return _name_of(value) if is_definition else (_name_of(kind), len(parts))

    def _parts_of_definition(self, value: type | FunctionType | ModuleType) -> Iterable[tuple[object, object]]:
        """Return the parts of a class, function or module, and note what else it can read."""
        if isinstance(value, FunctionType):
            if not _is_skipped(value.__globals__.get("__name__", "")):
                self._add_globals(value)
            closure = [cell.cell_contents for cell in value.__closure__ or ()]
            parts = enumerate([value.__defaults__, value.__kwdefaults__, closure, vars(value)])
            return [(key, part) for key, part in parts if part]
        if _is_skipped(_name_of(value)) and value is not logging.Formatter:  # programs set its `converter`
            return ()
        self._namespaces.append((value, {*vars(value)}))
        return enumerate(value.__bases__ if isinstance(value, type) else ())

    def _add_globals(self, function: FunctionType) -> None:
        names, variables = _names_in(function.__code__), function.__globals__
        module = _portable(variables.get("__name__", ""))
        self._names |= names.attributes
        self._pending.extend((f"{module}.{name}", variables[name]) for name in names.variables if name in variables)
        for name in names.imports:
            imported = sys.modules.get(resolve_name(name, variables.get("__package__")))
            if imported and not _is_skipped(name):  # only the worker may have loaded a skipped one
                self._pending.append((name, imported))
        if names.attributes & {"environ", "getenv"}:
            self._pending.append(("os.environ", os.environ))


def _is_per_process_number(place: str, value: object) -> bool:
    """Whether it is a clock reading, which is larger or more precise than a setting, or the process's id."""
    if type(value) is float:
        return value > 1e9 or value != round(value, 3)
    # The name matters too, because a container's process id is 1, like many settings.
    return type(value) is int and value == os.getpid() and place.lower().endswith("pid")


def _parts_of_data(value: Any) -> Iterable[tuple[object, object]]:
    """Return the parts that determine `value`, as pairs of a key and a part.

    The order of items and of a pattern's characters is ignored. It differs between processes if it comes from a set.
    """
    kind = type(value)
    if kind in (dict, MappingProxyType, type(os.environ)):
        return value.items() if all(type(key) is str for key in value) else _unordered(value.items())
    if kind in (list, tuple) or issubclass(kind, (KeysView, ValuesView)):
        return _unordered(value)
    if issubclass(kind, (set, frozenset)):
        return _unordered([kind, getattr(value, "__dict__", None), *value])
    if kind is re.Pattern:
        return enumerate([str(sorted(value.pattern)), value.flags])
    is_ours = kind.__module__.startswith("telha_queue.") and not issubclass(kind, logging.Formatter)  # such as an `App`
    if is_ours or issubclass(kind, _PER_PROCESS_TYPES):
        return ()
    if hasattr(kind, "_wrapped") and hasattr(kind, "_setup"):  # copying a lazy object of Django would create its target
        return enumerate([value._wrapped])
    if kind in _PARTS_BY_TYPE:
        return [(name, getattr(value, name)) for name in _PARTS_BY_TYPE[kind]]
    if kind is _CACHED_FUNCTION:  # without parameters, it is the usual way to hold settings
        holds_settings = value.cache_info().currsize and not inspect.signature(value).parameters
        return enumerate([value.__wrapped__, value() if holds_settings else None])
    # As for `copy`: a global's name, or a constructor, its arguments, state and items.
    recipe = copyreg.dispatch_table[kind](value) if kind in copyreg.dispatch_table else value.__reduce_ex__(4)
    return enumerate([recipe] if isinstance(recipe, str) else [[*x] if isinstance(x, Iterator) else x for x in recipe])


def _unordered(items: Iterable[object]) -> Iterable[tuple[object, object]]:
    return (("item", item) for item in items)


def _name_of(value: type | FunctionType | ModuleType) -> str:
    if isinstance(value, ModuleType):
        return _portable(value.__name__)
    name = f"{_portable(value.__module__)}.{value.__qualname__}"
    return f"{name}:{value.__code__.co_firstlineno}" if isinstance(value, FunctionType) else name


def _portable(module: str) -> str:
    """Return a module's name in the worker. `multiprocessing` renames the main module."""
    return "__main__" if module == "__mp_main__" else module


def _is_skipped(dotted_name: str) -> bool:
    return dotted_name.partition(".")[0] in _SKIPPED_PACKAGES


class _Names(NamedTuple):
    """The globals, modules and attributes that compiled code refers to."""

    variables: list[str]
    imports: list[str]
    attributes: set[str]


@lru_cache(_MAX_VALUES)
def _names_in(code: CodeType) -> _Names:
    variables, imports = set(), []
    attributes = {*code.co_names, *(each for each in code.co_consts if isinstance(each, str))}  # also for `getattr`
    instructions = [each for each in dis.get_instructions(code) if each.opname != "EXTENDED_ARG"]
    for index, instruction in enumerate(instructions):
        if instruction.opname == "LOAD_GLOBAL":
            variables.add(instruction.argval)
        elif instruction.opname == "IMPORT_NAME":  # which follows its level and its list of names
            imports.append("." * instructions[index - 2].argval + instruction.argval)
    for nested in (_names_in(each) for each in code.co_consts if isinstance(each, CodeType)):
        variables.update(nested.variables)
        imports += nested.imports
        attributes |= nested.attributes
    # Python's own attributes, such as `__file__`, are no settings.
    return _Names(sorted(filter(_is_ordinary, variables)), imports, set(filter(_is_ordinary, attributes)))


def _is_ordinary(name: str) -> bool:
    return not name.startswith("__")
