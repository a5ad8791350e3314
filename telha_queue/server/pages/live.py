"""Tells an open page when to look again, by server-sent events. It says that something has changed, and never what."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable

from starlette.concurrency import run_in_threadpool

from telha_queue.errors import JobError
from telha_queue.render import parse
from telha_queue.server.pages.context import PageContext

LOOK_SECS = 1.0
_SILENT_LOOKS = 15
"""After so many a comment is sent: proxies cut what is silent, and only a write finds that a browser has gone."""


def mark_of(ctx: PageContext) -> object:
    """What is equal for as long as a page would be: the job itself, or the counts and the latest sample."""
    if job_id := ctx.word("job"):
        job = ctx.session.find(parse.job_id_of(job_id))
        return job.key, job.value
    return ctx.session.counts(ctx.scope), ctx.histories.of(ctx.scope)[-1]


async def events(ctx: Callable[[], PageContext]) -> AsyncIterator[str]:
    """An event at once, since the page was made a while ago, and one whenever the mark is another one.

    Who looks is asked anew each time: a token may have been revoked, or the server may stop.
    """
    before: object = None
    silent = 0
    while True:
        try:
            mark = await run_in_threadpool(lambda: mark_of(ctx()))
        except JobError:
            return  # the browser asks again, and is told then
        if mark != before:
            yield "data: changed\n\n"
            before, silent = mark, 0
        elif (silent := silent + 1) % _SILENT_LOOKS == 0:
            yield ": still here\n\n"
        await asyncio.sleep(LOOK_SECS)
