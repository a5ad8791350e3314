"""How the job of a periodic task's tick is identified. Workers write these marks, and monitors read them."""

from __future__ import annotations

from collections.abc import Mapping

from telha_queue.config import MAX_IDEMPOTENCY_KEY_BYTES

TICK_HEADER, SCHEDULE_HEADER = "telha-tick", "telha-schedule"
SKIPPED_PREFIX = "tick skipped: "
"""Starts the error of a tick whose handler was not run."""


def tick_key(kind: str, schedule: str, tick_us: int) -> str:
    """Return the idempotency key of a tick's job. Every release must derive the same key."""
    key = f"tick {tick_us} of {kind} {schedule}"[:250]
    return key.encode()[:MAX_IDEMPOTENCY_KEY_BYTES].decode(errors="ignore")


def is_tick_key(key: str, headers: Mapping[str, str]) -> bool:
    """Whether a key identifies the tick of the job with these headers. ext/ops/archive.hpp has the same rule."""
    return TICK_HEADER in headers and key.startswith(f"tick {headers[TICK_HEADER]} of ")
