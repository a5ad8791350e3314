"""Lets jobs die under Sentry's default settings, and prints a summary of the events. Nothing is sent."""

import asyncio
import json
import sys

import sentry_sdk

from telha_queue import App

events = []


class Capture(sentry_sdk.Transport):
    def capture_envelope(self, envelope):
        if event := envelope.get_event():
            events.append(event)


sentry_sdk.init(transport=Capture(), spotlight=False, auto_enabling_integrations=False)
app = App("jobs")


def culprit(tag):
    assert "started" in sentry_sdk.Scope.get_isolation_scope()._tags
    sentry_sdk.set_tag(tag, "yes")
    raise KeyError(tag)


@app.task("thread", max_attempts=2, backoff_base_secs=0)
def thread(tag: str) -> None:
    culprit(tag)


@app.task("coroutine", max_attempts=1)
async def coroutine(tag: str) -> None:
    culprit(tag)


@app.task("process", max_attempts=1, process=True)
def process(tag: str) -> None:
    culprit(tag)


@app.task("slow", max_attempts=1, timeout_secs=0.3)
async def slow(tag: str) -> None:
    sentry_sdk.set_tag(tag, "yes")
    await asyncio.Event().wait()


def summarize(event):
    kind, error = event["tags"]["telha.kind"], event["exception"]["values"][-1]
    functions = [frame["function"] for frame in error["stacktrace"]["frames"]]
    return kind, error["type"], kind in functions, sorted(event["tags"])


if __name__ == "__main__":
    for each in (thread, coroutine, process, slow):
        for n in (1, 2):
            each.enqueue(f"{each.kind} {n}")
    worker = app.worker(concurrency=1)
    sentry_sdk.set_tag("started", "yes")
    with worker:
        worker.wait_idle()
    app.close()
    json.dump([*map(summarize, events)], sys.stdout)
