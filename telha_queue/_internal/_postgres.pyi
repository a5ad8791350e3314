"""Type stubs for ext/_postgres.pyx: the per-job work of the PostgreSQL engine."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any, Final, Never, final

from typing_extensions import disjoint_base

from telha_queue._internal._codec import JobRecord, RecordSource
from telha_queue._internal._facade import LeaseToken, NewJob
from telha_queue.model.transitions import Command, Policy

COMPLETIONS: Final[int]
FAILURES: Final[int]

@final
class Row:
    id: bytes
    scope: bytes
    version: int
    moved_at: int
    job: JobRecord
    size: int

    def __init__(self, *args: Never, **kwargs: Never) -> None: ...
    def attach_payload(self, payload: bytes) -> None:
        """Give the job its separately stored payload, so that it need not load it."""

def read_row(values: Sequence[Any], source: RecordSource | None) -> Row: ...
def pack_elements(header: bytes, rows: Iterable[Sequence[Any]], types: tuple[int, ...]) -> bytes: ...
def fields_of(element: bytes) -> list[bytes | None]: ...
def derived_columns(job: JobRecord) -> tuple[bool, int, int | None, int | None]: ...

@disjoint_base
class JobWrites:
    version: int
    inserted: list[bytes]
    updated: list[bytes]
    deleted: list[bytes]
    checked: list[bytes]
    leased: list[Row]
    """The stored jobs that are leased, with their new version."""
    unleased_ids: list[bytes]
    """The ids of the other updated jobs."""
    releases: dict[bytes, int | None]
    """The rows of `pending_release`: finish times by job id. None deletes a row."""
    has_pending: bool
    has_finished: bool

    def __init__(self, version: int) -> None: ...
    def insert(self, job: JobRecord) -> None: ...
    def update(self, before: Row, job: JobRecord, has_failed: bool = False) -> None:
        """Replace a job's row. `has_failed` counts a failure that its worker has reported."""
    def delete(self, before: Row) -> None:
        """Delete a job with its separately stored payload and result."""

    def check(self, before: Row) -> None:
        """Require that a job is unchanged."""

    def insert_new(
        self,
        scope: bytes,
        jobs: Sequence[NewJob],
        random_bits: Iterable[int],
        created_at: int,
        now_us: int,
        max_inline_bytes: int,
        source: RecordSource,
    ) -> list[JobRecord]:
        """Insert jobs without keys or dependencies, created at consecutive times. The caller stores large payloads."""

    def update_leased(
        self,
        rows: dict[bytes, Row],
        tokens: Sequence[LeaseToken],
        commands: Sequence[Command],
        results: Sequence[bytes | None] | None,
        max_inline_bytes: int,
        now_us: int,
        policy_of: Callable[[str], Policy],
    ) -> list[JobRecord] | None:
        """Apply one fenced command per token, and return the updated jobs. The caller stores large results.

        Returns None if a job is missing, repeated or rejected. The write must then be discarded.
        """

    def versions(self) -> list[bytes]:
        """Return the expected versions of all existing jobs, as elements of type `version_v1` that sort by id."""

    def counts(self) -> list[bytes]:
        """Return the count differences, as elements of type `count_v1`."""
