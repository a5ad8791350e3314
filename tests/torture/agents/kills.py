"""A pydantic-ai agent holds one long chat with a mock model, while its worker is killed and redeployed.

In each turn the model streams text, calls three tools at once, and streams their results. Every fourth turn also has a
tool that needs an approval. Each execution of a request or a tool has a new nonce, and is recorded outside the queue.

A live reader and a late one must end with exactly the text of each call's last execution. An earlier execution is
allowed only if its worker was killed during that turn, and its nonce was not stored then. A graceful stop excuses none.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import threading
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, suppress
from functools import partial
from itertools import zip_longest
from pathlib import Path
from typing import Any, NamedTuple

from telha_queue import Item, JobState, Reset
from telha_queue.app import Handle
from telha_queue.errors import InvalidTransition
from tests.polling import wait_until
from tests.torture import children
from tests.torture.agents.chat import Chat, Execution, final_items, read, record
from tests.torture.agents.model_server import ModelServer, Reply
from tests.torture.harness import Harness, Request, Result
from tests.torture.storage import start_storage

CALLS_PER_STOP = {"ci": (8, 11), "nightly": (20, 100)}
"""A turn makes five or six calls."""
STOPS = ("kills", "graceful stops", "kills")
TOKEN_SECS, MAX_DELAY_SECS = 0.01, 0.08
TIMEOUT_SECS = 2 * children.TIMEOUT_SECS


class Kill(NamedTuple):
    """The workflow's state after a worker was killed."""

    turn: int
    stored: bytes


def _tools(turn: int) -> list[str]:
    return ["search a", "search b", "search c"] + ["refund"] * (turn % 4 == 1)


def _words(turn: int, nonces: list[str]) -> list[str]:
    return [f"{word} " for word in ("turn", turn, *nonces, "end")]


def _reply(ledger: Path, body: dict[str, Any]) -> Reply:
    messages = body["messages"]
    start = max(index for index, message in enumerate(messages) if message["role"] == "user")
    turn = int(messages[start]["content"])
    results = sorted(message["content"] for message in messages[start:] if message["role"] == "tool")
    nonce = record(ledger, body["worker"], turn, "answer" if results else "plan")
    calls = [] if results else [(call.split()[0], {"turn": turn, "call": call}) for call in _tools(turn)]
    return _words(turn, [nonce, *results]), calls, None


def expected_items(turns: int, executions: list[Execution]) -> Iterator[Any]:
    last = {(each.turn, each.call): each.nonce for each in executions}
    for turn in range(turns):
        yield from _words(turn, [last[turn, "plan"]])
        if "refund" in _tools(turn):
            yield {"signal": f"approve {turn}"}
        yield from _words(turn, [last[turn, "answer"], *sorted(last[turn, call] for call in _tools(turn))])


def wrong_repeats(executions: list[Execution], kills: dict[int, Kill]) -> Iterator[str]:
    last = {(each.turn, each.call): each for each in executions}
    for each in executions:
        kill = kills.get(each.worker)
        was_unstored = kill is not None and kill.turn == each.turn and each.nonce.encode() not in kill.stored
        if each is not last[each.turn, each.call] and not was_unstored:
            yield f"{each} was repeated, although no kill lost it"


def _follow(run: Handle[None]) -> list[Item | Reset]:
    events = []
    for event in run.output(timeout_secs=TIMEOUT_SECS):
        events.append(event)
        if isinstance(event, Item) and isinstance(event.value, dict):
            run.signal(event.value["signal"], True)
    return events


def _cancel(run: Handle[None]) -> None:
    with suppress(InvalidTransition):
        run.cancel()


def _state_at_kill(run: Handle[None]) -> Kill:
    steps = run.steps()
    turn = json.loads(steps[0].value)["turn"] if steps and steps[0].type == "restart" else 0
    return Kill(turn, b"".join(step.value or b"" for step in steps))


