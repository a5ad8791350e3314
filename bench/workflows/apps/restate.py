"""Restate's services as an ASGI application, and a client that calls its server through Unix sockets."""

import json
import os
import socket
from collections.abc import Awaitable, Callable
from contextlib import closing
from datetime import timedelta
from functools import partial
from http.client import HTTPConnection
from typing import Any
from uuid import uuid4

import restate
from restate import WorkflowContext

from bench.peers.protocol import PeerFailed, expect
from bench.workflows import bodies
from bench.workflows.apps import SIGNAL, WAIT_SECS, Client
from tests.polling import wait_until

TASKS = restate.Service("tasks")
WORKFLOWS = {name: restate.Workflow(name) for name in ("steps", "children", "signal", "agent", "chat")}


@WORKFLOWS["steps"].main("run")
async def steps(context: WorkflowContext, number: int) -> int:
    return await bodies.steps_async(number, partial(_step, context, bodies.increment_async))


@TASKS.handler()
async def child(context: restate.Context, number: int) -> int:
    return bodies.increment(number)


@WORKFLOWS["children"].main("run")
async def children(context: WorkflowContext, number: int) -> int:
    calls = [context.service_call(child, each) for each in bodies.child_arguments(number)]
    return sum([await call for call in calls])


@WORKFLOWS["signal"].main("run")
async def signal(context: WorkflowContext, number: int) -> int:
    return number + await context.promise(SIGNAL).value()


@WORKFLOWS["signal"].handler()
async def resolve(context: restate.WorkflowSharedContext, value: int) -> None:
    await context.promise(SIGNAL).resolve(value)


@WORKFLOWS["agent"].main("run")
async def agent(context: WorkflowContext, turns: int) -> str:
    return await bodies.agent_async(turns, partial(_step, context, bodies.think_async), partial(_sleep, context))


@WORKFLOWS["chat"].main("run")
async def chat(context: WorkflowContext, turns: int) -> str:
    return await bodies.chat_async(turns, partial(_step, context, bodies.reply_async), partial(_sleep, context))


def _step(context: WorkflowContext, function: Callable[[Any], Any], argument: Any) -> Awaitable[Any]:
    return context.run_typed(function.__name__, function, restate.RunOptions(), argument)


def _sleep(context: WorkflowContext, secs: float) -> Awaitable[None]:
    return context.sleep(timedelta(seconds=secs))


app = restate.app([TASKS, *WORKFLOWS.values()])


class Endpoint(HTTPConnection):
    """A persistent connection to the server's `ingress` or `admin` API."""

    def __init__(self, name: str) -> None:
        super().__init__("localhost")
        self._path = f"restate/node/{name}.sock"  # the server's --base-dir and --node-name

    def connect(self) -> None:
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.connect(self._path)

    def get(self, path: str) -> Any:
        self.request("GET", path)
        return self._read()

    def post(self, path: str, value: object) -> Any:
        self.request("POST", path, json.dumps(value).encode(), {"content-type": "application/json"})
        return self._read()

    def _read(self) -> Any:
        response = self.getresponse()
        body = response.read()
        expect(response.status < 300, f"Restate answered {response.status}: {body!r}")
        return json.loads(body) if body else None


class RestateClient(Client):
    def __init__(self) -> None:
        self._ingress = Endpoint("ingress")

    def start(self, workflow: str, argument: int) -> str:
        handle = f"{workflow}/{uuid4().hex}"
        self._ingress.post(f"/{handle}/run/send", argument)
        return handle

    def result(self, handle: str) -> Any:
        return self._ingress.get(f"/restate/workflow/{handle}/attach")

    def signal(self, handle: str, value: int) -> None:
        self._ingress.post(f"/{handle}/resolve", value)

    def call(self, workflow: str, argument: int) -> Any:
        return self._ingress.post(f"/{workflow}/{uuid4().hex}/run", argument)


def connect() -> Client:
    """Register the services once both servers have started, and wait until they can be called."""
    deployment = {"uri": f"http://127.0.0.1:{os.environ['BENCH_PORT']}"}
    wait_until(partial(_accepts, "admin", "/deployments", deployment), WAIT_SECS, poll_secs=0.2)
    wait_until(partial(_accepts, "ingress", "/tasks/child", 0), WAIT_SECS, poll_secs=0.2)
    return RestateClient()


def _accepts(name: str, path: str, value: object) -> bool:
    try:
        with closing(Endpoint(name)) as endpoint:
            endpoint.post(path, value)
    except (OSError, PeerFailed):
        return False
    return True
