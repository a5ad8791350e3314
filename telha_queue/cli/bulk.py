"""`telha jobs retry` and `cancel`: of jobs that are named, or of all that some options mean."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, TypeVar
from uuid import UUID

import click

from telha_queue.bulk import BulkReport, JobFilter
from telha_queue.cli import arguments, render
from telha_queue.cli.app import now_us, open_queue, queue_options
from telha_queue.cli.exits import OneLine
from telha_queue.cli.named import change_each
from telha_queue.cli.onward import next_page
from telha_queue.cli.operator import actor_option
from telha_queue.job import JobRecord, JobState
from telha_queue.render import describe, scopes, typed

if TYPE_CHECKING:
    from telha_queue.queue import Queue
    from telha_queue.scope import Scope

Command = TypeVar("Command", bound=Callable[..., Any])

_DONE = {"retry": "retried", "cancel": "cancelled", "archive": "archived", "purge": "purged"}
_WHICH = ("every", "scope", "state", "kinds", "older_secs", "error", "archived")
_HOW = ("dry_run", "limit", "per_second", "after")
_NAMES = {"every": "all", "kinds": "kind"}


_OPTIONS = (
    click.option("--all", "every", is_flag=True, help="In place of IDs: every job that it can be done to."),
    click.option("--scope", metavar="SCOPE", type=arguments.scope, help="In place of IDs: those of a scope."),
    click.option(
        "--state",
        metavar="STATE",
        type=click.Choice(list(typed.STATES), case_sensitive=False),
        help="Those in this state.",
    ),
    click.option("--kind", "kinds", multiple=True, metavar="PREFIX", help="Of kinds that start so; repeatable."),
    click.option("--older-secs", type=float, metavar="SECS", help="Enqueued at least so long ago."),
    click.option("--error", metavar="TEXT", help="With this text in their last error, or as their dead reason."),
    click.option("--dry-run", is_flag=True, help="Tell which it would be, and change nothing."),
    click.option("--limit", metavar="N", type=arguments.whole("--limit", 1), help="So many at most."),
    click.option("--per-second", type=float, metavar="N", help="No more than so many in a second."),
    click.option("--after", metavar="CURSOR", help="Go on where a --limit ended it."),
)


archived_option = click.option("--archived", is_flag=True, help="Those in the archive, in place of the live ones.")


def which_options(command: Command) -> Command:
    """In place of ids: which jobs are meant, and how fast it is to go."""
    for option in reversed(_OPTIONS):
        command = option(command)
    return command


@dataclass(frozen=True)
class Asked:
    """What the options of a command say of many jobs."""

    action: str
    options: dict[str, Any]

    def is_for(self, job_ids: tuple[UUID, ...]) -> bool:
        """Whether many are meant, and not those that are named. Ends the command when that is not clear."""
        given = [name for name in (*_WHICH, *_HOW) if _is_given(self.options.get(name))]
        if job_ids and given:
            raise OneLine(f"give IDs, or say which with --{_option(given[0])}, not both")
        if not job_ids and not any(name in _WHICH and name != "archived" for name in given):
            raise OneLine("which jobs? Give IDs, or --all, --scope, --state, --kind, --older-secs or --error")
        return not job_ids

    def run(self, path: str | None, as_json: bool, actor: str, reason: str = "") -> None:
        """Do it, and say what was done."""
        how = {name: self.options[name] for name in _HOW}
        with open_queue(path) as queue:
            report = queue.bulk(self.action, self._filter(), actor=actor, reason=reason, **how)
            known = scopes.Known.of(queue)
        if as_json:
            click.echo(json.dumps(self._as_json(report, known)))
        else:
            self._tell(report, known)
        if report.after is not None:
            click.echo(f"more: {next_page(report.after)}", err=True)

    def _filter(self) -> JobFilter:
        state: JobState | None = typed.STATES[self.options["state"].lower()] if self.options["state"] else None
        scope: Scope | None = self.options["scope"]
        kinds = self.options["kinds"] or None
        archived: bool = self.options.get("archived", False)
        return JobFilter(scope, state, kinds, self.options["older_secs"], None, self.options["error"], archived)

    def _tell(self, report: BulkReport, known: scopes.Known) -> None:
        if self.options["dry_run"]:
            click.echo(f"{report.matched} would be {_DONE[self.action]}")
            if report.matched:
                render.show(_groups(report, known), _first(report))
            return
        moved_on = f", {report.refused} had moved on and were left alone" if report.refused else ""
        click.echo(f"{report.done} {_DONE[self.action]}{moved_on}")

    def _as_json(self, report: BulkReport, known: scopes.Known) -> dict[str, Any]:
        return {
            "matched": report.matched,
            "done": report.done,
            "refused": report.refused,
            "after": report.after,
            "groups": [
                {**scopes.as_json(known[scope]), "kind": kind, "jobs": count}
                for (scope, kind), count in report.groups.items()
            ],
            "first": [describe.as_json(job, known[job.scope]) for job in report.first],
        }


def _is_given(value: object) -> bool:
    return value is not None and value is not False and value != ()


def _option(name: str) -> str:
    return _NAMES.get(name, name).replace("_", "-")


def _groups(report: BulkReport, known: scopes.Known) -> render.Table:
    rows = [
        render.Row((str(count), kind, scopes.label(known[scope]))) for (scope, kind), count in report.groups.items()
    ]
    return render.Table(("JOBS", "KIND", "SCOPE"), rows, right=(0,))


def _first(report: BulkReport) -> render.Table:
    now = now_us()
    rows = [
        render.Row(
            (str(job.job_id), describe.state_of(job), describe.age_of(job, now), job.kind), describe.error_line(job)
        )
        for job in report.first
    ]
    return render.Table(("FIRST OF THEM", "STATE", "AGE", "KIND"), rows, right=(2,), state=1)


@click.command()
@queue_options
@click.argument("job_ids", metavar="[ID...]", type=arguments.job_id, nargs=-1)
@which_options
@archived_option
@actor_option
@click.pass_context
def retry(
    ctx: click.Context, /, path: str | None, as_json: bool, job_ids: tuple[UUID, ...], actor: str, **options: Any
) -> None:
    """Put dead jobs back in line, their attempts at 0.

    A job that cannot be retried is named on stderr and makes the exit code 1; the others are retried all the same.
    """

    def retry_one(queue: Queue, scope: Scope, job_id: UUID) -> JobRecord:
        return queue.retry(scope, job_id, actor=actor)

    asked = Asked("retry", options)
    if asked.is_for(job_ids):
        asked.run(path, as_json, actor)
    else:
        change_each(ctx, path, as_json, job_ids, retry_one)


@click.command()
@queue_options
@click.argument("job_ids", metavar="[ID...]", type=arguments.job_id, nargs=-1)
@click.option("--reason", metavar="TEXT", default="", help="Why; it is kept in the trail.")
@which_options
@actor_option
@click.pass_context
def cancel(
    ctx: click.Context,
    /,
    path: str | None,
    as_json: bool,
    job_ids: tuple[UUID, ...],
    reason: str,
    actor: str,
    **options: Any,
) -> None:
    """End pending and leased jobs: they are dead at once, and can be retried.

    A job that cannot be cancelled is named on stderr and makes the exit code 1; the others are cancelled all the same.
    """

    def cancel_one(queue: Queue, scope: Scope, job_id: UUID) -> JobRecord:
        return queue.cancel(scope, job_id, reason, actor=actor)

    asked = Asked("cancel", options)
    if asked.is_for(job_ids):
        asked.run(path, as_json, actor, reason)
    else:
        change_each(ctx, path, as_json, job_ids, cancel_one)
