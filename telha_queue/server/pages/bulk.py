"""Bulk actions on a filter or on selected rows: a preview, and the form that confirms it."""

from __future__ import annotations

from functools import partial
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue.bulk import ACTIONS, count_all
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.errors import InvalidArgument, short_repr
from telha_queue.job import JobRecords, JobState
from telha_queue.render import parse
from telha_queue.render.describe import PAST_TENSES
from telha_queue.render.schedules import cancellation_warning
from telha_queue.repair import predict_outcomes
from telha_queue.search import JobFilter
from telha_queue.server.pages.context import ACTOR, BULK_ACTIONS, Page, PageContext, Redirect, local_url
from telha_queue.server.pages.forms import SELECTED
from telha_queue.server.pages.query import READY, Query, filter_of, query_of
from telha_queue.server.pages.retry_notes import encode_ancestors, retry_notes
from telha_queue.server.previews import MAX_JOBS, Batch, BatchResult, batch_of

PARAMETERS = ("count", "after", "resume", "preview", "next")
"""In addition to the filter: the most jobs to select, where to start, the preview's token and the page to return to.

`after` is the search cursor of a page of dead letters, and `resume` is the cursor of the previous batch.
"""
SELECTION_PARAMETERS = (SELECTED, "preview", "next")


class _Run(NamedTuple):
    """A request and its result."""

    action: str
    query: Query
    which: JobFilter
    batch: Batch
    result: BatchResult

    @property
    def has_more(self) -> bool:
        """Whether a preview of another batch follows. The smaller `count` of a cause's button ends the action."""
        report = self.result.report
        counted = self.batch.previewed or report.matched - sum(report.reasons.values())
        return self.result.next is not None and counted == MAX_JOBS


def preview(ctx: PageContext) -> Page:
    """Show a dry run, with a form that changes only the jobs that it matched."""
    run = _run(ctx, dry_run=True)
    action, report = run.action, run.result.report
    return Page(
        "bulk.html",
        {
            "action": action,
            "states": ACTIONS[action].states if run.which.state is None else [run.which.state],
            "query": run.query,
            "which": run.which,
            "as_of_us": run.batch.as_of_us,
            "report": report,
            "groups": sorted(report.groups.items(), key=lambda group: -group[1]),
            "has_more": run.has_more,
            "notes": retry_notes(ctx, _sample(ctx, run), report.matched) if action == "retry" else [],
            "confirm": ctx.link(f"/bulk/{action}", **run.query, preview=run.result.preview, next=ctx.param("next")),
            "back": _return_link(ctx, action),
        },
    )


def confirm(ctx: PageContext) -> Redirect:
    """Apply the action, then return to the page that offered it, or to a preview of the next batch."""
    run = _run(ctx, dry_run=False)
    action, result = run.action, run.result
    totals = _totals(action, result)
    if not run.has_more:
        return Redirect(_return_link(ctx, action, **totals))
    return Redirect(ctx.link(f"/bulk/{action}", **run.query, resume=result.next, next=ctx.param("next"), **totals))


def actions_for(ctx: PageContext, jobs: JobRecords) -> list[str]:
    """Return the actions that the user may apply to at least one of these jobs."""
    return [name for name in BULK_ACTIONS if ctx.may_write and any(map(ACTIONS[name].applies_to, jobs))]


def preview_selected(ctx: PageContext) -> Page:
    """Show the selected jobs that the action applies to, with a form that changes only those."""
    action, job_ids, result = _run_selected(ctx, dry_run=True)
    report = result.report
    matched = {SELECTED: ",".join(job.job_id.hex for job in report.first)}
    return Page(
        "selected.html",
        {
            "action": action,
            "states": ACTIONS[action].states,
            "selected": len(job_ids),
            "report": report,
            "notes": retry_notes(ctx, report.first, report.matched) if action == "retry" else [],
            "warning": cancellation_warning(action, report),
            "confirm": ctx.link(f"/bulk/{action}/selected", **matched, preview=result.preview, next=ctx.param("next")),
            "back": _return_link(ctx, action),
        },
    )


