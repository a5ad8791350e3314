"""An HTTP API that counts words in the background. See docs/guides/fastapi.md.

Set TELHA_QUEUE_PATH to a directory, or TELHA_SERVER to a server's address or a PostgreSQL URL. Then run both:

    uvicorn fastapi_app:app
    telha worker --create fastapi_app
"""

import asyncio
import os
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Annotated
from uuid import UUID

from fastapi import Depends, FastAPI, Header, Request, Response
from fastapi.responses import JSONResponse
from pydantic import BaseModel

from telha_queue import JobRecord, JobState, Queue, Scope, connect, errors
from telha_queue.worker import JSON, Job, task

SCOPE = Scope.named("word-counts")  # with several tenants, derive the scope from the authenticated user
STATUS_CODES = {
    errors.JobNotFound: 404,
    errors.IdempotencyConflict: 409,
    errors.PayloadTooLarge: 413,
    errors.InvalidArgument: 422,
    errors.BacklogFull: 429,
}


@task("count-words", codec=JSON, keeps_result=True)
def count_words(job: Job, pages: list[str]) -> dict[str, int]:
    """Return the ten most frequent words."""
    words: Counter[str] = Counter()
    for number, page in enumerate(pages, 1):
        words.update(page.casefold().split())
        job.progress(number / len(pages), f"page {number} of {len(pages)}")
    return dict(words.most_common(10))


def open_queue() -> Queue:
    """Open the queue that `telha worker` would use."""
    if address := os.environ.get("TELHA_SERVER"):
        return connect(address, token=os.environ.get("TELHA_TOKEN"), tls=os.environ.get("TELHA_TLS_CA", False))
    return Queue.open(os.environ["TELHA_QUEUE_PATH"], shared=True)


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncIterator[dict[str, Queue]]:
    """Open the queue once in each server process, after any fork."""
    queue = await asyncio.to_thread(open_queue)
    try:
        yield {"queue": queue}
    finally:
        await asyncio.to_thread(queue.close)


async def get_queue(request: Request) -> Queue:
    """Return the queue that `lifespan` opened."""
    return request.state.queue


app = FastAPI(lifespan=lifespan)
AppQueue = Annotated[Queue, Depends(get_queue)]


class Document(BaseModel):
    """The text to count."""

    pages: list[str]


class Status(BaseModel):
    """The state of a count: pending, leased, completed or dead."""

    status_url: str
    state: str
    progress: float | None
    progress_text: str | None
    result: dict[str, int] | None
    error: str | None


def status_of(job: JobRecord, request: Request) -> Status:
    """Describe a job. This can block, because a large result is loaded on access."""
    return Status(
        status_url=str(request.url_for("get_count", job_id=job.job_id)),
        state=str(job.state),
        progress=job.progress,
        progress_text=job.progress_text,
        result=count_words.result_of(job) if job.state is JobState.COMPLETED else None,
        error=job.dead_reason,  # `last_error` has a traceback, which clients should not see
    )


# Queue calls block, so the endpoints are plain functions, which FastAPI runs in its thread pool.
@app.post("/counts", status_code=202)
def start_count(
    document: Document,
    queue: AppQueue,
    request: Request,
    response: Response,
    idempotency_key: Annotated[str | None, Header()] = None,
) -> Status:
    """Enqueue a count. Repeating a request with the same Idempotency-Key header returns the same job."""
    job = count_words.options(idempotency_key=idempotency_key).enqueue(queue, SCOPE, document.pages)
    status = status_of(job, request)
    response.headers["Location"] = status.status_url
    return status


@app.get("/counts/{job_id}")
def get_count(job_id: UUID, queue: AppQueue, request: Request) -> Status:
    """Report the progress of a count and, once it is completed, its result."""
    return status_of(queue.get(SCOPE, job_id), request)


@app.exception_handler(errors.JobError)
async def queue_error(request: Request, error: errors.JobError) -> JSONResponse:
    """Explain a rejected request. Any other error is raised again, so that the server logs it and returns 500."""
    for error_class, status_code in STATUS_CODES.items():
        if isinstance(error, error_class):
            return JSONResponse({"detail": str(error)}, status_code)
    raise error
