"""Scenarios that create processes around an open queue.

A forked child must get StoreForked at once, the parent must keep working, and a newly executed process must work.
Run one with `python -m tests.torture.process.fork_scenarios SCENARIO DIRECTORY`; it exits with 0 on success. Cases that
tests/rocks covers are not repeated here.
"""

from __future__ import annotations

import multiprocessing
import os
import signal
import subprocess
import sys
import threading
import warnings
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from typing import Any

from telha_queue import JobState, Queue, QueueConfig, Scope
from telha_queue.errors import JobError, StoreForked

ACME = Scope.named("acme")
CONFIG = QueueConfig(durability="os", memtable_bytes=65_536)
TIMEOUT_SECS = 60
JOBS = 60


def exercise_queue(path: str) -> str:
    """Open a queue, write enough to flush a memtable, and return "completed" or the name of the error."""
    try:
        with Queue.open(path, CONFIG) as queue:
            for _ in range(JOBS):
                queue.enqueue(ACME, "x", b"y" * 4000)
            lease = queue.lease_next(ACME, worker_id="w")
            return "nothing to lease" if lease is None else str(queue.complete(lease).state)
    except JobError as error:
        return type(error).__name__


def exercise_in_pool(context: Any, path: Path) -> str:
    """Return the result of `exercise_queue` in a process of a multiprocessing context."""
    with context.Pool(1) as pool:
        return str(pool.apply_async(exercise_queue, (str(path),)).get(TIMEOUT_SECS))


def run_in_fork(work: Callable[[], object]) -> int:
    """Run `work` in a forked child. Return 0 on success, 7 for StoreForked and 1 for any other exception."""
    pid = os.fork()
    if pid == 0:
        signal.alarm(TIMEOUT_SECS)
        try:
            work()
        except StoreForked:
            os._exit(7)
        except BaseException:  # noqa: BLE001  # the child must not unwind into the parent's code
            os._exit(1)
        os._exit(0)
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])


def assert_usable(queue: Queue) -> None:
    before = queue.counts()[JobState.COMPLETED]
    for _ in range(JOBS):
        queue.enqueue(ACME, "x", b"y" * 4000)
    leases = queue.lease_many(ACME, JOBS, worker_id="w")
    assert len(leases) == JOBS, len(leases)
    assert all(isinstance(done, type(leases[0])) for done in queue.complete_many(leases))
    assert queue.counts()[JobState.COMPLETED] == before + JOBS


def os_fork_in_a_thread(folder: Path) -> None:
    """The forking thread becomes the child's main thread, and its calls are rejected too."""
    codes: list[int] = []
    with Queue.open(folder / "queue", CONFIG) as queue:
        for _ in range(5):
            thread = threading.Thread(target=lambda: codes.append(run_in_fork(queue.counts)))
            thread.start()
            thread.join(TIMEOUT_SECS)
        assert codes == [7] * 5, codes
        assert_usable(queue)


def multiprocessing_fork(folder: Path) -> None:
    with Queue.open(folder / "queue", CONFIG) as queue:
        assert exercise_in_pool(multiprocessing.get_context("fork"), folder / "child") == "StoreForked"
        assert not (folder / "child").exists()
        assert_usable(queue)


def forkserver_started_late(folder: Path) -> None:
    """The fork server is a new program, so its children can open queues."""
    with Queue.open(folder / "queue", CONFIG) as queue:
        assert exercise_in_pool(multiprocessing.get_context("forkserver"), folder / "child") == "completed"
        assert exercise_in_pool(multiprocessing.get_context("forkserver"), folder / "queue") == "StoreLocked"
        assert_usable(queue)


def forkserver_started_early(folder: Path) -> None:
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload(["telha_queue.engines.rocks"])
    assert exercise_in_pool(context, folder / "first") == "completed"
    with Queue.open(folder / "queue", CONFIG) as queue:
        assert exercise_in_pool(context, folder / "second") == "completed"
        assert_usable(queue)


def spawn(folder: Path) -> None:
    with Queue.open(folder / "queue", CONFIG) as queue:
        context = multiprocessing.get_context("spawn")
        assert exercise_in_pool(context, folder / "child") == "completed"
        assert exercise_in_pool(context, folder / "queue") == "StoreLocked"
        assert_usable(queue)


def fork_executor(folder: Path) -> None:
    with Queue.open(folder / "queue", CONFIG) as queue:
        with ProcessPoolExecutor(2, mp_context=multiprocessing.get_context("fork")) as pool:
            output = set(pool.map(exercise_queue, [str(folder / "a"), str(folder / "b")], timeout=TIMEOUT_SECS))
        assert output == {"StoreForked"}, output
        assert_usable(queue)


