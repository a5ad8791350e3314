"""Runs programs (see `programs`) one job at a time. The previous release can run it too.

As a script, it opens the given directory, and takes one turn for each `Run` that it reads as a line of JSON.
"""

import enum
import errno
import json
import logging
import sys
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from functools import cache
from textwrap import indent
from uuid import UUID, uuid4

import pydantic

import telha_queue
from telha_queue import App, AsyncFlow, Flow, JobSpec, JobState, QueueConfig, current_job
from telha_queue.search import JobFilter
from telha_queue.testing import WorkerLost, run_due
from telha_queue.worker import Permanent, Released
from telha_queue.workflows import ChildFailed

app = App(sys.argv[1] if __name__ == "__main__" else "unused", config=QueueConfig(durability="os"))
INTERRUPTED = "waiting for an operator"
OUTPUT = {"output": str} if hasattr(telha_queue, "Item") else {}


@dataclass
class Run:
    """One execution of a program, and the outside state that its processes share."""

    source: str
    is_async: bool
    interrupts: bool = False
    operator: str | None = None
    """Each interruption ends the workflow, and an operator retries it: "retry", "bulk" or "from step"."""
    emits: bool = False
    repeats_signals: bool = True
    max_attempts: int = 3
    job_id: str | None = None
    is_deployed: bool = False
    signals: int = 0
    resumptions: int = 0
    furthest_call: int = 0
    effects: list = field(default_factory=list)
    child_effects: list = field(default_factory=list)
    output: list = field(default_factory=list)
    views: list = field(default_factory=list)
    """What the program had seen at each interruption."""
    result: list | None = None
    error: str | None = None
    has_ended: bool = False


run = None


class Code(enum.Enum):
    NO_FUNDS = 51


class Declined(Exception):
    def __init__(self, label, *, code):
        super().__init__(label, 402)
        self.code = code


@dataclass
class Invoice:
    label: str
    amounts: tuple[int, float]


@dataclass
class Team:
    members: frozenset[str]


class Review(pydantic.BaseModel):
    number: int
    token: UUID = pydantic.Field(default_factory=uuid4)


def say(label):
    if run.emits:
        current_job().emit(label)


def idle(label):
    """A job that no worker runs. The last turn counts it as an effect."""
    return JobSpec("idle", label.encode(), group=run.job_id)


def echo(label):
    say(f"in {label}")
    run.effects.append(label)
    return label


def invoice(label) -> Invoice:
    return Invoice(echo(label), (1, 2))


def names(label) -> set[str]:
    return {echo(label), "dee", "eve"}


def numbers() -> set[int]:
    return {8, 1, 18, 3}  # iterates in this order in every process


def team(label) -> Team:
    return Team(frozenset(names(label)))


def flaky(label) -> str:
    if run.effects.count(echo(label)) % 2:
        raise ConnectionError(label)
    return label


def load(label) -> int:
    """Process three rows with checkpoints. An interrupted run stops after the second."""
    job = current_job()
    for row in range(int(job.durable_continuation or 0), 3):
        echo(f"{label} row {row}")
        job.checkpoint(b"%d" % (row + 1), durable=True)
        if run.interrupts and row == 1:
            raise Released
    return 3


def fail(label, error) -> None:
    echo(label)
    raise {
        "declined": Declined(label, code=Code.NO_FUNDS),
        "key": KeyError(label),
        "file": FileNotFoundError(errno.ENOENT, "no such file", label),
        "outage": ConnectionError(label),
    }[error]


def details(error):
    if isinstance(error, ChildFailed):
        return error.job_id, getattr(error, "error", "").partition("\n")[0]
    attributes = [getattr(error, name, None) for name in ("args", "code", "errno", "filename")]
    return type(error).__name__, str(error), attributes


@app.task()
def child(label: str, item: str) -> Invoice:
    run.child_effects.append(f"{label} {item}")
    if item == "dead":
        raise Permanent(label)
    return Invoice(f"{label} {item}", (1, 2))


class Interrupted(BaseException):
    pass


class InterruptingFlow:
    """Unwinds the program when a step first returns, and lets its `finally` blocks make no call, as in a crash."""

    def __init__(self, flow, seen, calls):
        self.flow, self.seen, self.calls, self.is_interrupted = flow, seen, calls, False

    def __getattr__(self, name):
        if self.is_interrupted:
            raise Interrupted
        method = getattr(self.flow, name)
        if name == "added":
            return method
        self.calls += 1  # `removed` counts, like the step that it replaces
        if name == "removed":
            return method

        async def call_async(*args, **options):
            return self.returned(await method(*args, **options))

        return call_async if run.is_async else lambda *args, **options: self.returned(method(*args, **options))

    def returned(self, value):
        if self.calls <= run.furthest_call:
            return value
        run.furthest_call, self.is_interrupted = self.calls, True
        run.views.append([*self.seen])
        raise Interrupted


