"""`telha top`: how a queue stands, or how workers are by what they answer at their health addresses."""

from __future__ import annotations

import json
from collections import Counter
from typing import TYPE_CHECKING, Any, NamedTuple

import click

from telha_queue.cli import queue_top
from telha_queue.cli.app import queue_options, served_queue
from telha_queue.cli.exits import NO_QUEUE, complain
from telha_queue.cli.screen import row, table, watch
from telha_queue.worker.status_client import WorkerSilent, status_at

if TYPE_CHECKING:
    from rich.console import RenderableType

_MAX_ROWS = 20


@click.command()
@click.option("--every-secs", default=1.0, show_default=True, help="How often it asks.")
@click.option("--once", is_flag=True, help="Show it once, and end.")
@queue_options
@click.argument("addresses", metavar="[ADDRESS...]", nargs=-1)
@click.pass_context
def top(
    ctx: click.Context, path: str | None, as_json: bool, every_secs: float, once: bool, addresses: tuple[str, ...]
) -> None:
    """Watch a queue that a server has open, or workers: their lanes, kinds, scopes, and the jobs at work.

    ADDRESS is where a worker answers: what `telha worker --health` or Worker(health=...) was given, HOST:PORT or
    unix:PATH. Without one it is about the queue. Ctrl-C ends it.
    """
    if not addresses:
        with served_queue(path) as queue:
            if as_json:
                click.echo(json.dumps(queue_top.as_json(queue_top.standing_of(queue))))
            else:
                watch(lambda: queue_top.standing_of(queue), queue_top.view, every_secs, once)
        return
    if as_json:
        answers = _ask(addresses)
        for worker in answers.workers:
            click.echo(json.dumps(worker))
    else:
        answers = watch(lambda: _ask(addresses), lambda now, before: view(now, before, every_secs), every_secs, once)
    for why in answers.silent.values():
        complain(why)
    if answers.silent:
        ctx.exit(NO_QUEUE)


class Answers(NamedTuple):
    """What the workers at some addresses say at one time."""

    workers: list[dict[str, Any]]
    """Those that answer, as `telha_queue.worker.status` has it."""
    silent: dict[str, str]
    """Addresses where none does, and why."""


def _ask(addresses: tuple[str, ...]) -> Answers:
    answers = Answers([], {})
    for address in addresses:
        try:
            answers.workers.append(status_at(address))
        except WorkerSilent as silent:
            answers.silent[address] = str(silent)
    return answers


def view(answers: Answers, answers_before: Answers, secs: float) -> RenderableType:
    """The screen: rates are those since the answers before."""
    from rich.console import Group

    now = answers.workers
    workers, lanes = table("worker", "", "store", "threads that hang"), table("lane", "at work", "permits", "ahead")
    kinds = table("kind", "a second", "completed", "failed", "dead", "lost", "mean run", "mean wait")
    paused = table("paused scope", "kind", "by")
    scopes, running = table("scope", "at work"), table("for", "kind", "attempt", "scope", "lane", "job")
    for worker in now:
        state = "ready" if worker["ready"] else "not ready"
        row(workers, worker["worker"], state, worker["store_error"] or "well", worker["threads_abandoned"])
        for name, load in worker["lanes"].items():
            row(lanes, name, load["used"], load["permits"], load["waiting"])
    for address in answers.silent:
        row(workers, address, "does not answer", "", "")
    completed = _completed_since(answers_before.workers, now)
    for kind, figures in _sums(now).items():
        rate = completed[kind] / secs
        counts = [f"{figures[ending]:,}" for ending in ("completed", "failed", "dead", "lost")]
        row(kinds, kind, f"{rate:,.0f}", *counts, _mean(now, kind, "run"), _mean(now, kind, "wait"))
    for scope, count in sum((Counter(worker["scopes"]) for worker in now), Counter()).most_common(_MAX_ROWS):
        row(scopes, scope, count)
    for job in sorted((job for worker in now for job in worker["running"]), key=lambda job: -job["secs"])[:_MAX_ROWS]:
        row(running, f"{job['secs']:.1f} s", *(job[name] for name in ("kind", "attempt", "scope", "lane", "job")))
    # Of the queue, not of a worker: those that work on one queue in one process tell the same.
    for pause in {tuple(pause.items()): pause for worker in now for pause in worker.get("paused", ())}.values():
        row(paused, pause["scope"] or "all", pause["kind"] or "all", pause["actor"])
    return Group(workers, lanes, kinds, scopes, running, *([paused] if paused.rows else []))


def _sums(workers: list[dict[str, Any]]) -> dict[str, Counter[str]]:
    """By kind, how many jobs ended how, over all workers."""
    kinds: dict[str, Counter[str]] = {}
    for worker in workers:
        for kind, figures in worker["kinds"].items():
            kinds.setdefault(kind, Counter()).update({ending: n for ending, n in figures.items() if type(n) is int})
    return kinds


def _completed_since(before: list[dict[str, Any]], now: list[dict[str, Any]]) -> Counter[str]:
    """By kind, how many jobs were completed by workers that have answered both times."""
    earlier = {worker["worker"]: worker["kinds"] for worker in before}
    completed: Counter[str] = Counter()
    for worker in now:
        kinds = earlier.get(worker["worker"], worker["kinds"])
        for kind, figures in worker["kinds"].items():
            completed[kind] += figures["completed"] - kinds.get(kind, figures)["completed"]
    return completed


def _mean(workers: list[dict[str, Any]], kind: str, span: str) -> str:
    spans = [worker["kinds"][kind][span] for worker in workers if kind in worker["kinds"]]
    count = sum(one["count"] for one in spans)
    return f"{sum(one['count'] * one['mean_secs'] for one in spans) / count:.3f} s" if count else "-"
