"""What an engine remembers of the old jobs that retention must keep, so that reaper passes need not read them again.

The scans for jobs to purge resume after the last kept job. The jobs before it are grouped by what keeps them, and a
pass watches one row or step for each group. That only decides when to read a job; `rules.retention` decides the rest.
Those that unique keys keep are grouped by the minute in which the key expires, and cost no read until it has.
Those that postponed guards keep are likewise grouped by the time of their next check.
The jobs that `purge_completed_after_secs` spares need no group, because the scans for `purge_after_secs` reach them.

Some jobs are purged only once all are read again: those restored from a backup, those that ended in a transaction
longer than their purge age, and those beyond `MAX_GROUPS`. A job whose unique key is replaced after it was read also
waits, at most for the end of that key's period. An explicit `reap_expired` reads the id of every kept job, and so finds
them.
"""

from __future__ import annotations

import struct
import threading
import time
from collections.abc import Collection, Hashable
from itertools import islice
from typing import NamedTuple

from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.working_set import KEEPS_DEPENDENCY
from telha_queue.engines.rules.owned_rows import FAMILY_PREFIX
from telha_queue.engines.rules.retention import Cutoffs, Hold
from telha_queue.job import ID_BYTES, JobState, unpack_ids
from telha_queue.model.workflow_rows import Place, RowKeys, is_uncollected

Section = tuple[bool, JobState]
"""The jobs that one scan covers: whether they are archived, and their state."""
Position = tuple[int, bytes]
"""The finish time and id of a job, in the order of a scan."""

FEW_JOBS = 32
"""Each pass reads this many kept jobs again, which costs little, and leaves no job for a later one."""
WATCHED_GROUPS = 1024
"""How many groups a pass checks, in turns. It continues for as long as it finds some released."""
MAX_GROUPS = 50_000
"""The jobs of further groups wait until all are read again."""
MIN_REREAD_SECS = 600.0
"""All kept jobs are read again at times, because a late commit can add a job to the part that the scans skip."""
REREAD_SECS_PER_JOB = 0.1
"""Lengthens that interval, so that the average work does not grow with the number of jobs."""

_MINUTE_US = 60_000_000
_TIMED_JOB = struct.Struct(f"q{ID_BYTES}s")
"""The time of a job's next check and its id, packed because a queue may have millions."""

# The last condition holds while a job is blocked, and so may be waiting for the retry of a dead one.
_CHANGED_JOBS = f"""
    SELECT n - 1 FROM unnest($1::bytea[], $2::smallint[], $3::boolean[])
        WITH ORDINALITY AS watched (job_id, dependency_state, is_child, n)
    WHERE (
        SELECT CASE WHEN is_child THEN state = dependency_state
        ELSE {KEEPS_DEPENDENCY} OR (dependency_state = 4 AND state = 0 AND NOT ready AND not_before IS NULL) END
        FROM {{schema}}.job WHERE id = job_id
    ) IS NOT TRUE
"""
_STEP_ROWS = """
    SELECT (SELECT CASE WHEN n <= $2 THEN value ELSE '' END FROM {schema}.data WHERE key = row_key)
    FROM unnest($1::bytea[]) WITH ORDINALITY AS wanted (row_key, n) ORDER BY n
"""


class _Group(NamedTuple):
    """The dependencies of one job, or the children of one step, that are in the same state.

    A workflow collects all such children or none, so the first stands for the rest.
    """

    watched_id: bytes
    state: int
    child: tuple[bytes, Place] | None
    job_ids: bytearray


