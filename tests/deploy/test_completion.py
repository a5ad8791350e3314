"""Shell completion finds lazily loaded commands, options and paths, and opens no queue."""

import os
import shutil
import subprocess
import sys

import pytest
from click.shell_completion import ShellComplete

from telha_queue.cli.app import telha
from tests.checks.pages import page, quoted, table
from tests.cli.test_docs import commands

INSTALL = {
    row["shell"].partition(",")[0]: quoted(row["command"])[0]
    for row in table(page("docs/guides/deployment.md"), "shell")
}
COMPLETE = {
    "bash": 'source ~/.bashrc; COMP_WORDS=(telha jobs can); COMP_CWORD=2; _telha_completion telha; echo "$COMPREPLY"',
    # _describe works only inside the line editor.
    "zsh": "autoload compinit; compinit -u; source ~/.zshrc; _describe() { print -l ${(P)3} }; "
    "words=(telha jobs can); CURRENT=3; $_comps[telha]",
    "fish": "complete --do-complete 'telha jobs can'",
}


def complete(line):
    *words, incomplete = line.split(" ")[1:]
    items = ShellComplete(telha, {}, "telha", "_TELHA_COMPLETE").get_completions(words, incomplete)
    return [item.value if item.type == "plain" else f"<{item.type}>" for item in items]


@pytest.mark.quick
@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("telha snap", ["snapshot"]),
        ("telha --path jobs limits set-o", ["set-override"]),
        ("telha jobs list --state dea", ["dead"]),
        ("telha jobs list --limit invalid --arch", ["--archived"]),
        ("telha stats --path ", ["<dir>"]),
        ("telha restore ", ["<dir>"]),
        ("telha misspelled snap", ["snapshot"]),
    ],
)
def test_completions(line, expected):
    assert complete(line) == expected


def test_every_command_completes_without_opening_a_queue(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("TELHA_QUEUE_PATH", str(tmp_path / "queue"))
    for command_path, _ in commands(telha, "telha"):
        assert command_path.split()[-1] in complete(command_path)
        assert complete(f"{command_path} --create --hel") == ["--help"]
    assert (list(tmp_path.iterdir()), *capsys.readouterr()) == ([], "", "")


@pytest.mark.parametrize("shell", INSTALL)
def test_documented_setup_works_in_the_shell(shell, machine):
    if not shutil.which(shell):
        pytest.skip(f"{shell} is not installed")
    machine.write("usr/local/bin/telha", f'#!/bin/sh\nexec {sys.executable} -m telha_queue.cli "$@"\n')
    environment = {"PATH": machine.variables["PATH"], "HOME": os.fspath(machine.root)}
    for script in (INSTALL[shell], COMPLETE[shell]):
        result = subprocess.run([shell, "-c", script], env=environment, capture_output=True, text=True, check=False)
        assert result.stderr == ""
    assert result.stdout.startswith("cancel")
