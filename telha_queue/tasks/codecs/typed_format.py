"""The JSON form of annotated values for the TYPED codec, and the check that they survive it. Requires pydantic."""

from __future__ import annotations

import sys
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from functools import partial
from types import NoneType, UnionType
from typing import Any, Literal, Union, get_args, get_origin

from pydantic import BaseModel, ConfigDict, PydanticSchemaGenerationError, TypeAdapter, ValidationError
from pydantic_core import CoreConfig, SchemaSerializer, from_json, to_json
from typing_extensions import TypeAliasType, TypedDict

from telha_queue._internal._typed import PlainFormat
from telha_queue._internal.locks import cached_property
from telha_queue.errors import short_repr
from telha_queue.tasks.codecs.typed_conversions import read_iterators, read_model_iterators, to_built_in
from telha_queue.tasks.codecs.typed_dates import with_dates_recognized
from telha_queue.tasks.codecs.typed_decimals import ExactDecimals, restore_digits
from telha_queue.tasks.codecs.typed_equality import EXACT, MASK, SECRETS, Difference, Tolerance, find_difference
from telha_queue.tasks.codecs.typed_floats import may_have_large_number, may_have_long_integer, unrounded
from telha_queue.tasks.codecs.typed_items import reading_once
from telha_queue.tasks.codecs.typed_models import encode_models, find_dropped_keys, find_withheld
from telha_queue.tasks.codecs.typed_schemas import (
    UNIONS,
    EagerSchema,
    build_validator,
    ignoring_unknown_fields,
    keeping_unrelated_dicts,
    models_in_unions,
    schema_nodes,
    skipping_broken_validators,
    with_post_init_as_validator,
    with_validator_before_decimals,
    without_checks,
)
from telha_queue.tasks.codecs.typed_shapes import shape_of
from telha_queue.tasks.codecs.typed_summary import summary_of

_CONFIG = ConfigDict(extra="forbid", ser_json_bytes="base64", val_json_bytes="base64", ser_json_inf_nan="strings")
_CORE_CONFIG = CoreConfig(val_json_bytes="base64", ser_json_inf_nan="strings")
"""The settings of `_CONFIG` that a rewritten schema does not carry."""
_CONVERSION_ERRORS = (ValueError, TypeError, RecursionError)
_INVALID = object()
_MAX_REPORTED_ERRORS = 3

_JSON_SCALARS = (str, int, bool, NoneType)
_STRING_SCALARS = (float, bytes)
"""Types that are, or can be, written as strings, so they are ambiguous in a union."""
_REPLACEMENT_CHARACTER = "\ufffd".encode()
"""What pydantic silently writes for a surrogate in a key."""
_LONG_NUMBER_BYTES = 4000
"""Pydantic writes integers of any length, but reads at most 4,300 digits."""
_SAMPLE_STEP = 100
_LONG_NUMBER = b"0" * _LONG_NUMBER_BYTES
_DIGITS_AS_ZEROS = bytes.maketrans(b"123456789", b"0" * 9)


class Changed(ValueError):
    """A value is valid, but would not be decoded as the same value."""

    def __init__(self, difference: Difference) -> None:
        super().__init__(difference.reason)
        self.path = difference.path


