"""DBOS. In its fastest use, workflows run in the client, without a queue or polling."""

import os
import threading
from pathlib import Path
from typing import Any

from dbos import DBOS, DBOSClient, WorkflowHandle

from bench.workflows import bodies
from bench.workflows.apps import SETTLE_SECS, SIGNAL, WORKER_READY, Client, check_durability, has_worker

QUEUE = "workflows"

increment = DBOS.step()(bodies.increment)
think = DBOS.step()(bodies.think)
reply = DBOS.step()(bodies.reply)


@DBOS.workflow()
def steps(number: int) -> int:
    return bodies.steps(number, increment)


@DBOS.workflow()
def child(number: int) -> int:
    return bodies.increment(number)


@DBOS.workflow()
def children(number: int) -> int:
    handles = [DBOS.start_workflow(child, each) for each in bodies.child_arguments(number)]
    return sum(handle.get_result() for handle in handles)


@DBOS.workflow()
def signal(number: int) -> int:
    return number + DBOS.recv(SIGNAL)


@DBOS.workflow()
def agent(turns: int) -> str:
    return bodies.agent(turns, think, DBOS.sleep)


@DBOS.workflow()
def chat(turns: int) -> str:
    return bodies.chat(turns, reply, DBOS.sleep)


WORKFLOWS = {each.__name__: each for each in (steps, children, signal, agent, chat)}


class DbosClient(Client):
    def start(self, workflow: str, argument: int) -> WorkflowHandle[Any]:
        return DBOS.start_workflow(WORKFLOWS[workflow], argument)

    def result(self, handle: WorkflowHandle[Any]) -> Any:
        return handle.get_result()

    def signal(self, handle: WorkflowHandle[Any], value: int) -> None:
        DBOS.send(handle.workflow_id, value, SIGNAL)

    def call(self, workflow: str, argument: int) -> Any:
        return WORKFLOWS[workflow](argument)


class QueueClient(Client):
    """Enqueues workflows for a worker in another process."""

    def __init__(self) -> None:
        self._client = DBOSClient(system_database_url=os.environ["BENCH_LOCATION"])

    def start(self, workflow: str, argument: int) -> WorkflowHandle[Any]:
        return self._client.enqueue({"queue_name": QUEUE, "workflow_name": workflow}, argument)

    def result(self, handle: WorkflowHandle[Any]) -> Any:
        return handle.get_result()

    def signal(self, handle: WorkflowHandle[Any], value: int) -> None:
        self._client.send(handle.workflow_id, value, SIGNAL)

    def settle(self, workflows: int) -> None:
        threading.Event().wait(2 * SETTLE_SECS)  # the worker polls once a second


def connect() -> Client:
    if has_worker():
        return QueueClient()
    _launch()
    return DbosClient()


def work() -> None:
    """Serve a queue with its default settings, forever."""
    _launch()
    DBOS.register_queue(QUEUE)
    Path(WORKER_READY).touch()
    threading.Event().wait()


def _launch() -> None:
    dbos = DBOS(
        config={
            "name": "bench",
            "system_database_url": os.environ["BENCH_LOCATION"],
            "log_level": "ERROR",
            "executor_id": str(os.getpid()),  # so that no client recovers another's workflows
        }
    )
    DBOS.launch()
    with dbos._sys_db.engine.connect() as connection:
        check_durability(connection.exec_driver_sql)


if __name__ == "__main__":
    work()
