"""Plain-text previews of job contents."""

from __future__ import annotations

import json

import pytest

from telha_queue.server.pages.contents import MAX_CHARS, contents_of

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("data", "format_name", "text"),
    [
        (b"plain", "text", "plain"),
        (b'{"a": [1]}', "JSON", '{\n  "a": [\n    1\n  ]\n}'),
        (b'{"a": 1, "a": 2}', "text", '{"a": 1, "a": 2}'),  # Pretty-printing would drop a duplicate key.
        (b'["\\u001b[31m"]', "JSON", '[\n  "\\u001b[31m"\n]'),
        (b'["\\u202efdp.exe"]', "text", '["\\u202efdp.exe"]'),  # Pretty-printing would emit a right-to-left override.
        (b'{"a": "\\ud800"}', "text", '{"a": "\\ud800"}'),
        (b"[" * 5000, "text", "[" * MAX_CHARS),
        (b"\x00AB\xff", "bytes", f"{'00 41 42 ff':48} ·AB·"),
        (b"", "text", ""),
    ],
)
def test_preview_detects_format(data: bytes, format_name: str, text: str) -> None:
    preview = contents_of(data)
    assert (preview.format_name, preview.text) == (format_name, text)


@pytest.mark.parametrize(
    ("data", "is_truncated"),
    [
        (b"x" * MAX_CHARS, False),
        (b"x" * (MAX_CHARS + 1), True),
        ("€".encode() * 100_000, True),
        (json.dumps(list(range(MAX_CHARS))).encode(), True),
        (b"\xff" * 256, False),
        (b"\xff" * 257, True),
    ],
    ids=lambda value: f"{len(value)} bytes" if isinstance(value, bytes) else None,
)
def test_preview_reports_truncation(data: bytes, is_truncated: bool) -> None:
    preview = contents_of(data)
    assert preview.is_truncated is is_truncated
    assert len(preview.text) <= MAX_CHARS
