import asyncio
import builtins
import os
import threading

from django.db import connection

from shop.models import Order
from telha_queue.contrib.django.framework import base
from telha_queue.worker import Released, Retry

task = base.task
calls = []


class OutOfStock(Exception):
    pass


@task
def echo(*args, **kwargs):
    calls.append(args)
    return [args, kwargs]


@task(priority=10, queue_name="mail")
def send_mail():
    calls.append("mail")


@task
def fail(name, message="failed"):
    raise (getattr(builtins, name, None) or globals()[name])(message)


@task
def return_invalid(name):
    return {"object": object(), "nan": float("nan"), "huge": "x" * 2**21}[name]


@task(takes_context=True)
def succeed_on_attempt(context, attempt, message=""):
    if context.attempt < attempt:
        raise Retry(message, delay_secs=0)
    result = context.task_result
    return {"id": result.id, "status": result.status, "errors": len(result.errors)}


@task(takes_context=True)
def snooze_once(context):
    if context.attempt == 1:
        raise Released


@task(takes_context=True)
async def create_order(context, item):
    await Order.objects.acreate(item=item)
    return context.task_result.id


@task
def backend_pid():
    with connection.cursor() as cursor:
        return cursor.execute("SELECT pg_backend_pid()").fetchone()[0]


@task(takes_context=True)
def order_after_input(context, item):
    """Announce the start, wait for input in the first attempt, and create an order."""
    os.write(1, b"started\n")
    if context.attempt == 1:
        os.read(0, 1)
    return Order.objects.create(item=item).item


@task
async def wait_forever():
    await asyncio.to_thread(lambda: (os.write(1, b"started\n"), threading.Event().wait()))


def plain_function():
    calls.append("not a task")


def _renamed():
    return "found"


renamed = task(_renamed)
