"""The idempotency keys of signals. A *receipt*, a row of the workflow, keeps a key once the signal's job is purged.

An *unscoped* key is the sender's own, without the workflow's id. The signals that release 0.2.0 stored have those.
"""

from __future__ import annotations

import os
import struct
from collections.abc import Iterator
from contextlib import suppress
from hashlib import sha256
from itertools import chain, islice
from typing import TYPE_CHECKING
from uuid import UUID

from telha_queue.config import MAX_IDEMPOTENCY_KEY_BYTES, SIGNAL_KIND, QueueConfig
from telha_queue.errors import IdempotencyConflict, JobNotFound, PermissionDenied, UnsupportedByEngine
from telha_queue.job import JobRecord, JobSpec
from telha_queue.membership import IMPORTED_HEADER, workflow_id_of
from telha_queue.model.workflow_rows import Rows
from telha_queue.scope import Scope
from telha_queue.workflows.inputs import child_digest

if TYPE_CHECKING:
    from telha_queue.render.source import Source

_RECEIPT = struct.Struct(">16s8sQ")
"""The id and digest of the signal's job, and when its key expires, or 0."""
_SAMPLE_ROWS = 32
_DELIVERY_MARGIN_US = 600_000_000
"""A repeated signal may be sent before its key expires, and delivered afterwards."""


def signal_key(job_id: UUID, key: str) -> str:
    """Return the idempotency key of a signal's job, given the sender's. Every release must derive the same key."""
    scoped = f"signal to {job_id}: {key}"
    if len(scoped.encode()) <= MAX_IDEMPOTENCY_KEY_BYTES:
        return scoped
    return f"signal to {job_id} #{sha256(key.encode()).hexdigest()}"


def key_of(signal: JobRecord, workflow: UUID) -> str | None:
    """Return a signal's key as `signal_key` does, even if it is stored unscoped."""
    key = signal.idempotency_key
    return key if key is None or key.startswith(f"signal to {workflow}") else signal_key(workflow, key)


def recipient(job: JobRecord) -> UUID | None:
    """Return the workflow to which a job carries a signal, if any."""
    return workflow_id_of(job) if job.kind == SIGNAL_KIND else None


def find_unscoped(queue: Source, scope: Scope, job_id: UUID, spec: JobSpec) -> JobRecord | None:
    """Return the same signal if it is stored with an unscoped key, which `spec` must have.

    A sender may lack the permission to read, so this attempts an enqueue that can only return a duplicate.
    """
    try:
        return queue.enqueue(scope, **spec._replace(depends_on=[UUID(int=0)])._asdict())
    except IdempotencyConflict as conflict:
        with suppress(PermissionDenied, UnsupportedByEngine, JobNotFound):
            if recipient(queue.get(scope, conflict.job_id)) == job_id:
                raise
    except JobNotFound:
        pass
    return None


def encode_receipt(signal: JobRecord, config: QueueConfig) -> bytes:
    """Return the value of a signal's receipt."""
    lifetime_us = round(config.idempotency_secs * 1_000_000)
    return _RECEIPT.pack(signal.job_id.bytes, child_digest(signal), lifetime_us and signal.created_at + lifetime_us)


def expired_receipts(rows: Rows, now_us: int) -> Iterator[bytes]:
    """Yield the keys of the expired receipts in a random sample."""
    scans = (rows.scan(rows.receipts, _SAMPLE_ROWS, after) for after in (rows.receipts + os.urandom(4), None))
    for key, row in dict(islice(chain.from_iterable(scans), _SAMPLE_ROWS)).items():
        if len(row) >= _RECEIPT.size and 0 < _RECEIPT.unpack_from(row)[2] <= now_us - _DELIVERY_MARGIN_US:
            yield key


def has_receipt(rows: Rows, key: str, signal: JobRecord | JobSpec, sent_at_us: int) -> bool:
    """Whether a signal with this key has been delivered. Raises IdempotencyConflict if that was another signal."""
    if len(row := rows.get(rows.receipt(key)) or b"") < _RECEIPT.size:
        return False
    job_id, digest, expires_at = _RECEIPT.unpack_from(row)
    if 0 < expires_at <= sent_at_us:
        return False
    if digest != child_digest(signal):
        raise IdempotencyConflict(UUID(bytes=job_id))
    return True


def has_imported_receipt(rows: Rows, copy: JobRecord, key: str, signal: JobRecord | JobSpec, sent_at_us: int) -> bool:
    """Like `has_receipt`, for a delivery before an import, whose key and payload named the original workflow."""
    if IMPORTED_HEADER not in copy.headers:
        return False
    new = str(copy.job_id)
    earlier = (row_key.removeprefix(rows.earlier_ids) for row_key, _ in rows.scan(rows.earlier_ids))
    for old in copy.headers[IMPORTED_HEADER], *(each.decode(errors="replace") for each in earlier):
        original = JobSpec(SIGNAL_KIND, signal.payload.replace(new.encode(), old.encode(), 1))
        if has_receipt(rows, key.replace(new, old, 1), original, sent_at_us):
            return True
    return False
