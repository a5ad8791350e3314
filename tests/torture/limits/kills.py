"""Eight workers compete under overlapping limits while they, the queue's owner or the database server are killed.

The workers are threads of one process for an embedded queue, and processes otherwise. On RocksDB they also step the
clock forwards, so that it is behind after each restart. After each kill they resume and then pause for an audit: no
committed change may have exceeded a limit, and no eligible job may be refused. Finally, blocked workers must wake.
The criteria of live_leases.py apply too.
"""

from __future__ import annotations

import json
import os
import select
import signal
import subprocess
import sys
from contextlib import ExitStack
from functools import partial
from pathlib import Path

from tests.torture import children
from tests.torture.harness import Harness, Request, Result, total
from tests.torture.limits.client import WORKERS
from tests.torture.live_leases import RECLAIMS, check_live_leases
from tests.torture.storage import start_storage

KILLS_PER_QUEUE = 4


class _Clients:
    """The client processes of one queue."""

    def __init__(self, stack: ExitStack, folder: Path, arguments: list[object], seed: str, count: int) -> None:
        self._stack, self._folder, self._arguments, self._seed = stack, folder, arguments, seed
        self._errors: dict[subprocess.Popen[str], Path] = {}
        self.processes = [self._spawn() for _ in range(count)]

    def call(self, command: str, only: int | None = None) -> object:
        """Run a command in one process or all at once, and return the last answer."""
        processes = self.processes if only is None else [self.processes[only]]
        for process in processes:
            print(command, file=process.stdin, flush=True)
        for process in processes:
            poll = select.poll()
            poll.register(process.stdout, select.POLLIN)
            if not poll.poll(children.TIMEOUT_SECS * 1000):
                process.send_signal(signal.SIGABRT)  # makes faulthandler print the stacks
            if not (line := process.stdout.readline()):
                raise ChildProcessError(f"{command} failed or hung: {self._errors[process].read_text()[-2000:]}")
        return json.loads(line)

    def replace(self, index: int) -> None:
        """Kill a process and start another. The others keep working until it is dead, and then stop."""
        victim = self.processes.pop(index)
        victim.kill()
        victim.wait()
        self.processes.append(self._spawn())
        self.call("stop")

    def _spawn(self) -> subprocess.Popen[str]:
        seed = f"{self._seed}.{len(self._errors)}"
        errors = self._folder / f"{seed}.errors"
        environment = {"PYTHONPATH": os.pathsep.join([str(children.ROOT), *sys.path])}
        child = children.start("limits.client", [*self._arguments, seed], errors, environment)
        process = self._stack.enter_context(child)
        self._errors[process] = errors
        return process


def run(mode: str, request: Request) -> Result:
    return total(_run_queue(mode, request, number) for number in range(-(-request.cycles // KILLS_PER_QUEUE)))


def _run_queue(mode: str, request: Request, number: int) -> Result:
    rng, folder = request.rng(number), request.folder / str(number)
    settings = [("fair", "priority")[number % 2], rng.choice(("sync", "group", "os"))]
    folder.mkdir()
    with ExitStack() as stack:
        stack.callback(children.remove, folder)
        location, kill_server = start_storage(mode, folder, stack)
        leases = stack.enter_context(check_live_leases(location, folder, request.rng(number, "leases")))
        count = 1 if mode == "embedded" else WORKERS
        clients = _Clients(stack, folder, [mode, location, *settings], f"{request.seed}.{number}", count)
        failures, counters = [], {}
        try:
            clients.call("create", 0)
            clients.call("stop")  # waits until all have started
            for kill in range(KILLS_PER_QUEUE):
                clients.call("start")
                clients.call("progress")
                if kill_server and kill % 2:
                    kill_server()
                else:
                    clients.replace(rng.randrange(count))
                    clients.call("start")
                clients.call("progress")
                clients.call("stop")
                found, counters = clients.call("audit", rng.randrange(count))
                failures += found
            clients.call("fill_relay", 0)
            clients.call("relay")
        except ChildProcessError as error:
            failures.append(str(error))
    messages = tuple(f"queue {number} {settings}: {failure}" for failure in dict.fromkeys(failures))
    return leases.added_to(Result(KILLS_PER_QUEUE, counters=counters, failures=messages))


METRICS = ("leases", "leases that reached a limit", "leases that reached a budget", RECLAIMS)
EMBEDDED = Harness(
    name="limit-kills",
    description="Kills a process whose eight threads compete under limits",
    unit="kills",
    ci=8,
    nightly=400,
    run=partial(run, "embedded"),
    metrics=METRICS,
)
SHARED = Harness(
    name="limit-failover",
    description="Kills the owner and the eight processes of a shared queue under limits",
    unit="kills",
    ci=8,
    nightly=200,
    run=partial(run, "shared"),
    metrics=METRICS,
)
POSTGRES = Harness(
    name="pg-limit-kills",
    description="Crashes PostgreSQL and kills its eight client processes under limits",
    unit="kills",
    ci=8,
    nightly=100,
    run=partial(run, "postgres"),
    metrics=METRICS,
)