class TypedFormat:
    """Converts between JSON and the values of one annotation. Its methods raise ValueError; see `explain`."""

    def __init__(
        self,
        annotation: Any,
        *,
        always_survives: bool,
        is_arguments: bool = False,
        plain_names: Collection[str] = (),
    ) -> None:
        # A class needs the alias, because its own adapter would accept no configuration.
        self._alias: Any = TypeAliasType("Value", annotation)
        self.annotation = annotation
        self._is_arguments = is_arguments
        adapter = _adapter_of(self._alias, _CONFIG)
        nodes = list(schema_nodes(adapter.core_schema, set()))
        self.has_iterables = any(node.get("type") == "generator" for node in nodes)
        self._has_floats = any(node.get("type") == "float" for node in nodes)
        self._has_decimals = any(node.get("type") == "decimal" for node in nodes)
        self._has_lazy_models = False
        self._schema, validator = adapter.core_schema, adapter.validator
        if self.has_iterables:
            eager = EagerSchema(self._schema, annotation, "validator")
            self._schema, self._has_lazy_models = eager.schema, eager.has_lazy_models
        self._schema = keeping_unrelated_dicts(self._schema)
        if self._schema is not adapter.core_schema:
            validator = build_validator(self._schema, _CORE_CONFIG)
        self._decode = self._decoder_of(self._schema, validator)
        self._validate = validator.validate_python
        self._dump = self._dumper_of(adapter, "base64")
        self._always_survives = always_survives
        self._plain_names = plain_names
        """The arguments that always survive, and so are not compared when others are."""
        self._has_models = any(hasattr(node.get("cls"), "__pydantic_fields__") for node in nodes)
        self._has_unions = any(node.get("type") in UNIONS for node in nodes)
        self._union_models = models_in_unions(adapter.core_schema) if self._has_unions else set()
        self._has_dataclasses = any(node.get("type") == "dataclass" for node in nodes)
        self._has_float_unions = any(_is_float_union(node) for node in nodes)
        self._copies_models = any("revalidate_instances" in node or "generic_origin" in node for node in nodes)
        self._keeps_iterators = any(map(_may_need_unread_iterator, nodes))
        self.calls_functions = any(_calls_function(node) for node in nodes)
        """Whether encoding or decoding may run the application's code, which may block."""
        self.has_sets = any(node.get("type") in ("set", "frozenset") for node in nodes)
        self.is_never_storable = annotation in SECRETS or _is_never_storable(adapter.core_schema)
        shape = shape_of(adapter.core_schema, is_arguments=is_arguments, writes_tags=self._has_unions)
        plain = None if shape is None else PlainFormat(shape, self._encode, self._decode)
        self.encode: Callable[[Any], bytes] = self._encode if plain is None else plain.encode
        """Validate and encode a value, or its lossless conversion. Raises Changed if `decode` would not return it."""
        self.decode: Callable[[bytes], Any] = self._decode if plain is None else plain.decode

    @classmethod
    def of_value(cls, annotation: Any) -> TypedFormat:
        """Return the format of a single value."""
        return cls(annotation, always_survives=_always_survives(annotation))

    @classmethod
    def of_arguments(cls, annotations: Mapping[str, Any]) -> TypedFormat:
        """Return the format of a map of arguments. Missing ones are left to the handler, which knows their defaults."""
        arguments = TypedDict("Arguments", annotations, total=False)  # type: ignore[misc]
        plain_names = {name for name, annotation in annotations.items() if _always_survives(annotation)}
        always_survives = len(plain_names) == len(annotations)
        return cls(arguments, always_survives=always_survives, is_arguments=True, plain_names=plain_names)

    @cached_property
    def summary(self) -> str:
        """The JSON that the annotation accepts, in one line. May be empty."""
        return summary_of(self._schema)

    def _decoder_of(self, schema: Any, validator: Any = None) -> Callable[..., Any]:
        """`validator` is that of the schema, if it has been built."""

        def build_exact() -> Callable[..., Any]:
            return build_validator(with_validator_before_decimals(schema, restore_digits), _CORE_CONFIG).validate_json

        validate_json: Callable[..., Any] = (validator or build_validator(schema, _CORE_CONFIG)).validate_json
        if self._has_decimals:
            validate_json = ExactDecimals(validate_json, build_exact)
        if self._has_floats:
            validate_json = partial(_decode_unrounded, validate_json)
        if self._has_lazy_models:
            validate_json = partial(_decode_lazy_models, validate_json)
        return validate_json

    def _dumper_of(self, adapter: TypeAdapter[Any], bytes_as: Literal["base64", "utf8"]) -> Callable[..., bytes]:
        if not self.has_iterables:
            return adapter.serializer.to_json
        schema = EagerSchema(adapter.core_schema, self.annotation, "serializer").schema
        return SchemaSerializer(schema, _CORE_CONFIG | {"ser_json_bytes": bytes_as}).to_json

    def decode_stored(self, encoded: bytes) -> Any:
        """Like `decode`, for a value that was once valid: ignore the fields that have since been removed.

        An unknown argument is still rejected, because it may be a new one that says what to do, such as `dry_run`.
        """
        try:
            return self.decode(encoded)
        except ValidationError:
            return self._decode_known_fields(encoded)

    def decode_accepted(self, encoded: bytes) -> Any:
        """Like `decode_stored`, but also waive the checks that the value once passed, such as for a future date."""
        try:
            return self.decode(encoded)  # not through `decode_stored`, to spare each replayed step a call
        except ValidationError:
            pass
        try:
            return self._decode_known_fields(encoded)
        except ValidationError:
            with suppress(Exception):  # validators are user code, and the first error says more
                return _agreed_value(self._unchecked_decoders, encoded)
            raise

    def decode_for_clean_up(self, encoded: bytes) -> Any:
        """Like `decode_accepted`, but also ignore unknown arguments and errors of validators or `__post_init__`."""
        try:
            return self.decode_known_arguments(encoded)
        except Exception:  # pydantic passes on most exceptions of a validator
            for decoders in self._clean_up_decoders:
                with suppress(Exception):
                    return _agreed_value(decoders, encoded)
            raise

    @cached_property
    def decode_known_arguments(self) -> Callable[[bytes], Any]:
        """Like `decode_stored`, but also ignore unknown arguments."""
        return self._decoder_of(ignoring_unknown_fields(self._schema))

    @cached_property
    def _stored_schema(self) -> Any:
        return ignoring_unknown_fields(self._schema, except_in=self.annotation if self._is_arguments else None)

    @cached_property
    def _unchecked_decoders(self) -> list[Callable[..., Any]]:
        return self._decoders_without_checks(self._stored_schema)

    @cached_property
    def _clean_up_decoders(self) -> list[list[Callable[..., Any]]]:
        """The second list is a last resort: it repeats `__post_init__` for an object that a validator has built."""
        known = ignoring_unknown_fields(self._schema)
        schemas = known, with_post_init_as_validator(known)
        return [self._decoders_without_checks(skipping_broken_validators(each)) for each in schemas]

    def _decoders_without_checks(self, known: Any) -> list[Callable[..., Any]]:
        """One for each order of the unions. They disagree if only a waived check could tell two members apart."""
        schemas = [without_checks(known)]
        if any(node.get("type") == "union" for node in schema_nodes(known, set())):
            schemas.append(without_checks(known, reverses_unions=True))
        return [*map(self._decoder_of, schemas)]

    @cached_property
    def _decode_known_fields(self) -> Callable[..., Any]:
        """Unlike pydantic's `extra="ignore"`, this keeps the extra fields of a model that allows them."""
        return self._decoder_of(self._stored_schema)

    def _encode(self, value: Any) -> bytes:
        """The general path, which defines the format.

        It tries the value as given, then an equal conversion (`_encode_converted`). Each attempt ends in `_serialize`,
        which checks that the JSON decodes to the value.
        """
        if self._always_survives:
            try:
                if _is_intact(encoded := self._dump(valid := self._validate(value, strict=True))):
                    return self._unrounded(value, valid, encoded) if self._has_floats else encoded
            except ValidationError:
                pass
        if not self.has_iterables:
            return self._encode_or_convert(value)
        with reading_once():
            # Validation does not enter a dataclass, and a serializer that fails may consume its iterators.
            if self._has_dataclasses and not self._keeps_iterators:
                with suppress(RecursionError):  # the serializer reports a circular reference
                    value = read_iterators(value)
            value = read_model_iterators(value) if self._has_lazy_models else value
            return self._encode_or_convert(value)

    def _encode_or_convert(self, value: Any) -> bytes:
        if self._has_float_unions and "numpy" in sys.modules:  # the union would take a NumPy integer for a float
            with suppress(*_CONVERSION_ERRORS):
                return self._encode_strict(to_built_in(value, arrays=False))
        try:
            return self._encode_strict(value)
        except ValueError:
            with suppress(*_CONVERSION_ERRORS):  # the first error describes what the caller passed
                return self._encode_converted(value)
            raise

    def _encode_converted(self, value: Any) -> bytes:
        """Encode a value that does not match the annotation, but equals one that does."""
        for arrays in False, True:  # the annotation may have its own serializer for an array
            if (converted := to_built_in(value, arrays=arrays)) is not value:
                value = converted
                with suppress(ValueError):
                    return self._encode_strict(value)
        valid = self._validate(value)
        if difference := find_difference(value, valid):
            raise Changed(difference)
        return self._encode_strict(valid)

    def _encode_strict(self, value: Any) -> bytes:
        valid = self._validate(value, strict=True)
        encoded = self._serialize(value, valid)
        if self._union_models and (dropped := next(find_dropped_keys(value, valid, self._union_models), None)):
            model, key = dropped
            reason = (
                f"a dict would arrive as {model.__name__}, without its key {short_repr(key)}; give that model "
                'extra="allow" to keep the key, or extra="forbid" to leave the dict to another member of the union'
            )
            raise Changed(Difference(reason))
        return self._unrounded(value, valid, encoded) if self._has_floats else encoded

    def _unrounded(self, value: Any, valid: Any, encoded: bytes) -> bytes:
        """Write the integers that validation has rounded to floats in full."""
        try:
            if self._always_survives and not may_have_large_number(encoded) and value == valid:
                return encoded
        except ValueError:  # the == of an array-like number has no truth value
            pass
        if (exact := unrounded(value, valid)) is valid:
            return encoded
        return to_json(unrounded(exact, from_json(encoded)))

    def _serialize(self, value: Any, valid: Any) -> bytes:
        if self._always_survives and _is_intact(encoded := self._dump(valid)):
            return encoded
        difference = find_difference(value, valid) if self._copies_models else None
        if difference and difference.is_hidden_state:
            raise Changed(difference)
        try:
            return self._encode_verified(valid, self._dump)
        except Changed:
            if self._has_models:
                with suppress(ValueError):
                    return self._encode_verified(valid, self._dump_text_bytes)
            if self._has_models and self.has_iterables:
                with suppress(ValueError):
                    return self._encode_verified(valid, self._dump, Tolerance(partial_dicts=True))
            raise

    @reading_once()
    def with_defaults(self, encoded: bytes, value: Any) -> bytes:
        """Given JSON and its decoded value, return JSON that has the same value without calling a default factory."""
        try:
            return self._encode(value)
        except ValueError:  # part of it can only be decoded, such as a secret
            dumped = self._dump(value, by_alias=True, round_trip=True, warnings=False)
            self._verify(value, completed := to_json(_merged(from_json(encoded), from_json(dumped))))
            return completed

    @cached_property
    def _dump_text_bytes(self) -> Callable[..., bytes]:
        """Pydantic applies the outermost `ser_json_bytes` to what a serializer returns, as for `Base64Bytes`."""
        return self._dumper_of(_adapter_of(self._alias, _CONFIG | ConfigDict(ser_json_bytes="utf8")), "utf8")

    def _encode_verified(self, valid: Any, dump: Callable[..., bytes], tolerance: Tolerance = EXACT) -> bytes:
        encoded = dump(valid, by_alias=True, round_trip=True, warnings=False)  # _verify reports mismatches
        if self._has_models:
            verify = partial(self._verify, valid, tolerance=tolerance)
            return encode_models(valid, encoded, verify, writes_tags=self._has_unions)
        self._verify(valid, encoded, tolerance)
        return encoded

    def _verify(self, value: Any, encoded: bytes, tolerance: Tolerance = EXACT) -> None:
        try:
            received = self._decode(encoded)
        except Exception as error:  # noqa: BLE001  # validators are user code
            detail = explain(error) if isinstance(error, ValueError) else f"a validator raised {type(error).__name__}"
            reason = f"its own JSON fails validation ({detail})"
            if withheld := next(find_withheld(value), None):
                raise Changed(Difference(f"{reason}, and {withheld.reason}", withheld.path)) from None
            raise Changed(Difference(f"{reason}; its validators must accept what its serializers write")) from None
        if self._plain_names and _is_intact(encoded):
            received |= {name: value[name] for name in self._plain_names if name in value}
        if difference := find_difference(value, received, tolerance):
            raise Changed(difference)


