"""The rows of a workflow in the data family `STEPS_FAMILY`. docs/internals/format.md specifies them."""

from __future__ import annotations

from collections.abc import Iterator
from hashlib import sha256
from typing import Any
from uuid import UUID

from telha_queue.data import MAX_SCAN, STEPS_FAMILY, Data
from telha_queue.job import JobRecord
from telha_queue.scope import Scope

MAX_NAME_BYTES = 200
"""Of a step or a signal."""


class Rows:
    """The keys of one workflow's rows, and a reader for them."""

    def __init__(self, queue: Any, scope: Scope, job_id: UUID) -> None:
        self._data: Data = queue.data(STEPS_FAMILY)
        self._job = scope.key + job_id.bytes
        self.steps = self._job + b"s"
        """The prefix of `rewind`, the stored steps and `open_step`, which sort in that order."""
        self.rewind = self.step(0)
        """Holds the number of the first step that an operator has asked to run again, or 2 after a restart."""
        self.open_step = self.step(2**32 - 1)
        """Holds the step that is waiting or has failed."""
        self.mailbox = self._job + b"m"
        """The prefix of all signals that no wait has consumed."""
        self.checkpoint = self._job + b"p"
        """Names the step that saved the job's durable checkpoint."""
        self.receipts = self._job + b"k"
        self.earlier_ids = self.receipts + b"before an import:"
        """The prefix of the ids that imported receipts may hash. It is longer than the key of a receipt."""
        self.deferred = self._job + b"c"
        """The prefix of the rows that hold the idempotency keys of deferred jobs. They outlive the steps."""
        self.stragglers = self._job + b"g"
        """The prefix of the ids of cancelled descendants that may still run, although their steps are discarded."""

    def stopped(self, lease_generation: int) -> bytes:
        """Return the key of the row that shows that the handler of a cancelled lease has stopped."""
        return self._job + b"h" + str(lease_generation).encode()

    def step(self, number: int) -> bytes:
        """Return the key of a stored step. The first has number 1."""
        return self.steps + number.to_bytes(4)

    def results(self, number: int) -> bytes:
        """Return the prefix of the results of a step's children."""
        return self._job + b"r" + number.to_bytes(4)

    def result(self, number: int, position: int) -> bytes:
        """Return the key of the result of one child."""
        return self.results(number) + position.to_bytes(4)

    def failure(self, number: int, position: int) -> bytes:
        """Return the key that a partial gather uses instead for a child that has failed."""
        return self.result(number, position) + b"dead"

    def of_children(self, number: int) -> Iterator[bytes]:
        """Yield the keys of the results, failures and digests of this step and all later ones."""
        for prefix in self._job + b"r", self._job + b"d":
            yield from (key for key, _ in self.scan(prefix, after=prefix + number.to_bytes(4)))

    def digests(self, number: int, generation: int) -> bytes:
        """Return the prefix of the digests of a step's children. A key adds the position of its first child."""
        return self._job + b"d" + number.to_bytes(4) + generation.to_bytes(8)

    def signals(self, name: str) -> bytes:
        """Return the prefix of the signals of this name, which sort oldest first."""
        return self.mailbox + name.encode() + b"\0"

    def signal(self, name: str, sender: JobRecord) -> bytes:
        """Return the key of the signal that a job carries."""
        return self.signals(name) + sender.created_at.to_bytes(8) + sender.job_id.bytes

    def receipt(self, idempotency_key: str) -> bytes:
        """Return the key of the row that records the delivery of a signal."""
        return self.receipts + sha256(idempotency_key.encode()).digest()[:16]

    def get(self, key: bytes) -> bytes | None:
        """Return the value of a row, or None."""
        return self._data.get(key)

    def scan(
        self, prefix: bytes, page_rows: int = MAX_SCAN, after: bytes | None = None
    ) -> Iterator[tuple[bytes, bytes]]:
        """Yield the rows with this prefix in key order, reading a page at a time."""
        return self._data._rows(prefix, page_rows, after)
