"""Start the Python processes of one run, with any interpreter."""

from __future__ import annotations

import argparse
import json
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from bench.peers.protocol import expect
from bench.peers.server import running
from bench.published import ROOT
from bench.report import FOLDER

CALL_SECS = 120
PEERS_PYTHON = os.environ.get("BENCH_PEERS_PYTHON", sys.executable)
"""The interpreter that ran `python -m bench`, for which `make` installs the peers."""


def link_benchmarks(directory: Path) -> None:
    """Make the benchmarks importable from a directory. In the checkout, the sources would hide an installed wheel."""
    for name in ("bench", "tests"):
        (directory / name).unlink(missing_ok=True)
        (directory / name).symlink_to(ROOT / name)


def interpreter(name: str) -> str:
    """Parse an option that names a Python."""
    if not (path := shutil.which(name)):
        raise argparse.ArgumentTypeError(f"{name} is not an executable")
    return str(Path(path).absolute())  # resolving its link would leave a virtual environment


def use_installed_package() -> None:
    """Make the interpreters that start from now on import their own telha-queue instead of the checkout's."""
    FOLDER.mkdir(parents=True, exist_ok=True)
    link_benchmarks(FOLDER)
    os.environ.update(PYTHONPATH=str(FOLDER), PYTHONSAFEPATH="1")  # ignore the sources in the working directory
    os.environ["BENCH_PEERS_PYTHON"] = PEERS_PYTHON


class Programs:
    """Runs commands in a directory. A command is what follows `python -m`, or `./NAME` for an installed program.

    `{app}` in a command stands for the application's module. Each setting is available as `{name}`, and as the
    environment variable `BENCH_NAME`.
    """

    def __init__(self, directory: Path, app: str = "", python: str = sys.executable, **settings: str) -> None:
        link_benchmarks(directory)
        self._directory, self._python = directory, Path(python)
        self.log = directory / "programs.log"
        self._fields = {"app": app, **settings}
        # Inherited settings would override the defaults and the benchmark's own servers.
        prefixes = ("TELHA", "PG", "BLITZQ", "ARDIQ", "CAULI", "GYLO", "CELERY", "DRAMATIQ", "DBOS", "RESTATE")
        self._env = ["env", *(f"-u{name}" for name in os.environ if name.upper().startswith(prefixes))]
        self._env += [f"PYTHONPATH={directory}", f"PATH={self._python.parent}:{os.environ.get('PATH', os.defpath)}"]
        self._env += ["DO_NOT_TRACK=true", "RESTATE_DISABLE_TELEMETRY=true"]
        self._env += [f"BENCH_{name.upper()}={value}" for name, value in settings.items()]

    def set_variable(self, name: str, value: str) -> None:
        """Add to the environment of later commands."""
        self._env.append(f"{name}={value}")

    def call(self, command: str, timeout_secs: float = CALL_SECS) -> Any:
        """Run a command, and return the JSON that it prints."""
        arguments = self._arguments(command)
        process = subprocess.run(arguments, cwd=self._directory, capture_output=True, text=True, timeout=timeout_secs)
        expect(process.returncode == 0, f"{command.format_map(self._fields)} failed:\n{process.stderr}")
        return json.loads(process.stdout)

    @contextmanager
    def running(
        self, *commands: str, is_ready: Callable[[], bool] = lambda: True, kills: bool = True
    ) -> Iterator[list[subprocess.Popen[bytes]]]:
        """Yield the commands' processes, and stop them on exit. Prints their log after an error."""
        # Some peers take seconds to stop. Our workers must record their last outcomes and close the queue.
        stop = signal.SIGKILL if kills else signal.SIGTERM
        with ExitStack() as stack:
            try:
                yield [
                    stack.enter_context(running(self._arguments(each), is_ready, self.log, stop=stop))
                    for each in commands
                ]
            except Exception:
                print(self.log.read_text()[-2000:], file=sys.stderr)
                raise

    def _arguments(self, command: str) -> list[str]:
        name, *arguments = command.format_map(self._fields).split()
        program = [self._python.parent / name] if name.startswith("./") else [self._python, "-m", name]
        return [*self._env, *map(str, program), *arguments]