def explain(error: ValueError, skipped_levels: int = 0) -> str:
    """Summarize an error in one line, without the values, which may be confidential."""
    if isinstance(error, Changed):
        return _located(error.path[skipped_levels:], f"it would not be decoded unchanged: {error}")
    if not isinstance(error, ValidationError):
        return " ".join(str(error).partition(", input_value=")[0].split())
    parts = []
    for detail in error.errors(include_url=False)[:_MAX_REPORTED_ERRORS]:
        actual = "" if detail["type"] in ("missing", "json_invalid") else f" (got {type(detail['input']).__name__})"
        parts.append(_located(detail["loc"][skipped_levels:], detail["msg"] + actual))
    return "; ".join(parts)


def _adapter_of(annotation: Any, config: ConfigDict) -> TypeAdapter[Any]:
    try:
        adapter: TypeAdapter[Any] = TypeAdapter(annotation, config=config)
        adapter.rebuild()  # raises for an undefined name in a field's annotation
    except PydanticSchemaGenerationError:
        if (recognized := with_dates_recognized(annotation, config)) is None:
            raise
        return TypeAdapter(recognized, config=config)
    return adapter


def _decode_unrounded(validate_json: Callable[..., Any], encoded: bytes) -> Any:
    valid = validate_json(encoded)
    return unrounded(from_json(encoded), valid) if may_have_long_integer(encoded) else valid


