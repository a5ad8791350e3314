"""An HTTP API that counts words in the background. See docs/guides/fastapi.md.

Run both commands. JOBS may name another directory, a server's address or a PostgreSQL URL.

    uvicorn fastapi_app:app
    telha worker fastapi_app:jobs
"""

import os
from collections import Counter
from typing import Annotated
from uuid import UUID

from fastapi import FastAPI, Header, Request, Response
from fastapi.responses import JSONResponse
from pydantic import BaseModel

from telha_queue import App, JobState, current_job, errors
from telha_queue.app import Handle

app = FastAPI()
jobs = App(os.environ.get("JOBS", "jobs"))

STATUS_CODES = {
    errors.JobNotFound: 404,
    errors.IdempotencyConflict: 409,
    errors.PayloadTooLarge: 413,
    errors.InvalidArgument: 422,
    errors.BacklogFull: 429,
}


@jobs.task("count-words")
def count_words(pages: list[str]) -> dict[str, int]:
    """Return the ten most frequent words."""
    words: Counter[str] = Counter()
    for number, page in enumerate(pages, 1):
        words.update(page.casefold().split())
        current_job().progress(number / len(pages), f"page {number} of {len(pages)}")
    return dict(words.most_common(10))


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


async def status_of(handle: Handle[dict[str, int]], request: Request) -> Status:
    """Describe a job."""
    job = await handle.record_async()
    return Status(
        status_url=str(request.url_for("get_count", job_id=job.job_id)),
        state=str(job.state),
        progress=job.progress,
        progress_text=job.progress_text,
        result=await handle.result_async(0) if job.state is JobState.COMPLETED else None,
        error=job.dead_reason,  # `last_error` has a traceback, which clients should not see
    )


@app.post("/counts", status_code=202)
async def start_count(
    document: Document, request: Request, response: Response, idempotency_key: Annotated[str | None, Header()] = None
) -> Status:
    """Enqueue a count. Repeating a request with the same Idempotency-Key header returns the same job."""
    handle = await count_words.options(idempotency_key=idempotency_key).enqueue_async(document.pages)
    status = await status_of(handle, request)
    response.headers["Location"] = status.status_url
    return status


@app.get("/counts/{job_id}")
async def get_count(job_id: UUID, request: Request) -> Status:
    """Report the progress of a count and, once it is completed, its result."""
    return await status_of(await count_words.handle_async(job_id), request)


@app.exception_handler(errors.JobError)
async def queue_error(request: Request, error: errors.JobError) -> JSONResponse:
    """Explain a rejected request. Any other error is raised again, so that the server logs it and returns 500."""
    for error_class, status_code in STATUS_CODES.items():
        if isinstance(error, error_class):
            return JSONResponse({"detail": str(error)}, status_code)
    raise error
