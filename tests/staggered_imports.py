"""A pytest plugin that makes each pytest-xdist process import the test files of a directory in a different order.

In a clean checkout, processes that import the same file at the same time each rewrite its assertions and compile it.
If they start at different files, each finds most of the bytecode already cached by the others.
"""

from __future__ import annotations

from collections.abc import Generator

import pytest


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(
    collector: pytest.Collector,
) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    report = yield
    if isinstance(collector, pytest.Directory):
        worker = collector.config.workerinput
        files = [node for node in report.result if isinstance(node, pytest.Module)]
        directories = [node for node in report.result if not isinstance(node, pytest.Module)]
        start = len(files) * int(worker["workerid"].removeprefix("gw")) // worker["workercount"]
        report.result = directories + files[start:] + files[:start]
    return report


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """The processes must agree on the order of the tests."""
    items.sort(key=lambda item: item.path.parts)
