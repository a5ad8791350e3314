"""Ingest a folder of files as workflows, and recover from a killed worker and a corrupt file.

The application is in pipeline.py. This file runs the scenario that README.md describes, and checks its outcomes.
"""

from __future__ import annotations

import argparse
import gzip
import os
import shlex
import shutil
import signal
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from glob import glob
from itertools import cycle
from pathlib import Path
from tempfile import TemporaryDirectory

from documents import find_documents
from pipeline import QUEUE, app, detect, embed, ingest, parse

from telha_queue import Exact, JobState, Queue, Scope
from telha_queue.app import WorkflowHandle
from telha_queue.errors import JobError, JobFailed

# macOS and Alpine keep little or nothing in /usr/share/doc.
DEFAULT_FOLDER = "/usr/share/doc" if len(glob("/usr/share/doc/*")) >= 20 else str(Path(__file__).parents[1] / "docs")
TENANTS = ("library", "archive")
CORRUPT_CONTENT = gzip.compress(b"The second half of this file was missing.\n" * 50, mtime=0)
TIMEOUT_SECS = 60
EXIT_INTERRUPTED = 130

Run = WorkflowHandle[list[float]]
Runs = dict[str, Run]
"""The workflow of each file, by path."""


class Worker:
    """A `telha worker` process, and the journal in which its steps record that they have started."""

    def __init__(self, journal: Path, crash_at: str) -> None:
        self._journal = journal
        journal.touch()
        self.process = subprocess.Popen(
            [sys.executable, "-m", "telha_queue.cli", "worker", "pipeline:app", "--grace-secs", "1"],
            cwd=Path(__file__).parent,
            env=os.environ | {"DEMO_QUEUE": str(QUEUE), "DEMO_JOURNAL": str(journal), "DEMO_CRASH_AT": crash_at},
            stderr=subprocess.DEVNULL,  # its log; the queue keeps each job's errors
        )

    def steps_run(self) -> dict[str, list[str]]:
        """Return the steps that this process has started, in order, by path."""
        steps = defaultdict(list)
        for line in self._journal.read_text(encoding="utf-8").splitlines():
            step, _, path = line.partition(" ")
            steps[path].append(step)
        return steps


@contextmanager
def start_worker(journal: Path, crash_at: str = "") -> Iterator[Worker]:
    worker = Worker(journal, crash_at)
    with worker.process:
        try:
            yield worker
        finally:
            worker.process.terminate()


def check(is_right: bool, problem: str) -> None:
    if not is_right:
        sys.exit(f"demo: check failed: {problem}")


def stored_steps(run: Run) -> list[str]:
    return [step.name for step in run.steps() if step.ended_at is not None]


def crash(runs: Runs, victim: str, scratch: Path) -> dict[str, list[str]]:
    """Run a worker until it is killed in the victim's last step. Return the steps that were stored by then."""
    with start_worker(scratch / "first", crash_at=f"embed {victim}") as worker:
        check(worker.process.wait(TIMEOUT_SECS) == -signal.SIGKILL, "the first worker exited before it was killed")
    leased = app.queue.counts()[JobState.LEASED]
    stored = {path: stored_steps(run) for path, run in runs.items()}
    print(f"\nWorker process {worker.process.pid} was killed with SIGKILL. Workflows in progress: {leased}, including")
    print(f"  {victim}\n  started: {', '.join(worker.steps_run()[victim])}\n  stored:  {', '.join(stored[victim])}")
    return stored


def resume(runs: Runs, victim: str, stored: dict[str, list[str]], worker: Worker) -> None:
    """Wait until another worker has ended every workflow, and compare its journal with the steps stored earlier."""
    print(f"\nWorker process {worker.process.pid} takes over when the leases expire. For that file, it")
    for run in runs.values():
        with suppress(JobFailed):
            run.result(TIMEOUT_SECS)
    ran = worker.steps_run()
    repeated = sum(step in stored[path] for path in runs for step in ran[path])
    print(f"  started: {', '.join(ran[victim])}")
    print(f"Of the {sum(map(len, stored.values())):,} steps stored before the crash, {repeated} ran again.")
    check(repeated == 0, "a stored step ran again")
    check(ran[victim] == ["embed"], "the interrupted workflow did not resume at its last step")


