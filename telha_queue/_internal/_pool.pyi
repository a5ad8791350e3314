"""Type stubs for ext/_pool.pyx: the pool and resend loop for the shared-mode socket."""

import threading
from collections import deque
from collections.abc import Callable
from typing import Any, final

from typing_extensions import disjoint_base

from telha_queue._internal._channel import Channel
from telha_queue._internal._keeper import Renewer
from telha_queue._internal.directory import DirectoryHandle

@disjoint_base
class Connection:
    channel: Channel | None
    slot: bytes
    pid: int
    thread: int | None
    probe_time: float
    is_waiting: bool
    def interrupt(self) -> None: ...
    def disconnect(self) -> None: ...

@final
class BegunWrite:
    channel: Channel
    is_sent: bool
    is_worth_polling: bool
    def has_result(self) -> bool: ...
    def finish(self) -> Any: ...

@disjoint_base
class PoolBase:
    _idle: deque[Connection]
    _green_limits: dict[int, threading.Semaphore]
    _writer_pid: int
    _is_closed: bool
    def __init__(self, clock_sync_us: int) -> None: ...
    def call(self, method: str, args: tuple[Any, ...] = (), writes: bool = False, source: object = None) -> Any: ...
    def begin_write(self, method: str, args: tuple[Any, ...], source: object) -> BegunWrite | None: ...
    def _call(
        self, method: str, args: tuple[Any, ...], writes: bool, source: object, is_final: bool = False
    ) -> Any: ...
    def _acquire(self) -> Connection: ...
    def _release(self, connection: Connection) -> None: ...
    def _new_connection(self) -> Connection: ...
    def _discard_idle(self) -> None: ...

def is_from_signal_handler(error: BaseException) -> bool: ...
def forwarder(method: str, writes: bool) -> Callable[..., Any]: ...
def socket_renewer(
    name: bytes, directory: DirectoryHandle, command: list[bytes], environment: list[bytes]
) -> Renewer: ...
