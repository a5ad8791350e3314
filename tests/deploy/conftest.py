"""Fixtures for the tests of the deployment, backup and upgrade guides."""

import tempfile
from contextlib import closing
from pathlib import Path

import pytest

from tests.deploy.guide import Machine


@pytest.fixture
def machine():
    """A machine with a short root, because the previous release limits the length of socket paths."""
    with tempfile.TemporaryDirectory() as root, closing(Machine(Path(root))) as instance:
        yield instance
