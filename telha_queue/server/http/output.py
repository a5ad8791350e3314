"""A job's live output as server-sent events."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import AsyncIterator
from typing import Annotated, Any
from weakref import WeakValueDictionary

from fastapi import APIRouter, Header, Query
from starlette.concurrency import run_in_threadpool
from starlette.requests import Request
from starlette.responses import Response, StreamingResponse
from starlette.types import Receive, Scope, Send

from telha_queue.errors import JobError
from telha_queue.facade.hints import HintedPauses
from telha_queue.output import MAX_POSITION, Item, OutputDiscarded, OutputReader, Reset, json_line
from telha_queue.server.http.auth import session_of
from telha_queue.server.http.errors import job_error_response, openapi_errors
from telha_queue.server.http.methods import IS_HEAD
from telha_queue.server.http.route import ApiRoute
from telha_queue.server.http.work_items import JobId, find_job
from telha_queue.server.session import Session
from telha_queue.server.wait_limiter import WaitLimiter

router = APIRouter(route_class=ApiRoute, prefix="/v1/work-items", tags=["work items"])

UNBUFFERED = {"Cache-Control": "no-store, no-transform", "X-Accel-Buffering": "no"}
"""Headers that keep proxies from compressing events or holding them back."""
KEEPALIVE_SECS = 15
_THREADS = 4
_EVENTS_RESPONSE: dict[str, Any] = {"content": {"text/event-stream": {"schema": {"type": "string"}}}}


class OutputStreams:
    """What the streams of one listener share. Available as `app.state.streams`."""

    def __init__(self, max_connections: int) -> None:
        self.limiter = WaitLimiter(max(max_connections // 4, 1))
        self.threads = asyncio.Semaphore(_THREADS)
        self.turns: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()
        """By principal, whose streams read one at a time."""


@router.get("/{job_id}/output", response_class=Response, responses=openapi_errors(404) | {200: _EVENTS_RESPONSE})
def output(
    request: Request,
    session: Session,
    job_id: JobId,
    after: Annotated[int, Query(ge=0, le=MAX_POSITION, description="Start after this position.")] = 0,
    follow: Annotated[bool, Query(description="`false` ends the stream after the stored output.")] = True,
    last_event_id: Annotated[int | None, Header(ge=0, le=MAX_POSITION, description="Overrides `after`.")] = None,
) -> Response:
    """Stream a job's output as server-sent events, whose ids are positions.

    `item` has a value as JSON. `reset` has `{"to": N}`: discard the items whose id is above N. The last event is `end`,
    with the job's `state`, or `error`, with a `Refusal`. Requires `read:work_item`.
    """
    job = find_job(session, job_id)
    reader = OutputReader(session, job.scope, job.job_id, after if last_event_id is None else last_event_id, json_line)
    return _Stream(request, session.principal.name, reader, follow)


class _Stream(StreamingResponse):
    def __init__(self, request: Request, name: str, reader: OutputReader, follows: bool) -> None:
        super().__init__(() if IS_HEAD in request.scope else self._chunks(), 200, UNBUFFERED, "text/event-stream")
        self._request, self._name, self._reader, self._follows = request, name, reader, follows
        self._streams: OutputStreams = request.app.state.streams
        self._pauses: HintedPauses = request.app.state.auth.sessions.hinted_pauses()
        self._has_ended = False
        request.state.is_stream = True  # for the listener's shutdown

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        try:
            with self._streams.limiter.slot(self._name), self._pauses:
                await super().__call__(scope, receive, send)
        finally:  # reference cycles would keep the rows of a client that has disconnected
            del self.body_iterator
            self._reader.drop_page()

    async def _chunks(self) -> AsyncIterator[bytes]:
        turn, keepalive_at = self._streams.turns.setdefault(self._name, asyncio.Lock()), 0.0
        while not self._has_ended:
            async with turn:
                async with self._streams.threads:
                    chunk, cpu_secs = await run_in_threadpool(self._read)
                await asyncio.sleep(cpu_secs)  # so that a principal's reads take at most half a core
            if chunk or time.monotonic() >= keepalive_at:
                yield chunk or b": keep-alive\n\n"
                keepalive_at = time.monotonic() + KEEPALIVE_SECS
            if self._follows and not self._has_ended:
                if not chunk:
                    self._pauses.watch(self._reader.job_id)
                await self._pauses.sleep_async(self._reader.pause_secs)

    def _read(self) -> tuple[bytes, float]:
        """Return the next events, and the CPU time that they took."""
        reader, started = self._reader, time.thread_time()
        try:
            session_of(self._request)  # raises once the token is invalid or the server is stopping
            chunk = b"".join(map(_encode, reader.read_page()))
            if reader.has_ended or not (self._follows or chunk or reader.is_behind):
                chunk += b"event: end\ndata: %b\n\n" % json.dumps({"state": str(reader.state)}).encode()
                self._has_ended = True
        except JobError as error:
            chunk, self._has_ended = b"event: error\ndata: %b\n\n" % bytes(job_error_response(error).body), True
            if isinstance(error, OutputDiscarded):  # a client that reconnects continues after the gap
                chunk = b"id: %d\n%b" % (error.after, chunk)
        return chunk, time.thread_time() - started


def _encode(event: Item | Reset) -> bytes:
    if isinstance(event, Item):
        return b"id: %d\nevent: item\ndata: %b\n\n" % event
    return b'id: %d\nevent: reset\ndata: {"to": %d}\n\n' % event
