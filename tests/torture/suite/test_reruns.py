"""These harnesses are too slow for `make test`, so check at least that the tests they name still exist."""

from __future__ import annotations

import pytest

from tests.torture.children import ROOT
from tests.torture.suite import reruns


@pytest.mark.parametrize("path", [*reruns.SHUTDOWN_TESTS, *reruns.BACKUP_TESTS, *reruns.SANITIZED_TESTS])
def test_selected_path_exists(path):
    assert (ROOT / path).exists()


@pytest.mark.parametrize("test", reruns.NOT_SANITIZED)
def test_deselected_test_exists(test):
    path, _, name = test.partition("::")
    assert f"def {name}" in (ROOT / path).read_text()
