"""Tests of the command line, the harness registry and the report."""

from __future__ import annotations

import json
import re
import signal
from pathlib import Path

import pytest

from tests.torture import __main__ as command
from tests.torture import isolation, report
from tests.torture.clock import backoff
from tests.torture.harness import Result
from tests.torture.registry import HARNESSES
from tests.torture.suite import reruns


@pytest.fixture(autouse=True)
def results_file(monkeypatch, tmp_path):
    monkeypatch.setattr(report, "RESULTS_FILE", tmp_path / "saved" / "results.json")
    return report.RESULTS_FILE


def table_row(page, harness):
    [found] = [line for line in page.splitlines() if line.startswith(f"| {harness} |")]
    return found


def test_run_saves_results_and_rewrites_only_marked_section(monkeypatch, tmp_path, results_file):
    page = tmp_path / "page.md"
    page.write_text(f"before\n{report.BEGIN}\nold results\n{report.END}\nafter\n")
    monkeypatch.setattr(signal, "signal", lambda *_: None)
    args = f"torture --scale ci --seed 3 --count 5 --only backoff,clock --jobs 2 --report {page}"
    monkeypatch.setattr("sys.argv", args.split())
    assert command.main() == 0
    assert {name: row["cycles"] for name, row in json.loads(results_file.read_text()).items()} == {
        "backoff": 5,
        "clock": 5,
    }
    text = page.read_text()
    assert text.startswith("before\n")
    assert text.endswith("after\n")
    assert "old results" not in text
    assert "| 5 settings of " in table_row(text, "backoff")
    assert "- Harnesses shortened: 2 (scale ci)\n" in text
    assert table_row(text, "clock").endswith("| passed |")
    assert table_row(text, "kill").endswith("| not run |")


def test_harness_without_cycles_at_scale_is_skipped(tmp_path):
    result = isolation.run(reruns.SHUTDOWN, isolation.RunOptions("ci", 1, None, tmp_path, None))
    assert result.skipped == "not at scale ci"


def test_harness_process_error_is_a_failure(tmp_path):
    options = isolation.RunOptions("ci", 1, None, tmp_path, None)
    result = isolation.run(backoff.HARNESS._replace(name="unregistered"), options)
    assert not result.passed
    assert "KeyError" in result.failures[0]


def render(harness, **fields):
    report.save(harness, Result(**{"cycles": harness.nightly, **fields}), "nightly", 7)
    return report.render([harness], report.read())


def test_report_shows_failures_and_skips():
    harness = backoff.HARNESS
    text = render(harness, lost=2, failures=("a job\nis gone",))
    assert table_row(text, "backoff").endswith("| **failed** (1) |")
    assert "Lost writes: **2**" in text
    assert "a job is gone" in text
    text = render(harness, skipped="no compiler")
    assert table_row(text, "backoff").endswith("| skipped: no compiler |")
    assert "Harnesses passed: 0 of 1; skipped: backoff" in text


def test_known_gap_qualifies_pass():
    text = render(backoff.HARNESS, counters={"known gap: example": 3})
    assert table_row(text, "backoff").endswith("| passed with 3 occurrences of a known gap |")


def test_report_shows_only_published_metrics():
    text = render(backoff.HARNESS._replace(metrics=("lease (ns)",)), counters={"lease (ns)": 5000, "other": 1})
    assert "- **backoff**: lease (ns) 5,000.\n" in text


def test_report_shows_shortfall_reason():
    harness = backoff.HARNESS._replace(planned=10**6, shortfall_reason="there are no more")
    assert " of 1,000,000 |" in table_row(render(harness), "backoff")
    assert "shortened: 1 (there are no more)" in render(harness)
    assert "shortened" not in render(backoff.HARNESS)


def test_every_harness_is_registered():
    source = "".join(path.read_text() for path in Path(__file__).parent.glob("*/*.py"))
    assert set(re.findall(r'= Harness\(\s*name="(.+?)"', source)) == {harness.name for harness in HARNESSES}


def test_harnesses_have_shortfall_reasons_and_unique_names():
    assert all(harness.shortfall_reason for harness in HARNESSES if harness.planned > harness.nightly)
    assert len({harness.name for harness in HARNESSES}) == len(HARNESSES)


def test_report_groups_harnesses_by_source_hash():
    first, second = sorted(HARNESSES[:2])
    for harness in (first, second):
        report.save(harness, Result(cycles=harness.nightly), "nightly", 7)
    text = report.render(HARNESSES, report.read())
    assert f"- Source hash: `{report.source_hash()}`\n" in text
    results = report.read()
    results[second.name]["code"] = "0123456789ab"
    text = report.render(HARNESSES, results)
    assert f"- Source hash: `{report.source_hash()}` ({first.name}); `0123456789ab` ({second.name})\n" in text


def test_report_shows_reason_for_reduced_count():
    harness = HARNESSES[0]
    report.save(harness, Result(cycles=harness.nightly // 2), "nightly", 7, "short of time")
    text = report.render(HARNESSES, report.read())
    assert "- Harnesses shortened: 1 (short of time)\n" in text
    assert text.count("short of time") == 1


def test_saved_failure_has_no_path_of_the_checkout():
    report.save(backoff.HARNESS, Result(1, failures=(f'File "{report.ROOT}/setup.py"',)), "ci", 1)
    assert report.read()["backoff"]["failures"] == ['File "setup.py"']
