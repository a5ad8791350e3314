"""The signals that shut down a worker or a supervisor, and their handlers in forked children."""

from __future__ import annotations

import os
import signal
import socket
import sys
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from types import FrameType
from typing import Any, Self

from telha_queue._internal.platform import HANGUP_SIGNAL
from telha_queue._internal.process import reserve_standard_descriptors
from telha_queue.worker.processes.stop_notice import StopNotice

if sys.platform != "win32":
    from telha_queue._internal._forks import guard_signals

SIGNALS = (signal.SIGINT, signal.SIGTERM, HANGUP_SIGNAL)

fork_resets: dict[object, Callable[[], None]] = {}
"""By owner, the function that removes its handlers of SIGNALS. A forked child calls each before it receives any."""
_forking = threading.local()


class ShutdownSignals:
    """A context manager that records SIGTERM, SIGINT and, unless the program handles or ignores it, SIGHUP.

    It becomes readable on any handled signal. `on_first` runs in the handler of the first one, and `on_repeat` in that
    of a further SIGTERM or SIGINT. They must not take a lock, because the interrupted main thread may be holding it.
    Outside the main thread, where Python allows no signal handlers, it records nothing.

    A forked child gets the previous handlers back, as `restore_in_fork` describes.
    """

    def __init__(
        self,
        on_repeat: Callable[[], None] = lambda: None,
        stop_notice: StopNotice | None = None,
        on_first: Callable[[], None] = lambda: None,
    ) -> None:
        self.is_received = False
        self.is_repeated = False
        self.stop_notice = stop_notice or StopNotice()
        self._on_first = on_first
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
                self._notice_reader = self.stop_notice.reader()
                restore.callback(self.stop_notice.close)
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
        ours = [number for number in self._previous if signal.getsignal(number) == self._on_signal]
        restore_in_fork({number: self._previous[number] or signal.SIG_DFL for number in ours}, self._notice_reader)

    def _on_signal(self, number: int, frame: FrameType | None) -> None:
        was_received, self.is_received = self.is_received, True
        self.stop_notice.announce()
        if not was_received:
            self._on_first()
        elif number != HANGUP_SIGNAL:  # a closing terminal can send SIGHUP twice
            self.is_repeated = True
            self._on_repeat()


@contextmanager
def protecting_forks(stop_notice: StopNotice) -> Iterator[None]:
    """Protect the block's forks as `ShutdownSignals` does, without handling any signal in this process.

    A signal that has a handler is not postponed, because such a fork may rely on KeyboardInterrupt to clean up.
    The notice stays open for the `ShutdownSignals` that follows, unless the block raises.
    """
    if threading.current_thread() is not threading.main_thread():
        yield
        return

    def protect() -> None:
        fatal = [number for number in SIGNALS if signal.getsignal(number) is signal.SIG_DFL]
        restore_in_fork(dict.fromkeys(fatal, signal.SIG_DFL), notice)

    reserve_standard_descriptors()
    notice = stop_notice.reader()
    fork_resets[protect] = protect
    try:
        yield
    except BaseException:
        stop_notice.close()
        raise
    finally:
        fork_resets.pop(protect, None)


def restore_in_fork(handlers: Mapping[signal.Signals, Any], notice: socket.socket) -> None:
    """Give a new fork the signal handlers of an ordinary program, except for a signal that stops the worker too.

    A signal from the fork's parent acts at once, because `multiprocessing` stops its processes that way. One from
    elsewhere may have gone to the whole group, so it waits for a second, and then while the worker is stopping.
    """
    for number, handler in handlers.items():
        signal.signal(number, handler)
    if sys.platform != "win32":
        guard_signals(handlers, notice)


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
