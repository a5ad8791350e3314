"""Tasks that end in each possible way. Workers load them with `--include`."""

import os
import signal
import socket
import threading
from pathlib import Path

from celery import Task, current_app, shared_task, signals
from celery.backends.base import DisabledBackend
from celery.exceptions import Ignore, Reject, WorkerTerminate
from celery.worker.control import control_command
from celery.worker.request import Request

from telha_queue.contrib.celery import outages
from telha_queue.contrib.celery.revocations import Revocations
from telha_queue.errors import StorageError
from tests.contrib.celery.tasks import echo
from tests.polling import wait_until

INCLUDE = f"--include={__name__}"


@shared_task(name="wait")
def wait(address):
    """Connect to the test, and finish when it hangs up."""
    with socket.socket(socket.AF_UNIX) as gate:
        gate.connect(address)
        gate.recv(1)


@shared_task(name="end", bind=True)
def end(self, how):
    if how == "replace":
        return self.replace(echo.s(1))
    if how == "retry" and not self.request.retries:
        raise self.retry(countdown=0)
    if how == "requeue" and not self.request.delivery_info["redelivered"]:
        raise Reject("not now", requeue=True)
    if how == "kill":
        os.kill(os.getpid(), signal.SIGKILL)
    errors = {"ignore": Ignore(), "reject": Reject("unwanted"), "raise": KeyError("order 17"), "exit": SystemExit(3)}
    if how in errors:
        raise errors[how]
    return how


@shared_task(name="wait_and_end", bind=True)
def wait_and_end(self, address, how):
    if not self.request.retries:
        wait(address)
    elif how == "retry":  # the previous attempt's RETRY state could overwrite this one's result
        wait_until(lambda: self.backend.get_state(self.request.id) == "RETRY")
    return end.run.__func__(self, how)


@signals.worker_init.connect
def _shorten_shutdown(sender, **_):
    outages.SHUTDOWN_SECS = sender.app.conf.get("shutdown_secs", outages.SHUTDOWN_SECS)


@shared_task(name="read")
def read(path):
    return Path(path).read_text()


class RequeueingRequest(Request):
    def on_failure(self, exc_info, *args, **kwargs):
        if not self.delivery_info["redelivered"]:
            self.reject(requeue=True)
        super().on_failure(exc_info, *args, **kwargs)


class RequeueingTask(Task):
    Request = RequeueingRequest


@shared_task(name="custom", base=RequeueingTask, acks_late=True)
def custom():
    raise ValueError("no good")


@shared_task(name="survivor", bind=True, retry_on_worker_lost=True, default_retry_delay=0)
def survivor(self):
    if not self.request.retries:
        os.kill(os.getpid(), signal.SIGKILL)


@shared_task(name="append")
def append(path, line):
    with Path(path).open("a") as file:
        file.write(f"{line}\n")


@signals.worker_process_init.connect
def _start_process(**_):
    """Never finish starting if the setting `stall_file` names a file that exists. The process marks that file."""
    if (name := current_app.conf.get("stall_file")) and Path(name).exists():
        Path(name).write_text("stalled")
        threading.Event().wait()


@control_command()
def lose_connection(state):
    def fail():
        raise StorageError("the queue is unreachable")

    state.consumer.call_soon(fail)


@control_command()
def fail_on_dispatch(state, shut_down=False):
    """Reconnect or shut down after the next task is sent to a process, before the event loop can read its start."""
    ticks, jobs = state.consumer.hub.on_tick, state.consumer.pool._pool._cache

    def fail():
        if any(job._write_to and not job.accepted() for job in jobs.values()):
            ticks.remove(fail)
            raise WorkerTerminate if shut_down else StorageError("the queue is unreachable")

    state.consumer.call_soon(lambda: ticks.add(fail))
    return True


@control_command()
def break_next(_):
    """Make the next check for a task's revocation fail."""

    def fail(self, job, headers):
        if "task" in headers:
            Revocations.enforce = enforce
            raise StorageError("the queue is unreachable")

    enforce, Revocations.enforce = Revocations.enforce, fail
    return True


class DownBackend(DisabledBackend):
    def store_result(self, *_, **__):
        raise ConnectionError("the backend is down")


@shared_task(name="unstorable", backend=DownBackend(current_app))
def unstorable(rejects):
    if rejects:
        raise Reject("unwanted")
