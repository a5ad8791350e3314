"""Runs several worker processes as one: starts them, restarts those that exit and shuts them down together.

The supervisor neither imports the application nor opens the queue. `supervisor_link.py` describes the messages.
"""

from __future__ import annotations

import json
import logging
import math
import os
import selectors
import signal
import socket
import subprocess
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from typing import Any

from telha_queue._internal.platform import IS_LINUX
from telha_queue._internal.process import describe_exit
from telha_queue.errors import ConfigError
from telha_queue.worker.leasing.lock_file import record_cause
from telha_queue.worker.lifecycle.run_loop import EXIT_DRAINED, EXIT_NOT_DRAINED, EXIT_REJECTED, EXIT_UNHEALTHY
from telha_queue.worker.logs import PROCESS_VARIABLE
from telha_queue.worker.monitoring.group_status import GroupStatus
from telha_queue.worker.monitoring.health import HealthServer
from telha_queue.worker.monitoring.status import StatusLine
from telha_queue.worker.processes.cpus import usable_cpus
from telha_queue.worker.processes.signals import ShutdownSignals
from telha_queue.worker.processes.supervisor_link import LINK_VARIABLE, LOAD, START, START_REPORTING, WAIT_VARIABLE

log = logging.getLogger("telha_queue.worker")

MIN_RESTART_SECS, MAX_RESTART_SECS = 0.1, 30.0
STABLE_SECS = 10.0
"""A process that has worked this long restarts after the minimum delay."""
KILL_AFTER_SECS = 15.0
"""Time after the grace period in which a process must release its jobs and exit."""


def restart_delay_secs(previous_secs: float, worked_secs: float) -> float:
    """Return the delay before replacing a process that itself was started after a delay of `previous_secs`."""
    if worked_secs >= STABLE_SECS:
        return MIN_RESTART_SECS
    return min(max(2 * previous_secs, MIN_RESTART_SECS), MAX_RESTART_SECS)


@dataclass(eq=False)
class _Child:
    """One worker process. Times are on the monotonic clock."""

    number: int
    process: subprocess.Popen[bytes]
    sock: socket.socket
    partial_line: bytes = b""
    started_at: float | None = None
    """When it was allowed to lease; None while it loads the application."""
    grace_secs: float = 0.0
    kill_at: float = math.inf
    is_recycled: bool = False
    has_leased: bool = False
    """Known only if it is recycled."""
    lock_file: str | None = None
    resources: ExitStack = field(default_factory=ExitStack)


