"""Scenarios that exit the interpreter, or close or garbage-collect a queue, while it is in use.

Run one with `python -m tests.torture.process.exit_scenarios SCENARIO DIRECTORY`. It must exit with its code in
EXIT_CODES and leave every acknowledged job stored. Cases that tests/rocks covers are not repeated here.
"""

from __future__ import annotations

import atexit
import gc
import os
import signal
import sys
import threading
import weakref
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from telha_queue import JobRecord, JobSpec, Queue, QueueConfig, Scope
from telha_queue.errors import JobError, StoreClosed, StoreLocked

ACME = Scope.named("acme")
CONFIG = QueueConfig(durability="os", memtable_bytes=65_536)
LARGE_PAYLOAD = b"x" * 5000
TIMEOUT_SECS = 60
ROUNDS = 20


def report_acknowledged(count: int) -> None:
    """Print the number of acknowledged jobs, unbuffered so that it survives any kind of exit."""
    os.write(1, f"{count}\n".encode())


def open_with_jobs(folder: Path) -> Queue:
    queue = Queue.open(folder / "queue", CONFIG)
    queue.enqueue_many(ACME, [JobSpec("x", LARGE_PAYLOAD)] * 20)
    report_acknowledged(20)
    return queue


def atexit_uses_the_queue(folder: Path) -> None:
    """An atexit handler registered after the open can use the queue or gets StoreClosed."""
    queue = open_with_jobs(folder)

    def enqueue_at_exit() -> None:
        try:
            queue.enqueue(ACME, "last")
            report_acknowledged(21)
        except StoreClosed:
            pass

    atexit.register(enqueue_at_exit)


def atexit_opens_a_queue(folder: Path) -> None:
    """Opening a queue during interpreter shutdown succeeds or raises a clean error."""
    queue = open_with_jobs(folder)

    def open_late() -> None:
        queue.close()
        try:
            Queue.open(folder / "queue", CONFIG).enqueue(ACME, "last")
            report_acknowledged(21)
        except (JobError, RuntimeError):
            pass

    atexit.register(open_late)


def records_outlive_the_module(folder: Path) -> None:
    """Records with unloaded payloads stay referenced until the very end of shutdown."""
    queue = open_with_jobs(folder)
    sys.modules["records"] = queue.list(limit=20)  # type: ignore[assignment]
    sys.records = queue.list(limit=1)  # type: ignore[attr-defined]


def finalizers_use_the_queue(folder: Path) -> None:
    queue = open_with_jobs(folder)

    class Finalizer:
        def __del__(self, queue: Queue = queue, closed: type[Exception] = StoreClosed) -> None:
            with suppress(closed):
                queue.counts()

    sys.finalizers = [Finalizer(), Finalizer()]  # type: ignore[attr-defined]
    weakref.finalize(sys.finalizers[0], queue.close)  # type: ignore[attr-defined]


def sigterm_closes(folder: Path) -> None:
    """A signal handler closes the queue while its own thread is blocked in a lease and other threads write."""
    queue = open_with_jobs(folder)

    def work() -> None:
        try:
            while True:
                queue.enqueue(ACME, "more", LARGE_PAYLOAD)
        except StoreClosed:
            pass

    threads = [threading.Thread(target=work) for _ in range(4)]
    for thread in threads:
        thread.start()
    signal.signal(signal.SIGTERM, lambda *_: queue.close())
    threading.Timer(0.1, os.kill, (os.getpid(), signal.SIGTERM)).start()
    try:
        queue.lease_next(ACME, "nothing", worker_id="w", wait_secs=3600)
    except StoreClosed:
        for thread in threads:
            thread.join(TIMEOUT_SECS)
        sys.exit(3)


def sigint_during_calls(folder: Path) -> None:
    """Ctrl-C during or between calls leaves each call atomic and the queue usable."""
    queue = open_with_jobs(folder)
    done = 0
    for n in range(10):
        try:
            # Inside the `try`, because the signal may arrive before start() returns.
            threading.Timer(0.01 + 0.003 * n, os.kill, (os.getpid(), signal.SIGINT)).start()
            while True:
                queue.enqueue(ACME, "more", LARGE_PAYLOAD)
                done += 1
        except KeyboardInterrupt:
            pass
    stored = sum(queue.counts().values())
    assert 20 + done <= stored <= 30 + done, (stored, done)
    report_acknowledged(stored)
    sys.exit(3)


