"""Runs cases on a new queue. Every process that uses the queue belongs to the measured installation."""

from __future__ import annotations

import math
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import NamedTuple

from bench.features import DRAINS
from bench.load import Options
from bench.peers.server import unused_port
from bench.programs import Programs
from telha_queue import Queue
from tests.polling import wait_until
from tests.postgres.servers import Server

WINDOW_SECS, CALL_SECS, LIMIT_SECS, POLL_SECS = 3, 0.5, 90, 0.01
UNITS = {"directory": (300_000, 36_000), "postgres": (70_000, 10_000), "server": (180_000, 14_000)}
"""The backlog of a case that is timed in a window, and of one that is timed whole."""
QUICK_SCALE = 0.02


class Setup(NamedTuple):
    """What a case runs on."""

    engine: str
    options: Options
    scale: float = 1
    python: str = sys.executable


def drain(setup: Setup, name: str, slots: int | None = None) -> int:
    """Drain a backlog, and return the units per second. `slots` replaces each worker process's default."""
    worker = "telha_queue.cli worker --processes 2 {app}:app" + ("" if slots is None else f" --concurrency {slots}")
    case, options = DRAINS[name], setup.options
    is_timed_whole = case.units > 1  # the phases of chains and workflows differ in speed
    divisor = case.weight * (1 if is_timed_whole or case.is_fast else 2)
    total = options.size(
        int(UNITS[setup.engine][is_timed_whole] * setup.scale / divisor), 200 if is_timed_whole else 1000
    )
    total = max(total - total % case.units, case.units)
    with _new_queue(setup, "bench.features.telha", case=name) as (programs, directory):
        marks = directory / "marks"
        marks.write_bytes(bytes(total))
        programs.call("{app}")
        first = options.size(min(1000, math.ceil(total / 10)), 1)
        window = (1, total, math.inf) if is_timed_whole else (first, 0.9 * total, WINDOW_SECS)
        with programs.running(worker, kills=False):
            return round(_rate(lambda: marks.read_bytes().count(1), *window))


def repeat_calls(setup: Setup, names: Sequence[str]) -> dict[str, float | str]:
    """Return the calls per second, or the error, of each of some cases of one interface."""
    interface, options = names[0].partition("/")[0], setup.options
    scale, secs = (QUICK_SCALE, 0) if options.quick else (setup.scale, CALL_SECS)
    new_queue = _new_queue(setup, "bench.features.calls_app", serves_http=interface == "http")
    workers = ["telha_queue.cli worker --except stored {app}:app"] if interface == "app" else []
    with new_queue as (programs, _), programs.running(*workers, kills=False):
        command = f"bench.features.calls {scale} {secs} {' '.join(names)}"
        return programs.call(command, timeout_secs=LIMIT_SECS * len(names))


def _rate(count: Callable[[], int], first: int, last: float, max_secs: float) -> float:
    wait_until(lambda: count() >= first, LIMIT_SECS, POLL_SECS)
    started, before = time.monotonic(), count()
    limit_secs = LIMIT_SECS + last / 100  # a scaled backlog takes longer
    wait_until(lambda: count() >= last or time.monotonic() - started > max_secs, limit_secs, POLL_SECS)
    return max(count() - before, 1) / (time.monotonic() - started)  # a quick run can end between two polls


@contextmanager
def _new_queue(
    setup: Setup, app: str, *, serves_http: bool = False, **settings: str
) -> Iterator[tuple[Programs, Path]]:
    """Start what stores and serves a queue. Yields the programs that use it, and their directory."""
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=setup.options.folder)))
        http = f"127.0.0.1:{unused_port()}" if serves_http else "none"
        if setup.engine == "postgres":
            location = stack.enter_context(Server({"fsync": "on"}, parent=directory.parent)).url()
        elif setup.engine == "directory":
            location = "queue"
            stack.callback(lambda: Queue.open(directory / "queue").close())  # stops the idle owner
        else:
            location = f"127.0.0.1:{unused_port()}"
        programs = Programs(directory, app, setup.python, queue=location, http=http, **settings)
        programs.set_variable("TELHA_ANONYMOUS", "1")  # older releases lack the flag
        programs.set_variable("TELHA_QUEUE_PATH" if setup.engine == "directory" else "TELHA_SERVER", location)
        if serves_http or setup.engine == "server":
            source = "--path queue --grpc {queue}" if setup.engine == "server" else ""
            serve, address = f"telha_queue.cli serve --create --http {http} {source}", http if serves_http else location
            stack.enter_context(
                programs.running(serve, is_ready=lambda: address in programs.log.read_text(), kills=False)
            )
        yield programs, directory
