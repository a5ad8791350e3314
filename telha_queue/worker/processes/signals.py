"""The signals that shut down a worker or a supervisor, and their handlers in forked children."""

from __future__ import annotations

import os
import signal
import socket
import sys
import threading
from collections.abc import Callable
from contextlib import ExitStack, suppress
from types import FrameType
from typing import Self

from telha_queue._internal.platform import HANGUP_SIGNAL
from telha_queue._internal.process import reserve_standard_descriptors

SIGNALS = (signal.SIGINT, signal.SIGTERM, HANGUP_SIGNAL)

fork_resets: dict[object, Callable[[], None]] = {}
"""By owner, the function that removes its handlers of SIGNALS. A forked child calls each before it receives any."""
_forking = threading.local()


class ShutdownSignals:
    """A context manager that records SIGTERM, SIGINT and, unless the program handles or ignores it, SIGHUP.

    It becomes readable on any handled signal. `on_repeat` runs in the handler of a further SIGTERM or SIGINT, so it
    must not take a lock: the interrupted main thread may be holding it. Outside the main thread, where Python
    allows no signal handlers, it records nothing.

    A forked child gets the previous handlers back, because `multiprocessing` stops its processes with SIGTERM.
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
                self._previous = {number: signal.getsignal(number) for number in numbers}
                fork_resets[self] = self._reset_in_fork
                restore.callback(fork_resets.pop, self, None)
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

    def _reset_in_fork(self) -> None:
        signal.set_wakeup_fd(-1)  # the previous descriptor would also wake the parent
        for number, previous in self._previous.items():
            if signal.getsignal(number) == self._on_signal:
                signal.signal(number, previous or signal.SIG_DFL)

    def _on_signal(self, number: int, frame: FrameType | None) -> None:
        was_received, self.is_received = self.is_received, True
        if was_received and number != HANGUP_SIGNAL:  # a closing terminal can send SIGHUP twice
            self.is_repeated = True
            self._on_repeat()


def _block_for_fork() -> None:
    """Keep a signal to the new child pending. Python discards one that arrives before its fork handlers run."""
    if fork_resets:
        _forking.blocked = set(SIGNALS) - signal.pthread_sigmask(signal.SIG_BLOCK, ())
        signal.pthread_sigmask(signal.SIG_BLOCK, _forking.blocked)


def _unblock_after_fork() -> None:
    if blocked := vars(_forking).pop("blocked", None):
        signal.pthread_sigmask(signal.SIG_UNBLOCK, blocked)


def _reset_child() -> None:
    try:
        while fork_resets:
            _, reset = fork_resets.popitem()
            reset()
    finally:
        _unblock_after_fork()


if sys.platform != "win32":
    os.register_at_fork(before=_block_for_fork, after_in_parent=_unblock_after_fork, after_in_child=_reset_child)
