"""Main program of a child process in the `ProcessPool`. Runs one handler at a time.

The child never opens the queue: job operations go to the worker through a pipe, and when the pipe closes the child
dies with its descendants. It survives SIGNALS from a terminal or systemd, because the worker coordinates the shutdown.
"""

from __future__ import annotations

import errno
import logging
import os
import signal
import socket
import sys
import tempfile
import threading
import time
import traceback
from contextlib import suppress
from functools import partial
from multiprocessing import parent_process
from multiprocessing.connection import Connection
from queue import SimpleQueue
from typing import NamedTuple

from telha_queue._internal.locks import renew_in_forks
from telha_queue._internal.platform import HANGUP_SIGNAL, IS_LINUX, IS_WINDOWS
from telha_queue.errors import ConfigError, JobError
from telha_queue.facade.running_jobs import RevocableJob, running_record
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.tasks.forks import ForkBoundary, flush_output
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import Failed, Outcome, failure_of, free_locals
from telha_queue.tasks.retry_classification import ErrorRules, classify_exception
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.event_loop import LoopThread
from telha_queue.worker.execution.inherited_locks import free_locks_in_forks
from telha_queue.worker.execution.invoker import Invoker
from telha_queue.worker.execution.stacks import serve_stacks
from telha_queue.worker.hooks import Hooks
from telha_queue.worker.logs import line_buffer_stdout
from telha_queue.worker.monitoring.telemetry import flush_telemetry, is_observed
from telha_queue.worker.processes import pipe
from telha_queue.worker.processes.descendants import kill_group_on_close, kill_with_descendants, track_descendants
from telha_queue.worker.processes.log_forwarding import Forwarder, LogLevels
from telha_queue.worker.processes.signals import SIGNALS, fork_resets, restore_in_fork

_BURST_SECS, _BURST_BYTES = 0.005, 256 * 1024


class ChildSettings(NamedTuple):
    """What a child needs to know about its worker. `multiprocessing` passes functions and classes by name."""

    task_paths: dict[str, tuple[str, str, object]]
    """The arguments of `pipe.import_task` for each kind."""
    timed_kinds: frozenset[str]
    """The kinds that have a timeout, which may come from the worker's policy."""
    rules: ErrorRules
    hooks: Hooks


class _ChildJob(Job, RevocableJob):
    """A job that sends its operations to the worker, which also buffers its progress.

    Thread-safe. Threads started by the handler may still call it after the attempt has finished.
    """

    def __init__(self, record: JobRecord, max_attempts: int, channel: _Channel, number: int, context: bytes) -> None:
        super().__init__(record)
        self._max_attempts = max_attempts
        self._channel = channel
        self.number = number
        self._context = context
        self._request_lock = threading.Lock()
        self._replies: SimpleQueue[JobError | None] = SimpleQueue()
        self._is_closed = False

    @property
    def queue(self) -> Queue:
        raise JobError("job.queue is not available with process=True; use it from a thread or async task")

    def _attempt_limit(self) -> int:
        return self._max_attempts

    def checkpoint(self, continuation: bytes, *, durable: bool = True) -> None:
        self._require_task_process("checkpoint()")
        if (output := self._output) is not None:
            output.flush()
        self._request(pipe.CHECKPOINT, pipe.encode_checkpoint(continuation, durable))

    def stats(self, detail: str) -> None:
        self._require_task_process("stats()")
        self._request(pipe.STATS, detail.encode())

    @property
    def _is_running(self) -> bool:
        return not self._is_closed

    def _confirm_lease(self) -> bool:
        if os.getpid() != self._channel.pid:  # the worker's reply would go to the task's process
            return False
        try:
            self._request(pipe.CONFIRM_LEASE, b"")
        except JobError as error:
            if type(error) is not JobError:  # a plain one means only that the lease or the attempt has ended
                raise
            return False
        return True

    def _require_task_process(self, call: str) -> None:
        """A fork would wait forever for the worker's reply, which the task's process reads."""
        if os.getpid() != self._channel.pid:
            raise JobError(f"{call} is not available in a fork of a task with process=True; call it in the handler")

    def _report_progress(self, update: tuple[float, str | None] | None) -> None:
        if not self._is_closed:
            self._channel.send(pipe.encode_message(pipe.PROGRESS, self.number, pipe.encode_progress(update)))

    def _report_cost(self, cost: int) -> None:
        if not self._is_closed:
            self._channel.send(pipe.encode_message(pipe.COST, self.number, b"%d" % cost))

    def _forwarded_output(self) -> _ChildOutput:
        return _ChildOutput(self)

    def deliver_reply(self, error: JobError | None) -> None:
        """Deliver the worker's reply to the waiting request. None means success."""
        self._replies.put(error)

    def close(self) -> None:
        """Fail the pending request, if any, and all later ones."""
        self._is_closed = True
        self._replies.put(_finished_error())

    def _request(self, tag: bytes, body: bytes) -> None:
        message = pipe.encode_message(tag, self.number, body)
        with self._request_lock:  # replies carry no request ID, so only one request may be in flight
            if self._is_closed:
                raise _finished_error()
            self._channel.send(message)
            error = self._replies.get()
        if error is not None:
            raise error


