"""What people and other programs write for a scope, a job's id, a state, turned into what the queue takes.

Raises InvalidArgument, with a line that says how it is written.
"""

from __future__ import annotations

import re
from uuid import UUID

from telha_queue.errors import InvalidArgument, InvalidScope
from telha_queue.job import JobState
from telha_queue.scope import Scope

STATUSES = {
    JobState.PENDING: "runnable",
    JobState.LEASED: "running",
    JobState.COMPLETED: "done",
    JobState.DEAD: "failed",  # never JobState.FAILED: that one is reserved and no job is in it
}
"""What those call the states to whom a job is a work item."""
STATES = {**{str(state): state for state in STATUSES}, **{status: state for state, status in STATUSES.items()}}
"""Both words for each."""
_UUID = re.compile(r"[0-9a-f]{8}-?([0-9a-f]{4}-?){3}[0-9a-f]{12}", re.IGNORECASE)
_LIKE_A_UUID = re.compile(r"[0-9a-f]{6,}(-[0-9a-f]*){3,}|[0-9a-f]{24,}", re.IGNORECASE)
_ID_PREFIX = "work_item:"


def scope_of(text: str) -> Scope:
    """`system`, a tenant's UUID, `tenant/space`, or any other name. Raises InvalidScope."""
    if text == "system":
        return Scope.SYSTEM
    parts = text.split("/")
    if len(parts) <= 2 and all(_UUID.fullmatch(part) for part in parts):
        return Scope.tenant(*map(UUID, parts))
    if any(_UUID.fullmatch(part) or _LIKE_A_UUID.fullmatch(part) for part in parts):
        # Taken as a name it would be some other scope, and nobody wants that of a slip of the pen.
        raise InvalidScope(f"{text!r} looks like a UUID but is none; a scope is system, UUID, UUID/UUID or a name")
    return Scope.named(text)


def job_id_of(text: str) -> UUID:
    """A job's UUID, bare or as `work_item:UUID`."""
    bare = text.removeprefix(_ID_PREFIX)
    if not _UUID.fullmatch(bare):
        raise InvalidArgument(f"{text!r} is not a job id; one looks like 01936f2e-7c1a-7abc-8def-0123456789ab")
    return UUID(bare)
