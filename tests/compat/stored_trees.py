"""Record the rows of shared children and of counts: `python -m tests.compat.stored_trees`.

Release 0.8.0 wrote `stored/format_1_trees`. Never regenerate it, or change these runs.

The workflows `owner` and `sharer` are about to find their shared page dead. `large` waits for its last child.
"""

import pytest

from telha_queue import App, Flow, Unique
from telha_queue.testing import run_due
from telha_queue.worker import Permanent
from telha_queue.workflows import CONTROL_TASKS, child_counts, gather
from tests.compat.stored_queue import ACME, STORED, write_recording

RECORDING = STORED / "format_1_trees"


def make_gathers_large(monkeypatch):
    """Let four children count as many, which keeps the recording small."""
    for module, name in (child_counts, "DIRECT_CHILDREN"), (gather, "DIRECT_CHILDREN"), (gather, "_FEW_CHILDREN"):
        monkeypatch.setattr(module, name, 3)


def declare(app, effects, is_broken=False):
    """Return the two workflows. Their pages append to `effects`."""

    @app.task("page")
    def page(number: int) -> int:
        if is_broken and number < 0:
            raise Permanent("bad deploy")
        effects.append(number)
        return 1

    @app.workflow("sharing")
    def sharing(flow: Flow) -> int:
        return sum(flow.gather("pages", [page.options(unique=Unique("cover"), delay_secs=1).spec(-1)]))

    @app.workflow("large")
    def large(flow: Flow) -> int:
        return sum(flow.gather("pages", [page.options(delay_secs=60 * (each == 3)).spec(each) for each in range(4)]))

    return sharing, large


def record(queue):
    sharing, large = declare(app := App("unused"), [], is_broken=True)
    for key, workflow in ("owner", sharing), ("sharer", sharing), ("large", large):
        queue.enqueue_many(ACME, [workflow.spec()._replace(idempotency_key=key)])
        run_due(queue, app.tasks)
    queue._clock.advance(secs=2)
    # The worker's own messages would have tracebacks, with the paths of this machine.
    queue.fail(queue.lease_next(ACME, "page", worker_id="worker"), "Permanent: bad deploy", retryable=False)
    run_due(queue, CONTROL_TASKS)


if __name__ == "__main__":
    make_gathers_large(pytest.MonkeyPatch())
    write_recording(RECORDING, record)
