"""Absurd, and unhinged, which has the same API on SQLite.

Their workers and their waits for a result poll. In their fastest use, a client runs the tasks itself while it waits.
"""

import os
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from bench.workflows import bodies
from bench.workflows.apps import SIGNAL, WAIT_SECS, WORKER_READY, Client, check_durability, has_worker

WORKFLOW_BATCH = 4
DURABLE_SQLITE = {"PRAGMA synchronous": 2}  # FULL: an fsync per commit


def steps(number: int, context: Any) -> int:
    return bodies.steps(number, partial(_step, context, bodies.increment))


def child(number: int, context: Any) -> int:
    return bodies.increment(number)


def children(client: Client, number: int, context: Any) -> int:
    def spawn() -> list[str]:
        return [client.start("child", each) for each in bodies.child_arguments(number)]

    handles = context.step("spawn", spawn)
    return sum(context.step("all", lambda: [client.result(handle) for handle in handles]))


def signal(number: int, context: Any) -> int:
    return number + context.await_event(f"{SIGNAL} {context.task_id}")


def agent(turns: int, context: Any) -> str:
    return bodies.agent(turns, partial(_step, context, bodies.think), partial(context.sleep_for, "nap"))


def chat(turns: int, context: Any) -> str:
    return bodies.chat(turns, partial(_step, context, bodies.reply), partial(context.sleep_for, "nap"))


def _step(context: Any, function: Callable[[Any], Any], argument: Any) -> Any:
    return context.step(function.__name__, lambda: function(argument))


class QueueClient(Client):
    """Starts the tasks of one queue, and leaves them to a worker."""

    def __init__(self, queue: Any, **tasks: Callable[[int, Any], Any]) -> None:
        self._queue = queue
        for name, task in tasks.items():
            queue.register_task(name)(task)

    def start(self, workflow: str, argument: int) -> str:
        return str(self._queue.spawn(workflow, argument)["task_id"])

    def result(self, handle: str) -> Any:
        return self._queue.await_task_result(handle, timeout=WAIT_SECS).result

    def signal(self, handle: str, value: int) -> None:
        self._queue.emit_event(f"{SIGNAL} {handle}", value)

    def work(self) -> None:
        """Run the queue's worker with its default settings, forever."""
        Path(WORKER_READY).touch()
        self._queue.start_worker()


class WorkingClient(QueueClient):
    """Runs the tasks itself."""

    def __init__(self, queue: Any, batch_size: int, **tasks: Callable[[int, Any], Any]) -> None:
        super().__init__(queue, **tasks)
        self._batch_size = batch_size

    def result(self, handle: str) -> Any:
        while (result := self._queue.fetch_task_result(handle).result) is None:
            self._queue.work_batch(batch_size=self._batch_size)
        return result

    def settle(self, workflows: int) -> None:
        self._queue.work_batch(batch_size=workflows)


def connect() -> QueueClient:
    open_queue = _open_unhinged if os.environ["BENCH_VARIANT"].startswith("unhinged") else _open_absurd
    if has_worker():
        return QueueClient(open_queue("workflows"), steps=steps, signal=signal)
    # Children have their own queue, so that a waiting parent does not run other parents.
    parent = partial(children, WorkingClient(open_queue("children"), bodies.CHILDREN, child=child))
    return WorkingClient(
        open_queue("workflows"), WORKFLOW_BATCH, steps=steps, children=parent, signal=signal, agent=agent, chat=chat
    )


def _open_absurd(name: str) -> Any:
    import absurdctl  # either system may be installed without the other
    import psycopg
    from absurd_sdk import Absurd

    connection = psycopg.connect(os.environ["BENCH_LOCATION"], autocommit=True)
    check_durability(connection.execute)
    if connection.execute("SELECT to_regnamespace('absurd')").fetchone() == (None,):
        connection.execute(absurdctl.BUNDLED_SCHEMA_SQL)
    queue = Absurd(connection, queue_name=name)
    queue.create_queue()
    return queue


def _open_unhinged(name: str) -> Any:
    from unhinged import Unhinged

    queue = Unhinged(os.environ["BENCH_LOCATION"], queue_name=name)
    check_durability(queue.engine._conn.execute, DURABLE_SQLITE)
    return queue


if __name__ == "__main__":
    connect().work()
