"""Every documented guarantee cites tests, and every test cited in the docs exists."""

from __future__ import annotations

import ast
import re

import pytest

from tests.checks.pages import ROOT, page, table

pytestmark = pytest.mark.quick

TEST_REFERENCE = re.compile(r"`(tests/[\w/]+\.py)::(\w+)`")
GUARANTEES = page("docs/reference/guarantees.md")
ALL_DOCS = "".join(path.read_text() for path in (ROOT / "docs").rglob("*.md"))


@pytest.mark.parametrize(("path", "name"), sorted(set(TEST_REFERENCE.findall(ALL_DOCS))))
def test_cited_test_exists(path: str, name: str) -> None:
    module = ast.parse(page(path))
    assert name in {node.name for node in ast.walk(module) if isinstance(node, ast.FunctionDef)}


def test_guarantees_are_numbered_and_cite_tests() -> None:
    labels = re.findall(r"^- \*\*(P\d+) ", GUARANTEES, re.MULTILINE)
    assert len(labels) > 16
    assert labels == [f"P{number}" for number in range(1, len(labels) + 1)]
    rows = table(GUARANTEES, "guarantee")
    assert [row["guarantee"] for row in rows] == labels
    assert all(TEST_REFERENCE.search(row["tests"]) for row in rows)


def test_all_references_are_parsed() -> None:
    assert ALL_DOCS.count("::test_") == len(TEST_REFERENCE.findall(ALL_DOCS))
