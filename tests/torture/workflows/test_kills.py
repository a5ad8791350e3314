"""Short runs of the workflow harnesses, and the faults that their oracle must report."""

from __future__ import annotations

import pytest

from telha_queue import Item
from telha_queue.output import OutputReader
from tests.postgres.programs import bin_directory
from tests.torture import runner
from tests.torture.workflows import kills, ledger
from tests.torture.workflows.ledger import Entry, Ledger, Oracle
from tests.torture.workflows.plans import Stage

PLAN = [Stage("step", "step"), Stage("signals", "go", timings=("early", "late"))]
PLAN += [Stage("defer", "defer", children=(("deferred", "root/2.0"),))]
DEFERRED = Entry("ran", "root/2.0", "deferred", "COMPLETED", "other", 1, pid=1)
RESULT = {"step": "stored", "go": ["root go 1", "root go 0", None], "defer": "other"}


@pytest.mark.parametrize(
    "harness",
    [kills.SHARED, kills.POSTGRES, kills.SHARED_OUTPUT, kills.POSTGRES_OUTPUT],
    ids=["shared", "postgres", "shared-output", "postgres-output"],
)
def test_workflows_finish_with_the_right_results_across_kills(harness):
    if harness.name.startswith("pg-"):
        bin_directory()  # skips the test without PostgreSQL
    result = runner.check(harness)
    assert result.cycles == harness.ci
    assert result.counters["worker kills"] + result.counters.get("storage kills", 0) > 0


def test_output_harness_fails_if_resets_are_lost(monkeypatch):
    read = OutputReader.read
    monkeypatch.setattr(OutputReader, "read", lambda self: [each for each in read(self) if isinstance(each, Item)])
    assert "the live reader has" in str(runner.run(kills.SHARED_OUTPUT, "ci", 1, cycles=5).failures)


def entry(event, value, generation, job_id="job"):
    return Entry(event, "root", "step", value, job_id, generation, pid=1)


@pytest.mark.parametrize(
    ("extra", "changes", "failure"),
    [
        ([entry("ran", "overtaken", 1)], {}, None),
        ([entry("ran", "again", 3)], {}, "step holds stored"),
        ([entry("returned", "unfenced", 1)], {}, "returned different values"),
        ([entry("began", None, 1, "other job")], {}, "ran as 2 jobs"),
        ([DEFERRED._replace(value="PENDING")], {}, "before its workflow had ended"),
        ([], {"defer": "lost"}, "was started as lost"),
        ([], {"go": ["root go 0", "root go 0", None]}, "go received"),
        ([], {"go": ["root go 0", "root go 1", "root go 1"]}, "go received"),
    ],
)
def test_oracle_reports_each_fault(tmp_path, monkeypatch, extra, changes, failure):
    monkeypatch.setattr(ledger, "plan", lambda path: PLAN)
    file = tmp_path / "ledger"
    file.write_text('["ran", "root", "truncated by a ki')
    for each in (entry("ran", "stored", 2), entry("returned", "stored", 2), DEFERRED, *extra):
        ledger.append(file, each)
    entries = Ledger(file)
    entries.read()
    oracle = Oracle(entries)
    failures = [*oracle.check_ledger(), *oracle.check_result("root", RESULT | changes)]
    assert [failure in each for each in failures] == ([] if failure is None else [True])
