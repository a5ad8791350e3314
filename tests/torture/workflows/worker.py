"""The workflows of the workflow harnesses, and the worker process that runs them."""

from __future__ import annotations

import os
import random
import sys
from collections.abc import Callable, Generator
from contextlib import suppress
from operator import methodcaller
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

from telha_queue import App, AsyncFlow, Flow, QueueConfig
from telha_queue.app import current_job
from telha_queue.worker import Job, Permanent
from telha_queue.workflows import ChildFailed
from telha_queue.workflows.replay import Replay
from tests.polling import wait_until
from tests.torture.workflows.ledger import Entry, append
from tests.torture.workflows.plans import Stage, plan

CONFIG = QueueConfig(lease_ttl_secs=1, reaper_interval_secs=0.2, backoff_base_secs=0, max_attempts=100)
FATAL = "planned death"
BRIEF_SECS, DEADLINE_SECS = 0.02, 0.5
DISTURBED_SHARE, STALL_SECS = 0.3, 0.15

Script = Generator[Callable[[Any], Any], Any, Any]
"""Yields calls of a flow's methods and receives their values, so that one definition serves both kinds of flow."""


class Handled(Exception):
    """The error of a step that its workflow survives. The script receives None."""


class Workload:
    """An app whose sync and async workflows follow their plans. `folder` holds the ledger and the marker files."""

    def __init__(self, location: str, folder: Path, output: Any = None) -> None:
        self.app, self._folder = App(location, config=CONFIG), folder
        linger_secs = random.choice([0, 0.5])  # workers differ, as during a deploy
        self.tasks = {
            "leaf": self.app.task("leaf", output=output)(self._leaf),
            "racer": self.app.task("racer", output=output)(self._leaf),
            "absent": self.app.task("absent")(self._leaf).options(delay_secs=86_400),
            "doomed": self.app.task("doomed")(self._doomed),
            "deferred": self.app.task("deferred")(self._deferred),
            "sync": self.app.workflow("sync", output=output, linger_secs=linger_secs)(self._run),
            "async": self.app.workflow("async", output=output, linger_secs=linger_secs)(self._run_async),
        }

    def serve(self) -> None:
        """Run a worker until the harness ends, even if that is killed."""
        disturb_writes()
        self.app.worker(concurrency=8).start()
        sys.stdin.read()

    def _leaf(self, path: str) -> str:
        return self._step(path, "leaf")

    def _doomed(self, path: str) -> str:
        self._log("began", path, "doomed")
        raise Permanent("planned failure")

    def _deferred(self, path: str) -> None:
        root = self.app.queue.get_by_idempotency_key(self.app.scope, path.partition("/")[0])
        self._log("ran", path, "deferred", root.state.name)

    def _run(self, flow: Flow, path: str, done: dict[str, Any] | None = None) -> dict[str, Any]:
        script, value = self._script(path, {**(done or {})}), None
        try:
            while True:
                with suppress(Handled):
                    call, value = script.send(value), None
                    value = call(flow)
        except StopIteration as end:
            return end.value

    async def _run_async(self, flow: AsyncFlow, path: str, done: dict[str, Any] | None = None) -> dict[str, Any]:
        script, value = self._script(path, {**(done or {})}), None
        try:
            while True:
                with suppress(Handled):
                    call, value = script.send(value), None
                    value = await call(flow)
        except StopIteration as end:
            return end.value

    def _script(self, path: str, result: dict[str, Any]) -> Script:
        """`result` begins with the values of the stages up to the last restart."""
        self._log("began", path, "")
        for stage in plan(path)[len(result) :]:
            result[stage.name] = yield from self._stage(path, stage, result)
        return result

    def _stage(self, path: str, stage: Stage, result: dict[str, Any]) -> Script:
        name, specs = stage.name, [self.tasks[kind].spec(each) for kind, each in stage.children]

        def call(method: str, step: str, *args: Any, **options: Any) -> Script:
            value = _plain((yield methodcaller(method, step, *args, **options)))
            self._log("returned", path, step, value)
            return value

        def wait(number: int, signal: str, timeout_secs: float | None = None) -> Script:
            self._log("reached", path, f"{name}.{number}")
            received = yield from call("wait_any", f"{name}.{number}", [signal], timeout_secs=timeout_secs)
            return received and received[1]

        match stage.type:
            case "sleep":
                return (yield from call("sleep", name, BRIEF_SECS))
            case "gather" | "first":
                return (yield from call(stage.type, name, specs))
            case "partial" | "deadline":
                timeout_secs = DEADLINE_SECS if stage.type == "deadline" else None
                return (yield from call("gather", name, specs, partial=True, timeout_secs=timeout_secs))
            case "start" | "defer":
                return (yield from call(stage.type, name, *specs))
            case "restart":
                yield methodcaller("restart", self.tasks[current_job().kind].spec(path, result | {name: None}))
            case "signals":
                values = []
                for number, timeout_secs in enumerate([None] * len(stage.timings) + [0]):
                    values.append((yield from wait(number, name, timeout_secs)))
                return values
            case "timeouts":
                # Both signals are sent after the first wait has timed out, and that of the last wait first. So it was
                # sent in time, although a killed worker may hold its job.
                timed_out = yield from wait(0, name, BRIEF_SECS)
                return [timed_out, (yield from wait(1, f"{name} sent")), (yield from wait(2, name, 0))]
            case "overtaken":
                nonce = yield from call("step", name, self._overtaken, path, name)
                self._marker(path, name, "stored").touch()
                return nonce
            case "fatal":
                nonce = yield from call("step", name, self._step, path, name)
                yield from call("step", f"{name}.end", self._die_once, path, name)
                return nonce
        return (yield from call("step", name, self._flaky if stage.type == "flaky" else self._step, path, name))

    def _step(self, path: str, name: str) -> str:
        nonce = uuid4().hex[:12]
        self._log("ran", path, name, nonce)
        return nonce

    def _flaky(self, path: str, name: str) -> str:
        if self._is_first(path, name):
            raise OSError("planned failure")
        return self._step(path, name)

    def _die_once(self, path: str, name: str) -> None:
        if self._is_first(path, name):
            raise Permanent(f"{FATAL} after {name}")

    def _overtaken(self, path: str, name: str) -> str:
        """Lose the lease once, as a stalled worker would, and return after the next lease has stored this step."""
        nonce, job = self._step(path, name), current_job()
        if self._is_first(path, name):
            job.queue.release(job.record)
            with suppress(AssertionError):  # every worker may be busy
                wait_until(self._marker(path, name, "stored").exists, timeout_secs=2, poll_secs=BRIEF_SECS)
        return nonce

    def _is_first(self, path: str, name: str) -> bool:
        try:
            self._marker(path, name, "ran").touch(exist_ok=False)
        except FileExistsError:
            return False
        return True

    def _marker(self, path: str, name: str, event: str) -> Path:
        return self._folder / f"{path.replace('/', '_')} {name} {event}"

    def _log(self, event: str, path: str, name: str, value: Any = None) -> None:
        job = current_job()
        entry = Entry(event, path, name, value, str(job.job_id), job.record.lease_generation, os.getpid())
        append(self._folder / "ledger", entry)


def _plain(value: Any) -> Any:
    """Convert a step's value for JSON. A failed child becomes its `dead_reason`."""
    if isinstance(value, list):
        return [each.dead_reason if isinstance(each, ChildFailed) else each for each in value]
    return str(value) if isinstance(value, UUID) else value


def disturb_writes() -> None:
    """Delay some releases, so that signals arrive between a wait's check for them and its release.

    Also fail some attempts between the two writes of a start, where a kill rarely falls.
    """
    releasing, end = Job.releasing, Replay.end

    def stalled(job: Job, **options: Any) -> Any:
        if random.random() < DISTURBED_SHARE:
            job.lost.wait(STALL_SECS)
        return releasing(job, **options)

    def interrupted(replay: Replay, step: Any, *args: Any, **options: Any) -> Any:
        if step.type in ("start", "defer") and random.random() < DISTURBED_SHARE:
            raise OSError("planned failure")
        return end(replay, step, *args, **options)

    Job.releasing, Replay.end = stalled, interrupted


if __name__ == "__main__":
    Workload(sys.argv[1], Path(sys.argv[2])).serve()
