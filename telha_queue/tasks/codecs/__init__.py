"""Codecs that convert between a task's arguments and a job's payload.

A payload is a map from parameter names to values, in a format that other languages can read and write. There is
deliberately no codec, such as pickle, that could execute code from a payload.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Collection, Iterable, Sequence
from functools import cache
from types import ModuleType
from typing import Any, Protocol, runtime_checkable

from telha_queue._internal.extras import import_extra
from telha_queue._internal.json_objects import DuplicateName, decode_without_duplicates
from telha_queue.errors import InvalidArgument, InvalidType, short_repr
from telha_queue.tasks.codecs.numpy_values import from_numpy
from telha_queue.tasks.retry_classification import Permanent

_scan_json: Callable[[str, int], tuple[Any, int]] = json.JSONDecoder().scan_once  # type: ignore[attr-defined]
_idle_json_encoders: list[Callable[[Any, int], Sequence[str]]] = []
"""Each encoder tracks the containers that it is in, to detect cycles, so concurrent calls cannot share one."""
_MAYBE_CONVERTED_KEY = re.compile(r'"(?:[-0-9][-+0-9.e]*|true|false|null)":')
"""Matches any key that `json` converted to a string. Only a document with such a key is checked for duplicates."""
_ENCODING_ERRORS = (TypeError, ValueError, OverflowError, RecursionError)


class BadPayload(Permanent):
    """The payload does not match the task's codec or parameters. The job is not retried."""


class Codec(Protocol):
    """Encodes and decodes task arguments. `decode` raises ValueError for a malformed payload."""

    name: str

    def encode(self, arguments: dict[str, Any]) -> bytes: ...

    def decode(self, payload: bytes) -> dict[str, Any]: ...


@runtime_checkable
class ResultCodec(Codec, Protocol):
    """A codec that also handles return values, which need not be maps."""

    def encode_result(self, value: Any) -> bytes: ...

    def decode_result(self, result: bytes) -> Any: ...


@runtime_checkable
class CodecFactory(Protocol):
    """Creates a codec for each task, for example from the annotations of its handler."""

    def for_handler(self, function: Callable[..., Any], parameters: Collection[str]) -> Codec: ...


class JsonCodec:
    """A JSON object in UTF-8. Keys are converted to strings, as in `json.dumps`.

    Encoding raises InvalidArgument for NaN, infinities and a map in which two keys would become equal.
    """

    name = "json"

    def encode(self, arguments: dict[str, Any]) -> bytes:
        return self._encode(arguments, 1)

    def decode(self, payload: bytes) -> dict[str, Any]:
        arguments = self.decode_result(payload)
        return arguments if type(arguments) is dict else _check_arguments(arguments)

    def encode_result(self, value: Any) -> bytes:
        return self._encode(value, 0)

    def _encode(self, value: Any, named_maps: int) -> bytes:
        """`named_maps` is 1 if the value is a map whose keys are known to be strings."""
        try:
            encoder = _idle_json_encoders.pop()
        except IndexError:
            encoder = _new_json_encoder()
        try:
            text = "".join(encoder(value, 0))
            _idle_json_encoders.append(encoder)  # not after an error, which leaves containers marked as entered
            if text.count("{") > named_maps and _MAYBE_CONVERTED_KEY.search(text):
                decode_without_duplicates(text)
        except _ENCODING_ERRORS as error:
            raise _unencodable(self.name, error) from None
        return text.encode("utf-8", "backslashreplace")  # a surrogate, as in a file name, becomes a JSON escape

    def decode_result(self, result: bytes) -> Any:
        # Every job passes through here, and json.loads takes three to ten times as long for a small payload.
        try:
            text = result.decode()
            value, end = _scan_json(text, 0)
            if end == len(text):
                return value
        except (StopIteration, ValueError, AttributeError):
            pass
        return json.loads(result)  # accepts surrounding whitespace, a BOM, UTF-16 and str, and describes errors


class MsgpackCodec:
    """A msgpack map, which can also hold bytes and keys that are not strings. Requires the `worker` extra."""

    name = "msgpack"

    def encode(self, arguments: dict[str, Any]) -> bytes:
        return self.encode_result(arguments)

    def decode(self, payload: bytes) -> dict[str, Any]:
        return _check_arguments(self.decode_result(payload))

    def encode_result(self, value: Any) -> bytes:
        try:
            packed: bytes = _msgpack().packb(value, default=from_numpy)
        except _ENCODING_ERRORS as error:
            raise _unencodable(self.name, error) from None
        return packed

    def decode_result(self, result: bytes) -> Any:
        try:
            return _msgpack().unpackb(result, strict_map_key=False)
        except TypeError:  # an array is used as a key
            return _msgpack().unpackb(result, strict_map_key=False, object_pairs_hook=_with_tuple_keys)

    def _warm_up(self, keeps_result: bool) -> None:
        _msgpack()


JSON = JsonCodec()
MSGPACK = MsgpackCodec()


def _new_json_encoder() -> Callable[[Any, int], Sequence[str]]:
    """Build the C encoder that `JSONEncoder.encode` would build on every call."""
    return json.encoder.c_make_encoder(  # type: ignore[attr-defined, no-any-return]
        {},  # markers
        _json_default,
        json.encoder.encode_basestring,
        None,  # indent
        ":",
        ",",
        False,  # sort_keys
        False,  # skipkeys
        False,  # allow_nan
    )


def _json_default(value: Any) -> Any:
    return json.JSONEncoder().default(value) if (built_in := from_numpy(value)) is value else built_in


@cache
def _msgpack() -> ModuleType:
    return import_extra("msgpack", "worker")


def _with_tuple_keys(pairs: Iterable[tuple[Any, Any]]) -> dict[Any, Any]:
    return {_as_key(key): value for key, value in pairs}


def _as_key(value: Any) -> Any:
    if isinstance(value, dict):
        raise ValueError("a map cannot be the key of another map")
    return tuple(map(_as_key, value)) if isinstance(value, list) else value


def _unencodable(codec: str, error: Exception) -> InvalidArgument:
    if isinstance(error, DuplicateName):
        return InvalidType(
            f"two keys of one map would both become {short_repr(error.name)} in JSON; rename one or use MSGPACK"
        )
    if isinstance(error, UnicodeEncodeError):
        return InvalidArgument(
            f"{codec} strings must be UTF-8, not {short_repr(error.object)}; pass a file name as os.fsencode(name)"
        )
    if isinstance(error, TypeError):
        return InvalidType(f"cannot encode as {codec}: {error}; for other types, annotate the task and use codec=TYPED")
    return InvalidArgument(f"cannot encode as {codec}: {error}")


def _check_arguments(value: Any) -> dict[str, Any]:
    if not isinstance(value, dict) or not all(isinstance(name, str) for name in value):
        raise ValueError(f"a map of arguments by name, not {type(value).__name__}")
    return value
