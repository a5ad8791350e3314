import socket
from uuid import uuid4

import pytest

from tests.conftest import TIMEOUT_SECS
from tests.contrib.celery.support import STORES, client_app, open_broker


@pytest.fixture(params=STORES)
def broker(request):
    with open_broker(request.param, request) as broker:
        yield broker


@pytest.fixture
def app(broker):
    with client_app(broker.url) as app:
        yield app


@pytest.fixture
def gate(broker):
    """The socket that a `gated` or `wait` task connects to."""
    with socket.create_server(str(broker.folder / uuid4().hex[:8]), family=socket.AF_UNIX) as server:
        server.settimeout(2 * TIMEOUT_SECS)
        yield server
