"""Demo: ingest a folder of files with worker threads, and recover from a crashed worker and a corrupt file.

Read worker.py (the worker loop) and work.py (the job handlers) first. This file sets up and runs the scenario.
Run it with `make demo`; README.md describes each step.
"""

from __future__ import annotations

import argparse
import gzip
import os
import shlex
import shutil
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Event

from costs import queue_secs_per_job, timed
from documents import Document, find_documents
from progress import Progress
from report import Report, RunResult
from work import Ingestion
from worker import WorkerLoop

from telha_queue import Exact, JobRecord, JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.errors import JobError, LeaseConflict
from telha_queue.worker import Worker, task

DOCUMENTS = Path("/usr/share/doc")
QUEUE = Path(__file__).resolve().parents[1] / "build" / "demo-queue"

LIBRARY, ARCHIVE = Scope.named("library"), Scope.named("archive")

CONFIG = QueueConfig(
    durability="group",  # writers share one fsync every 50 ms, so the demo is fast even on a slow disk
    lease_ttl_secs=10,
    max_attempts=3,
    backoff_base_secs=1,  # retry after 1 s, then 2 s; the default of 10, 40, 160 s is too slow for a demo
    backoff_factor=2,
    reaper_interval_secs=0.25,
)
PARSERS = 3
EMBED_BATCH = 64
EMBED_WAIT_SECS = 0.25
BATCH_JOBS = 1000
CRASHED_LEASES = 24
CRASHED_TTL_SECS = 1
EXIT_INTERRUPTED = 130
"""Conventional exit code after Ctrl-C."""


