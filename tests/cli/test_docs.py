"""The CLI reference must cover every command, exit code and JSON job field."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from click.testing import CliRunner

from telha_queue.cli import exits
from telha_queue.cli.app import telha
from telha_queue.render import describe
from telha_queue.scope import Scope
from telha_queue.testing import memory_queue
from tests.checks.reference_tables import commands

pytestmark = pytest.mark.quick


@pytest.fixture(scope="module")
def page() -> str:
    return (Path(__file__).parents[2] / "docs" / "reference" / "cli.md").read_text()


def test_every_command_is_documented(page: str) -> None:
    assert [name for name, _ in commands() if not re.search(rf"{name}\s", page)] == []


def test_every_exit_code_is_documented(page: str) -> None:
    codes = [value for name, value in vars(exits).items() if name.isupper() and isinstance(value, int)]
    assert len(set(codes)) == 9
    for code in codes:
        assert f"| {code} |" in page


def test_every_json_field_is_documented(page: str) -> None:
    with memory_queue() as queue:
        fields = describe.as_json(queue.enqueue(Scope.SYSTEM, "x"), Scope.SYSTEM, b"")
    for word in fields:
        assert f"`{word}`" in page


def test_short_help_option_works_everywhere() -> None:
    groups = ["telha", "telha jobs", "telha token", "telha limits"]
    for command_path in [*groups, *(command_path for command_path, _ in commands())]:
        short, long = (CliRunner().invoke(telha, [*command_path.split()[1:], flag]) for flag in ("-h", "--help"))
        assert (short.exit_code, short.stdout) == (0, long.stdout)
