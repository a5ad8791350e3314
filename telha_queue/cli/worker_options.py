"""The flags of `telha worker` for policy, lanes, middleware and lifespan."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

import click

from telha_queue.cli import arguments
from telha_queue.cli.exits import CommandError
from telha_queue.cli.options import Command
from telha_queue.cli.worker_imports import import_reference

if TYPE_CHECKING:
    from telha_queue.worker import Lane

_LANE_FORMAT = "NAME:SLOTS[:borrow]=KIND[,KIND...]"
_LANE = re.compile(
    r"\s*(?P<name>[^:=\s][^:=]*):\s*(?P<slots>[0-9]{1,9})\s*(?P<borrow>:\s*(?i:borrow)\s*)?=(?P<kinds>.+)"
)


def _lane(text: str) -> Lane:
    from telha_queue.worker import Lane

    match = _LANE.fullmatch(text)
    kinds = [kind.strip() for kind in match["kinds"].split(",")] if match else []
    if match is None or not all(kinds):
        raise CommandError(f"--lane must be {_LANE_FORMAT}, such as mail:4=mail,sms, got {text!r}")
    return Lane(match["name"].strip(), kinds, int(match["slots"]), borrow=bool(match["borrow"]))


def _choice(*values: str) -> click.Choice[str]:
    return click.Choice(values, case_sensitive=False)


def _repeatable(*names: str, metavar: str, help: str, **attributes: Any) -> Any:
    return click.option(*names, metavar=metavar, multiple=True, help=f"{help}; repeatable.", **attributes)


_OPTIONS = (
    click.option(
        "--preset",
        type=_choice("fail-fast"),
        help="Do not retry unknown errors or timeouts, add 60 s of lease grace and accept late completions. "
        "Other flags override it.",
    ),
    click.option("--timeout-secs", type=arguments.secs, metavar="SECS", help="Time limit for tasks that have none."),
    click.option(
        "--retry-timeouts/--no-retry-timeouts",
        "retries_timeout",
        default=None,
        help="Whether a job may be retried after a timeout. By default, its task decides.",
    ),
    _repeatable("--permanent", metavar="REF", help="Exception class that is not retried"),
    _repeatable("--transient", metavar="REF", help="Exception class that is retried"),
    _repeatable("--transient-text", metavar="TEXT", help="Retry errors whose message contains TEXT"),
    click.option("--unknown-errors", type=_choice("retry", "dead"), help="Effect of other errors (default retry)."),
    click.option(
        "--apply-max-attempts",
        "applies_max_attempts",
        is_flag=True,
        help="Apply a task's max_attempts to jobs that were enqueued without a limit.",
    ),
    click.option(
        "--lease-grace-secs",
        type=arguments.secs,
        metavar="SECS",
        help="Minimum time before an expired lease of this worker can be reclaimed.",
    ),
    click.option(
        "--late",
        type=_choice("refuse", "accept_if_unclaimed"),
        help="Whether a job may be completed after its lease was reclaimed (default refuse).",
    ),
    _repeatable(
        "--lane", "lanes", metavar=_LANE_FORMAT, type=_lane, help="Reserve slots for kinds with these prefixes"
    ),
    _repeatable("--middleware", metavar="REF", help="Middleware, or a list of them, outermost first"),
    _repeatable("--lifespan", metavar="REF", help="Function that opens the resource of that name, or a dict of them"),
)


def policy_options(command: Command) -> Command:
    """Add the flags that `worker_arguments` converts."""
    for option in reversed(_OPTIONS):
        command = option(command)
    return command


def worker_arguments(options: Mapping[str, Any], module_name: str) -> dict[str, Any]:
    """Convert flags to `Worker` arguments, importing what they name. Omitted flags are left to the preset."""
    from telha_queue.worker.policy import resolve_policy

    settings = dict(options)

    def load(flag: str) -> list[tuple[str, Any]]:
        try:
            return [import_reference(reference, module_name) for reference in settings.pop(flag)]
        except CommandError as error:
            raise CommandError(f"--{flag}: {error}", error.exit_code) from error

    texts = tuple(text.strip() for text in settings.pop("transient_text"))
    if not all(texts):
        raise CommandError("--transient-text must not be empty, since it would match every error")
    settings["rules"] = resolve_policy(settings["preset"]).rules.extended(
        permanent=tuple(value for _, value in load("permanent")),
        transient=tuple(value for _, value in load("transient")),
        transient_texts=texts,
        unknown=settings.pop("unknown_errors"),
    )
    settings["middleware"] = [
        each for _, value in load("middleware") for each in (value if isinstance(value, (list, tuple)) else [value])
    ]
    lifespan: dict[str, Any] = {}
    for reference_name, value in load("lifespan"):
        for name, factory in value.items() if isinstance(value, Mapping) else [(reference_name, value)]:
            if lifespan.setdefault(name, factory) is not factory:
                raise CommandError(f"--lifespan: two resources are named {name}; pass a dict that names them apart")
    settings["lifespan"] = lifespan
    return {name: value for name, value in settings.items() if value is not None}
