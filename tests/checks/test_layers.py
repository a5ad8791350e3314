"""Import rules beyond the import-linter contracts in pyproject.toml, which cannot see extension modules."""

import ast
from functools import cache
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import pytest

from tests.checks.import_statements import import_statements

pytestmark = pytest.mark.quick

ROOT = Path(__file__).resolve().parents[2]
PACKAGE = ROOT / "telha_queue"
UPPER_LAYERS = tuple(f"telha_queue.{name}" for name in ("cli", "worker", "schedules", "tasks", "server", "client"))


def modules() -> dict[str, Path]:
    """Map each dotted name in the package to its file."""
    return {
        ".".join(path.relative_to(ROOT).with_suffix("").parts).removesuffix(".__init__"): path
        for path in PACKAGE.rglob("*.py")
    }


@cache
def imports(path: Path, name: str = "") -> set[str]:
    """Return the absolute names that a file imports, including inside functions and under TYPE_CHECKING.

    `from a import b` yields "a.b", whether b is a module or an attribute.
    """
    found = set()
    for node in import_statements(path.read_text()):
        if isinstance(node, ast.Import):
            found |= {alias.name for alias in node.names}
        else:
            parts = name.split(".")
            keep = len(parts) - node.level + (path.name == "__init__.py")
            base = [*parts[:keep], node.module or ""] if node.level else [node.module or ""]
            base_name = ".".join(filter(None, base))
            found |= {f"{base_name}.{alias.name}" for alias in node.names}
    return found


def within(name: str, *prefixes: str) -> bool:
    return any(name == prefix or name.startswith(f"{prefix}.") for prefix in prefixes)


def check_acyclic(files: dict[str, Path]) -> None:
    """Raise CycleError, listing the modules involved, if the files import each other in a cycle."""
    graph = {}
    for name, path in files.items():
        used = imports(path, name)
        extensions = {each for each in used if (ROOT / f"{each.replace('.', '/')}.pyi").exists()}
        graph[name] = {each if each in files else each.rpartition(".")[0] for each in used - extensions}
    TopologicalSorter(graph).prepare()


def test_no_import_cycles():
    check_acyclic(modules())


@pytest.mark.parametrize(
    "source", ["import p.a", "def f():\n    from p import a", "if TYPE_CHECKING:\n    from .a import A"]
)
def test_import_cycle_is_detected(tmp_path, source):
    (tmp_path / "a.py").write_text("from p.b import B")
    (tmp_path / "b.py").write_text(source)
    with pytest.raises(CycleError):
        check_acyclic({"p.a": tmp_path / "a.py", "p.b": tmp_path / "b.py"})


def test_only_the_rocks_engine_imports_the_compiled_store():
    directories = {
        path.parent
        for name, path in modules().items()
        if any(within(used, "telha_queue._internal._rocks") for used in imports(path, name))
    }
    assert directories == {PACKAGE / "engines" / "rocks"}


def test_upper_layers_import_no_engine():
    files = [(name, path) for name, path in modules().items() if within(name, *UPPER_LAYERS)]
    files += [("", path) for path in (ROOT / "demo").glob("*.py")]
    for_implementers = ("telha_queue.engines.interface",)
    engine_neutral = [f"telha_queue.engines.{name}" for name in ("lease_status", "long_filter", "rules.settings")]
    violations = {
        f"{path.relative_to(ROOT)}: {used}"
        for name, path in files
        for used in imports(path, name)
        if within(used, "telha_queue.engines", "telha_queue._internal._rocks")
        and not within(used, *engine_neutral)
        and not (within(name, "telha_queue.client") and within(used, *for_implementers))
    }
    assert violations == set()


def test_codec_imports_neither_storage_nor_queue():
    forbidden = ("storage", "cache", "store", "ops", "telha_queue.queue", "telha_queue.engines")
    pending, seen = ["_codec.pyx"], set()
    while pending:
        path = ROOT / "ext" / pending.pop()
        if path in seen or not path.exists():
            continue
        seen.add(path)
        for line in path.read_text().splitlines():
            words = line.replace(",", " ").split()
            if words[:1] in (["from"], ["cimport"], ["import"]):
                modules = words[1:2] if words[0] == "from" else words[1:]
                assert not any(within(module, *forbidden) for module in modules), f"{path.name}: {line.strip()}"
                pending += [f"{module.replace('.', '/')}.pxd" for module in modules]
    assert ROOT / "ext" / "record" / "transitions.pxd" in seen


def test_no_test_sleeps_without_a_reason():
    sleepers = {
        f"{path.relative_to(ROOT)}:{node.lineno}"
        for path in (ROOT / "tests").rglob("*.py")
        if "sleep" in (text := path.read_text())
        for node in ast.walk(ast.parse(text))
        if (isinstance(node, ast.Attribute) and node.attr == "sleep" and ast.unparse(node.value) != "flow")
        or (isinstance(node, ast.ImportFrom) and any(alias.name == "sleep" for alias in node.names))
        if "# sleep: " not in text.split("\n")[node.lineno - 1]
    }
    assert sleepers == set()
