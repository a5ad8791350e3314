"""`telha schedules`: list periodic tasks and stored schedules, and change the stored ones."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import IO, TYPE_CHECKING, Any

import click

from telha_queue.cli import arguments, exits, tables
from telha_queue.cli.app_setting import task_options, warn_of_unknown_kind
from telha_queue.cli.connection import open_queue
from telha_queue.cli.hints import command_hint
from telha_queue.cli.options import Command, create_option, integer_option, print_default_scope, queue_options
from telha_queue.cli.workers import periodic_table
from telha_queue.config import HARD_PAYLOAD_BYTES, MAX_ATTEMPTS
from telha_queue.errors import PermissionDenied, ScheduleNotFound
from telha_queue.job import JobSpec, Unique
from telha_queue.limits import MAX_COST
from telha_queue.render import describe, scopes
from telha_queue.render import schedules as periodic
from telha_queue.render.text import duration, printable
from telha_queue.scope import Scope

if TYPE_CHECKING:  # importing the package would slow down telha --help
    from telha_queue.queue import Queue
    from telha_queue.schedules import StoredSchedule
    from telha_queue.schedules.report import Row

_TIMING = ("cron", "every_secs", "zone", "misfire", "skips_overlap")


def _header(text: str) -> tuple[str, str]:
    name, separator, value = text.partition("=")
    if not separator:
        raise click.BadParameter(f"{text!r} is not NAME=VALUE")
    return name, value


_DEFINITION_OPTIONS = (
    click.option("--cron", metavar="EXPRESSION", help="Five cron fields, or a nickname such as @daily."),
    click.option("--zone", metavar="ZONE", help="Time zone of --cron, such as Europe/Berlin (default UTC)."),
    click.option("--every", "every_secs", metavar="SECS", type=arguments.secs, help="An interval, instead of --cron."),
    click.option("--misfire", type=click.Choice(["one", "all", "none"]), help="Missed ticks to run (default one)."),
    click.option(
        "--skip-overlap/--allow-overlap",
        "skips_overlap",
        default=None,
        help="Whether to skip a tick while an earlier run is unfinished (default allow).",
    ),
    click.option("--payload", metavar="TEXT", help="The payload of each job, as UTF-8."),
    click.option("--payload-file", type=arguments.INPUT, help="Read the payload from a file; - is stdin."),
    integer_option("--priority", low=0, high=255, help="0 to 255 (default 128)."),
    click.option("--group", metavar="GROUP", help="The group of each job."),
    integer_option("--cost", low=0, high=MAX_COST, help="The cost of each job."),
    integer_option("--max-attempts", low=1, high=MAX_ATTEMPTS, help="Attempt limit of each job."),
    click.option("--delay-secs", type=arguments.secs, metavar="SECS", help="Delay each job by SECS."),
    click.option("--expires-secs", type=arguments.secs, metavar="SECS", help="Stop leasing each job after SECS."),
    click.option(
        "--unique", metavar="KEY", type=Unique, help="Each job holds this unique key; skip a tick while another does."
    ),
    click.option(
        "--header",
        "headers",
        metavar="NAME=VALUE",
        type=_header,
        multiple=True,
        help="A header of each job; repeatable.",
    ),
)


def _named(command: Command) -> Command:
    """Add the queue options, the argument NAME and --scope."""
    scope_option = click.option(
        "--scope",
        metavar="SCOPE",
        type=arguments.scope,
        default="system",
        show_default=True,
        help="The schedule's scope. An app replaces the default.",
    )
    return queue_options(click.argument("name")(scope_option(command)))


def _definition_options(command: Command) -> Command:
    for option in reversed(_DEFINITION_OPTIONS):
        command = option(command)
    return command


def _given(
    payload: str | None, payload_file: IO[bytes] | None, headers: tuple[tuple[str, str], ...], **options: Any
) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the fields of the job and of the timing that the command line sets."""
    if payload is not None and payload_file is not None:
        raise exits.CommandError("pass --payload or --payload-file, not both")
    if options["cron"] is not None and options["every_secs"] is not None:
        raise exits.CommandError("pass --cron or --every, not both")
    for name, count in Counter(name for name, _ in headers).items():
        if count > 1:
            raise exits.CommandError(f"the header {name!r} is given more than once; give it one value")
    options["headers"] = dict(headers) or None
    if payload_file is not None:
        options["payload"] = payload_file.read(HARD_PAYLOAD_BYTES + 1)
    elif payload is not None:
        options["payload"] = payload.encode(errors="surrogateescape")
    job = {name: value for name, value in options.items() if value is not None}
    return job, {name: job.pop(name) for name in _TIMING if name in job}


