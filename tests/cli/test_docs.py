"""The CLI reference must cover every command, option, exit code and JSON job field."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import click
import pytest
from click.testing import CliRunner

from telha_queue.cli import exits
from telha_queue.cli.app import telha
from telha_queue.render import describe
from telha_queue.render.parse import STATES
from telha_queue.scope import Scope
from telha_queue.testing import memory_queue


@pytest.fixture(scope="module")
def page() -> str:
    return (Path(__file__).parents[2] / "docs" / "reference" / "cli.md").read_text()


def commands(group: click.Group, command_path: str) -> Iterator[tuple[str, click.Command]]:
    context = click.Context(group)
    for name in group.list_commands(context):
        command = group.get_command(context, name)
        assert command is not None
        if isinstance(command, click.Group):
            yield from commands(command, f"{command_path} {name}")
        else:
            yield f"{command_path} {name}", command


@pytest.mark.parametrize(("command_path", "command"), list(commands(telha, "telha")))
def test_every_command_and_option_is_documented(page: str, command_path: str, command: click.Command) -> None:
    assert f"\n## {command_path}\n" in page
    assert f"{command_path} " in page.replace("\n", " ")
    for option in command.params:
        if isinstance(option, click.Option):
            assert f"`{option.opts[0]}" in page


def test_every_exit_code_is_documented(page: str) -> None:
    codes = [value for name, value in vars(exits).items() if name.isupper() and isinstance(value, int)]
    assert len(set(codes)) == 9
    for code in codes:
        assert f"| {code} |" in page


def test_every_state_name_and_json_field_is_documented(page: str) -> None:
    with memory_queue() as queue:
        fields = describe.as_json(queue.enqueue(Scope.SYSTEM, "x"), Scope.SYSTEM, b"")
    for word in [*STATES, *fields]:
        assert f"`{word}`" in page


def test_short_help_option_works_everywhere() -> None:
    groups = ["telha", "telha jobs", "telha token", "telha limits"]
    for command_path in [*groups, *(command_path for command_path, _ in commands(telha, "telha"))]:
        short, long = (CliRunner().invoke(telha, [*command_path.split()[1:], flag]) for flag in ("-h", "--help"))
        assert (short.exit_code, short.stdout) == (0, long.stdout)
