"""Compares the calls that kill_worker.py reported with the contents of its queue after the kill."""

from __future__ import annotations

from collections import Counter
from uuid import UUID

from telha_queue.job import JobRecord, JobState
from telha_queue.model.record import RecordFields
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from tests.reference_codec import decode
from tests.rocks.kill_worker import OPERATIONS

UNREPORTED_EVENTS = {"reaped", "dead", "expired", "replaced", "settled"}
"""Side effects on jobs that the call does not return: by the reaper, unique replacement or release of dependents."""
REPLACED_PREFIX = "replaced by "


def comparable_fields(job: JobRecord) -> RecordFields:
    """Return the stored fields except `has_dependents` and `replaced_by`, which change without an event."""
    return decode(job.value)._replace(has_dependents=None, replaced_by=None)


def trail(job: JobRecord) -> list[str]:
    """Return the job's transitions, with merged heartbeats expanded. The length orders versions of the job."""
    assert job.events_dropped == 0
    return [event.transition for event in job.events for _ in range(event.count)]


def trail_with_replacements(job: JobRecord) -> list[str]:
    """Like trail(), but an event caused by unique replacement is named "replaced"."""
    return [
        "replaced" if (event.detail or "").startswith(REPLACED_PREFIX) else event.transition
        for event in job.events
        for _ in range(event.count)
    ]


def replacements_of(job: JobRecord) -> set[bytes]:
    """Return the ids of the jobs that replaced this one."""
    details = [event.detail for event in job.events if event.detail and event.detail.startswith(REPLACED_PREFIX)]
    ids = {UUID(detail.removeprefix(REPLACED_PREFIX)).bytes for detail in details}
    return ids if job.replaced_by is None else ids | {job.replaced_by.bytes}


