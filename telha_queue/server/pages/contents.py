"""Truncated plain-text previews of payloads, results and checkpoints."""

from __future__ import annotations

import json
from typing import NamedTuple

from telha_queue._internal.json_objects import decode_without_duplicates
from telha_queue.render.describe import as_text
from telha_queue.render.text import size
from telha_queue.render.workflows import Value

MAX_CHARS = 4_000
MAX_JSON_BYTES = 64 * 1024
"""Larger documents are not pretty-printed."""
_MAX_DUMP_BYTES = 256
_LINE_BYTES = 16
_PRETTY = json.JSONEncoder(indent=2, ensure_ascii=False)


class Contents(NamedTuple):
    """A preview of a byte string."""

    size: str
    format_name: str
    """JSON, text or bytes."""
    text: str
    is_truncated: bool


def contents_of(data: bytes) -> Contents:
    """Build a preview: pretty-printed JSON, plain text, or a hex dump of the first bytes."""
    text = as_text(data, MAX_CHARS)
    if text is None:
        return Contents(size(len(data)), "bytes", _hex_dump(data[:_MAX_DUMP_BYTES]), len(data) > _MAX_DUMP_BYTES)
    pretty = _pretty_json(data)
    text, format_name = (text, "text") if pretty is None else (pretty, "JSON")
    is_truncated = len(text) > MAX_CHARS or (pretty is None and len(text.encode()) < len(data))
    return Contents(size(len(data)), format_name, text[:MAX_CHARS], is_truncated)


def value_contents(value: Value) -> Contents:
    """Build the preview of a step's or signal's value, of which only the start was kept."""
    return contents_of(value.head)._replace(size=size(value.size_bytes))


def _pretty_json(data: bytes) -> str | None:
    """Pretty-print the start of a JSON object or array. Returns None for other input, or for a repeated key."""
    if len(data) > MAX_JSON_BYTES or not data.lstrip().startswith((b"{", b"[")):
        return None
    try:
        text = ""
        for piece in _PRETTY.iterencode(decode_without_duplicates(data.decode())):
            text += piece
            if len(text) > MAX_CHARS:  # indentation can make the whole text a thousand times as large as the input
                break
        return as_text(text[: MAX_CHARS + 1].encode(), MAX_CHARS)  # Decoded escapes may be unprintable.
    except (ValueError, RecursionError):
        return None


def _hex_dump(data: bytes) -> str:
    lines = (data[at : at + _LINE_BYTES] for at in range(0, len(data), _LINE_BYTES))
    return "\n".join(f"{line.hex(' '):{3 * _LINE_BYTES}} {''.join(map(_char, line))}" for line in lines)


def _char(byte: int) -> str:
    return chr(byte) if 0x20 <= byte < 0x7F else "·"
