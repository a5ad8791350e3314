"""Type stubs for ext/_loop.pyx: the event loop of the shared-mode service."""

import select
import socket
from collections.abc import Callable
from typing import Any, TypeVar, final

from telha_queue._internal._facade import LeaseToken, NewJob, QueueBase
from telha_queue.config import MAX_BATCH_BYTES as MAX_BATCH_BYTES
from telha_queue.config import MAX_BATCH_JOBS as MAX_BATCH_JOBS
from telha_queue.config import MAX_US as MAX_US
from telha_queue.errors import JobError

_T = TypeVar("_T")

@final
class Route:
    def __init__(
        self,
        name: str,
        checks: tuple[Callable[[Any], object] | None, ...],
        function: Callable[..., object] | None,
        is_inline: bool,
        has_large_reply: bool = False,
        uses_area: bool = False,
    ) -> None: ...
    @property
    def name(self) -> str: ...

@final
class Connection:
    @property
    def route(self) -> Route | None: ...
    @property
    def is_busy(self) -> bool: ...

@final
class Loop:
    def __init__(
        self,
        queue: QueueBase,
        routes: dict[str, Route],
        offload: Callable[..., None],
        on_close: Callable[[Connection], None],
        on_error: Callable[[str, Exception], JobError],
        budget_bytes: int,
        pressed_stall_secs: float,
    ) -> None: ...
    @property
    def poller(self) -> select.poll: ...
    def close(self) -> None: ...
    def add(self, sock: socket.socket) -> Connection: ...
    def drop(self, connection: Connection) -> None: ...
    def drop_stalled(self, secs: float) -> None: ...
    def run(self, timeout_ms: int) -> list[int]: ...
    def execute(
        self, route: Route, args: tuple[Any, ...], call_id: tuple[bytes, int, bool] | None
    ) -> tuple[bool, object]: ...
    def reply(self, connection: Connection, outcome: tuple[bool, object]) -> None: ...

def check_optional(check: Callable[[Any], _T], value: object) -> _T | None: ...
def check_each(check: Callable[[Any], _T], values: object) -> list[_T]: ...
def check_token(token: LeaseToken) -> LeaseToken: ...
def check_job(check_options: Callable[[NewJob], NewJob], max_payload_bytes: int, job: NewJob) -> NewJob: ...
def check_jobs(check: Callable[[Any], NewJob], values: object) -> list[NewJob]: ...
