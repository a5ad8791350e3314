"""Record a directory with unfinished workflows and a stored schedule: `python -m tests.compat.stored_workflows`.

`stored/format_1_workflows` was written by release 0.2.0 (fd8212e4). Never regenerate it, or change these steps.
"""

from telha_queue import App, AsyncFlow, Flow
from telha_queue.schedules import set_schedule
from telha_queue.testing import run_due
from telha_queue.workflows import send_signal
from tests.compat.stored_queue import ACME, STORED, write_recording

RECORDING = STORED / "format_1_workflows"


def declare(app, effects):
    """Return the workflows, and the scheduled task. Steps and tasks append their argument to `effects`."""

    def echo(value):
        effects.append(value)
        return value

    def customers() -> set[int]:
        return {8, 1, 18, 3}  # iterates in this order in every process

    def read():
        raise FileNotFoundError(2, echo("read"))

    @app.task()
    def shout(text: str) -> str:
        return echo(text).upper()

    @app.workflow()
    def billing(flow: Flow) -> dict[int, int]:
        invoices = {}
        for customer in flow.step("list", customers):
            invoices[customer] = flow.step("bill", echo, customer)
            if len(invoices) == 2:
                flow.sleep("pause", 60)
        return invoices

    @app.workflow()
    async def recovery(flow: AsyncFlow) -> int:
        try:
            return await flow.step("read", read)
        except FileNotFoundError as error:
            await flow.wait("never", timeout_secs=60)
            return error.errno

    @app.workflow()
    def fan_out(flow: Flow) -> list[str]:
        return flow.gather("shout", [shout.spec("early"), shout.options(delay_secs=60).spec("late")])

    @app.workflow()
    def payments(flow: Flow) -> list[int]:
        return [flow.wait("paid", int) for _ in range(3)]

    return [billing, recovery, fan_out, payments], shout


def record(queue):
    app = App("unused")  # an app's own queue cannot have a manual clock
    workflows, shout = declare(app, [])
    *_, payments = queue.enqueue_many(ACME, [workflow.spec() for workflow in workflows])
    set_schedule(queue, ACME, "nightly", shout.spec("tick"), cron="0 2 * * *")
    send_signal(queue, ACME, payments.job_id, "paid", 1, idempotency_key="payment 1")
    run_due(queue, app.tasks, stored_schedules=True)
    send_signal(queue, ACME, payments.job_id, "paid", 2, idempotency_key="payment 2")  # remains undelivered


if __name__ == "__main__":
    write_recording(RECORDING, record)
