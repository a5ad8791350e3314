"""Converts kombu messages to jobs and back. A job's kind is QUEUE:TASK, and its payload is the message as JSON."""

from __future__ import annotations

import hashlib
import re
import zlib
from contextlib import suppress
from datetime import UTC, datetime
from functools import lru_cache
from typing import Any
from urllib.parse import quote

from kombu.utils import json

from telha_queue import JobRecord, JobSpec
from telha_queue.config import MAX_KIND_BYTES, MAX_SECS
from telha_queue.contrib import celery_messages

RawMessage = dict[str, Any]
"""A message as kombu's virtual channels represent it."""

TRANSIENT_HEADER = "transient"
"""Marks a job that is deleted when the consumer of its queue is gone."""

_MAX_QUEUE_CHARS = 80  # leaves room in the kind for a task's name
_MAX_TASK_ID_CHARS = 200
_MIN_EXPIRY_SECS = 0.001
_JSON_ESCAPE = re.compile(r"\\(?:u....|.)")
_SHRUNK = "compressed_by_transport"
"""The key that marks a message whose `compression` header is not the publisher's."""


@lru_cache(1024)
def kind_prefix(queue_name: str) -> str:
    """Return the prefix of the kinds of a queue's messages. No prefix starts with another one."""
    name = quote(queue_name, safe="@/")
    if len(name) > _MAX_QUEUE_CHARS:
        name = f"{name[: _MAX_QUEUE_CHARS - 17]}#{hashlib.sha256(name.encode()).hexdigest()[:16]}"
    return f"{name}:"


def prefix_of(job: JobRecord) -> str:
    """Return the `kind_prefix` of the queue that a job belongs to."""
    return job.kind[: job.kind.find(":") + 1]


def to_job(
    queue_name: str,
    message: RawMessage,
    max_attempts: int,
    now_us: int,
    is_transient: bool,
    limit_bytes: int,
) -> JobSpec:
    """Build the job for a message. `limit_bytes` is the queue's `max_payload_bytes`."""
    headers, properties = message["headers"], message["properties"]
    task, task_id = headers.get("task"), headers.get("id")
    is_task = isinstance(task, str)
    not_before = _eta_us(headers.get("eta"), now_us) if is_task else None
    ttl_secs = None
    # An expired task must still reach a worker, which marks it as revoked and notifies its chord.
    if "expiration" in properties and not (is_task and headers.get("expires")):
        ttl_secs = min(max(float(properties["expiration"]) / 1000, _MIN_EXPIRY_SECS), MAX_SECS)
    has_id = is_task and isinstance(task_id, str) and task_id.isprintable() and len(task_id) <= _MAX_TASK_ID_CHARS
    payload = _payload(message, limit_bytes)
    job_headers = celery_messages.job_headers(task_id, headers, len(payload)) if has_id else {}
    if is_transient:
        job_headers[TRANSIENT_HEADER] = "true"
    return JobSpec(
        _kind(queue_name, task if is_task else "message"),
        payload,
        priority=min(max(int(properties.get("priority") or 0), 0), 255),
        not_before=not_before,
        max_attempts=max_attempts,
        headers=job_headers or None,
        expires_secs=None if not_before else ttl_secs,
    )


def to_message(job: JobRecord, delivery_tag: int) -> RawMessage:
    """Decode a leased job. Raises ValueError, LookupError or TypeError if its payload is not a message."""
    message: RawMessage = json.loads(job.payload)
    properties = message["properties"]
    if message.pop(_SHRUNK, False):
        with suppress(zlib.error):  # kombu then reports the damage
            message["body"] = zlib.decompress(message["body"])
            del message["headers"]["compression"]
    if (message.get("headers") or {}).get("eta") and any(event.transition == "rescheduled" for event in job.events):
        message["headers"]["eta"] = None  # otherwise the worker would hold the task until then
    properties["delivery_tag"] = delivery_tag
    properties["delivery_info"]["redelivered"] = job.lease_generation > 1
    return message


def _payload(message: RawMessage, limit_bytes: int) -> bytes:
    """Encode a message, compressing its body if only escapes or base64 make it exceed the limit.

    This is kombu's own compression, so any kombu consumer can read the result. A body that is too large even without
    escapes is left to be rejected, so that compressible test data does not hide the limit.
    """
    payload: bytes = json.dumps(message, separators=(",", ":")).encode()
    if len(payload) <= limit_bytes or message["headers"].get("compression"):
        return payload
    body = message["body"]
    if len(_JSON_ESCAPE.sub("?", body) if isinstance(body, str) else body) > limit_bytes:
        return payload
    shrunk = message | {
        "body": zlib.compress(body.encode() if isinstance(body, str) else body),
        "headers": {**message["headers"], "compression": "application/x-gzip"},
        _SHRUNK: True,
    }
    return min(payload, _payload(shrunk, limit_bytes), key=len)


@lru_cache(1024)
def _kind(queue_name: str, task: str) -> str:
    kind = kind_prefix(queue_name) + "".join(char if char.isprintable() else "?" for char in task)
    return kind.encode()[:MAX_KIND_BYTES].decode(errors="ignore")


def _eta_us(eta: object, now_us: int) -> int | None:
    """Return a future ETA as a timestamp. An invalid one is left for the worker to report."""
    if not isinstance(eta, str):
        return None
    try:
        moment = datetime.fromisoformat(eta)
    except ValueError:
        return None
    at_us = round((moment if moment.tzinfo else moment.replace(tzinfo=UTC)).timestamp() * 1_000_000)  # as in Celery
    return min(at_us, now_us + MAX_SECS * 1_000_000) if at_us > now_us else None
