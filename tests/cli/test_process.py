"""The command as a subprocess, with real terminals, pipes and signals."""

from __future__ import annotations

import os
import pty
import re
import select
import signal
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from uuid import UUID

import pytest

from telha_queue import __version__
from telha_queue._internal.extras import install_command
from telha_queue.job import JobSpec
from telha_queue.queue import Queue
from telha_queue.scope import Scope

Start = Callable[..., "subprocess.Popen[str]"]
COMMAND = [sys.executable, "-m", "telha_queue.cli"]
ACME = Scope.tenant(UUID(int=5), UUID(int=7))
UNSAFE_ERROR = "\x1b[2J[red]boom"
COLOUR = re.compile(r"\x1b\[[0-9;]*m")


@pytest.fixture
def job_id(open_queue: Callable[..., Queue], make_dead_job: Callable[..., object]) -> UUID:
    """A dead job with an escape sequence in its error and a kind too long for its column."""
    with open_queue() as queue:
        dead = make_dead_job(queue, UNSAFE_ERROR, kind="ingest:" + "markdown" * 10, scope=ACME)
        return dead.job_id  # type: ignore[attr-defined, no-any-return]


def on_terminal(start: Start, *args: object, **environ: str) -> str:
    """Run the command on an 80-column pseudo-terminal and return its output."""
    master, slave = pty.openpty()
    env = {**os.environ, "COLUMNS": "80", "TERM": "xterm-256color", **environ}
    process = start(*args, stdout=slave, env=env)
    os.close(slave)
    output = b""
    try:
        while chunk := os.read(master, 65536):
            output += chunk
    except OSError:  # Linux raises EIO once the other end is closed
        pass
    os.close(master)
    assert process.wait(20) == 0, process.communicate()
    return output.decode().replace("\r\n", "\n")


@pytest.mark.parametrize("command", ["list", "show", "stats"])
def test_terminal_output_is_coloured_escaped_and_fits(telha_process: Start, job_id: UUID, command: str) -> None:
    args = {"list": ("jobs", "list"), "show": ("jobs", "show", job_id), "stats": ("stats",)}[command]
    output = on_terminal(telha_process, *args)
    plain = COLOUR.sub("", output)
    assert plain != output
    assert "\x1b" not in plain
    assert all(len(line) <= 80 for line in plain.splitlines())
    assert str(ACME.tenant_id) in plain
    assert str(ACME.space_id) in plain
    if command != "stats":
        assert str(job_id) in plain
        assert r"\x1b[2J[red]boom" in plain


def test_no_color_disables_escape_sequences(telha_process: Start, job_id: UUID) -> None:
    assert "\x1b" not in on_terminal(telha_process, "jobs", "show", job_id, NO_COLOR="1")


def test_pipe_ignores_force_color(telha_process: Start, job_id: UUID) -> None:
    out, _ = telha_process("jobs", "list", env={**os.environ, "FORCE_COLOR": "1"}).communicate(timeout=20)
    assert "\x1b" not in out


@pytest.mark.parametrize("args", [("--version",), ("jobs", "list", "--json"), ("jobs", "list"), ("stats", "--json")])
def test_rich_is_imported_for_a_terminal_only(path: Path, job_id: UUID, args: tuple[str, ...]) -> None:
    program = "import atexit, sys; atexit.register(lambda: print('rich' in sys.modules, file=sys.stderr))"
    program += "; from telha_queue.cli import main; main()"
    result = subprocess.run(
        [sys.executable, "-c", program, *args], capture_output=True, text=True, check=True, timeout=20
    )
    assert result.stderr == "False\n"
    assert result.stdout


@pytest.mark.usefixtures("job_id")
@pytest.mark.parametrize("missing", ["click", "rich"])
def test_missing_cli_extra_is_reported(missing: str) -> None:
    program = f"import sys; sys.modules[{missing!r}] = None; sys.stdout.isatty = lambda: True"
    program += "; from telha_queue.cli import main; main()"
    command = [sys.executable, "-c", program, "stats"]
    result = subprocess.run(command, capture_output=True, text=True, check=False, timeout=20)
    assert result.returncode == 2
    assert result.stderr == f"telha requires the cli extra: {install_command('cli')}\n"


