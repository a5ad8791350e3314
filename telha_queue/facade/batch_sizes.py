"""A worker's batch sizes travel among its kinds, as its full limits do, for the same reason.

An entry such as "telha.batch:16 5d1f0c3a" names its kind by a checksum, because a kind may itself have the full length.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from zlib import crc32

from telha_queue.job import Exact
from telha_queue.reports import WorkerInfo

_PREFIX = "telha.batch:"
_ENTRY = re.compile(rf"{re.escape(_PREFIX)}([1-9][0-9]*) ([0-9a-f]{{8}})")


def batch_sizes_as_kinds(sizes: Iterable[tuple[str, int]]) -> tuple[Exact, ...]:
    """Encode pairs of a kind and its batch size."""
    return tuple(Exact(f"{_PREFIX}{size} {_checksum(kind)}") for kind, size in sizes)


def separate_batch_sizes(worker: WorkerInfo) -> WorkerInfo:
    """Move the encoded sizes from `kinds` to `batch_sizes`, unless no kind would remain."""
    announced = worker.kinds or ()
    entries = {kind: match for kind in announced if (match := _ENTRY.fullmatch(kind))}
    if not entries or not (kinds := tuple(kind for kind in announced if kind not in entries)):
        return worker
    by_checksum = {match[2]: int(match[1]) for match in entries.values()}
    sizes = tuple((str(kind), size) for kind in kinds if (size := by_checksum.get(_checksum(kind))))
    return worker._replace(kinds=kinds, batch_sizes=sizes)


def _checksum(kind: str) -> str:
    return f"{crc32(kind.encode()):08x}"
