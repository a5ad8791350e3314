from __future__ import annotations

import pytest

from telha_queue.cli import tables

pytestmark = pytest.mark.quick

TABLE = tables.Table(
    ("ID", "N", "NAME"),
    [tables.Row(("a", "10", "[red]x[/red]")), tables.Row(("bcd", "9", "\x1b[2J"), "note\n")],
    right=(1,),
)


def test_plain_columns_align_without_trailing_space(capsys: pytest.CaptureFixture[str]) -> None:
    tables.show(TABLE)
    assert capsys.readouterr().out.splitlines() == [
        "ID    N  NAME",
        "a    10  [red]x[/red]",
        "bcd   9  \\x1b[2J",
        "    note\\n",
    ]


def test_long_plain_cell_does_not_widen_other_lines(capsys: pytest.CaptureFixture[str]) -> None:
    tables.show(tables.Table(("KIND", "NOTE"), [tables.Row(("k" * 128, "a")), tables.Row(("x", "b"))]))
    assert capsys.readouterr().out.splitlines()[1:] == ["k" * 128 + "  a", "x".ljust(40) + "  b"]


def test_terminal_prints_markup_and_escapes_literally(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(tables, "on_terminal", lambda: True)
    tables.show(TABLE)
    output = capsys.readouterr().out
    assert "[red]x[/red]" in output
    assert "\\x1b[2J" in output
    assert "\x1b" not in output


def test_only_last_column_wraps(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tables, "on_terminal", lambda: True)
    monkeypatch.setenv("COLUMNS", "40")
    tables.show(tables.Table(("ID", "KIND"), [tables.Row(("i" * 30, "k" * 20)), tables.Row((), "h" * 10)]))
    lines = [line.rstrip() for line in capsys.readouterr().out.splitlines()]
    assert lines == [
        "ID" + " " * 30 + "KIND",
        "i" * 30 + "  " + "k" * 8,
        " " * 32 + "k" * 8,
        " " * 32 + "kkkk",
        "h" * 10,
    ]
