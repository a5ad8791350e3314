"""The rules that a signal's value must meet, so that any wait can decode and store it."""

from __future__ import annotations

from functools import lru_cache
from typing import Any

from telha_queue.config import QueueConfig
from telha_queue.errors import InvalidArgument
from telha_queue.facade.arguments import too_large
from telha_queue.model.workflow_rows import MAX_NAME_BYTES
from telha_queue.tasks.codecs import JSON
from telha_queue.workflows.steps import FEW_EVENTS, Step, encode_step

MAX_DEPTH = 199
"""pydantic parses 200 levels, and `decode_signal` adds one."""
_LARGEST = 2**64 - 1


def encode_signal(name: str, value: Any, config: QueueConfig) -> bytes:
    """Encode JSON data as a signal's value. Raises InvalidArgument if a wait could not take it."""
    encoded = JSON.encode_result(value)
    max_bytes = config.max_payload_bytes - _largest_wait_bytes(name)
    if len(encoded) > max_bytes:
        raise too_large(f"the value of signal {name!r}", len(encoded), max(max_bytes, 0))
    _check_decodable(name, JSON.decode_result(encoded))
    return encoded


@lru_cache
def _largest_wait_bytes(name: str) -> int:
    """Return the most room that a wait's own fields can take in the row that also holds the signal's value."""
    wait = Step(2**32 - 1, "wait", "x" * MAX_NAME_BYTES, _LARGEST, _LARGEST, _LARGEST, received=name, output=_LARGEST)
    wait = wait._replace(caller=2**32 - 1, events=(2**32 - 1,) * FEW_EVENTS, alike=True, spared=True)
    return len(encode_step(wait))


def _check_decodable(name: str, value: Any) -> None:
    """Check the depth and the strings of JSON data, one level of nesting at a time."""
    level, depth = [value], 0
    while level:
        if depth > MAX_DEPTH:
            raise InvalidArgument(f"the value of signal {name!r} is nested more than {MAX_DEPTH} deep; flatten it")
        try:
            "".join(each for each in level if isinstance(each, str)).encode()
        except UnicodeEncodeError:
            raise InvalidArgument(f"the value of signal {name!r} has a lone surrogate; send valid Unicode") from None
        level = [member for each in level for member in _members(each)]
        depth += 1


def _members(value: Any) -> list[Any]:
    if isinstance(value, dict):
        return [*value, *value.values()]
    return value if isinstance(value, list) else []
