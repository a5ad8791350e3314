"""A default `App`, whose workflows are `def`, `async def`, or `def` with `linger_secs`."""

import os
from functools import partial
from typing import Any

from bench.peers.protocol import expect
from bench.workflows import bodies
from bench.workflows.apps import SIGNAL, WAIT_SECS, Client
from telha_queue import App, AsyncFlow, Flow

VARIANT = os.environ["BENCH_VARIANT"]
app = App(os.environ["BENCH_LOCATION"])
declare = app.workflow(linger_secs=30) if VARIANT == "linger" else app.workflow

if VARIANT == "async":
    child = app.task(bodies.increment_async)

    @declare
    async def steps(flow: AsyncFlow, number: int) -> int:
        return await bodies.steps_async(number, partial(flow.step, "add", bodies.increment_async))

    @declare
    async def children(flow: AsyncFlow, number: int) -> int:
        return sum(await flow.gather("all", [child.spec(each) for each in bodies.child_arguments(number)]))

    @declare
    async def signal(flow: AsyncFlow, number: int) -> int:
        return number + await flow.wait(SIGNAL)

    @declare
    async def agent(flow: AsyncFlow, turns: int) -> str:
        step = partial(flow.step, "think", bodies.think_async)
        return await bodies.agent_async(turns, step, partial(flow.sleep, "nap"))

    @declare
    async def chat(flow: AsyncFlow, turns: int) -> str:
        step = partial(flow.step, "reply", bodies.reply_async)
        return await bodies.chat_async(turns, step, partial(flow.sleep, "nap"))

else:
    child = app.task(bodies.increment)

    @declare
    def steps(flow: Flow, number: int) -> int:
        return bodies.steps(number, partial(flow.step, "add", bodies.increment))

    @declare
    def children(flow: Flow, number: int) -> int:
        return sum(flow.gather("all", [child.spec(each) for each in bodies.child_arguments(number)]))

    @declare
    def signal(flow: Flow, number: int) -> int:
        return number + flow.wait(SIGNAL)

    @declare
    def agent(flow: Flow, turns: int) -> str:
        return bodies.agent(turns, partial(flow.step, "think", bodies.think), partial(flow.sleep, "nap"))

    @declare
    def chat(flow: Flow, turns: int) -> str:
        return bodies.chat(turns, partial(flow.step, "reply", bodies.reply), partial(flow.sleep, "nap"))


WORKFLOWS = {"steps": steps, "children": children, "signal": signal, "agent": agent, "chat": chat}


class AppClient(Client):
    def start(self, workflow: str, argument: int) -> Any:
        return WORKFLOWS[workflow].enqueue(argument)

    def result(self, handle: Any) -> Any:
        return handle.result(WAIT_SECS)

    def signal(self, handle: Any, value: int) -> None:
        handle.signal(SIGNAL, value)


def connect() -> Client:
    expect(app.queue.config.durability == "sync", "the queue does not fsync every write")
    sample = steps.enqueue(0)
    expect(sample.result(WAIT_SECS) == len(sample.steps()), "the workflow did not store its steps")
    return AppClient()