class _ChildOutput:
    """Forwards to the worker's `OutputWriter`. Items that closely follow another share a message. Thread-safe."""

    def __init__(self, job: _ChildJob) -> None:
        self.pid = os.getpid()
        self._job = job
        self._lock = threading.RLock()
        self._lines = bytearray()
        self._accepted_bytes, self._sent_at = 0, 0.0

    def open(self) -> None:
        self._job._request(pipe.OPEN_OUTPUT, b"")

    def add(self, item: bytes) -> None:
        with self._lock:
            if len(item) > self._accepted_bytes:  # only the worker knows the size limit, so wait for its reply
                self.flush()
                self._job._request(pipe.EMIT_CHECKED, item)
                self._accepted_bytes = len(item)
                return
            is_first = not self._lines
            self._lines += item + b"\n"
            if len(self._lines) > _BURST_BYTES or time.monotonic() > self._sent_at + _BURST_SECS:
                self.flush()
            elif is_first:
                threading.Timer(_BURST_SECS, self.flush).start()

    def flush(self) -> None:
        with self._lock:
            if self._lines:
                self._job._channel.send(pipe.encode_message(pipe.EMIT, self._job.number, bytes(self._lines)))
                self._lines, self._sent_at = bytearray(), time.monotonic()

    def close(self) -> None:
        self.flush()
        self._job._request(pipe.CLOSE_OUTPUT, b"")

    def stop(self) -> None:
        """The worker stops its writer when the attempt ends."""


def _finished_error() -> JobError:
    return JobError("the attempt has already finished")


class _Channel:
    """The child's end of the pipe, with a thread that reads the worker's messages."""

    def __init__(self, connection: Connection, group: int) -> None:
        self.group = group
        self.pid = os.getpid()
        self._connection = connection
        self._send_lock = renew_in_forks(threading.Lock())
        # Only Linux can lock a socket, and Windows has no forks.
        self._fork_lock = connection if IS_LINUX or IS_WINDOWS else tempfile.TemporaryFile()  # noqa: SIM115
        self.calls: SimpleQueue[list[_ChildJob]] = SimpleQueue()
        """The jobs for each call of a handler. An empty list asks the process to exit."""
        self._contexts: dict[int, bytes] = {}
        self._incoming: dict[int, _ChildJob] = {}
        self._active: dict[int, _ChildJob] = {}
        threading.Thread(target=self._read, daemon=True, name="telha-pipe").start()

    def send(self, message: bytes) -> None:
        with self._send_lock:
            self._lock_pipe(True)
            try:
                self._connection.send_bytes(message)
            finally:
                self._lock_pipe(False)

    def _lock_pipe(self, is_locked: bool) -> None:
        """Exclude the handler's forks, which send their log records here too."""
        if sys.platform != "win32":
            import fcntl  # Windows lacks it

            with suppress(OSError):  # a sandbox may lack the call
                fcntl.lockf(self._fork_lock.fileno(), fcntl.LOCK_EX if is_locked else fcntl.LOCK_UN)

    def end_call(self) -> None:
        """Forget the current jobs. Must precede their outcomes, after which the next jobs may arrive."""
        self._active = {}

    def send_log(self, body: bytes) -> None:
        """Send a log record, with the current job's number if called from its handler's context."""
        record = running_record()
        number = next((number for number, job in self._active.items() if job.record is record), pipe.NO_JOB)
        self.send(pipe.encode_message(pipe.LOG, number, body))

    def _read(self) -> None:
        try:
            while True:
                self._dispatch(*pipe.decode_message(self._connection.recv_bytes()))
        except (EOFError, OSError) as error:  # no result can be delivered
            if getattr(error, "errno", None) != errno.EBADF:  # the worker has exited, and so cannot kill them
                kill_with_descendants(os.getpid(), self.group)
            os._exit(0)
        except BaseException:  # noqa: BLE001  # the process is unreachable without this thread
            _die()

    def _dispatch(self, tag: bytes, number: int, body: bytes) -> None:
        if tag in (pipe.JOB, pipe.BATCHED_JOB):
            self._incoming[number] = _ChildJob(*pipe.decode_job(body), self, number, self._contexts.pop(number, b""))
            if tag == pipe.JOB:
                self._active, self._incoming = self._incoming, {}
                self.calls.put(list(self._active.values()))
        elif tag == pipe.CONTEXT:
            self._contexts[number] = body
        elif tag == pipe.CLOSE:
            self.calls.put([])
        elif (job := self._active.get(number)) is not None:  # ignore messages about earlier jobs
            if tag == pipe.REPLY:
                job.deliver_reply(pipe.decode_error(body) if body else None)
            else:
                job.lost.set(body.decode())


