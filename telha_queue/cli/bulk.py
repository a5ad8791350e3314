"""`telha jobs retry`, `cancel`, `archive` and `purge`, which select jobs by ID or by filter."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any
from uuid import UUID

import click

from telha_queue.bulk import BulkReport, count_all
from telha_queue.cli import arguments, filters, tables
from telha_queue.cli.by_id import change_each
from telha_queue.cli.connection import open_queue
from telha_queue.cli.exits import CommandError
from telha_queue.cli.options import FALLBACK_ACTOR, actor_option, limit_option, print_default_scope, queue_options
from telha_queue.cli.tables import now_us
from telha_queue.errors import JobError
from telha_queue.job import JobRecord
from telha_queue.render import describe, scopes
from telha_queue.repair import describe_outcomes, predict_outcomes_by_id

if TYPE_CHECKING:
    from telha_queue.queue import Queue
    from telha_queue.scope import Scope

_FILTER_PARAMS = ("every", *filters.FILTER_PARAMS, "older_secs")
_EXECUTION_PARAMS = ("dry_run", "limit", "per_second", "after")
_OTHER_SKIP_REASONS = {"retry": " or other jobs hold their unique keys", "purge": " or other jobs wait for them"}

_bulk_options = filters.combine(
    click.option("--all", "every", is_flag=True, help="Select every eligible job."),
    filters.filter_options,
    click.option("--older-secs", type=arguments.secs, metavar="SECS", help="Only jobs enqueued at least SECS ago."),
    click.option("--dry-run", is_flag=True, help="Show the matching jobs without changing them."),
    limit_option(help="Process at most N jobs."),
    click.option("--per-second", type=float, metavar="N", help="Process at most N jobs per second."),
    click.option("--after", metavar="CURSOR", help="Resume from the cursor printed by a run with --limit."),
)


@dataclass(frozen=True)
class BulkRequest:
    """A bulk action with its filter and execution options."""

    action: str
    options: dict[str, Any]

    def uses_filter(self, job_ids: tuple[UUID, ...]) -> bool:
        """Return True for a selection by filter and False for one by ID. Raises CommandError for both or neither."""
        names = (*_FILTER_PARAMS, "archived", *_EXECUTION_PARAMS)
        present = [name for name in names if _is_set(self.options.get(name))]
        if click.get_current_context().get_parameter_source("scope") is not click.core.ParameterSource.COMMANDLINE:
            present = [name for name in present if name != "scope"]  # the app's scope only narrows a selection
        if job_ids and present:
            raise CommandError(f"pass job IDs or {filters.flag_of(present[0])}, not both")
        if not job_ids and not any(name in _FILTER_PARAMS for name in present):
            raise CommandError("no jobs selected; pass IDs, --all, or a filter such as --kind, --error or --since")
        return not job_ids

    def run(self, path: str | None, as_json: bool, actor: str, reason: str = "") -> None:
        """Apply the action to the matching jobs and print the report."""
        execution = {name: self.options[name] for name in _EXECUTION_PARAMS}
        print_default_scope()
        with open_queue(path, is_brief=execution["per_second"] is None) as queue:
            which = filters.job_filter(self.options, queue.now_us())
            report = queue.bulk(self.action, which, actor=actor, reason=reason, **execution)
            names = scopes.ScopeNames.of(queue)
        if as_json:
            click.echo(json.dumps(self._as_json(report, names)))
        else:
            self._print(count_all(report), names)
        if report.after is not None:
            filters.print_next_page(which, report.after)

    def _print(self, report: BulkReport, names: scopes.ScopeNames) -> None:
        reasons = dict(report.reasons)
        if others := report.refused - sum(reasons.values()):
            reasons["they changed concurrently" + _OTHER_SKIP_REASONS.get(self.action, "")] = others
        skipped = "".join(f", {count} skipped because {reason}" for reason, count in reasons.items())
        if self.options["dry_run"]:
            click.echo(f"{report.matched - report.refused} would be {describe.PAST_TENSES[self.action]}{skipped}")
            _print_outcomes(report.workflows, prefix="then: ")
            if report.matched:
                tables.show(_groups_table(report, names), _first_matches_table(report))
            return
        click.echo(f"{report.done} {describe.PAST_TENSES[self.action]}{skipped}")
        _print_outcomes(report.workflows)

    def _as_json(self, report: BulkReport, names: scopes.ScopeNames) -> dict[str, Any]:
        return {
            "matched": report.matched,
            "done": report.done,
            "refused": report.refused,
            **({"reasons": report.reasons} if report.reasons else {}),
            **({"uncounted": report.uncounted} if report.uncounted else {}),
            **({"workflows": report.workflows} if report.workflows else {}),
            "after": report.after,
            "groups": [
                {**scopes.as_json(names[scope]), "kind": kind, "jobs": count}
                for (scope, kind), count in report.groups.items()
            ],
            "first": [describe.as_json(job, names[job.scope]) for job in report.first],
        }


def _print_outcomes(workflows: Mapping[str, int], prefix: str = "", err: bool = False) -> None:
    for line in describe_outcomes(workflows):
        click.echo(prefix + line, err=err)


def _is_set(value: object) -> bool:
    return value is not None and value is not False and value != ()


def _groups_table(report: BulkReport, names: scopes.ScopeNames) -> tables.Table:
    rows = [
        tables.Row((str(count), kind, scopes.label(names[scope]))) for (scope, kind), count in report.groups.items()
    ]
    return tables.Table(("JOBS", "KIND", "SCOPE"), rows, right=(0,))


def _first_matches_table(report: BulkReport) -> tables.Table:
    now = now_us()
    rows = [
        tables.Row(
            (str(job.job_id), describe.state_label(job), describe.age_of(job, now), job.kind), describe.error_line(job)
        )
        for job in report.first
    ]
    return tables.Table(("FIRST MATCHES", "STATE", "AGE", "KIND"), rows, right=(2,), state=1)


@click.command()
@queue_options
@click.argument("job_ids", metavar="[ID...]", type=arguments.job_id, nargs=-1)
@click.option("--from-step", metavar="STEP", help="Run a workflow again from the step with this number or name.")
@_bulk_options
@filters.archived_option
@actor_option
@click.pass_context
def retry(
    ctx: click.Context,
    /,
    path: str | None,
    as_json: bool,
    job_ids: tuple[UUID, ...],
    from_step: str | None,
    actor: str,
    **options: Any,
) -> None:
    """Return dead jobs to pending and reset their attempt counts.

    Give IDs or filter options. An ID that cannot be retried is reported on stderr and sets exit code 1; the remaining
    IDs are still processed.

    Retrying a child also retries each workflow that has died of it, once none of its children is dead.
    """
    workflows: dict[UUID, dict[str, int]] = {}

    def retry_one(queue: Queue, scope: Scope, job_id: UUID) -> JobRecord:
        workflows[job_id] = predict_outcomes_by_id(queue, scope, job_id)
        if from_step is None:
            job = queue.retry(scope, job_id, actor=actor)
        else:
            from telha_queue.workflows import retry_from

            job = retry_from(queue, scope, job_id, arguments.step(from_step), actor=actor)
        if not as_json:
            _print_outcomes(workflows[job_id], prefix=f"{job_id}: ", err=True)
        return job

    def json_fields(job: JobRecord) -> dict[str, Any]:
        return {"workflows": workflows[job.job_id]} if workflows[job.job_id] else {}

    if from_step is not None and not job_ids:
        raise CommandError("--from-step requires job IDs, and cannot be used with a filter")
    request = BulkRequest("retry", options)
    if request.uses_filter(job_ids):
        request.run(path, as_json, actor)
    else:
        change_each(ctx, path, as_json, job_ids, retry_one, json_fields=json_fields)


@click.command()
@queue_options
@click.argument("job_ids", metavar="[ID...]", type=arguments.job_id, nargs=-1)
@click.option("--reason", metavar="TEXT", default="", help="Reason to record in the event trail.")
@_bulk_options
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
    """Cancel pending and leased jobs.

    Cancelled jobs become dead immediately and can be retried. Give IDs or filter options. An ID that cannot be
    cancelled is reported on stderr and sets exit code 1; the remaining IDs are still processed.
    """

    def cancel_one(queue: Queue, scope: Scope, job_id: UUID) -> JobRecord:
        return queue.cancel(scope, job_id, reason, actor=actor)

    request = BulkRequest("cancel", options)
    if request.uses_filter(job_ids):
        request.run(path, as_json, actor, reason)
    else:
        change_each(ctx, path, as_json, job_ids, cancel_one)


@click.command()
@queue_options
@click.argument("job_ids", metavar="[ID...]", type=arguments.job_id, nargs=-1)
@_bulk_options
@actor_option
@click.pass_context
def archive(
    ctx: click.Context, /, path: str | None, as_json: bool, job_ids: tuple[UUID, ...], actor: str, **options: Any
) -> None:
    """Move completed and dead jobs to the archive, where they remain accessible by ID.

    Give IDs or filter options. An ID of an unfinished job is reported on stderr and sets exit code 1; the remaining
    IDs are still processed.
    """

    def archive_one(queue: Queue, scope: Scope, job_id: UUID) -> JobRecord:
        return _unwrap(queue.archive(scope, [job_id], actor=actor))

    request = BulkRequest("archive", options)
    if request.uses_filter(job_ids):
        request.run(path, as_json, actor)
    else:
        change_each(ctx, path, as_json, job_ids, archive_one, lambda job: "archived")


@click.command()
@queue_options
@click.argument("job_ids", metavar="[ID...]", type=arguments.job_id, nargs=-1)
@click.option("--yes", is_flag=True, help="Confirm permanent deletion.")
@_bulk_options
@filters.archived_option
@click.pass_context
def purge(
    ctx: click.Context, /, path: str | None, as_json: bool, job_ids: tuple[UUID, ...], yes: bool, **options: Any
) -> None:
    """Permanently delete completed and dead jobs, with their payloads, results and idempotency keys.

    Give IDs of live or archived jobs, or filter options. Filters other than --id and --idempotency-key match live jobs
    unless --archived is given. An ID of an unfinished job is reported on stderr and sets exit code 1; the remaining IDs
    are still processed.
    """

    def purge_one(queue: Queue, scope: Scope, job_id: UUID) -> JobRecord:
        return _unwrap(queue.purge(scope, [job_id]))

    request = BulkRequest("purge", options)
    uses_filter = request.uses_filter(job_ids)
    if not (yes or options["dry_run"]):
        raise CommandError("purging deletes jobs permanently; pass --yes to confirm")
    if uses_filter:
        request.run(path, as_json, FALLBACK_ACTOR)  # never stored: the event trail is deleted with the job
    else:
        change_each(ctx, path, as_json, job_ids, purge_one, lambda job: "purged")


def _unwrap(outcomes: list[JobRecord | JobError]) -> JobRecord:
    """Return the job from a one-item batch, or raise its error."""
    [outcome] = outcomes
    if isinstance(outcome, JobError):
        raise outcome
    return outcome
