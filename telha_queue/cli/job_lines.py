"""The JSON Lines format of `telha jobs export` and `enqueue --jsonl`. Fields are named as in the HTTP API."""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from difflib import get_close_matches
from functools import lru_cache
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue._internal.json_objects import decode_exactly
from telha_queue.cli.import_outcomes import Outcome, death_of
from telha_queue.config import ADMITTED_HEADER, SCHEDULE_KIND
from telha_queue.errors import InvalidArgument, short_repr
from telha_queue.facade.arguments import error_text
from telha_queue.job import FINISHED_STATES, UNTIL, UNTIL_NAMES, JobRecord, JobSpec, JobState, shown_error
from telha_queue.render import describe, parse, scopes
from telha_queue.render.text import iso_time
from telha_queue.scope import Scope
from telha_queue.tasks.codecs.job_fields import job_ids, job_of, typed

_CONTROL_BYTES = re.compile(rb"[\x00-\x08\x0b\x0c\x0e-\x1f]")
_MAX_ESCAPE_CHARS = len(r"\u0000")
_MAX_METADATA_CHARS = 256 * 1024
_IMPORT_KEY_PREFIX = "import of "


class Source(NamedTuple):
    """What an import needs to know about the job that an exported line describes. The ids are the original ones."""

    job_id: UUID
    state: object
    depends_on: list[UUID]
    waits_for: frozenset[UUID]
    """The dependencies that had not released the job."""
    unique_until: int | None
    """When a timed unique key is released."""
    created_at: int | None
    """Read only for a schedule's job."""
    is_superseded: bool
    """Whether another job has taken its place, so that a bulk retry would skip it."""
    progress: object
    """See workflow_progress.py."""
    outcome: Outcome | None
    """None if the copy is to run."""


def import_key(source_id: object) -> str:
    """Return the idempotency key that an import gives to an exported job that has none, so that it is created once."""
    return f"{_IMPORT_KEY_PREFIX}{source_id}"


def max_line_chars(max_payload_bytes: int) -> int:
    """Return a line length that is enough for any valid job, even if its whole payload is escaped.

    An export escapes a byte with at most three characters, which leaves room for a result.
    """
    return _MAX_ESCAPE_CHARS * max_payload_bytes + _MAX_METADATA_CHARS


def parse_line(
    text: str, defaults: Mapping[str, Any], tasks: Mapping[str, Mapping[str, Any]] | None = None
) -> tuple[Scope, JobSpec, Source | None]:
    """Parse a line, taking omitted and null fields from `defaults`, and then from its task. Raises InvalidArgument.

    `defaults` must include the scope. `tasks` has the options of each kind, if there is an app. It does not apply to an
    exported job, which has had its options since it was enqueued, and may belong to another program. Values that pass
    into the `JobSpec` unchanged are not validated here.
    """
    document = _decode(text)
    scope, spec = job_of(document, defaults)
    source = source_of(document.get("source"), spec)
    if source is None and tasks is not None:
        if spec.kind not in tasks:
            hint = "".join(f"did you mean {match!r}? " for match in get_close_matches(spec.kind[:200], tasks, 1))
            raise InvalidArgument(
                f"the app has no task {short_repr(spec.kind)}; {hint}to enqueue jobs for another program, "
                "name the queue with --path or --server instead of an app"
            )
        given = {*defaults, *_without_nulls(document)}
        spec = spec._replace(**{name: value for name, value in tasks[spec.kind].items() if name not in given})
    return defaults["scope"] if scope is None else scope, spec, source


def source_of(document: Any, spec: JobSpec) -> Source | None:
    """Parse the `source` of an export. Other producers may put any value there, which is ignored."""
    if not isinstance(document, dict):
        return None
    fields, created_at = _without_nulls(document), None
    if spec.kind == SCHEDULE_KIND and "created_at" in fields:
        with suppress(InvalidArgument):
            created_at = parse.timestamp_of(str(fields["created_at"]))
    try:
        job_id = parse.job_id_of(str(fields.get("job_id")))
    except InvalidArgument as error:
        if fields.keys() >= {"job_id", "waits_for"}:  # ignoring it would run the job too early
            raise InvalidArgument(f"source: {error}") from None
        return None
    try:
        outcome = _outcome_of(fields, spec)
        is_completed = outcome is not None and outcome.dead_reason is None
        return Source(
            job_id,
            fields.get("state"),
            [] if is_completed else job_ids("depends_on", fields.get("depends_on", [])),
            frozenset(job_ids("waits_for", fields.get("waits_for", []))),
            parse.timestamp_of(typed("unique_until", fields["unique_until"], str))
            if "unique_until" in fields
            else None,
            created_at,
            fields.get("superseded") is True,
            fields.get("progress"),
            outcome,
        )
    except InvalidArgument as error:
        raise InvalidArgument(f"source: {error}") from None


def _outcome_of(source: dict[str, Any], spec: JobSpec) -> Outcome | None:
    state = source.get("state", "pending")
    if state in ("pending", "leased") or (state == "dead" and source.get("retry") is True):
        return None
    if state == "completed":
        return Outcome(result=_result_of(source), detail="imported")
    if state != "dead":
        raise InvalidArgument(f"state must be pending, leased, completed or dead, not {short_repr(state)}")
    error = error_text(typed("last_error", source["last_error"], str)) if "last_error" in source else None
    return death_of(spec, typed("dead_reason", source.get("dead_reason", "not_retryable"), str), error)


