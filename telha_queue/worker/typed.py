"""The TYPED codec: JSON that pydantic encodes and validates according to a handler's annotations."""

from __future__ import annotations

import dataclasses
import inspect
import math
import sys
from collections.abc import Callable, Collection
from datetime import datetime
from enum import Enum
from functools import cached_property
from typing import TYPE_CHECKING, Any

from telha_queue._internal.extras import import_extra
from telha_queue.errors import ConfigError, InvalidType, short_repr
from telha_queue.worker.signatures import defining_function, evaluate

if TYPE_CHECKING:
    from pydantic import ConfigDict, TypeAdapter

_CONFIG: ConfigDict = {
    "extra": "forbid",
    "ser_json_bytes": "base64",
    "val_json_bytes": "base64",
    "ser_json_inf_nan": "strings",
}
_MAX_REPORTED_ERRORS = 3
_BUILT_IN = frozenset([str, int, float, bool, bytes, list, dict, type(None)])


class Typed:
    """Creates a `TypedCodec` for each task. Requires the `typed` extra."""

    def for_handler(self, function: Callable[..., Any], parameters: Collection[str]) -> TypedCodec:
        import_extra("pydantic", "typed")
        return TypedCodec(function, parameters)


class TypedCodec:
    """Encodes the arguments and the result of one handler.

    Encoding raises InvalidType for a value that does not match its annotation, or that the handler would not receive
    unchanged. Annotations are evaluated on first use, so they may name classes that are defined after the task.
    """

    name = "JSON that matches the task's annotations"

    def __init__(self, function: Callable[..., Any], parameters: Collection[str]) -> None:
        self._function = function
        self._parameters = parameters

    def encode(self, arguments: dict[str, Any]) -> bytes:
        adapter = self._arguments
        try:
            return _encode(adapter, dict(arguments))
        except ValueError as error:
            failure = f"the arguments of {self._label}: {_explain(error, 0)}"
        for name, value in arguments.items():  # not every error of pydantic has a location
            try:
                _encode(adapter, {name: value})
            except ValueError as error:
                failure = f"argument {name} of {self._label}: {_explain(error, 1)}"
                break
        raise InvalidType(failure)

    def decode(self, payload: bytes) -> dict[str, Any]:
        adapter = self._arguments
        try:
            arguments = adapter.validate_json(payload)
        except ValueError as error:
            raise ValueError(_explain(error, 0)) from None
        if arguments is None:
            raise ValueError("the payload must be an object, not null")
        return arguments

    def encode_result(self, value: Any) -> bytes:
        adapter = self._result
        try:
            return _encode(adapter, (value,))[1:-1]
        except ValueError as error:
            raise InvalidType(f"the return value of {self._label}: {_explain(error, 1)}") from None

    def decode_result(self, result: bytes) -> Any:
        return self._result.validate_json(b"[" + result + b"]")[0]

    @property
    def _label(self) -> str:
        return getattr(self._function, "__qualname__", None) or short_repr(self._function)

    @cached_property
    def _arguments(self) -> TypeAdapter[dict[str, Any] | None]:
        from typing_extensions import TypedDict

        # Missing arguments are left to the handler's signature, which knows their defaults.
        fields = {name: self._annotation(name) for name in self._parameters}
        arguments = TypedDict("Arguments", fields, total=False)  # type: ignore[misc]
        return self._adapter(arguments | None)

    @cached_property
    def _result(self) -> TypeAdapter[tuple[Any]]:
        return self._adapter(tuple[self._annotation("return")])  # type: ignore[misc]

    def _adapter(self, annotation: Any) -> TypeAdapter[Any]:
        """A class must be wrapped in a union or a tuple, because its own adapter would accept no configuration."""
        from pydantic import PydanticUndefinedAnnotation, PydanticUserError, TypeAdapter

        try:
            adapter: TypeAdapter[Any] = TypeAdapter(annotation, config=_CONFIG)
            adapter.rebuild()  # raises for an undefined name in a field's annotation
        except PydanticUndefinedAnnotation as error:
            raise ConfigError(
                f"cannot evaluate the annotations of {self._label}: {error.message}; define it at module level"
            ) from None
        except PydanticUserError as error:
            reason = error.message.partition(". ")[0]
            raise ConfigError(f"{self._label} has an annotation that codec=TYPED does not support: {reason}") from None
        return adapter

    def _annotation(self, name: str) -> Any:
        try:
            annotation = _raw_annotations(defining_function(self._function)).get(name, Any)
            return evaluate(self._function, {name: annotation})[name]
        except NameError as error:
            raise ConfigError(
                f"cannot evaluate the annotation of {name} in {self._label}: {error}; define it at module level"
            ) from None


