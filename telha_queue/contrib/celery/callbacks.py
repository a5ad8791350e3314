"""Runs the callbacks of `AsyncResult.then` and `ResultSet.then`."""

from __future__ import annotations

import threading
import time
import weakref
from collections import deque
from collections.abc import Callable
from functools import wraps
from typing import Any

from celery.result import AsyncResult, ResultSet
from kombu.utils.compat import detect_environment
from vine import barrier  # type: ignore[import-untyped]

from telha_queue.contrib.celery.leases import log
from telha_queue.errors import StoreClosed

_BATCH_RESULTS = 100
_POLL_SECS = 0.1


class Callbacks:
    """The results that have a callback. As on Redis, a greenlet checks them, or else any call that waits."""

    def __init__(self) -> None:
        self._results: deque[Callable[[], Any]] = deque()
        self._is_polling = False

    def add(self, result: Any, *, weak: bool) -> None:
        self._results.append(weakref.ref(result) if weak else lambda: result)
        if not self._is_polling and detect_environment() != "default":
            self._is_polling = True
            threading.Thread(target=self._poll, name="telha-celery-callbacks", daemon=True).start()

    def check(self) -> None:
        """Check the next batch of results. Each leaves the list meanwhile, because its callback may wait too."""
        for _ in range(min(len(self._results), _BATCH_RESULTS)):
            try:
                reference = self._results.popleft()
            except IndexError:
                return
            if (result := reference()) is not None and not _call_back(result):
                self._results.append(reference)

    def _poll(self) -> None:
        while self._results:
            self.check()
            time.sleep(_POLL_SECS)
        self._is_polling = False


def _call_back(result: Any) -> bool:
    """Run a result's callbacks if it is ready, and return whether it needs no further check."""
    try:
        if not result.on_ready.ready and result.ready() and isinstance(result, ResultSet):
            result.on_ready()  # a single result does this itself when it is read
    except StoreClosed:
        return True
    except Exception:  # noqa: BLE001  # it must not fail the wait for another result
        log.exception("cannot call back for %r", result)
    return bool(result.on_ready.ready)


def _watching(then: Callable[..., Any]) -> Callable[..., Any]:
    """Celery's own hook, `add_pending_result`, also receives every member of every group, with no way to tell."""

    @wraps(then)
    def wrapper(self: Any, callback: Any, on_error: Any = None, weak: bool = False) -> Any:
        promise = then(self, callback, on_error, weak)
        is_member = isinstance(callback, barrier)
        if not is_member and isinstance(callbacks := getattr(self.backend, "callbacks", None), Callbacks):
            callbacks.add(self, weak=weak)
        return promise

    return wrapper


AsyncResult.then = _watching(AsyncResult.then)
ResultSet.then = _watching(ResultSet.then)
