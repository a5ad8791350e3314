"""Batch tasks, middleware and resources at module level, so that child processes can import them."""

from __future__ import annotations

import asyncio
import inspect
import logging
import os
import signal
import threading
from contextlib import asynccontextmanager, contextmanager
from contextvars import ContextVar
from pathlib import Path

from telha_queue.worker import JSON, Job, Permanent, Released, Retry, task

log = logging.getLogger("hooks")
tenant: ContextVar[str] = ContextVar("tenant", default="nobody")


def in_every_mode(function, **settings):
    """Return a thread task and an async task for a function, together with the process task of the same name."""

    async def coroutine(*args, **kwargs):
        return function(*args, **kwargs)

    coroutine.__signature__ = inspect.signature(function)
    kind = function.__name__
    return {
        "thread": task(kind, **settings)(function),
        "async": task(kind, **settings)(coroutine),
        "process": globals()[kind],
    }


SHOUT = {"batch": 8, "batch_wait_secs": 0, "codec": JSON, "keeps_result": True}


@task("shout", process=True, **SHOUT)
def shout(jobs: list[Job], word: list[str]) -> list[object]:
    if "raise" in word:
        raise ConnectionError("the whole batch")
    if "die" in word:
        os.kill(os.getpid(), signal.SIGKILL)
    errors = {
        "permanent": Permanent("no"),
        "retry": Retry(delay_secs=77),
        "released": Released(delay_secs=88),
        "transient": TimeoutError("slow"),
        "unknown": KeyError("bug"),
    }
    for job, each in zip(jobs, word, strict=True):
        job.stats(each)
    return [errors.get(each) or f"{each.upper()} of {len(jobs)}" for each in word]


@task("await_loss", batch=3, process=True, keeps_result=True)
def await_loss(jobs: list[Job]) -> list[bytes]:
    """Wait until the second job's lease ends, then report each job's `lost`."""
    jobs[0].stats("started")
    jobs[1].lost.wait(60)
    return [str(job.lost.reason).encode() for job in jobs]


@task("hang", batch=2, process=True)
def hang(jobs: list[Job]) -> None:
    jobs[0].stats("started")
    threading.Event().wait(60)


@task("act", process=True, codec=JSON, keeps_result=True)
def act(job: Job, action: str) -> object:
    job.stats("handler")
    if action in ("translate", "suppress", "raise"):
        raise KeyError(action)
    return {"tenant": tenant.get(), "pid": os.getpid(), **job.resources}


@contextmanager
def outer(job: Job):
    job.stats("outer")
    try:
        yield
    except Exception as error:
        job.stats(f"outer saw {type(error).__name__}")
        if error.args != ("suppress",):
            raise
    else:
        job.stats("outer done")


async def inner(job: Job):
    await asyncio.get_running_loop().run_in_executor(None, job.stats, "inner")
    if b"refuse" in job.payload:
        raise Released(delay_secs=5)
    token = tenant.set(job.scope.name)
    try:
        yield
    except KeyError as error:
        if error.args == ("translate",):
            raise Permanent("translated") from error
        raise
    finally:
        tenant.reset(token)


def pool():
    if Path(f"no-pool-for-children-of-{os.getppid()}").exists():
        raise OSError("too many connections")
    log.warning("open pool")
    yield os.getpid()
    log.warning("close pool")


@asynccontextmanager
async def client():
    log.warning("open client")
    async with asyncio.TaskGroup():  # must be entered and exited by the same task
        yield os.getpid()
    log.warning("close client")
