"""Fixtures for the tests of the benchmarks."""

from __future__ import annotations

import pytest

from bench.peers.protocol import PeerFailed
from bench.peers.server import find_program


@pytest.fixture
def require_redis():
    """A function that skips the test unless the peers and a Redis server are installed."""

    def require():
        pytest.importorskip("redis", reason="the peers extra is not installed")
        try:
            find_program("redis-server")
        except PeerFailed as error:
            pytest.skip(str(error))

    return require
