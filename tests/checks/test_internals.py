"""internals.toml lists every place where the package relies on the internals of other code."""

import re
import tomllib
from pathlib import Path

import pytest

from tests.checks.private_uses import private_uses
from tests.checks.stdlib_names import LIST, is_name, listed, missing, report, standard_names

ROOT = Path(__file__).resolve().parents[2]
SOURCES = "telha_queue/**/*.py", "_telha_kombu.py", "ext/**/*.pyx", "ext/**/*.pxd", "ext/**/*.pxi"
HOW_TO_ADD = f"""Prefer a public interface. If there is none, add these entries to {LIST.relative_to(ROOT)},
each with its reason. If a file already has a table there, add the entry to that table.
"""


def unlisted(source: str, entries: dict[str, str]) -> list[str]:
    """An entry also covers what it is reached through: "gc.get_objects" covers `import gc`."""
    return sorted(
        name for name in private_uses(source) if not any(f"{each}.".startswith(f"{name}.") for each in entries)
    )


def test_every_private_name_is_listed():
    entries, additions = listed(), []
    for path in sorted(path for pattern in SOURCES for path in ROOT.glob(pattern)):
        file = path.relative_to(ROOT).as_posix()
        if names := unlisted(path.read_text(encoding="utf-8"), entries.get(file, {})):
            additions += [f'\n["{file}"]', *(f'"{name}" = "REASON"' for name in names)]
    if additions:
        pytest.fail(HOW_TO_ADD + "\n".join(additions), pytrace=False)


@pytest.mark.quick
def test_every_entry_is_in_use_and_has_a_reason():
    for file, entries in listed().items():
        assert (ROOT / file).is_file(), f"{file} does not exist; rename or remove its table in {LIST.name}"
        source = (ROOT / file).read_text(encoding="utf-8")
        for entry, reason in entries.items():
            assert isinstance(reason, str), f"in {LIST.name}, put quotes around each name under {file}"
            assert " " in reason, f"in {LIST.name}, write a sentence that says why {file} needs {entry}"
            is_used = not is_name(entry) or entry.rpartition(".")[2] in source
            assert is_used, f"{file} no longer uses {entry}; move or remove that entry in {LIST.name}"


@pytest.mark.quick
def test_this_python_has_every_listed_standard_name():
    absent = missing(standard_names())
    assert not absent, report(absent)


@pytest.mark.quick
def test_missing_standard_names_are_noticed():
    absent = {"_gone.name", "logging._gone", "asyncio.TaskGroup._gone", "asyncio.tasks._wait.<locals>._gone"}
    assert missing(absent | {"logging._lock"}) == sorted(absent)
    assert {"logging.Logger.handlers", "_signal.signal", "asyncio.Task._fut_waiter"} <= standard_names()


@pytest.mark.quick
def test_workflow_checks_the_names_on_every_python_that_gets_a_wheel():
    builds = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]["cibuildwheel"]["build"]
    workflow = ROOT / ".github/workflows/internals.yml"
    if not workflow.parent.exists():
        pytest.skip("the source distribution has no workflows")
    assert re.findall(r'"3\.(\d+t?)"', workflow.read_text()) == re.findall(r"cp3(\d+t?)-", builds)


@pytest.mark.quick
@pytest.mark.parametrize(
    ("source", "names"),
    [
        ("import os, dis", ["dis"]),
        ("def f():\n    import gc as collector\n    collector.collect()", ["gc", "gc.collect"]),
        ("from gc import (\n    collect,  # a comment\n)", ["gc.collect"]),
        ("from _signal import signal", ["_signal.signal"]),
        ("import pydantic._internal", ["pydantic._internal"]),
        ("from logging import _lock as lock", ["logging._lock"]),
        ("import logging\nlogging._lock.acquire()", ["logging._lock"]),
        ("import os.path\nos.path._get_sep", ["os.path._get_sep"]),
        ("from asyncio import Task\nTask._fut_waiter", ["asyncio.Task._fut_waiter"]),
        ('import logging\ngetattr(\n    logging, "_lock", None)', ["logging._lock"]),
        ('import logging\nvars(logging)["_lock"]', ["logging._lock"]),
        ('import logging\nlogging.__dict__.get("_lock")', ["logging._lock"]),
        ('import_module("gc")', ["gc"]),
        ('getattr(sys.modules.get("logging"), "_lock")', ["logging._lock"]),
        ("import os\nos._exit(os.__name__)  # os._private", []),
        ("from telha_queue._internal import green\ngreen._THREAD_MODULES", []),
        ("import logging\nself.logging._lock", []),
        ('"""Do not\nimport the module twice."""', []),
    ],
)
def test_search_finds_private_names(source, names):
    assert unlisted(source, {}) == names


@pytest.mark.quick
def test_entry_covers_only_its_own_name():
    assert unlisted("import gc\ngc.get_objects()\ngc.get_referrers()", {"gc.get_objects": ""}) == ["gc.get_referrers"]
