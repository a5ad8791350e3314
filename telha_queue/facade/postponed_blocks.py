"""The rows that keep the jobs of a deferred block of `Job.completing` if a full backlog refuses them.

The block's jobs of one scope stay together, which keeps their order and their dependencies on each other.
worker/postponed.py enqueues them, and docs/internals/format.md specifies the rows.
"""

from __future__ import annotations

import json
from base64 import b64encode
from hashlib import blake2b
from typing import Any
from uuid import UUID

from telha_queue.data import row_key
from telha_queue.engines.interface import DataWrite, NewJob
from telha_queue.job import CONFLICTS, POLICIES, UNTIL, unpack_ids
from telha_queue.model.postponed_rows import JOBS_FAMILY, PAYLOADS_FAMILY, PostponedKey
from telha_queue.transaction import WriteSet


def with_jobs_postponed(work: WriteSet, job_id: UUID, now_us: int) -> WriteSet:
    """Replace the new jobs of the block that completes `job_id` with rows, which count toward none of its limits."""
    puts = [*work.puts]
    for scope, jobs in work.groups.items():
        if not jobs:
            continue
        key = PostponedKey(scope, _block_kind(jobs), job_id).encode()
        documents = [_document(job, f"follow-up {index} of {job_id}", now_us) for index, job in enumerate(jobs)]
        puts.append(DataWrite(row_key(JOBS_FAMILY, key), json.dumps({"jobs": len(jobs)}).encode()))
        puts.append(DataWrite(row_key(PAYLOADS_FAMILY, key), json.dumps(documents).encode()))
    return WriteSet(work.changes, {}, puts, [])


def _block_kind(jobs: list[NewJob]) -> str:
    """Return a kind for the key. Blocks share it if they need the same room, so a refused one holds up no others."""
    needs = json.dumps([(job.kind, job.group) for job in jobs])
    return f"telha.block.{blake2b(needs.encode(), digest_size=8).hexdigest()}"


def _document(job: NewJob, default_key: str, now_us: int) -> dict[str, Any]:
    """Describe a job as for `jobs enqueue --jsonl`. It gets an idempotency key, since two workers may enqueue it."""
    job.count_from(now_us)
    unique = None
    if job.unique is not None:
        key, until, on_conflict = job.unique
        unique = {
            "key": key,
            "until": _name_of(until, UNTIL) or (until - now_us) / 1_000_000,
            "on_conflict": _name_of(on_conflict, CONFLICTS),
            "max_wait_secs": job.max_wait_us / 1_000_000 or None,
        }
    headers = job.headers or ()
    fields = {
        "kind": job.kind,
        "payload_base64": b64encode(job.payload).decode(),
        "priority": job.priority,
        "not_before": job.not_before,
        "idempotency_key": job.idempotency_key or default_key,
        "max_attempts": job.max_attempts,
        "headers": dict(zip(headers[::2], headers[1::2], strict=True)) or None,
        "expires_at": job.expires_at,
        "unique": unique,
        "depends_on": [str(UUID(bytes=each)) for each in unpack_ids(job.depends_on)] or None,
        "dependency_policy": _name_of(job.dependency_policy, POLICIES),
        "group": job.group,
        "cost": job.cost,
    }
    return {name: value for name, value in fields.items() if value is not None}


def _name_of(number: int, names: dict[str, int]) -> str | None:
    return next((name for name, each in names.items() if each == number), None)
