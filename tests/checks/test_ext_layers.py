"""Layering rules of ext/: dependencies point downwards, and the core does not touch Python objects."""

from __future__ import annotations

import re
from graphlib import TopologicalSorter
from pathlib import Path

import pytest

from setup import direct_dependencies

pytestmark = pytest.mark.quick

ROOT = Path(__file__).resolve().parents[2]
EXT = ROOT / "ext"
FOLDERS = ("record", "storage", "cache", "store", "ops", "fsck", "keeper", "python")  # lowest layer first
SOURCES = sorted(path for path in EXT.rglob("*") if path.suffix in (".hpp", ".pxd", ".pyx"))
# Attribute layouts of the extension types. They belong to the python/ layer.
TYPE_DECLARATIONS = sorted((ROOT / "telha_queue" / "_internal").glob("*.pxd"))


def layer(path: Path) -> int:
    if path.suffix == ".pyx":
        return len(FOLDERS)
    return FOLDERS.index("python" if path in TYPE_DECLARATIONS else path.parent.name)


def touches_python(path: Path) -> bool:
    """Whether a file uses the CPython API, acquires the GIL or defines a function that requires the GIL."""
    text = path.read_text()
    clauses = re.findall(r"^cdef inline [^:]*?\)([^()]*):$", text, re.MULTILINE)
    uses_api = re.search(r"\b(Python\.h|PyObject|cpython|with gil)\b", text)
    return bool(uses_api) or any("nogil" not in clause for clause in clauses)


GRAPH = {path: {ROOT / each for each in direct_dependencies(path)} for path in SOURCES + TYPE_DECLARATIONS}


def test_only_extension_modules_are_outside_the_layer_folders() -> None:
    assert {path.parent for path in SOURCES if path.suffix == ".pyx"} == {EXT}
    assert {path.parent for path in SOURCES if path.suffix != ".pyx"} == {EXT / name for name in FOLDERS}
    assert list(EXT.rglob("*.pxi")) == []


def test_every_dependency_exists_and_every_header_is_used() -> None:
    used = {dependency for paths in GRAPH.values() for dependency in paths}
    assert used == {path for path in GRAPH if path.suffix != ".pyx"}


def test_dependencies_have_no_cycle() -> None:
    TopologicalSorter(GRAPH).prepare()  # raises CycleError


def test_no_dependency_points_to_a_higher_layer() -> None:
    assert [(path, used) for path, paths in GRAPH.items() for used in paths if layer(used) > layer(path)] == []


def test_only_python_folder_and_extension_modules_touch_python_objects() -> None:
    users = {path for path in SOURCES if path.suffix != ".pyx" and touches_python(path)}
    assert users == set((EXT / "python").glob("*.pxd"))


def test_readme_lists_layers_in_order_and_every_extension_module() -> None:
    readme = (EXT / "README.md").read_text()
    assert tuple(re.findall(r"^\| `(\w+)/` \|", readme, re.MULTILINE)) == FOLDERS
    assert set(re.findall(r"^\| `(\w+\.pyx)` \|", readme, re.MULTILINE)) == {path.name for path in EXT.glob("*.pyx")}
