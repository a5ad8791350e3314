"""Lane usage for the overview. It is fetched from the workers because the queue does not track lanes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from telha_queue.worker.monitoring.status_client import WorkerUnreachable, fetch_status

TIMEOUT_SECS = 1
"""Short, because the workers are local and the fetch blocks page rendering."""


class LaneLoad(NamedTuple):
    """Usage of one lane of one worker."""

    worker_id: str
    """The worker's id, or its address if it is unreachable."""
    lane: str
    """Empty if the worker is unreachable."""
    used: int = 0
    permits: int = 0
    waiting: int = 0
    """Prefetched jobs that have not started."""


def fetch_lanes(addresses: Sequence[str]) -> Iterator[LaneLoad]:
    """Yield the lanes of each worker, in the order of `addresses`."""
    for address in addresses:
        try:
            status = fetch_status(address, TIMEOUT_SECS)
        except WorkerUnreachable:
            yield LaneLoad(address, "")
            continue
        for lane, load in status["lanes"].items():
            yield LaneLoad(status["worker"], lane, load["used"], load["permits"], load["waiting"])
