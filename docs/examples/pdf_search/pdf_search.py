"""Semantic search over each tenant's PDFs. See docs/guides/fastapi.md for the commands.

TELHA_SERVER      a PostgreSQL URL
TELHA_QUEUE_PATH  the queue's directory, if there is no URL
PDF_DATA          the folder for uploads and the index, which the web server and the parsing workers share
PDF_MODEL         a model on the Hugging Face Hub, or a folder with tokenizer.json and onnx/model.onnx

To deploy it, follow docs/guides/deployment.md with this folder as APP. With systemd, run these commands in place of its
`systemctl enable`, and give `uvicorn pdf_search:app` a unit with the same user and environment:

    echo 'WORKER_OPTIONS="--processes 2 --concurrency 16 --except embed"' > /etc/telha/worker-pdf_search.env
    echo 'WORKER_OPTIONS="--only embed"' > /etc/telha/worker-pdf_embed.env
    systemctl enable --now telha.target telha-server telha-worker@pdf_search telha-worker@pdf_embed telha-backup.timer

On Kubernetes, apply two copies of worker.yaml with different names and selectors. In each, replace the argument `tasks`
with the two arguments of one of these lines. Mount one volume as PDF_DATA in the first and in the web server. The index
is in SQLite, so those pods must share a node.

    --except=embed pdf_search
    --only=embed pdf_search

Either way, store the settings once. Tenants then take turns, and completed jobs are purged long before dead ones:

    telha config set fairness=fair purge_completed_after_secs=1h purge_after_secs=30d

There is no authentication. In production, take the tenant from the caller's credentials instead of the URL.
"""

import hashlib
import os
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from datetime import timedelta
from functools import cache
from pathlib import Path
from threading import Lock
from typing import Annotated, Any, NamedTuple
from uuid import UUID, uuid4

import numpy as np
from fastapi import FastAPI, HTTPException, Query, Request, UploadFile
from fastapi.responses import JSONResponse
from pypdf import PdfReader
from pypdf.errors import PyPdfError

from telha_queue import App, Flow, JobState, current_job, errors
from telha_queue.causes import cause_of
from telha_queue.worker import ErrorRules, Permanent

DATA = Path(os.environ.get("PDF_DATA", "~/.local/share/pdf-search")).expanduser().resolve()  # the code may be read-only
MODEL = os.environ.get("PDF_MODEL", "Xenova/all-MiniLM-L6-v2")
MAX_UPLOAD_BYTES = 50 * 2**20
PAGES_PER_PART = 10  # keeps each result well below the queue's max_payload_bytes
PARTS_PER_STEP = 10  # parts that run in parallel; progress is reported between steps
CHUNK_WORDS = 120
SEARCH_TIMEOUT = timedelta(seconds=30)


class Chunk(NamedTuple):
    """A passage of a document."""

    page: int
    start: int
    text: str


class Index:
    """Chunks and their vectors, in SQLite. Thread-safe. On several machines, use a vector database instead."""

    def __init__(self, connection: sqlite3.Connection) -> None:
        self._connection = connection
        self._lock = Lock()
        connection.executescript("""
            CREATE TABLE IF NOT EXISTS chunks (upload, page, start, text, vector, PRIMARY KEY (upload, page, start));
            CREATE TABLE IF NOT EXISTS documents (tenant, digest, name, upload UNIQUE, PRIMARY KEY (tenant, digest));
        """)

    def add(self, upload: str, chunks: list[Chunk], vectors: list[list[float]]) -> None:
        """Store chunks, which searches do not find yet. Like every write, it is idempotent: a step can run twice."""
        pairs = zip(chunks, np.array(vectors, np.float32), strict=True)
        rows = [(upload, *chunk, vector.tobytes()) for chunk, vector in pairs]
        with self._lock, self._connection:
            self._connection.executemany("REPLACE INTO chunks VALUES (?, ?, ?, ?, ?)", rows)

    def publish(self, upload: str, tenant: str, digest: str, name: str) -> None:
        """Make an upload searchable, unless the tenant already has that file."""
        with self._lock, self._connection:
            row = tenant, digest, name, upload
            self._connection.execute("INSERT OR IGNORE INTO documents VALUES (?, ?, ?, ?)", row)

    def discard(self, upload: str) -> None:
        """Delete the chunks of an upload that was not published."""
        with self._lock, self._connection:
            self._connection.execute(
                "DELETE FROM chunks WHERE upload = ? AND upload NOT IN (SELECT upload FROM documents)", [upload]
            )

    def nearest(self, tenant: str, query: list[float]) -> list[dict[str, Any]]:
        """Return the tenant's five most similar chunks."""
        with self._lock:
            rows = self._connection.execute(
                "SELECT name, page, text, vector FROM documents JOIN chunks USING (upload) WHERE tenant = ?", [tenant]
            )
            hits = [
                {"name": name, "page": page, "text": text, "score": float(np.frombuffer(vector, np.float32) @ query)}
                for name, page, text, vector in rows
            ]
        return sorted(hits, key=lambda hit: -hit["score"])[:5]


