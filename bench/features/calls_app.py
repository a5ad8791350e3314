"""The tasks whose calls `calls` times."""

from __future__ import annotations

import os

from telha_queue import App, Flow, current_job
from telha_queue.worker import Permanent

app = App(os.environ.get("BENCH_QUEUE", "queue"))


@app.task
def stored(text: str) -> None:
    """No worker serves this task, so its jobs stay pending."""


@app.task
def echo(text: str) -> str:
    return text


@app.task
async def echo_async(text: str) -> str:
    return text


@app.task
def broken(text: str) -> None:
    raise Permanent("bad deploy")


@app.task(output=str)
def speak(words: int) -> None:
    for _ in range(words):
        current_job().emit("word")


@app.workflow
def steps(flow: Flow, count: int) -> None:
    for index in range(count):
        flow.step("step", abs, index)


@app.workflow
def gather(flow: Flow, kind: str, count: int) -> None:
    child = {"stored": stored, "echo": echo, "broken": broken}[kind]
    flow.gather("children", [child.spec("q3.pdf") for _ in range(count)])


@app.workflow
def approval(flow: Flow) -> bool:
    return flow.wait("approved", bool)
