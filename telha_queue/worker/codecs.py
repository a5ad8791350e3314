"""Codecs that convert between a task's arguments and a job's payload.

A payload is a map from parameter names to values, in a format that other languages can read and write. There is
deliberately no codec, such as pickle, that could execute code from a payload.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from typing import Any, Protocol, runtime_checkable

from telha_queue.errors import InvalidArgument, InvalidType, short_repr
from telha_queue.worker import json_keys
from telha_queue.worker.extras import import_extra
from telha_queue.worker.retry_classification import Permanent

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


class JsonCodec:
    """A JSON object in UTF-8. Encoding raises InvalidArgument for NaN and infinities.

    Maps in arguments must have string keys, so that every worker reads the same value. A result may also have numbers,
    booleans and None as keys, because rejecting it would fail a job whose work is done.
    """

    name = "json"

    def encode(self, arguments: dict[str, Any]) -> bytes:
        payload = self.encode_result(arguments)
        if key := json_keys.first_marked_key(payload):
            raise InvalidType(
                f"JSON keys must be strings, not {short_repr(json.loads(key))}; convert it with str() or use MSGPACK"
            )
        return payload

    def decode(self, payload: bytes) -> dict[str, Any]:
        return _check_arguments(json.loads(payload))

    def encode_result(self, value: Any) -> bytes:
        try:
            return json_keys.dumps(value)
        except _ENCODING_ERRORS as error:
            raise _unencodable(self.name, error) from None

    def decode_result(self, result: bytes) -> Any:
        return json_keys.loads(result)


class MsgpackCodec:
    """A msgpack map, which can also hold bytes and keys that are not strings. Requires the `worker` extra."""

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
        return packed

    def decode_result(self, result: bytes) -> Any:
        unpack = import_extra("msgpack", "worker").unpackb
        try:
            return unpack(result, strict_map_key=False)
        except TypeError:  # a tuple key was decoded as a list, which is not hashable
            return unpack(result, strict_map_key=False, object_pairs_hook=_with_tuple_keys)


JSON = JsonCodec()
MSGPACK = MsgpackCodec()


def _unencodable(codec: str, error: Exception) -> InvalidArgument:
    if isinstance(error, UnicodeEncodeError):
        return InvalidArgument(
            f"{codec} strings must be UTF-8, not {short_repr(error.object)}; pass a file name as os.fsencode(name)"
        )
    return (InvalidType if isinstance(error, TypeError) else InvalidArgument)(f"cannot encode as {codec}: {error}")


def _with_tuple_keys(pairs: Iterable[tuple[Any, Any]]) -> dict[Any, Any]:
    return {_hashable(key): value for key, value in pairs}


def _hashable(key: Any) -> Any:
    if isinstance(key, dict):
        raise ValueError("a map cannot be the key of another map")
    return tuple(map(_hashable, key)) if isinstance(key, list) else key


def _check_arguments(value: Any) -> dict[str, Any]:
    if not isinstance(value, dict) or not all(isinstance(name, str) for name in value):
        raise ValueError(f"a map of arguments by name, not {type(value).__name__}")
    return value
