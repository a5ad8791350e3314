"""Process pool for handlers that would otherwise hold the GIL. Each child runs one job, or one batch, at a time.

Children are spawned because forking is unsafe while RocksDB is open. A child that dies costs its job one attempt and
one crash; one that is killed on timeout costs only the attempt. Either is replaced when the next job arrives.
"""

from __future__ import annotations

import atexit
import logging
import multiprocessing
import multiprocessing.util  # registers its atexit hook (which joins children) first, so that ours runs before it
import os
import signal
import socket
import sys
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from functools import partial
from multiprocessing import resource_tracker
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from multiprocessing.reduction import ForkingPickler
from queue import SimpleQueue
from traceback import FrameSummary
from weakref import WeakSet, ref

from telha_queue._internal.platform import IS_LINUX, IS_WINDOWS
from telha_queue._internal.process import describe_exit, pidfd_open, reserve_standard_descriptors
from telha_queue.errors import ConfigError, JobError
from telha_queue.facade.running_jobs import running
from telha_queue.tasks.emitting import detach_output
from telha_queue.tasks.job import Lost
from telha_queue.tasks.outcome import Failed, Outcome, Requeued, failure_of, format_error
from telha_queue.tasks.output_writer import OutputWriter
from telha_queue.tasks.retry_classification import ErrorRules, classify_exception
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.execution.stacks import process_stack
from telha_queue.worker.hooks import CLOSE_TIMEOUT_SECS, NO_HOOKS, Hooks
from telha_queue.worker.leasing.lock_file import LockFile
from telha_queue.worker.monitoring.telemetry import is_observed
from telha_queue.worker.processes import pipe
from telha_queue.worker.processes.child_process import ChildSettings, serve
from telha_queue.worker.processes.descendants import kill_with_descendants, process_exists
from telha_queue.worker.processes.environment import protect_standard_modules, require_importable
from telha_queue.worker.processes.log_forwarding import LogLevels, deliver
from telha_queue.worker.processes.signals import SIGNALS
from telha_queue.worker.processes.stop_notice import StopNotice

if sys.platform == "win32":
    from telha_queue._internal.windows import JobObject

log = logging.getLogger("telha_queue.worker")

_MIN_EXIT_SECS, _EXIT_TIMEOUT_SECS = 0.02, 2.0
_MAX_STARTS = 2 if IS_WINDOWS else 1
"""Windows cannot block signals, so Ctrl-C kills a child that is still starting. Its job then gets another child."""
_MAIN_GUARD_HINT = 'a script that starts workers needs `if __name__ == "__main__":`'


