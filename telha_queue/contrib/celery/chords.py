"""The state of a running chord: the results of its header, and which process starts its body."""

from __future__ import annotations

import hashlib
import random
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import NamedTuple
from uuid import uuid4

from telha_queue import JobRecord, Scope, Unique
from telha_queue.contrib.celery.options import CONTROL_SUFFIX, DEFAULT_SCOPE
from telha_queue.contrib.celery.store import ExpiringStore
from telha_queue.errors import BacklogFull, InvalidTransition, JobNotFound

KEEP_SECS = 30 * 24 * 3600
"""The default lifetime of the state of a chord that never finishes. It does not depend on `result_expires`."""
TAKEOVER_SECS = 30
_POLL_SECS = 0.1
_UUID_BYTES = 16
_CLAIM_SCOPE = Scope.named(DEFAULT_SCOPE + CONTROL_SUFFIX)

# Key suffixes. The size sorts first, so it is the first to be deleted.
_SIZE, _ADDED, _DONE, _HEADER, _PLACE, _VALUE, _AWAITED = b"0", b"a", b"d", b"h", b"p", b"v", b"w"
_FAILED, _LOCK, _REPORTED_SIZE = b"f", b"l", b"s"


class Contents(NamedTuple):
    """The encoded structure of a complete chord's header, if it is nested, and its encoded parts."""

    header: bytes | None
    parts: list[bytes]


class Chord:
    """The rows of one chord. A part is keyed by its task id and index, so a redelivered task is counted once."""

    def __init__(self, store: ExpiringStore, key: bytes, keep_secs: float | None = KEEP_SECS) -> None:
        self._store = store
        self._keep_secs = keep_secs
        self._prefix = key + b"\0"

    def start(self, last_task_id: str | None, header: bytes | None) -> None:
        """Store the id of the header's last task and the encoded structure of a nested header, where they exist."""
        self._put({_HEADER: header or b""} | ({_AWAITED + last_task_id.encode(): b""} if last_task_id else {}))

    def hold(self) -> None:
        """Keep the chord incomplete until `release`, by awaiting a task id that no task has."""
        self._put({_AWAITED: b""})

    def release(self) -> None:
        self._store.delete(self._prefix + _AWAITED)

    def has_failed(self) -> bool:
        return self._get(_FAILED) is not None

    def mark_failed(self) -> None:
        self._put({_FAILED: b""})

    def mark_resumed(self) -> None:
        self._store.delete(self._prefix + _FAILED)

    def clear(self) -> None:
        self._store.clear(self._prefix)

    def set_size(self, size: int) -> None:
        """The largest size counts: Celery 5.5 also reports that of each group that ends a chain in the header."""
        value = b"%d" % size
        self._put({_SIZE: value, _REPORTED_SIZE + value: value})

    def add_member(self, member_id: str, *, is_task: bool) -> None:
        self._put({_ADDED + member_id.encode(): b""} | ({_AWAITED + member_id.encode(): b""} if is_task else {}))

    def add_part(self, task_id: str, value: bytes, index: int | None = None) -> None:
        name, place = task_id.encode(), f"{task_id}\0{index}".encode()
        self._put({_DONE + name: b"", _PLACE + place: name, _VALUE + place: value})

    def is_complete(self) -> bool:
        """Whether every part has arrived, and the body has not been started."""
        # Counting reads every part. Tasks finish roughly in order, so this check spares all but the last few.
        awaited = self._prefix + _AWAITED
        for key, _ in self._store.items(awaited, page_rows=1):
            if self._get(_DONE + key.removeprefix(awaited)) is None:
                return False
            self._store.delete(key)
        if (latest := self._get(_SIZE)) is None:
            return False
        size = max([int(latest), *(int(value) for _, value in self._store.items(self._prefix + _REPORTED_SIZE))])
        # A task adds members before it finishes, so the parts must be counted first.
        return self._count(_DONE) + self._count_repeats() >= size + self._count(_ADDED)

    @contextmanager
    def finishing(self, task_id: str) -> Iterator[Contents | None]:
        """Yield the contents to the one caller that must start the body.

        The chord is deleted after the block, unless it is marked as failed: retrying its failed tasks then resumes it.
        """
        try:
            claim = self._claim(task_id)
            is_claimed = claim is not None
        except BacklogFull:
            claim, is_claimed = None, True
        if not is_claimed:
            yield None
            return
        lock = self._lock()
        contents = Contents(
            self._get(_HEADER) or None, [value for _, value in self._store.items(self._prefix + _VALUE)]
        )
        is_whole = lock is not None and self._get(_SIZE) is not None  # the size is deleted first
        yield contents if is_whole else None
        if lock is not None and self.has_failed():
            self._store.delete(lock)
        else:
            self.clear()
        if claim is not None:
            self._delete_claim(claim)

    def _lock(self) -> bytes | None:
        """Exclude the callers that a full backlog has left without a claim. Returns None once the chord is deleted.

        Of two callers that each write a row and then read all rows, at least one sees the other's.
        """
        key = self._prefix + _LOCK + uuid4().bytes
        while self._get(_SIZE) is not None:
            self._store.put({key: b""}, TAKEOVER_SECS)
            if [other for other, _ in self._store.items(self._prefix + _LOCK)] == [key]:
                return key
            self._store.delete(key)
            time.sleep(random.uniform(0, _POLL_SECS))
        return None

    def _claim(self, task_id: str) -> JobRecord | None:
        """Return the right to start the body, or None. Application data has no atomic update, so it is a unique job.

        A redelivered task cannot tell whether its earlier delivery is dead or only slow. It waits for that delivery to
        finish the chord, and takes over its claim once that is TAKEOVER_SECS old.
        """
        queue, name = self._store.queue, hashlib.sha256(self._prefix).hexdigest()
        payload = uuid4().bytes + task_id.encode()
        while self._get(_SIZE) is not None:
            claim = self._store.call(
                queue.enqueue,
                _CLAIM_SCOPE,
                "chord-claim",
                payload,
                unique=Unique(name),
                delay_secs=KEEP_SECS,
                expires_secs=KEEP_SECS + 1,
            )
            if claim.payload == payload:
                return claim
            if claim.payload[_UUID_BYTES:] != payload[_UUID_BYTES:]:
                return None
            if queue.now_us() - claim.created_at >= TAKEOVER_SECS * 1_000_000:
                self._delete_claim(claim)
            else:
                time.sleep(_POLL_SECS)
        return None

    def _delete_claim(self, claim: JobRecord) -> None:
        with suppress(InvalidTransition, JobNotFound):  # an earlier attempt or another delivery has cancelled it
            self._store.call(self._store.queue.cancel, _CLAIM_SCOPE, claim.job_id)
        self._store.call(self._store.queue.purge, _CLAIM_SCOPE, [claim.job_id])

    def _get(self, suffix: bytes) -> bytes | None:
        return self._store.get(self._prefix + suffix)

    def _put(self, values: dict[bytes, bytes]) -> None:
        self._store.put({self._prefix + suffix: value for suffix, value in values.items()}, self._keep_secs)

    def _count(self, suffix: bytes) -> int:
        return sum(1 for _ in self._store.items(self._prefix + suffix))

    def _count_repeats(self) -> int:
        """Count the further places of signatures that the header lists more than once."""
        task_ids = [task_id for _, task_id in self._store.items(self._prefix + _PLACE)]
        return len(task_ids) - len(set(task_ids))
