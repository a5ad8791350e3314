"""Stored revocations. Celery only broadcasts them, so a worker can miss one, read it too late, or forget it."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Mapping
from typing import Any

from kombu import serialization
from kombu.utils.functional import maybe_list

from telha_queue import JobRecord, Queue, Scope
from telha_queue.contrib.celery.messages import RawMessage
from telha_queue.contrib.celery.store import ExpiringStore

_KEPT_SECS = 30 * 86_400
"""How long a revocation outlives its publication, or a distant ETA."""
_DISTANT_US = 7 * 86_400_000_000
_LATER_MESSAGES_US = 3 * 3_600_000_000
"""A revocation also applies to messages published this long after it, as by default in Celery. Then the id is free."""
_CLOCK_SKEW_US = 5_000_000
_STALE_US = 10_000
_WRITE_ROWS = 400
_STAMPS_HEADER = "revoked_stamps"
_heard: dict[str, int] = {}
"""The times of the stamps' revocations whose broadcast this process has received, by key in hexadecimal."""


class Revocations:
    """The revocations of one scope, by task id or stamp.

    A second family holds distant ETAs under the same keys, so that a revocation can outlive them without a scan of the
    queue. The time of the latest revocation has its own row, which spares most messages a lookup.
    """

    def __init__(self, queue: Queue, scope: Scope) -> None:
        self._queue = queue
        self._scope = scope
        self._revoked = ExpiringStore(queue, "celery.revoked")
        self._etas = ExpiringStore(queue, "celery.etas")
        self._latest_us = self._read_at_us = 0

    def record(self, message: RawMessage) -> None:
        """Store a remote control command if it is a revocation. This process has just serialized the message."""
        content_type = message["content-type"]
        command = serialization.loads(message["body"], content_type, message["content-encoding"], accept=[content_type])
        if not isinstance(command, dict):
            return
        arguments = command.get("arguments") or {}
        if command.get("method") in ("revoke", "terminate"):
            keys = self._keys(arguments.get("task_id"), {})
        elif command.get("method") == "revoke_by_stamped_headers":
            stamps = arguments.get("headers") or {}
            if isinstance(stamps, list):  # from the command line
                stamps = dict(stamp.partition("=")[::2] for stamp in stamps)
            keys = self._keys(None, stamps)
        else:
            return
        now_us = self._queue.now_us()
        for start in range(0, len(keys), _WRITE_ROWS):
            rows = dict.fromkeys([self._scope.key, *keys[start : start + _WRITE_ROWS]], now_us.to_bytes(8))
            self._revoked.put(rows, _KEPT_SECS)
        self._outlive_etas(keys)
        reaches_all = not (command.get("destination") or command.get("pattern"))
        if command["method"] == "revoke_by_stamped_headers" and reaches_all:
            message["headers"][_STAMPS_HEADER] = {key.hex(): now_us for key in keys}

    def note_eta(self, message: RawMessage, eta_us: int) -> None:
        """Make the revocations of a task, past or future, last until its ETA."""
        if eta_us - self._queue.now_us() > _DISTANT_US:
            keys = self._keys_of(message["headers"])
            for key in keys:
                if eta_us > _time(self._etas, key):
                    self._etas.put({key: eta_us.to_bytes(8)}, self._ttl_secs(eta_us))
            self._outlive_etas(keys)

    def admit(self, job: JobRecord, headers: dict[str, Any]) -> None:
        """Check a task as it is received. An operator's retry overrides its expiry and earlier revocations."""
        if (retried_us := retried_at_us(job)) and isinstance(headers.get("id"), str):
            headers["expires"] = None
            if 0 < _time(self._revoked, self._keys(headers["id"], {})[0]) < retried_us:
                from celery.worker import state

                state.revoked.discard(headers["id"])
        self.enforce(job, headers)

    def enforce(self, job: JobRecord, headers: Mapping[str, Any]) -> None:
        """If a task is revoked, make this process's worker discard it, which also notifies its chord."""
        if "task" not in headers or not isinstance(headers.get("id"), str):
            if isinstance(stamps := headers.get(_STAMPS_HEADER), dict):
                _heard.update(stamps)
            return
        if not (headers.get("eta") or headers.get("stamps")) and len(job.events) <= 2:  # only enqueued and leased
            now_us = self._queue.now_us()
            is_step = bool(headers.get("parent_id"))  # a step of a chain can be revoked before it is published
            if now_us - max(self._read_at_us, 0 if is_step else min(job.created_at, now_us)) >= _STALE_US:
                self._latest_us, self._read_at_us = _time(self._revoked, self._scope.key), now_us
            if job.created_at > self._latest_us + (_LATER_MESSAGES_US if is_step else _CLOCK_SKEW_US):
                return
        since_us = retried_at_us(job) or job.created_at - _LATER_MESSAGES_US
        times = {key.hex(): _time(self._revoked, key) for key in self._keys_of(headers)}
        # Celery keeps the stamps that it has heard of, and applications clear them to let later tasks run.
        if any(at_us >= since_us and not _heard.get(key) == at_us < job.created_at for key, at_us in times.items()):
            from celery.worker import state

            state.revoked.add(headers["id"])

    def _outlive_etas(self, keys: Iterable[bytes]) -> None:
        """Both callers write their own row first, so that one of two concurrent callers sees both rows."""
        for key in keys:
            if (eta_us := _time(self._etas, key)) and (revoked_at := self._revoked.get(key)):
                self._revoked.put({key: revoked_at}, self._ttl_secs(eta_us))

    def _ttl_secs(self, eta_us: int) -> float:
        return max(eta_us - self._queue.now_us(), 0) / 1_000_000 + _KEPT_SECS

    def _keys_of(self, headers: Mapping[str, Any]) -> list[bytes]:
        stamps = headers.get("stamps")
        return self._keys(headers.get("id"), stamps if isinstance(stamps, dict) else {})

    def _keys(self, task_ids: object, stamps: Mapping[str, Any]) -> list[bytes]:
        names = [
            (name, value) for name, values in [(None, task_ids), *stamps.items()] for value in maybe_list(values) or ()
        ]
        return [self._scope.key + hashlib.sha256(json.dumps(name, default=str).encode()).digest() for name in names]


def retried_at_us(job: JobRecord) -> int:
    """Return when an operator last retried a job, or 0."""
    return max((event.at for event in job.events if event.transition == "retried"), default=0)


def _time(store: ExpiringStore, key: bytes) -> int:
    return int.from_bytes(store.get(key) or b"")