class ProcessPool:
    """The child processes of one worker, started on demand. `Slots` limits how many run at once. Thread-safe."""

    def __init__(
        self,
        tasks: Sequence[AnyTask],
        rules: ErrorRules,
        hooks: Hooks = NO_HOOKS,
        on_context: Callable[[RunningJob, bytes], None] = lambda job, body: None,
    ) -> None:
        self._on_context = on_context
        task_paths = {
            task.kind: (*pipe.task_path(task), task._process_state) for task in tasks if task.limits.is_process
        }
        timed_kinds = frozenset(task.kind for task in tasks if task.limits.timeout_secs or task.limits.progress_secs)
        self._settings = ChildSettings(task_paths, timed_kinds, rules, hooks)
        self._lock = threading.Lock()
        self.lock_file: LockFile | None = None
        self.stop_notice = StopNotice()
        self._idle: list[_Child] = []
        self._all: set[_Child] = set()
        self._is_stopped = False
        self._pid = os.getpid()
        if task_paths:
            for kind, (module, _, _) in task_paths.items():
                require_importable(f"task {kind!r}", module)
            factories = [*hooks.middleware, *(factory for _, factory in hooks.lifespan)]
            _require_sendable("exception classes in rules", rules, [*rules.permanent, *rules.transient])
            _require_sendable("middleware and lifespan functions", hooks, factories)
            protect_standard_modules()
            _live_pools.add(self)

    def run(
        self,
        holder: RunningJob,
        on_start: Callable[[RunningJob], None] = lambda holder: None,
        contexts: dict[RunningJob, bytes] | None = None,
    ) -> list[Outcome]:
        """Run a job or a batch in a child process, and return the outcome of each of its `jobs`.

        Blocks until the handler finishes or the child dies. If the task has a timeout, `on_start` is called once the
        child has imported it and is about to run the handler.
        """
        bodies: dict[RunningJob, bytes] = {}
        outcomes: dict[RunningJob, Outcome] = {}
        for job in holder.jobs:
            try:
                bodies[job] = pipe.encode_job(job.record, job._attempt_limit())
            except Exception as error:  # noqa: BLE001  # unreadable payload: classify it as if the handler had raised
                outcomes[job] = classify_exception(error, self._settings.rules)
        fallback: Outcome = Requeued()
        for _ in range(_MAX_STARTS if bodies else 0):
            try:
                child = self._acquire()
            except Exception as error:  # noqa: BLE001  # resource limit or missing permission
                fallback = failure_of(error).prefixed("no process could be started: ")
                break
            try:
                child.run(holder, bodies, contexts or {}, outcomes, on_start)
            except Exception as error:  # noqa: BLE001  # the child may have sent malformed data
                fallback = child.failure_outcome(error)
            self._release(child)
            if child.has_started or holder.has_outcome or holder.is_interrupted:
                break
        return [outcomes.get(job, fallback) for job in holder.jobs]

    def stack(self, holder: RunningJob) -> list[FrameSummary]:
        """Return where a running handler is. Raises OSError if its process has just exited."""
        with self._lock:
            children = list(self._all)
        return [frame for child in children for frame in child.stack(holder)]

    @property
    def pids(self) -> list[int]:
        with self._lock:
            return [child.pid for child in self._all]

    def stop(self, wait_secs: float = _EXIT_TIMEOUT_SECS) -> None:
        """Kill all children, including those that are running a job. Idle ones first close their resources.

        A busy child is closed by the thread that runs its job. `wait_secs` bounds the wait for those threads, which
        may be blocked in a checkpoint.
        """
        if os.getpid() != self._pid:
            return  # we are in a fork; the children belong to the original process
        with self._lock:
            self._is_stopped = True
            children, idle = list(self._all), list(self._idle)
            self._all.clear()
            self._idle.clear()
        closing = idle if self._settings.hooks.lifespan or is_observed() else []
        for child in children:
            if child in closing:
                child.request_exit()
            else:
                child.kill()
        self.stop_notice.release_soon()
        deadline = time.monotonic() + CLOSE_TIMEOUT_SECS
        for child in idle:
            child.wait_for_exit(deadline)  # even a killed one, whose threads may have logged since its last job
            child.kill()
        for child in idle:
            child.close()
        deadline = time.monotonic() + min(max(wait_secs, _MIN_EXIT_SECS), _EXIT_TIMEOUT_SECS)
        for child in children:
            child.closed.wait(max(deadline - time.monotonic(), 0))
        self.stop_notice.close()

    def _acquire(self) -> _Child:
        with self._lock:
            if self._is_stopped:
                raise OSError("the worker has stopped")
            while self._idle:
                child = self._idle.pop()
                if child.is_alive():
                    return child
                self._all.discard(child)
                child.close()
            child = _Child(self._settings, self._on_context, self.lock_file, self.stop_notice)
            self._all.add(child)
            return child

    def _release(self, child: _Child) -> None:
        with self._lock:
            discard = child.is_killed or child.is_interrupted or self._is_stopped
            if discard:
                self._all.discard(child)
            else:
                self._idle.append(child)
        if discard:
            child.kill()
            child.close()


def _require_sendable(subject: str, value: object, definitions: Sequence[object]) -> None:
    """Raise ConfigError unless a child can receive `value`, which refers to `definitions` by name."""
    try:
        ForkingPickler.dumps(value)
    except Exception as error:
        raise ConfigError(f"with process=True, {subject} must be defined at module level: {error}") from error
    if any(getattr(each, "__module__", None) == "__main__" for each in definitions):
        require_importable(subject, "__main__")


