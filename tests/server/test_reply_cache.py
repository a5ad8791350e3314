"""What a server remembers of calls, so that one that is repeated is done once: replies and refusals, within bounds."""

from __future__ import annotations

import gc
from typing import Never
from uuid import UUID
from weakref import ref

import pytest

from telha_queue.errors import JobNotFound, StorageError
from telha_queue.server.grpc import reply_cache
from telha_queue.server.grpc.reply_cache import ReplyCache


class Request:
    """What a call has in its hands."""


def refuse(_: object = None) -> Never:
    raise JobNotFound(UUID(int=7))


def test_a_refusal_is_told_again_and_keeps_nothing_of_its_call() -> None:
    known, request = ReplyCache(), Request()
    gone = ref(request)
    with pytest.raises(JobNotFound):
        known.run_once(("ci", "1"), None, lambda held=request: refuse(held))  # type: ignore[misc]
    del request
    gc.collect()
    assert gone() is None
    with pytest.raises(JobNotFound) as told:
        known.run_once(("ci", "1"), 0.0, lambda: b"never done")
    assert told.value.job_id == UUID(int=7)


def test_a_fault_of_the_server_is_told_again_without_its_text() -> None:
    known = ReplyCache()
    with pytest.raises(ZeroDivisionError):
        known.run_once(("ci", "1"), None, lambda: bytes(1 // 0))
    with pytest.raises(Exception, match="internal server error"):
        known.run_once(("ci", "1"), 0.0, lambda: b"never done")


def test_refusals_are_forgotten_as_replies_are_though_an_older_call_is_under_way(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(reply_cache, "MAX_ENTRIES", 10)
    known = ReplyCache()

    def others() -> bytes:
        for number in range(30):
            with pytest.raises(JobNotFound):
                known.run_once(("ci", str(number)), None, refuse)
        return b"done"

    assert known.run_once(("ci", "first"), None, others) == b"done"
    assert len(known._entries) == 10
    with pytest.raises(StorageError):
        known.run_once(("ci", "5"), 0.0, lambda: b"a second time")
    assert known.run_once(("ci", "first"), 0.0, lambda: b"a second time") == b"done"
