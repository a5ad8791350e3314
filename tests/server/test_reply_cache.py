"""The bounded cache of replies and errors that makes a retried call run only once."""

from __future__ import annotations

import gc
from typing import Never
from uuid import UUID
from weakref import ref

import pytest

from telha_queue.errors import JobNotFound, StorageError
from telha_queue.server.grpc import reply_cache
from telha_queue.server.grpc.reply_cache import ReplyCache

pytestmark = pytest.mark.quick


class Request:
    """A stand-in request that supports weak references."""


def reject(_: object = None) -> Never:
    raise JobNotFound(UUID(int=7))


def test_cached_error_does_not_retain_request() -> None:
    cache, request = ReplyCache(), Request()
    request_ref = ref(request)
    with pytest.raises(JobNotFound):
        cache.run_once(("ci", "1"), None, lambda argument=request: reject(argument))  # type: ignore[misc]
    del request
    gc.collect()
    assert request_ref() is None
    with pytest.raises(JobNotFound) as caught:
        cache.run_once(("ci", "1"), 0.0, lambda: b"never done")
    assert caught.value.job_id == UUID(int=7)


def test_internal_error_replayed_without_details() -> None:
    cache = ReplyCache()
    with pytest.raises(ZeroDivisionError):
        cache.run_once(("ci", "1"), None, lambda: bytes(1 // 0))
    with pytest.raises(Exception, match="internal server error"):
        cache.run_once(("ci", "1"), 0.0, lambda: b"never done")


def test_errors_evicted_while_older_call_in_flight(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(reply_cache, "MAX_ENTRIES", 10)
    cache = ReplyCache()

    def others() -> bytes:
        for number in range(30):
            with pytest.raises(JobNotFound):
                cache.run_once(("ci", str(number)), None, reject)
        return b"done"

    assert cache.run_once(("ci", "first"), None, others) == b"done"
    assert len(cache._entries) == 10
    with pytest.raises(StorageError):
        cache.run_once(("ci", "5"), 0.0, lambda: b"a second time")
    assert cache.run_once(("ci", "first"), 0.0, lambda: b"a second time") == b"done"
