"""Deferral of Ctrl-C and SIGTERM, so that an interrupted command knows how far it got."""

from __future__ import annotations

import signal
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager


class Interrupts:
    """Turns SIGINT and SIGTERM into KeyboardInterrupt outside the blocks that defer them."""

    def __init__(self) -> None:
        self._is_deferring = self._is_pending = False

    @contextmanager
    def handled(self) -> Iterator[None]:
        """Install the signal handlers, except for a signal that is ignored."""
        with ExitStack() as stack:
            for number in (signal.SIGINT, signal.SIGTERM):
                if threading.current_thread() is threading.main_thread() and signal.getsignal(number) != signal.SIG_IGN:
                    stack.callback(signal.signal, number, signal.signal(number, self._on_signal))
            yield

    @contextmanager
    def deferred(self) -> Iterator[None]:
        """Postpone the first signal until the block ends. A second one interrupts it."""
        self._is_deferring = True
        try:
            yield
        finally:
            self._is_deferring = False
        if self._is_pending:
            raise KeyboardInterrupt

    def _on_signal(self, number: int, frame: object) -> None:
        if self._is_pending or not self._is_deferring:
            raise KeyboardInterrupt
        self._is_pending = True