def _raw_annotations(function: Callable[..., Any]) -> dict[str, Any]:
    if sys.version_info >= (3, 14):
        from annotationlib import Format, get_annotations

        return get_annotations(function, format=Format.FORWARDREF)
    return inspect.get_annotations(function)


def _encode(adapter: TypeAdapter[Any], value: Any) -> bytes:
    """Validate and encode a value, and check that it survives decoding. Raises ValueError."""
    valid = adapter.validate_python(value, strict=True)
    encoded = adapter.dump_json(valid, by_alias=True, round_trip=True, warnings="error")
    if not _is_same(valid, adapter.validate_json(encoded)):
        raise ValueError("it would not be decoded unchanged; annotate it with its exact type")
    return encoded


def _is_same(sent: Any, received: Any) -> bool:
    """Compare like ==, except that a tuple may become a list, a time zone an offset, and NaN equals itself."""
    if isinstance(sent, Enum) or isinstance(received, Enum):
        return sent is received
    if (fields := _fields(sent)) is not None:
        return type(sent) is type(received) and _is_same(fields, _fields(received))
    if isinstance(sent, (list, tuple)) and isinstance(received, (list, tuple)):
        return len(sent) == len(received) and all(map(_is_same, sent, received))
    if isinstance(sent, dict) and isinstance(received, dict):
        return sent.keys() == received.keys() and all(_is_same(item, received[key]) for key, item in sent.items())
    if isinstance(sent, datetime) and isinstance(received, datetime):
        return sent.isoformat() == received.isoformat()
    if isinstance(sent, float) and isinstance(received, float) and math.isnan(sent):
        return math.isnan(received)
    if type(sent) is not type(received):
        return (sent == received) is True
    equals: Callable[..., object] = type(sent).__eq__
    return equals(sent, received) is not False  # a class without equality has its own serializer


def _fields(value: Any) -> dict[str, Any] | None:
    """Return the fields of a model, a dataclass or a named tuple, or None for any other value."""
    if type(value) in _BUILT_IN:
        return None
    from pydantic import BaseModel

    if isinstance(value, BaseModel):
        return {name: getattr(value, name) for name in type(value).model_fields} | (value.model_extra or {})
    if dataclasses.is_dataclass(value):
        return {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
    return value._asdict() if isinstance(value, tuple) and hasattr(value, "_asdict") else None


def _explain(error: ValueError, skipped_levels: int) -> str:
    """Summarize an error in one line, without the values, which may be confidential."""
    from pydantic import ValidationError

    if not isinstance(error, ValidationError):
        return " ".join(str(error).partition(", input_value=")[0].split())
    parts = []
    for detail in error.errors(include_url=False)[:_MAX_REPORTED_ERRORS]:
        location = ".".join(map(str, detail["loc"][skipped_levels:]))
        actual = "" if detail["type"] in ("missing", "json_invalid") else f" (got {type(detail['input']).__name__})"
        parts.append(f"{location}{': ' if location else ''}{detail['msg']}{actual}")
    return "; ".join(parts)


TYPED = Typed()
"""Encodes arguments and results as JSON, and validates them against the handler's annotations."""
