"""A supervised worker process's end of the socket to its `Supervisor`.

The worker sends lines of JSON, each an object with one key:

    loaded     the worker is built, has opened its resources and waits for one byte, START or START_REPORTING
    lock_file  the path of its lock file, in which the supervisor records how the process ended
    status     its `Worker.status` and its `full_limits`, periodically after START_REPORTING
    rejected   the server does not let it lease, which a restart would not fix
    recycled   it has exceeded its memory limit and finished its jobs; the value is how many it has leased in all

A process that is created beside the first one waits for the byte LOAD before it imports the application.
The supervisor requests a shutdown by closing its direction. A forwarded signal would count as the second one, and end
the grace period, whenever a terminal or systemd has signalled every process.
"""

from __future__ import annotations

import json
import os
import signal
import socket
import threading
from collections.abc import Callable
from contextlib import suppress
from contextvars import ContextVar
from typing import Any

from telha_queue._internal.parent_sockets import close_in_forks
from telha_queue._internal.platform import IS_LINUX, MSG_NOSIGNAL
from telha_queue.worker.execution.stop_deadline import StopDeadline
from telha_queue.worker.logs import PROCESS_VARIABLE

LINK_VARIABLE = "TELHA_WORKER_LINK"
"""Holds the socket's descriptor, the supervisor's PID and the number of processes."""
WAIT_VARIABLE = "TELHA_WORKER_WAIT"
"""Set if the process must wait for LOAD."""
LOAD, START, START_REPORTING = b"l", b"s", b"r"
REPORT_INTERVAL_SECS = 0.5
_LAST_REPORT_SECS = 1.0
_PR_SET_PDEATHSIG = 1

current_link: ContextVar[SupervisorLink | None] = ContextVar("telha_supervisor", default=None)
"""Set while a supervised process loads the application, so that it also reaches a `Worker` built by a factory."""


class SupervisorLink:
    """The connection of process `number` of `count`. After `announce`, it is readable once the worker must stop."""

    def __init__(self, sock: socket.socket, number: int, count: int) -> None:
        self._sock = sock
        self.number = number
        self.count = count
        self.is_announced = False
        self._send_lock = threading.Lock()
        self._reporter: tuple[threading.Thread, threading.Event] | None = None

    @classmethod
    def inherit(cls) -> SupervisorLink | None:
        """Take the link from the environment, if any, and make this process die with its supervisor."""
        value = os.environ.pop(LINK_VARIABLE, None)
        if value is None:
            return None
        descriptor, supervisor_pid, count = map(int, value.split())
        _die_with(supervisor_pid)
        os.set_inheritable(descriptor, False)
        return cls(close_in_forks(socket.socket(fileno=descriptor)), int(os.environ[PROCESS_VARIABLE]), count)

    def fileno(self) -> int:
        return self._sock.fileno()

    def wait_to_load(self) -> bool:
        """Block until this process may load the application. Returns False if it must exit instead."""
        return os.environ.pop(WAIT_VARIABLE, None) is None or self._receive() == LOAD

    def announce(
        self, status: Callable[[], dict[str, Any]], health: str | None, is_health_public: bool, grace_secs: float
    ) -> bool:
        """Report that the worker is built, and wait for the supervisor. Returns whether the worker may start."""
        self.is_announced = True
        self._send(loaded={"health": health, "health_public": is_health_public, "grace_secs": grace_secs})
        reply = self._receive()
        if reply == START_REPORTING:
            finished = threading.Event()  # created only now, after any monkey-patching by the application
            thread = threading.Thread(target=self._report, args=(status, finished), name="telha-report", daemon=True)
            thread.start()
            self._reporter = thread, finished
        return bool(reply)

    def report_lock_file(self, path: str) -> None:
        self._send(lock_file=path)

    def close(self, *, is_rejected: bool, deadline: StopDeadline, recycled_after_jobs: int | None = None) -> None:
        """Send the final counters and disconnect."""
        if is_rejected:
            self._send(rejected=True)
        if recycled_after_jobs is not None:
            self._send(recycled=recycled_after_jobs)
        if self._reporter is not None:
            thread, finished = self._reporter
            finished.set()
            deadline.join(thread, _LAST_REPORT_SECS)  # a status includes the pauses, so a stuck server delays it
        self._sock.close()

    def _report(self, status: Callable[[], dict[str, Any]], finished: threading.Event) -> None:
        is_last = False
        while not is_last:
            is_last = finished.wait(REPORT_INTERVAL_SECS)
            self._send(status=status())

    def _receive(self) -> bytes:
        try:
            return self._sock.recv(1)
        except ConnectionError:
            return b""

    def _send(self, **message: object) -> None:
        with self._send_lock, suppress(OSError):  # the worker notices a lost supervisor by reading
            self._sock.sendall(json.dumps(message).encode() + b"\n", MSG_NOSIGNAL)


def _die_with(supervisor_pid: int) -> None:
    """Have the kernel kill this process when its parent dies, which also works while a handler holds the GIL."""
    if IS_LINUX:  # elsewhere, the supervisor starts a watchdog
        with suppress(ImportError):  # without ctypes, the closed socket still stops the worker
            import ctypes

            ctypes.CDLL(None).prctl(_PR_SET_PDEATHSIG, *map(ctypes.c_ulong, (signal.SIGKILL, 0, 0, 0)))
    if os.getppid() != supervisor_pid:  # it died before the request
        signal.raise_signal(signal.SIGKILL)
