"""The state of a running chord: the results of its header, and which process starts its body."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from telha_queue import Scope, Unique
from telha_queue.contrib.celery.options import CONTROL_SUFFIX, DEFAULT_SCOPE
from telha_queue.contrib.celery.store import ExpiringStore
from telha_queue.errors import InvalidTransition, JobNotFound

KEEP_SECS = 30 * 24 * 3600
"""The lifetime of the state of a chord that never finishes. It does not depend on `result_expires`."""
_CLAIM_SCOPE = Scope.named(DEFAULT_SCOPE + CONTROL_SUFFIX)

# Key suffixes. The size sorts first, so it is the first to be deleted.
_SIZE, _ADDED, _DONE, _HEADER, _LAST, _VALUE = b"0", b"a", b"d", b"h", b"l", b"v"


class Chord:
    """The rows of one chord. A part is keyed by its task id, so a redelivered task is counted once."""

    def __init__(self, store: ExpiringStore, key: bytes) -> None:
        self._store = store
        self._prefix = key + b"\0"

    def start(self, last_task_id: str | None, header: bytes | None) -> None:
        """Store the id of the header's last task and the encoded structure of a nested header, where they exist."""
        self._put({_LAST: (last_task_id or "").encode(), _HEADER: header or b""})

    def set_size(self, size: int) -> None:
        self._put({_SIZE: b"%d" % size})

    def add_member(self, task_id: str) -> None:
        self._put({_ADDED + task_id.encode(): b""})

    def add_part(self, task_id: str, value: bytes) -> None:
        self._put({_DONE + task_id.encode(): b"", _VALUE + task_id.encode(): value})

    def is_complete(self) -> bool:
        """Whether every part has arrived, and the body has not been started."""
        # Counting reads every part. Tasks finish roughly in order, so this check spares all but the last few.
        last = self._get(_LAST)
        if last and self._get(_DONE + last) is None:
            return False
        size = self._get(_SIZE)
        # A task adds members before it finishes, so the parts must be counted first.
        return size is not None and self._count(_DONE) >= int(size) + self._count(_ADDED)

    def header(self) -> bytes | None:
        return self._get(_HEADER) or None

    def values(self) -> list[bytes]:
        return [value for _, value in self._store.items(self._prefix + _VALUE)]

    @contextmanager
    def finishing(self, task_id: str) -> Iterator[bool]:
        """Yield True to the one task that must start the body, and delete the chord after its block.

        Application data has no atomic update, so the claim is a job with a unique key. If the claimant dies, a
        redelivery of the same task takes the claim over.
        """
        queue, name = self._store.queue, hashlib.sha256(self._prefix).hexdigest()
        claim = queue.enqueue(
            _CLAIM_SCOPE,
            "chord-claim",
            task_id.encode(),
            unique=Unique(name),
            delay_secs=KEEP_SECS,
            expires_secs=KEEP_SECS + 1,
        )
        is_ours = claim.payload == task_id.encode()
        yield is_ours and self._get(_SIZE) is not None
        if is_ours:
            self._store.clear(self._prefix)
            with suppress(InvalidTransition, JobNotFound):  # a duplicate of this task was faster
                queue.cancel(_CLAIM_SCOPE, claim.job_id)
                queue.purge(_CLAIM_SCOPE, [claim.job_id])

    def _get(self, suffix: bytes) -> bytes | None:
        return self._store.get(self._prefix + suffix)

    def _put(self, values: dict[bytes, bytes]) -> None:
        self._store.put({self._prefix + suffix: value for suffix, value in values.items()}, KEEP_SECS)

    def _count(self, suffix: bytes) -> int:
        return sum(1 for _ in self._store.items(self._prefix + suffix))
