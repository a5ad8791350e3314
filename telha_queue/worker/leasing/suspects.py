"""Runs the jobs that may have crashed a worker one call at a time, so that the job at fault dies alone.

A crash uses an attempt of every job that the process has leased. These jobs then share a backoff, and would crash
together until all are dead. So one call of *suspects* has the process's *turn*, from its lease until its outcome is
stored. Other suspects wait in the queue, where a crash costs them nothing.

A suspect that must wait is released before it takes a slot, joins a batch or counts toward `max_jobs`. The chosen one
starts after a short pause, so that an immediate crash finds none of the others leased. To bound a suspect's total wait,
the worker adds up the releases in its event trail. That needs no further state or read permission, but misses any
releases that the trail has dropped.

The wait is bounded because deploys that kill workers also make suspects. `--batch` and `wait_idle` wait for the
suspects that their worker has released, but not for a backoff.
"""

from __future__ import annotations

import random
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from itertools import pairwise
from typing import NamedTuple
from uuid import UUID

from telha_queue._internal.platform import after_fork
from telha_queue.errors import JobError
from telha_queue.facade.throttling import is_metered, record_limit_key
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.tasks.outcome import Outcome, Requeued
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.batch_collector import batch_size
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.leasing.releasing import release_all
from telha_queue.worker.policy import would_die_of_crash

MIN_DELAY_SECS, MAX_DELAY_SECS = 1.5, 2.5
"""Each release has a random delay, so that suspects return singly, and not in step with a crash."""
_DELAY_PER_COST = 8
"""Suspects return ahead of newer jobs, which would starve if the first were due before the last had been released.

So the delay grows to this multiple of the time that it took to release all that are waiting.
"""
_MAX_COST_SECS = 0.25
"""A longer call is a stall, which says nothing about the next one."""
MAX_WAIT_SECS = 300
MAX_RELEASES = 120
"""The wait is read from the event trail, which must have room for two events per release."""
QUIET_SECS = 0.1
"""The backoffs of one crash end moments apart. A call starts once no suspect has come out of one for this long."""
_MAX_START_DELAY_SECS = 1.0
_POLL_SECS = 0.05


class _Release(NamedTuple):
    due_us: int
    """When the job is due, at the latest."""
    cost_secs: float
    """The job's part of the duration of the call."""


class _Turn:
    """The state that all workers of a process share. `lock` guards changes, and is never held during a queue call."""

    def __init__(self) -> None:
        self.reset()

    def reset(self) -> None:
        self.lock = threading.Lock()
        self.members: dict[JobRecord, Suspects] = {}
        """The leased suspects that will run or have run, and their workers."""
        self.batch_room = 0
        """How many more suspects may join the members, whose batch has not started."""
        self.quiet_at = 0.0


_turn = _Turn()
after_fork(_turn.reset)


