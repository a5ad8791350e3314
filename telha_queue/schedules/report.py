"""Stored schedules as the command line, the HTTP API and the dashboard show them."""

from __future__ import annotations

import base64
from collections.abc import Iterable, Iterator
from itertools import islice
from typing import Any, NamedTuple

from telha_queue.config import SCHEDULE_KIND
from telha_queue.job import JobSpec
from telha_queue.render import schedules, scopes
from telha_queue.render.source import Source
from telha_queue.render.text import plural
from telha_queue.schedules.listing import Entry, StoredSchedule, read_schedules
from telha_queue.scope import Scope

_MAX_UNSERVED_READS = 200


class Row(NamedTuple):
    """A stored schedule, and the number of listed workers that run the stored schedules of its scope."""

    schedule: StoredSchedule
    workers: int | None
    """None if they were not counted."""

    @property
    def is_unserved(self) -> bool:
        """Whether its ticks wait for a worker."""
        return self.schedule.state == "active" and self.workers == 0


def rows_of(queue: Source, scope: Scope | None, stored: Iterable[StoredSchedule]) -> list[Row]:
    """Count the workers of each schedule. `scope` is the scope of all of them, or None."""
    return [*each_row(queue, scope, stored)]


def each_row(queue: Source, scope: Scope | None, stored: Iterable[StoredSchedule]) -> Iterator[Row]:
    """Like `rows_of`, but hold one schedule, and so one payload, at a time."""
    served = _served_scopes(queue, scope)
    return (Row(schedule, served.count(None) + served.count(schedule.scope)) for schedule in stored)


def unserved_rows(queue: Source, scope: Scope | None, entries: Iterable[Entry], shown: list[Row]) -> Iterator[Row]:
    """Yield `shown`, and an active schedule of each other scope that has no worker. Reads a bounded number."""
    yield from shown
    served = _served_scopes(queue, scope)
    if None in served:
        return
    settled = {*served, *(row.schedule.scope for row in shown if row.is_unserved)}
    unsettled = (entry for entry in entries if entry[0][0] not in settled)
    for schedule in read_schedules(queue, islice(unsettled, _MAX_UNSERVED_READS)):
        if (row := Row(schedule, 0)).is_unserved:
            settled.add(schedule.scope)
            yield row


def _served_scopes(queue: Source, scope: Scope | None) -> list[Scope | None]:
    """Return the scope of each worker that runs schedules."""
    return [worker.scope for worker in queue.workers(scope) if SCHEDULE_KIND in (worker.kinds or ())]


def unserved_warning(rows: Iterable[Row]) -> str | None:
    """Return a warning if no worker runs some of the active schedules."""
    labels = sorted({scopes.label(row.schedule.scope) for row in rows if row.is_unserved})
    if not labels:
        return None
    where = f"scope {labels[0]}" if len(labels) == 1 else plural(len(labels), "scope")
    return (
        f"no live worker runs the stored schedules of {where}; start telha worker, or a Worker with "
        "stored_schedules=True"
    )


def as_json(row: Row, *, with_payload: bool = False) -> dict[str, Any]:
    """Return a stored schedule as a JSON object, with timestamps in microseconds since the epoch."""
    schedule, definition = row.schedule, row.schedule.definition
    return {
        "name": schedule.name,
        **scopes.as_json(schedule.scope),
        "state": schedule.state,
        "definition": definition and {**definition._asdict(), "job": _job_json(definition.job, with_payload)},
        "workers": row.workers,
        "next_at": schedule.next_at,
        "last_run": schedule.last and schedules.run_json(schedule.last),
        "skipped_at": schedule.skipped_at,
        "skip_reason": schedule.skip_reason,
        "problem": schedule.problem,
        "schedule_job_id": str(schedule.job.job_id),
    }


def _job_json(job: JobSpec, with_payload: bool) -> dict[str, Any]:
    return {
        **{name: getattr(job, name) for name in ("kind", "priority", "group", "cost", "max_attempts", "delay_secs")},
        "expires_secs": job.expires_secs,
        "headers": dict(job.headers or {}),
        "unique": job.unique and job.unique._asdict(),
        "payload_bytes": len(job.payload),
        "payload_base64": base64.b64encode(job.payload).decode() if with_payload else None,
    }
