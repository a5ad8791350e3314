"""The JSON formats of the values of steps and signals. They are those of the TYPED codec, and require pydantic."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache, partial
from typing import TYPE_CHECKING, Any

from telha_queue._internal.extras import import_extra
from telha_queue.worker.codecs.signatures import defining_function
from telha_queue.worker.typed import TYPED, raw_annotations

if TYPE_CHECKING:
    from telha_queue.worker.codecs.typed_format import TypedFormat

_MAX_FORMATS = 4096

_formats_by_code: dict[object, tuple[object, TypedFormat]] = {}
"""With the annotation of each. A function that a workflow defines is a new object in each run, with the same code."""


def format_of_return(function: Callable[..., Any]) -> TypedFormat:
    """Return the format for a function's return annotation. Raises ConfigError if that is unusable."""
    while isinstance(function, partial):
        function = function.func
    if isinstance(function, type):
        return format_of(function)
    function = defining_function(function)
    if not hasattr(function, "__code__"):  # built in
        return format_of(Any)
    key, annotation = (function.__module__, function.__code__), raw_annotations(function).get("return", Any)
    cached = _formats_by_code.get(key)
    if cached is None or cached[0] != annotation:
        if len(_formats_by_code) >= _MAX_FORMATS:
            _formats_by_code.clear()
        cached = _formats_by_code[key] = annotation, TYPED.for_handler(function, ()).result_format
    return cached[1]


@lru_cache(_MAX_FORMATS)
def format_of(annotation: Any) -> TypedFormat:
    """Return the format for a type. Raises ConfigError if that is unusable."""

    def value() -> None: ...

    value.__qualname__, value.__annotations__ = "the value", {"return": annotation}
    return TYPED.for_handler(value, ()).result_format


def explain(error: ValueError) -> str:
    """Summarize why a format rejected a value."""
    import_extra("pydantic", "typed")
    from telha_queue.worker.codecs import typed_format

    return typed_format.explain(error)