@contextmanager
def open_index() -> Iterator[Index]:
    """Open the index, creating it if necessary."""
    DATA.mkdir(parents=True, exist_ok=True)
    with closing(sqlite3.connect(DATA / "index.db", timeout=30, check_same_thread=False)) as connection:
        yield Index(connection)


@cache
def load_model() -> Callable[[list[str]], list[list[float]]]:
    """Load the model on first use. As a lifespan resource, it would be loaded by every worker and task process."""
    from huggingface_hub import hf_hub_download
    from onnxruntime import InferenceSession
    from tokenizers import Padding, Tokenizer, Truncation

    def locate(name: str) -> str:
        return str(Path(MODEL, name)) if Path(MODEL).is_dir() else hf_hub_download(MODEL, name)

    tokenizer = Tokenizer.from_file(locate("tokenizer.json")).compile()
    session = InferenceSession(locate("onnx/model.onnx"))

    def encode(texts: list[str]) -> list[list[float]]:
        encodings = tokenizer.encode_batch(texts, padding=Padding(), truncation=Truncation(max_length=256))
        ids = np.array([each.ids for each in encodings], np.int64)
        mask = np.array([each.attention_mask for each in encodings], np.int64)
        tokens = session.run(None, {"input_ids": ids, "attention_mask": mask, "token_type_ids": np.zeros_like(ids)})[0]
        sums = (tokens * mask[..., None]).sum(axis=1)
        return (sums / np.linalg.norm(sums, axis=1, keepdims=True)).tolist()

    return encode


# It has no `config`, which a server that opens the directory first would have to match. Settings are stored instead.
jobs = App(
    os.environ.get("TELHA_SERVER") or os.environ.get("TELHA_QUEUE_PATH", "pdf-jobs"),
    scope=None,  # every job must name its tenant
    lifespan={"index": open_index},
    rules=ErrorRules(permanent=(PyPdfError,)),
)


@jobs.task(process=True, timeout_secs=timedelta(minutes=1))
def count_pages(digest: str) -> int:
    """Count pages in a task process, which can be killed if a PDF makes the parser hang."""
    return len(PdfReader(DATA / digest).pages)


@jobs.task(process=True, timeout_secs=timedelta(minutes=5))
def parse(digest: str, first: int) -> list[Chunk]:
    """Split the text of some pages into chunks."""
    chunks = []
    for number, page in enumerate(PdfReader(DATA / digest).pages[first : first + PAGES_PER_PART], first + 1):
        words = page.extract_text().split()
        for start in range(0, len(words), CHUNK_WORDS):
            chunks.append(Chunk(number, start, " ".join(words[start : start + CHUNK_WORDS])))
    return chunks


@jobs.task(batch=32, concurrency=1)
def embed(text: list[str]) -> list[list[float]]:
    """Return a unit vector for each job's text. A batch can mix documents, queries and tenants."""
    return load_model()(text)


@jobs.task
def discard(upload: str) -> None:
    """Remove the chunks of a cancelled, failed or repeated upload. Its file stays, since uploads can share one."""
    current_job().resources["index"].discard(upload)


