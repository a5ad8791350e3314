"""The job list, and the search box that leads to it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

from telha_queue.bulk import ACTIONS
from telha_queue.causes import cause_of
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.errors import InvalidArgument, JobNotFound
from telha_queue.facade import framework_tasks
from telha_queue.gathers import GatherReader
from telha_queue.job import Exact, JobRecord, JobState, is_prefix, listed_at
from telha_queue.render import lookup, parse, waiting
from telha_queue.render.control_jobs import is_completed_control, is_default_list
from telha_queue.render.paging import IsOmitted, JobPage, queue_page, search_without
from telha_queue.render.text import iso_time, printable
from telha_queue.search import MAX_SCANNED_JOBS, JobFilter, Selection
from telha_queue.server.pages.bulk import actions_for
from telha_queue.server.pages.context import BULK_ACTIONS, Page, PageContext, Redirect
from telha_queue.server.pages.filter_form import reporting_invalid_fields
from telha_queue.server.pages.query import ARCHIVED, READY, RETRYING, filter_of, query_of

PAGE_JOBS = 50
_QUEUE_ORDER_FIELDS = ("state", "kind", "exact", "group")
"""The parameters that `Queue.list` supports in its default order."""
_SEARCHES = ("id", "key", "kind", "scope", "error", "cause", "worker", "header", "text")
"""The parameters that the search box tries."""
_SCANS = ("error", "worker", "header", "text")
"""Those of them that neither an index nor a count can answer."""
_COMPARED_JOBS = 200
"""The search box reads this many matches of each field, to tell whether the text of the rows finds any others."""
_SAMPLED_DEAD_JOBS = 1000
_MAX_TASK_SCAN_JOBS = 50 * MAX_SCANNED_JOBS


class Result(NamedTuple):
    """The jobs that match the text of the search box in one field."""

    name: str
    link: str
    found: JobPage
    has_jobs: bool
    state: str = ""
    """Set if the search has continued among the older jobs of one state."""


@reporting_invalid_fields
def job_list(ctx: PageContext) -> Page:
    """Show one page of the jobs that match the filter: newest first, or else in queue order."""
    query, last, now_us = query_of(ctx), job_after(ctx), ctx.session.now_us()
    which, is_ready = filter_of(ctx, query, now_us), query.get("state") == READY
    if ctx.param("order") not in ("", "queue"):
        raise InvalidArgument("order must be queue, or be omitted to list the newest jobs first")
    is_queue_order = is_ready or last is not None or ctx.param("order") == "queue"
    queue_query = {name: value for name, value in query.items() if name in _QUEUE_ORDER_FIELDS}
    unsupported = [name for name in query if name not in queue_query]
    if which.retrying:
        unsupported.append(queue_query.pop("state"))
    omits_control = is_default_list(which) and ctx.counts.control[JobState.COMPLETED] > 0
    is_omitted: IsOmitted | None = is_completed_control if omits_control else None
    if is_ready and unsupported and which.step is None:
        is_omitted, unsupported = _mismatch_test(ctx, which, now_us), []
    if not is_queue_order:
        found = JobPage(*search_without(ctx.session, which, is_omitted, PAGE_JOBS, ctx.param("after") or None))
    elif unsupported or (ctx.param("after") and last is None):
        name = unsupported[0] if unsupported else "this value of after"
        raise InvalidArgument(f"{name} applies only to lists that are newest first, not to ready jobs or order=queue")
    else:
        found = queue_page(_in_queue_order(ctx, which, last, is_ready), is_omitted, PAGE_JOBS)
    return Page(
        "jobs.html",
        {
            "query": query,
            "queue_query": queue_query,
            "is_queue_order": is_queue_order,
            "found": found,
            "omits_control": omits_control,
            "is_full": len(found.jobs) == PAGE_JOBS,
            "waits": waiting.notes(ctx.session, found.jobs),
            "states": ["", "pending", READY, RETRYING, "leased", "completed", "dead", ARCHIVED],
            "actions": _actions(which, now_us) if ctx.may_write and found.jobs and not is_ready else [],
            "row_actions": actions_for(ctx, found.jobs),
        },
    )


def find(ctx: PageContext) -> Page | Redirect:
    """Look for the text of the search box in every field. If only one matches, go straight to its jobs."""
    text = ctx.typed("q")
    if not text:
        return Redirect(ctx.link("/jobs"))
    with suppress(InvalidArgument, JobNotFound):  # an idempotency key, a scope or a header may be a UUID too
        return Redirect(ctx.job_link(ctx.session.find(parse.job_id_of(text))))
    results: list[Result] = []
    with suppress(InvalidArgument):
        results.append(_task_result(ctx, text))
    for name in _SEARCHES:
        if name == "cause" and any(result.name == "error" and result.has_jobs for result in results):
            continue  # a cause without variable parts is a substring of its errors
        with suppress(InvalidArgument):  # the text is not a valid value of this field
            results.append(_result(ctx, name, text))
    matches = _older_matches(ctx, text, results) + _distinct_matches(results)
    if len(matches) != 1:
        return Page("find.html", {"text": text, "matches": matches, "results": results}, 200 if matches else 404)
    (match,) = matches
    is_one_job = match.name in ("id", "key", "task") and len(match.found.jobs) == 1
    return Redirect(ctx.job_link(match.found.jobs[0]) if is_one_job else match.link)


def job_after(ctx: PageContext) -> JobRecord | None:
    """Return the job that the parameter `after` names, or None if it is absent or a search cursor."""
    try:
        job_id = parse.job_id_of(ctx.param("after"))
    except InvalidArgument:
        return None
    return ctx.session.find(job_id)


def _in_queue_order(ctx: PageContext, which: JobFilter, last: JobRecord | None, is_ready: bool) -> Iterator[JobRecord]:
    """Yield the matches after `last`. The first read is enough for a page that omits none of them."""
    limit = PAGE_JOBS + 1
    while True:
        jobs = ctx.session.list(
            which.scope,
            state=which.state,
            kinds=which.kinds,
            limit=limit,
            after=last,
            archived=which.archived,
            group=which.group,
            ready=is_ready,
        )
        yield from jobs
        if len(jobs) < limit:
            return
        last, limit = jobs[-1], MAX_BATCH_JOBS


def _mismatch_test(ctx: PageContext, which: JobFilter, now_us: int) -> IsOmitted:
    """Return a test for the ready jobs that the filter excludes. Only a listing knows which jobs are ready."""
    selection, reader = Selection(which, now_us), GatherReader.of_queue(ctx.session)
    return lambda job: not (selection.may_yield(job) and selection.matches(job, reader))


def _actions(which: JobFilter, now_us: int) -> list[str]:
    """Return the bulk actions that can apply to jobs of the selected state."""
    return [
        name
        for name in BULK_ACTIONS
        if Selection(which, now_us, ACTIONS[name].states).states
        and (ACTIONS[name].is_for_archived or not which.archived)
    ]


def _distinct_matches(results: list[Result]) -> list[Result]:
    """Return the results that have jobs. Of the rows' text and a field, omit the one that adds no job to the other."""
    matches = {result.name: result for result in results if result.has_jobs}
    if (rows := matches.pop("text", None)) is None:
        return [*matches.values()]
    in_rows, *in_fields = ({job.job_id for job in result.found.jobs} for result in (rows, *matches.values()))
    if len(in_rows) < _COMPARED_JOBS and any(in_rows <= ids for ids in in_fields):
        return [*matches.values()]
    return [rows, *(field for field, ids in zip(matches.values(), in_fields, strict=True) if not ids or ids - in_rows)]