class CorruptFile:
    """A truncated gzip file. Reading it fails until `repair` is called."""

    def __init__(self, folder: Path) -> None:
        self.path = folder / "poisoned.txt.gz"
        self._content = gzip.compress(b"The second half of this file was missing.\n" * 50, mtime=0)
        self.path.write_bytes(self._content[: len(self._content) // 2])

    def repair(self) -> None:
        self.path.write_bytes(self._content)


def ingest(queue: Queue, documents: list[Document], corrupt_file: CorruptFile) -> Report:
    """Run the scenario and return its report."""
    work = Ingestion(queue)
    corrupt_job = plan(queue, documents, corrupt_file)
    abandoned = crash(queue, work)
    files = len(documents) + 1

    worker_exited = Event()
    handler_secs: list[float] = []
    progress = Progress(queue, jobs=job_count(files), worker_exited=worker_exited)
    queue.start_reaper()
    for number in range(1, PARSERS + 1):
        WorkerLoop(f"parser-{number}", queue, "ingest:", timed(work.ingest, handler_secs), worker_exited).start()
    embed = task("embed", batch=EMBED_BATCH, batch_wait_secs=EMBED_WAIT_SECS)(timed(work.embed, handler_secs))

    with Worker(queue, tasks=[embed], concurrency=1, worker_id="embedder"):
        progress.watch()
        dead = repair(queue, corrupt_file)
        secs = progress.watch()
    conflict = complete_stale_lease(queue, abandoned[0])
    result = RunResult(files, secs, sum(handler_secs), abandoned, conflict, corrupt_job.job_id, dead)
    return Report(queue, result, work)


def job_count(files: int) -> int:
    """Return the total job count: one planning job, plus an ingest job and an embed job per file."""
    return 1 + 2 * files


def plan(queue: Queue, documents: list[Document], corrupt_file: CorruptFile) -> JobRecord:
    """Run a system-scope planning job that enqueues one job per file. Return the corrupt file's job."""
    queue.enqueue(Scope.SYSTEM, "plan")
    lease = queue.lease_next(Scope.SYSTEM, Exact("plan"), worker_id="planner")
    assert lease is not None
    corrupt_job = queue.enqueue(ARCHIVE, "ingest:text", os.fsencode(corrupt_file.path))
    folders = sorted({document.folder for document in documents})
    for scope, scope_folders in (LIBRARY, set(folders[::2])), (ARCHIVE, set(folders[1::2])):
        jobs = [
            JobSpec(f"ingest:{document.format}", os.fsencode(document.path))
            for document in documents
            if document.folder in scope_folders
        ]
        for first in range(0, len(jobs), BATCH_JOBS):
            queue.enqueue_many(scope, jobs[first : first + BATCH_JOBS])
    queue.stats(lease, f"{len(documents) + 1} files in {len(folders)} folders")
    queue.complete(lease)
    return corrupt_job


def crash(queue: Queue, work: Ingestion) -> list[JobRecord]:
    """Simulate a worker that leases a batch of jobs and then crashes. Return its leases.

    The worker handles the first job, which enqueues a follow-up job, but crashes before calling `complete`.
    """
    leases = queue.lease_many(
        LIBRARY, CRASHED_LEASES, "ingest:", worker_id="crashed-worker", lease_ttl_secs=CRASHED_TTL_SECS
    )
    work.ingest(leases[0])
    return leases


def repair(queue: Queue, corrupt_file: CorruptFile) -> list[JobRecord]:
    """Act as an operator: list the dead jobs, fix the cause and retry them. Return their records before the retry."""
    dead = queue.list(state=JobState.DEAD)
    for job in dead:
        print(f"\nDead after {job.attempts} attempts: {job.kind} {os.fsdecode(job.payload)}")
        print(f"  {job.events[-1].detail}")
    corrupt_file.repair()
    for job in dead:
        queue.retry(job.scope, job.job_id)
    print("Repaired the file and retried.", flush=True)
    return dead


def complete_stale_lease(queue: Queue, lease: JobRecord) -> LeaseConflict | None:
    """Try to complete a job with the crashed worker's stale lease. Return the resulting conflict, if any."""
    try:
        queue.complete(lease)
    except LeaseConflict as conflict:
        return conflict
    return None


def remove_previous_queue(path: Path) -> None:
    """Delete the queue of a previous demo run. If the directory holds anything else, fail without deleting it."""
    if not path.is_dir() or not any(path.iterdir()):
        return
    with Queue.open(path, CONFIG, create=False) as queue:  # raises if another process has the queue open
        is_empty = not queue.scopes()
        is_demo_queue = bool(queue.list(Scope.SYSTEM, kinds=Exact("plan"), limit=1))
    if not is_empty and not is_demo_queue:
        sys.exit(f"demo: the queue in {path} was not created by the demo; choose another directory with --queue")
    shutil.rmtree(path)


def run(folder: Path, path: Path) -> int:
    """Ingest `folder` using a queue at `path`, print the report and return the exit code."""
    if not folder.is_dir():
        sys.exit(f"demo: {folder} is not a folder")
    documents = find_documents(folder, exclude=path)
    if not documents:
        sys.exit(f"demo: there are no text files in {folder}")
    remove_previous_queue(path)
    path.parent.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix="telha-demo-") as scratch:
        try:
            with Queue.open(path, CONFIG) as queue:
                print(
                    f"Ingesting {len(documents):,} files from {folder}, plus one corrupt file that will fail."
                    f"\nTotal: {job_count(len(documents) + 1):,} jobs (one planning job, then an ingest job"
                    " and an embed job per file)."
                    f"\nA simulated worker crash will abandon up to {CRASHED_LEASES} leases."
                    f"\nDurability {CONFIG.durability!r}: fsynced every {CONFIG.group_sync_ms} ms.",
                    flush=True,
                )
                report = ingest(queue, documents, CorruptFile(Path(scratch)))
                queue_secs = queue_secs_per_job(report.jobs, CONFIG, path.parent)
        except KeyboardInterrupt:
            print_interruption(path)
            return EXIT_INTERRUPTED
    report.print_summary()
    report.print_crash()
    report.print_event_trail()
    report.print_costs(queue_secs)
    print_hint(path)
    for check in report.failed_checks():
        print(f"demo: check failed: {check}", file=sys.stderr)
    return 1 if report.failed_checks() else 0


def print_interruption(path: Path) -> None:
    """Reopen the queue after Ctrl-C and print the stored job counts."""
    with Queue.open(path, CONFIG, create=False) as queue:
        counts = queue.counts()
    print(
        f"\nInterrupted: {counts[JobState.COMPLETED]:,} of {sum(counts.values()):,} jobs are completed."
        f"\n{counts[JobState.LEASED]:,} jobs are still leased. The next reaper to run on this queue will"
        " reclaim them once their leases expire."
    )
    print_hint(path)


def print_hint(path: Path) -> None:
    """Print a command for inspecting the queue from the current directory."""
    telha = Path(sys.executable).with_name("telha")
    command = os.path.relpath(telha) if telha.exists() else "telha"
    print(f"\nInspect the queue with: {shlex.quote(command)} jobs list --path {shlex.quote(os.path.relpath(path))}")


def main() -> None:
    parser = argparse.ArgumentParser(description="Ingest a folder of real files through a telha-queue.")
    parser.add_argument("folder", type=Path, nargs="?", default=DOCUMENTS, help="default: %(default)s")
    parser.add_argument("--queue", type=Path, default=QUEUE, help="queue directory; default: %(default)s")
    options = parser.parse_args()
    try:
        sys.exit(run(options.folder.resolve(), options.queue.resolve()))
    except (JobError, OSError, EOFError) as error:
        sys.exit(f"demo: {error}")
    except KeyboardInterrupt:
        sys.exit(EXIT_INTERRUPTED)


if __name__ == "__main__":
    main()
