"""`Queue.get_by_idempotency_keys`, which accepts repeated keys."""

from __future__ import annotations

from collections.abc import Sequence

from telha_queue.engines.interface import Engine, JobRecords
from telha_queue.model.repeats import Repeats


def key_owners(engine: Engine, scope: bytes, keys: Sequence[str]) -> JobRecords:
    """See `Engine.key_owners`. The engine gets each key once."""
    distinct = [*dict.fromkeys(keys)]
    jobs = engine.key_owners(scope, distinct) if keys else []
    if len(distinct) == len(keys):
        return jobs
    by_key, repeats = {job.idempotency_key: job for job in jobs}, Repeats()
    return [repeats.add(by_key[key]) for key in keys if key in by_key]
