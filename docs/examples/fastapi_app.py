"""An HTTP API that counts words and streams a model's answers in the background. See docs/guides/fastapi.md.

Run both commands. JOBS may name another directory, a server's address or a PostgreSQL URL.

    uvicorn fastapi_app:app
    telha worker fastapi_app:jobs
"""

import asyncio
import json
import os
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import suppress
from typing import Annotated
from uuid import UUID

from fastapi import Body, FastAPI, Header, Request, Response
from fastapi.responses import HTMLResponse, JSONResponse, StreamingResponse
from pydantic import BaseModel

from telha_queue import App, Item, JobState, current_job, errors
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


async def mock_model(question: str, attempt: int) -> AsyncIterator[str]:
    """Yield an answer word by word. As with a real model, each attempt's text differs."""
    for word in f"Answer {attempt} to {question} {'It depends on whom you ask. ' * 8}".split():
        await asyncio.sleep(0.1)  # in place of the model's work
        yield f"{word} "


@jobs.task("answer", output=str, on_cancel="interrupt")
async def answer(question: str) -> None:
    """Emit the model's answer as it arrives."""
    job = current_job()
    async for token in mock_model(question, job.attempt):
        job.emit(token)


@app.post("/answers", status_code=202)
async def ask(question: Annotated[str, Body(embed=True)], request: Request) -> dict[str, str]:
    """Enqueue a question."""
    handle = await answer.enqueue_async(question)
    return {"events_url": str(request.url_for("stream_answer", job_id=handle.job_id))}


@app.get("/answers/{job_id}")
async def stream_answer(job_id: UUID, last_event_id: Annotated[int, Header(ge=0, lt=2**63)] = 0) -> StreamingResponse:
    """Send an answer as server-sent events. A browser that reconnects sends the last id that it has received."""
    handle = await answer.handle_async(job_id)

    async def events() -> AsyncIterator[str]:
        async for event in handle.output_async(last_event_id):
            name, data = ("item", event.value) if isinstance(event, Item) else ("reset", {"to": event.to})
            yield f"id: {event.position}\nevent: {name}\ndata: {json.dumps(data)}\n\n"
        job = await handle.record_async()
        state = "stopped" if job.dead_reason == "cancelled" else str(job.state)
        yield f"event: end\ndata: {json.dumps({'state': state})}\n\n"

    unbuffered = {"Cache-Control": "no-store, no-transform", "X-Accel-Buffering": "no"}
    return StreamingResponse(events(), headers=unbuffered, media_type="text/event-stream")


@app.delete("/answers/{job_id}", status_code=204)
async def stop_answer(job_id: UUID) -> None:
    """Cancel an answer, which interrupts the model and ends the stream."""
    handle = await answer.handle_async(job_id)
    with suppress(errors.InvalidTransition):  # it has already finished
        await handle.cancel_async("stopped by the user")


@app.get("/", response_class=HTMLResponse)
async def page() -> str:
    """Serve a form that shows the answer as it arrives."""
    return """<!doctype html>
<html lang="en">
<title>Ask</title>
<form>
  <label>Question <input name="question" required></label>
  <button>Ask</button> <button name="stop" type="button" disabled>Stop</button>
</form>
<p id="answer"></p>
<p id="state" role="status"></p>
<script type="module">
const [form, answer, state] = document.querySelectorAll("form, p");
let source;

form.onsubmit = async (event) => {
  event.preventDefault();
  const body = JSON.stringify({ question: form.question.value });
  const response = await fetch("answers", { method: "POST", headers: { "Content-Type": "application/json" }, body });
  if (response.ok) follow((await response.json()).events_url);
  else state.textContent = `error ${response.status}`;
};

form.stop.onclick = async () => {
  const response = await fetch(source.url, { method: "DELETE" });
  if (!response.ok) state.textContent = `error ${response.status}`;
};

function follow(url) {
  let items = [];
  const show = () => (answer.textContent = items.map((item) => item.text).join(""));
  show();
  source?.close();
  source = new EventSource(url);
  form.stop.disabled = false;
  source.onopen = () => (state.textContent = "answering");
  source.onerror = () => (state.textContent = "disconnected");
  source.addEventListener("item", ({ lastEventId, data }) => {
    items.push({ position: Number(lastEventId), text: JSON.parse(data) });
    show();
  });
  source.addEventListener("reset", ({ data }) => {
    items = items.filter((item) => item.position <= JSON.parse(data).to);
    show();
  });
  source.addEventListener("end", ({ data }) => {
    source.close(); // or the browser would reconnect
    form.stop.disabled = true;
    state.textContent = JSON.parse(data).state;
  });
}
</script>
"""


@app.exception_handler(errors.JobError)
async def queue_error(request: Request, error: errors.JobError) -> JSONResponse:
    """Explain a rejected request. Any other error is raised again, so that the server logs it and returns 500."""
    for error_class, status_code in STATUS_CODES.items():
        if isinstance(error, error_class):
            return JSONResponse({"detail": str(error)}, status_code)
    raise error