def exit_with_busy_threads(folder: Path) -> None:
    queue = open_with_jobs(folder)
    started = threading.Barrier(17)

    def work(n: int) -> None:
        started.wait(TIMEOUT_SECS)
        with suppress(StoreClosed):  # Python can abort if a daemon thread prints a traceback during exit
            while True:
                job = queue.lease_next(ACME, None if n % 2 else "nothing", worker_id="w", wait_secs=0.001 * n)
                if isinstance(job, JobRecord):
                    queue.release(job)

    for n in range(16):
        threading.Thread(target=work, args=(n,), daemon=True).start()
    started.wait(TIMEOUT_SECS)
    sys.exit(3)


def sub_interpreter(folder: Path) -> None:
    """In a subinterpreter the package works or raises ImportError; the main interpreter is unaffected."""
    try:
        import _xxsubinterpreters as interpreters  # type: ignore[import-not-found]
    except ImportError:
        return
    queue = open_with_jobs(folder)
    other = interpreters.create()
    program = (
        "try:\n    from telha_queue import Queue\n    Queue.open(PATH).close()\nexcept ImportError:\n    pass\n"
    ).replace("PATH", repr(str(folder / "other")))
    try:
        interpreters.run_string(other, program)
    except interpreters.RunFailedError as error:
        if "ImportError" not in str(error):
            raise
    interpreters.destroy(other)
    queue.enqueue(ACME, "after")
    report_acknowledged(21)


def close_with_busy_threads(folder: Path) -> None:
    """Whenever close() happens, all 16 threads get StoreClosed and the directory lock is released."""
    for n in range(ROUNDS):
        queue = Queue.open(folder / "queue", CONFIG)
        queue.enqueue_many(ACME, [JobSpec("x", LARGE_PAYLOAD)] * 5)
        errors: list[str] = []
        start = threading.Barrier(17)
        threads = [threading.Thread(target=_work, args=(queue, start, errors, k)) for k in range(16)]
        for thread in threads:
            thread.start()
        start.wait(TIMEOUT_SECS)
        for _ in range(n * 3):
            queue.counts()
        queue.close()
        Queue.open(folder / "queue", CONFIG).close()
        for thread in threads:
            thread.join(TIMEOUT_SECS)
        assert errors == ["StoreClosed"] * 16, errors


def _work(queue: Queue, start: threading.Barrier, errors: list[str], k: int) -> None:
    operations: tuple[Callable[[], object], ...] = (
        lambda: queue.enqueue(ACME, "x", LARGE_PAYLOAD),
        lambda: [queue.complete(job) for job in queue.lease_many(ACME, 2, worker_id=f"w{k}")],
        lambda: [job.payload for job in queue.list(limit=5)],
        lambda: queue.lease_next(ACME, "nothing", worker_id="w", wait_secs=3600),
        lambda: queue.reap_expired(),
        lambda: [queue.counts(), queue.scopes()],
        lambda: queue.lease_next_any("nothing", worker_id="w", wait_secs=0.0001),
        lambda: queue.start_reaper().run_now(),
    )
    start.wait(TIMEOUT_SECS)
    try:
        while True:
            operations[k % 7]()
    except Exception as error:  # noqa: BLE001  # the caller checks the type
        errors.append(type(error).__name__)


def collect_unclosed_queue(folder: Path) -> None:
    """Collecting an unclosed queue releases the lock, even in a reference cycle or after a blocking lease."""
    for n in range(ROUNDS):
        queue = Queue.open(folder / "queue", CONFIG)
        records = [queue.enqueue(ACME, "x", LARGE_PAYLOAD), *queue.list(limit=5)]
        cycle: list[object] = [queue, records]
        cycle.append(cycle)
        if n % 3 == 1:
            queue.extra = cycle  # type: ignore[attr-defined]
        if n % 3 == 2:
            queue.lease_next(ACME, "nothing", worker_id="w", wait_secs=0.001)
        survivor = records[0] if n % 2 else None
        del queue, records, cycle
        gc.collect()
        try:
            reopened = Queue.open(folder / "queue", CONFIG)
        except StoreLocked:
            assert survivor is not None, "the directory is locked although nothing references the queue"
            del survivor
            gc.collect()
            reopened = Queue.open(folder / "queue", CONFIG)
        assert sum(reopened.counts().values()) == n + 1
        reopened.close()
    report_acknowledged(ROUNDS)


EXIT_CODES: dict[Callable[[Path], None], int] = {
    atexit_uses_the_queue: 0,
    atexit_opens_a_queue: 0,
    records_outlive_the_module: 0,
    finalizers_use_the_queue: 0,
    sigterm_closes: 3,
    sigint_during_calls: 3,
    exit_with_busy_threads: 3,
    sub_interpreter: 0,
    close_with_busy_threads: 0,
    collect_unclosed_queue: 0,
}
SCENARIOS = {scenario.__name__: scenario for scenario in EXIT_CODES}

if __name__ == "__main__":
    SCENARIOS[sys.argv[1]](Path(sys.argv[2]))
