"""Links, files, make targets, settings and errors mentioned in the docs exist."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from telha_queue import errors, workflows
from telha_queue.config import QueueConfig
from telha_queue.facade import arguments
from tests.checks.pages import ROOT, SUFFIXES, page, quoted, table

pytestmark = pytest.mark.quick

PATTERNS = ("*.md", "docs/**/*.md", "ext/**/*.md", "demo/*.md", "bench/**/*.md", "tests/torture/*.md")
PAGES = sorted(path for pattern in PATTERNS for path in ROOT.glob(pattern))
each_page = pytest.mark.parametrize("path", PAGES, ids=lambda path: str(path.relative_to(ROOT)))


def link_resolves(source: Path, link: str) -> bool:
    """Check that the target file exists and, if the link has an anchor, contains that heading."""
    name, _, anchor = link.partition("#")
    target = source.parent / (name or source.name)
    if not anchor or not target.exists():
        return target.exists()
    headings = re.findall(r"^#+ (.+)$", target.read_text(), re.MULTILINE)
    return anchor in {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


@each_page
def test_links_resolve(path: Path) -> None:
    links = [link for link in re.findall(r"\]\(([^)]+)\)", path.read_text()) if "://" not in link]
    assert [link for link in links if not link_resolves(path, link)] == []


def test_no_link_leads_to_a_sphinx_stub() -> None:
    """A clone has no rendered API reference, so a page must link to the source file."""
    assert [path for path in PAGES if re.search(r"\]\([^):]+\.rst\b", path.read_text())] == []


def test_sphinx_stubs_name_their_sources() -> None:
    for stub in (ROOT / "docs/api").glob("*.rst"):
        sources = re.findall(r"``(telha_queue/\S*)``", stub.read_text())
        assert sources, stub
        assert [name for name in sources if not (ROOT / name).exists()] == []


@each_page
def test_named_files_exist(path: Path) -> None:
    names = [name for name in quoted(path.read_text()) if name.endswith(SUFFIXES) and re.fullmatch(r"\w[\w./-]*", name)]
    package = ROOT / "telha_queue"
    bases = [path.parent, ROOT, package, package / "engines", *(ROOT / "tests").iterdir()]
    assert [name for name in names if not any((base / name).exists() for base in bases)] == []


@each_page
def test_targets_settings_and_errors_exist(path: Path) -> None:
    text = path.read_text()
    targets = {word for command in quoted(text) for word in re.findall(r"\bmake ([a-z][a-z-]*)\b", command)}
    targets |= set(re.findall(r"^    (?:\$ )?make ([a-z][a-z-]*)\b", text, re.MULTILINE))
    assert targets <= set(re.findall(r"^([a-z-]+):", page("Makefile"), re.MULTILINE))
    variables = {name.lower() for name in re.findall(r"\bTELHA_JOBS_([A-Z_]+[A-Z])\b", text)}
    assert variables <= set(QueueConfig()._asdict())
    error_names = re.findall(r"`(Store\w+|Storage\w+|Lease\w+t|Invalid\w+|Corrupt\w+)`", text)
    assert [name for name in sorted(error_names) if not hasattr(errors, name) and not hasattr(workflows, name)] == []


@each_page
def test_no_internal_import_path_is_named(path: Path) -> None:
    internal = {"_internal", "engines", "facade", "model"}
    names = re.findall(r"\btelha_queue\.([\w.]+)", path.read_text())
    assert [name for name in names if name.split(".")[0] in internal or re.search(r"\._[^_]", name)] == []


def test_pages_named_in_sources_exist() -> None:
    folders = ("bench", "demo", "docs", "ext", "scripts", "telha_queue", "tests")
    suffixes = (*SUFFIXES, ".proto", ".sql", ".html")
    sources = [path for folder in folders for path in (ROOT / folder).rglob("*") if path.suffix in suffixes]
    missing = [
        (path, link)
        for path in [ROOT / "Makefile", ROOT / "setup.py", *sources]
        for link in re.findall(r"\b(?:docs|bench)/[\w/-]+\.md(?:#[\w-]+)?", path.read_text())
        if not link_resolves(ROOT / "README.md", link)
    ]
    assert missing == []


def test_stages_of_a_job_name_existing_functions() -> None:
    for row in table(page("docs/internals/architecture.md"), "stage"):
        [name], [path] = quoted(row["function"]), quoted(row["file"])
        source = page(path if path.startswith("ext/") else f"telha_queue/{path}")
        owner, _, function = name.rpartition(".")
        assert re.search(rf"def [\w ]*\b{function}\(", source), name
        assert not owner or re.search(rf"class {owner}\b", source), name


def test_install_commands_use_a_clone() -> None:
    """The project is not on PyPI, so no page may install it by name. pip 23.2 rejects a URL without a host."""
    installs = {
        (path, target)
        for path in PAGES
        for target in re.findall(r"pip install '?(?:\S+ @ )?([^\s'`]+)", path.read_text().replace('"', "'"))
    }
    assert (ROOT / "docs/guides/installation.md", ".") in installs
    extras = "|".join(re.findall(r"^(\w+) = \[", page("pyproject.toml"), re.MULTILINE))
    allowed = re.compile(
        rf"(\.|\./\S+\.tar\.gz|dist/\S+\.whl)(\[({extras})(,({extras}))*\])?|git\+file://localhost/\S+"
    )
    assert [(path, target) for path, target in sorted(installs) if not allowed.fullmatch(target)] == []


def test_index_lists_every_page() -> None:
    links = re.findall(r"^\| \[.+\]\((.+\.md)\) \|", page("docs/index.md"), re.MULTILINE)
    assert sorted(ROOT / "docs" / link for link in [*links, "index.md"]) == sorted((ROOT / "docs").rglob("*.md"))


@pytest.mark.parametrize(
    ("argument", "validate"),
    [
        ("recover", arguments.recover),
        ("late", arguments.late),
        ("durability", lambda mode: QueueConfig(durability=mode)),
    ],
)
def test_documented_argument_values_are_accepted(argument, validate) -> None:
    values = {value for path in PAGES for value in re.findall(rf'\b{argument}="(\w+)"', path.read_text())}
    assert values
    for value in values:
        validate(value)
