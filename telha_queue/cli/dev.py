"""`telha dev`: serve the dashboard, and replace a worker process whenever the code changes.

This process never imports the application, so it outlives any error there. The worker is the same command line, run
with LINK_VARIABLE. It sends its queue's `Location`, and waits until this process has opened that queue.
"""

from __future__ import annotations

import logging
import os
import subprocess
import sys
from contextlib import ExitStack, closing, suppress
from dataclasses import replace
from importlib.util import cache_from_source
from multiprocessing.connection import Pipe
from typing import TYPE_CHECKING

import click

from telha_queue._internal.extras import MissingExtra, import_extra
from telha_queue.cli.app_setting import require_target
from telha_queue.cli.dev_files import file_changes
from telha_queue.cli.dev_worker import configure_output, run_worker, say
from telha_queue.cli.exits import CommandError
from telha_queue.cli.options import create_option, target_options
from telha_queue.cli.serve import anonymous_option
from telha_queue.errors import JobError

if sys.platform == "win32":
    from multiprocessing.connection import PipeConnection as Connection
    from os import set_handle_inheritable as set_inheritable
else:
    from multiprocessing.connection import Connection
    from os import set_inheritable

if TYPE_CHECKING:
    from telha_queue.app.location import Location
    from telha_queue.queue import Queue

LINK_VARIABLE = "TELHA_DEV_LINK"
_EXIT_SECS = 10


@click.command()
@target_options
@create_option
@click.option("--http", metavar="ADDRESS", help="Dashboard address, or none (default 127.0.0.1:8640, or a free port).")
@anonymous_option
@click.option("--watch", type=click.Path(exists=True), multiple=True, help="Another directory to watch; repeatable.")
def dev(
    path: str | None,
    app: str | None,
    target: str | None,
    create: bool,
    http: str | None,
    anonymous: bool,
    watch: tuple[str, ...],
) -> None:
    """Run an App's worker and the dashboard, and reload when a Python file changes.

    Prints a link that signs a browser in to the dashboard, and a line for each finished attempt. After a reload, the
    jobs that have failed here run again at once, even if they are dead. For development only.
    """
    from telha_queue.worker.processes.signals import ShutdownSignals

    found = require_target(target, app)
    if inherited := os.environ.pop(LINK_VARIABLE, None):
        descriptor, run_id = inherited.split()
        set_inheritable(int(descriptor), False)
        raise click.exceptions.Exit(run_worker(found, path, create, Connection(int(descriptor)), run_id))
    try:
        watchfiles = import_extra("watchfiles", "cli")
    except MissingExtra as error:
        raise CommandError(str(error)) from None
    configure_output().attach()
    logging.root.setLevel(logging.WARNING)
    is_code, roots = watchfiles.PythonFilter(), [str(found.root or os.getcwd()), *watch]
    say(f"watching {', '.join(roots)}; press Ctrl-C to stop")
    with ShutdownSignals() as signals, closing(_Reloader(http, anonymous)) as reloader:
        batches = file_changes(watchfiles, roots)
        next(batches)  # starts watching, so that no change after the import is missed
        reloader.restart()
        for changes in batches:
            if signals.is_received:
                break
            if files := sorted({name for change, file in changes if is_code(change, name := _relative(file))}):
                say(f"{files[0]} changed; reloading")
                for file in files:
                    with suppress(OSError):  # bytecode looks current after an edit of the same size in the same second
                        os.unlink(cache_from_source(file))
                reloader.restart()
            reloader.poll()


def _relative(file: str) -> str:
    try:
        return os.path.relpath(file)
    except ValueError:  # another drive, on Windows
        return file


class _Reloader:
    """The current worker process, and the queue and dashboard that stay open between workers."""

    def __init__(self, http: str | None, anonymous: bool) -> None:
        self._http = http
        self._anonymous = anonymous
        self._run_id = f"dev-{os.urandom(4).hex()}"
        self._process: subprocess.Popen[bytes] | None = None
        self._location: Location | None = None
        self._opened = ExitStack()

    def restart(self) -> None:
        self._stop()
        self._link, other = Pipe()
        with other:
            env = {**os.environ, LINK_VARIABLE: f"{other.fileno()} {self._run_id}", "PYTHONUNBUFFERED": "1"}
            command = [sys.executable, *sys.orig_argv[1:]]
            if sys.platform == "win32":
                set_inheritable(other.fileno(), True)
                info = subprocess.STARTUPINFO(lpAttributeList={"handle_list": [other.fileno()]})
                self._process = subprocess.Popen(command, env=env, startupinfo=info, stdout=1, stderr=2)
            else:
                self._process = subprocess.Popen(command, env=env, pass_fds=[other.fileno()])

    def poll(self) -> None:
        """Answer a worker that has imported the app, or report one that has exited."""
        if self._process is None:
            return
        if (code := self._process.poll()) is not None:
            say(f"the worker exited with code {code}; save a Python file to start it again", "red")
            self._stop()
            return
        with suppress(EOFError, ConnectionError):  # it is exiting
            if self._link.poll():
                self._open(*self._link.recv())

    def close(self) -> None:
        with self._opened:
            self._stop()

    def _stop(self) -> None:
        process, self._process = self._process, None
        if process is not None:
            self._link.close()
            try:
                process.wait(_EXIT_SECS)
            except subprocess.TimeoutExpired:
                say("killing the worker, which did not stop; its jobs run again when their leases expire", "red")
                process.kill()
                process.wait()

    def _open(self, location: Location, create: bool) -> None:
        from telha_queue.cli.worker_app import open_location

        queue = None
        if location != self._location:
            self._location = None
            self._opened.close()  # first, because the queue's old settings would conflict with new ones
            with suppress(JobError, CommandError):  # the worker reports it
                queue = self._opened.enter_context(open_location(self._opened, location, create, waits=False))
                self._location = location
        with suppress(ConnectionError):
            self._link.send(None)
        if queue is not None and self._http != "none":
            self._serve(queue, location)

    def _serve(self, queue: Queue, location: Location) -> None:
        """Start the dashboard, and print where it is or how to get it."""
        from telha_queue.server.serve import Server
        from telha_queue.server.settings import DEFAULT_HTTP, ServerSettings
        from telha_queue.server.sign_in import sign_in_advice

        if location.is_server:
            say(f"no dashboard here, and --http does not apply; use that of the server at {location.address}")
            return
        directory = location.address if location.is_directory else None
        for address in [self._http] if self._http else [DEFAULT_HTTP, "127.0.0.1:0"]:
            try:
                settings = ServerSettings(grpc=None, http=address, grace_secs=1)
                if self._anonymous:
                    settings = replace(settings, anonymous=True)
                server = Server(queue, directory, settings)
                say(f"dashboard at {self._opened.enter_context(server).listeners[0].address}")
                if advice := sign_in_advice(server, directory):
                    say(advice)
                return
            except JobError as error:
                problem = f"no dashboard: {error}"
        say(problem)
