"""Stores a step's exception, so that a workflow that has handled it takes the same path when it resumes.

An attribute is restored exactly or not at all, but a member of `args` that is not data becomes its repr. Restoring
calls no `__init__`, and imports only what the program has declared as a lazy import, so a row cannot make the worker
run code of its choice.
"""

from __future__ import annotations

import json
import logging
import sys
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import is_dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum
from functools import lru_cache
from importlib import import_module
from importlib.util import find_spec
from itertools import accumulate
from pathlib import Path
from types import BuiltinFunctionType, MemberDescriptorType, NoneType
from typing import Any, NoReturn
from uuid import UUID

from telha_queue._internal.warn_once import WarnOnce
from telha_queue.errors import short_repr
from telha_queue.tasks.codecs.typed import format_of
from telha_queue.tasks.outcome import error_message
from telha_queue.tasks.stored_names import current_module, stored_module
from telha_queue.workflows.values import fields_of

MAX_ERROR_BYTES = 64 * 1024
_MIN_CHARACTERS = 1000
_MIN_MEMBERS = 8
_MEMBER_BYTES = 256
_MAX_ITEMS = 1000
_MAX_INPUT_BYTES = 1000
_MAX_DEPTH = 8
_COLLECTIONS = (tuple, set, frozenset, dict)
_TEXT_TYPES = (bytes, UUID, Decimal, date, datetime, time, timedelta, type(Path()))
_warnings = WarnOnce(logging.getLogger("telha_queue.worker"))


class MissingClass(LookupError):
    """A stored exception's module-level class has been moved or removed. The argument is its former name."""


