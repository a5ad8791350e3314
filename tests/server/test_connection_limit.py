"""However many connect, the store has descriptors left."""

from __future__ import annotations

import resource

import pytest

from telha_queue.server.sockets import connection_limit

ALL = resource.RLIM_INFINITY


@pytest.mark.parametrize(
    ("limits", "takes", "raised"),
    [
        ((1024, 1024), 170, None),
        ((1024, 1_048_576), 1000, (65_536, 1_048_576)),
        ((1024, ALL), 1000, (65_536, ALL)),
        ((ALL, ALL), 1000, None),
        ((4, 4), 1, None),
    ],
)
def test_half_of_them_are_for_connections(
    monkeypatch: pytest.MonkeyPatch, limits: tuple[int, int], takes: int, raised: tuple[int, int] | None
) -> None:
    told = []
    monkeypatch.setattr(resource, "getrlimit", lambda _: limits)
    monkeypatch.setattr(resource, "setrlimit", lambda _, given: told.append(given))
    assert connection_limit(1000, 3) == takes
    assert told == [raised] * (raised is not None)
