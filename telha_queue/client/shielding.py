"""Keeps grpcio's code out of the main thread, where a signal handler can raise an exception at any line.

grpcio does not survive that. A lock of the channel can stay held, which blocks every other thread, and a half-started
call never finishes. The main thread therefore only waits, while another thread makes the call.
"""

from __future__ import annotations

import _thread
import os
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from contextvars import copy_context
from functools import partial
from queue import Empty, SimpleQueue
from typing import Any, Self

import grpc

from telha_queue._internal.green import green_library

_IDLE_SECS = 0.1
_SIGNAL_CHECK_SECS = 0.05

_idle: list[SimpleQueue[_Delegated]] = []
"""The inboxes of idle threads. Several exist after an interrupt, or if a signal handler makes a call during another."""
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_idle.clear)


class CallFailed(grpc.RpcError):
    """A gRPC error that holds only values. Local sockets raise it too, so that `Transport` handles both alike."""

    def __init__(self, code: grpc.StatusCode, text: str | None, metadata: Any = ()) -> None:
        super().__init__(text)
        self._code = code
        self._metadata = metadata

    def code(self) -> grpc.StatusCode:
        return self._code

    def details(self) -> str:
        return str(self)

    def trailing_metadata(self) -> Any:
        return self._metadata


def shielded(function: Callable[[], Any]) -> Any:
    """Call a function where no signal handler runs. If the caller is interrupted, the function still finishes."""
    return _Delegated(function).result() if _needs_shield() else function()


class ShieldedCall:
    """Starts a non-blocking call, and has the methods of its future or stream. grpcio cancels one that is dropped."""

    def __init__(self, start: Callable[[], Any]) -> None:
        self._call = shielded(start)
        self._read: _Delegated | None = None
        """An interrupted read keeps its reply for the next."""

    def result(self, timeout_secs: float | None = None) -> Any:
        """Wait for the reply and return it."""
        return shielded(partial(self._call.result, timeout_secs))

    def cancel(self) -> None:
        """Cancel the call if it is still running."""
        shielded(self._call.cancel)

    def __iter__(self) -> Self:
        return self

    def __next__(self) -> Any:
        if self._read is None:
            if not _needs_shield():
                return next(self._call)
            self._read = _Delegated(self._call.__next__)
        reply = self._read.result()
        self._read = None
        return reply


def _needs_shield() -> bool:
    """Green threads all receive signals, and no other thread runs during the last stage of an exit."""
    return threading.get_ident() == threading.main_thread().ident and not (green_library() or sys.is_finalizing())


class _Delegated:
    """A function that runs in another thread. `concurrent.futures` has the same fault as grpcio."""

    def __init__(self, function: Callable[[], Any]) -> None:
        self._function = function
        self._context = copy_context()
        self._value: Any = None
        self._error: BaseException | None = None
        self._is_done = False
        self.wakeups: SimpleQueue[None] = SimpleQueue()
        try:
            inbox = _idle.pop()
        except IndexError:
            inbox = SimpleQueue()
            try:
                _thread.start_new_thread(_serve, (inbox,))
            except RuntimeError:  # the process is exiting, or has too many threads
                self.run()
                return
        inbox.put(self)

    def run(self) -> None:
        try:
            self._value = self._context.run(self._function)
        except grpc.RpcError as error:  # it may be the call itself, whose every method takes a lock
            self._error = CallFailed(error.code(), error.details(), error.trailing_metadata())
        except BaseException as error:  # noqa: BLE001  # raised by `result`
            self._error = error
        self._is_done = True

    def result(self) -> Any:
        while not self._is_done:
            with suppress(Empty):  # a signal that another thread receives does not end the wait
                self.wakeups.get(timeout=_SIGNAL_CHECK_SECS)
        if self._error is not None:
            raise self._error
        return self._value


def _serve(inbox: SimpleQueue[_Delegated]) -> None:
    while True:
        try:
            work = inbox.get(timeout=_IDLE_SECS)
        except Empty:
            with suppress(ValueError):  # the main thread has just taken this inbox
                _idle.remove(inbox)
                return
        else:
            work.run()
            _idle.append(inbox)  # first, so that the caller's next call finds it
            work.wakeups.put(None)
            del work
