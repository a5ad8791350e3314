"""Waiting in programs that are monkey-patched by gevent or eventlet.

Green threads share one OS thread, so a wait in native code would stop them all, including the one that could end it.
"""

from __future__ import annotations

import sys
import time
from collections.abc import Callable
from typing import TypeVar

from telha_queue.errors import ConfigError

T = TypeVar("T")

_THREAD_MODULES = ("threading", "thread")  # as gevent and eventlet name them
_FIRST_POLL_SECS = 0.001
_MAX_POLL_SECS = 0.02


def green_library(modules: tuple[str, ...] = ("socket", *_THREAD_MODULES)) -> str | None:
    """Return "gevent" or "eventlet" if that library has patched any of `modules`. Imports neither."""
    for library, module, function in (
        ("gevent", "gevent.monkey", "is_module_patched"),
        ("eventlet", "eventlet.patcher", "is_monkey_patched"),
    ):
        is_patched = getattr(sys.modules.get(module), function, None)
        if is_patched is not None and any(map(is_patched, modules)):
            return library
    return None


def reject_green_threads(feature: str, remedy: str) -> None:
    """Raise ConfigError if threads are green. For features that would hang the program."""
    if library := green_library(_THREAD_MODULES):
        raise ConfigError(f"{feature} cannot run on {library}'s green threads; {remedy}")


def grpc_blocks_green_threads() -> bool:
    """Return True if threads are green and grpcio's gevent support is off."""
    is_cooperative = getattr(sys.modules.get("grpc._cython.cygrpc"), "g_gevent_activated", False)
    return not is_cooperative and green_library(_THREAD_MODULES) is not None


def poll(library: str, check: Callable[[], T], wait_us: int) -> T:
    """Call `check` until its result is true or `wait_us` have passed, yielding to other green threads in between."""
    deadline = time.monotonic() + wait_us / 1_000_000
    pause_secs = _FIRST_POLL_SECS
    while not (result := check()) and (remaining_secs := deadline - time.monotonic()) > 0:
        sys.modules[library].sleep(min(pause_secs, remaining_secs))
        pause_secs = min(2 * pause_secs, _MAX_POLL_SECS)
    return result