class Suspects:
    """The suspects of one worker. Thread-safe."""

    def __init__(
        self,
        queue: Queue,
        tasks: Sequence[AnyTask],
        *,
        start: Callable[[Sequence[RunningJob]], None],
        put_outcome: Callable[[RunningJob, Outcome], None],
        poll_again: Callable[[], None],
    ) -> None:
        self._queue = queue
        self._tasks = {task.kind: task for task in tasks}
        self._start = start
        self._put_outcome = put_outcome
        self._poll_again = poll_again
        self._admitted: dict[RunningJob, JobRecord] = {}
        """This worker's members of the turn, with their keys in it. A handler's calls can replace `job.record`."""
        self._delayed: set[RunningJob] = set()
        """Those of them that wait for `quiet_at`."""
        self._released: dict[tuple[Scope, UUID], _Release] = {}
        """The suspects that wait in the queue. Like the fields above, it changes under the turn's lock."""

    def admit(
        self, records: Sequence[JobRecord], track: Callable[[Sequence[JobRecord]], list[RunningJob]]
    ) -> list[RunningJob]:
        """Release the suspects that must wait, and return the other new leases as jobs, which `track` creates."""
        suspects = [*filter(self._is_suspect, records)]
        if not suspects:
            return track(records)
        able_to_wait = self._able_to_wait(suspects)
        waiting = self._assign_turn(suspects, able_to_wait)
        jobs: list[RunningJob] = []
        try:
            if waiting:
                self._release([*waiting], track)
            jobs = track([record for record in records if record not in waiting])
        finally:
            with _turn.lock:
                for job in jobs:
                    if job.record in _turn.members:
                        self._admitted[job] = job.record
                        self._released.pop((job.record.scope, job.job_id), None)
                self._delayed.update(job for job in jobs if job.record in able_to_wait)
                for untracked in set(suspects).difference(job.record for job in jobs):
                    _turn.members.pop(untracked, None)
                if any(map(_follows_backoff, suspects)):
                    _turn.quiet_at = time.monotonic() + QUIET_SECS
        return jobs

    def start(self, holders: Sequence[RunningJob]) -> None:
        """Start calls that have a slot. One with a suspect first lets the worker lease and release the others."""
        if not self._delayed:
            self._start(holders)
            return
        for holder in holders:
            if self._delayed.isdisjoint(holder.jobs):
                self._start([holder])
                continue
            with _turn.lock:
                _turn.batch_room = 0
            try:
                threading.Thread(
                    target=self._start_when_quiet, args=[holder], name="telha-suspect", daemon=True
                ).start()
            except RuntimeError:  # out of threads
                self._start([holder])

    def note_written(self, jobs: Sequence[RunningJob]) -> None:
        """End the turn of jobs whose outcomes are stored or dropped. Until then, another crash would repeat them."""
        if self._admitted:
            with _turn.lock:
                for job in self._admitted.keys() & jobs:
                    _turn.members.pop(self._admitted.pop(job), None)
                    self._delayed.discard(job)

    def close(self) -> None:
        """Leave the turn to the process's other workers, even if an outcome is unwritten."""
        self.note_written([*self._admitted])

    @property
    def are_waiting(self) -> bool:
        """True from the release of a suspect until it is leased again, or `wait` finds that it is due."""
        return bool(self._released)

    def wait(self) -> None:
        """Wait briefly if any released suspect is not yet due. The caller must poll afterwards."""
        if not self._released:
            return
        before_us = self._queue.now_us()
        time.sleep(_POLL_SECS)
        now_us = self._queue.now_us()
        with _turn.lock:
            self._forget_due(now_us)
            if now_us != before_us or _turn.members or not self._released:
                return
            (scope, job_id), _ = self._released.popitem()
        with suppress(JobError):  # on a manual clock, the delay would never end
            self._queue.reschedule(scope, job_id, delay_secs=0)

    def _is_suspect(self, record: JobRecord) -> bool:
        task = self._tasks[record.kind]
        if task.limits.is_process or task._is_internal:  # these run no user code in this process
            return False
        return record.crashes >= (1 if would_die_of_crash(task, record, self._queue.config) else 2)

    def _able_to_wait(self, suspects: Sequence[JobRecord]) -> set[JobRecord]:
        """Omit the jobs that have waited enough, could expire, or would use up a rate or budget with each lease."""
        try:
            metered = [*filter(is_metered, self._queue._limit_specs())]
        except JobError:  # any of them may be metered
            return set()
        return {
            record
            for record in suspects
            if record.expires_at is None
            and not any(record_limit_key(limit, record) for limit in metered)
            and _wait_left_secs(record) >= MAX_DELAY_SECS
        }

    def _assign_turn(self, suspects: Sequence[JobRecord], able_to_wait: set[JobRecord]) -> set[JobRecord]:
        """Give the turn to the suspects that cannot wait, or else to one call if it is free. Returns the others."""
        waiting = set()
        with _turn.lock:
            for record in sorted(suspects, key=able_to_wait.__contains__):
                room = self._room_for(record)
                if room > 0 or record not in able_to_wait:
                    _turn.members[record] = self
                    _turn.batch_room = room - 1 if record in able_to_wait else 0
                else:
                    waiting.add(record)
        return waiting

    def _room_for(self, record: JobRecord) -> int:
        """Return how many suspects like this one the turn can still take. Requires the turn's lock."""
        room = batch_size(self._tasks[record.kind], record, self._queue.config) - len(_turn.members)
        if not _turn.members:
            return room
        is_same_batch = all(worker is self and other.kind == record.kind for other, worker in _turn.members.items())
        return min(room, _turn.batch_room) if is_same_batch else 0

    def _release(self, records: Sequence[JobRecord], track: Callable[[Sequence[JobRecord]], list[RunningJob]]) -> None:
        """Release jobs in the leasing thread, so that few suspects are leased at any time. The writer retries."""
        started_us = self._queue.now_us()
        with _turn.lock:
            self._forget_due(started_us)
            round_secs = sum(release.cost_secs for release in self._released.values())
        longest_secs = min(max(MAX_DELAY_SECS, round_secs * _DELAY_PER_COST), *map(_wait_left_secs, records))
        results = release_all(self._queue, records, partial(_random_delay_secs, longest_secs))
        now_us = self._queue.now_us()
        cost_secs = min(abs(now_us - started_us) / 1_000_000, _MAX_COST_SECS) / len(records)
        release = _Release(now_us + round(longest_secs * 1_000_000), cost_secs)
        with _turn.lock:
            for record in records:
                self._released[record.scope, record.job_id] = release
        for job in track([each for each, result in zip(records, results, strict=True) if isinstance(result, JobError)]):
            if job.claim_outcome():
                self._put_outcome(job, Requeued())
        self._poll_again()  # their slots are still free, although the queue may have more jobs

    def _forget_due(self, now_us: int) -> None:
        self._released = {job: release for job, release in self._released.items() if release.due_us > now_us}

    def _start_when_quiet(self, holder: RunningJob) -> None:
        deadline = time.monotonic() + _MAX_START_DELAY_SECS
        while time.monotonic() < min(_turn.quiet_at, deadline):
            time.sleep(min(QUIET_SECS, _POLL_SECS))
        if not holder.has_outcome:  # otherwise a stop has released it
            self._start([holder])


def _random_delay_secs(longest_secs: float) -> float:
    shortest_secs = longest_secs * MIN_DELAY_SECS / MAX_DELAY_SECS
    return random.SystemRandom().uniform(shortest_secs, longest_secs)  # the program may have seeded `random`


def _follows_backoff(leased: JobRecord) -> bool:
    return all(event.transition != "released" for event in leased.events[-2:])


def _wait_left_secs(leased: JobRecord) -> float:
    """Deduct the time from each release to the next lease, back to the crash that made the job a suspect."""
    crashes_left, waits_us = max(leased.crashes - 1, 1), []
    events = [event for event in leased.events if event.transition in ("leased", "released", "reaped", "retried")]
    for later, event in pairwise(reversed(events)):
        crashes_left -= event.transition == "reaped"
        if not crashes_left or event.transition == "retried":
            break
        if event.transition == "released":
            waits_us.append(later.at - event.at)
    return 0 if len(waits_us) >= MAX_RELEASES else MAX_WAIT_SECS - sum(waits_us) / 1_000_000
