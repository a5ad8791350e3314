"""Whose a job is, for those who may change jobs of a server and not look at them."""

from __future__ import annotations

from typing import TYPE_CHECKING
from uuid import UUID

from telha_queue import _arguments as check
from telha_queue.client.reading import ReadingEngine
from telha_queue.errors import InvalidType

if TYPE_CHECKING:
    from telha_queue.queue import Queue
    from telha_queue.scope import Scope


def scope_of_job(queue: Queue, job_id: UUID) -> Scope:
    """The scope of the job of that id. Raises JobNotFound for an unknown one and for one that is out of reach."""
    engine = queue._engine
    if not isinstance(engine, ReadingEngine):
        raise InvalidType("this is for a queue that telha_queue.connect has returned")
    return engine.scope_of_job(check.uuid_bytes(job_id))
