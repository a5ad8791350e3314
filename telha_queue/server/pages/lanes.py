"""Lanes on the first page: what the workers say that the server was told of. The queue itself knows of none."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from telha_queue.worker.status_client import WorkerUnreachable, fetch_status

TIMEOUT_SECS = 1
"""They are on this machine, and somebody waits for the page."""


class LaneLoad(NamedTuple):
    """How one lane of one worker is used."""

    worker_id: str
    """In its place, where it does not answer, its address."""
    lane: str
    """Empty where it does not answer."""
    used: int = 0
    permits: int = 0
    waiting: int = 0
    """Jobs that are leased ahead."""


def lanes_at(addresses: Sequence[str]) -> Iterator[LaneLoad]:
    """Those of each worker, in the order of the addresses."""
    for address in addresses:
        try:
            told = fetch_status(address, TIMEOUT_SECS)
        except WorkerUnreachable:
            yield LaneLoad(address, "")
            continue
        for lane, load in told["lanes"].items():
            yield LaneLoad(told["worker"], lane, load["used"], load["permits"], load["waiting"])
