"""`make test-part` covers the whole suite."""

from pathlib import Path

import pytest

from tests import conftest, parts

pytestmark = pytest.mark.quick

TESTS = Path(parts.__file__).parent


def test_each_directory_of_tests_belongs_to_one_part():
    listed = [name for names in parts.DIRECTORIES.values() for name in names.split()]
    assert sorted(listed) == sorted({path.relative_to(TESTS).parts[0] for path in TESTS.rglob("test_*.py")})


def test_each_stored_or_remote_engine_belongs_to_one_part():
    listed = [name for names in parts.ENGINES.values() for name in names.split()]
    assert sorted(["memory", *listed]) == sorted(conftest.ENGINES)
