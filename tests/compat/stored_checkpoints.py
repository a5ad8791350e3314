"""Record a workflow that has stopped inside a step: `python -m tests.compat.stored_checkpoints NAME`.

It has a signal with a default, a large step argument, a durable checkpoint and a deferred call. Never regenerate these
recordings, or change these steps.

- `stored/format_1_checkpoint`: written by 0.3.0 (edc7009c).
- `stored/format_1_checkpoint_owner`: also has unset fields, a sampled digest, the checkpoint's owner and a barrier.
"""

import sys
from uuid import UUID, uuid4

from pydantic import BaseModel, Field

from telha_queue import App, Flow, current_job
from telha_queue.testing import run_due
from telha_queue.worker import Released
from telha_queue.workflows import send_signal
from tests.compat.stored_queue import ACME, STORED, write_recording


class Order(BaseModel):
    rows: int
    id: UUID = Field(default_factory=uuid4)


def declare(app, effects, stops_at=None):
    """Return the workflow. It appends each row that it loads, and its clean-up, to `effects`."""

    @app.task
    def close() -> None:
        effects.append("close")

    def load(rows: int) -> None:
        job = current_job()
        for row in range(int(job.durable_continuation or 0), rows):
            if row == stops_at:
                raise Released(60)
            effects.append(row)
            job.checkpoint(b"%d" % (row + 1), durable=True)

    @app.workflow
    def loading(flow: Flow) -> list[str]:
        flow.defer("close", close.spec())
        order = flow.wait("order", Order)
        flow.step("measure", len, list(range(100_000)))
        flow.step("load", load, order.rows)
        return sorted(order.model_fields_set)

    return loading


def record(queue):
    app = App("unused")
    [loading] = queue.enqueue_many(ACME, [declare(app, [], stops_at=2).spec()])
    send_signal(queue, ACME, loading.job_id, "order", {"rows": 4})
    run_due(queue, app.tasks)


if __name__ == "__main__":
    write_recording(STORED / sys.argv[1], record)
