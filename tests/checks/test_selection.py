"""Every test runs somewhere, whatever its position in its file."""

import os
import subprocess
import sys
from collections import Counter, namedtuple
from types import SimpleNamespace

import pytest

from tests import parts, selection
from tests.checks.pages import ROOT, page
from tests.compat.released_code import build_release

pytestmark = pytest.mark.quick

CASES = [SimpleNamespace(nodeid=f"tests/test_a.py::test_{number}[{case}]") for number in range(40) for case in "abc"]


def test_quick_suite_compiles_no_release(monkeypatch):
    monkeypatch.setattr(selection, "is_quick", True)
    with pytest.raises(pytest.skip.Exception, match="without `-m quick`"):
        build_release("0000000")


def test_consecutive_shards_run_every_case_once():
    shards = [[each.nodeid for each in CASES if selection.is_in_shard(each, number, 5)] for number in range(998, 1003)]
    assert all(shards)
    assert sorted(name for shard in shards for name in shard) == sorted(each.nodeid for each in CASES)


def test_sample_has_cases_of_every_test_and_depends_only_on_the_seed():
    case = namedtuple("case", "nodeid")
    cases = [case(f"test_a.py::test_{count}[{number}]") for count in (1, 3, 20) for number in range(count)]
    chosen = selection.sample(cases, 1)
    assert sorted(Counter(each.nodeid.partition("[")[0] for each in chosen).values()) == [1, 1, 4]
    assert selection.sample(reversed(cases), 1) == chosen
    assert set().union(*(selection.sample(cases, seed) for seed in range(50))) == set(cases)


def test_late_test_is_reported_as_skipped():
    command = [sys.executable, "-m", "pytest", "--stop-at=1", f"{__file__}::test_workflow_runs_every_part"]
    output = subprocess.check_output(command, cwd=ROOT, text=True)
    assert "the time of --stop-at has passed" in output


def test_workflow_runs_every_part():
    assert f"part: [{', '.join(parts.DIRECTORIES)}]" in page(".github/workflows/tests.yml")


def test_recent_files_run_in_full_after_the_shard(tmp_path):
    files = {"scripts/test-recent.sh": page("scripts/test-recent.sh"), "Makefile": "test-all:\n\t@echo $(ARGS)\n"}
    for name in *files, "tests/a/test_kept.py", "tests/a/test_deleted.py", "tests/a/support.py":
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(files.get(name, ""))
    commit = "git add . && git -c user.name=test -c user.email=test@example.org commit -qm change"
    script = f"git init -q && {commit} && rm tests/a/test_deleted.py && {commit} && bash scripts/test-recent.sh -x"
    output = subprocess.check_output(["bash", "-c", script], cwd=tmp_path, env={"PATH": os.environ["PATH"]}, text=True)
    assert output.splitlines() == ["--shard 2 12 --ignore=tests/a/test_kept.py -x", "tests/a/test_kept.py -x"]
