"""Starts and kills workload processes, and distinguishes a deliberate kill from a crash or a hang.

Children are always new programs (exec), because RocksDB does not survive a fork.
"""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from types import MappingProxyType
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
TIMEOUT_SECS = 60
"""Only detects hangs. It is generous because the machine may be busy."""

Arguments = list[object]
Environment = Mapping[str, str]
NO_ENV: Environment = MappingProxyType({})


class Outcome(NamedTuple):
    """The exit status and output of a process."""

    code: int
    lines: list[str]
    """The complete lines of stdout. A line truncated by a kill is dropped."""
    errors: str
    hung: bool

    @property
    def aborted(self) -> bool:
        """Whether it died of a signal that the harness did not send, as after a failed assertion or a segfault."""
        return not self.hung and self.code < 0 and self.code != -signal.SIGKILL


def environment(extra_env: Environment = NO_ENV) -> dict[str, str]:
    """Return a child's environment: this source tree, no inherited TELHA_ settings, and faulthandler enabled."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("TELHA_")}
    return {**inherited, "PYTHONPATH": str(ROOT), "PYTHONFAULTHANDLER": "1", **extra_env}


@contextmanager
def start(
    module: str, args: Arguments, errors: Path, extra_env: Environment = NO_ENV
) -> Iterator[subprocess.Popen[str]]:
    """Run a module under tests.torture in a new session, and kill it when the block exits.

    Its stderr goes to the file `errors`. It starts without `site`, which is slow and not needed.
    """
    command = [sys.executable, "-S", "-m", f"tests.torture.{module}", *map(str, args)]
    with errors.open("w") as error_file:
        child = subprocess.Popen(
            command,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=error_file,
            text=True,
            env=environment(extra_env),
            start_new_session=True,
        )
    try:
        yield child
    finally:
        child.kill()
        child.wait()
        for stream in (child.stdin, child.stdout):
            if stream is not None and not stream.closed:
                _close(stream.close)


def run(module: str, args: Arguments, errors: Path, extra_env: Environment = NO_ENV) -> Outcome:
    """Run a module until it exits, or abort it after TIMEOUT_SECS."""
    hung = False
    with start(module, args, errors, extra_env) as child:
        try:
            out, _ = child.communicate(timeout=TIMEOUT_SECS)
        except subprocess.TimeoutExpired:
            hung = True
            child.send_signal(signal.SIGABRT)  # makes faulthandler print the stacks
            out, _ = child.communicate()
    return Outcome(child.returncode, _complete_lines(out), errors.read_text(errors="replace"), hung)


def run_and_kill(module: str, args: Arguments, errors: Path, lines: int, extra_env: Environment = NO_ENV) -> Outcome:
    """Run a module and send it SIGKILL once it has printed `lines` lines."""
    output: list[str] = []
    with start(module, args, errors, extra_env) as child:
        assert child.stdout is not None
        watchdog = _Watchdog(child)
        while len(output) < lines and (line := child.stdout.readline()):
            output.append(line)
        watchdog.stop()
        child.kill()
        output += child.stdout.readlines()
        code = child.wait()
    return Outcome(code, _complete_lines("".join(output)), errors.read_text(errors="replace"), watchdog.fired)


class _Watchdog:
    """Kills a child after TIMEOUT_SECS unless stopped."""

    def __init__(self, child: subprocess.Popen[str]) -> None:
        self.fired = False
        self._child = child
        self._timer = threading.Timer(TIMEOUT_SECS, self._fire)
        self._timer.daemon = True
        self._timer.start()

    def stop(self) -> None:
        self._timer.cancel()

    def _fire(self) -> None:
        self.fired = True
        self._child.kill()


def remove(folder: Path) -> None:
    shutil.rmtree(folder, ignore_errors=True)


def _complete_lines(text: str) -> list[str]:
    return text.splitlines() if text.endswith("\n") else text.splitlines()[:-1]


def _close(close: Callable[[], None]) -> None:
    with suppress(BrokenPipeError):
        close()
