"""The connection limit reserves file descriptors for the store."""

from __future__ import annotations

import resource

import pytest

from telha_queue.server.sockets import connection_limit

pytestmark = pytest.mark.quick

UNLIMITED = resource.RLIM_INFINITY


@pytest.mark.parametrize(
    ("limits", "expected", "new_limits"),
    [
        ((1024, 1024), 170, None),
        ((1024, 1_048_576), 1000, (65_536, 1_048_576)),
        ((1024, UNLIMITED), 1000, (65_536, UNLIMITED)),
        ((UNLIMITED, UNLIMITED), 1000, None),
        ((4, 4), 1, None),
    ],
)
def test_connections_use_at_most_half_of_descriptors(
    monkeypatch: pytest.MonkeyPatch, limits: tuple[int, int], expected: int, new_limits: tuple[int, int] | None
) -> None:
    calls = []
    monkeypatch.setattr(resource, "getrlimit", lambda _: limits)
    monkeypatch.setattr(resource, "setrlimit", lambda _, value: calls.append(value))
    assert connection_limit(1000, 3) == expected
    assert calls == [new_limits] * (new_limits is not None)
