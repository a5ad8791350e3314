"""Calls to a server that may be an older release, which rejects unknown calls and ignores unknown fields.

The server can be replaced at any time, and gRPC reconnects without reporting it. A refusal is therefore checked against
a new greeting. shared/older_releases.py does the same for the shared-mode socket.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager, suppress
from typing import Any, TypeVar

from telha_queue.client.transport import Transport
from telha_queue.engines.interface import NewJob
from telha_queue.errors import InvalidArgument, JobError, UnsupportedByEngine
from telha_queue.job import JobRecord
from telha_queue.wire import messages
from telha_queue.wire.features import FENCE_FEATURE, LIMITS_FEATURE, METERING_FEATURE

T = TypeVar("T")

_UNKNOWN_CALL = UnsupportedByEngine, InvalidArgument
"""How gRPC and the local socket reject an unknown call."""


class ServerFeatures:
    """Guards the calls that need an entry of wire/features.py. `what` names the missing feature in an error."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def require(self, what: str, feature: str) -> None:
        """Raise UnsupportedByEngine if the server lacks a feature."""
        if not self._supports(feature):
            version = self._transport.greeting.version
            raise UnsupportedByEngine(f"the server (telha-queue {version}) does not support {what}; upgrade it")

    def require_limits(self, what: str) -> None:
        self.require(what, LIMITS_FEATURE)

    def require_groups(self, jobs: Sequence[NewJob]) -> None:
        if any(job.group is not None for job in jobs):
            self.require_limits("groups")

    def verify_groups(self, jobs: Sequence[NewJob], outcomes: Sequence[JobRecord | JobError]) -> None:
        """Detect a server that was downgraded since the handshake, and has ignored the groups."""
        for job, stored in zip(jobs, outcomes, strict=True):
            if job.group is not None and isinstance(stored, JobRecord) and stored.is_new and stored.group is None:
                with suppress(JobError):
                    self._greet_again()
                error = UnsupportedByEngine(
                    f"the call was applied, but job {stored.job_id} was stored without its group {job.group!r}: "
                    "the server has been replaced by a version that does not support groups; upgrade it"
                )
                vars(error)["outcome"] = "unknown"  # a combined write must not be repeated
                raise error

    def requiring_metering(self, what: str) -> AbstractContextManager[None]:
        return self.requiring(what, METERING_FEATURE)

    @contextmanager
    def requiring(self, what: str, feature: str) -> Iterator[None]:
        """Guard a call that older servers lack, including one that has replaced the server since the handshake."""
        self.require(what, feature)
        try:
            yield
        except _UNKNOWN_CALL:
            self._greet_again()
            self.require(what, feature)
            raise

    def write(self, name: str, request: Any, metering: str | None, call: Callable[[str, Any], T]) -> T:
        """Make a call that every server has. `metering` names what an older one would ignore in this request."""
        if metering is None:
            return call(name, request)
        with self.requiring_metering(metering):
            return call(name + messages.METERED, request)

    def transact(self, request: Any, metering: str | None) -> Any:
        """Make the Transact call, whose `extend` change an older server rejects as invalid."""
        try:
            return self.write("Transact", request, metering, self._transport.call)
        except InvalidArgument:
            if any(change.HasField("extend") for change in request.changes):
                self._greet_again()
                self.require("Transaction.extend", FENCE_FEATURE)
            raise

    def read_limits(self, name: str, request: Any, feature: str = LIMITS_FEATURE) -> Any:
        """Make a call, or return an empty reply if the server lacks the feature."""
        reply = self.try_call(feature, self._transport.call, name, request) if self._supports(feature) else None
        return messages.CALLS[name].decode_reply(b"") if reply is None else reply

    def try_call(self, feature: str, call: Callable[..., T], *args: Any) -> T | None:
        """Return `call(*args)`, or None if the server has been replaced by one that lacks the feature."""
        try:
            return call(*args)
        except _UNKNOWN_CALL:
            self._greet_again()
            if feature in self._transport.greeting.features:
                raise
        return None

    def _supports(self, feature: str) -> bool:
        if feature not in self._transport.greeting.features:
            self._greet_again()  # the server may have been upgraded
        return feature in self._transport.greeting.features

    def _greet_again(self) -> None:
        self._transport.in_flight.run(self._transport.refresh_handshake)
