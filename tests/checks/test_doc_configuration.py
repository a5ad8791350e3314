"""The documented settings, limits, durability modes and errors match the code."""

from __future__ import annotations

import re
from importlib import import_module
from math import prod

import pytest

from telha_queue import errors
from telha_queue.config import DURABILITIES, SETTING_NAMES, QueueConfig
from tests.checks.pages import page, quoted, table

pytestmark = pytest.mark.quick

CONFIGURATION = page("docs/reference/configuration.md")
DEPLOYMENT = page("docs/guides/deployment.md")


def number(cell: str) -> float:
    return float(cell.replace(",", ""))


def test_settings_match_queue_config() -> None:
    rows = table(CONFIGURATION, "setting")
    names = [quoted(row["setting"])[0] for row in rows]
    assert sorted([*names, "durability", "fairness", "backoff_base_secs_by_kind"]) == sorted(SETTING_NAMES)
    for name, row in zip(names, rows, strict=True):
        low, high = number(row["min"]), number(row["max"])
        assert getattr(QueueConfig(), name) == number(row["default"]), name
        as_number = int if low.is_integer() else float  # some settings reject floats
        for valid in (low, high):
            QueueConfig(**{name: as_number(valid)})
        for invalid in (as_number(low) - (1 if low.is_integer() else 0.0001), as_number(high) + 1):
            with pytest.raises(errors.ConfigError):
                QueueConfig(**{name: invalid})


def test_all_durability_modes_are_documented() -> None:
    assert tuple(quoted(row["`durability`"])[0] for row in table(DEPLOYMENT, "`durability`")) == DURABILITIES


@pytest.mark.parametrize("row", table(CONFIGURATION, "item"), ids=lambda row: row["constant"].strip("`"))
def test_limit_matches_constant(row: dict[str, str]) -> None:
    [constant] = quoted(row["constant"])
    module, _, name = constant.rpartition(".")
    assert number(row["limit"]) == getattr(import_module(module), name)


@pytest.mark.parametrize("row", table(CONFIGURATION, "internal bound"), ids=lambda row: row["defined in"].strip("`"))
def test_internal_bound_matches_source(row: dict[str, str]) -> None:
    path, name = quoted(row["defined in"])[0].split(": ")
    [expression] = re.findall(rf"^    {name} = ([\d_]+)$| {name} = ([\d *]+);$", page(path), re.MULTILINE)
    assert number(row["limit"]) == prod(map(int, "".join(expression).split("*")))


def test_write_buffer_total() -> None:
    [documented_mib] = re.findall(r"\| write buffers \| (\d+) MiB", CONFIGURATION)
    source = page("ext/storage/column_families.hpp")
    small, medium = map(int, re.findall(r"settings\.memtable_bytes / (\d+)", source))
    cases = len(re.findall(r"case ColumnFamily::", source))
    families = len(re.findall(r"^  k\w+(?: = 0)?,$", source, re.MULTILINE))
    [memtables] = map(int, re.findall(r"kMemtablesPerFamily = (\d+)", source))
    size = QueueConfig().memtable_bytes
    # One case is `jobs` (full size); the rest are small. Unlisted families are medium.
    one_each = size + (families - cases) * size // medium + (cases - 1) * size // small
    assert int(documented_mib) << 20 == memtables * one_each


def test_all_errors_are_documented() -> None:
    classes = [cls for cls in vars(errors).values() if isinstance(cls, type) and issubclass(cls, errors.JobError)]
    assert [cls for cls in classes if not cls.__doc__ or cls.__name__ in page("docs/api/errors.rst")] == []