def _replace_workers(
    request: Request, spawn: partial[subprocess.Popen[str]], run: Handle[None], reader: Future[Any], ledger: Path
) -> tuple[dict[int, Kill], Counter[str]]:
    """Run one worker at a time until the chat has ended. Returns the kills by worker, and the counts of stops."""
    rng, kills, stops, following = request.rng("stops"), {}, Counter[str](), spawn(0)
    while True:
        number = stops.total()
        worker, following = following, spawn(number + 1)
        due = len(read(ledger)) + rng.randint(*CALLS_PER_STOP[request.scale])
        print(file=worker.stdin, flush=True)
        wait_until(lambda due=due: reader.done() or len(read(ledger)) >= due, TIMEOUT_SECS, poll_secs=0.02)
        if reader.done():
            return kills, stops
        threading.Event().wait(rng.uniform(0, MAX_DELAY_SECS))
        stops[stop := STOPS[number % len(STOPS)]] += 1
        if stop == "kills":
            worker.kill()
            worker.wait()
            kills[number] = _state_at_kill(run)
        else:
            worker.terminate()
            worker.wait(TIMEOUT_SECS)


def _spawn(stack: ExitStack, folder: Path, args: list[object], number: int) -> subprocess.Popen[str]:
    environment = {"PYTHONPATH": os.pathsep.join([str(children.ROOT), *sys.path]), "PYDANTIC_AI_NO_BANNER": "1"}
    return stack.enter_context(children.start("agents.worker", [*args, number], folder / f"{number}.log", environment))


def run(mode: str, request: Request) -> Result:
    (ledger := request.folder / "ledger").touch()
    with ExitStack() as stack:
        location, _ = start_storage(mode, request.folder, stack)
        server = stack.enter_context(ModelServer(partial(_reply, ledger), TOKEN_SECS))
        chat = Chat(str(location))
        stack.callback(chat.app.close)
        handle = chat.workflow.enqueue(request.cycles)
        reader = stack.enter_context(ThreadPoolExecutor(1)).submit(_follow, handle)
        stack.callback(_cancel, handle)  # ends the reader after a failure
        spawn = partial(_spawn, stack, request.folder, [location, ledger, server.url])
        kills, stops = _replace_workers(request, spawn, handle, reader, ledger)
        readers, job = {"live": reader.result(), "late": [*handle.output()]}, handle.record()
    if job.state is not JobState.COMPLETED:
        return Result(0, failures=(f"the chat died: {job.last_error}",))
    executions = read(ledger)
    failures, expected = [*wrong_repeats(executions, kills)], [*expected_items(request.cycles, executions)]
    for name, events in readers.items():
        if (items := final_items(events)) != expected:
            same = next(index for index, (got, due) in enumerate(zip_longest(items, expected)) if got != due)
            failures.append(f"after {same} items, the {name} reader has {items[same:][:9]}, not {expected[same:][:9]}")
    logs = [path.read_text() for path in request.folder.glob("*.log")]
    failures += [f"a worker logged: {log[-2000:]}" for log in logs if "Traceback" in log or "no call has taken" in log]
    calls = {(each.turn, each.call) for each in executions}
    counters = {
        **stops,
        "approvals": sum(call == "refund" for _, call in calls),
        "calls": len(calls),
        "repeated before being stored": len(executions) - len(calls),
        "resets": sum(isinstance(event, Reset) for event in readers["live"]),
    }
    return Result(request.cycles, counters=counters, failures=(*failures,))


METRICS = ("kills", "graceful stops", "approvals", "calls", "repeated before being stored", "resets")
SHARED = Harness(
    name="agent-kills",
    description="Kills and redeploys the worker of an agent's chat on a directory",
    unit="turns",
    ci=6,
    nightly=200,
    run=partial(run, "shared"),
    metrics=METRICS,
)
POSTGRES = Harness(
    name="pg-agent-kills",
    description="Kills and redeploys the worker of an agent's chat on PostgreSQL",
    unit="turns",
    ci=6,
    nightly=200,
    run=partial(run, "postgres"),
    metrics=METRICS,
)
