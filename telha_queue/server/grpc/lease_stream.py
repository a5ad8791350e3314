"""The server side of LeaseStream: sends jobs as they become ready, with credit-based flow control.

Streaming keeps round trips from limiting throughput. Credit keeps jobs from piling up at a busy client.
"""

from __future__ import annotations

import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import Any

import grpc

from telha_queue._internal._facade import LeaseToken, tokens
from telha_queue._internal._wire import pack_tokens, unpack_tokens
from telha_queue._internal.skip_locked import LOCKED_RETRY_SECS, skipping_locked
from telha_queue.config import MAX_BATCH_BYTES, MAX_BATCH_JOBS
from telha_queue.errors import InvalidArgument, JobError, JobLocked
from telha_queue.facade.wakeup_queue import Waiter
from telha_queue.job import JobRecord
from telha_queue.server.grpc.caller import DISCONNECT_POLL_SECS, SHUTDOWN_POLL_SECS, Caller
from telha_queue.wire.jobs import jobs_message


class LeaseSupplier:
    """Leases jobs for one stream and tracks its credit and acknowledgements. Thread-safe.

    If the server ends the stream, nothing is released: the client still receives and processes all that was sent.
    `reauthenticate` raises Unauthenticated once the client's token is no longer valid. The constructor raises
    InvalidArgument if the first message has no lease request.
    """

    def __init__(self, caller: Caller, first: Any, reauthenticate: Callable[[], object]) -> None:
        if first is None or not first.HasField("lease"):
            raise InvalidArgument("the first message of a stream must set the lease field")
        (self._scope, n, worker_id), kwargs = caller.arguments(first.lease, "scope", "n", "worker_id")
        kwargs.pop("wait_secs", None)  # a stream waits for as long as it has credit
        self._lease_options = {"worker_id": worker_id, "max_bytes": MAX_BATCH_BYTES, **kwargs}
        self._batch_size = n or MAX_BATCH_JOBS
        self._ticket: int | None = None
        """The ticket of the latest poll, if that poll found no job."""
        self._waiter: Waiter | None = None
        """The wait in progress, which `abort` cancels."""
        self._caller = caller
        self._reauthenticate = reauthenticate
        self._changed = threading.Condition()
        self._credit = first.credit
        self._acked_count = first.arrived
        self._unacked: deque[tuple[int, bytes]] = deque()
        """For each unacknowledged message: the running total of jobs sent, and its packed lease tokens."""
        self._sent_count = 0
        self._send_failed = False
        self._is_closed = False

    def on_request(self, request: Any) -> None:
        """Apply the credit and acknowledgement in a client message."""
        with self._changed:
            self._credit += request.credit
            self._acked_count = request.arrived
            self._drop_acked()
            self._changed.notify()

    @property
    def may_send(self) -> bool:
        """Whether the stream is open and has credit."""
        return self._credit > 0 and not (self._send_failed or self._is_closed or self._caller.is_stopping())

    def wait_for_credit(self) -> bool:
        """Block until there is credit. Returns False if the stream ends or the server shuts down."""
        with self._changed:
            while not (self._is_closed or self._caller.is_stopping()):
                if self._changed.wait_for(lambda: self._credit or self._is_closed, SHUTDOWN_POLL_SECS):
                    return not self._is_closed
            return False

    def lease(self, wait_secs: float = 0) -> Any:
        """Lease jobs and return the next message, or None if there is no credit or no job within `wait_secs`."""
        if not self.may_send:
            return None
        self._reauthenticate()
        session = self._caller.session
        if wait_secs and self._ticket is not None:
            if not self._wait(self._ticket, wait_secs):
                return None
            self._reauthenticate()  # the token may have been revoked during the wait
        ticket = session.ready_ticket(self._scope)
        leased = session.lease_many(self._scope, min(self._batch_size, self._credit), **self._lease_options)
        self._ticket = None if leased else ticket
        with self._changed:
            is_late = self._is_closed
            if leased and not is_late:
                self._credit -= len(leased)
                self._sent_count += len(leased)
                self._unacked.append((self._sent_count, pack_tokens(tokens(leased))))
                self._drop_acked()
        if is_late:
            self._release(leased)
        return jobs_message(leased, self._caller.as_rows, with_blobs=True) if leased and not is_late else None

    def on_send_failure(self) -> None:
        """Release the jobs of a message that could not be sent, and stop sending. Acknowledgements may still arrive."""
        with self._changed:
            self._send_failed = True
            unsent = unpack_tokens(self._unacked.pop()[1]) if self._unacked else []
        self._release(unsent)

    def end(self) -> None:
        """Release unacknowledged jobs after the client has closed or disconnected, except during server shutdown."""
        self._release([] if self._caller.is_stopping() else self.abort())

    def abort(self) -> list[LeaseToken]:
        """Stop sending and waiting, without releasing anything. Returns the unacknowledged leases."""
        with self._changed:
            self._is_closed = True
            self._changed.notify()
            leases = [lease for _, packed in self._unacked for lease in unpack_tokens(packed)]
            self._unacked.clear()
            unacked = leases[max(len(leases) - (self._sent_count - self._acked_count), 0) :]
            waiter = self._waiter
        if waiter is not None:
            with suppress(JobError):  # closing the queue has ended the wait
                self._caller.session._wakeups.cancel(waiter)
        return unacked

    def _wait(self, ticket: int, wait_secs: float) -> bool:
        """Block until the stream should poll again. The poll that produced `ticket` has authorized the scope."""
        with self._changed:
            if self._is_closed:
                return False
            waiter = self._waiter = Waiter(lambda: self.may_send)
        try:
            kinds = self._lease_options.get("kinds")
            return self._caller.session._wakeups.wait_as(waiter, self._scope, kinds, ticket, wait_secs)
        finally:
            self._waiter = None

    def _drop_acked(self) -> None:
        while self._unacked and self._unacked[0][0] <= self._acked_count:
            self._unacked.popleft()

    def _release(self, leases: Sequence[JobRecord | LeaseToken]) -> None:
        while (leases := skipping_locked(self._release_unlocked, leases)) and not self._caller.is_stopping():
            time.sleep(LOCKED_RETRY_SECS)

    def _release_unlocked(self, leases: Sequence[JobRecord | LeaseToken]) -> list[JobRecord | LeaseToken]:
        """Return the leases that remain because another transaction has locked their jobs."""
        session, locked = self._caller.session, []
        for first in range(0, len(leases), MAX_BATCH_JOBS):
            batch: Any = leases[first : first + MAX_BATCH_JOBS]
            try:
                with session.transaction() as transaction:
                    for lease in batch:
                        transaction.release(lease)
            except JobError:  # one lost lease, or locked job, fails the whole transaction
                for lease in batch:
                    try:
                        session.release(lease)
                    except JobLocked:
                        locked.append(lease)
                    except JobError:
                        pass
        return locked


def lease_stream(caller: Caller, requests: Iterator[Any], reauthenticate: Callable[[], object]) -> Iterator[Any]:
    """Yield leases until the client closes or disconnects. A separate thread reads the client's messages."""
    supplier = LeaseSupplier(caller, next(requests, None), reauthenticate)

    def read_requests() -> None:
        with suppress(grpc.RpcError, Exception):  # grpcio may raise a plain Exception when the call has ended
            for request in requests:
                supplier.on_request(request)
        supplier.end()

    reader = threading.Thread(target=read_requests, name="telha-credit", daemon=True)
    reader.start()
    try:
        while supplier.wait_for_credit():
            reply = supplier.lease(DISCONNECT_POLL_SECS)
            if reply is not None:
                yield reply
        if not caller.is_stopping():
            reader.join()  # unacknowledged jobs must be released before the client sees the stream end
    except JobError:
        supplier.abort()
        raise