def _decode_lazy_models(validate_json: Callable[..., Any], encoded: bytes) -> Any:
    return read_model_iterators(validate_json(encoded))


def _merged(given: Any, defaults: Any) -> Any:
    if type(given) is type(defaults) is dict:
        unmasked = {key: member for key, member in defaults.items() if member != MASK}
        return unmasked | {key: _merged(member, defaults.get(key)) for key, member in given.items()}
    return [*map(_merged, given, defaults)] if type(given) is type(defaults) is list else given


def _located(path: tuple[object, ...], message: str) -> str:
    return f"{'.'.join(map(str, path))}: {message}" if path else message


def _always_survives(annotation: Any) -> bool:
    """Whether every valid value is decoded unchanged, apart from surrogates in keys and very long integers.

    Validation has by then replaced an instance of a subclass, such as an IntEnum, with an equal plain value.
    """
    origin, members = get_origin(annotation), get_args(annotation)
    if origin in (Union, UnionType):
        others = [member for member in members if member is not NoneType]
        return _always_survives(others[0]) if len(others) == 1 else all(member in _JSON_SCALARS for member in others)
    if origin is Literal:
        return all(type(member) is str for member in members)
    if origin in (list, tuple):
        return bool(members) and all(_always_survives(member) for member in members if member is not ...)
    if origin is dict:
        return len(members) == 2 and members[0] is str and _always_survives(members[1])
    return annotation in _JSON_SCALARS or annotation in _STRING_SCALARS


