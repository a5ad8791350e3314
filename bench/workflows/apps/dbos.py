"""DBOS in its fastest use: workflows run in the client, without a queue or polling."""

import os
from typing import Any

from dbos import DBOS, WorkflowHandle

from bench.workflows import bodies
from bench.workflows.apps import SIGNAL, Client, check_durability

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


def connect() -> Client:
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
    return DbosClient()
