"""A failed connection attempt is classified by its causes, of which libpq's message can have several."""

import psycopg
import pytest

from telha_queue import Scope, connect
from telha_queue.engines.postgres.failures import connection_error
from telha_queue.errors import ConfigError, InvalidArgument, ServerUnreachable, TooBusy, Unauthenticated
from tests.postgres.servers import Server, url_of

DROPPED = "SSL SYSCALL error: EOF detected"
NO_ENTRY = 'FATAL:  no pg_hba.conf entry for host "10.0.0.9", user "app", database "shop", no encryption'
PASSWORD = 'FATAL:  password authentication failed for user "app"'
REFUSED = "Connection refused\n\tIs the server running on that host and accepting TCP/IP connections?"


def attempts(*causes):
    lines = [f'connection to server at "10.0.0.1", port 5432 failed: {cause}' for cause in causes]
    return "connection failed: " + "\n".join(lines)


def hosts(*messages):
    lines = [f"- host: 'db', port: None, hostaddr: '10.0.0.1': {message}" for message in messages]
    return "\n".join([messages[-1], "Multiple connection attempts failed. All failures were:", *lines])


@pytest.mark.quick
@pytest.mark.parametrize(
    ("message", "expected"),
    [
        (attempts(DROPPED, NO_ENTRY), ServerUnreachable),
        (attempts(NO_ENTRY, "server closed the connection unexpectedly"), ServerUnreachable),
        (attempts("FATAL:  the database system is starting up", NO_ENTRY), ServerUnreachable),
        (attempts("FATAL:  sorry, too many clients already", NO_ENTRY), TooBusy),
        (attempts('FATAL:  database "shop" does not exist', NO_ENTRY), ConfigError),
        (attempts("SSL error: certificate verify failed", NO_ENTRY), ConfigError),
        (attempts(PASSWORD, NO_ENTRY), Unauthenticated),
        (attempts(NO_ENTRY, NO_ENTRY), Unauthenticated),
        (hosts("connection timeout expired", attempts(NO_ENTRY)), ServerUnreachable),
        (hosts(attempts(REFUSED), attempts("SSL error: certificate verify failed")), ServerUnreachable),
        (hosts(attempts(REFUSED), attempts(PASSWORD)), Unauthenticated),
        (hosts(attempts(NO_ENTRY), attempts(NO_ENTRY)), Unauthenticated),
    ],
)
def test_classification(message, expected):
    assert type(connection_error(psycopg.OperationalError(message), "url")) is expected


@pytest.mark.quick
def test_permanent_error_of_every_host_is_not_retried(postgres):
    with pytest.raises(ConfigError, match="does not exist"):
        connect(url_of(postgres.directory, postgres.directory, database="absent"), patience_secs=0)


def test_application_connection_must_lead_to_the_same_server():
    with Server() as server, Server() as other, connect(server.dsn) as queue:
        connect(other.dsn).close()
        with other.connect(autocommit=False) as connection, pytest.raises(InvalidArgument, match="another PostgreSQL"):
            queue.using(connection).enqueue(Scope.SYSTEM, "k")
        server.stop()
        server.start()
        with server.connect(autocommit=False) as connection:
            job = queue.using(connection).enqueue(Scope.SYSTEM, "k")
        assert queue.list() == [job]
