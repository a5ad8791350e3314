"""Scopes, leases and kinds, as messages and as values.

Whoever reads a message checks no more than it takes to make the value: what is right is for the queue to say.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from uuid import UUID

from telha_queue.errors import InvalidArgument, InvalidScope
from telha_queue.job import Exact, Lease
from telha_queue.reports import MAX_ACTOR_BYTES
from telha_queue.scope import Scope
from telha_queue.wire import messages

if TYPE_CHECKING:
    from telha_queue._facade import Token

ID_BYTES = 16
US_PER_SEC = 1_000_000
_BY = "by "


def scope_of(told: Any) -> Scope:
    """The scope that a message names. Raises InvalidScope."""
    if told.key:
        return Scope(told.key, told.name or None)
    if not told.name:
        raise InvalidScope("a scope has a name or a key")
    return Scope.named(told.name)


def scope_message(scope: Scope) -> Any:
    """A scope as a message."""
    return messages.Scope(key=scope.key, name=scope.name or "")


def job_id_of(told: bytes) -> UUID:
    """A job's id. Raises InvalidArgument."""
    if len(told) != ID_BYTES:
        raise InvalidArgument(f"a job id is {ID_BYTES} bytes, not {len(told)}")
    return UUID(bytes=told)


def lease_of(told: Any) -> Lease:
    """The lease that a message presents. Raises InvalidArgument."""
    return Lease(Scope(told.scope_key), job_id_of(told.job_id), told.worker_id, told.lease_generation)


def lease_message(token: Token) -> Any:
    """The same of what goes through the seam."""
    return messages.Lease(
        scope_key=token.scope,
        job_id=token.job_id,
        worker_id=token.worker_id,
        lease_generation=token.lease_generation,
    )


def kinds_of(told: Any) -> list[str] | None:
    """A filter of kinds, as the verbs take it."""
    return [*told.prefixes, *map(Exact, told.exact)] or None


def kinds_message(kinds: tuple[tuple[str, bool], ...] | None) -> Any:
    """The same of what goes through the seam."""
    if kinds is None:
        return None
    return messages.Kinds(
        prefixes=[text for text, is_exact in kinds if not is_exact],
        exact=[text for text, is_exact in kinds if is_exact],
    )


def secs_of(told_us: int) -> float:
    """A span as the verbs take it: to the microsecond, up to more than they allow."""
    return told_us / US_PER_SEC


def actor_and_reason(detail: str | None) -> tuple[str, str]:
    """Who has done something and why, from the line that `Queue` makes of it for the trail."""
    if detail is None or not detail.startswith(_BY):
        return "", detail or ""
    actor, _, reason = detail.removeprefix(_BY).partition(": ")
    if not actor.isprintable() or not 0 < len(actor.encode()) <= MAX_ACTOR_BYTES:
        return "", detail  # the line is a reason alone, which begins like that
    return actor, reason
