"""The program that test_rolling_deploy.py deploys. It runs on both releases.

Every effect appends a line to a ledger. As a script, this is the producer: each line of its input starts or signals
workflows.
"""

import asyncio
import json
import os
import sys

from pydantic_ai import Agent, ModelResponse, TextPart, ToolCallPart
from pydantic_ai.models.function import FunctionModel

import telha_queue
from telha_queue import App, AsyncFlow, Flow, current_job
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.schedules import set_schedule
from telha_queue.worker import periodic

app = App(os.environ["DEPLOY_QUEUE"], token=os.environ.get("DEPLOY_TOKEN"))


def effect(*words: str | int) -> str:
    name = " ".join(map(str, words))
    with open(os.environ["DEPLOY_LEDGER"], "a") as ledger:
        ledger.write(json.dumps([name, telha_queue.__version__]) + "\n")
    return name


async def async_effect(*words: str | int) -> str:
    return await asyncio.to_thread(effect, *words)


@app.task("plain")
def plain(name: str) -> str:
    return effect(name)


@periodic(every_secs=1, misfire="all")
@app.task("periodic")
def periodic_tick() -> None:
    effect("tick periodic", current_job().headers["telha-tick"])


@app.task("stored")
def stored_tick() -> None:
    effect("tick stored", current_job().headers["telha-scheduled-at"])


@app.workflow("child")
def child(flow: Flow, name: str) -> str:
    flow.sleep("pause", 0.1)
    return flow.step("work", lambda: effect(name))


# Each workflow has the effects "RUN STAGE a" to "RUN STAGE d" for each signal, and ends at the signal 0.


@app.workflow("sync")
def sync(flow: Flow, run: str) -> list[str]:
    values = []
    flow.defer("close", plain.spec(f"{run} close"))
    while stage := flow.wait("stage", int):
        values.append(flow.step("before", effect, run, stage, "a"))
        values += flow.gather("children", [plain.spec(f"{run} {stage} b"), child.spec(f"{run} {stage} c")])
        flow.sleep("pause", 0.1)
        values.append(flow.step("after", effect, run, stage, "d"))
    return values


@app.workflow("sequential")
async def sequential(flow: AsyncFlow, run: str) -> list[str]:
    values = []
    await flow.defer("close", plain.spec(f"{run} close"))
    while stage := await flow.wait("stage", int):
        values.append(await flow.step("before", async_effect, run, stage, "a"))
        values += await flow.gather("children", [plain.spec(f"{run} {stage} b"), child.spec(f"{run} {stage} c")])
        await flow.sleep("pause", 0.1)
        values.append(await flow.step("after", effect, run, stage, "d"))
    return values


@app.workflow("overlapping")
async def overlapping(flow: AsyncFlow, run: str) -> list[str]:
    values = []
    await flow.defer("close", plain.spec(f"{run} close"))
    while stage := await flow.wait("stage", int):
        values += await asyncio.gather(*(flow.step("beside", async_effect, run, stage, part) for part in "ab"))
        values += await flow.gather("children", [child.spec(f"{run} {stage} c")])
        await flow.sleep("pause", 0.1)
        async with asyncio.timeout(3600):
            values.append(await flow.step("limited", async_effect, run, stage, "d"))
    return values


async def respond(messages, info):
    """Call two tools at once, and then answer with their results."""
    prompt = messages[0].parts[0].content
    if len(messages) == 1:
        effect(prompt, "a")
        return ModelResponse([ToolCallPart("look_up", {"name": f"{prompt} {part}"}, part) for part in "bc"])
    results = [part.content for part in messages[-1].parts]
    return ModelResponse([TextPart(",".join([f"{prompt} a", *results, effect(prompt, "d")]))])


async def look_up(name: str) -> str:
    return await async_effect(name)


assistant = Agent(FunctionModel(respond), name="assistant", tools=[look_up], capabilities=[TelhaDurability()])


@app.workflow("agent")
async def agent(flow: AsyncFlow, run: str) -> list[str]:
    values = []
    await flow.defer("close", plain.spec(f"{run} close"))
    while stage := await flow.wait("stage", int):
        values += (await assistant.run(f"{run} {stage}")).output.split(",")
    return values


WORKFLOWS = {"sync": sync, "sequential": sequential, "overlapping": overlapping, "agent": agent}

if __name__ == "__main__":
    set_schedule(app.queue, app.scope, "stored", stored_tick.spec(), every_secs=1, misfire="all")
    for line in sys.stdin:
        stage, runs = json.loads(line)
        for run in runs:
            handle = WORKFLOWS[run.split()[0]].options(idempotency_key=run).enqueue(run)
            handle.signal("stage", stage)
            plain.enqueue(f"{run} {stage} plain")
        sys.stdout.write("\n")
        sys.stdout.flush()
    app.close()
