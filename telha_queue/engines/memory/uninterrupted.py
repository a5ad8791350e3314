"""Ctrl-C that waits until a verb is over, as it does for a verb that is compiled. Knows signals only."""

from __future__ import annotations

import threading
from _signal import getsignal, signal  # type: ignore[import-not-found]  # `signal` itself takes ten times as long
from collections.abc import Iterator
from contextlib import contextmanager
from signal import SIGINT
from types import FrameType


@contextmanager
def uninterrupted() -> Iterator[None]:
    """In the main thread, which alone is interrupted: have the program's own handler called behind the block."""
    handler = getsignal(SIGINT) if threading.current_thread() is threading.main_thread() else None
    if not callable(handler):
        yield
        return
    came: list[tuple[int, FrameType | None]] = []
    signal(SIGINT, lambda number, frame: came.append((number, frame)))
    try:
        yield
    finally:
        signal(SIGINT, handler)
        if came:
            handler(*came[0])
