"""An `App` whose jobs of every form use the ORM. SHOP_QUEUE is its location."""

import asyncio
import os

import django
from asgiref.sync import sync_to_async
from django.apps import apps
from django.db import connection

from telha_queue import App, AsyncFlow, Flow

if not apps.ready:
    django.setup()
app = App(os.environ.get("SHOP_QUEUE"))


def backend_pid() -> int:
    with connection.cursor() as cursor:
        return cursor.execute("SELECT pg_backend_pid()").fetchone()[0]


@app.task
def thread() -> int:
    return backend_pid()


@app.task(process=True)
def process() -> int:
    return backend_pid()


@app.task(batch=2, batch_wait_secs=0)
def batch(number: list[int]) -> list[int]:
    return [backend_pid() for _ in number]


@app.task
async def coroutine() -> int:
    return await sync_to_async(backend_pid)()


@app.task
async def to_thread() -> int:
    return await asyncio.to_thread(backend_pid)


@app.task(batch=2, batch_wait_secs=0)
async def async_batch(number: list[int]) -> list[int]:
    return [await sync_to_async(backend_pid)() for _ in number]


@app.workflow
def workflow(flow: Flow) -> int:
    return flow.step("query", backend_pid)


@app.workflow
async def async_workflow(flow: AsyncFlow) -> int:
    return await flow.step("query", backend_pid)
