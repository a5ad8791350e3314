import pytest

from tests.contrib.celery.support import STORES, client_app, open_broker


@pytest.fixture(params=STORES)
def broker(request):
    with open_broker(request.param, request) as broker:
        yield broker


@pytest.fixture
def app(broker):
    with client_app(broker.url) as app:
        yield app