def _older_matches(ctx: PageContext, text: str, results: list[Result]) -> list[Result]:
    """Continue the searches that stopped at their bound, so that completed jobs hide no dead or unfinished one."""
    stopped = [
        each for each in results if each.name in _SCANS and each.found.after and len(each.found.jobs) < _COMPARED_JOBS
    ]
    matches = []
    for state in ("dead", "leased", "pending"):
        older = []
        for result in stopped:
            query, after = {"state": state, result.name: text}, result.found.after
            which = filter_of(ctx, query, ctx.session.now_us())
            found = JobPage(*ctx.session.search(which, limit=_COMPARED_JOBS, after=after))
            older.append(Result(result.name, ctx.link("/jobs", **query, after=after), found, bool(found.jobs), state))
        matches += _distinct_matches(older)
    return matches


def _result(ctx: PageContext, name: str, text: str) -> Result:
    """Search one field. Kinds and scopes have exact counts, which tell whether a search can find anything."""
    query = {"state": "dead", "cause": _stored_cause(ctx, text)} if name == "cause" else {name: text}
    session, link = ctx.session, ctx.link("/jobs", **query)
    if name == "scope":
        which = JobFilter(scope := parse.scope_of(text))
        is_counted = session.principal.can_access(scope) and any(session.counts(scope).values())
    else:
        which = filter_of(ctx, query, session.now_us())
        kind = text if is_prefix(text) else Exact(text)
        is_counted = name == "kind" and any(session.counts(ctx.scope, kind).values())
    if name in ("scope", "kind") and not is_counted:
        return Result(name, link, JobPage([], None), has_jobs=False)
    found = JobPage(*session.search(which, limit=_COMPARED_JOBS))
    return Result(name, link, found, is_counted or bool(found.jobs))


def _task_result(ctx: PageContext, text: str) -> Result:
    """Search for a framework's task. Only a UUID is likely enough to be its id to look beyond the newest jobs."""
    max_scanned = 0
    with suppress(InvalidArgument):
        parse.job_id_of(text)
        max_scanned = _MAX_TASK_SCAN_JOBS
    found, is_archived = lookup.find_task(ctx.session, ctx.scope, text, max_scanned)
    query = {"header": f"{framework_tasks.ID_HEADER}={text}"}
    if is_archived:
        query["state"] = ARCHIVED
    if found.jobs and found.scanned > MAX_SCANNED_JOBS:  # the list would stop before it reached them
        query["until"] = iso_time(listed_at(found.jobs[0]) + 1)
    return Result("task", ctx.link("/jobs", **query), JobPage(*found), bool(found.jobs))


def _stored_cause(ctx: PageContext, text: str) -> str:
    """Return the recent cause that is displayed as `text`, or else `text`. Pages escape and collapse whitespace."""
    dead = ctx.session.list(ctx.scope, state=JobState.DEAD, newest=True, limit=_SAMPLED_DEAD_JOBS)
    return next((cause for cause in map(cause_of, dead) if printable(cause).split() == text.split()), text)
