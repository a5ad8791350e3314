"""Start and reliably stop a peer's server process."""

from __future__ import annotations

import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

from bench.peers.protocol import PeerFailed

START_SECS = 20
STOP_SECS = 10
UNPACK_DIR = Path(__file__).resolve().parents[2] / "build" / "peers"  # where servers.sh unpacks packages


@contextmanager
def running(
    command: Sequence[str],
    is_ready: Callable[[], bool],
    log: Path,
    *,
    stop: int = signal.SIGTERM,
) -> Iterator[subprocess.Popen[bytes]]:
    """Start a server, yield its process once it is ready, and stop it on exit.

    The server runs in a new session, so it does not receive Ctrl-C and the clients can shut down first.
    """
    with log.open("ab") as output:
        process = subprocess.Popen(
            with_parent_death_signal(command),
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            cwd=log.parent,
            start_new_session=True,
        )
    try:
        wait_until_ready(process, Path(command[0]).name, is_ready, log)
        yield process
    finally:
        stop_process(process, stop)


def with_parent_death_signal(command: Sequence[str]) -> list[str]:
    """Wrap a command in setpriv, if available, so that the server stops even if the benchmark process is killed."""
    setpriv = shutil.which("setpriv")
    return [setpriv, "--pdeathsig", "KILL", *command] if setpriv else list(command)


def wait_until_ready(process: subprocess.Popen[bytes], name: str, is_ready: Callable[[], bool], log: Path) -> None:
    deadline = time.monotonic() + START_SECS
    while not is_ready():
        if process.poll() is not None or time.monotonic() > deadline:
            tail = log.read_text(errors="replace").strip().splitlines()[-3:]
            raise PeerFailed(f"{name} did not start: {' / '.join(tail)}")
        with suppress(subprocess.TimeoutExpired):
            process.wait(0.01)


def accepts(address: Path) -> bool:
    """Return whether the socket accepts connections."""
    with socket.socket(socket.AF_UNIX) as probe:
        return probe.connect_ex(str(address)) == 0


def unused_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as unused:
        return unused.getsockname()[1]


def stop_process(process: subprocess.Popen[bytes], stop: int) -> None:
    """Send the `stop` signal, then SIGKILL if the process is still running after STOP_SECS.

    If `stop` is SIGKILL, it goes to the whole process group, because the server cannot pass it on to its children.
    """
    with suppress(ProcessLookupError):
        if stop == signal.SIGKILL:
            os.killpg(process.pid, stop)
        else:
            process.send_signal(stop)
    try:
        process.wait(STOP_SECS)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait()


def find_program(*names: str) -> str:
    """Return the path of the first named program that is installed or was unpacked by servers.sh."""
    folders = f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:{UNPACK_DIR}/usr/bin:{UNPACK_DIR}/usr/sbin"
    for name in names:
        path = shutil.which(name, path=folders)
        if path:
            return path
    raise PeerFailed(f"`{names[0]}` not found; `make bench-peers` fetches it with bench/peers/servers.sh")


def read_version(command: Sequence[str]) -> str:
    """Run a version command and extract the version number from its output."""
    try:
        output = subprocess.run(command, capture_output=True, text=True, timeout=START_SECS, check=True).stdout
    except (OSError, subprocess.SubprocessError) as error:
        raise PeerFailed(f"cannot run `{Path(command[0]).name}`: {type(error).__name__}") from error
    number = re.search(r"\d+\.\d[\w.]*", output)
    return number.group() if number else output.strip()


def stop_on_sigterm() -> None:
    """Make SIGTERM unwind the stack like Ctrl-C, so that servers and temporary directories are cleaned up."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