def repair(runs: Runs, corrupt: str, worker: Worker) -> None:
    """Act as an operator: find the dead workflow, fix the cause and retry it."""
    dead = [path for path, run in runs.items() if run.record().state is JobState.DEAD]
    check(dead == [corrupt], f"only the corrupt file's workflow should be dead, but these are: {dead}")
    run, earlier = runs[corrupt], len(worker.steps_run()[corrupt])
    failed = run.steps()[-1]
    print(f"\nDead after {run.record().attempts} attempts: {corrupt}")
    print(f"  stored:  {', '.join(stored_steps(run))}\n  failed:  {failed.name}: {failed.error}")
    Path(corrupt).write_bytes(CORRUPT_CONTENT)
    run.retry()
    run.result(TIMEOUT_SECS)
    ran = worker.steps_run()[corrupt][earlier:]
    print(f"After repairing the file and retrying its workflow, the worker\n  started: {', '.join(ran)}")
    check(ran == ["parse", "embed"], "the retry did not resume at the failed step")


def run_scenario(paths: list[str], scratch: Path) -> None:
    corrupt, victim = str(scratch / "corrupt.txt.gz"), paths[len(paths) // 2]
    Path(corrupt).write_bytes(CORRUPT_CONTENT[: len(CORRUPT_CONTENT) // 2])
    started = time.monotonic()
    tenants = dict(zip([corrupt, *paths], cycle(TENANTS)))
    runs = {path: ingest.options(scope=tenant).enqueue(path) for path, tenant in tenants.items()}
    print(f"Enqueued {len(runs):,} workflows, one per file, with the steps detect, parse and embed. One is corrupt.")
    stored = crash(runs, victim, scratch)
    with start_worker(scratch / "second") as worker:
        resume(runs, victim, stored, worker)
        repair(runs, corrupt, worker)
    print(f"\nFinished in {time.monotonic() - started:.1f} s, including the waits for leases and retries.")
    for tenant in TENANTS:
        completed = app.queue.counts(Scope.named(tenant))[JobState.COMPLETED]
        print(f"  {tenant}: {completed:,} completed")
        check(completed == list(tenants.values()).count(tenant), f"{tenant} has the wrong number of workflows")
    for path, run in runs.items():
        check(run.result(0) == embed(path, parse(path, detect(path))), f"the result for {path} is wrong")
    print("Every result equals that of calling the three steps directly.")


def remove_previous_queue() -> None:
    """Delete the queue of a previous demo run. If the directory holds anything else, fail without deleting it."""
    if QUEUE.is_dir() and any(QUEUE.iterdir()):
        with Queue.open(QUEUE, create=False) as queue:  # raises if another process has the queue open
            if queue.counts() != queue.counts(kinds=Exact(ingest.kind)):
                sys.exit(f"demo: the queue in {QUEUE} was not created by the demo; set DEMO_QUEUE to another directory")
        shutil.rmtree(QUEUE)


def run_demo(folder: Path) -> None:
    paths = find_documents(folder, exclude=QUEUE)
    if not paths:
        sys.exit(f"demo: {folder} is not a folder with text files")
    remove_previous_queue()
    QUEUE.parent.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix="telha-demo-") as scratch:
        run_scenario(paths, Path(scratch))
    telha = os.path.relpath(Path(sys.executable).with_name("telha"))
    print(f"\nInspect the queue with: {shlex.join([telha, 'jobs', 'list', '--path', os.path.relpath(QUEUE)])}")


def main() -> None:
    parser = argparse.ArgumentParser(description=f"Ingest a folder of files through the queue in $DEMO_QUEUE: {QUEUE}")
    parser.add_argument("folder", type=Path, nargs="?", default=DEFAULT_FOLDER, help="default: %(default)s")
    sys.stdout.reconfigure(line_buffering=True)
    try:
        run_demo(parser.parse_args().folder.resolve())
    except (JobError, OSError, subprocess.TimeoutExpired) as error:
        sys.exit(f"demo: {error}")
    except KeyboardInterrupt:
        sys.exit(EXIT_INTERRUPTED)
    finally:
        app.close()


if __name__ == "__main__":
    main()
