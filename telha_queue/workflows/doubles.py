"""The values of steps whose functions a test has replaced with `unittest.mock` doubles."""

from __future__ import annotations

import sys
from contextlib import suppress
from copy import deepcopy
from types import FunctionType, MethodType
from typing import Any

from telha_queue.tasks.codecs import JSON
from telha_queue.tasks.codecs.typed import format_of


def mock_of(function: object) -> Any:
    """Return the mock that a function is, or that `autospec` has put behind it. Otherwise return None."""
    if (module := sys.modules.get("unittest.mock")) is None:
        return None
    if type(function) is MethodType:
        function = function.__func__
    if type(function) is FunctionType:
        function = getattr(function, "mock", None)
    return function if issubclass(type(function), module.NonCallableMock) else None


class DoubleFormat:
    """Replaces a `TypedFormat`. A mock has no return annotation, so it keeps the values that JSON would change."""

    has_sets = False
    calls_functions = True  # its values must not be cached

    def __init__(self, mock: object) -> None:
        self._kept: dict[bytes, object] = vars(mock).setdefault("_telha_values", {})

    def encode(self, value: object) -> bytes:
        encoded = JSON.encode_result(repr(value))
        if mock_of(value) is None:
            with suppress(Exception):
                return format_of(Any).encode(value)
            with suppress(Exception):  # what the real function would store
                encoded = format_of(type(value)).encode(value)
        # Values of different types can have the same JSON, so a serial number follows it, written in white space.
        encoded += f"{len(self._kept):b}".replace("0", " ").replace("1", "\t").encode()
        self._kept[encoded] = _copy(value)
        return encoded

    def decode_accepted(self, encoded: bytes) -> Any:
        return _copy(self._kept[encoded]) if encoded in self._kept else format_of(Any).decode_accepted(encoded)


def _copy(value: object) -> object:
    """A run must not see what an earlier run did to the value. One that compares by identity is shared."""
    if mock_of(value) is None:
        with suppress(Exception):
            if (copied := deepcopy(value)) == value:
                return copied
    return value