_live_pools: WeakSet[ProcessPool] = WeakSet()


@atexit.register
def _stop_all() -> None:
    """Kill the children of workers that have not finished stopping when the program exits."""
    for pool in list(_live_pools):
        pool.stop()


class _Child:
    """One child process and its pipe. A dedicated thread writes to the pipe, so senders never block.

    Owned by the thread that acquired it from the pool. Other threads may only call `kill` and `stack`.
    """

    def __init__(
        self,
        settings: ChildSettings,
        on_context: Callable[[RunningJob, bytes], None],
        lock_file: LockFile | None,
        stop_notice: StopNotice,
    ) -> None:
        self._on_context = on_context
        reserve_standard_descriptors()
        context = multiprocessing.get_context("spawn")
        notice = None if IS_WINDOWS else stop_notice.reader()
        self._connection, child_end = context.Pipe()
        self._dumps, dump_end = context.Pipe(duplex=IS_WINDOWS)
        self._process = context.Process(
            target=serve,
            args=(child_end, dump_end, settings, LogLevels.capture(), notice, lock_file and lock_file.share()),
            daemon=False,  # daemonic processes cannot have children
            name="telha-task",
        )
        self._outbox: SimpleQueue[bytes | None] = SimpleQueue()
        self._lock = threading.RLock()
        self._job: RunningJob | None = None
        self._job_number = pipe.NO_JOB
        self.has_started = False
        self._group = 0
        self._exit_reason = ""
        self.is_killed = False
        self.is_interrupted = False
        """The signal of `stack` may have made the handler return, which must not spare its descendants."""
        self.closed = threading.Event()
        self._writer = threading.Thread(target=self._write, daemon=True, name="telha-pipe")
        try:
            self._writer.start()
            _start(self._process)
        except BaseException:
            self._outbox.put(None)
            self._connection.close()
            self._dumps.close()
            raise
        finally:
            child_end.close()
            dump_end.close()
        assert self._process.pid is not None
        self.pid = self._process.pid
        if sys.platform == "win32":
            self._exit_fd = self._process.sentinel
            self._job_object = JobObject(self._process.sentinel)
        else:
            self._exit_fd = _open_exit_fd(self._process)

    def run(
        self,
        holder: RunningJob,
        bodies: dict[RunningJob, bytes],
        contexts: dict[RunningJob, bytes],
        outcomes: dict[RunningJob, Outcome],
        on_start: Callable[[RunningJob], None],
    ) -> None:
        """Run one job or batch, and add to `outcomes`. Raises any exception if the child dies or sends bad data."""
        with self._lock:
            self._job = holder
        holder.kill_process = lambda: self._stop(holder)
        try:
            if not (holder.has_outcome or holder.is_interrupted):  # either may have come before `kill_process` was set
                self._receive(self._send(bodies, contexts), outcomes, partial(on_start, holder))
        finally:
            with self._lock:
                self._job = None
            holder.kill_process = lambda: None  # the closure above forms a cycle with the job
            for job in bodies:
                if job._output is not None and job not in outcomes and not job.lost:  # the child has died
                    with suppress(JobError):
                        _writer_of(job).close()
            detach_output(bodies)

    def stack(self, holder: RunningJob) -> list[FrameSummary]:
        """Return the child's stack if it is running this job."""
        with self._lock:
            if self._job is not holder or self.is_killed:
                return []
            self.is_interrupted = True
            return process_stack(self.pid, self._dumps)

    def request_exit(self) -> None:
        """Ask an idle child to close its resources and exit."""
        self._outbox.put(pipe.encode_message(pipe.CLOSE, pipe.NO_JOB))

    def wait_for_exit(self, deadline: float) -> None:
        """Pass on the child's log records until it exits or the monotonic `deadline` passes."""
        with suppress(Exception):  # EOFError once it has exited, or malformed data
            while ready := wait([self._connection, self._exit_fd], max(deadline - time.monotonic(), 0)):
                if self._connection not in ready or time.monotonic() > deadline + _EXIT_TIMEOUT_SECS:
                    return
                tag, _, content = pipe.decode_message(self._connection.recv_bytes(pipe.MAX_MESSAGE_BYTES))
                if tag == pipe.LOG:
                    _log(None, content)
            log.error("process %d did not close its resources within %g s", self.pid, CLOSE_TIMEOUT_SECS)

    def kill(self) -> None:
        """Kill the child and its descendants, and shut down the pipe. Waits for none of them."""
        with self._lock:  # `close` must not free the descriptor for reuse in the meantime
            was_killed, self.is_killed = self.is_killed, True
            if sys.platform == "win32":
                if not was_killed:
                    with suppress(OSError):  # it is exiting
                        self._process.kill()
                    self._job_object.close()
                return
            is_pid_reused = self._process.exitcode is not None and process_exists(self.pid)
            if not (was_killed or is_pid_reused):
                kill_with_descendants(self.pid, self._group)
            self._process.kill()  # the handler may have moved it to another group
            with suppress(OSError):
                _shutdown(self._connection)

    def is_alive(self) -> bool:
        return self._process.is_alive()

    def close(self) -> str:
        """Wait for the child to exit, killing it if necessary, and free its resources. Returns the exit reason."""
        if not self.closed.is_set():
            wait([self._exit_fd], _EXIT_TIMEOUT_SECS)
            code = self._process.exitcode
            self._exit_reason = "its pipe was closed" if code is None else describe_exit(code)
            self.kill()
            wait([self._exit_fd], _EXIT_TIMEOUT_SECS)
            self._outbox.put(None)
            self._writer.join()
            with self._lock:
                self._connection.close()
                self._dumps.close()
            if self._exit_fd != self._process.sentinel:
                os.close(self._exit_fd)
            self._process.join(0)
            self.closed.set()
        return self._exit_reason

    def failure_outcome(self, error: Exception) -> Failed:
        """Close the child after `run` raised `error`, and return the job's outcome."""
        if isinstance(error, (EOFError, ConnectionError)):
            reason = self.close()
        else:
            self.kill()
            self.close()
            reason = f"what it sent cannot be read: {format_error(error)}"
        if self.has_started:
            return Failed(f"the process of the handler died: {reason}", cause="crash")
        return Failed(f"the process could not start: {reason}; {_MAIN_GUARD_HINT}")

    def _stop(self, job: RunningJob) -> None:
        """Kill the child unless it has already finished this job."""
        with self._lock:
            if self._job is job:
                self.kill()

    def _send(self, bodies: dict[RunningJob, bytes], contexts: dict[RunningJob, bytes]) -> dict[int, RunningJob]:
        """Send the jobs for one call of the handler, and return them by number."""
        jobs = dict(enumerate(bodies, self._job_number + 1))
        self._job_number += len(jobs)
        for number, job in jobs.items():
            if job in contexts:
                self._outbox.put(pipe.encode_message(pipe.CONTEXT, number, contexts[job]))
            tag = pipe.JOB if number == self._job_number else pipe.BATCHED_JOB
            self._outbox.put(pipe.encode_message(tag, number, bodies[job]))
        for number, job in jobs.items():
            job.lost.on_set(partial(self._send_lost, ref(job.lost), number))
        return jobs

    def _receive(
        self, jobs: dict[int, RunningJob], outcomes: dict[RunningJob, Outcome], on_start: Callable[[], None]
    ) -> None:
        """Serve the child's requests until every job has moved from `jobs` to `outcomes`."""
        while jobs:
            if self._connection not in wait([self._connection, self._exit_fd]):
                raise EOFError  # the child is dead, although a grandchild may keep the pipe open
            tag, number, content = pipe.decode_message(self._connection.recv_bytes(pipe.MAX_MESSAGE_BYTES))
            job = jobs.get(number)
            if tag == pipe.HELLO:
                if not self.has_started:
                    self.has_started, self._group = True, int(content)
                elif job is not None:
                    on_start()
            elif tag == pipe.LOG:
                _log(job, content)
            elif number > self._job_number:
                raise ValueError(f"there is no job {number} yet")
            elif job is not None:  # ignore messages from leftover threads of earlier handlers
                outcome = pipe.decode_outcome(tag, content)
                if outcome is None:
                    self._handle_request(job, number, tag, content)
                else:
                    outcomes[jobs.pop(number)] = outcome

    def _handle_request(self, job: RunningJob, number: int, tag: bytes, content: bytes) -> None:
        if tag == pipe.PROGRESS:
            job._report_progress(pipe.decode_progress(content))
            return
        if tag == pipe.CONTEXT:
            self._on_context(job, content)
            return
        if tag == pipe.COST:
            job.report_cost(int(content))
            return
        if tag == pipe.EMIT:
            _writer_of(job).extend(content.splitlines())
            return
        error = b""
        try:
            if tag == pipe.CHECKPOINT:
                continuation, durable = pipe.decode_checkpoint(content)
                job.checkpoint(continuation, durable=durable)
            elif tag == pipe.STATS:
                job.stats(content.decode())
            elif tag == pipe.CONFIRM_LEASE:
                if not job._confirm_lease():
                    raise JobError("the lease has ended")
            elif tag == pipe.EMIT_CHECKED:
                _writer_of(job).add(content)
            elif tag == pipe.OPEN_OUTPUT:
                job._output = OutputWriter(job)
                job._output.open()
            elif tag == pipe.CLOSE_OUTPUT:
                _writer_of(job).close()
            else:
                raise ValueError(f"no message begins with {tag!r}")
        except JobError as rejection:
            error = pipe.encode_error(rejection)
        self._outbox.put(pipe.encode_message(pipe.REPLY, number, error))

    def _send_lost(self, lost: ref[Lost], number: int) -> None:
        """The flag holds this callback, so a strong reference to it or its job would form a cycle."""
        if (flag := lost()) is not None:
            self._outbox.put(pipe.encode_message(pipe.LOST, number, (flag.reason or "lost").encode()))

    def _write(self) -> None:
        while (message := self._outbox.get()) is not None:
            try:
                self._connection.send_bytes(message)
            except Exception:  # noqa: BLE001  # wake the reader, which reports the failure
                with suppress(OSError):
                    _shutdown(self._connection)


