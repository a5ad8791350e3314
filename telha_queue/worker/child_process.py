"""Main program of a child process in the `ProcessPool`. Runs one handler at a time.

The child never opens the queue: job operations go to the worker through a pipe, and the child exits when the pipe
closes. It survives SIGNALS sent to the process group, because the worker coordinates the shutdown.
"""

from __future__ import annotations

import logging
import os
import signal
import sys
import threading
import traceback
from contextlib import suppress
from multiprocessing.connection import Connection
from queue import SimpleQueue

from telha_queue.errors import JobError
from telha_queue.queue import Queue
from telha_queue.worker import handler, pipe
from telha_queue.worker.job import Job
from telha_queue.worker.logs import current_job
from telha_queue.worker.retry_classification import ErrorRules, classify_exception
from telha_queue.worker.task import AnyTask

SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
"""The parent blocks these signals while spawning; the child unblocks them after installing its handlers."""


class _PipeBackend:
    """`JobBackend` that sends one job's operations to the worker.

    Thread-safe. Threads started by the handler may still call it after the attempt has finished.
    """

    def __init__(self, channel: _Channel, number: int) -> None:
        self._channel = channel
        self.number = number
        self._request_lock = threading.Lock()
        self._replies: SimpleQueue[JobError | None] = SimpleQueue()
        self._is_closed = False

    @property
    def queue(self) -> Queue:
        raise JobError("job.queue is not available with process=True; use it from a thread or async task")

    def checkpoint(self, continuation: bytes, durable: bool) -> None:
        self._request(pipe.CHECKPOINT, pipe.encode_checkpoint(continuation, durable))

    def stats(self, detail: str) -> None:
        self._request(pipe.STATS, detail.encode())

    def progress(self, update: tuple[float, str | None] | None) -> None:
        if not self._is_closed:
            self._channel.send(pipe.encode_message(pipe.PROGRESS, self.number, pipe.encode_progress(update)))

    def flush_progress(self) -> None:
        pass  # the worker throttles and flushes progress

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


def _finished_error() -> JobError:
    return JobError("the attempt has already finished")


class _Channel:
    """The child's end of the pipe, with a thread that reads the worker's messages."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._send_lock = threading.Lock()
        self.jobs: SimpleQueue[tuple[Job, _PipeBackend]] = SimpleQueue()
        self._active: tuple[Job, _PipeBackend] | None = None
        threading.Thread(target=self._read, daemon=True, name="telha-pipe").start()

    def send(self, message: bytes) -> None:
        with self._send_lock:
            self._connection.send_bytes(message)

    def current_job_number(self) -> int:
        """Return the current job's number if called from its handler's context, otherwise NO_JOB."""
        active = self._active
        return active[1].number if active is not None and current_job.get() is active[0].record else pipe.NO_JOB

    def _read(self) -> None:
        try:
            while True:
                self._dispatch(*pipe.decode_message(self._connection.recv_bytes()))
        except (EOFError, OSError):
            os._exit(0)  # the worker has exited, so no result can be delivered
        except BaseException:  # noqa: BLE001  # the process is unreachable without this thread
            _die()

    def _dispatch(self, tag: bytes, number: int, body: bytes) -> None:
        if tag == pipe.JOB:
            backend = _PipeBackend(self, number)
            self._active = Job(pipe.decode_job(body), backend), backend
            self.jobs.put(self._active)
        elif self._active is not None and self._active[1].number == number:  # ignore messages about earlier jobs
            job, backend = self._active
            if tag == pipe.REPLY:
                backend.deliver_reply(pipe.decode_error(body) if body else None)
            else:
                job.lost.set(body.decode())


class _PipeLogHandler(logging.Handler):
    """Forwards log records to the worker, which adds the job context and passes them to its own handlers."""

    def __init__(self, channel: _Channel) -> None:
        super().__init__()
        self._channel = channel

    def emit(self, record: logging.LogRecord) -> None:
        try:
            self._channel.send(
                pipe.encode_message(pipe.LOG, self._channel.current_job_number(), pipe.encode_log(record))
            )
        except Exception:  # noqa: BLE001  # a logging error must not fail the job
            self.handleError(record)


def serve(connection: Connection, tasks: dict[str, tuple[str, str]], rules: ErrorRules, log_level: int) -> None:
    """Run jobs until the pipe closes. `tasks` maps each kind to the module and qualified name of its task."""
    _install_signal_handlers()
    try:
        channel = _Channel(connection)
        channel.send(pipe.encode_message(pipe.HELLO, pipe.NO_JOB))
        logging.basicConfig(level=log_level, handlers=[_PipeLogHandler(channel)], force=True)
        _run_jobs(channel, tasks, rules)
    except BaseException:  # noqa: BLE001  # exit immediately: leftover handler threads would keep the pipe open
        _die()


def _run_jobs(channel: _Channel, tasks: dict[str, tuple[str, str]], rules: ErrorRules) -> None:
    pid = os.getpid()
    task_cache: dict[str, AnyTask] = {}
    while True:
        job, backend = channel.jobs.get()
        try:
            if job.kind not in task_cache:
                task_cache[job.kind] = pipe.import_task(*tasks[job.kind])
            task = task_cache[job.kind]
            has_timeout = task.limits.timeout_secs is not None or task.limits.progress_secs is not None
        except BaseException as error:  # noqa: BLE001  # importing the task's module can raise anything
            outcome = classify_exception(error, rules)
        else:
            if has_timeout:
                channel.send(pipe.encode_message(pipe.HELLO, backend.number))
            outcome = handler.call(task, job, rules, worker_id=None)
        if os.getpid() != pid:
            os._exit(0)  # the handler forked and the fork returned; only the original process reports the outcome
        backend.close()
        for stream in (sys.stdout, sys.stderr):
            with suppress(Exception):  # the handler may have closed the stream
                stream.flush()  # the process is eventually killed, which discards buffered output
        channel.send(pipe.encode_outcome(backend.number, outcome))


def _install_signal_handlers() -> None:
    """Install no-op signal handlers. SIG_IGN would be inherited by programs that a task starts."""
    for number in SIGNALS:
        if number == signal.SIGHUP and signal.getsignal(number) is signal.SIG_IGN:
            continue  # under nohup, those programs must ignore it too
        signal.signal(number, lambda number, frame: None)
        signal.siginterrupt(number, False)
    os.register_at_fork(after_in_child=_restore_signal_handlers)
    signal.pthread_sigmask(signal.SIG_UNBLOCK, SIGNALS)


def _restore_signal_handlers() -> None:
    """Restore the defaults in processes forked by a task: a multiprocessing pool stops its workers by signal."""
    signal.signal(signal.SIGINT, signal.default_int_handler)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    if signal.getsignal(signal.SIGHUP) is not signal.SIG_IGN:
        signal.signal(signal.SIGHUP, signal.SIG_DFL)


def _die() -> None:
    traceback.print_exc()
    os._exit(1)
