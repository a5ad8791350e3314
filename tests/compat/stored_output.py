"""Record a workflow with live output and the steps that followed 0.2.0: `python -m tests.compat.stored_output`.

Never regenerate `stored/format_1_output`, or change these steps. Release 0.3.0 writes the same rows.
"""

from contextlib import suppress
from unittest.mock import patch

from telha_queue import App, Flow, current_job
from telha_queue.testing import run_due
from telha_queue.workflows import send_signal
from tests.compat.stored_queue import ACME, STORED, write_recording

RECORDING = STORED / "format_1_output"


def declare(app, effects):
    """Return the workflow. Its task appends its argument to `effects`."""

    @app.task(max_attempts=1, output=str)
    def parse(text: str) -> int:
        effects.append(text)
        current_job().emit(text)
        return int(text)

    @app.workflow(output=str)
    def chat(flow: Flow, turn: int) -> list[int | str]:
        flow.job.emit(f"turn {turn}")
        flow.defer("close", parse.spec("0"))
        if not turn:
            flow.restart(chat.spec(flow.wait("turn", int)))
        with suppress(ValueError):
            flow.step("retracted", parse, "x")
        flow.start("log", parse.spec("1"))
        failure, value = flow.gather("all", [parse.spec("y"), parse.spec("2")], partial=True, timeout_secs=60)
        _, first = flow.first("any", [parse.options(delay_secs=60).spec("3")])
        flow.job.emit("end")
        return [failure.dead_reason, value, first]

    return chat


def record(queue):
    app = App("unused")
    [chat] = queue.enqueue_many(ACME, [declare(app, []).spec(0)])
    send_signal(queue, ACME, chat.job_id, "turn", 1, idempotency_key="turn 1")
    # A traceback has local paths.
    with patch("telha_queue.tasks.outcome._format_section", lambda _, error, *rest: str(error)):
        run_due(queue, app.tasks)


if __name__ == "__main__":
    write_recording(RECORDING, record)