def _start(process: BaseProcess) -> None:
    """Start the process with SIGNALS blocked, so that a signal to the process group cannot kill it during startup."""
    if sys.platform == "win32":
        process.start()
        return
    old_mask = signal.pthread_sigmask(signal.SIG_BLOCK, ())
    resource_tracker.ensure_running()  # otherwise start() launches the tracker, which unblocks the signals
    signal.pthread_sigmask(signal.SIG_BLOCK, SIGNALS)
    try:
        process.start()
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, old_mask)


def _open_exit_fd(process: BaseProcess) -> int:
    """Return a descriptor that becomes readable on exit. The sentinel is a last resort: descendants keep it open."""
    assert process.pid is not None
    if IS_LINUX:
        with suppress(ImportError, OSError):  # no pidfd support, or the process has already exited
            return pidfd_open(process.pid)
    with suppress(OSError, RuntimeError), ExitStack() as on_error:  # out of descriptors or threads
        reader, writer = map(on_error.enter_context, socket.socketpair())
        threading.Thread(target=_report_exit, args=(process, writer), daemon=True, name="telha-exit").start()
        on_error.pop_all()
        return reader.detach()
    return process.sentinel


def _report_exit(process: BaseProcess, writer: socket.socket) -> None:
    with writer, suppress(OSError):
        process.join()
        writer.shutdown(socket.SHUT_WR)


def _shutdown(connection: Connection) -> None:
    """Wake blocked readers and writers, even if other processes hold the far end."""
    if IS_WINDOWS:  # a named pipe, which only the child holds
        return
    with socket.socket(fileno=os.dup(connection.fileno())) as sock:
        sock.shutdown(socket.SHUT_RDWR)


def _log(job: RunningJob | None, content: bytes) -> None:
    token = running.set(job)
    try:
        deliver(content)
    finally:
        running.reset(token)


def _writer_of(job: RunningJob) -> OutputWriter:
    if not isinstance(job._output, OutputWriter):
        raise ValueError("the job's output is not open")
    return job._output
