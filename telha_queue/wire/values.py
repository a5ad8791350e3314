"""Conversion of scopes, leases and kind filters to and from messages.

Decoders check only what is needed to construct a value. `Queue` does the rest of the validation.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Any
from uuid import UUID

from telha_queue._internal.text import unprintable
from telha_queue.config import MAX_FILTER_KINDS, MAX_KIND_BYTES, MAX_KINDS
from telha_queue.engines.long_filter import MAX_CACHED_FILTERS, LongFilter
from telha_queue.errors import InvalidArgument, InvalidScope
from telha_queue.job import ID_BYTES, Exact, Lease, Prefix
from telha_queue.reports import MAX_ACTOR_BYTES
from telha_queue.scope import Scope
from telha_queue.wire import messages

if TYPE_CHECKING:
    from telha_queue._internal._facade import LeaseToken

US_PER_SEC = 1_000_000
_ACTOR_PREFIX = "by "

MAX_FILTER_BYTES = MAX_FILTER_KINDS * (MAX_KIND_BYTES + 3)
"""The size of the longest valid `Kinds` message."""


def scope_of(message: Any) -> Scope:
    """Decode a scope. Raises InvalidScope."""
    if message.key:
        return Scope(message.key, message.name or None)
    if not message.name:
        raise InvalidScope("a scope must have a name or a key")
    return Scope.named(message.name)


def scope_message(scope: Scope) -> Any:
    """Encode a scope."""
    return messages.Scope(key=scope.key, name=scope.name or "")


def job_id_of(raw: bytes) -> UUID:
    """Decode a job id. Raises InvalidArgument."""
    if len(raw) != ID_BYTES:
        raise InvalidArgument(f"a job id must be {ID_BYTES} bytes, not {len(raw)}")
    return UUID(bytes=raw)


def lease_of(message: Any) -> Lease:
    """Decode a lease. Raises InvalidArgument."""
    return Lease(Scope(message.scope_key), job_id_of(message.job_id), message.worker_id, message.lease_generation)


def lease_message(token: LeaseToken) -> Any:
    """Encode a lease token."""
    return messages.Lease(
        scope_key=token.scope,
        job_id=token.job_id,
        worker_id=token.worker_id,
        lease_generation=token.lease_generation,
    )


def kinds_of(message: Any) -> Sequence[str] | None:
    """Decode a kind filter into the form that `Queue` accepts."""
    if MAX_KINDS < len(message.prefixes) + len(message.exact) <= MAX_FILTER_KINDS:
        encoded = message.SerializeToString()
        if len(encoded) <= MAX_FILTER_BYTES:
            return _long_kinds_of(encoded)
    return [*map(Prefix, message.prefixes), *map(Exact, message.exact)] or None


@lru_cache(maxsize=MAX_CACHED_FILTERS)
def _long_kinds_of(encoded: bytes) -> tuple[str, ...]:
    """`Queue` validates a tuple only the first time that it gets it."""
    message = messages.Kinds.FromString(encoded)
    return (*map(Prefix, message.prefixes), *map(Exact, message.exact))


def kinds_message(kinds: tuple[tuple[str, bool], ...] | None) -> Any:
    """Encode a kind filter given as (text, is_exact) pairs."""
    if kinds is None:
        return None
    return _long_kinds_message(kinds) if type(kinds) is LongFilter else _kinds_message(kinds)


def _kinds_message(kinds: tuple[tuple[str, bool], ...]) -> Any:
    return messages.Kinds(
        prefixes=[text for text, is_exact in kinds if not is_exact],
        exact=[text for text, is_exact in kinds if is_exact],
    )


_long_kinds_message = lru_cache(maxsize=MAX_CACHED_FILTERS)(_kinds_message)


def secs_of(duration_us: int) -> float:
    """Convert to seconds. The float keeps microsecond precision for every duration that `Queue` accepts."""
    return duration_us / US_PER_SEC


def actor_and_reason(detail: str | None) -> tuple[str, str]:
    """Split an event detail that `Queue` formatted as "by ACTOR: REASON"."""
    if detail is None or not detail.startswith(_ACTOR_PREFIX):
        return "", detail or ""
    actor, _, reason = detail.removeprefix(_ACTOR_PREFIX).partition(": ")
    if unprintable(actor) or not 0 < len(actor.encode()) <= MAX_ACTOR_BYTES:
        return "", detail  # a reason that happens to start with "by "
    return actor, reason