@jobs.workflow
def index_part(flow: Flow, upload: str, digest: str, first: int) -> int:
    """Index some pages, and return their number of chunks.

    If these were steps of `ingest`, each resumption would decode the chunks and vectors of all earlier parts again.
    """
    [chunks] = flow.gather("parse", [parse.spec(digest, first)])
    vectors = flow.gather("embed", [embed.spec(chunk.text) for chunk in chunks])
    flow.step("store", flow.job.resources["index"].add, upload, chunks, vectors)
    return len(chunks)


@jobs.workflow
def ingest(flow: Flow, digest: str, name: str) -> int:
    """Index an uploaded PDF, and return its number of chunks."""
    upload = str(flow.job.job_id)
    [pages] = flow.gather("count", [count_pages.spec(digest)])
    # A later failure discards the chunks, so retry it with from_step="discard", which stores them again.
    flow.defer("discard", discard.spec(upload))
    parts = [index_part.spec(upload, digest, first) for first in range(0, pages, PAGES_PER_PART)]
    chunk_count = 0
    for start in range(0, len(parts), PARTS_PER_STEP):
        chunk_count += sum(flow.gather("parts", parts[start : start + PARTS_PER_STEP]))
        flow.job.progress(min((start + PARTS_PER_STEP) / len(parts), 1))
    if not chunk_count:
        raise Permanent("the PDF has no text; if it is a scan, run OCR on it and upload it again")
    flow.step("publish", flow.job.resources["index"].publish, upload, flow.job.scope.name, digest, name)
    return chunk_count


app = FastAPI(title="PDF search")


@app.exception_handler(errors.InvalidScope)
@app.exception_handler(errors.JobNotFound)
def not_found(request: Request, error: Exception) -> JSONResponse:
    """Report an invalid tenant, or a document that the tenant does not have."""
    return JSONResponse({"detail": str(error)}, 404)


@app.post("/{tenant}/documents", status_code=202)
def add_document(tenant: str, file: UploadFile, request: Request) -> dict[str, str]:
    """Save a PDF and start indexing it. Jobs carry its digest instead of its content."""
    workflow = ingest.options(scope=tenant)
    content = file.file.read(MAX_UPLOAD_BYTES + 1)
    if len(content) > MAX_UPLOAD_BYTES:
        raise HTTPException(413, f"a PDF can have at most {MAX_UPLOAD_BYTES} bytes")
    digest = hashlib.sha256(content).hexdigest()
    DATA.mkdir(parents=True, exist_ok=True)
    partial = DATA / f"{uuid4()}.part"  # a worker may be reading an earlier upload of this file
    partial.write_bytes(content)
    partial.replace(DATA / digest)
    run = workflow.enqueue(digest, file.filename or digest)
    return {"status_url": str(request.url_for("status", tenant=tenant, job_id=run.job_id))}


@app.get("/{tenant}/documents/{job_id}")
def status(tenant: str, job_id: UUID) -> dict[str, Any]:
    """Report the progress of an upload, until its job is purged."""
    run = ingest.options(scope=tenant).handle(job_id)
    record = run.record()
    chunks = run.result(0) if record.state is JobState.COMPLETED else None
    error = cause_of(record) if record.state is JobState.DEAD else None  # without paths or a traceback
    return {"state": str(record.state), "progress": record.progress, "chunks": chunks, "error": error}


@app.delete("/{tenant}/documents/{job_id}", status_code=204)
def cancel(tenant: str, job_id: UUID) -> None:
    """Stop indexing an upload. Its chunks are removed once its running parts have stopped."""
    try:
        ingest.options(scope=tenant).handle(job_id).cancel()
    except errors.InvalidTransition:
        raise HTTPException(409, "the upload has already ended") from None


@app.get("/{tenant}/search")
def search(tenant: str, q: Annotated[str, Query(min_length=1, max_length=1000)]) -> list[dict[str, Any]]:
    """Find passages by meaning. A worker embeds the query, ahead of the tenant's documents."""
    job = embed.options(scope=tenant, priority=0, expires_secs=SEARCH_TIMEOUT).enqueue(q)
    try:
        vector = job.result(SEARCH_TIMEOUT)
    except (errors.NotEnded, errors.JobFailed):
        raise HTTPException(503, "the query was not embedded; check the embedding worker") from None
    with open_index() as index:
        return index.nearest(tenant, vector)