def prefork_before_open(folder: Path) -> None:
    """Workers forked after the import but before any open can each open a queue."""
    import telha_queue.engines.rocks  # noqa: F401

    pids = []
    for n in range(4):
        pid = os.fork()
        if pid == 0:
            signal.alarm(TIMEOUT_SECS)
            os._exit(0 if exercise_queue(str(folder / f"worker{n}")) == "completed" else 1)
        pids.append(pid)
    codes = [os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) for pid in pids]
    assert codes == [0] * 4, codes


def prefork_shared_directory(folder: Path) -> None:
    """Workers race to create one queue. One owns it at a time, the others get StoreLocked, and it stays intact."""
    import telha_queue.engines.rocks  # noqa: F401

    pids = []
    for _ in range(4):
        pid = os.fork()
        if pid == 0:
            signal.alarm(TIMEOUT_SECS)
            os._exit({"completed": 0, "StoreLocked": 8}.get(exercise_queue(str(folder / "queue")), 1))
        pids.append(pid)
    codes = [os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) for pid in pids]
    assert set(codes) <= {0, 8}, codes
    with Queue.open(folder / "queue", CONFIG) as queue:
        assert queue.counts()[JobState.COMPLETED] == codes.count(0) > 0


def prefork_after_close(folder: Path) -> None:
    """RocksDB's threads outlive a closed queue and are missing in a forked child, so the child cannot open one."""
    with Queue.open(folder / "queue", CONFIG) as queue:
        assert_usable(queue)
    assert run_in_fork(lambda: Queue.open(folder / "child", CONFIG)) == 7
    assert not (folder / "child").exists()
    with Queue.open(folder / "queue", CONFIG) as queue:
        assert_usable(queue)


def double_fork(folder: Path) -> None:
    """The grandchild of a double fork also gets StoreForked."""
    with Queue.open(folder / "queue", CONFIG) as queue:
        assert run_in_fork(lambda: os._exit(run_in_fork(queue.counts))) == 7
        assert_usable(queue)


def subprocess_while_open(folder: Path) -> None:
    """Another program gets StoreLocked with the owner's process id."""
    program = (
        "import sys\nfrom telha_queue import Queue\nfrom telha_queue.errors import StoreLocked\n"
        "try:\n    Queue.open(sys.argv[1])\nexcept StoreLocked as locked:\n    print(locked.pid)"
    )
    with Queue.open(folder / "queue", CONFIG) as queue:
        command = [sys.executable, "-c", program, str(folder / "queue")]
        output = subprocess.run(command, capture_output=True, text=True, check=True, timeout=TIMEOUT_SECS).stdout
        assert output.split() == [str(os.getpid())], output
        assert_usable(queue)


def forks_while_threads_write(folder: Path) -> None:
    """Both sides attempt enough writes to fill several WAL blocks, so a write by a child would be detected."""
    with Queue.open(folder / "queue", CONFIG) as queue:
        stop, enqueued = threading.Event(), [0] * 4

        def work(n: int) -> None:
            while not stop.is_set():
                queue.enqueue(ACME, "x", b"y" * 3000)
                enqueued[n] += 1

        threads = [threading.Thread(target=work, args=(n,)) for n in range(4)]
        for thread in threads:
            thread.start()
        codes = {run_in_fork(lambda: [queue.enqueue(ACME, "child", b"z" * 3000) for _ in range(20)]) for _ in range(20)}
        stop.set()
        for thread in threads:
            thread.join(TIMEOUT_SECS)
        assert codes == {7}, codes
    with Queue.open(folder / "queue", CONFIG) as queue:
        assert queue.counts()[JobState.PENDING] == sum(enqueued), (queue.counts(), enqueued)


SCENARIOS: dict[str, Callable[[Path], None]] = {
    scenario.__name__: scenario
    for scenario in (
        os_fork_in_a_thread,
        multiprocessing_fork,
        forkserver_started_late,
        forkserver_started_early,
        spawn,
        fork_executor,
        prefork_before_open,
        prefork_shared_directory,
        prefork_after_close,
        double_fork,
        subprocess_while_open,
        forks_while_threads_write,
    )
}

if __name__ == "__main__":
    warnings.simplefilter("ignore", DeprecationWarning)
    SCENARIOS[sys.argv[1]](Path(sys.argv[2]))