@click.command("list")
@queue_options
@click.option("--scope", metavar="SCOPE", type=arguments.scope, help="Show only this scope.")
def list_all(path: str | None, as_json: bool, scope: Scope | None) -> None:
    """List stored schedules and periodic tasks, with their next and last runs."""
    from telha_queue.schedules import list_schedules, report

    with open_queue(path) as queue:
        rows = report.rows_of(queue, scope, list_schedules(queue, scope))
        tasks = periodic.schedules(queue, scope)
        now_us = queue.now_us()
    if as_json:
        click.echo(json.dumps({"schedules": [*map(periodic.as_json, tasks)], "stored": [*map(report.as_json, rows)]}))
    elif rows or tasks:
        tables.show(*(table for table in (_table(rows, now_us), periodic_table(tasks, now_us)) if table.rows))
    else:
        click.echo("no schedules were found; telha schedules add creates one", err=True)
    if warning := report.unserved_warning(rows):
        exits.print_error(f"warning: {warning}")


def _table(rows: list[Row], now_us: int) -> tables.Table:
    lines = []
    for schedule, _ in rows:
        definition, notes = schedule.definition, [periodic.last_note(schedule.last, now_us)]
        if schedule.skipped_at is not None:
            notes.append(f"skipped a tick {duration(max(now_us - schedule.skipped_at, 0))} ago: {schedule.skip_reason}")
        if schedule.problem:
            notes.append(schedule.problem)
        cells = (
            schedule.name,
            scopes.label(schedule.scope),
            definition.job.kind if definition else "",
            schedule.state if schedule.next_at is None else periodic.next_label(schedule.next_at, now_us),
            definition.timing if definition else "",
        )
        lines.append(tables.Row(cells, "; ".join(notes)))
    return tables.Table(("STORED SCHEDULE", "SCOPE", "KIND", "NEXT RUN", "SCHEDULE"), lines)


@contextmanager
def _open(path: str | None, create: bool = False) -> Iterator[Queue]:
    """Open the queue for a command on one schedule. If that is not found, add the cause to the error."""
    with open_queue(path, create=create) as queue:
        try:
            yield queue
        except ScheduleNotFound as error:
            params = click.get_current_context().params
            advice = _advice_for_missing(queue, params["scope"], params["name"])
            raise exits.CommandError(f"{error}; {advice}", exits.code_of(error)) from None


def _advice_for_missing(queue: Queue, scope: Scope, name: str) -> str:
    from telha_queue.schedules.listing import find_schedules

    with suppress(PermissionDenied):
        if any(task.kind == name for task in periodic.schedules(queue, scope)):
            enqueue = command_hint("jobs", "enqueue", name, "--payload", "{}", "--scope", scopes.label(scope))
            return f"it is a periodic task, which its code defines; to run it now: {enqueue}"
        if others := [other for (other, its_name), _ in find_schedules(queue) if its_name == name]:
            return f"scope {scopes.label(others[0])} has one, so pass --scope"
    return "telha schedules lists the names"


def _apply(path: str | None, as_json: bool, action: Callable[[Queue], StoredSchedule], create: bool = False) -> None:
    """Print the schedule that an action returns."""
    from telha_queue.schedules import report

    with _open(path, create) as queue:
        schedule = action(queue)
        rows, now_us = [report.Row(schedule, None)], queue.now_us()
        with suppress(PermissionDenied):  # adding a schedule does not require the permission to read
            rows = report.rows_of(queue, schedule.scope, [schedule])
    if as_json:
        click.echo(json.dumps(report.as_json(rows[0], with_payload=True)))
    else:
        tables.show(_table(rows, now_us))
    if warning := report.unserved_warning(rows):
        exits.print_error(f"warning: {warning}")


