"""The Celery app that the tests' workers run. CELERY_BROKER_URL and CELERY_RESULT_BACKEND name the queue."""

import json
import os
import signal
import socket

from celery import Celery, shared_task

from telha_queue.errors import JobNotFound
from tests.polling import wait_until

app = Celery(set_as_current=False)
app.conf.update(json.loads(os.environ.get("TEST_CELERY_SETTINGS", "{}")))


@shared_task(name="add")
def add(x, y):
    return x + y


@shared_task(name="echo")
def echo(value):
    return value


@shared_task(name="repeat")
def repeat(text, times):
    return text * times


@shared_task(name="fail")
def fail(*_):
    raise ValueError("no good")


@shared_task(name="flaky", bind=True)
def flaky(self):
    retries = self.request.retries
    if retries:  # as on Redis, the previous attempt's late RETRY state could overwrite this one's result
        wait_until(lambda: str(self.backend.get_result(self.request.id)) == f"attempt {retries - 1}")
    if retries < 2:
        raise self.retry(exc=ValueError(f"attempt {retries}"), countdown=0.05)
    return retries


@shared_task(name="recruit", bind=True)
def recruit(self):
    self.add_to_chord(echo.s(10))
    return 1


@shared_task(name="gated", bind=True, acks_late=True)
def gated(self, address):
    """Connect to the test, and finish when it hangs up."""
    with socket.socket(socket.AF_UNIX) as gate:
        gate.connect(address)
        gate.recv(1)
    return self.request.delivery_info["redelivered"]


@shared_task(name="poison", acks_late=True, reject_on_worker_lost=True)
def poison():
    os.kill(os.getpid(), signal.SIGKILL)


@shared_task(name="fan_out", ignore_result=True)
def fan_out(address):
    """Publish before and after the test answers, and tell it how the second call ended."""
    with socket.socket(socket.AF_UNIX) as gate:
        gate.connect(address)
        echo.apply_async(["first"], queue="idle")
        gate.sendall(b"1")
        gate.recv(1)
        try:
            echo.apply_async(["late"], queue="idle")
        except JobNotFound:
            gate.sendall(b"refused")
