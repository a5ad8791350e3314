"""Record overlapping steps and a postponed reaction: `python -m tests.compat.stored_overlap`.

Release 0.6.0 wrote `stored/format_1_overlap`. Never regenerate it, or change these steps. Its workflow waits after two
errors that cancelled a branch, with output between its steps. A full backlog has refused the reaction to its dead job.
"""

import asyncio

from telha_queue import App, AsyncFlow, Failure
from telha_queue.testing import run_due
from telha_queue.worker.reactions import store_failure
from tests.compat import stored_deaths
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app, effects):
    """Return the workflow, whose steps append to `effects`."""

    async def book(name: str) -> str:
        effects.append(name)
        if name in ("hotel", "car"):
            raise LookupError(name)
        return name

    @app.workflow(output=str)
    async def trip(flow: AsyncFlow) -> list[str]:
        async def flights():
            flow.job.emit("searching")
            await flow.step("book", book, "out")
            await flow.step("book", book, "back")

        try:
            async with asyncio.TaskGroup() as group:
                group.create_task(flights())
                group.create_task(flow.step("book", book, "hotel"))
                group.create_task(flow.step("book", book, "car"))
        except* LookupError as errors:
            missing = [error.args[0] for error in errors.exceptions]
        await flow.wait("end")
        return missing

    return trip


def record(queue):
    app = App("unused")
    trip, (_, parse) = declare(app, []), stored_deaths.declare(app, [])
    queue.enqueue_many(ACME, [trip.spec(), parse.spec("failed")])
    run_due(queue, [trip.task])
    queue.set_limit("backlog", scope=ACME, waiting=1)
    failure = Failure(queue.lease_next(ACME, "parse", worker_id="worker"), "unreadable")  # a traceback would have paths
    store_failure(queue, parse.task.limits.on_dead, failure)


if __name__ == "__main__":
    write_recording(STORED / "format_1_overlap", record)