@click.command()
@_named
def show(path: str | None, as_json: bool, name: str, scope: Scope) -> None:
    """Show the stored schedule NAME. With --json, this includes all its options and its payload."""
    from telha_queue.schedules import get_schedule

    _apply(path, as_json, lambda queue: get_schedule(queue, scope, name))


@click.command()
@_named
@click.argument("kind")
@_definition_options
@click.option("--replace", is_flag=True, help="If NAME exists, replace its definition; a pause and a due tick stay.")
@create_option
def add(path: str | None, as_json: bool, name: str, scope: Scope, replace: bool, create: bool, **options: Any) -> None:
    """Store a schedule NAME that enqueues a job of KIND at each tick.

    With an app, the task's own priority, cost and attempt limit replace the defaults of those options.
    """
    from telha_queue.schedules import add_schedule, set_schedule

    job, timing = _given(**options)
    if not timing.keys() & {"cron", "every_secs"}:
        raise exits.CommandError("pass --cron or --every, as in --cron '0 2 * * *' or --every 15m")
    store = set_schedule if replace else add_schedule
    spec = JobSpec(**task_options(job["kind"]) | job)
    _apply(path, as_json, lambda queue: store(queue, scope, name, spec, **timing), create)
    print_default_scope()
    warn_of_unknown_kind(job["kind"])


@click.command()
@_named
@click.option("--kind", metavar="KIND", help="The kind of each job.")
@_definition_options
def edit(path: str | None, as_json: bool, name: str, scope: Scope, **options: Any) -> None:
    """Change the given options of the stored schedule NAME, and keep the others.

    To remove an option, use telha schedules add --replace.
    """
    from telha_queue.schedules import edit_schedule

    job, timing = _given(**options)
    if not (job or timing):
        raise exits.CommandError("nothing to change; pass an option such as --cron or --payload")
    _apply(path, as_json, lambda queue: edit_schedule(queue, scope, name, lambda old: _edited(old, job), **timing))
    if "kind" in job:
        warn_of_unknown_kind(job["kind"])


def _edited(old: JobSpec, changes: dict[str, Any]) -> JobSpec:
    """Apply the changes. With another kind, the options that came from the old task are taken from the new one."""
    kind = changes.get("kind", old.kind)
    old_task, new_task = (JobSpec(each, **task_options(each)) for each in (old.kind, kind))
    names = task_options(old.kind) | task_options(kind)
    inherited = [name for name in names if getattr(old, name) == getattr(old_task, name)]
    return old._replace(**{name: getattr(new_task, name) for name in inherited} | changes)


@click.command()
@_named
def pause(path: str | None, as_json: bool, name: str, scope: Scope) -> None:
    """Stop the stored schedule NAME from creating jobs."""
    from telha_queue.schedules import pause_schedule

    _apply(path, as_json, lambda queue: pause_schedule(queue, scope, name))


@click.command()
@_named
def resume(path: str | None, as_json: bool, name: str, scope: Scope) -> None:
    """Continue the paused or stopped schedule NAME with its next tick."""
    from telha_queue.schedules import resume_schedule

    _apply(path, as_json, lambda queue: resume_schedule(queue, scope, name))


@click.command()
@_named
def run(path: str | None, as_json: bool, name: str, scope: Scope) -> None:
    """Enqueue the job of the stored schedule NAME now, and print its ID."""
    from telha_queue.schedules import run_schedule

    with _open(path) as queue:
        job = run_schedule(queue, scope, name)
        click.echo(json.dumps(describe.as_json(job, scope)) if as_json else job.job_id)


@click.command()
@_named
def remove(path: str | None, as_json: bool, name: str, scope: Scope) -> None:
    """Delete the stored schedule NAME. The jobs that it has created stay."""
    from telha_queue.schedules import remove_schedule

    with _open(path) as queue:
        remove_schedule(queue, scope, name)
    click.echo(json.dumps({"removed": True}) if as_json else f"removed: {printable(name)}")
