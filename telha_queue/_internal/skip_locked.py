"""The mode in which a thread that serves many jobs calls the queue, so that a locked job delays only itself.

On PostgreSQL, an application's transaction can lock a job for any length of time, and a write normally waits for it. In
this mode, that job's outcome is JobLocked instead, and an atomic call raises that error. The caller tries again later.
A server's client passes the mode on in a header. Other engines ignore it.
"""

from __future__ import annotations

from collections.abc import Callable
from contextvars import ContextVar
from typing import TypeVar

T = TypeVar("T")

LOCKED_RETRY_SECS = 0.1

_skips_locked = ContextVar("telha_skips_locked", default=False)
skips_locked = _skips_locked.get


def skipping_locked(work: Callable[..., T], /, *args: object, **kwargs: object) -> T:
    """Call `work` in this mode."""
    previous = _skips_locked.get()
    try:
        _skips_locked.set(True)
        return work(*args, **kwargs)
    finally:
        _skips_locked.set(previous)
