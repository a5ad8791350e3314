"""Concurrent waits for results share their calls to a server."""

from __future__ import annotations

import asyncio
import threading
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from telha_queue import App, Queue, Scope
from telha_queue.client.channel_pool import ChannelPool
from telha_queue.client.transport import Transport
from telha_queue.errors import JobNotFound, PermissionDenied
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.client.release_peer import ACME, serving
from tests.conftest import TIMEOUT_SECS

Served = tuple[Queue, tuple[str, str]]
READS = {"Get", "get", "FinishedAmong", "finished_among"}


def double(n: int) -> int:
    return 2 * n


@pytest.fixture
def server(tmpfs_path: Path) -> Iterator[Served]:
    with serving(tmpfs_path) as served:
        yield served


def await_all(handles: list[Any], monkeypatch: pytest.MonkeyPatch) -> tuple[list[Any], Counter[str]]:
    """Return the outcomes, and count the reads. These begin once every call is waiting."""
    reads: list[str] = []
    are_waiting = threading.Event()

    def counting(call: Any) -> Any:
        def count(caller: object, name: str, *args: object) -> Any:
            if name in READS:
                assert are_waiting.wait(TIMEOUT_SECS)
                reads.append(name)
            return call(caller, name, *args)

        return count

    async def main() -> list[Any]:
        outcomes = asyncio.gather(*(each.result_async(TIMEOUT_SECS) for each in handles), return_exceptions=True)
        asyncio.get_running_loop().call_soon(are_waiting.set)
        return await outcomes

    monkeypatch.setattr(Transport, "call", counting(Transport.call))
    monkeypatch.setattr(ChannelPool, "call", counting(ChannelPool.call))
    return asyncio.run(main()), Counter(reads)


def finish_all(queue: Queue) -> None:
    while jobs := queue.lease_many(None, 1000, worker_id="w"):
        queue.finish_many(jobs, [b"%d" % job.priority for job in jobs])


@pytest.mark.parametrize("count", [5, pytest.param(50, marks=pytest.mark.quick), 500])
@pytest.mark.parametrize(("transport", "read"), [("grpc", "FinishedAmong"), ("shared socket", "finished_among")])
def test_waits_in_many_scopes_share_their_reads(
    server: Served, tmpfs_path: Path, monkeypatch: pytest.MonkeyPatch, transport: str, read: str, count: int
) -> None:
    address, token = server[1] if transport == "grpc" else (f"unix:{tmpfs_path}/telha.sock", None)
    with closing(App(address, token=token)) as app:
        task = app.task(double)
        handles = [task.options(scope=Scope.named(f"t{n % 20}"), priority=n % 200).enqueue(n) for n in range(count)]
        finish_all(server[0])
        results, reads = await_all(handles, monkeypatch)
    assert results == [n % 200 for n in range(count)]
    assert [*reads] == [read]
    assert reads[read] <= 2 * (2 + count // 250)  # each of two threads reads the first arrivals, and then the others


def test_unreadable_job_fails_only_its_own_wait(
    server: Served, tmpfs_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    queue, (address, _) = server
    foreign_scope = Scope.named("globex")
    token = Tokens(tmpfs_path).create("tenant", [ACME], [Permission.ENQUEUE, Permission.READ])
    with closing(App(address, token=token, scope=ACME)) as app:
        task = app.task(double)
        own, purged = task.options(priority=7).enqueue(1), task.enqueue(2)
        foreign = type(own)(own._source, own._task, queue.enqueue(foreign_scope, own.record().kind))
        finish_all(queue)
        queue.purge(ACME, [purged.job_id])
        outcomes, _ = await_all([foreign, own, purged, own], monkeypatch)
    assert [each if each == 7 else type(each) for each in outcomes] == [PermissionDenied, 7, JobNotFound, 7]
