"""Record a step's `row_keys`: `python -m tests.compat.stored_row_keys`.

Release 0.8.0 wrote `stored/format_1_row_keys`. Never regenerate it, or change these steps. Its workflow has run a step
for the order with id 1, and waits.
"""

from telha_queue import App, Flow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording
from tests.workflows.orders import charge, saved


def declare(app, order_id):
    @app.workflow
    def bill(flow: Flow) -> int:
        receipt = flow.step("charge", charge, saved(order_id))
        flow.wait("end")
        return receipt

    return bill


def record(queue):
    bill = declare(App("unused"), 1)
    queue.enqueue_many(ACME, [bill.spec()])
    run_due(queue, [bill.task])


if __name__ == "__main__":
    write_recording(STORED / "format_1_row_keys", record)
