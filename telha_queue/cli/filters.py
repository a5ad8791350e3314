"""The filter options that `telha jobs list`, `export` and the bulk commands share."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import click

from telha_queue.cli import arguments
from telha_queue.cli.hints import next_page_hint
from telha_queue.cli.options import Command
from telha_queue.render import parse
from telha_queue.render.text import iso_time
from telha_queue.search import SEARCH_FIELDS, JobFilter

Options = Mapping[str, Any]
"""The values of a command's options, by parameter name."""

SEARCH_PARAMS = tuple(name for name in SEARCH_FIELDS if name != "error")
"""The options that select the newest-first order."""
FILTER_PARAMS = ("scope", "state", "kinds", "group", "error", "retrying", *SEARCH_PARAMS)


def combine(*options: Callable[[Any], Any]) -> Callable[[Command], Command]:
    """Return a decorator that adds the options, in this order."""

    def decorate(command: Command) -> Command:
        for option in reversed(options):
            command = option(command)
        return command

    return decorate


filter_options = combine(
    click.option(
        "--scope",
        metavar="SCOPE",
        type=arguments.scope,
        help="Only this scope: system, a tenant UUID, UUID/UUID or a name.",
    ),
    click.option(
        "--state",
        metavar="STATE",
        type=click.Choice(list(parse.STATES), case_sensitive=False),
        help="pending, leased, completed or dead (aliases: runnable, running, done, failed).",
    ),
    click.option(
        "--kind",
        "kinds",
        multiple=True,
        metavar="KIND",
        help="Only this kind or, if KIND ends in a colon or a dot, the kinds that start with it; repeatable.",
    ),
    click.option("--retrying", is_flag=True, help="Only pending and leased jobs whose last attempt failed."),
    click.option("--signal", metavar="NAME", help="Only workflows that wait for this signal."),
    click.option("--parent", metavar="ID", help="Only the children of this workflow, in order, even if archived."),
    click.option("--step", metavar="STEP", help="With --parent, only those of the gather with this number or name."),
    click.option("--group", metavar="GROUP", help="Only jobs in this group."),
    click.option(
        "--text",
        metavar="TEXT",
        help="Only jobs with TEXT, in any case, in their arguments, kind, ID, scope, group, worker or error line.",
    ),
    click.option(
        "--error",
        metavar="TEXT",
        help="Only jobs whose last error or dead reason, as stored or displayed, contains TEXT (case-sensitive).",
    ),
    click.option("--cause", metavar="TEXT", help="Only jobs with this whole failure cause, as the dashboard shows it."),
    click.option(
        "--since",
        metavar="TIME",
        type=arguments.time_bound,
        help="Only jobs that ended, or if unfinished were enqueued, at or after TIME: "
        "a duration before now, such as 1h, or ISO 8601 (UTC by default).",
    ),
    click.option("--until", metavar="TIME", type=arguments.time_bound, help="Likewise, before TIME."),
    click.option(
        "--id",
        "id_prefix",
        metavar="PREFIX",
        help="Only jobs whose ID starts with these 8 or more digits, including archived jobs.",
    ),
    click.option("--worker", metavar="TEXT", help="Only jobs ever leased by a worker whose ID contains TEXT."),
    click.option("--header", metavar="NAME[=VALUE]", help="Only jobs with this header, or with this value in it."),
    click.option(
        "--idempotency-key", metavar="KEY", help="Only the job with this key in each scope, even if archived."
    ),
)
ready_option = click.option("--ready", is_flag=True, help="Only jobs that could be leased now.")
archived_option = click.option("--archived", is_flag=True, help="Select archived jobs instead of live jobs.")


def job_filter(options: Options, now_us: int) -> JobFilter:
    """Build the filter that the options describe. Relative times count back from `now_us`."""
    fields = {name: options[name] for name in FILTER_PARAMS} | {"kinds": options["kinds"] or None}
    archived, older_secs = options.get("archived", False), options.get("older_secs")
    return parse.job_filter(now_us, **fields, archived=archived, older_than_secs=older_secs)


def flag_of(name: str) -> str:
    """Return the spelling of the current command's option with this parameter name."""
    return next(param.opts[0] for param in click.get_current_context().command.params if param.name == name)


def print_next_page(which: JobFilter, after: object) -> None:
    """Print the command that continues the current one. Its times are absolute, so that the range does not move."""
    times = {name: iso_time(at) for name, at in (("since", which.since), ("until", which.until)) if at is not None}
    click.echo(f"more: {next_page_hint(after, **times)}", err=True)
