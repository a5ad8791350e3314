"""The signals that shut down a worker or a supervisor."""

from __future__ import annotations

import signal
import socket
import threading
from collections.abc import Callable
from contextlib import ExitStack, suppress
from types import FrameType
from typing import Self

from telha_queue._internal.platform import HANGUP_SIGNAL
from telha_queue._internal.process import reserve_standard_descriptors


class ShutdownSignals:
    """A context manager that records SIGTERM, SIGINT and, unless the program handles or ignores it, SIGHUP.

    It becomes readable on any handled signal. `on_repeat` runs in the handler of a further SIGTERM or SIGINT, so it
    must not take a lock: the interrupted main thread may be holding it. Outside the main thread, where Python
    allows no signal handlers, it records nothing.
    """

    def __init__(self, on_repeat: Callable[[], None] = lambda: None) -> None:
        self.is_received = False
        self.is_repeated = False
        self._on_repeat = on_repeat

    def __enter__(self) -> Self:
        numbers = [signal.SIGTERM, signal.SIGINT]
        if signal.getsignal(HANGUP_SIGNAL) is signal.SIG_DFL:
            numbers.append(HANGUP_SIGNAL)
        reserve_standard_descriptors()
        with ExitStack() as restore:
            self._reader, writer = socket.socketpair()
            for sock in (self._reader, writer):
                restore.enter_context(sock).setblocking(False)
            if threading.current_thread() is threading.main_thread():
                restore.callback(signal.set_wakeup_fd, signal.set_wakeup_fd(writer.fileno(), warn_on_full_buffer=False))
                for number in numbers:
                    restore.callback(signal.signal, number, signal.signal(number, self._on_signal))
            self._restore = restore.pop_all()
        return self

    def __exit__(self, *error: object) -> None:
        self._restore.close()

    def fileno(self) -> int:
        return self._reader.fileno()

    def drain(self) -> None:
        """Consume pending wakeups, so that the next wait blocks."""
        with suppress(BlockingIOError):
            self._reader.recv(4096)

    def _on_signal(self, number: int, frame: FrameType | None) -> None:
        was_received, self.is_received = self.is_received, True
        if was_received and number != HANGUP_SIGNAL:  # a closing terminal can send SIGHUP twice
            self.is_repeated = True
            self._on_repeat()
