"""Messages that exceed the size limit only when they are escaped."""

import random
import string

import kombu
import pytest

from telha_queue.errors import PayloadTooLarge
from tests.contrib.celery.support import SCOPE, open_broker


def text_of(alphabet, chars):
    return "".join(random.Random(0).choices(alphabet, k=chars))


def between(first, last):
    return [chr(code) for code in range(first, last)]


BODIES = {
    "accents": lambda: (text_of(between(0xC0, 0x17F), 200_000), "json"),
    "quotes": lambda: (text_of(string.ascii_letters + string.digits + '"' * 20 + "\\\n", 900_000), "json"),
    "cjk": lambda: (text_of(between(0x4E00, 0x9FFF), 300_000), "json"),
    "emoji": lambda: (text_of(between(0x1F300, 0x1F9FF), 225_000), "json"),
    "surrogates": lambda: (text_of(between(0xD800, 0xDC00), 300_000), "json"),
    "pickle": lambda: (text_of(string.ascii_letters, 900_000), "pickle"),
    "msgpack": lambda: (text_of(between(0xC0, 0x17F), 450_000), "msgpack"),
    "noise": lambda: (random.Random(0).randbytes(780_000), "raw"),
}


@pytest.fixture
def broker(request):
    with open_broker(getattr(request, "param", "directory"), request) as broker:
        yield broker


@pytest.fixture
def connection(broker):
    with kombu.Connection(broker.url) as connection:
        yield connection


@pytest.mark.parametrize("name", BODIES)
def test_body_and_headers_arrive_unchanged(connection, name):
    body, serializer = BODIES[name]()
    connection.Producer().publish(body, routing_key="q", serializer=serializer, headers={"note": "é"})
    message = connection.default_channel.basic_get("q", no_ack=True)
    sent = kombu.serialization.dumps(body, serializer)[2]
    assert message.body == (sent.encode() if isinstance(sent, str) else sent)
    assert message.headers == {"note": "é"}


def test_message_that_fits_is_not_compressed(broker, connection):
    connection.Producer().publish("a" * 900_000, routing_key="q")
    assert b"a" * 900_000 in broker.queue.list(SCOPE)[0].payload


def test_publishers_compression_is_not_repeated(connection):
    body = random.Random(0).randbytes(500_000).hex() * 2
    with pytest.raises(PayloadTooLarge):
        connection.Producer().publish(body, routing_key="q", compression="gzip")