def describe_error(error: BaseException, room_bytes: int = MAX_ERROR_BYTES, depth: int = 0) -> dict[str, Any]:
    """Return an exception as JSON data of about `room_bytes` at most. docs/internals/format.md lists the fields."""
    classes = type(error).__mro__[:-2]
    members = error.exceptions if isinstance(error, BaseExceptionGroup) and depth < _MAX_DEPTH else ()
    if len(members) > (most := max(room_bytes // _MEMBER_BYTES, _MIN_MEMBERS)):  # `except*` must find every class
        members = *members[:most], *{type(member): member for member in members[most:]}.values()
    room_bytes //= len(members) + 1
    description: dict[str, Any] = {
        "classes": [*map(_path_of, classes)],
        "required": next((_path_of(each) for each in classes if _is_required(each)), None),
        "message": error_message(error)[: max(room_bytes // 8, _MIN_CHARACTERS)],
        "members": [describe_error(member, room_bytes, depth + 2) for member in members],
        **{part: {} for part in ("attributes", "ids", "values")},
    }
    entries: list[tuple[str, str, Any]] = []
    for name, value in _state_of(error, room_bytes * 7 // 8, depth):
        with suppress(Exception):  # it cannot be stored
            if isinstance(value, int | float | str | None):
                entries.append(("attributes", name, json.loads(json.dumps(value))))
            if type(value) is UUID:
                entries.append(("ids", name, str(value)))
            elif (encoded := _encode(value, depth)) is not value:
                entries.append(("values", name, json.loads(json.dumps(encoded))))
    for entry in sorted(entries, key=lambda each: len(json.dumps(each))):
        refund_bytes = len(json.dumps(description[entry[0]].get(entry[1], "")))  # for the short form of `args`
        if (left_bytes := room_bytes + refund_bytes - len(json.dumps(entry))) >= 0:
            room_bytes = left_bytes
            description[entry[0]][entry[1]] = entry[2]
    return description


def _state_of(error: Any, room_bytes: int, depth: int) -> Iterator[tuple[str, Any]]:
    """Yield the attributes, including those in slots, such as the `filename` of an OSError."""
    yield from (item for item in vars(error).copy().items() if not item[0].startswith("__"))
    if error.__cause__ is not None:
        yield "__cause__", error.__cause__
    if isinstance(error, BaseExceptionGroup):
        yield "message", error.message
    elif _is_validation_error(type(error)):
        details = [*map(_storable_part, error.errors(include_url=False)[:_MAX_ITEMS])]
        while details and not _fits(details, room_bytes, depth):
            del details[len(details) * 3 // 4 :]
        yield from [("title", error.title), ("errors", details)]
    else:
        if not _fits(error.args, room_bytes // 8, depth):  # the full form replaces this one if there is room
            yield "args", tuple(_storable_argument(each, _MIN_CHARACTERS, depth + 1) for each in error.args)
        yield "args", tuple(_storable_argument(each, room_bytes, depth + 1) for each in error.args)
        for owner in type(error).__mro__:
            for name, slot in vars(owner).items():
                # The `obj` of an AttributeError is unrelated to the error, and may be confidential.
                if isinstance(slot, MemberDescriptorType) and name not in ("__suppress_context__", "obj"):
                    with suppress(AttributeError):
                        if (value := slot.__get__(error)) is not None or owner.__module__ != "builtins":
                            yield name, value


def _storable_argument(value: object, room_bytes: int, depth: int) -> object:
    if _fits(value, room_bytes, depth):
        return value
    return value[: max(room_bytes // 7, _MIN_CHARACTERS)] if isinstance(value, str) else short_repr(value)


def _storable_part(detail: dict[str, Any]) -> dict[str, Any]:
    """Drop the input or the context of a validation error if it would keep the rest from being stored."""
    dropped = [name for name in ("input", "ctx") if not _fits(detail.get(name), _MAX_INPUT_BYTES, _MAX_DEPTH // 2)]
    return {"input": None} | {name: value for name, value in detail.items() if name not in dropped}


def _fits(value: object, room_bytes: int, depth: int) -> bool:
    with suppress(Exception):
        return len(json.dumps(_encode(value, depth))) <= room_bytes
    return False


def _encode(value: Any, depth: int) -> Any:
    """Return JSON data from which `_decode` restores the value and its type. Raises ValueError if there is none."""
    cls = type(value)
    data: object = None
    if cls in (str, int, float, bool, NoneType):
        return value
    if depth > _MAX_DEPTH or (isinstance(value, (list, *_COLLECTIONS)) and len(value) > _MAX_ITEMS):
        raise ValueError("the value is too large")
    if cls is list:
        return [_encode(item, depth + 1) for item in value]
    if isinstance(value, Exception):
        return {"error": describe_error(value, MAX_ERROR_BYTES // 8, depth + 2)}
    if isinstance(value, (set, frozenset)):  # it may be ordered
        cls = set if isinstance(value, set) else frozenset
    if (fields := value if cls is dict else fields_of(value)) is not None:
        data = [_encode([*item], depth) for item in fields.items()]
    elif cls in _COLLECTIONS:
        data = _encode([*value], depth)
    elif isinstance(value, Enum):
        data = _encode([value.value], depth)
    elif cls in _TEXT_TYPES:
        data = format_of(Path if isinstance(value, Path) else cls).encode(value).decode()
    if data is None or _find(_path_of(cls)) is not cls:
        raise ValueError("the value is not data")
    return {"class": _path_of(cls), "data": data}


def _decode(encoded: Any) -> Any:
    if not isinstance(encoded, dict):
        return [*map(_decode, encoded)] if isinstance(encoded, list) else encoded
    if "error" in encoded:
        return rebuild_error(encoded["error"])
    cls, data = _load(encoded["class"]), _decode(encoded["data"])
    if cls in _COLLECTIONS:
        return cls(data)
    if cls in _TEXT_TYPES:
        return format_of(Path if issubclass(cls, Path) else cls).decode(data)
    if issubclass(cls, Enum):
        return cls(data[0])
    if issubclass(cls, tuple):
        return cls._make(dict(data)[name] for name in cls._fields)
    if not is_dataclass(cls):
        return cls.model_construct(**dict(data))
    value = object.__new__(cls)  # type: ignore[arg-type]
    for name, member in data:
        object.__setattr__(value, name, member)
    return value


def stored_attributes(description: dict[str, Any]) -> dict[str, Any]:
    """Decode the attributes of a described exception."""
    state: dict[str, Any] = description["attributes"] | {name: UUID(text) for name, text in description["ids"].items()}
    for name, encoded in description.get("values", {}).items():
        with suppress(Exception):  # its class has changed, or is not loaded
            state[name] = _decode(encoded)
    return state


def rebuild_error(description: dict[str, Any]) -> Exception:
    """Return an instance of the first described class that this process has loaded. Raises MissingClass."""
    paths, message, state = description["classes"], description["message"], stored_attributes(description)
    if (required := description.get("required")) and _load(required) is None:
        if not _is_unloaded(required, paths):
            raise MissingClass(required.replace(":", "."))
        _warnings.warn(
            required,
            "a resumed workflow raises %s as its base class, because its module is not imported; "
            "if an except clause names that class, import the module at the top of the workflow's file",
            short_repr(required.replace(":", ".")),
        )
    members = [*map(rebuild_error, description["members"])]
    for cls in map(_find, paths):
        if cls is None or not issubclass(cls, Exception):
            continue
        with suppress(Exception):
            if _is_validation_error(cls):
                return _validation_error(cls, state.get("title", message), state.get("errors", []))
            if cls is _find(paths[0]) and not hasattr(cls, "__getattr__"):
                error = _instantiate(cls, message, state, members)
                if str(error)[: len(message) if len(message) >= _MIN_CHARACTERS else None] == message and repr(error):
                    return error
        with suppress(Exception):  # the class may be final
            return _instantiate(_substitute(cls, paths[0]), message, state | {"_stored_message": message}, members)
    return Exception(message)


def _instantiate(cls: Any, message: str, state: dict[str, Any], members: list[Exception]) -> Exception:
    base = cls
    # `__base__` has the memory layout. With two built-in bases, the inherited `__new__` can be that of the other.
    while not isinstance(vars(base).get("__new__"), BuiltinFunctionType):
        base = base.__base__
    error: Exception = base.__new__(cls, *((state.get("message", message), members) if members else ()))
    for name, value in (state if members else {"args": (message,)} | state).items():
        if name in ("args", "__cause__") or isinstance(getattr(cls, name, None), MemberDescriptorType):
            with suppress(AttributeError, TypeError):  # read-only
                object.__setattr__(error, name, value)
        elif not name.startswith("__"):
            vars(error)[name] = value
    return error


@lru_cache(1024)
def _substitute(base: type, path: str) -> type:
    """Return a subclass with the original's name, and without the methods that may need attributes that are lost."""

    def missing(error: Exception, name: str) -> NoReturn:
        raise AttributeError(f"{type(error).__name__!r} object has no attribute {name!r}", name=name, obj=error)

    module, _, name = path.partition(":")
    methods = {"__str__": lambda self: self._stored_message, "__repr__": BaseException.__repr__, "__getattr__": missing}
    return type(name.rpartition(".")[2], (base,), {**methods, "__module__": module, "__qualname__": name})


def _is_validation_error(cls: type) -> bool:
    return cls.__module__.startswith("pydantic_core") and cls.__name__ == "ValidationError"


def _validation_error(cls: Any, title: str, details: list[dict[str, Any]]) -> Exception:
    """Pydantic words an error from its type and from the kind of input, so find the form that gives each message."""
    from pydantic_core import PydanticCustomError

    error: Exception
    for input_type in ("python", "json"):
        with suppress(KeyError, TypeError):
            error = built = cls.from_exception_data(title, details, input_type)
            if [each["msg"] for each in built.errors()] == [each["msg"] for each in details]:
                return error
    custom = [each | {"type": PydanticCustomError(each["type"], each["msg"], each.get("ctx"))} for each in details]
    error = cls.from_exception_data(title, custom)
    return error


def _path_of(cls: type) -> str:
    return f"{stored_module(cls)}:{cls.__qualname__}"


def _is_required(cls: type) -> bool:
    """Whether a reader must find this class. One of the library's may be unknown to the previous release."""
    return not cls.__module__.startswith("telha_queue.") and _find(_path_of(cls)) is cls


def _find(path: str) -> Any:
    """Return a class of a loaded module, or None."""
    module, _, name = path.partition(":")
    with suppress(KeyError, TypeError):
        found: object = sys.modules[current_module(module)]
        for part in name.split("."):
            found = vars(found)[part]
        return found if isinstance(found, type) else None
    return None


def _load(path: str) -> Any:
    """Like `_find`, after resolving the program's lazy imports from the class's package. They exist from Python 3.15.

    An `except` clause would resolve one only after the copy of the error has been raised.
    """
    module = current_module(path.partition(":")[0])
    package, tried = module.partition(".")[0], set[str]()
    while module not in sys.modules:
        declared = {name for name in set(getattr(sys, "lazy_modules", ())) if name.partition(".")[0] == package}
        # The packages that contain the module come first. Each import may declare further ones.
        name = min(declared - tried, key=lambda each: (not f"{module}.".startswith(f"{each}."), each), default=None)
        if name is None:
            break
        tried.add(name)
        with suppress(Exception):  # the name may be an attribute, or a module that this machine cannot import
            import_module(name)
    return _find(path)


def _is_unloaded(path: str, paths: list[str]) -> bool:
    """Whether a class is missing only because nothing has imported its module yet, such as the step itself."""
    packages = accumulate(path.partition(":")[0].split("."), "{}.{}".format)
    unloaded = next((name for name in packages if name not in sys.modules), None)
    try:
        if unloaded is None or find_spec(unloaded) is None:
            return False
    except ImportError:  # its parent is no longer a package
        return False
    names, classes = [each.partition(":")[2] for each in paths[paths.index(path) :]], [Exception]
    for cls in classes:
        if [each.__qualname__ for each in cls.__mro__[:-2]] == names and _find(_path_of(cls)) is cls:
            return False  # it has moved
        classes += type.__subclasses__(cls)
    return True
