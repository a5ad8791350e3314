"""Limits on blocking calls. Each occupies a thread, so no caller may take every slot."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import ExitStack
from queue import SimpleQueue

import grpc
import pytest

from telha_queue import Scope
from telha_queue.errors import TooBusy
from telha_queue.server.access import Permission
from telha_queue.server.wait_limiter import WaitLimiter
from telha_queue.wire import messages
from telha_queue.wire.headers import with_token
from telha_queue.wire.messages import CALLS
from tests.conftest import TIMEOUT_SECS
from tests.server.conftest import ACME, GLOBEX, Serve

pytestmark = pytest.mark.quick


def test_last_slots_reserved_for_other_callers() -> None:
    limiter = WaitLimiter(16)
    with ExitStack() as stack:
        for _ in range(14):
            stack.enter_context(limiter.slot("fleet"))
        with pytest.raises(TooBusy, match="14 of them yours"), limiter.slot("fleet"):
            pass
        stack.enter_context(limiter.slot("acme"))
        stack.enter_context(limiter.slot("globex"))
        with pytest.raises(TooBusy), limiter.slot("initech"):
            pass
    for _ in range(100):  # Released slots are reusable.
        with limiter.slot("initech"):
            pass


def test_one_token_cannot_take_all_slots(serve: Serve, make_token: Callable[..., str]) -> None:
    server = serve(grpc="127.0.0.1:0", http=None, max_connections=8)
    greedy, modest = (
        make_token(name, scope, permissions=[Permission.LEASE]) for name, scope in (("a", ACME), ("g", GLOBEX))
    )
    rejections: SimpleQueue[grpc.Future] = SimpleQueue()
    with grpc.insecure_channel(server.listeners[0].address) as channel:

        def wait_ready(token: str, scope: Scope, wait_secs: float) -> grpc.Future:
            call = CALLS["WaitReady"]
            request = messages.WaitReadyRequest(scope=messages.Scope(key=scope.key), wait_us=int(wait_secs * 1e6))
            stub = channel.unary_unary(call.path, call.encode_request, call.decode_reply)
            return stub.future(request, metadata=[with_token(token)])

        waiting = [wait_ready(greedy, ACME, TIMEOUT_SECS) for _ in range(8)]
        for call in waiting:
            call.add_done_callback(rejections.put)
        assert rejections.get(timeout=TIMEOUT_SECS).code() is grpc.StatusCode.RESOURCE_EXHAUSTED
        wait_ready(modest, GLOBEX, 0.01).result(TIMEOUT_SECS)
        assert [call.done() for call in waiting].count(True) == 1
        for call in waiting:
            call.cancel()
