"""Time the reactions to a killed worker and a cancellation. A full run writes bench/results/reaction.json."""

from __future__ import annotations

import argparse
import json
import os
import random
import signal
import socket
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager

from bench import runner
from bench.load import Options, pause
from bench.peers.protocol import expect
from bench.programs import Programs
from bench.reaction.application import Waiter
from bench.render.workers import reaction
from bench.workflows.stores import DIRECTORY, POSTGRES, empty_store
from telha_queue import JobState, Queue
from telha_queue.server import Server, ServerSettings

SERVER = "server"
ENGINES = (DIRECTORY, SERVER, POSTGRES)
LIMIT_SECS = 60
BATCH_JOBS = 1000
BACKLOG_BATCHES = 30


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m bench reaction", description=__doc__)
    arguments = runner.parse_arguments(parser)
    options = arguments.options
    with ExitStack() as stack, ThreadPoolExecutor() as pool:  # the rounds mostly sleep, so the engines run together
        waiters = {engine: stack.enter_context(deployed(engine, options)) for engine in ENGINES}
        runs = {engine: pool.submit(measure, waiter, options.size(3, 1)) for engine, waiter in waiters.items()}
        rounds = {engine: run.result() for engine, run in runs.items()}
        for engine, waiter in waiters.items():  # one at a time, since a backlog uses every core
            for result in rounds[engine]:
                result["busy_rerun_secs"] = measure_busy(waiter)
    runner.conclude("reaction", {"rounds": rounds}, reaction, arguments)


@contextmanager
def deployed(engine: str, options: Options) -> Iterator[Waiter]:
    """Yield the application on a new queue, with two supervised worker processes."""
    with empty_store(DIRECTORY if engine == SERVER else engine, options) as store, ExitStack() as stack:
        location = store.location
        if engine == SERVER:
            queue = stack.enter_context(Queue.open(location))
            location = stack.enter_context(Server(queue, location, ServerSettings(http=None))).listeners[0].address
        waiter = Waiter(location)
        programs = Programs(store.directory, Waiter.__module__, queue=str(location))
        with closing(waiter.app), programs.running("telha_queue.cli worker --processes=2 {app}:app"):
            yield waiter


def measure(waiter: Waiter, rounds: int) -> list[dict[str, float]]:
    """In each round, kill the process that runs a job, and cancel the job's second attempt."""
    results = []
    with _report_socket() as reports:
        for _ in range(rounds):
            handle = waiter.task.enqueue(reports.getsockname()[1])
            pid, _ = _receive(reports, "started")
            killed_at = _random_moment()
            os.kill(pid, signal.SIGKILL)
            _, rerun_at = _receive(reports, "started")
            cancelled_at = _random_moment()
            handle.cancel()
            _, notified_at = _receive(reports, "cancelled")
            results.append({"rerun_secs": rerun_at - killed_at, "cancel_secs": notified_at - cancelled_at})
    return results


def measure_busy(waiter: Waiter) -> float:
    """Kill a process that is draining short jobs, and return the seconds until every job has finished."""
    queue, scope = waiter.app.queue, waiter.app.scope
    with _report_socket() as reports:
        queue.pause(scope)
        for batch in range(BACKLOG_BATCHES):
            queue.enqueue_many(scope, [waiter.short.spec()] * BATCH_JOBS)
            if batch == 1:  # by this job, the worker leases ahead
                waiter.short.enqueue(reports.getsockname()[1])
        queue.resume(scope)
        pid, _ = _receive(reports, "started")
    pause(random.uniform(0, 0.02))  # a random phase of its lease calls
    killed_at = time.monotonic()
    os.kill(pid, signal.SIGKILL)
    expect(queue.ready_count(scope) > 0, "the backlog was drained before the kill")
    # Pending is read twice, since a job can move in either direction between two reads.
    while any(
        queue.list(scope, state=state, limit=1) for state in (JobState.PENDING, JobState.LEASED, JobState.PENDING)
    ):
        expect(time.monotonic() - killed_at < LIMIT_SECS, f"jobs are unfinished {LIMIT_SECS} s after the kill")
        pause(0.05)
    return time.monotonic() - killed_at


@contextmanager
def _report_socket() -> Iterator[socket.socket]:
    with socket.socket(type=socket.SOCK_DGRAM) as reports:
        reports.bind(("127.0.0.1", 0))
        reports.settimeout(LIMIT_SECS)
        yield reports


def _receive(reports: socket.socket, expected: str) -> tuple[int, float]:
    event, pid, at = json.loads(reports.recv(1024))
    expect(event == expected, f"the handler reported {event!r}, not {expected!r}")
    return pid, at


def _random_moment() -> float:
    """Wait for a random phase of the workers' periodic checks, and return the time."""
    pause(random.uniform(1, 2))
    return time.monotonic()


if __name__ == "__main__":
    main()
