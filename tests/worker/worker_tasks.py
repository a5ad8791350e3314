"""Tasks with process=True. They are defined at module level so that child processes can import them."""

from __future__ import annotations

import logging
import os
import signal
import stat
import sys
import threading
from contextlib import suppress
from multiprocessing import get_context
from pathlib import Path

from telha_queue.errors import JobError, LeaseConflict
from telha_queue.worker import JSON, Job, Permanent, Released, Retry, Throttled, task

leaked_threads: list[tuple[threading.Event, threading.Thread]] = []
leaked_thread_errors: list[str] = []


@task("report_pid", process=True, codec=JSON)
def report_pid(job: Job, word: str) -> None:
    logging.getLogger("mine").warning("read %s", word)
    job.checkpoint(b"half")
    job.progress()
    job.stats(f"{word} {os.getpid()} {job.scope.name} {len(job.headers)}")


def call_api(job: Job) -> None:
    """Report half the estimate, and then be throttled if the payload says so."""
    job.report_cost(job.cost // 2)
    if job.payload == b"429":
        raise Throttled(delay_secs=45, limit="api")


call_api_in_process = task("call_api", process=True)(call_api)


@task("resume_from_checkpoint", process=True, codec=JSON, keeps_result=True, max_attempts=2)
def resume_from_checkpoint(job: Job, word: str) -> dict[str, object]:
    """Fail the first attempt after a durable checkpoint, and resume from it in the second."""
    job.progress(0.25, "started")
    if job.durable_continuation is None:
        job.checkpoint(b"\0 half", durable=True)
        raise Retry("again", delay_secs=0)
    job.progress(1, "finished")
    return {"word": word, "from": job.durable_continuation.decode()}


@task("fail_with", process=True, codec=JSON, max_attempts=2)
def fail_with(job: Job, mode: str) -> None:
    if mode == "sigkill":
        os.kill(os.getpid(), signal.SIGKILL)
    if mode == "realtime_signal":
        os.kill(os.getpid(), 40)  # it has no name
    if mode == "corrupt_pipe":
        for number in map(int, os.listdir("/dev/fd")):
            with suppress(OSError):
                if stat.S_ISSOCK(os.fstat(number).st_mode):
                    os.write(number, b"\0\0\0\x05?????")
        threading.Event().wait(60)
    if mode == "close_pipe":
        os.closerange(3, 200)
    if mode == "exit":
        sys.exit(0)
    if mode == "interrupt":
        raise KeyboardInterrupt("from handler")
    if mode == "invalid_retry_delay":
        raise Retry("later", delay_secs=job)  # type: ignore[arg-type]
    if mode == "invalid_release_delay":
        raise Released("later", delay_secs=job)  # type: ignore[arg-type]
    raise Permanent("no")


@task("sleep", process=True, timeout_secs=3600, max_attempts=5)
def hang_forever(job: Job) -> None:
    job.stats("asleep")
    threading.Event().wait(60)


@task("fork_and_sleep", process=True, timeout_secs=3600, max_attempts=1)
def fork_and_sleep(job: Job) -> None:
    """Fork a process that keeps all descriptors open until the file named in the payload exists."""
    if os.fork() == 0:
        while not Path(job.payload.decode()).exists():
            threading.Event().wait(0.02)
        os._exit(0)
    job.stats("asleep")
    threading.Event().wait(60)


@task("leak_thread", process=True)
def leak_thread(job: Job) -> None:
    """Start a thread that uses this job after the next job has started."""
    proceed = threading.Event()

    def later() -> None:
        proceed.wait(60)
        for operation in (lambda: job.checkpoint(b"stale"), lambda: job.stats("stale")):
            try:
                operation()
            except JobError as error:
                leaked_thread_errors.append(str(error))
        job.progress()

    thread = threading.Thread(target=later)
    leaked_threads.append((proceed, thread))
    thread.start()


@task("join_leaked_threads", process=True)
def join_leaked_threads(job: Job) -> None:
    """Wake the threads started by `leak_thread` and report the errors that they got."""
    for proceed, thread in leaked_threads:
        proceed.set()
        thread.join()
    job.stats("; ".join(leaked_thread_errors))


@task("report_lease_loss", process=True)
def report_lease_loss(job: Job) -> None:
    """Wait for the file named in the payload, then report whether the lease is lost."""
    job.stats("asleep")
    while not Path(job.payload.decode()).exists():
        threading.Event().wait(0.02)
    job.stats("barrier")  # the reply arrives after any earlier LOST message
    job.stats(f"lost: {job.lost.reason}")


@task("concurrent_requests", process=True, max_attempts=1)
def concurrent_requests(job: Job) -> None:
    errors = []

    def send_requests(number: int) -> None:
        try:
            for _ in range(20):
                job.checkpoint(bytes(60_000))
                job.stats(f"thread {number}")
                job.progress()
        except BaseException as error:  # noqa: BLE001
            errors.append(error)

    threads = [threading.Thread(target=send_requests, args=(number,)) for number in range(6)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    if errors:
        raise errors[0]


@task("use_fork_pool", process=True, max_attempts=1)
def use_fork_pool(job: Job) -> None:
    """Use a multiprocessing pool, which terminates its workers with SIGTERM."""
    with get_context("fork").Pool(1) as workers:
        job.stats(f"pool {workers.apply(os.getpid) != os.getpid()}")


@task("signal_self", process=True, max_attempts=1)
def signal_self(job: Job) -> None:
    """Send termination signals to this process, which survives, and to a subprocess, which must not."""
    for number in (signal.SIGTERM, signal.SIGINT):
        os.kill(os.getpid(), number)
    job.stats("alive")
    status = os.spawnlp(os.P_WAIT, "sh", "sh", "-c", "kill -TERM $$")
    job.stats(f"subprocess killed by signal {-status}")


@task("checkpoint_stale_lease", process=True, max_attempts=1)
def checkpoint_stale_lease(job: Job) -> None:
    """Report the fields of the LeaseConflict raised for a lost lease."""
    try:
        job.checkpoint(b"late")
    except LeaseConflict as conflict:
        raise Permanent(f"{conflict.job_id == job.job_id} {conflict.held} {conflict.presented}") from conflict


def undecorated(job: Job) -> None:
    job.stats("ran")


named_differently = task("named_differently", process=True)(undecorated)


def end_child(ending: str) -> None:
    if ending == "raise":
        raise ValueError("from the child")
    if ending != "return":
        sys.exit(3 if ending == "exit" else ending)


@task("fork_child", process=True, codec=JSON, keeps_result=True)
def fork_child(job: Job, ending: str) -> int | None:
    """Return the exit code of a forked child."""
    if child := os.fork():
        return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    end_child(ending)
    return None
