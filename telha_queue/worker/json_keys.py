"""JSON that preserves map keys that are numbers, booleans or None.

Such a key is written as a string, as `json` does, with a tab before its colon. The tab is whitespace to other parsers,
which see a string key. It cannot be confused with data, because JSON escapes the tabs in a string.
"""

from __future__ import annotations

import json
import re
from typing import Any
from uuid import uuid4

_encode = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":")).encode
_LITERAL = r"-?[0-9][-+0-9.e]*|true|false|null"
_MAYBE_CONVERTED_KEY = re.compile(rf'"(?:{_LITERAL})":')
_MARKED_KEY = re.compile(rf'(?<=[{{,])"({_LITERAL})"\t:'.encode())


def dumps(value: Any) -> bytes:
    """Encode as compact UTF-8. Raises the same errors as `json.dumps`."""
    text = _encode(value)
    if _MAYBE_CONVERTED_KEY.search(text) and _has_other_keys(value):  # the search usually saves the traversal
        text = _encode_marked(value)
    return text.encode(errors="backslashreplace")  # a surrogate, as in a non-UTF-8 file name, becomes a JSON escape


def loads(data: bytes) -> Any:
    """Decode JSON and restore the marked keys. Raises ValueError."""
    if first_marked_key(data) is None:
        return json.loads(data)
    tag = uuid4().hex  # the parser drops whitespace, so replace the mark with a prefix that no other key has

    def restore(members: dict[str, Any]) -> dict[Any, Any]:
        return {json.loads(key[len(tag) :]) if key.startswith(tag) else key: item for key, item in members.items()}

    return json.loads(_MARKED_KEY.sub(lambda key: b'"%s%s":' % (tag.encode(), key[1]), data), object_hook=restore)


def first_marked_key(data: bytes) -> bytes | None:
    """Return the JSON literal of the first key that is not a string, or None if there is none."""
    match = _MARKED_KEY.search(data) if b"\t" in data else None
    return match[1] if match else None


def _has_other_keys(value: Any) -> bool:
    if isinstance(value, dict):
        return not all(isinstance(key, str) for key in value) or any(map(_has_other_keys, value.values()))
    return isinstance(value, (list, tuple)) and any(map(_has_other_keys, value))


def _encode_marked(value: Any) -> str:
    if isinstance(value, dict):
        keys = (_encode(key) if isinstance(key, str) else f'"{_encode(key)}"\t' for key in value)
        return "{" + ",".join(map("{}:{}".format, keys, map(_encode_marked, value.values()))) + "}"
    if isinstance(value, (list, tuple)):
        return "[" + ",".join(map(_encode_marked, value)) + "]"
    return _encode(value)
