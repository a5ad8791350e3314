"""The schedules page, and the forms that change stored schedules."""

from __future__ import annotations

from typing import Any

from telha_queue import schedules
from telha_queue.errors import InvalidArgument, JobError, ScheduleNotFound
from telha_queue.job import JobRecord, JobSpec
from telha_queue.render import parse, scopes
from telha_queue.render import schedules as periodic
from telha_queue.schedules import Definition, StoredSchedule, report
from telha_queue.schedules.listing import find_schedules, read_schedules
from telha_queue.scope import Scope
from telha_queue.server.http.errors import status_of
from telha_queue.server.pages.context import Page, PageContext, Redirect
from telha_queue.server.pages.paging import page_of
from telha_queue.server.pages.payload_field import editable, edited_payload, fits_in_form

PAGE_ROWS = 50
NAME_PARAMETERS = ("name", "schedule_scope")
"""Identify a stored schedule. `scope` is the dashboard's filter, which may be all scopes."""
_BLANK = Definition(JobSpec(""))


def schedule_list(ctx: PageContext) -> Page:
    """Show the next and last run of each stored schedule and periodic task."""
    session, may = ctx.session, ctx.session.principal.may
    found = find_schedules(session, ctx.scope)
    page = page_of(ctx, "stored_page", found, PAGE_ROWS)
    stored = report.rows_of(session, ctx.scope, map(_without_payload, read_schedules(session, page.rows)))
    return Page(
        "schedules.html",
        {
            "stored": page._replace(rows=stored),
            "warning": report.unserved_warning(report.unserved_rows(session, ctx.scope, found, stored)),
            "may_add": may("enqueue"),
            "may_change": may("enqueue") and may("cancel"),
            "schedules": page_of(ctx, "page", periodic.schedules(session, ctx.scope), PAGE_ROWS),
            "sampled_jobs": periodic.SAMPLED_JOBS,
        },
    )


def _without_payload(schedule: StoredSchedule) -> StoredSchedule:
    """Drop both copies of the payload: a job's record keeps the one that it has loaded."""
    job, old = schedule.job, schedule.definition
    definition = old and old._replace(job=old.job._replace(payload=b""))
    return schedule._replace(job=JobRecord(job.key, job.value), definition=definition)


def add_form(ctx: PageContext) -> Page:
    """Show an empty form."""
    ctx.session.principal.require_operation("enqueue")  # Do not offer a form that cannot be submitted.
    fields = {**_fields_of(_BLANK), "name": "", "schedule_scope": scopes.label(ctx.scope or Scope.SYSTEM)}
    return _form(_BLANK, fields, is_new=True)


def add(ctx: PageContext) -> Page | Redirect:
    """Store a new schedule. If it is rejected, show the form again with the user's input."""
    ctx.session.principal.require_operation("enqueue")
    try:
        scope = parse.scope_of(ctx.typed("schedule_scope"))
        schedules.add_schedule(ctx.session, scope, ctx.typed("name"), _job(ctx, _BLANK.job), **_timing(ctx))
    except JobError as error:
        return _rejected(ctx, _BLANK, error, is_new=True)
    return Redirect(ctx.link("/schedules"))


def edit_form(ctx: PageContext) -> Page:
    """Show the form, filled in from a stored schedule."""
    definition = _requested_definition(ctx)
    return _form(definition, _fields_of(definition) | {name: ctx.param(name) for name in NAME_PARAMETERS})


def edit(ctx: PageContext) -> Page | Redirect:
    """Change a schedule. The options that the form lacks are kept."""
    definition = _requested_definition(ctx)
    try:
        schedules.edit_schedule(ctx.session, *_target(ctx), lambda old: _job(ctx, old), **_timing(ctx))
    except ScheduleNotFound:
        raise
    except JobError as error:
        return _rejected(ctx, definition, error)
    return Redirect(ctx.link("/schedules"))


