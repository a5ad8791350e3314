"""Bytes that came with a job, as text that a page can show: cut short, and never more than text."""

from __future__ import annotations

import json
from typing import NamedTuple

from telha_queue.render.describe import as_text
from telha_queue.render.text import size

MAX_CHARS = 4_000
MAX_JSON_BYTES = 64 * 1024
"""A longer document is not laid out anew."""
_MAX_DUMP_BYTES = 256
_LINE_BYTES = 16


class Contents(NamedTuple):
    """What is shown of them."""

    size: str
    form: str
    """JSON, text or bytes."""
    text: str
    is_cut: bool


def contents_of(data: bytes) -> Contents:
    """JSON is laid out line by line, other text is as it is, and all else a dump of its first bytes."""
    text = as_text(data, MAX_CHARS)
    if text is None:
        return Contents(size(len(data)), "bytes", _dump(data[:_MAX_DUMP_BYTES]), len(data) > _MAX_DUMP_BYTES)
    laid_out = _as_json(data)
    text, form = (text, "text") if laid_out is None else (laid_out, "JSON")
    is_cut = len(text) > MAX_CHARS or (laid_out is None and len(text.encode()) < len(data))
    return Contents(size(len(data)), form, text[:MAX_CHARS], is_cut)


def _as_json(data: bytes) -> str | None:
    """An object or a list, in lines; None for what is none, or would not be the same any more."""
    if len(data) > MAX_JSON_BYTES or not data.lstrip().startswith((b"{", b"[")):
        return None
    try:
        text = json.dumps(json.loads(data, object_pairs_hook=_unlike), indent=2, ensure_ascii=False)
        return as_text(text.encode(), MAX_JSON_BYTES)  # an escape may have hidden what cannot be shown
    except (ValueError, RecursionError):
        return None


def _unlike(pairs: list[tuple[str, object]]) -> dict[str, object]:
    """An object, unless a name stands in it twice: only one would be shown."""
    if len(found := dict(pairs)) < len(pairs):
        raise ValueError("a name stands twice")
    return found


def _dump(data: bytes) -> str:
    lines = (data[at : at + _LINE_BYTES] for at in range(0, len(data), _LINE_BYTES))
    return "\n".join(f"{line.hex(' '):{3 * _LINE_BYTES}} {''.join(map(_char, line))}" for line in lines)


def _char(byte: int) -> str:
    return chr(byte) if 0x20 <= byte < 0x7F else "·"
