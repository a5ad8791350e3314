"""Type stubs for ext/_pool.pyx: the part of the shared-mode connection pool that runs for every call."""

import threading
from collections.abc import Callable
from typing import Any

from typing_extensions import disjoint_base

from telha_queue._internal._channel import Channel

@disjoint_base
class ConnectionBase:
    channel: Channel | None
    slot: bytes
    pid: int
    thread: int | None
    probe_time: float

@disjoint_base
class PoolBase:
    _idle: list[Any]
    _green_limits: dict[int, threading.Semaphore]
    _writer_pid: int
    _is_closed: bool
    def __init__(self, clock_sync_us: int) -> None: ...
    def call(self, method: str, args: tuple[Any, ...] = (), writes: bool = False, source: object = None) -> Any: ...
    def _call(
        self, method: str, args: tuple[Any, ...], writes: bool, source: object, is_final: bool = False
    ) -> Any: ...
    def _acquire(self) -> Any: ...
    def _release(self, connection: ConnectionBase) -> None: ...

def forwarder(method: str, writes: bool) -> Callable[..., Any]: ...
