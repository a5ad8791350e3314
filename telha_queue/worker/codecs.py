"""Codecs that convert between a task's arguments and a job's payload.

A payload is a map from parameter names to values, in a format that other languages can read and write. There is
deliberately no codec, such as pickle, that could execute code from a payload.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Collection
from typing import Any, Protocol, runtime_checkable

from telha_queue._internal.extras import import_extra
from telha_queue.errors import InvalidArgument, InvalidType, short_repr
from telha_queue.worker.retry_classification import Permanent

_JSON_ENCODER = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":"))
_MAYBE_CONVERTED_KEY = re.compile(r'"(?:[-0-9][-+0-9.e]*|true|false|null)":')
"""Matches any key that `json` converted to a string. Searching is faster than visiting every value."""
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
    """A JSON object in UTF-8. Encoding raises InvalidArgument for NaN, infinities and keys that are not strings."""

    name = "json"

    def encode(self, arguments: dict[str, Any]) -> bytes:
        return self.encode_result(arguments)

    def decode(self, payload: bytes) -> dict[str, Any]:
        return _check_arguments(self.decode_result(payload))

    def encode_result(self, value: Any) -> bytes:
        try:
            text = _JSON_ENCODER.encode(value)
        except _ENCODING_ERRORS as error:
            raise _unencodable(self.name, error) from None
        if _MAYBE_CONVERTED_KEY.search(text):
            _require_string_keys(value)
        return text.encode(errors="backslashreplace")  # a surrogate, as in a non-UTF-8 file name, becomes a JSON escape

    def decode_result(self, result: bytes) -> Any:
        return json.loads(result)


class MsgpackCodec:
    """A msgpack map, which can also hold bytes and numeric keys. Requires the `worker` extra."""

    name = "msgpack"

    def encode(self, arguments: dict[str, Any]) -> bytes:
        return self.encode_result(arguments)

    def decode(self, payload: bytes) -> dict[str, Any]:
        return _check_arguments(self.decode_result(payload))

    def encode_result(self, value: Any) -> bytes:
        msgpack = import_extra("msgpack", "worker")
        try:
            packed: bytes = msgpack.packb(value)
        except _ENCODING_ERRORS as error:
            raise _unencodable(self.name, error) from None
        try:
            msgpack.unpackb(packed, strict_map_key=False, raw=True)
        except TypeError:
            raise InvalidType("msgpack cannot decode a tuple as a map key; use a string, bytes or a number") from None
        return packed

    def decode_result(self, result: bytes) -> Any:
        return import_extra("msgpack", "worker").unpackb(result, strict_map_key=False)


JSON = JsonCodec()
MSGPACK = MsgpackCodec()


def _unencodable(codec: str, error: Exception) -> InvalidArgument:
    if isinstance(error, UnicodeEncodeError):
        return InvalidArgument(
            f"{codec} strings must be UTF-8, not {short_repr(error.object)}; pass a file name as os.fsencode(name)"
        )
    if isinstance(error, TypeError):
        return InvalidType(f"cannot encode as {codec}: {error}; for other types, annotate the task and use codec=TYPED")
    return InvalidArgument(f"cannot encode as {codec}: {error}")


def _require_string_keys(value: Any) -> None:
    pending = [value]
    while pending:
        item = pending.pop()
        if isinstance(item, dict):
            for key in item:
                if not isinstance(key, str):
                    raise InvalidType(
                        f"JSON keys must be strings, not {short_repr(key)}; convert the key with str() or use MSGPACK"
                    )
            pending.extend(item.values())
        elif isinstance(item, (list, tuple)):
            pending.extend(item)


def _check_arguments(value: Any) -> dict[str, Any]:
    if not isinstance(value, dict) or not all(isinstance(name, str) for name in value):
        raise ValueError(f"a map of arguments by name, not {type(value).__name__}")
    return value
