"""The part of a client's engine that changes no job: what is read, waiting, names of scopes, and upkeep."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Never
from uuid import UUID

from telha_queue.client.link import Link
from telha_queue.data import split_key
from telha_queue.engines.interface import JobRecords, Kinds, ScopeNames
from telha_queue.errors import JobError, JobNotFound, NotEnded, UnsupportedByEngine
from telha_queue.job import KEY_BYTES, DeadJob, JobRecord, JobState, ReapReport
from telha_queue.reports import Changes, Finding, FindingKind, FsckReport, JobChange, Pause, SnapshotReport
from telha_queue.scope import Scope, scope_as_stored
from telha_queue.wire import messages
from telha_queue.wire.jobs import record_of, records_of
from telha_queue.wire.values import kinds_message, scope_of

_MAX_NAMES = 1024
_NO_JOB = bytes(16)
_MAX_WAIT_US = 60_000_000
_TICKET_BITS = 52
"""Of a server's ticket. Above it stand the last bits of how often this client's own waiters were woken."""
_WOKEN = (1 << 12) - 1


Pauses = list[Pause]  # the verb `list` hides the class inside an engine
Rows = list[tuple[bytes, bytes]]


def scope_key(scope: bytes | None) -> Any:
    """A scope of the seam as a message."""
    return None if scope is None else messages.Scope(key=scope)


class ReadingEngine:
    """What a `ServerEngine` is besides the verbs that change jobs."""

    recovered = None

    def __init__(self, link: Link) -> None:
        self.link = link
        self._scopes: dict[bytes, Scope] = {}
        self._untold: dict[bytes, str] = {}
        """Names that the server may not know yet; they go with the next call that stores something in the scope."""

    # Names of scopes.

    def name_scope(self, scope: bytes, name: str) -> None:
        self.link.require_open()
        known = scope_as_stored(scope, name)
        if known.name is not None:
            self._learn(known)
            self._untold[scope] = known.name

    def scope_of(self, scope: bytes) -> Scope:
        """The scope of a record, with its name if the server has one; asked for once."""
        known = self._scopes.get(scope)
        if known is None:
            try:
                known = scope_of(self.link.call("KnownScope", scope_key(scope)))
            except JobError:  # a job's scope is its key, name or not
                return Scope(scope)
            self._learn(known)
        return known

    def scope_of_job(self, job_id: bytes) -> Scope:
        """Whose job it is; whoever may change it is told, if they may look at it or not."""
        return scope_of(self.link.call("ScopeOfJob", messages.JobId(job_id=job_id)))

    def scopes(self) -> ScopeNames:
        return [(scope.key, scope.name or None) for scope in self.link.call("Scopes", messages.Nothing()).scopes]

    # Jobs.

    def get(self, scope: bytes, job_id: bytes) -> JobRecord:
        return self._job("Get", messages.JobId(scope=scope_key(scope), job_id=job_id))

    def find(self, job_id: bytes) -> JobRecord:
        return self._job("Get", messages.JobId(job_id=job_id))

    def load_payload(self, job_id: bytes) -> bytes:
        """A payload that did not come with its job."""
        return bytes(self.link.call("Payload", messages.JobId(job_id=job_id)).value)

    def load_result(self, job_id: bytes) -> bytes:
        """A result that did not."""
        return bytes(self.link.call("Result", messages.JobId(job_id=job_id)).value)

    def list(
        self,
        scope: bytes | None,
        state: JobState | None,
        kinds: Kinds,
        limit: int,
        after: bytes | None,
        archived: bool = False,
    ) -> JobRecords:
        request = messages.ListRequest(
            scope=scope_key(scope),
            state=state,
            kinds=kinds_message(kinds),
            limit=limit,
            after=after,
            archived=archived,
        )
        return self._jobs("List", request)

    def dependents(self, scope: bytes, job_id: bytes, limit: int, after: bytes | None) -> JobRecords:
        behind = None if after is None else after.rjust(KEY_BYTES, b"\0")
        request = messages.DependentsRequest(scope=scope_key(scope), job_id=job_id, limit=limit, after=behind)
        return self._jobs("Dependents", request)

    # Numbers and changes.

    def counts(self, scope: bytes | None, kinds: Kinds) -> dict[JobState, int]:
        return _states(self.link.call("Counts", _of(scope, kinds)))

    def counts_by_kind(self, scope: bytes | None) -> dict[str, dict[JobState, int]]:
        return {told.kind: _states(told.counts) for told in self.link.call("CountsByKind", _of(scope)).kinds}

    def oldest_ready(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        return _at(self.link.call("OldestReady", _of(scope, kinds)))

    def archived_estimate(self) -> int:
        return int(self.link.call("ArchivedEstimate", messages.Nothing()).number)

    def keep_changes(self, kept: int) -> int:
        return int(self.link.call("KeepChanges", messages.KeepChangesRequest(kept=kept)).number)

    def changes(self, scope: bytes | None, after: int, limit: int) -> Changes:
        page = self.link.call("Changes", messages.ChangesRequest(scope=scope_key(scope), after=after, limit=limit))
        changes = [
            JobChange(
                change.seq,
                scope_of(change.scope),
                UUID(bytes=change.job_id),
                change.kind,
                JobState(change.state),
                change.at,
                change.transition,
            )
            for change in page.changes
        ]
        return Changes(changes, page.after, page.lag)

    def paused(self) -> Pauses:
        return [
            Pause(
                scope_of(pause.scope) if pause.HasField("scope") else None,
                pause.kind if pause.HasField("kind") else None,
                pause.at,
                pause.actor,
            )
            for pause in self.link.call("Paused", messages.Nothing()).pauses
        ]

    def pause(self, scope: bytes | None, kind: str | None, actor: str, now_us: int) -> bool:
        with self._naming(scope) as told:
            return bool(self.link.call("Pause", messages.PauseRequest(scope=told, kind=kind, actor=actor)).done)

    def resume(self, scope: bytes | None, kind: str | None, now_us: int) -> bool:
        return bool(self.link.call("Resume", messages.ResumeRequest(scope=scope_key(scope), kind=kind)).done)

    # Rows of the program's own.

    def data_get(self, key: bytes) -> bytes | None:
        family, own_key = split_key(key)
        reply = self.link.call("DataGet", messages.Row(family=family, key=own_key))
        return reply.value if reply.HasField("value") else None

    def data_scan(self, prefix: bytes, after: bytes, limit: int, max_bytes: int) -> Rows:
        family, own_prefix = split_key(prefix)
        start = prefix[: len(prefix) - len(own_prefix)]
        behind = after[len(start) :] if after.startswith(start) else None
        request = messages.DataScanRequest(family=family, prefix=own_prefix, after=behind, limit=limit)
        return [(start + row.key, row.value) for row in self.link.call("DataScan", request).rows]

    # Waiting. What wakes this client's own waiters stands in the tickets beside what happens at the server.

    def ready_ticket(self, scope: bytes | None) -> int:
        woken = self.link.woken & _WOKEN
        return woken << _TICKET_BITS | int(self.link.call("ReadyTicket", _of(scope)).number)

    def next_due_us(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        request = messages.NextDueRequest(scope=scope_key(scope), kinds=kinds_message(kinds), at=now_us)
        return _at(self.link.call("NextDue", request))

    def wait_ready(self, scope: bytes | None, kinds: Kinds, ticket: int, timeout_us: int) -> None:
        woken = self.link.woken
        if ticket >> _TICKET_BITS != woken & _WOKEN or timeout_us <= 0:
            return
        request = messages.WaitReadyRequest(
            scope=scope_key(scope),
            kinds=kinds_message(kinds),
            ticket=ticket & (1 << _TICKET_BITS) - 1,
            wait_us=min(timeout_us, _MAX_WAIT_US),
        )
        self.link.wait("WaitReady", request, woken)

    def ended_ticket(self, job_id: bytes) -> int:
        self.link.require_open()
        return self.link.woken

    def wait_ended(self, job_id: bytes, ticket: int, timeout_us: int) -> None:
        """The server looks at the job before it sleeps, so that only what wakes this client needs a ticket."""
        if job_id == _NO_JOB:
            self.link.sleep(ticket, timeout_us)
            return
        with suppress(NotEnded, JobNotFound):  # the caller looks for itself
            request = messages.WaitRequest(job_id=job_id, wait_us=min(timeout_us, _MAX_WAIT_US))
            self.link.wait("Wait", request, ticket)

    def wake(self) -> None:
        self.link.wake()

    # The whole.

    def reap_expired(self, now_us: int) -> ReapReport:
        told = self.link.call("ReapExpired", messages.Moment(at=now_us))
        dead = tuple(
            DeadJob(scope_of(job.scope), UUID(bytes=job.job_id), job.kind, job.attempts, job.worker_id, job.dead_reason)
            for job in told.dead_jobs
        )
        return ReapReport(told.reclaimed, told.dead, dead, told.corrupt, told.expired, told.archived, told.purged)

    def last_seen_us(self) -> int:
        return int(self.link.call("Health", messages.Nothing()).last_seen)

    @property
    def failure(self) -> str | None:
        """Why the server's queue takes no writes."""
        told = self.link.call("Health", messages.Nothing())
        return told.failure if told.HasField("failure") else None

    def flush(self) -> None:
        self.link.call("Flush", messages.Nothing())

    def reopen(self) -> None:
        self.link.call("Reopen", messages.Nothing())

    def fsck(self, repair: bool) -> FsckReport:
        told = self.link.call("Fsck", messages.FsckRequest(repair=repair))
        findings = tuple(
            Finding(
                FindingKind(finding.kind),
                finding.scope_key if finding.HasField("scope_key") else None,
                UUID(bytes=finding.job_id) if finding.HasField("job_id") else None,
                finding.row,
                finding.detail,
            )
            for finding in told.findings
        )
        return FsckReport(told.jobs, _found(told.found), _found(told.repaired), findings, told.is_partial)

    def snapshot(self, directory: str | os.PathLike[str]) -> SnapshotReport:
        """It is made by the server where it has its snapshots, so this is a name and no path."""
        told = self.link.call("Snapshot", messages.SnapshotRequest(name=os.fspath(directory)))
        return SnapshotReport(Path(told.directory), told.seen, told.size_bytes)

    def renewer(self) -> Never:
        """Nobody but Python can reach it."""
        raise UnsupportedByEngine("only a queue in a directory has a native keeper")

    def close(self) -> None:
        self.link.close()

    # Calls that return jobs.

    def _job(self, name: str, request: Any) -> JobRecord:
        return record_of(self.link.call(name, request), self)

    def _jobs(self, name: str, request: Any) -> JobRecords:
        return self.jobs_of(self.link.call(name, request))

    def jobs_of(self, reply: Any) -> JobRecords:
        """The jobs that a reply brings."""
        return records_of(reply, self)

    def _records(self, jobs: Iterable[Any]) -> JobRecords:
        return [record_of(job, self) for job in jobs]

    # Names that are told.

    @contextmanager
    def _naming(self, scope: bytes | None) -> Iterator[Any]:
        """A scope as a message, with the name that the server is to keep; once it has it, it is not told again."""
        yield None if scope is None else self._told(scope)
        self._names_told([scope])

    def _told(self, scope: bytes) -> Any:
        return messages.Scope(key=scope, name=self._untold.get(scope, ""))

    def _names_told(self, scopes: Iterable[bytes | None]) -> None:
        for scope in scopes:
            if scope is not None:
                self._untold.pop(scope, None)

    def _learn(self, scope: Scope) -> None:
        if len(self._scopes) >= _MAX_NAMES:
            self._scopes.clear()
        self._scopes[scope.key] = scope


def _of(scope: bytes | None, kinds: Kinds = None) -> Any:
    return messages.CountsRequest(scope=scope_key(scope), kinds=kinds_message(kinds))


def _states(told: Any) -> dict[JobState, int]:
    return {state: getattr(told, str(state)) for state in JobState}


def _at(told: Any) -> int | None:
    return told.at if told.HasField("at") else None


def _found(told: Any) -> dict[FindingKind, int]:
    return {kind: told[kind] for kind in FindingKind if kind in told}
