"""Tokens read from files."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from telha_queue import Queue
from telha_queue.errors import ConfigError
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.client.conftest import ACME, RestartableServer

pytestmark = pytest.mark.quick


def test_outer_whitespace_is_ignored(served: RestartableServer, connect: Callable[..., Queue]) -> None:
    token = Tokens(served.directory).create("ci", None, [Permission.ADMIN])
    served.stop()
    served.start(grpc="127.0.0.1:0")
    for text in (f"{token}\n", f"{token}\r\n", f"\t{token}\xa0"):
        assert connect(token=text).enqueue(ACME, "mail").kind == "mail"


@pytest.mark.parametrize(
    ("token", "cause"),
    [
        ("secret\nmore", "U+000A at position 7"),
        ("“secret”", "U+201C"),
        ("\ufeffsecret", "U+FEFF"),
        (b"secret", "not bytes"),
    ],
)
def test_error_names_the_cause_but_not_the_token(connect: Callable[..., Queue], token: object, cause: str) -> None:
    with pytest.raises(ConfigError) as raised:
        connect(token=token)
    assert cause in str(raised.value)
    assert "secret" not in str(raised.value)
