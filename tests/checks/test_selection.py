"""Every test runs somewhere, whatever its position in its file."""

import os
import subprocess
import sys
from types import SimpleNamespace

import pytest

from tests import costs, parts, selection
from tests.checks.pages import ROOT, page
from tests.compat.released_code import build_release


class Case:
    """A collected test that starts a server."""

    fixturenames = ("postgres",)

    def __init__(self, nodeid, is_marked=False):
        self.nodeid = nodeid
        self.path = ROOT / nodeid.partition("::")[0]
        self.get_closest_marker = lambda name: SimpleNamespace(kwargs={}) if is_marked else None


CASES = [Case(f"tests/postgres/test_a.py::test_{number}[{case}]") for number in range(40) for case in "abc"]


def test_quick_share_does_not_depend_on_position():
    chosen = selection.quick_tests(CASES)
    assert len(chosen) == 2
    assert chosen == selection.quick_tests(reversed(CASES))


def test_quick_suite_has_one_case_of_each_cited_test():
    cited = {"::".join(each) for each in selection.TEST_REFERENCE.findall(page("docs/reference/guarantees.md"))}
    chosen = selection.quick_tests(Case(f"{name}[{case}]", is_marked=True) for name in cited for case in "ab")
    omitted = cited - {each.nodeid[:-3] for each in chosen}
    assert len(chosen) == len(cited) - len(omitted)
    assert omitted == {name for name in cited if "/torture/" in name or f"make test ARGS={name}\n" in page(".ci/run")}


def test_quick_suite_compiles_no_release(monkeypatch):
    monkeypatch.setattr(selection, "is_quick", True)
    with pytest.raises(pytest.skip.Exception, match="without --quick"):
        build_release("0000000")


def affordable(prefix, costs_ms, engines=()):
    """Return the names that `affordable_tests` leaves. A cost of None is not recorded."""
    cases = [Case(prefix + name) for name in costs_ms]
    for case, engine in zip(cases, engines, strict=False):
        case.fixturenames = ("engines",)
        case.callspec = SimpleNamespace(params={"engines": engine})
    recorded = {prefix + name: cost_ms for name, cost_ms in costs_ms.items() if cost_ms}
    return {each.nodeid.removeprefix(prefix) for each in selection.affordable_tests(cases, recorded)}


def test_costly_cases_are_omitted():
    costs_ms = {"new[a]": None, "new[b]": None, "cheap[a]": 40, "cheap[b]": 30, "slow": 900}
    assert affordable("tests/app/test_a.py::test_", costs_ms) == {"new[a]", "new[b]", "cheap[b]"}


def test_each_file_keeps_its_cheapest_case():
    assert affordable("tests/app/test_a.py::test_", {"a": 900, "b": 800}) == {"b"}


def test_only_conformance_files_keep_a_case_on_a_slow_engine():
    costs_ms, engines = {"a": None, "b": 150, "c": 160, "d": 900}, ["memory", "served", "served", "postgres"]
    assert affordable("tests/engine/test_a.py::test_", costs_ms, engines) == {"a", "b"}
    assert affordable("tests/app/test_a.py::test_", costs_ms, engines) == {"a"}


def test_costly_cited_test_keeps_a_durable_case():
    costs_ms, engines = {"_uncited": None, "[a]": 800, "[b]": 900}, ["memory", "memory", "rocks"]
    assert affordable(min(selection._cited_tests()), costs_ms, engines) == {"_uncited", "[b]"}


def test_essential_test_keeps_every_case():
    assert affordable("tests/app/test_on_dead.py::test_crash", {"[a]": 800, "[b]": 900}) == {"[a]", "[b]"}


def test_essential_tests_exist():
    for name in selection.ESSENTIAL:
        path, _, function = name.partition("[")[0].partition("::")
        assert (f"def {function}(" if function else "def test_") in page(path), name


MEASURED_TESTS = """
import subprocess, sys, pytest
BUSY = "import time\\nwhile time.process_time() < 0.3: pass\\nprint(flush=True)\\ninput()"

@pytest.fixture(scope="session")
def children():
    started = []
    yield started
    for child in started:
        child.communicate(b"\\n")

def test_running(children):
    children.append(subprocess.Popen([sys.executable, "-c", BUSY], stdin=subprocess.PIPE, stdout=subprocess.PIPE))
    children[0].stdout.readline()

def test_reaped():
    subprocess.run([sys.executable, "-c", BUSY], input=b"\\n")
"""


@pytest.mark.matrix
@pytest.mark.linux(tool="/proc")
def test_recorded_costs_include_child_processes(tmp_path):
    path = tmp_path / "costs.json"
    costs.write_costs({"test_other.py::test_slow": 70, "test_other.py::test_fast": 1}, path)
    (tmp_path / "test_a.py").write_text(MEASURED_TESTS)
    program = (
        "import pathlib, sys, pytest; from tests.costs import CostRecorder; "
        "sys.exit(pytest.main([sys.argv[1]], [CostRecorder(pathlib.Path(sys.argv[2]))]))"
    )
    options = f"-c {os.devnull} --rootdir={tmp_path}"
    environment = os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTEST_ADDOPTS": options}
    subprocess.run([sys.executable, "-c", program, tmp_path, path], cwd=ROOT, env=environment, check=True)
    recorded = costs.read_costs(path)
    assert recorded.pop("test_a.py::test_running") >= 250
    assert recorded.pop("test_a.py::test_reaped") >= 250
    assert recorded == {"test_other.py::test_slow": 70}


def test_consecutive_shards_run_every_case_once():
    shards = [[each.nodeid for each in CASES if selection.is_in_shard(each, number, 5)] for number in range(998, 1003)]
    assert all(shards)
    assert sorted(name for shard in shards for name in shard) == sorted(each.nodeid for each in CASES)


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
