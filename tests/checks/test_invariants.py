"""The invariants of docs/internals/format.md, the kinds of finding and the compiled check name the same things."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from telha_queue.reports import FindingKind

pytestmark = pytest.mark.quick

ROOT = Path(__file__).resolve().parents[2]
PAGE = (ROOT / "docs" / "internals" / "format.md").read_text()
[SECTION] = re.findall(r"^## Invariants\n(.*?)^## ", PAGE, re.MULTILINE | re.DOTALL)
ITEMS = re.findall(r"^(\d+)\. (.*?)(?=^\d+\. |^\n)", SECTION, re.MULTILINE | re.DOTALL)
KINDS = [kind.value for kind in FindingKind]


def quoted_names(text: str) -> list[str]:
    return re.findall(r"`([a-z]+_[a-z]+)`(?!-)", text)


def test_invariants_list_every_finding_kind_in_order() -> None:
    assert [int(number) for number, _ in ITEMS] == list(range(1, len(ITEMS) + 1))
    found = [[name for name in quoted_names(text) if name in KINDS] for _, text in ITEMS]
    assert [name for names in found for name in names] == KINDS
    assert all(found)


def test_compiled_finding_codes_match_python() -> None:
    header = (ROOT / "ext" / "fsck" / "findings.hpp").read_text()
    [body] = re.findall(r"enum class FindingCode : int \{(.*?)\};", header, re.DOTALL)
    *names, last = re.findall(r"\bk(\w+)", body)
    assert last == "Count"
    assert [re.sub(r"(?<=[a-z])(?=[A-Z])", "_", name).lower() for name in names] == KINDS


def test_every_finding_kind_is_reported() -> None:
    files = ("fsck.pxd", "check_job.pxd", "check_index_rows.pxd")
    sources = "".join((ROOT / "ext" / "fsck" / name).read_text() for name in files)
    sources += "".join(path.read_text() for path in (ROOT / "telha_queue" / "engines" / "rocks").glob("*.py"))
    sources += (ROOT / "telha_queue" / "engines" / "rules" / "settings.py").read_text()
    sources += (ROOT / "telha_queue" / "engines" / "rules" / "owned_rows.py").read_text()
    assert [kind for kind in KINDS if not re.search(rf"\b{kind.upper()}\b", sources)] == ["count_wrong"]  # PostgreSQL


def test_bold_findings_are_the_repairable_ones() -> None:
    bold = set(re.findall(r"\*\*`(\w+)`\*\*", SECTION))
    files = ("check_job.pxd", "check_index_rows.pxd", "repair.pxd")
    sources = "".join((ROOT / "ext" / "fsck" / name).read_text() for name in files)
    removed = set(re.findall(r"(?:_report_orphan\(\s*audit, |add_orphan_with_value\(|add_orphan\()([A-Z_]+),", sources))
    counted = set(re.findall(r"findings\.count_repaired\(([A-Z_]+)\)", sources))
    rebuilt = {"ID_MISSING", "ID_WRONG", "KEY_MISSING", "KEY_WRONG", "EXPIRY_MISSING", "NAME_WRONG"}
    rebuilt |= {"UNIQUE_MISSING", "UNIQUE_WRONG", "COUNT_WRONG", "LIMIT_WRONG", "STEPS_ORPHAN"}
    assert bold == {name.lower() for name in removed | counted | rebuilt}
