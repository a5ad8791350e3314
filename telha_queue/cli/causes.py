"""`telha jobs causes`: dead jobs grouped by their error, as on the dashboard."""

from __future__ import annotations

import json
from collections import Counter
from typing import Any

import click

from telha_queue.cli import filters, listing, tables
from telha_queue.cli.connection import open_queue
from telha_queue.cli.exits import CommandError
from telha_queue.cli.hints import selection_hint
from telha_queue.cli.options import limit_option, print_default_scope, queue_options
from telha_queue.job import JobState
from telha_queue.render import scopes
from telha_queue.render.causes import Cause, causes_of
from telha_queue.render.internal import without_internal
from telha_queue.render.text import age, plural, printable

_NAMED = 3
"""The number of kinds, of scopes and of messages that are named for one cause."""


@click.command()
@queue_options
@filters.filter_options
@filters.archived_option
@limit_option(default=1000, help="Group the newest N jobs that match.")
@click.option("--after", metavar="CURSOR", help="Continue with older jobs, at the cursor that the command printed.")
def causes(path: str | None, as_json: bool, limit: int, after: str | None, **options: Any) -> None:
    """Group dead jobs by the cause of their failure.

    A cause is an error without its variable parts, such as ids and numbers. Causes with recent failures come first.
    To select the jobs of one, pass it to --cause of telha jobs list or telha jobs retry. With --retrying, the command
    groups the jobs that have failed and will run again.
    """
    with open_queue(path) as queue:
        now_us = queue.now_us()
        which = filters.job_filter(options, now_us)
        if not which.retrying:
            if which.state not in (None, JobState.DEAD):
                raise CommandError(f"cannot group {which.state} jobs; omit --state, or pass --retrying")
            which = which._replace(state=JobState.DEAD)
        page = listing.search_page(without_internal(queue), which, None, limit, after)
        names = scopes.ScopeNames.of(queue)
    found = causes_of(page.jobs, now_us)
    print_default_scope()
    if as_json:
        groups = [_as_json(cause, names) for cause in found]
        click.echo(json.dumps({"causes": groups, "jobs": len(page.jobs), "after": page.after}))
    elif found:
        rows = [_row(cause, names, now_us) for cause in found]
        tables.show(tables.Table(("JOBS", "LATEST", "CAUSE"), rows, right=(0, 1)))
        state = () if which.retrying else ("--state", "dead")
        hint = selection_hint("jobs", "list", *state, "--cause", found[0].text)
        click.echo(printable(f"to list the jobs of the first cause: {hint}"), err=True)
    else:
        click.echo("no jobs match", err=True)
    if page.after is not None:
        click.echo(f"these are the causes of {plural(len(page.jobs), 'job')}; older jobs may match too", err=True)
        filters.print_next_page(which, page.after)


def _as_json(cause: Cause, names: scopes.ScopeNames) -> dict[str, Any]:
    return {
        "cause": cause.text,
        "jobs": cause.jobs,
        "first_at": cause.times_us[-1],
        "last_at": cause.times_us[0],
        "messages": dict(cause.messages.most_common(_NAMED)),
        "kinds": dict(cause.kinds.most_common()),
        "scopes": [{**scopes.as_json(names[scope]), "jobs": jobs} for scope, jobs in cause.scopes.most_common()],
        "examples": [str(job.job_id) for job in cause.examples],
    }


def _row(cause: Cause, names: scopes.ScopeNames, now_us: int) -> tables.Row:
    labels = Counter({scopes.label(names[scope]): jobs for scope, jobs in cause.scopes.items()})
    note = f"{_most_common(cause.kinds)} in {_most_common(labels)}; latest: {cause.examples[0].job_id}"
    if cause.is_cancellation:  # its text has only the actor and the reason
        note = f"cancelled: {note}"
    # One cause can cover errors that need different remedies.
    messages = [f"{jobs} x {message}" for message, jobs in cause.messages.most_common(_NAMED) if message != cause.text]
    return tables.Row((str(cause.jobs), age(now_us - cause.times_us[0]), cause.text), note, messages)


def _most_common(counts: Counter[str]) -> str:
    text = ", ".join(name for name, _ in counts.most_common(_NAMED))
    return text if len(counts) <= _NAMED else f"{text} and {len(counts) - _NAMED} more"
