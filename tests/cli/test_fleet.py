"""docs/guides/fleet.md: its commands, typed one after the other, start a fleet and do what the page says."""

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

PAGE = page("docs/guides/fleet.md")
JOB_ID = re.compile(r"[0-9a-f]{8}-[0-9a-f-]{27}")
NAMES = (JOB_ID, re.compile(r"127\.0\.0\.1:\d+"), re.compile(r"worker \S+-(\d+)-[0-9a-f]{8}"))
"""What is another one each time, and is typed again later: ids of jobs, addresses, ids of processes."""
TRIES = 100
"""Looks at a queue until it is as shown: a worker takes a moment to lease."""


class Shell:
    """Whoever types the commands of the page, with the names that they have seen."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._exports = ""
        self.seen: dict[str, str] = {}
        self.started: list[subprocess.Popen[str]] = []

    def type(self, command: str, shown: str) -> None:
        """Run a command of the page, and hold what it prints against what is shown."""
        for name, own in self.seen.items():
            command = command.replace(name, own)
        if command.startswith("export "):
            self._exports = f"{command}; "
        elif command.endswith("&"):
            self._learn(shown, self._start(command.removesuffix("&"), len(shown.splitlines())))
        else:
            is_look = "top" in command or "list" in command
            for _ in range(TRIES if is_look else 1):
                ended = subprocess.run(
                    ["sh", "-c", self._exports + command], cwd=self._folder, capture_output=True, text=True, check=False
                )
                if words(shown) <= words(ended.stdout + ended.stderr):
                    break
            assert ended.returncode == 0, ended.stderr
            self._learn(shown, ended.stdout + ended.stderr)

    def _start(self, command: str, lines: int) -> str:
        process = subprocess.Popen(
            ["sh", "-c", self._exports + command],
            cwd=self._folder,
            stderr=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )
        self.started.append(process)
        assert process.stderr is not None
        return "".join(process.stderr.readline() for _ in range(lines))

    def _learn(self, shown: str, told: str) -> None:
        assert words(shown) <= words(told)
        for pattern in NAMES:
            self.seen.update(zip(pattern.findall(shown), pattern.findall(told), strict=False))


def words(text: str) -> set[str]:
    """Those of an output that are the same each time."""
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
    made = Shell(tmp_path)
    yield made
    for process in made.started:
        os.killpg(process.pid, signal.SIGKILL)
        process.communicate()


def test_the_commands_of_the_page_do_what_it_shows(shell: Shell, tmp_path: Path) -> None:
    [module] = re.findall(r"```python\n(.*?)```", PAGE, re.DOTALL)
    (tmp_path / "mytasks.py").write_text(module)
    typed = list(commands(PAGE))
    assert len(typed) == PAGE.count("    $ ")
    for command, shown in typed:
        on_free_ports = command.replace("--grpc 127.0.0.1:8641", "--grpc 127.0.0.1:0 --http 127.0.0.1:0")
        shell.type(on_free_ports, shown)
    shell.type("telha jobs list --state leased", "lease ends in")
    listed = subprocess.check_output(["telha", "jobs", "list", "--path", tmp_path / "jobs"], text=True)
    assert f"-{shell.seen['4711']}-" not in listed  # another worker has it
