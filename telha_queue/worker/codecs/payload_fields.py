"""The payload fields of a job in JSON, shared by the HTTP API and `telha jobs enqueue --jsonl`."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from telha_queue.errors import InvalidArgument, short_repr
from telha_queue.worker.codecs import JSON

PAYLOAD_FIELDS = ("payload", "payload_json", "payload_base64")


@dataclass(frozen=True, slots=True)
class EncodedJson:
    """A field's value that the parser has already encoded with the JSON codec."""

    data: bytes
    error: str
    """Why the codec rejected the value, or ""."""


def payload_of(document: Mapping[str, Any]) -> bytes:
    """Return the payload that a job's fields describe, or b"" if there is none. Raises InvalidArgument."""
    given = [name for name in PAYLOAD_FIELDS if document.get(name) is not None]
    if len(given) > 1:
        raise InvalidArgument(f"specify {given[0]} or {given[1]}, not both")
    if not given:
        return b"null" if "payload_json" in document else b""
    if given == ["payload_base64"]:
        if not isinstance(encoded := document["payload_base64"], str):
            actual = "an array or object" if isinstance(encoded, (list, dict, EncodedJson)) else short_repr(encoded)
            raise InvalidArgument(f"payload_base64 must be a string, not {actual}")
        try:
            return base64.b64decode(encoded, validate=True)
        except ValueError:
            raise InvalidArgument("payload_base64 is not valid base64") from None
    value = document[given[0]]
    if isinstance(value, EncodedJson):
        if value.error:
            raise InvalidArgument(value.error)
        return value.data
    if given == ["payload_json"] or not isinstance(value, str):
        return JSON.encode_result(value)
    try:
        return value.encode()
    except UnicodeEncodeError:
        raise InvalidArgument("payload contains a lone surrogate; use payload_base64 for non-UTF-8 data") from None
