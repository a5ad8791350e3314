"""Record the steps' `captured`: `python -m tests.compat.stored_captures`.

Release 0.8.0 wrote `stored/format_1_captures`. Never regenerate it, or change these steps. Its workflow has run a
lambda for each of two items, and waits.
"""

from telha_queue import App, Flow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app, items):
    @app.workflow
    def shout(flow: Flow) -> list[str]:
        values = [flow.step("upper", lambda item=item: item.upper()) for item in items]
        flow.wait("end")
        return values

    return shout


def record(queue):
    shout = declare(App("unused"), "ab")
    queue.enqueue_many(ACME, [shout.spec()])
    run_due(queue, [shout.task])


if __name__ == "__main__":
    write_recording(STORED / "format_1_captures", record)
