"""The overview's warnings."""

import pytest

from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.pages.conftest import ACME


@pytest.mark.quick
def test_warnings_are_cached_and_clear_after_their_remedies(client, server, queue, directory, clock):
    text = client.text_of("/")
    assert "2 warnings: Open server · Retention is off" in text
    assert f"anyone who can reach {server} has full access" in text
    assert "telha config set purge_after_secs=30d" in text
    queue.configure(purge_after_secs=86_400)
    client.headers["Authorization"] = f"Bearer {Tokens(directory).create('operator', None, [Permission.READ])}"
    assert "2 warnings" in client.text_of("/")
    clock.advance(11)
    assert "warning" not in client.text_of("/")


def test_tenant_does_not_get_the_operators_cached_warnings(client, queue, directory, monkeypatch):
    monkeypatch.setattr(type(queue), "failure", "/srv/queue/000004.log: no space left")
    assert "/srv/queue" in client.text_of("/")
    client.headers["Authorization"] = f"Bearer {Tokens(directory).create('tenant', [ACME], [Permission.READ])}"
    text = client.text_of("/")
    assert "2 warnings: Storage failure · Retention is off" in text
    assert "/srv/queue" not in text
    assert "127.0.0.1" not in text