@cache
def compiled(source, is_async):
    source, scope = "async def program(flow, see, again, customers, ids):\n" + indent(source, "    "), {}
    exec(source if is_async else source.replace("async ", "").replace("await ", ""), globals(), scope)
    return scope["program"]


@contextmanager
def resumption(flow, seen_before_restart, *arguments):
    def again():
        return (async_program if run.is_async else sync_program).spec(*arguments, seen)

    run.resumptions += 1
    program, seen = compiled(run.source, run.is_async), seen_before_restart or []
    is_first = seen_before_restart is None
    flow = InterruptingFlow(flow, seen, 0 if is_first else 10**6) if run.interrupts else flow
    try:
        yield program(flow, lambda value: seen.append(repr(value)), again if is_first else None, *arguments), seen
    except Interrupted:
        raise (Permanent(INTERRUPTED) if run.operator else Released()) from None


@app.workflow(backoff_base_secs=0.001, backoff_cap_secs=0.001, **OUTPUT)
def sync_program(flow: Flow, customers: set[str] | None, ids: set[int] | None, earlier: list[str] | None) -> list[str]:
    with resumption(flow, earlier, customers, ids) as (_, seen):
        return seen


@app.workflow(backoff_base_secs=0.001, backoff_cap_secs=0.001, **OUTPUT)
async def async_program(
    flow: AsyncFlow, customers: set[str] | None, ids: set[int] | None, earlier: list[str] | None
) -> list[str]:
    with resumption(flow, earlier, customers, ids) as (coroutine, seen):
        await coroutine
        return seen


def run_one_job():
    """Return whether a job was due."""
    with suppress(WorkerLost):
        return bool(run_due(app.queue, app.tasks, lost_at="settled", lost_after=1))
    return True


def send_review(handle):
    """Repeat the previous signal, which must have no effect, and send the next."""
    run.signals += 1
    for number in range(max(1, run.signals - run.repeats_signals), run.signals + 1):
        handle.signal("review", {"number": number}, idempotency_key=f"{run.job_id} {number}")


def retry(handle):
    """Act as the operator. A retry from a `load` must process its rows again, so their effects are undone."""
    last = handle.steps()[-1]
    if run.operator == "bulk":
        app.queue.bulk("retry", JobFilter(state=JobState.DEAD, error=INTERRUPTED), actor="operator")
    elif run.operator == "from step" and last.value == b"3":
        del run.effects[-3:]
        handle.retry(from_step=last.number)
    else:
        handle.retry()


def take_turn(current, run_jobs=run_one_job):
    """Run a job, or else send the signal that the workflow waits for. The first turn also enqueues the workflow."""
    global run
    run = current
    workflow = async_program if run.is_async else sync_program
    if run.job_id is None:  # a set marks every later step, so pass only those that the program uses
        customers = {"ann", "bob", "cy"} if "customers" in run.source else None
        ids = numbers() if "ids" in run.source else None
        run.job_id = str(workflow.options(max_attempts=run.max_attempts).enqueue(customers, ids, None).job_id)
    handle = workflow.handle(run.job_id)
    if "review" in run.source and not run.signals:  # the first signal precedes its wait
        send_review(handle)
    elif not run_jobs():
        awaited = [name for step in handle.steps() if step.ended_at is None for name in step.signals]
        if "review" in awaited:
            send_review(handle)
        elif "deploy" in awaited and not run.is_deployed:
            run.is_deployed = True
            handle.signal("deploy")
    record = handle.record()
    if record.state is JobState.DEAD and INTERRUPTED in record.last_error:
        retry(handle)
        record = handle.record()
    run.error, run.has_ended = record.last_error, record.state in (JobState.COMPLETED, JobState.DEAD)
    if record.state is JobState.COMPLETED:
        run.result = handle.result(0)
        run.child_effects += [job.payload.decode() for job in app.queue.list(app.scope, group=run.job_id, limit=1000)]
        run.output = [item.value for item in handle.output()] if run.emits else []


if __name__ == "__main__":
    logging.disable()
    print(telha_queue.__file__, flush=True)  # noqa: T201
    for line in sys.stdin:
        take_turn(Run(**json.loads(line)))
        print(json.dumps(vars(run)), flush=True)  # noqa: T201
    app.close()
