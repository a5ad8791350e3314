"""The TYPED codec: JSON that pydantic encodes and validates according to a handler's annotations."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Callable, Collection, Iterator
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from telha_queue._internal.extras import import_extra
from telha_queue._internal.locks import cached_property
from telha_queue.errors import ConfigError, InvalidType, short_repr
from telha_queue.tasks.codecs.signatures import defining_function, evaluate, item_type

if TYPE_CHECKING:
    from telha_queue.tasks.codecs.typed_format import TypedFormat

MAX_FORMATS = 4096


class Typed:
    """Creates a `TypedCodec` for each task."""

    def for_handler(
        self, function: Callable[..., Any], parameters: Collection[str], *, is_batch: bool = False
    ) -> TypedCodec:
        import_extra("pydantic", "typed")
        return TypedCodec(function, parameters, is_batch=is_batch)


class TypedCodec:
    """Encodes the arguments and the result of one handler.

    Encoding raises InvalidType for a value that does not match its annotation, or that the handler would not receive
    unchanged. Annotations are evaluated on first use, so they may name classes that are defined after the task.
    """

    name = "JSON that matches the task's annotations"

    def __init__(self, function: Callable[..., Any], parameters: Collection[str], *, is_batch: bool = False) -> None:
        self._is_batch = is_batch
        self._function = function
        self._parameters = parameters

    def encode(self, arguments: dict[str, Any]) -> bytes:
        encode = self._arguments.encode
        try:
            return encode(arguments if type(arguments) is dict else dict(arguments))
        except ValueError as error:
            failure = f"the arguments of {self._label}: {explain(error)}"
        for name, value in arguments.items():  # not every error has a location
            try:
                encode({name: value})
            except ValueError as error:
                failure = f"argument {name} of {self._label}: {explain(error, 1)}"
                break
        raise InvalidType(failure)

    def decode(self, payload: bytes) -> dict[str, Any]:
        decode = self._arguments.decode
        try:
            arguments: dict[str, Any] = decode(payload)
        except ValueError as error:
            raise ValueError(explain(error) + _remedy_for_unknown_argument(error)) from None
        return arguments

    def encode_result(self, value: Any) -> bytes:
        encode = self.result_format.encode
        try:
            return encode(value)
        except ValueError as error:
            raise InvalidType(f"the return value of {self._label}: {explain(error)}") from None

    def decode_result(self, result: bytes) -> Any:
        return self.result_format.decode_stored(result)

    def _warm_up(self, keeps_result: bool) -> None:
        _ = self._arguments, keeps_result and self.result_format

    def _annotation_problems(self, keeps_result: bool) -> Iterator[str]:
        """Describe what the annotations prevent. Builds the formats, as the first job would."""
        try:
            _ = self._arguments
        except Exception as error:  # noqa: BLE001  # an annotation is an arbitrary expression
            yield f"cannot read its arguments: {error}"
        try:
            if keeps_result and self.result_format.is_never_storable:
                yield f"cannot store its result: JSON cannot restore {short_repr(self.result_format.annotation)}"
        except Exception as error:  # noqa: BLE001
            yield f"cannot store its result: {error}"

    @property
    def _label(self) -> str:
        return getattr(self._function, "__qualname__", None) or short_repr(self._function)

    @cached_property
    def _arguments(self) -> TypedFormat:
        from telha_queue.tasks.codecs.typed_format import TypedFormat

        return self._build(TypedFormat.of_arguments, {name: self._annotation(name) for name in self._parameters})

    @cached_property
    def result_format(self) -> TypedFormat:
        """The format of the return value. Raises ConfigError for an unusable annotation."""
        from telha_queue.tasks.codecs.typed_format import TypedFormat

        return self._build(TypedFormat.of_value, self._annotation("return"))

    def _build(self, build: Callable[[Any], TypedFormat], annotation: Any) -> TypedFormat:
        from pydantic import PydanticUndefinedAnnotation, PydanticUserError

        try:
            return build(annotation)
        except PydanticUndefinedAnnotation as error:
            raise ConfigError(
                f"cannot evaluate the annotations of {self._label}: {error.message}; define it at module level"
            ) from None
        except PydanticUserError as error:
            reason = error.message.partition(". ")[0]
            raise ConfigError(f"{self._label} has an annotation that codec=TYPED does not support: {reason}") from None

    def _annotation(self, name: str) -> Any:
        try:
            annotation = raw_annotations(defining_function(self._function)).get(name, Any)
            hint = evaluate(self._function, {name: annotation})[name]
            return item_type(self._label, name, hint) if self._is_batch else hint
        except NameError as error:
            raise ConfigError(
                f"cannot evaluate the annotation of {name} in {self._label}: {error}; define it at module level"
            ) from None


def _remedy_for_unknown_argument(error: ValueError) -> str:
    """Return the end of an error message, which is empty unless the payload has an unknown argument."""
    from pydantic import ValidationError

    for detail in error.errors() if isinstance(error, ValidationError) else ():
        if detail["type"] == "extra_forbidden" and len(detail["loc"]) == 1:
            name = short_repr(detail["loc"][0])
            return (
                f"; deploy a task that takes {name}, and retry the job. If that parameter was renamed, annotate the "
                f"new one with Field(validation_alias=AliasChoices(NEW_NAME, {name}))"
            )
    return ""


def raw_annotations(function: Callable[..., Any]) -> dict[str, Any]:
    """Return the annotations without evaluating those that name something undefined."""
    if sys.version_info >= (3, 14):
        from annotationlib import Format, get_annotations

        return get_annotations(function, format=Format.FORWARDREF)
    return inspect.get_annotations(function)


def format_of(annotation: Any) -> TypedFormat:
    """Return the format for a type. Raises ConfigError if that is unusable."""
    try:
        return _cached_format(annotation)
    except TypeError:  # the metadata of an Annotated need not be hashable
        return _cached_format.__wrapped__(annotation)


@lru_cache(MAX_FORMATS)
def _cached_format(annotation: Any) -> TypedFormat:
    def value() -> None: ...

    value.__qualname__, value.__annotations__ = "the value", {"return": annotation}
    return TYPED.for_handler(value, ()).result_format


def explain(error: ValueError, skipped_levels: int = 0) -> str:
    """Summarize why a format rejected a value."""
    import_extra("pydantic", "typed")
    from telha_queue.tasks.codecs import typed_format

    return typed_format.explain(error, skipped_levels)


TYPED = Typed()
"""Encodes arguments and results as JSON, and validates them against the handler's annotations.

See `WorkflowOptions.codec` for the format, the values that it rejects and the rules for changing a signature.
"""
