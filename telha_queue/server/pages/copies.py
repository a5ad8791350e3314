"""The form that enqueues an edited copy of a job. A field that the user does not edit is copied byte for byte."""

from __future__ import annotations

from telha_queue.config import ADMITTED_HEADER, MAX_HEADERS
from telha_queue.errors import InvalidArgument, JobError, short_repr
from telha_queue.job import UNTIL, JobRecord, Unique
from telha_queue.server.http.errors import status_of
from telha_queue.server.pages import doubts
from telha_queue.server.pages.context import Page, PageContext, Redirect
from telha_queue.server.pages.payload_field import (
    MAX_EDITABLE_BYTES,
    EditablePayload,
    editable,
    edited_payload,
)
from telha_queue.server.pages.submissions import form_error, require_confirmed


def copy_form(ctx: PageContext) -> Page:
    """Show the form, filled in from the original job."""
    ctx.session.principal.require_operation("enqueue")  # Do not offer a form that cannot be submitted.
    job = ctx.job()
    return _form(job, _fields_of(job))


def enqueue_copy(ctx: PageContext) -> Page | Redirect:
    """Enqueue the copy. If it is rejected, show the form again with the user's input."""
    job = ctx.job()
    original = _fields_of(job)
    fields = {name: ctx.param(name, value) for name, value in original.items()}
    values = {
        name: value if name == "payload" or value == original[name] else value.strip() for name, value in fields.items()
    }
    try:
        priority, cost = ctx.integer("priority"), ctx.integer("cost")
        payload = edited_payload(job.payload, fields["payload"])
        require_confirmed(ctx, doubts.about_payload(job.payload, payload))
        copy = ctx.session.enqueue(
            job.scope,
            values["kind"],
            payload,
            priority=job.priority if priority is None else priority,
            idempotency_key=f"copy:{ctx.submission.hex}",
            max_attempts=ctx.with_params(**values).integer("max_attempts"),
            headers=_headers(values, _header_rows(job)),
            unique=_unique(job) if values["unique"] else None,
            group=values["group"] or None,
            cost=job.cost if cost is None else cost,
        )
    except JobError as error:
        return _form(job, fields, error)._replace(status=status_of(error))
    return Redirect(ctx.job_link(copy))


def _form(job: JobRecord, fields: dict[str, str], error: JobError | None = None) -> Page:
    variables = {"job": job, "fields": fields, "payload": _editable(job), "header_rows": _header_rows(job)}
    return Page("copy.html", variables | form_error(error))


def _editable(job: JobRecord) -> EditablePayload | None:
    return None if job.payload_bytes > MAX_EDITABLE_BYTES else editable(job.payload)  # without loading a large one


def _header_rows(job: JobRecord) -> int:
    """Return the number of header fields: one per header, and up to two for new ones."""
    return max(len(job.headers), min(len(job.headers) + 2, MAX_HEADERS))


def _fields_of(job: JobRecord) -> dict[str, str]:
    payload = _editable(job)
    headers = [header for header in job.headers.items() if header[0] != ADMITTED_HEADER]  # a copy is in no tree
    fields = {
        "kind": job.kind,
        "group": job.group or "",
        "priority": str(job.priority),
        "cost": str(job.cost),
        "max_attempts": str(job.max_attempts or ""),
        "payload": "" if payload is None else payload.text,
        "unique": "",
    }
    for row in range(_header_rows(job)):
        fields[f"name{row}"], fields[f"value{row}"] = headers[row] if row < len(headers) else ("", "")
    return fields


def _headers(values: dict[str, str], rows: int) -> dict[str, str]:
    headers: dict[str, str] = {}
    for row in range(rows):
        name, value = values[f"name{row}"], values[f"value{row}"]
        if name in headers:
            raise InvalidArgument(f"the header {short_repr(name)} occurs twice; remove one")
        if value and not name:
            raise InvalidArgument(f"the header value {short_repr(value)} has no name; enter one, or clear the value")
        if name:
            headers[name] = value
    return headers


def _unique(job: JobRecord) -> Unique | None:
    """Return the original's constraint, changed to report a conflict instead of resolving it."""
    if job.unique_key is None or job.unique_until is None:
        return None
    words = {number: word for word, number in UNTIL.items()}
    until = words.get(job.unique_until) or max(job.unique_until - job.created_at, 1) / 1_000_000
    return Unique(job.unique_key, until, on_conflict="raise")
