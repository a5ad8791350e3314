"""The hints and requests in one process's memory."""

import asyncio
from itertools import count
from uuid import uuid4

import pytest

from telha_queue.facade import hint_board
from telha_queue.facade.hint_board import MAX_HINTS, HintBoard
from telha_queue.facade.hints import HintedPauses, hints_of
from telha_queue.testing import memory_queue
from tests.hints import NEVER_SECS
from tests.polling import wait_until

pytestmark = pytest.mark.quick


def test_wait_returns_the_hints_since_its_ticket():
    board = HintBoard()
    board.send(b"a")
    ticket, keys = board.wait(0, 0)
    assert (keys, board.wait(ticket, 0)) == ([b"a"], (ticket, []))
    board.send(b"b")
    assert board.wait(ticket, 0)[1] == [b"b"]
    assert board.wait(2**63 - 1, 0)[1] == [b"b", b"a"]  # another owner's ticket
    for _ in range(MAX_HINTS):
        board.send(b"c")
    assert board.wait(ticket, 0)[1] == [b"c"] * MAX_HINTS


def test_requests_are_bounded_and_expire(monkeypatch):
    monkeypatch.setattr(hint_board, "MAX_REQUESTS", 2)
    board = HintBoard()
    board.request([b"a", b"b", b"a", b"c"])
    assert [*map(board.is_requested, (b"a", b"b", b"c"))] == [True, False, True]
    monkeypatch.setattr(hint_board, "REQUEST_SECS", 0)
    board.request([b"a"])
    assert not board.is_requested(b"a")


def test_copy_gets_the_requests_since_the_previous_one(monkeypatch):
    monkeypatch.setattr(hint_board, "_monotonic_us", count(1).__next__)
    board = HintBoard()
    board.request([b"a", b"b"])
    copied_us, keys = board.requests_since(0)
    assert (keys, board.requests_since(copied_us)[1]) == ([b"b", b"a"], [])
    board.request([b"a", b"c"])
    assert board.requests_since(copied_us)[1] == [b"c", b"a"]
    assert board.requests_since(2**62)[1] == [b"c", b"a", b"b"]  # another owner's time
    monkeypatch.setattr(hint_board, "REQUEST_SECS", 0)
    assert board.requests_since(0)[1] == []


def test_hint_during_a_read_ends_the_next_pause_only():
    with memory_queue() as queue, HintedPauses(queue) as pauses:
        pauses.watch(job_id := uuid4())
        hints_of(queue).send(job_id)
        wait_until(lambda: not pauses._hinted.locked())
        assert [asyncio.run(pauses.sleep_async(secs)) for secs in (NEVER_SECS, 0.001)] == [True, False]
