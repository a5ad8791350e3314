"""Codecs that convert between a task's arguments and a job's payload.

A payload is a map from parameter names to values, in a format that other languages can read and write. There is
deliberately no codec, such as pickle, that could execute code from a payload.
"""

from __future__ import annotations

import json
from typing import Any, Protocol, runtime_checkable

from telha_queue.worker.extras import import_extra
from telha_queue.worker.retry_classification import Permanent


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
    """A JSON object in UTF-8. Encoding rejects NaN and infinities, which JSON cannot represent."""

    name = "json"

    def encode(self, arguments: dict[str, Any]) -> bytes:
        return self.encode_result(arguments)

    def decode(self, payload: bytes) -> dict[str, Any]:
        return _check_arguments(self.decode_result(payload))

    def encode_result(self, value: Any) -> bytes:
        return json.dumps(value, ensure_ascii=False, allow_nan=False, separators=(",", ":")).encode()

    def decode_result(self, result: bytes) -> Any:
        return json.loads(result)


class MsgpackCodec:
    """A msgpack map, which can also hold bytes. Requires the `worker` extra."""

    name = "msgpack"

    def encode(self, arguments: dict[str, Any]) -> bytes:
        return self.encode_result(arguments)

    def decode(self, payload: bytes) -> dict[str, Any]:
        return _check_arguments(self.decode_result(payload))

    def encode_result(self, value: Any) -> bytes:
        packed: bytes = import_extra("msgpack", "worker").packb(value)
        return packed

    def decode_result(self, result: bytes) -> Any:
        return import_extra("msgpack", "worker").unpackb(result)


JSON = JsonCodec()
MSGPACK = MsgpackCodec()


def _check_arguments(value: Any) -> dict[str, Any]:
    if not isinstance(value, dict) or not all(isinstance(name, str) for name in value):
        raise ValueError(f"a map of arguments by name, not {type(value).__name__}")
    return value
