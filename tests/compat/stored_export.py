"""Record the export of an unfinished workflow: `python -m tests.compat.stored_export`.

Release 0.4.0 wrote `stored/export_progress.jsonl`. Never regenerate it, or change these steps. Its `source.progress`
has every type of exported row, a deferred job, and a child with progress of its own.
"""

from pathlib import Path
from tempfile import TemporaryDirectory

from telha_queue import App, Flow
from telha_queue.cli.app import telha
from telha_queue.testing import run_due
from telha_queue.workflows import send_signal
from tests.compat.stored_queue import ACME, STORED, write_recording

RECORDING = STORED / "export_progress.jsonl"


def declare(app, effects):
    """Return the workflow. Its steps and jobs append their argument to `effects`."""

    @app.task
    def shout(text: str) -> str:
        effects.append(text)
        return text.upper()

    @app.workflow
    def inner(flow: Flow) -> str:
        before = flow.step("before", shout, "c")
        flow.sleep("pause", 60)
        return before + flow.step("after", shout, "d")

    @app.workflow
    def outer(flow: Flow) -> list[str]:
        flow.defer("close", shout.spec("close"))
        first = flow.step("first", shout, "a")
        children = flow.gather("children", [shout.spec("b"), inner.spec()])
        return [first, *children, flow.wait("note", str), flow.wait("note", str)]

    return outer


def record(queue):
    app = App("unused")
    [outer] = queue.enqueue_many(ACME, [declare(app, []).spec()])
    send_signal(queue, ACME, outer.job_id, "note", "stored", idempotency_key="note 1")
    run_due(queue, app.tasks)


if __name__ == "__main__":
    with TemporaryDirectory() as directory:
        write_recording(source := Path(directory, "source"), record)
        telha(["jobs", "export", "--path", str(source / "queue"), "--output", str(RECORDING)])
