"""Record finished jobs and their exports: `python -m tests.compat.stored_outcomes`.

Release 0.8.0 wrote `stored/format_1_outcomes`. Never regenerate it, or change these steps. Its queue has a cancelled
job with a due time, and a child with the header `telha-admitted`. Beside it, `all.jsonl` has results and a dead
workflow's steps, and `dead.jsonl` has `source.retry` and `source.replaced_by`.
"""

import shutil
from tempfile import TemporaryDirectory

from telha_queue import App, Flow, Unique
from telha_queue.cli.app import telha
from telha_queue.testing import START_US, run_due
from tests.compat.stored_queue import ACME, STORED, write_recording

RECORDING = STORED / "format_1_outcomes"
DUE_US = START_US + 3600 * 1_000_000
RESULTS = {"text": b'{"pages":3}', "binary": b"\xff"}


def declare(app, effects):
    """Return the two workflows. Their steps and children append their argument to `effects`."""

    @app.task("shout")
    def shout(text: str) -> str:
        effects.append(text)
        return text.upper()

    @app.workflow("paused")
    def paused(flow: Flow) -> str:
        before = flow.step("before", shout, "a")
        flow.sleep("pause", 60)
        return before + flow.step("after", shout, "b")

    @app.workflow("parent")
    def parent(flow: Flow) -> list[str]:
        return flow.gather("children", [shout.spec("c"), shout.spec("d")])

    return paused, parent


def record(queue):
    for kind, result in RESULTS.items():
        queue.enqueue(ACME, kind)
        queue.complete(queue.lease_next(ACME, kind, worker_id="worker"), result=result)
    queue.cancel(ACME, queue.enqueue(ACME, "reminder", not_before=DUE_US).job_id, actor="operator")

    unique = Unique("index", until="leased", on_conflict="coalesce")
    queue.enqueue(ACME, "index", b"old", unique=unique)
    queue.fail(queue.lease_next(ACME, "index", worker_id="worker"), "error", retryable=False)
    queue.enqueue(ACME, "index", b"new", unique=unique)

    paused, parent = declare(App("unused"), [])
    [job] = queue.enqueue_many(ACME, [paused.spec()])
    run_due(queue, [paused.task])
    queue.cancel(ACME, job.job_id, actor="operator")

    queue.enqueue_many(ACME, [parent.spec()])
    queue.set_limit("backlog", kinds=["index", "shout"], waiting=1)  # the pending index job fills it
    run_due(queue, [parent.task])
    queue._clock.advance(secs=60)  # the gather first waits for room
    run_due(queue, [parent.task])


if __name__ == "__main__":
    write_recording(RECORDING, record)
    with TemporaryDirectory() as directory:
        source = shutil.copytree(RECORDING / "queue", f"{directory}/queue")
        for name, options in ("all", []), ("dead", ["--state", "dead"]):
            output = str(RECORDING / f"{name}.jsonl")
            telha(["jobs", "export", "--path", source, "--output", output, *options], standalone_mode=False)
