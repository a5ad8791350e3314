"""A pytest plugin for free-threaded Python: `python -m pytest -p tests.free_threading`.

It fails any test after which the GIL is enabled, and skips tests that need a package without a free-threaded wheel.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Generator, Iterator
from typing import TypeVar

import pytest

Report = TypeVar("Report", pytest.CollectReport, pytest.TestReport)

MISSING_PACKAGE = re.compile(r"^E .*No module named \\?'(grpc|gevent|google\.rpc)", re.MULTILINE)


@pytest.fixture(autouse=True)
def gil_stays_off() -> Iterator[None]:
    """Importing an extension module that does not declare free-threading support enables the GIL."""
    yield
    assert not sys._is_gil_enabled()


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report() -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    return _skip_if_package_is_missing((yield))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    return _skip_if_package_is_missing((yield))


def _skip_if_package_is_missing(report: Report) -> Report:
    if report.failed and (match := MISSING_PACKAGE.search(report.longreprtext)):
        report.outcome, report.longrepr = "skipped", (report.fspath, 0, f"needs {match[1]}")
    return report