def _result_of(source: dict[str, Any]) -> bytes | None:
    try:
        if "result_base64" in source:
            return base64.b64decode(typed("result_base64", source["result_base64"], str), validate=True)
        return typed("result", source["result"], str).encode() if "result" in source else None
    except ValueError as error:
        raise InvalidArgument(f"the result is damaged ({error}); export the job again") from None


def _decode(text: str) -> dict[str, Any]:
    rule = "each line must be one JSON object"
    if text.lstrip().startswith("["):
        raise InvalidArgument(f"{rule}, not an array; convert the file with: jq -c '.[]'")
    try:
        document = decode_exactly(text)
    except json.JSONDecodeError as error:
        raise InvalidArgument(f"invalid JSON at column {error.pos + 1} ({error.msg}); {rule}") from None
    except InvalidArgument:
        raise
    except (RecursionError, ValueError):
        raise InvalidArgument("the JSON is nested too deeply, or has an integer with too many digits") from None
    if not isinstance(document, dict):
        raise InvalidArgument(f"{rule}, not {short_repr(document)}")
    return document


def format_line(
    job: JobRecord,
    now_us: int,
    depends_on: Iterable[UUID] = (),
    waits_for: Iterable[UUID] = (),
    *,
    keeps_delay: bool = True,
    is_superseded: bool = False,
    progress: object = None,
    retries: bool = False,
) -> bytes:
    """Return the ASCII line that enqueues a copy of a job. `source` holds its history and whatever refers to old ids.

    `waits_for` names those of `depends_on` that still block the job. With `retries`, the copy of a dead job is pending.
    """
    # A retry overrides an expiry that has passed, but an unfinished job that has expired must never run.
    has_expiry = job.expires_at is not None and (job.expires_at > now_us or job.state not in FINISHED_STATES)
    unique = _unique_field(job, now_us)
    is_delayed = keeps_delay and (job.not_before or 0) > now_us
    retries = retries and job.state is JobState.DEAD
    result = job.result if job.state is JobState.COMPLETED else None
    runs_afresh = retries and (job.idempotency_key or "").startswith(_IMPORT_KEY_PREFIX)
    source = {
        "job_id": str(job.job_id),
        "state": describe.state_of(job),
        "created_at": iso_time(job.created_at),
        "ended_at": None if job.ended_at is None else iso_time(job.ended_at),
        "attempts": job.attempts,
        "dead_reason": job.dead_reason,
        "last_error": shown_error(job),
        **({} if result is None else _bytes_field("result", result)),
        "retry": retries or None,
        "superseded": is_superseded or None,
        "replaced_by": None if job.replaced_by is None else str(job.replaced_by),
        "depends_on": [str(job_id) for job_id in depends_on] or None,
        "waits_for": [str(job_id) for job_id in waits_for] or None,
        "unique_until": iso_time(job.unique_until or 0) if unique and unique["until"] not in UNTIL else None,
        "progress": progress,
    }
    fields = {
        "kind": job.kind,
        "scope": _scope_label(job.scope.key, job.scope.name),
        "priority": job.priority,
        "group": job.group,
        "cost": None if job.cost == 1 else job.cost,
        "headers": {name: value for name, value in job.headers.items() if name != ADMITTED_HEADER} or None,
        "max_attempts": job.max_attempts,
        "idempotency_key": None if runs_afresh else job.idempotency_key,
        "unique": unique,
        "not_before": iso_time(job.not_before or 0) if is_delayed else None,
        "expires_at": iso_time(job.expires_at or 0) if has_expiry else None,
        "dependency_policy": job.dependency_policy,
        **_bytes_field("payload", job.payload),
        "source": _without_nulls(source),
    }
    return json.dumps(_without_nulls(fields)).encode() + b"\n"


def format_spec_line(scope: Scope, spec: JobSpec, job_id: UUID, waits_for: Iterable[UUID]) -> bytes:
    """Like `format_line`, for a job that has yet to be enqueued. Its dependencies must be ids."""
    source = {
        "job_id": str(job_id),
        "state": "pending",
        "depends_on": [str(each) for each in spec.depends_on or ()] or None,
        "waits_for": [str(each) for each in waits_for] or None,
    }
    fields = {
        **{name: value for name, value in spec._asdict().items() if name not in ("payload", "depends_on")},
        "scope": _scope_label(scope.key, scope.name),
        "unique": None if spec.unique is None else _without_nulls(spec.unique._asdict()),
        "not_before": None if spec.not_before is None else iso_time(spec.not_before),
        "expires_at": None if spec.expires_at is None else iso_time(spec.expires_at),
        **_bytes_field("payload", spec.payload),
        "source": _without_nulls(source),
    }
    return json.dumps(_without_nulls(fields)).encode() + b"\n"


@lru_cache(1024)
def _scope_label(key: bytes, name: str | None) -> str:
    """Cached by key and name, because scopes that differ only in whether they have a name are equal."""
    return scopes.label(Scope(key, name))


def _without_nulls(fields: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value is not None}


def _bytes_field(name: str, data: bytes) -> dict[str, str]:
    """Never use `payload_json`, which would not preserve the exact bytes."""
    if not _CONTROL_BYTES.search(data):
        with suppress(UnicodeDecodeError):
            return {name: data.decode()}
    return {f"{name}_base64": base64.b64encode(data).decode()}


def _unique_field(job: JobRecord, now_us: int) -> dict[str, Any] | None:
    if job.unique_key is None or job.unique_until is None:
        return None
    if job.unique_until in UNTIL_NAMES:
        return {"key": job.unique_key, "until": UNTIL_NAMES[job.unique_until]}
    left_us = job.unique_until - now_us
    return {"key": job.unique_key, "until": left_us / 1_000_000} if left_us > 0 else None