class Supervisor:
    """Keeps `count` processes of `command` running. Each must use a `SupervisorLink` and call `Worker.run`.

    The first process loads the application alone, so that an error is reported once. Meanwhile, the other CPUs start
    the interpreters of further processes.

    `on_stop` receives the grace period whenever the processes must stop. It may be called in a signal handler.
    """

    def __init__(
        self, command: Sequence[str], count: int, on_stop: Callable[[float], None] = lambda grace_secs: None
    ) -> None:
        self._on_stop = on_stop
        self._command = command
        self._count = count
        self._children: list[_Child] = []
        self._start_at = dict.fromkeys(range(1, min(count, usable_cpus()) + 1), 0.0)
        self._delay_secs: dict[int, float] = {}
        """The latest restart delay of each process number that has been restarted."""
        self._has_loaded = False
        self._status = GroupStatus()
        self._status_line = StatusLine(self._status, self._status.full_limits)
        self._health: HealthServer | None = None
        self._selector = selectors.PollSelector()
        self._is_hurried = False
        self._failure_code = 0
        self._drain_code = EXIT_DRAINED

    def run(self) -> int:
        """Supervise until signalled, like `Worker.run`, and return the exit code. Call it from the main thread.

        Raises ConfigError if the health endpoint cannot listen, and OSError if the first process cannot be created.
        """
        with ShutdownSignals(lambda: self._on_stop(0), on_first=self._request_stop) as signals, ExitStack() as cleanup:
            old_handler = signal.signal(signal.SIGCHLD, lambda number, frame: None)  # only to wake the selector
            cleanup.callback(signal.signal, signal.SIGCHLD, old_handler)
            cleanup.callback(self._close)
            self._selector.register(signals, selectors.EVENT_READ)
            while self._children or self._start_at:
                events = self._selector.select(self._timeout_secs())
                signals.drain()
                exited = [child for child in self._children if child.process.poll() is not None]
                if signals.is_received:  # checked after polling, since the same signal may have ended a child
                    self._stop()
                if signals.is_repeated:
                    self._hurry()
                for key, _ in events:
                    if key.data is not None:
                        self._read(key.data)
                for child in exited:
                    self._on_exit(child)
                self._run_timers()
                if self._has_loaded and not self._status.is_stopping:
                    self._status_line.refresh()
        return self._failure_code or self._drain_code

    def _timeout_secs(self) -> float:
        """Return the time until the next timer, but at most a second, in case SIGCHLD was inherited blocked."""
        next_at = min([*self._start_at.values(), *(child.kill_at for child in self._children)])
        return min(next_at - time.monotonic(), 1.0)

    def _run_timers(self) -> None:
        now = time.monotonic()
        for child in self._children:
            if child.kill_at <= now:
                child.process.kill()  # first, because the log may have stalled
                child.kill_at = math.inf
                log.error("process %d (pid %d) did not stop in time; killing it", child.number, child.process.pid)
        for number in [number for number, at in self._start_at.items() if at <= now]:
            del self._start_at[number]
            try:
                self._spawn(number)
            except OSError as error:
                if number == 1 and not self._has_loaded:
                    raise
                self._schedule_restart(number, f"process {number} could not be created: {error}", 0)

    def _spawn(self, number: int) -> None:
        sock, child_end = socket.socketpair()
        with child_end, ExitStack() as on_error:
            on_error.enter_context(sock)
            link = f"{child_end.fileno()} {os.getpid()} {self._count}"
            environment = {**os.environ, LINK_VARIABLE: link, PROCESS_VARIABLE: str(number)}
            if number > 1 and not self._has_loaded:
                environment[WAIT_VARIABLE] = "1"
            process = subprocess.Popen(self._command, env=environment, pass_fds=[child_end.fileno()])
            on_error.pop_all()
        sock.setblocking(False)
        child = _Child(number, process, sock)
        child.resources.enter_context(sock)
        if not IS_LINUX:  # where the kernel does not kill it with its supervisor, a shell does
            with suppress(OSError):  # the closed socket still stops a worker that is not hung
                command = ["/bin/sh", "-c", f"read line; kill -s KILL {process.pid}"]
                watchdog = subprocess.Popen(command, stdin=subprocess.PIPE, start_new_session=True)
                child.resources.enter_context(watchdog)
                child.resources.callback(watchdog.kill)
        self._children.append(child)
        self._selector.register(sock, selectors.EVENT_READ, child)

    def _read(self, child: _Child) -> None:
        """Handle the messages that have arrived."""
        while child.sock in self._selector.get_map():
            try:
                data = child.sock.recv(1 << 16)
            except BlockingIOError:
                return
            except ConnectionError:
                data = b""
            if not data:
                self._selector.unregister(child.sock)
                if not self._status.is_stopping:  # its worker has ended, but a hung thread could delay the restart
                    child.kill_at = time.monotonic() + KILL_AFTER_SECS
            *lines, child.partial_line = (child.partial_line + data).split(b"\n")
            for line in lines:
                self._on_message(child, json.loads(line))

    def _on_message(self, child: _Child, message: dict[str, Any]) -> None:
        if "status" in message:
            self._status.update(child.number, child.process.pid, message["status"])
        elif "lock_file" in message:
            child.lock_file = message["lock_file"]
        elif "rejected" in message:
            self._fail(EXIT_REJECTED)
        elif "recycled" in message:
            child.is_recycled, child.has_leased = True, message["recycled"] > 0
        elif "loaded" in message and not self._status.is_stopping:
            if not self._has_loaded:
                self._on_first_load(message["loaded"]["health"], message["loaded"]["health_public"])
            child.started_at, child.grace_secs = time.monotonic(), message["loaded"]["grace_secs"]
            is_watched = self._health is not None or self._status_line.is_shown
            with suppress(OSError):  # the process has died
                child.sock.send(START_REPORTING if is_watched else START)

    def _on_first_load(self, health: str | None, is_health_public: bool) -> None:
        if health is not None:
            self._health = HealthServer(self._status, health, is_health_public)
            self._health.start()
        self._has_loaded = True
        self._start_at = dict.fromkeys(range(2, self._count + 1), 0.0)
        for child in self._children:
            if child.number > 1:
                del self._start_at[child.number]
                with suppress(OSError):  # the process has died
                    child.sock.send(LOAD)
        endpoint = "" if self._health is None else f"; health endpoint at {self._health.address}"
        log.info("supervisor %s started with --processes %d%s", self._status.worker_id, self._count, endpoint)

    def _on_exit(self, child: _Child) -> None:
        self._read(child)
        with suppress(KeyError):  # still registered only if a fork of the child keeps the socket open
            self._selector.unregister(child.sock)
        child.resources.close()
        self._children.remove(child)
        self._status.retire(child.number)
        code = child.process.returncode
        if child.lock_file is not None:
            record_cause(child.lock_file, describe_exit(code))
        event = f"process {child.number} (pid {child.process.pid}) ended with {describe_exit(code)}"
        if self._status.is_stopping:
            if code and child.started_at is not None and not child.is_recycled and not self._failure_code:
                log.warning("%s", event)
                self._drain_code = max(self._drain_code, code if code == EXIT_UNHEALTHY else EXIT_NOT_DRAINED)
        elif child.is_recycled and child.has_leased:
            self._start_at[child.number] = self._delay_secs[child.number] = 0.0
            self._status.recycles += 1
            log.info("process %d (pid %d) reached its memory limit; replacing it", child.number, child.process.pid)
        elif child.started_at is not None:
            if child.is_recycled:  # its replacement may do the same
                event = (
                    f"process {child.number} (pid {child.process.pid}) reached its memory limit without running a job; "
                    "raise --max-memory if this repeats"
                )
            self._schedule_restart(child.number, event, time.monotonic() - child.started_at)
        elif child.number == 1 and not self._has_loaded:
            if code <= 0:
                raise ConfigError(f"{event} while loading the application")
            self._fail(code)  # the process has printed the reason
        elif code > 0 and child.number not in self._delay_secs:
            log.error("%s while loading; the application must be able to run in several processes at once", event)
            self._fail(code)
        else:  # a broken deployment or an unreachable server must not stop the processes that still work
            self._schedule_restart(child.number, f"{event} while loading", 0)

    def _schedule_restart(self, number: int, event: str, worked_secs: float) -> None:
        delay_secs = self._delay_secs[number] = restart_delay_secs(self._delay_secs.get(number, 0), worked_secs)
        self._start_at[number] = time.monotonic() + delay_secs
        self._status.restarts += 1
        log.warning("%s; restarting in %g s", event, delay_secs)

    def _fail(self, code: int) -> None:
        self._failure_code = self._failure_code or code
        self._stop()

    def _stop(self) -> None:
        if self._status.is_stopping:
            return
        self._status.is_stopping = True
        self._start_at.clear()
        self._request_stop()
        for child in self._children:
            child.kill_at = min(child.kill_at, time.monotonic() + child.grace_secs + KILL_AFTER_SECS)
            if child.started_at is None:
                child.process.terminate()

    def _request_stop(self) -> None:
        """Ask the processes to stop. The signal handler does so too, because the loop may be blocked in a log call."""
        self._on_stop(max((child.grace_secs for child in self._children), default=0))
        for child in self._children:
            with suppress(OSError):
                child.sock.shutdown(socket.SHUT_WR)

    def _hurry(self) -> None:
        if self._is_hurried:
            return
        self._is_hurried = True
        for child in self._children:
            child.kill_at = min(child.kill_at, time.monotonic() + KILL_AFTER_SECS)
            for number in (signal.SIGTERM, signal.SIGINT):  # two of the same signal could be merged into one
                child.process.send_signal(number)

    def _close(self) -> None:
        for child in self._children:  # only after an exception
            child.process.kill()
            child.process.wait()
            child.resources.close()
        if self._health is not None:
            self._health.stop()
        self._status_line.close()
