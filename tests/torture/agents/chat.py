"""What the harness and its workers share: the workflow, and the ledger of calls. It does not import pydantic-ai."""

from __future__ import annotations

import json
from collections.abc import Awaitable, Callable, Iterable
from pathlib import Path
from typing import Any, NamedTuple
from uuid import uuid4

from telha_queue import App, AsyncFlow, Item, QueueConfig, Reset

CONFIG = QueueConfig(lease_ttl_secs=5, reaper_interval_secs=0.2, backoff_base_secs=0)


class Chat:
    """A workflow that restarts after each turn, as in docs/guides/agents.md. Only a worker needs `answer`."""

    def __init__(self, location: str, answer: Callable[[int, bytes], Awaitable[Any]] | None = None) -> None:
        self.app, self._answer = App(location, config=CONFIG), answer
        self.workflow = self.app.workflow("chat", output=str | dict, linger_secs=1)(self._run)

    async def _run(self, flow: AsyncFlow, turns: int, turn: int = 0, history: bytes = b"[]") -> None:
        if turn < turns:
            result = await self._answer(turn, history)
            await flow.restart(self.workflow.spec(turns, turn + 1, result.all_messages_json()))


class Execution(NamedTuple):
    """One execution of a model request or a tool call. Its value contains the nonce."""

    worker: int
    turn: int
    call: str
    nonce: str


def record(ledger: Path, worker: int, turn: int, call: str) -> str:
    """Append an execution in one write, and return its nonce."""
    execution = Execution(worker, turn, call, uuid4().hex[:12])
    with ledger.open("ab", buffering=0) as file:
        file.write(json.dumps(execution).encode() + b"\n")
    return execution.nonce


def read(ledger: Path) -> list[Execution]:
    return [Execution(*json.loads(line)) for line in ledger.read_text().split("\n")[:-1]]


def final_items(events: Iterable[Item | Reset]) -> list[Any]:
    """Return the values that a reader is left with."""
    items: list[Item] = []
    for event in events:
        if isinstance(event, Item):
            items.append(event)
        else:
            items = [item for item in items if item.position <= event.to]
    return [item.value for item in items]
