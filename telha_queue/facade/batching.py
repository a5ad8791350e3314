"""Splits work that is too large for one transaction."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import TypeVar

from telha_queue.config import MAX_BATCH_BYTES, MAX_BATCH_JOBS

T = TypeVar("T")

BATCH_ITEMS = MAX_BATCH_JOBS - 2
"""Leaves room in a transaction for its fence and one more job or row."""
_BATCH_BYTES = MAX_BATCH_BYTES // 2


def batches(
    items: Iterable[T], size_bytes: Callable[[T], int] = lambda item: 0, max_bytes: int = _BATCH_BYTES
) -> Iterator[list[T]]:
    """Split items into lists that each fit in a transaction."""
    batch: list[T] = []
    total_bytes = 0
    for item in items:
        item_bytes = size_bytes(item)
        if len(batch) == BATCH_ITEMS or (batch and total_bytes + item_bytes > max_bytes):
            yield batch
            batch, total_bytes = [], 0
        batch.append(item)
        total_bytes += item_bytes
    if batch:
        yield batch