def confirm_selected(ctx: PageContext) -> Redirect:
    """Apply the action to the previewed jobs, then return to their list."""
    action, _, result = _run_selected(ctx, dry_run=False)
    return Redirect(_return_link(ctx, action, **_totals(action, result)))


def preview_dead(ctx: PageContext) -> Page:
    """Serve GET /dead/retry, a bulk retry whose `kind` is exact."""
    return preview(ctx.with_params(action="retry", exact="1"))


def _run(ctx: PageContext, *, dry_run: bool) -> _Run:
    action, query, count = _action(ctx), query_of(ctx), ctx.integer("count")
    if query.get("state") == READY:
        raise InvalidArgument(f"a bulk action cannot select only {READY} jobs; use state=pending")
    batch = batch_of(ctx.session, _preview_token(ctx, dry_run), ctx.param("resume") or None)
    if batch.after is None and ctx.param("after"):
        batch = batch._replace(after=ctx.param("after"))
    which, limit = filter_of(ctx, query, batch.as_of_us), MAX_JOBS if count is None else min(count, MAX_JOBS)
    reason = ctx.typed("reason")
    result = batch.run(ctx.session, action, which, limit=limit, dry_run=dry_run, actor=ACTOR, reason=reason)
    return _Run(action, query, which, batch, result._replace(report=count_all(result.report)))


def _run_selected(ctx: PageContext, *, dry_run: bool) -> tuple[str, list[UUID], BatchResult]:
    action, texts = _action(ctx), filter(None, ctx.param(SELECTED).split(","))
    job_ids = list(dict.fromkeys(map(parse.job_id_of, texts)))
    if len(job_ids) > MAX_BATCH_JOBS:
        raise InvalidArgument(f"{len(job_ids):,} jobs are selected; select at most {MAX_BATCH_JOBS:,}, or use a filter")
    batch, reason = batch_of(ctx.session, _preview_token(ctx, dry_run), None), ctx.typed("reason")
    run = partial(batch.run_on, ctx.session, action, job_ids, actor=ACTOR, reason=reason)
    # The outcomes are read first, because the retry changes the workflows that they describe.
    workflows = predict_outcomes(ctx.session, run(dry_run=True).report.first) if action == "retry" else {}
    result = run(dry_run=dry_run)
    return action, job_ids, result._replace(report=result.report._replace(workflows=workflows))


def _preview_token(ctx: PageContext, dry_run: bool) -> str | None:
    if not dry_run and not ctx.param("preview"):
        raise InvalidArgument("a bulk action needs a preview; open the preview, and confirm it")
    return ctx.param("preview") or None


def _sample(ctx: PageContext, run: _Run) -> JobRecords:
    """Return up to 1,000 of the previewed dead jobs. A search reproduces only a batch that is whole or in its order."""
    report = run.result.report
    if report.matched == len(report.first) or run.has_more or ctx.param("resume"):
        return [*report.first]
    which = run.which._replace(state=JobState.DEAD, as_of=run.batch.as_of_us)
    return ctx.session.search(which, limit=min(report.matched, MAX_BATCH_JOBS), after=run.batch.after).jobs


def _action(ctx: PageContext) -> str:
    if (action := ctx.param("action")) not in BULK_ACTIONS:
        raise InvalidArgument(f"the action must be one of {', '.join(BULK_ACTIONS)}, not {short_repr(action)}")
    return action


def _totals(action: str, result: BatchResult) -> dict[str, Any]:
    workflows = encode_ancestors(result.report.workflows)
    return {PAST_TENSES[action]: result.report.done, "refused": result.skipped or "", "workflows": workflows}


def _return_link(ctx: PageContext, action: str, **totals: object) -> str:
    return ctx.link_to(local_url(ctx.param("next"), "/dead" if action == "retry" else "/jobs"), **totals)
