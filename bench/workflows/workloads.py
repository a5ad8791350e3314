"""The workloads, as one client runs them. Each checks every result, and returns a rate or a delay."""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable, Sequence
from statistics import median
from time import perf_counter
from typing import Any, NamedTuple

from bench.peers.protocol import expect
from bench.workflows import bodies
from bench.workflows.apps import Client

SIGNAL_VALUE = 7


class Size(NamedTuple):
    secs: float = 3
    agent_steps: int = 2000
    chat_steps: int = 200
    idle_samples: int = 7
    pause_secs: float = 0
    """The pauses before the idle samples are spread evenly up to this time."""


QUICK = Size(secs=0.01, agent_steps=40, chat_steps=20, idle_samples=1)


def steps(client: Client, size: Size) -> float:
    return bodies.STEPS * _workflow_rate(
        client, "steps", lambda number: number + bodies.STEPS, size.secs, unfinished=32
    )


def children(client: Client, size: Size) -> float:
    def expected(number: int) -> int:
        return sum(bodies.child_arguments(number + 1))

    return bodies.CHILDREN * _workflow_rate(client, "children", expected, size.secs, unfinished=4)


def latency(client: Client, size: Size) -> float:
    """Call one workflow after another, without pauses. This warms a system up for the idle samples."""
    delays: list[float] = []
    deadline = perf_counter() + size.secs / 2
    while not delays or perf_counter() < deadline:
        delays.append(_call_secs(client, "steps", 1, 1 + bodies.STEPS))
    return 1000 * median(delays)


def idle_latency(client: Client, size: Size) -> float:
    delays = []
    for pause_secs in _pauses_secs(size):
        _pause(pause_secs)
        delays.append(_call_secs(client, "steps", 1, 1 + bodies.STEPS))
    return 1000 * median(delays)


def idle_signal(client: Client, size: Size) -> float:
    return _signal_ms(client, _pauses_secs(size))


def agent(client: Client, size: Size) -> float:
    return _step_rate(client, "agent", size.agent_steps, bodies.AGENT_STEPS_PER_SLEEP)


def chat(client: Client, size: Size) -> float:
    return _step_rate(client, "chat", size.chat_steps, bodies.CHAT_STEPS_PER_SLEEP)


BY_NAME = {each.__name__: each for each in (steps, children, latency, idle_latency, idle_signal, agent, chat)}


def _pauses_secs(size: Size) -> list[float]:
    """Without these, each call would follow the previous one's result, and meet the same phase of a worker's polls."""
    return [(number + 0.5) / size.idle_samples * size.pause_secs for number in range(size.idle_samples)]


def _pause(secs: float) -> None:
    threading.Event().wait(secs)  # `bench.load.pause` needs telha-queue, which the peers' interpreter may lack


def _signal_ms(client: Client, pauses_secs: Sequence[float]) -> float:
    """Signal one waiting workflow after each pause, and return the median time to its result."""
    handles = [client.start("signal", number) for number in range(len(pauses_secs))]
    client.settle(len(handles))
    delays = []
    for number, handle in enumerate(handles):
        _pause(pauses_secs[number])
        started = perf_counter()
        client.signal(handle, SIGNAL_VALUE)
        _check(client.result(handle), number + SIGNAL_VALUE)
        delays.append(perf_counter() - started)
    return 1000 * median(delays)


def _workflow_rate(
    client: Client, workflow: str, expected: Callable[[int], int], secs: float, *, unfinished: int
) -> float:
    """Keep this many workflows unfinished for `secs`, wait for the last, and return the workflows per second."""
    waiting: deque[tuple[Any, int]] = deque()
    count, started = 0, perf_counter()
    while not count or perf_counter() < started + secs:
        waiting.append((client.start(workflow, count), expected(count)))
        count += 1
        if len(waiting) == unfinished:
            handle, result = waiting.popleft()
            _check(client.result(handle), result)
    for handle, result in waiting:
        _check(client.result(handle), result)
    return count / (perf_counter() - started)


def _step_rate(client: Client, workflow: str, turns: int, steps_per_sleep: int) -> float:
    """Return one long workflow's steps per second, omitting the time for which it asked to sleep."""
    expected = bodies.PROMPT
    for _ in range(turns):
        expected = bodies.think(expected)
    asleep_secs = turns // steps_per_sleep * bodies.SLEEP_SECS
    return turns / (_call_secs(client, workflow, turns, expected) - asleep_secs)


def _call_secs(client: Client, workflow: str, argument: int, expected: object) -> float:
    started = perf_counter()
    _check(client.call(workflow, argument), expected)
    return perf_counter() - started


def _check(result: object, expected: object) -> None:
    expect(result == expected, "a workflow returned a wrong result")
