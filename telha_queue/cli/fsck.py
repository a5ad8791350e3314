"""`telha fsck`: check consistency and repair index rows."""

from __future__ import annotations

import json

import click

from telha_queue.cli import arguments, exits, tables
from telha_queue.cli.connection import open_queue, positional_path
from telha_queue.cli.options import queue_options
from telha_queue.render import scopes
from telha_queue.render.text import plural
from telha_queue.reports import Finding, FsckReport
from telha_queue.scope import SCOPE_BYTES, scope_as_stored


@click.command()
@queue_options
@click.argument("directory", metavar="[PATH]", type=arguments.path, required=False)
@click.option("--repair", is_flag=True, help="Rebuild index rows from the jobs and delete orphaned rows.")
def fsck(path: str | None, as_json: bool, directory: str | None, repair: bool) -> None:
    """Check the consistency of the queue in PATH or --path.

    Read-only unless --repair is given. Job rows are never changed or deleted. Exits with 0 if the queue is clean or
    fully repaired, and with 1 if problems remain.
    """
    with open_queue(path if directory is None else positional_path(directory)) as queue:
        report = queue.fsck(repair=repair)
        names = scopes.ScopeNames.of(queue)
    if as_json:
        click.echo(json.dumps(_as_json(report, names)))
    else:
        _show(report, names)
    if not report.is_clean:
        raise click.exceptions.Exit(exits.CHECK_FAILED)


def _show(report: FsckReport, names: scopes.ScopeNames) -> None:
    if report.found:
        totals = [
            tables.Row((kind.value, str(count), str(report.repaired.get(kind, 0))))
            for kind, count in report.found.items()
        ]
        details = [
            tables.Row((finding.kind.value, _subject(finding)), _note(finding, names)) for finding in report.findings
        ]
        tables.show(
            tables.Table(("KIND", "FOUND", "REPAIRED"), totals, right=(1, 2)),
            tables.Table(("KIND", "JOB OR ROW"), details, min_last_width=tables.ID_CHARS),
        )
    remaining = sum(report.found.values()) - sum(report.repaired.values())
    summary = "clean" if not report.found else f"{sum(report.repaired.values())} repaired, {remaining} left"
    click.echo(f"{plural(report.jobs, 'job')} checked: {summary}")
    if report.is_partial:
        exits.print_error("orphan check skipped: too many index rows are wrong; run with --repair, then check again")


def _subject(finding: Finding) -> str:
    return str(finding.job_id) if finding.job_id is not None else f"row {finding.row.hex()}"


def _note(finding: Finding, names: scopes.ScopeNames) -> str:
    scope = _scope_fields(finding, names)
    scope_text = f"scope {scope['scope_name'] or scope['scope']}" if scope else ""
    return "; ".join(filter(None, (scope_text, finding.detail)))


def _scope_fields(finding: Finding, names: scopes.ScopeNames) -> dict[str, str | None]:
    """Return the scope's JSON fields, or {} if there is none. A corrupt key may not start with a valid scope."""
    if (
        finding.scope is None
        or len(finding.scope) != SCOPE_BYTES
        or (not any(finding.scope[:16]) and any(finding.scope))
    ):
        return {}
    return scopes.as_json(names[scope_as_stored(finding.scope, None)])


def _as_json(report: FsckReport, names: scopes.ScopeNames) -> dict[str, object]:
    return {
        "clean": report.is_clean,
        "jobs": report.jobs,
        "partial": report.is_partial,
        "found": {kind.value: count for kind, count in report.found.items()},
        "repaired": {kind.value: count for kind, count in report.repaired.items()},
        "findings": [
            {
                "kind": finding.kind.value,
                "job_id": None if finding.job_id is None else str(finding.job_id),
                **({"scope": None, "scope_name": None} | _scope_fields(finding, names)),
                "row": finding.row.hex(),
                "detail": finding.detail,
            }
            for finding in report.findings
        ],
    }