def serve(
    connection: Connection,
    dumps: Connection,
    settings: ChildSettings,
    levels: LogLevels,
    notice: socket.socket | None,
    lock: object = None,
) -> None:
    """Run jobs until the pipe closes or the worker sends CLOSE.

    `notice` is from `StopNotice.reader`, except on Windows. `lock` is from `LockFile.share`.
    """
    _install_signal_handlers()
    if notice is not None:
        notice.set_inheritable(False)
        fork_resets[__name__] = partial(_restore_signal_handlers, notice)
    free_locks_in_forks()
    serve_stacks(dumps)
    line_buffer_stdout()
    try:
        channel = _Channel(connection, track_descendants())
        channel.send(pipe.encode_message(pipe.HELLO, pipe.NO_JOB, b"%d" % channel.group))
        logs = Forwarder(levels, channel.send_log)
        logs.install()  # `multiprocessing` has already imported the main module
        _Runner(channel, settings, logs).run()
    except BaseException:  # noqa: BLE001  # exit immediately: leftover handler threads would keep the pipe open
        _die()
    os._exit(0)


class _Runner:
    """Calls handlers in the child's main thread."""

    def __init__(self, channel: _Channel, settings: ChildSettings, logs: Forwarder) -> None:
        self._logs = logs
        self._is_open = False
        self._channel = channel
        self._settings = settings
        self._invoker = Invoker(settings.hooks, settings.rules, None, LoopThread())
        self._telemetry = self._invoker.telemetry
        self._tasks: dict[str, AnyTask] = {}

    def run(self) -> None:
        call, boundary = self._channel.calls.get(), ForkBoundary()
        if self._channel.group and (worker := parent_process()):  # only now has it finished writing to the sentinel
            kill_group_on_close(self._channel.group, worker.sentinel)
        while call:
            self._serve(call, boundary)
            del call  # an idle process must not keep the payloads
            call = self._channel.calls.get()
        self._invoker.lifespan.close()
        flush_telemetry()
        flush_output()

    def _serve(self, jobs: list[_ChildJob], boundary: ForkBoundary) -> None:
        with boundary:
            outcomes = self._call(jobs)
        if logging.root.handlers != [self._logs]:  # the task has configured logging, as an Alembic migration does
            self._logs.install()
        flush_output()
        self._channel.end_call()
        self._report(jobs, outcomes)

    def _report(self, jobs: list[_ChildJob], outcomes: list[Outcome]) -> None:
        for error in self._telemetry.errors(jobs):
            free_locals(error)
        for job, outcome in zip(jobs, outcomes, strict=True):
            job.close()
            if job._context and isinstance(outcome, Failed):
                self._channel.send(pipe.encode_message(pipe.CONTEXT, job.number, self._telemetry.export(job)))
            self._telemetry.end(job, outcome)
            self._channel.send(pipe.encode_outcome(job.number, outcome))

    def _call(self, jobs: list[_ChildJob]) -> list[Outcome]:
        kind, rules = jobs[0].kind, self._settings.rules
        try:
            if kind not in self._tasks:
                with self._logs.importing():
                    self._tasks[kind] = pipe.import_task(*self._settings.task_paths[kind])
            task = self._tasks[kind]
        except BaseException as error:  # noqa: BLE001  # importing the task's module can raise anything
            return [classify_exception(error, rules)] * len(jobs)
        try:
            self._invoker.open()
        except ConfigError as error:  # the jobs are not at fault, so the rules do not apply
            return [failure_of(error).prefixed("the process could not start: ")] * len(jobs)
        if not self._is_open:
            self._is_open = True
            self._logs.install()  # a resource may have set up logging
        if is_observed() or jobs[0]._context:
            self._telemetry.capture_base()  # importing the task may have added to it
            for job in jobs:
                self._telemetry.receive(job, job._context or b"{}")
        if kind in self._settings.timed_kinds:
            task._warm_up()
            self._channel.send(pipe.encode_message(pipe.HELLO, jobs[0].number))
        for job in jobs:
            job._task = task
        return self._invoker.call(task, jobs)


def _install_signal_handlers() -> None:
    """Install no-op signal handlers. SIG_IGN would be inherited by programs that a task starts."""
    for number in SIGNALS:
        if number == HANGUP_SIGNAL and signal.getsignal(number) is signal.SIG_IGN:
            continue  # under nohup, those programs must ignore it too
        signal.signal(number, lambda number, frame: None)
        if sys.platform != "win32":
            signal.siginterrupt(number, False)
    if sys.platform != "win32":
        signal.pthread_sigmask(signal.SIG_UNBLOCK, SIGNALS)  # the worker blocked them while it started this process


def _restore_signal_handlers(notice: socket.socket) -> None:
    """Restore the defaults in a process that a task has forked."""
    defaults = {signal.SIGINT: signal.default_int_handler, signal.SIGTERM: signal.SIG_DFL}
    if signal.getsignal(HANGUP_SIGNAL) is not signal.SIG_IGN:
        defaults[HANGUP_SIGNAL] = signal.SIG_DFL
    restore_in_fork(defaults, notice)


def _die() -> None:
    traceback.print_exc()
    os._exit(1)
