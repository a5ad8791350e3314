"""`Queue.get_by_idempotency_keys`, for every engine and release."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from telha_queue.engines.interface import Engine, JobRecords
from telha_queue.engines.optional import reads_key_owners
from telha_queue.errors import UnsupportedByEngine
from telha_queue.job import LAST_ID
from telha_queue.model.repeats import Repeats


def key_owners(engine: Engine, scope: bytes, keys: Sequence[str]) -> JobRecords:
    """See `KeyReader`. The engine gets each key once."""
    distinct = [*dict.fromkeys(keys)]
    jobs = _read_owners(engine, scope, distinct)
    if len(distinct) == len(keys):
        return jobs
    by_key, repeats = {job.idempotency_key: job for job in jobs}, Repeats()
    return [repeats.add(by_key[key]) for key in keys if key in by_key]


def _read_owners(engine: Engine, scope: bytes, keys: Sequence[str]) -> JobRecords:
    """An older owner or server gets a call for each key."""
    if keys and reads_key_owners(reader := engine):
        with suppress(UnsupportedByEngine):
            return reader.key_owners(scope, keys)
    return [job for key in keys for job in engine.list_by_key(scope, key, LAST_ID, 1)]
