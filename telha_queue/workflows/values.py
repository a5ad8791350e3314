"""The JSON formats of the values of steps and signals. They are those of the TYPED codec, and require pydantic."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import cache, lru_cache, partial
from types import FunctionType, MethodType
from typing import TYPE_CHECKING, Any, TypeVar, cast, get_args, get_origin
from weakref import ref

from telha_queue._internal.extras import import_extra
from telha_queue.errors import ConfigError, short_repr
from telha_queue.tasks.codecs.signatures import defining_function, evaluate, signature_of
from telha_queue.tasks.codecs.typed import MAX_FORMATS, TYPED, explain, format_of, raw_annotations
from telha_queue.workflows.doubles import DoubleFormat, mock_of

if TYPE_CHECKING:
    from telha_queue.tasks.codecs.typed_format import TypedFormat

known_formats: dict[int, TypedFormat] = {}
"""By the id of a live function whose format is the same in every call. A weak dictionary would slow each replay."""
_references: dict[int, ref[FunctionType]] = {}
"""Their callbacks remove an id before it can be reused. `weakref.finalize` stops calling back during exit."""
_formats_by_code: dict[object, tuple[object, TypedFormat]] = {}
"""With the annotation of each. A function that a workflow defines is a new object in each run, with the same code."""


def format_of_call(function: Callable[..., Any], args: tuple[Any, ...], kwargs: Mapping[str, Any]) -> TypedFormat:
    """Return the format of a call's return value. Raises ConfigError if no value of that type can be stored."""
    plain = function.__func__ if type(function) is MethodType else function
    if type(plain) is FunctionType:
        if plain.__name__ == "<lambda>":
            return format_of(Any)
        if (known := known_formats.get(id(plain))) is not None:
            return known
    if (mock := mock_of(function)) is not None:
        return cast("TypedFormat", DoubleFormat(mock))
    if isinstance(function, partial):
        return format_of_call(function.func, function.args + args, {**function.keywords, **kwargs})
    found = format_of(function) if isinstance(function, type) else _format_of_return(function)
    if variables := _type_variables(found.annotation):
        with suppress(ConfigError, TypeError, ValueError):  # the variables then stand for their bounds
            given = _given_types(function, args, kwargs)
            types = tuple(given.get(each, each) for each in variables)
            found = format_of(types[0] if isinstance(found.annotation, TypeVar) else found.annotation[types])
    bound = found.annotation.__bound__ if isinstance(found.annotation, TypeVar) else None
    if (format_of(bound) if isinstance(bound, type) else found).is_never_storable:
        raise ConfigError(f"JSON cannot restore a {short_repr(found.annotation)}; annotate a concrete type of data")
    if type(plain) is FunctionType and not variables:
        _remember(plain, found)
    return found


def _remember(function: FunctionType, found: TypedFormat) -> None:
    key = id(function)
    formats, references = known_formats, _references  # a function can outlive this module's globals

    def forget(_: object) -> None:
        formats.pop(key, None)
        references.pop(key, None)

    references[key] = ref(function, forget)
    formats[key] = found


def _format_of_return(function: Callable[..., Any]) -> TypedFormat:
    function = defining_function(function)
    if not hasattr(function, "__code__"):  # built in
        return format_of(Any)
    key, annotation = (function.__module__, function.__code__), raw_annotations(function).get("return", Any)
    cached = _formats_by_code.get(key)
    if cached is None or cached[0] != annotation:
        if len(_formats_by_code) >= MAX_FORMATS:
            _formats_by_code.clear()
        cached = _formats_by_code[key] = annotation, TYPED.for_handler(function, ()).result_format
    return cached[1]


def _type_variables(annotation: Any) -> tuple[Any, ...]:
    return (annotation,) if isinstance(annotation, TypeVar) else getattr(annotation, "__parameters__", ())


def _given_types(function: Callable[..., Any], args: tuple[Any, ...], kwargs: Mapping[str, Any]) -> dict[Any, Any]:
    """Return the argument of each parameter that is annotated as `type[T]`, by its type variable."""
    call, given = signature_of(function).bind(*args, **kwargs), {}
    call.apply_defaults()
    for name, value in call.arguments.items():
        with suppress(NameError, AttributeError):  # imported only for type checkers
            hint = evaluate(function, {name: call.signature.parameters[name].annotation})[name]
            if get_origin(hint) is type:
                given.update(dict.fromkeys(get_args(hint), value))
    return given


def decode_signal(value_format: TypedFormat, encoded: bytes) -> Any:
    """Decode a value, ignoring unknown fields unless its own classes forbid them. Raises ValueError."""
    try:
        return _envelope_of(value_format).decode(b'{"value":%b}' % encoded)["value"]
    except ValueError as error:
        raise ValueError(explain(error, skipped_levels=1)) from None


@lru_cache(MAX_FORMATS)
def _envelope_of(value_format: TypedFormat) -> TypedFormat:
    """A class without a configuration inherits the nearest one, which is otherwise the codec's `extra="forbid"`."""
    from typing_extensions import TypedDict  # installed with pydantic

    Envelope = TypedDict("Envelope", {"value": value_format.annotation})  # type: ignore[name-defined]  # noqa: UP013
    cast("Any", Envelope).__pydantic_config__ = _typed_modules().typed_format._CONFIG | {"extra": "ignore"}
    return format_of(Envelope)


def fields_of(value: object) -> dict[str, Any] | None:
    """Return all fields of a model, a dataclass or a named tuple, or None for any other value."""
    fields = None if isinstance(value, type) else _typed_modules().typed_equality.fields_of(value)
    return extra | fields if fields is not None and (extra := extra_fields_of(value)) else fields


def extra_fields_of(value: Any) -> dict[str, Any] | None:
    """Return the dict in which a model keeps the fields that it does not declare."""
    return getattr(value, "__pydantic_extra__", None) if hasattr(type(value), "__pydantic_extra__") else None


@cache
def _typed_modules() -> Any:
    """Import pydantic on first use, since operators' commands read workflows without it."""
    import_extra("pydantic", "typed")
    import telha_queue.tasks.codecs.typed_format

    return telha_queue.tasks.codecs
