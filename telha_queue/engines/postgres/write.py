"""One atomic write: the arguments of the SQL function `write_v1`."""

from __future__ import annotations

import os
from collections import defaultdict
from typing import Any

from telha_queue._codec import summarize
from telha_queue.engines.postgres.arrays import BIGINT, BOOLEAN, BYTEA, array_of, pack_job, pack_rows, pack_version
from telha_queue.engines.postgres.rows import Columns, Row, columns_of
from telha_queue.job import JobRecord, JobState

COMPLETIONS, FAILURES = -1, -2
"""The states under which `count_delta` keeps running totals of what workers have reported."""


def new_version() -> int:
    """Return a random row version."""
    return int.from_bytes(os.urandom(8), signed=True)


class Write:
    """Changes that are applied together, provided that no job or key they were computed from has changed.

    Call at most one of `insert`, `update`, `delete` and `check` for each job. `now_us` is 0 if the call has no time.
    """

    def __init__(self, now_us: int) -> None:
        self.now_us = now_us
        self.version = new_version()
        self.call: bytes | None = None
        """The id of the receipt. It is set when the write is first sent."""
        self.stored: list[tuple[Columns, JobRecord]] = []
        self.keys: list[tuple[bytes, bool, bytes, bytes | None, bytes | None]] = []
        """(scope, is_unique, key, expected owner, new owner), once per key."""
        self.blobs: dict[tuple[bytes, bool], bytes] = {}
        """Values by (job id, is_result)."""
        self.links: dict[tuple[bytes, bytes], bool] = {}
        """Whether to add or delete each (dependency, dependent)."""
        self.releases: dict[bytes, int | None] = {}
        """Finish times by job id. None deletes the row, as it does in `data`."""
        self.data: dict[bytes, bytes | None] = {}
        self.changes: list[tuple[bytes, bytes, bytes, int, int, str]] | None = None
        """(scope, job id, kind, state, time, transition). None records the last event of each stored job."""
        self._versions: list[bytes] = []
        self._inserted: list[bytes] = []
        self._updated: list[bytes] = []
        self._deleted: list[bytes] = []
        self._counts: dict[tuple[bytes, bytes, int], int] = defaultdict(int)
        self._is_heartbeat = True

    def insert(self, job: JobRecord) -> None:
        self._inserted.append(self._store(job))

    def update(self, before: Row, job: JobRecord) -> None:
        self._remove(before)
        self._updated.append(self._store(job))
        if job.state is JobState.COMPLETED:
            if before.job.state is not JobState.COMPLETED:
                self._counts[before.scope, b"", COMPLETIONS] += 1
        elif job.attempts > before.job.attempts and job.reaped_worker_id is None:
            self._counts[before.scope, b"", FAILURES] += 1

    def delete(self, before: Row) -> None:
        """Delete a job with its separately stored payload and result."""
        self._remove(before)
        self._deleted.append(self._versions[-1])

    def check(self, before: Row) -> None:
        """Require that a job is unchanged."""
        self._versions.append(pack_version(before.id, before.version))

    def arguments(self, checks_clock: bool) -> list[Any]:
        """Return the arguments of `write_v1`, without the optional ones if none is needed."""
        # A difference of zero only records the time, which is not worth a row for each heartbeat.
        counts = [(*group, delta) for group, delta in self._counts.items() if delta or not self._is_heartbeat]
        arguments = [
            self.call,
            self.version,
            self.now_us,
            checks_clock,
            array_of(sorted(self._versions)),
            array_of(self._inserted),
            array_of(self._updated),
            pack_rows(counts, BYTEA, BYTEA, BIGINT, BIGINT),
        ]
        if self.changes is not None or any(
            (self._deleted, self.keys, self.blobs, self.links, self.releases, self.data)
        ):
            changes = [(*change[:-1], change[-1].encode()) for change in self.changes or ()]
            arguments += [
                array_of(self._deleted),
                pack_rows(sorted(self.keys), BYTEA, BOOLEAN, BYTEA, BYTEA, BYTEA),
                pack_rows([(*blob, value) for blob, value in self.blobs.items()], BYTEA, BOOLEAN, BYTEA),
                pack_rows(sorted((*link, is_added) for link, is_added in self.links.items()), BYTEA, BYTEA, BOOLEAN),
                pack_rows(sorted(self.releases.items()), BYTEA, BIGINT),
                pack_rows(sorted(self.data.items()), BYTEA, BYTEA),
                pack_rows(changes, BYTEA, BYTEA, BYTEA, BIGINT, BIGINT, BYTEA),
                self.changes is None,
            ]
        return arguments

    def _store(self, job: JobRecord) -> bytes:
        columns, transition = columns_of(job), summarize(job)[2]
        self.stored.append((columns, job))
        if transition != b"extended":
            self._is_heartbeat = False
        if not columns.archived:
            self._counts[columns.scope, columns.kind, columns.state] += 1
        return pack_job(columns, transition)

    def _remove(self, before: Row) -> None:
        self.check(before)
        job = before.job
        if not job.is_archived:
            self._counts[before.scope, job.kind.encode(), job.state] -= 1
