"""Run the commands of the deployment walkthrough in order and compare their output with the page."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.checks.pages import commands, page
from tests.owners import end_owners

PAGE = page("docs/guides/deployment.md").partition("\n## Walkthrough\n")[2]
JOB_ID = re.compile(r"[0-9a-f]{8}-[0-9a-f-]{27}")
VARIABLE_PATTERNS = (JOB_ID, re.compile(r"127\.0\.0\.1:\d+"), re.compile(r"worker \S+-(\d+)-[0-9a-f]{8}"))
"""Values that differ between runs and are reused by later commands: job IDs, addresses and PIDs."""
MAX_POLLS = 100
"""How often a read-only command is repeated until its output matches. Workers need a moment to lease a job."""


class Shell:
    """Runs documented commands, replacing the page's sample values with the actual ones."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._exports = ""
        self.substitutions: dict[str, str] = {}
        self.processes: list[subprocess.Popen[str]] = []

    def run(self, command: str, expected: str) -> None:
        """Run a command and check its output against the documented output."""
        for name, actual in self.substitutions.items():
            command = command.replace(name, actual)
        if command.startswith("export "):
            self._exports = f"{command}; "
        elif command.endswith("&"):
            self._check_and_record(expected, self._start(command.removesuffix("&"), len(expected.splitlines())))
        else:
            is_read_only = "top" in command or "list" in command
            for _ in range(MAX_POLLS if is_read_only else 1):
                result = subprocess.run(
                    ["sh", "-c", self._exports + command], cwd=self._folder, capture_output=True, text=True, check=False
                )
                if stable_words(expected) <= stable_words(result.stdout + result.stderr):
                    break
            assert result.returncode == 0, result.stderr
            self._check_and_record(expected, result.stdout + result.stderr)

    def _start(self, command: str, lines: int) -> str:
        process = subprocess.Popen(
            ["sh", "-c", self._exports + command],
            cwd=self._folder,
            stderr=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )
        self.processes.append(process)
        assert process.stderr is not None
        return "".join(process.stderr.readline() for _ in range(lines))

    def _check_and_record(self, expected: str, output: str) -> None:
        assert stable_words(expected) <= stable_words(output)
        for pattern in VARIABLE_PATTERNS:
            self.substitutions.update(zip(pattern.findall(expected), pattern.findall(output), strict=False))


def stable_words(text: str) -> set[str]:
    """Return the words of an output that do not vary between runs."""
    return set(re.findall(r"[a-z_]{4,}", re.sub(r"worker \S+-\d+-[0-9a-f]{8}|unix:\S+", "", text).lower()))


@pytest.fixture
def shell(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Shell]:
    """A shell where `telha` is a command, in an empty directory."""
    for variable in [name for name in os.environ if name.startswith("TELHA_")]:
        monkeypatch.delenv(variable)
    command = tmp_path / "bin" / "telha"
    command.parent.mkdir()
    command.write_text(f'#!/bin/sh\nexec {sys.executable} -m telha_queue.cli "$@"\n')
    command.chmod(0o755)
    monkeypatch.setenv("PATH", f"{command.parent}:{os.environ['PATH']}")
    instance = Shell(tmp_path)
    yield instance
    for process in reversed(instance.processes):  # workers that outlived the server would start an owner
        os.killpg(process.pid, signal.SIGKILL)
        process.communicate()
    end_owners(tmp_path)


def test_walkthrough_commands_match_output(shell: Shell, tmp_path: Path) -> None:
    pytest.importorskip("grpc")
    [module] = re.findall(r"```python\n(.*?)```", PAGE, re.DOTALL)
    (tmp_path / "mytasks.py").write_text(module)
    examples = list(commands(PAGE))
    assert len(examples) == PAGE.count("    $ ")
    for command, expected in examples:
        on_free_ports = command.replace("--grpc 127.0.0.1:8641", "--grpc 127.0.0.1:0 --http 127.0.0.1:0")
        shell.run(on_free_ports, expected)
    shell.run("telha jobs list --state leased", "lease ends in")
    listing = subprocess.check_output(["telha", "jobs", "list", "--path", tmp_path / "jobs"], text=True)
    [holder_pid] = VARIABLE_PATTERNS[-1].findall(listing)
    assert holder_pid != shell.substitutions["4711"]  # the surviving worker holds the lease
