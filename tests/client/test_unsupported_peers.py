"""A server or owner from before the previous release is refused at the greeting."""

import asyncio

import pytest

from telha_queue import Queue, connect_async
from telha_queue.errors import ConfigError
from telha_queue.server.grpc import dispatcher
from telha_queue.shared import service

pytestmark = pytest.mark.quick


@pytest.fixture(params=["owner", "server", "async"])
def greet(request, served, connect, monkeypatch):
    """greet(version): connect to a peer that reports a version."""

    async def open_async():
        async with connect_async(served.address):
            pass

    def open_client(version):
        for module in dispatcher, service:
            monkeypatch.setattr(module, "__version__", version)
        if request.param == "owner":
            Queue.open(served.directory, shared=True).close()
        elif request.param == "server":
            connect()
        else:
            asyncio.run(open_async())

    return open_client


def test_peer_before_the_previous_release_is_refused(greet):
    with pytest.raises(ConfigError, match=r"runs telha-queue 0\.6\.0, .* upgrade all processes to 0\.7 first"):
        greet("0.6.0")
    for version in "0.7.0", "0.10.0rc1", "1.0.0":
        greet(version)