class KeptJobs:
    """The kept jobs that one engine has read. Callers must hold `lock`."""

    def __init__(self, database: Database) -> None:
        self.lock = threading.Lock()
        self._database = database
        self._forget()

    def _forget(self) -> None:
        self.resume_after: dict[Section, Position] = {}
        self.resume_completed_after: dict[Section, Position] = {}
        """Likewise for the scans of `purge_completed_after_secs`, which run ahead of the others."""
        self.to_revisit: dict[bytes, None] = {}
        """The ids of jobs that the scans may skip, and that are in no group: they were released or locked."""
        self._groups: dict[Hashable, _Group] = {}
        self._timed_by_minute: dict[int, bytearray] = {}
        self._job_count = 0
        self._is_first_pass = True
        self._started_at = time.monotonic()

    def add(self, hold: Hold) -> None:
        """Remember a job that the rule has kept."""
        if hold.reason is None:  # these never stop arriving, so counting later ones would postpone the reread forever
            self._job_count += self._is_first_pass
            return
        fields, scope = hold.job.fields, hold.job.scope
        if isinstance(hold.reason, int):
            self._add_timed(hold.reason, fields.job_id)
            return
        key: Hashable
        if isinstance(hold.reason, Place):
            key = scope, hold.reason._replace(position=0), fields.state
            group = _Group(fields.job_id, int(fields.state), (scope, hold.reason), bytearray())
        else:
            key = hold.reason, fields.state
            group = _Group(hold.reason, int(fields.state), None, bytearray())
        if key in self._groups or len(self._groups) < MAX_GROUPS:
            self._groups.setdefault(key, group).job_ids.extend(fields.job_id)
            self._job_count += 1

    def _add_timed(self, until_us: int, job_id: bytes) -> None:
        minute = until_us // _MINUTE_US
        if minute in self._timed_by_minute or len(self._timed_by_minute) < MAX_GROUPS:
            self._timed_by_minute.setdefault(minute, bytearray()).extend(_TIMED_JOB.pack(until_us, job_id))
            self._job_count += 1

    def grouped_ids(self) -> set[bytes]:
        """Return the ids of the jobs that `refresh` watches."""
        timed = {job_id for jobs in self._timed_by_minute.values() for _, job_id in _TIMED_JOB.iter_unpack(jobs)}
        return timed | {job_id for group in self._groups.values() for job_id in unpack_ids(bytes(group.job_ids))}

    def refresh(self, cutoffs: Cutoffs, now_us: int) -> None:
        """Move the jobs that may no longer be needed to `to_revisit`, or make the scans start over."""
        reread_at = self._started_at + max(MIN_REREAD_SECS, self._job_count * REREAD_SECS_PER_JOB)
        scans = (self.resume_after, cutoffs.purge_us), (self.resume_completed_after, cutoffs.purge_completed_us)
        is_age_longer = any(at_us > cutoff_us for positions, cutoff_us in scans for at_us, _ in positions.values())
        self._is_first_pass = False
        if is_age_longer or time.monotonic() >= reread_at:
            self._forget()
        self._release_timed(now_us)
        unchecked = len(self._groups)
        while unchecked > 0 and self._check_groups(min(unchecked, WATCHED_GROUPS)):
            unchecked -= WATCHED_GROUPS
        if self._job_count <= FEW_JOBS:
            self._forget()

    def _release_timed(self, now_us: int) -> None:
        for minute in [minute for minute in self._timed_by_minute if minute <= now_us // _MINUTE_US]:
            for until_us, job_id in _TIMED_JOB.iter_unpack(self._timed_by_minute.pop(minute)):
                self._job_count -= 1
                if until_us <= now_us:
                    self.to_revisit[job_id] = None
                else:
                    self._add_timed(until_us, job_id)

    def _check_groups(self, count: int) -> bool:
        """Check the groups whose turn it is, and return whether any was released."""
        groups = dict(islice(self._groups.items(), count))
        watched = (
            [group.watched_id for group in groups.values()],
            [group.state for group in groups.values()],
            [group.child is not None for group in groups.values()],
        )
        released = {index for (index,) in self._database.read(_CHANGED_JOBS, watched)}
        rows = read_step_rows(self._database, [group.child for group in groups.values() if group.child])
        for index, (key, group) in enumerate(groups.items()):
            if group.child and not is_uncollected(group.child[1], group.child[0], rows.__getitem__):
                released.add(index)
            if index in released:
                self.to_revisit.update(dict.fromkeys(unpack_ids(bytes(group.job_ids))))
                self._job_count -= len(group.job_ids) // ID_BYTES
                del self._groups[key]
            else:
                self._groups[key] = self._groups.pop(key)
        return bool(released)


def read_step_rows(database: Database, children: Collection[tuple[bytes, Place]]) -> dict[bytes, bytes | None]:
    """Read what `is_uncollected` needs for these scopes and places in one query. Outcomes are returned empty."""
    steps: set[bytes] = set()
    outcomes: list[bytes] = []
    for scope, place in children:
        keys = RowKeys(scope, place.workflow_id)
        steps.add(keys.open_step)
        outcomes += keys.result(place.step, place.position), keys.failure(place.step, place.position)
    wanted = [*steps, *outcomes]
    rows = database.read(_STEP_ROWS, ([FAMILY_PREFIX + key for key in wanted], len(steps))) if wanted else []
    return {key: value for key, (value,) in zip(wanted, rows, strict=True)}