@pytest.mark.parametrize(
    ("missing", "message"),
    [
        ("grpc", "server dependencies are missing ("),
        ("fastapi", "server dependencies are missing ("),
        ("telha_queue._internal._wire", "a compiled module of telha-queue is missing"),
    ],
)
def test_serve_reports_missing_dependency(path: Path, missing: str, message: str) -> None:
    program = f"import sys; sys.modules[{missing!r}] = None; from telha_queue.cli import main; main()"
    command = [sys.executable, "-c", program, "serve", "--create", "--path", path]
    result = subprocess.run(command, capture_output=True, text=True, check=False, timeout=20)
    assert result.returncode == 2
    assert result.stderr.startswith(f"telha: {message}")


@pytest.mark.quick
def test_version_is_printed(telha_process: Start) -> None:
    assert telha_process("--version").communicate(timeout=20) == (f"telha {__version__}\n", "")


def test_unencodable_text_is_escaped(telha_process: Start) -> None:
    env = {**os.environ, "PYTHONIOENCODING": "latin-1"}
    process = telha_process("jobs", "enqueue", "任務", "--create", "--json", env=env)
    assert process.wait(20) == 0
    process = telha_process("jobs", "list", env=env)
    assert r"\u4efb\u52d9" in process.communicate(timeout=20)[0]


def test_broken_pipe_exits_141_silently(telha_process: Start, open_queue: Callable[..., Queue]) -> None:
    with open_queue() as queue:
        queue.enqueue_many(ACME, [JobSpec("x")] * 1000)
    read, write = os.pipe()
    os.close(read)
    process = telha_process("jobs", "list", "--json", "--limit", 1000, stdout=write)
    os.close(write)
    _, stderr = process.communicate(timeout=20)
    assert (process.returncode, stderr) == (141, "")


@pytest.mark.linux(tool="/dev/full")
def test_full_output_device_prints_one_line(telha_process: Start, job_id: UUID) -> None:
    with Path("/dev/full").open("w") as full:
        process = telha_process("jobs", "list", stdout=full)
        _, stderr = process.communicate(timeout=20)
    assert (process.returncode, stderr) == (1, "telha: [Errno 28] No space left on device\n")


@pytest.mark.parametrize(
    ("closed", "code", "stderr"),
    [("<&-", 0, "no jobs match\n"), (">&-", 1, "telha: standard output is closed\n"), ("2>&-", 0, "")],
)
def test_closed_standard_stream_causes_no_traceback(job_id: UUID, closed: str, code: int, stderr: str) -> None:
    command = ["sh", "-c", f'exec "$@" {closed}', "sh", *COMMAND, "jobs", "list", "--state", "pending"]
    result = subprocess.run(command, capture_output=True, text=True, check=False, timeout=20)
    assert (result.returncode, result.stdout, result.stderr) == (code, "", stderr)


@pytest.mark.parametrize("args", ["jobs enqueue --jsonl -", "jobs enqueue x --payload-file -", "mcp"])
def test_reading_closed_stdin_is_a_usage_error(job_id: UUID, args: str) -> None:
    command = ["sh", "-c", 'exec "$@" <&-', "sh", *COMMAND, *args.split()]
    result = subprocess.run(command, capture_output=True, text=True, check=False, timeout=20)
    assert (result.returncode, result.stderr) == (2, "telha: standard input is closed; connect it to a pipe or file\n")


def test_mcp_with_unreadable_stdin_is_a_usage_error(job_id: UUID) -> None:
    command = ["sh", "-c", 'exec "$@" 0>/dev/null', "sh", *COMMAND, "mcp"]
    result = subprocess.run(command, capture_output=True, text=True, check=False, timeout=20)
    assert (result.returncode, result.stderr) == (2, "telha: cannot read standard input: Bad file descriptor\n")


def test_ctrl_c_during_payload_read_creates_no_queue(telha_process: Start, path: Path, tmp_path: Path) -> None:
    fifo = tmp_path / "fifo"
    os.mkfifo(fifo)
    process = telha_process("jobs", "enqueue", "x", "--create", "--payload-file", fifo)
    with fifo.open("wb") as payload:  # returns when the command has opened the other end
        reader = select.poll()
        reader.register(payload, 0)  # POLLERR fires when the command closes its end
        process.send_signal(signal.SIGINT)
        while not reader.poll(2000):  # Python can miss a signal that arrives just before read(), so resend it
            process.send_signal(signal.SIGINT)
        _, stderr = process.communicate(timeout=20)
    assert process.returncode == 130
    assert "Traceback" not in stderr
    assert not path.exists()
