"""A worker's full limits travel among its kinds, as in "telha.full:2 processes".

Owners and servers of 0.7.0 would reject or drop a new field, but they pass on a kind. Engines and messages
therefore hold that form, and `Queue.workers` separates the two.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

from telha_queue._internal.text import printable
from telha_queue.config import MAX_KIND_BYTES
from telha_queue.job import Exact
from telha_queue.reports import WorkerInfo

_PREFIX = "telha.full:"
_ENTRY = re.compile(rf"{re.escape(_PREFIX)}([0-9]+) (.+)")
_MAX_LIMITS = 3


def largest_limits(limits: Iterable[tuple[str, int]]) -> tuple[tuple[str, int], ...]:
    """Choose and order the limits to show, from pairs of a label and a size."""
    return tuple(sorted(limits, key=lambda limit: (-limit[1], limit[0]))[:_MAX_LIMITS])


def limit_labels(full_limits: Iterable[tuple[str, int]]) -> list[str]:
    """Describe each full limit, such as "2 of 2 processes"."""
    return [f"{size} of {size} {label}" for label, size in full_limits]


def limits_as_kinds(limits: Iterable[tuple[str, int]]) -> tuple[Exact, ...]:
    """Encode the largest limits. Whatever their labels, the results are valid kinds."""
    texts = (printable(f"{_PREFIX}{size} {label}") for label, size in largest_limits(limits))
    return tuple(Exact(text.encode()[:MAX_KIND_BYTES].decode(errors="ignore")) for text in texts)


def separate_limits(worker: WorkerInfo) -> WorkerInfo:
    """Move the encoded limits from `kinds` to `full_limits`, unless no kind would remain."""
    announced = worker.kinds or ()
    entries = {kind: match for kind in announced if (match := _ENTRY.fullmatch(kind))}
    if not entries or not (kinds := tuple(kind for kind in announced if kind not in entries)):
        return worker
    limits = largest_limits((match[2], int(match[1])) for match in entries.values())
    return worker._replace(kinds=kinds, full_limits=limits)
