"""Ownership of idempotency keys and unique keys."""

from __future__ import annotations

from uuid import UUID

from telha_queue.config import QueueConfig
from telha_queue.engines.interface import NewJob
from telha_queue.engines.rules.store import JobKey, KeyType, Store, StoredJob
from telha_queue.errors import IdempotencyConflict, UniqueConflict
from telha_queue.job import FINISHED_STATES
from telha_queue.model.key_ownership import owns_idempotency_key, owns_unique_key, payload_may_have_changed
from telha_queue.model.record import RecordFields


def keys_of(scope: bytes, idempotency_key: str | None, unique_key: str | None) -> list[JobKey]:
    """Return the keys that are set."""
    texts = (KeyType.IDEMPOTENCY, idempotency_key), (KeyType.UNIQUE, unique_key)
    return [JobKey(scope, key_type, text) for key_type, text in texts if text is not None]


def find_duplicate(store: Store, config: QueueConfig, scope: bytes, job: NewJob, now_us: int) -> StoredJob | None:
    """Return the owner of a new job's idempotency key. Raises IdempotencyConflict if kind or payload differ."""
    owner = last_owner(store, scope, KeyType.IDEMPOTENCY, job.idempotency_key)
    if owner is None or not owns_idempotency_key(owner.fields, config, now_us):
        return None
    fields = owner.fields
    if fields.kind != job.kind or not (payload_may_have_changed(fields) or _has_payload(store, fields, job.payload)):
        raise IdempotencyConflict(UUID(bytes=fields.job_id))
    return owner


def unique_owner(store: Store, scope: bytes, text: str | None, now_us: int) -> StoredJob | None:
    """Return the job that currently holds a unique key."""
    owner = last_owner(store, scope, KeyType.UNIQUE, text)
    return owner if owner is not None and owns_unique_key(owner.fields, now_us) else None


def acquire(store: Store, job: StoredJob) -> None:
    """Give a new job its keys."""
    for key in keys_of(job.scope, job.fields.idempotency_key, job.fields.unique_key):
        store.set_key_owner(key, job.fields.job_id)


def reacquire_unique(store: Store, job: StoredJob, now_us: int) -> None:
    """Give a retried job its unique key back. Raises UniqueConflict if another job holds it."""
    if job.fields.unique_key is None:
        return
    owner = unique_owner(store, job.scope, job.fields.unique_key, now_us)
    if owner is None:
        store.set_key_owner(JobKey(job.scope, KeyType.UNIQUE, job.fields.unique_key), job.fields.job_id)
    elif owner.fields.job_id != job.fields.job_id:
        raise UniqueConflict(UUID(bytes=owner.fields.job_id), state=owner.fields.state)


def become_last_owner(store: Store, job: StoredJob, now_us: int) -> None:
    """Let the next job with a dead job's unique key supersede it, unless another job holds the key or may still run."""
    assert job.fields.unique_key is not None
    last = last_owner(store, job.scope, KeyType.UNIQUE, job.fields.unique_key)
    if last is None or (last.fields.state in FINISHED_STATES and not owns_unique_key(last.fields, now_us)):
        store.set_key_owner(JobKey(job.scope, KeyType.UNIQUE, job.fields.unique_key), job.fields.job_id)


def remove(store: Store, job: StoredJob) -> None:
    """Delete the keys that still point to a purged job."""
    for key in keys_of(job.scope, job.fields.idempotency_key, job.fields.unique_key):
        if store.key_owner(key) == job.fields.job_id:
            store.set_key_owner(key, None)


def _has_payload(store: Store, job: RecordFields, payload: bytes) -> bool:
    """Reads no more than the caller has sent, however often a batch repeats the key."""
    if job.payload is not None:
        return job.payload == payload
    return job.payload_bytes == len(payload) and store.payload(job.job_id) == payload


def last_owner(store: Store, scope: bytes, key_type: KeyType, text: str | None) -> StoredJob | None:
    """Return the last job that acquired a key, whether or not it still holds it."""
    job_id = None if text is None else store.key_owner(JobKey(scope, key_type, text))
    return None if job_id is None else store.find(job_id)
