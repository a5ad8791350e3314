"""URLs and transport options."""

import kombu
import pytest
from celery import Celery

from telha_queue import Scope
from telha_queue.contrib.celery import close_queues
from telha_queue.contrib.celery.location import Location
from telha_queue.errors import ConfigError, InvalidScope, Unauthenticated
from tests.contrib.celery.support import open_broker
from tests.owners import owner_pids

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("url", "shown"),
    [
        ("telha:///var/lib/app/jobs", "telha:///var/lib/app/jobs"),
        ("telha://:s3cret@queue.example:8641?tls=true", "telha://:**@queue.example:8641?tls=true"),
        ("telha://:s3cret@[::1]:8641", "telha://:**@[::1]:8641"),
        ("telha+unix:///run/jobs/telha.sock", "telha+unix:///run/jobs/telha.sock"),
        ("telha+postgresql://app:s3cret%2F@db1,db2/shop?schema=q", "telha+postgresql://app:**@db1,db2/shop?schema=q"),
    ],
)
def test_secret_is_kept_but_never_shown(url, shown):
    app = Celery(broker=url, backend=url, set_as_current=False)
    for connection in (app.connection(), app.connection().clone()):
        assert (connection.as_uri(), connection.as_uri(include_password=True)) == (shown, url)
        assert "s3cret" not in repr((connection, connection.info() | {"password": None}))
    assert (app.backend.as_uri(), app.backend.as_uri(include_password=True)) == (shown, url)
    assert "s3cret" not in app.bugreport() + repr(Location.parse(url))


@pytest.mark.parametrize(
    ("url", "message"),
    [
        ("telha://", "absolute path"),
        ("telha://relative/jobs", "absolute path"),
        ("telha://:s3cret@host", "host and port"),
        ("telha://s3cret@host:1", "use telha://:TOKEN@"),
        ("telha://:s3cret@/jobs", "takes no token"),
        ("telha://host:1?token=s3cret", "only URL parameter"),
        ("telha:///jobs?tls=true", "only URL parameter"),
        ("telha+mysql://app:s3cret@db/shop", "invalid queue URL"),
        ("telha+postgresql://app:s3cret/x@db/shop", "percent-encoded"),
        ("telha+postgresql://app:s3cret#x@db/shop", "percent-encoded"),
        ("telha+postgresql://app:1?s3cret@db/shop", "percent-encoded"),
        ("telha+postgresql://app:1/s3cret@db/shop", "percent-encoded"),
        ("telha+postgresql://app:x@s3cret@db/shop", "percent-encoded"),
        ("telha+postgresql://db/shop?password=s3cret", "PGPASSWORD"),
        ("telha://:s3cret@a:1;telha://:s3cret@b:1", "failover"),
    ],
)
def test_invalid_url(url, message):
    with pytest.raises(ConfigError, match=message) as error:
        kombu.Connection(url).as_uri()
    assert "s3cret" not in str(error.value)


@pytest.mark.parametrize("option", [{"lease_ttl_secs": 0}, {"max_attempts": "3"}, {"scope": ""}])
def test_invalid_option(option):
    with pytest.raises((ConfigError, InvalidScope), match=next(iter(option))):
        kombu.Connection("telha:///jobs", transport_options=option).as_uri()


def test_encoded_path_and_scope(shared_path):
    try:
        with kombu.Connection(f"telha://{shared_path}%20%3F", transport_options={"scope": "shop"}) as connection:
            connection.Producer().publish("hello", routing_key="mail")
            assert [job.scope for job in connection.transport.open_queue().list()] == [Scope.named("shop")]
            assert owner_pids(f"{shared_path} ?")
    finally:
        close_queues()


def test_unix_socket(request):
    with open_broker("unix", request) as broker, kombu.Connection(broker.url) as connection:
        connection.Producer().publish("hello", routing_key="mail")
        assert [job.kind for job in broker.queue.list()] == ["mail:message"]


@pytest.mark.parametrize("broker", ["server"], indirect=True)
def test_token_from_the_password_setting(broker):
    token, _, address = broker.url.removeprefix("telha://:").partition("@")
    with pytest.raises(Unauthenticated):
        kombu.Connection(f"telha://{address}").connect()
    with Celery(broker=f"telha://{address}", set_as_current=False) as app:
        app.conf.broker_password = token
        with app.connection() as connection:
            assert connection.connect()


@pytest.mark.parametrize(("version", "warns"), [("1.80.1", True), ("1.81.0", False), ("1.100.0rc1", False)])
def test_grpcio_that_cannot_fork_is_reported(request, monkeypatch, caplog, version, warns):
    with open_broker("server", request) as broker:
        monkeypatch.setattr("grpc.__version__", version)
        Location.parse(broker.url).open(patience_secs=10)
    assert (f"with grpcio {version}" in caplog.text) == warns