class Ledger:
    """The acknowledged and in-flight calls, accumulated over any number of kills.

    tests/torture classifies failures by the text of the assertion messages.
    """

    def __init__(self) -> None:
        self.jobs: dict[bytes, dict[int, JobRecord]] = {}
        """Acknowledged records by job id, then by event trail length."""
        self.in_flight: dict[str, tuple[str, str, int]] = {}
        """The in-flight call of each thread: operation, detail, and the greatest created_at acknowledged before it."""
        self.last_created_at = 0
        self.purged: set[bytes] = set()
        self.acknowledged: Counter[str] = Counter()

    def read(self, line: str) -> None:
        """Parse one output line of kill_worker.py."""
        thread, phase, operation, *fields = line.split()
        if phase == "try":
            self.in_flight[thread] = (operation, fields[0], self.last_created_at)
            return
        _, _, created_before = self.in_flight.pop(thread)
        self.acknowledged[operation] += phase == "ok"
        for key, value in zip(fields[::2], fields[1::2], strict=True):
            job = JobRecord(bytes.fromhex(key), bytes.fromhex(value))
            if operation in ("enqueue", "enqueue_many"):
                assert job.created_at > created_before, "created_at is not above that of an earlier acknowledged job"
                self.last_created_at = max(self.last_created_at, job.created_at)
            if operation == "purge":
                self.purged.add(job.job_id.bytes)
            self.jobs.setdefault(job.job_id.bytes, {})[len(trail(job))] = job

    def check(self, queue: Queue) -> None:
        """Verify the reopened queue, then treat its contents as acknowledged for the next cycle."""
        stored = {job.job_id.bytes: job for job in all_jobs(queue)}
        purges_in_flight = {
            bytes.fromhex(detail) for operation, detail, _ in self.in_flight.values() if operation == "purge"
        }
        assert not self.jobs.keys() - stored.keys() - self.purged - purges_in_flight, "acknowledged jobs are gone"
        assert not self.purged & stored.keys(), "purged jobs still exist"
        unacknowledged: Counter[str] = Counter()
        for job_id, job in stored.items():
            unacknowledged.update(self._unacknowledged(self.jobs.get(job_id, {}), job))
            assert replacements_of(job) <= stored.keys(), "a replacement job is missing"
            dependency_states = {stored[other.bytes].state for other in job.waits_for if job.is_held}
            assert JobState.COMPLETED not in dependency_states, "a job is blocked by a completed dependency"
            self._check_index_rows(queue, job)
        self._check_phantom_events(unacknowledged)
        self._check_batches(stored)
        self._check_transactions(queue, stored)
        counts = Counter(job.state for job in stored.values() if not job.is_archived)
        assert {state: counts[state] for state in JobState} == queue.counts()
        self._check_order(queue)
        self.jobs = {job_id: {len(trail(job)): job} for job_id, job in stored.items()}
        self.in_flight.clear()

    def _unacknowledged(self, acknowledged: dict[int, JobRecord], job: JobRecord) -> list[str]:
        """Assert that all acknowledged transitions are stored, and return the transitions that follow them."""
        transitions = trail(job)
        for length, record in acknowledged.items():
            assert transitions[:length] == trail(record), f"{record!r} was acknowledged, {job!r} is stored"
            assert job.lease_generation >= record.lease_generation
        assert job.lease_generation == transitions.count("leased")
        newest = max(acknowledged, default=0)
        if newest == len(transitions):
            record = acknowledged[newest]
            assert record.key == job.key
            assert comparable_fields(record) == comparable_fields(job)
            assert record.replaced_by in (None, job.replaced_by)
        return trail_with_replacements(job)[newest:]

    def _check_phantom_events(self, unacknowledged: Counter[str]) -> None:
        allowed: Counter[str] = Counter()
        for operation, _, _ in self.in_flight.values():
            allowed.update(OPERATIONS.get(operation, {}))
        for transition, count in unacknowledged.items():
            is_expected = transition in UNREPORTED_EVENTS or count <= allowed[transition]
            assert is_expected, (
                f"{count} {transition} events that were never requested; calls in flight: {self.in_flight}"
            )

    def _check_batches(self, stored: dict[bytes, JobRecord]) -> None:
        kinds = Counter(job.kind for job in stored.values())
        for operation, kind, _ in self.in_flight.values():
            if operation == "enqueue_many":
                assert kinds[kind] in (0, 5), "a batch was partially written"

    def _check_transactions(self, queue: Queue, stored: dict[bytes, JobRecord]) -> None:
        """Assert that each transaction's result row, completion and successor job were stored atomically."""
        results, after = set(), None
        while page := queue.data("results").scan(after=after, limit=1000):
            after = page[-1][0]
            for job_id, kind in page:
                assert (stored[job_id].state, stored[job_id].kind.encode()) == (JobState.COMPLETED, kind)
                results.add(job_id.hex())
        successors = [job.kind.removeprefix("then:") for job in stored.values() if job.kind.startswith("then:")]
        assert sorted(successors) == sorted(results)

    def _check_index_rows(self, queue: Queue, job: JobRecord) -> None:
        assert queue.find(job.job_id) == job == queue.get(job.scope, job.job_id)
        assert len(job.payload) == job.payload_bytes
        assert job.result_bytes == (None if job.result is None else len(job.result))
        if job.idempotency_key is not None:
            duplicate = queue.enqueue(job.scope, job.kind, job.payload, idempotency_key=job.idempotency_key)
            assert duplicate == job
            assert not duplicate.is_new

    def _check_order(self, queue: Queue) -> None:
        for scope in queue.scopes():
            pending = [(job.priority, job.created_at) for job in all_jobs(queue, scope, JobState.PENDING)]
            assert pending == sorted(pending)
        created = [job.created_at for job in all_jobs(queue)]
        assert len(set(created)) == len(created)


def all_jobs(queue: Queue, scope: Scope | None = None, state: JobState | None = None) -> list[JobRecord]:
    """Return all matching jobs, including archived ones."""
    jobs: list[JobRecord] = []
    for archived in (False, True):
        after = None
        while page := queue.list(scope, state=state, limit=1000, after=after, archived=archived):
            jobs += page
            after = page[-1]
    return jobs