def _calls_function(node: dict[Any, Any]) -> bool:
    hooks = "function", "post_init", "custom_init", "computed_fields"
    return node.get("type") == "generator" or any(map(node.get, hooks))


def _may_need_unread_iterator(node: dict[Any, Any]) -> bool:
    """Whether replacing an iterator, such as an open file, with a list could be wrong for this node.

    A `__post_init__` may create it again, an excluded field is not stored, and the application's validator or
    serializer may expect it. Pydantic's own functions, such as those of a `Sequence`, accept the list.
    """
    if node.get("type") in ("dataclass", "dataclass-field"):
        return any(map(node.get, ("post_init", "serialization_exclude", "serialization_exclude_if")))
    function = node.get("function")
    return callable(function) and not str(getattr(function, "__module__", "")).startswith("pydantic.")


def _is_never_storable(schema: Mapping[str, Any]) -> bool:
    """Whether every value has a function, a class, an arbitrary object, or a model of an unspecified class."""
    if schema["type"] in ("callable", "is-subclass", "is-instance") or schema.get("cls") is BaseModel:
        return True
    if schema["type"] in ("model", "dataclass", "definitions") and not schema.get("custom_init"):
        return _is_never_storable(schema["schema"])
    if schema["type"] not in ("model-fields", "dataclass-args"):
        return False
    fields = schema["fields"].values() if isinstance(schema["fields"], dict) else schema["fields"]
    return any(field.get("init", True) and _is_never_storable(field["schema"]) for field in fields)


def _is_intact(encoded: bytes) -> bool:
    """Whether JSON is certainly free of the two exceptions to `_always_survives`."""
    # Each full search is slow, so it follows a search for one byte, or in a sample.
    if _REPLACEMENT_CHARACTER[0] in encoded and _REPLACEMENT_CHARACTER in encoded:
        return False
    return (
        len(encoded) < _LONG_NUMBER_BYTES
        or _LONG_NUMBER[::_SAMPLE_STEP] not in encoded[::_SAMPLE_STEP].translate(_DIGITS_AS_ZEROS)
        or _LONG_NUMBER not in encoded.translate(_DIGITS_AS_ZEROS)
    )


def _is_float_union(node: dict[Any, Any]) -> bool:
    return node.get("type") == "union" and any(each.get("type") == "float" for each in schema_nodes(node, set()))


def _fields_of(value: Any) -> Any:
    """Reduce objects to their classes and fields, because `==` may fail after an incomplete `__post_init__`."""
    if isinstance(value, dict):
        return type(value), {key: _fields_of(each) for key, each in value.items()}
    if isinstance(value, (list, tuple)):
        return type(value), [*map(_fields_of, value)]
    names = getattr(type(value), "__pydantic_fields__", None) or getattr(value, "__dataclass_fields__", None)
    return (type(value), [_fields_of(getattr(value, name, None)) for name in names]) if names else value


def _agreed_value(decoders: list[Callable[..., Any]], encoded: bytes) -> Any:
    value, *alternatives = (decode(encoded) for decode in decoders)
    if not all(_fields_of(each) == _fields_of(value) or each == value for each in alternatives):
        raise ValueError("only a waived check tells the members of a union apart")
    return value
