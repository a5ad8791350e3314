"""Leases as a stream: jobs are sent as they become ready, and never more than the client has given credit for.

So one round trip does not bound how many a client gets, and none waits long with one that is busy.
"""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import Any

import grpc

from telha_queue._facade import Token, tokens
from telha_queue._wire import pack_tokens, unpack_tokens
from telha_queue.config import MAX_BATCH_BYTES, MAX_BATCH_JOBS
from telha_queue.errors import InvalidArgument, JobError
from telha_queue.job import JobRecord
from telha_queue.server.grpc.caller import IDLE_SECS, LOOK_SECS, Caller
from telha_queue.server.grpc.verbs import at_desk
from telha_queue.wire.jobs import jobs_message


class Supply:
    """The leases of one client, and how many may be sent, as the client says.

    A client that is still there when the stream ends gets all that was sent, and works on it: nothing is released.
    `check` raises Unauthenticated when its token does not hold any more. Raises InvalidArgument for a first message
    that does not say what to lease. Safe to use from many threads.
    """

    def __init__(self, caller: Caller, first: Any, check: Callable[[], object]) -> None:
        if first is None or not first.HasField("lease"):
            raise InvalidArgument("the first message of a stream says what to lease")
        (self._scope, n, worker_id), more = at_desk(caller, first.lease, "scope", "n", "worker_id")
        more.pop("wait_secs", None)  # the credit says how long
        self._how = {"worker_id": worker_id, "max_bytes": MAX_BATCH_BYTES, **more}
        self._most = n or MAX_BATCH_JOBS
        self._ticket: int | None = None
        """Of the latest look, if it has found nothing."""
        self._caller = caller
        self._check = check
        self._changed = threading.Condition()
        self._credit = first.credit
        self._arrived = first.arrived
        self._sent: deque[tuple[int, bytes]] = deque()
        """The leases in each message that has not arrived, as far as the client has said, and the total up to it."""
        self._total = 0
        self._is_gone = False
        self._is_over = False

    def hear(self, request: Any) -> None:
        """The client has more to say."""
        with self._changed:
            self._credit += request.credit
            self._arrived = request.arrived
            self._drop_arrived()
            self._changed.notify()

    @property
    def may_send(self) -> bool:
        """Whether there is credit, and somebody to give it."""
        return self._credit > 0 and not (self._is_gone or self._is_over or self._caller.is_stopping())

    def wait_for_credit(self) -> bool:
        """Return when something may be sent; False when the stream is over, or the server stops."""
        with self._changed:
            while not (self._is_over or self._caller.is_stopping()):
                if self._changed.wait_for(lambda: self._credit or self._is_over, LOOK_SECS):
                    return not self._is_over
            return False

    def lease(self, wait_secs: float = 0) -> Any:
        """The next message; None if there is no job for it within that time, or no credit."""
        if not self.may_send:
            return None
        self._check()
        desk = self._caller.desk
        if wait_secs and self._ticket is not None:
            kinds = self._how.get("kinds")
            if not desk.wait_ready(self._scope, kinds, self._ticket, wait_secs, lambda: self.may_send):
                return None
        ticket = desk.ready_ticket(self._scope)
        leased = desk.lease_many(self._scope, min(self._most, self._credit), **self._how)
        self._ticket = None if leased else ticket
        with self._changed:
            is_late = self._is_over
            if leased and not is_late:
                self._credit -= len(leased)
                self._total += len(leased)
                self._sent.append((self._total, pack_tokens(tokens(leased))))
                self._drop_arrived()
        if is_late:
            self._release(leased)
        return jobs_message(leased, self._caller.as_rows, whole=True) if leased and not is_late else None

    def lose(self) -> None:
        """The last message could not be sent, and no other can. What the client has said is still to be heard."""
        with self._changed:
            self._is_gone = True
            lost = unpack_tokens(self._sent.pop()[1]) if self._sent else []
        self._release(lost)

    def end(self) -> None:
        """The client has said its last, or is gone: what has not arrived by now never will, and is released."""
        self._release([] if self._caller.is_stopping() else self.break_off())

    def break_off(self) -> list[Token]:
        """Send no more, for a reason of the server's; returns the leases that have not arrived yet."""
        with self._changed:
            self._is_over = True
            self._changed.notify()
            leases = [lease for _, packed in self._sent for lease in unpack_tokens(packed)]
            self._sent.clear()
            return leases[max(len(leases) - (self._total - self._arrived), 0) :]

    def _drop_arrived(self) -> None:
        while self._sent and self._sent[0][0] <= self._arrived:
            self._sent.popleft()

    def _release(self, leases: Sequence[JobRecord | Token]) -> None:
        desk = self._caller.desk
        for first in range(0, len(leases), MAX_BATCH_JOBS):
            some: Any = leases[first : first + MAX_BATCH_JOBS]
            try:
                with desk.transaction() as gathered:
                    for lease in some:
                        gathered.release(lease)
            except JobError:  # one of them was lost meanwhile
                for lease in some:
                    with suppress(JobError):
                        desk.release(lease)


def lease_stream(caller: Caller, requests: Iterator[Any], check: Callable[[], object]) -> Iterator[Any]:
    """Send leases until the client ends or is gone, while a thread of its own hears what it says."""
    supply = Supply(caller, next(requests, None), check)

    def hear() -> None:
        with suppress(grpc.RpcError, Exception):  # grpcio raises one without a class of its own when the call is over
            for request in requests:
                supply.hear(request)
        supply.end()

    hearing = threading.Thread(target=hear, name="telha-credit", daemon=True)
    hearing.start()
    try:
        while supply.wait_for_credit():
            reply = supply.lease(IDLE_SECS)
            if reply is not None:
                yield reply
        if not caller.is_stopping():
            hearing.join()  # when the stream ends, what has not arrived is back
    except JobError:
        supply.break_off()
        raise