def pause(ctx: PageContext) -> Redirect:
    """Pause a stored schedule."""
    schedules.pause_schedule(ctx.session, *_target(ctx))
    return Redirect(ctx.link("/schedules"))


def resume(ctx: PageContext) -> Redirect:
    """Resume a paused or stopped schedule."""
    schedules.resume_schedule(ctx.session, *_target(ctx))
    return Redirect(ctx.link("/schedules"))


def run_now(ctx: PageContext) -> Redirect:
    """Enqueue a schedule's job, and show that job."""
    return Redirect(ctx.job_link(schedules.run_schedule(ctx.session, *_target(ctx))))


def remove(ctx: PageContext) -> Redirect:
    """Delete a stored schedule."""
    schedules.remove_schedule(ctx.session, *_target(ctx))
    return Redirect(ctx.link("/schedules"))


def _target(ctx: PageContext) -> tuple[Scope, str]:
    """Return the scope and name of the schedule to change, if the caller may change schedules."""
    for operation in ("get", "enqueue", "cancel"):
        ctx.session.principal.require_operation(operation)
    return parse.scope_of(ctx.param("schedule_scope")), ctx.param("name")


def _requested_definition(ctx: PageContext) -> Definition:
    schedule = schedules.get_schedule(ctx.session, *_target(ctx))
    if schedule.definition is None:
        raise InvalidArgument(f"{schedule.problem}; remove the schedule and add it again")
    return schedule.definition


def _form(definition: Definition, fields: dict[str, str], error: str = "", *, is_new: bool = False) -> Page:
    variables = {"job": definition.job, "payload": editable(definition.job.payload), "is_new": is_new}
    return Page("schedule_form.html", {"fields": fields, "error": error, **variables})


def _rejected(ctx: PageContext, definition: Definition, error: JobError, *, is_new: bool = False) -> Page:
    if not fits_in_form(ctx.param("payload")):
        raise error
    fields = {name: ctx.param(name) for name in (*_fields_of(_BLANK), *NAME_PARAMETERS)}
    return _form(definition, fields, str(error), is_new=is_new)._replace(status=status_of(error))


def _fields_of(definition: Definition) -> dict[str, str]:
    job, payload = definition.job, editable(definition.job.payload)
    return {
        "cron": definition.cron or "",
        "zone": definition.zone if definition.cron else "",
        "every": f"{definition.every_secs}s" if definition.every_secs else "",
        "misfire": definition.misfire,
        "skips_overlap": "1" if definition.skips_overlap else "",
        "kind": job.kind,
        "group": job.group or "",
        "priority": str(job.priority),
        "cost": str(job.cost),
        "max_attempts": str(job.max_attempts or ""),
        "payload": "" if payload is None else payload.text,
    }


def _timing(ctx: PageContext) -> dict[str, Any]:
    cron, every = ctx.typed("cron"), ctx.typed("every")
    if bool(cron) == bool(every):
        raise InvalidArgument("enter either a cron expression or an interval")
    return {
        "cron": cron or None,
        "every_secs": parse.secs_of("the interval", every) if every else None,
        "zone": ctx.typed("zone") or "UTC",
        "misfire": ctx.param("misfire", "one"),
        "skips_overlap": bool(ctx.param("skips_overlap")),
    }


def _job(ctx: PageContext, old: JobSpec) -> JobSpec:
    def text(name: str, stored: str | None) -> str:
        """Outer spaces are kept only in a value that was not edited."""
        return ctx.param(name) if ctx.param(name) == stored else ctx.typed(name)

    priority, cost = ctx.integer("priority"), ctx.integer("cost")
    return old._replace(
        kind=text("kind", old.kind),
        payload=edited_payload(old.payload, ctx.param("payload")),
        priority=old.priority if priority is None else priority,
        cost=old.cost if cost is None else cost,
        max_attempts=ctx.integer("max_attempts"),
        group=text("group", old.group) or None,
    )
