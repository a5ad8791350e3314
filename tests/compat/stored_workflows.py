"""Record queues with unfinished workflows and a stored schedule: `python -m tests.compat.stored_workflows`.

Release 0.2.0 (fd8212e4) wrote these recordings. Never regenerate them, or change these steps.

- `stored/format_1_workflows`: a directory, by `record`.
- `stored/format_1_interrupted`: a directory, by `record_interrupted`.
- `stored/postgres_3_workflows`: a schema, by both.
"""

from contextlib import suppress

from telha_queue import App, AsyncFlow, Flow, connect
from telha_queue.schedules import set_schedule
from telha_queue.testing import START_US, ManualClock, WorkerLost, run_due
from telha_queue.workflows import send_signal
from tests.compat.stored_postgres import PLACEHOLDER, dump_without_secret
from tests.compat.stored_queue import ACME, CONFIG, STORED, write_recording
from tests.postgres.servers import Server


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


def declare_interrupted(app, effects, between_steps=lambda: None):
    def double(number: int) -> int:
        effects.append(number)
        return 2 * number

    @app.workflow()
    def doubling(flow: Flow, number: int) -> int:
        number = flow.step("second", double, flow.step("first", double, number))
        between_steps()
        return flow.step("third", double, number)

    return doubling


def record_interrupted(queue):
    """Stop two workflows after their second step. One is in backoff, and one is leased to a lost worker."""

    def fail():
        raise ConnectionError

    app = App("unused")
    doubling = declare_interrupted(app, [], fail)
    for number, lost_at in (100, None), (1000, "handled"):
        queue.enqueue_many(ACME, [doubling.spec(number)])
        with suppress(WorkerLost):
            run_due(queue, [doubling.task], lost_at=lost_at)


def record_dump(*recorders):
    """Return the dump of a PostgreSQL queue that the functions have filled."""
    with Server() as server:
        with connect(server.url(schema=PLACEHOLDER), config=CONFIG, clock=ManualClock(START_US)) as queue:
            for recorder in recorders:
                recorder(queue)
        return dump_without_secret(server)


def write_schema(target, *recorders):
    target.mkdir()
    (target / "queue.sql").write_text(record_dump(*recorders))


if __name__ == "__main__":
    write_recording(STORED / "format_1_workflows", record)
    write_recording(STORED / "format_1_interrupted", record_interrupted)
    write_schema(STORED / "postgres_3_workflows", record, record_interrupted)
