"""The schedules page, and the forms that change stored schedules."""

from __future__ import annotations

import hashlib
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
from telha_queue.server.pages import doubts
from telha_queue.server.pages.context import Page, PageContext, Redirect
from telha_queue.server.pages.paging import page_of
from telha_queue.server.pages.payload_field import editable, edited_payload
from telha_queue.server.pages.submissions import Target, form_error, require_confirmed, require_version, version_of

PAGE_ROWS = 50
NAME_PARAMETERS = ("name", "schedule_scope")
"""Identify a stored schedule. `scope` is the dashboard's filter, which may be all scopes."""
_NO_ARGUMENTS = b"{}"
_BLANK = Definition(JobSpec("", _NO_ARGUMENTS))


def _version(schedule: StoredSchedule) -> str:
    """Return the version of a schedule's definition and state. A tick or a run does not change it."""
    if (definition := schedule.definition) is None:
        return version_of(schedule.state)
    job = definition.job._replace(payload=hashlib.sha256(definition.job.payload).digest())
    return version_of(schedule.state, definition._replace(job=job))


SCHEDULE = Target("the schedule", lambda ctx: _version(schedules.get_schedule(ctx.session, *_target(ctx))))


def schedule_list(ctx: PageContext) -> Page:
    """Show the next and last run of each stored schedule and periodic task."""
    session, may = ctx.session, ctx.session.principal.may
    found = find_schedules(session, ctx.scope)
    page = page_of(ctx, "stored_page", found, PAGE_ROWS)
    listed, versions = [], {}
    for schedule in read_schedules(session, page.rows):
        versions[schedule.scope, schedule.name] = _version(schedule)
        listed.append(_without_payload(schedule))
    stored = report.rows_of(session, ctx.scope, listed)
    return Page(
        "schedules.html",
        {
            "stored": page._replace(rows=stored),
            "versions": versions,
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
    return _form(None, fields)


def add(ctx: PageContext) -> Page | Redirect:
    """Store a new schedule. If it is rejected, show the form again with the user's input."""
    try:
        scope, job, timing = parse.scope_of(ctx.typed("schedule_scope")), _job(ctx, _BLANK.job), _timing(ctx)
        require_confirmed(ctx, doubts.about_scope(ctx, scope) + _doubts(ctx, scope, _BLANK.job, job))
        schedules.add_schedule(ctx.session, scope, ctx.typed("name"), job, **timing)
    except JobError as error:
        return _rejected(ctx, None, error)
    return Redirect(ctx.link("/schedules"))


def edit_form(ctx: PageContext) -> Page:
    """Show the form, filled in from a stored schedule."""
    schedule, definition = _requested(ctx)
    return _form(schedule, _fields_of(definition) | {name: ctx.param(name) for name in NAME_PARAMETERS})


def edit(ctx: PageContext) -> Page | Redirect:
    """Change a schedule. The options that the form lacks are kept."""
    schedule, old = _requested(ctx)
    require_version(ctx, SCHEDULE, _version(schedule))  # of the read that `expected` holds the write to
    try:
        job, timing = _job(ctx, old.job), _timing(ctx)
        require_confirmed(ctx, _doubts(ctx, schedule.scope, old.job, job))
        schedules.edit_schedule(ctx.session, schedule.scope, schedule.name, job, expected=old, **timing)
    except ScheduleNotFound:
        raise
    except JobError as error:
        return _rejected(ctx, schedule, error)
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
    return Redirect(ctx.job_link(schedules.run_schedule(ctx.session, *_target(ctx), request_id=ctx.submission)))


def remove(ctx: PageContext) -> Redirect:
    """Delete a stored schedule."""
    schedules.remove_schedule(ctx.session, *_target(ctx))
    return Redirect(ctx.link("/schedules"))


def _target(ctx: PageContext) -> tuple[Scope, str]:
    """Return the scope and name of the schedule to change, if the caller may change schedules."""
    for operation in ("get", "enqueue", "cancel"):
        ctx.session.principal.require_operation(operation)
    return parse.scope_of(ctx.param("schedule_scope")), ctx.param("name")


def _requested(ctx: PageContext) -> tuple[StoredSchedule, Definition]:
    schedule = schedules.get_schedule(ctx.session, *_target(ctx))
    if schedule.definition is None:
        raise InvalidArgument(f"{schedule.problem}; remove the schedule and add it again")
    return schedule, schedule.definition


def _doubts(ctx: PageContext, scope: Scope, old: JobSpec, new: JobSpec) -> list[str]:
    about_kind = doubts.about_kind(ctx, scope, new.kind) if new.kind != old.kind else []
    return about_kind + doubts.about_payload(old.payload, new.payload)


def _form(schedule: StoredSchedule | None, fields: dict[str, str], error: JobError | None = None) -> Page:
    """Show the form for a stored schedule, or for a new one."""
    job = ((schedule and schedule.definition) or _BLANK).job
    variables = {
        "is_new": schedule is None,
        "form_version": "" if schedule is None else _version(schedule),
        "fields": fields,
        "job": job,
        "payload": editable(job.payload),
    }
    return Page("schedule_form.html", variables | form_error(error))


def _rejected(ctx: PageContext, schedule: StoredSchedule | None, error: JobError) -> Page:
    fields = {name: ctx.param(name) for name in (*_fields_of(_BLANK), *NAME_PARAMETERS)}
    return _form(schedule, fields, error)._replace(status=status_of(error))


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
    payload = edited_payload(old.payload, ctx.param("payload"))
    return old._replace(
        kind=text("kind", old.kind),
        payload=payload if payload.strip() or payload == old.payload else _NO_ARGUMENTS,
        priority=old.priority if priority is None else priority,
        cost=old.cost if cost is None else cost,
        max_attempts=ctx.integer("max_attempts"),
        group=text("group", old.group) or None,
    )
