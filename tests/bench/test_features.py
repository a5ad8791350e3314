"""Tests for the benchmark of what features cost."""

import tempfile
from pathlib import Path

import pytest

from bench.features import DRAINS
from bench.load import Options

pytest.importorskip("psycopg")

from bench.features import survey
from bench.features.__main__ import main
from bench.features.measuring import Setup, drain, repeat_calls

QUICK = Options(True, Path(tempfile.gettempdir()))


@pytest.fixture
def run(monkeypatch, capsys):
    """run(options): the exit code and the output of the command, without the checks of the machine."""
    monkeypatch.setattr("bench.conditions.other_load", lambda: 0)
    monkeypatch.setattr("bench.runner.require_disk", lambda *_: None)
    monkeypatch.setattr("bench.runner.stop_on_sigterm", lambda: None)

    def run(options):
        monkeypatch.setattr("sys.argv", ["features", *options.split()])
        return main(), capsys.readouterr().out

    return run


@pytest.mark.parametrize(
    ("engine", "name"), [*(("directory", name) for name in DRAINS), ("postgres", "gather"), ("server", "steps")]
)
def test_backlog_drains(engine, name):
    drain(Setup(engine, QUICK), name)  # raises if the workers stall


@pytest.mark.parametrize(
    ("engine", "pattern"),
    [
        *(("directory", f"{interface}/*") for interface in ("app", "queue", "cli", "http")),
        ("postgres", "http/get"),
        ("server", "cli/stats"),
    ],
)
def test_calls_succeed(engine, pattern):
    names = survey.select([pattern])
    rates = repeat_calls(Setup(engine, QUICK), names)
    assert [name for name in names if isinstance(rates[name], str)] == [], rates


@pytest.mark.quick
def test_slots_are_compared_with_the_first_number(monkeypatch, run):
    monkeypatch.setattr("bench.features.__main__.drain", lambda setup, name, slots: 1000 + 10 * slots)
    code, output = run("--only gather --slots 20 80")
    assert code == 0
    assert "| `gather`, PostgreSQL | 1,200 (1.00x) | 1,800 (1.50x) |" in output


@pytest.mark.quick
@pytest.mark.parametrize(
    ("rates", "base_rate", "code", "cells"),
    [
        ([700, 800, 900], 1000, 1, "800 | 1,000 | 0.80 (0.70 to 0.90), **slower** |"),
        ([700, 800, 1100], 1000, 0, "800 | 1,000 | 0.80 (0.70 to 1.10) |"),
        ([900, 900, 900], 1000, 0, "900 | 1,000 | 0.90 (0.90 to 0.90) |"),
        ([900, 900, 900], "AttributeError", 0, "900 | failed |"),
        ([900, "KeyError", 900], 1000, 1, "**failed** | 1,000 |"),
    ],
)
def test_comparison_with_a_base(monkeypatch, run, rates, base_rate, code, cells):
    turns, remaining = [], iter(rates)

    def repeat_calls(setup, names):
        turns.append((is_base := setup.python.endswith("/true"), setup.scale))
        return dict.fromkeys(names, base_rate if is_base else next(remaining))

    monkeypatch.setattr(survey, "repeat_calls", repeat_calls)
    actual_code, output = run("--only queue/er* --engine directory --scale 10 --base true")
    assert (actual_code, f"| `queue/erase`, directory | {cells}" in output) == (code, True), output
    assert turns == [(is_base, 10) for is_base in (False, True, True, False, False, True)]


@pytest.mark.quick
@pytest.mark.parametrize("options", ["--only misspelled", "--scale 11", "--slots 4 --only http/get"])
def test_invalid_options_are_refused(run, options):
    with pytest.raises(SystemExit, match="2"):
        run(options)
