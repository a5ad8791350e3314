"""The load: `python -m bench.soak.application RATE` produces it, and a worker of `app` runs it."""

from __future__ import annotations

import itertools
import os
import random
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from bench.load import pause
from bench.peers.protocol import expect
from telha_queue import App, Flow, current_job

SCOPES, CLIENTS, LIMIT_SECS = 500, 8, 120

app = App(os.environ["BENCH_QUEUE"], scope=None)


@app.task(output=str)
def echo(text: str) -> str:
    current_job().emit(text)
    return text


@app.workflow(output=str)
def review(flow: Flow, text: str) -> list[str]:
    upper = flow.step("upper", str.upper, text)
    flow.job.emit(upper)
    parts = flow.gather("parts", [echo.spec(text), echo.spec(upper)])
    flow.wait("approved", timeout_secs=3600)
    return flow.step("join", list.copy, parts)


def run_round(number: int) -> None:
    """Run a task and a workflow, and check their results."""
    scope, text = f"tenant-{number % SCOPES}", random.randbytes(100).hex()
    task = echo.options(scope=scope, idempotency_key=f"echo-{number}").enqueue(text)
    run = review.options(scope=scope, idempotency_key=f"review-{number}").enqueue(text)
    expect(task.result(LIMIT_SECS) == text, "a task has a wrong result")
    run.signal("approved", idempotency_key="approval")
    expect(run.result(LIMIT_SECS) == [text, text.upper()], "a workflow has a wrong result")
    expect(len(list(run.output())) == 1, "a workflow has wrong output")


def produce(rounds_per_sec: float) -> None:
    """Run rounds until one fails."""
    started = time.monotonic()
    with ThreadPoolExecutor(CLIENTS) as clients:
        for first in itertools.count(0, CLIENTS):
            pause(started + first / rounds_per_sec - time.monotonic())
            list(clients.map(run_round, range(first, first + CLIENTS)))
            print(first + CLIENTS, flush=True)


if __name__ == "__main__":
    produce(float(sys.argv[1]))
