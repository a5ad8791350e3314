"""Who waits for jobs at a server, and who of them goes to look when there may be one.

A fleet has hundreds of idle workers, all of whom want the same. If each of them came for each job, that would cost the
server more than all other work on it. So those who want the same stand in a line: the first watches the queue for all,
and as many go as there are new jobs. If something is still ready a while later, others follow, each time twice as many.
So somebody who is gone, or does not take what is there, keeps nobody else asleep beside it.
"""

from __future__ import annotations

import threading
import time
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from telha_queue import _arguments as check
from telha_queue._waiting import looked_at
from telha_queue.job import KindArgument
from telha_queue.queue import Queue
from telha_queue.scope import Scope

_TAKING_SECS = 0.02
"""So long those who went have to take what is ready, before others follow."""
_GLANCE_SECS = 0.001
_MOST_AT_ONCE = 16
"""Of those who go for new jobs, some of which may be for others."""
_TIME_UNIT_US = 1024
_TIME = (1 << 36) - 1
"""Two years of such units, of which a ticket has the last."""
_HAPPENED_BITS = 16
_HAPPENED = (1 << _HAPPENED_BITS) - 1


def nobody_leaves() -> bool:
    """For those who wait without a connection that could break."""
    return True


def _is_news(ticket: int, seen: int, since_us: int) -> bool:
    """Whether a look under a ticket can have missed what has been ready since then."""
    now = looked_at(seen) // _TIME_UNIT_US
    looked = now - (now - (ticket >> _HAPPENED_BITS) & _TIME)
    return bool((ticket ^ seen) & _HAPPENED) or since_us > looked * _TIME_UNIT_US


class _Waiter:
    """Somebody in a line."""

    def __init__(self, ticket: int, is_there: Callable[[], bool]) -> None:
        self.ticket = ticket
        self.is_there = is_there
        self.called = threading.Event()
        self.is_first = False
        """What it was called for: to watch, or else to go."""


class _Line:
    """Those who wait for jobs of one scope and the same kinds."""

    def __init__(self) -> None:
        self.users = 0
        self.is_watched = False
        self.behind: deque[_Waiter] = deque()
        self.seen = 0
        """The queue's ticket before the latest look at what is ready."""
        self.since_us: int | None = None
        """Since when something was, at that look."""
        self.sent = 0
        """How many went since nothing was."""
        self.taken_at = 0.0
        """By when they will have taken what they went for."""


class Lines:
    """The lines before one queue. Safe to use from many threads.

    Its tickets have 52 bits, so that they fit into a message beside what a client counts: the last bits of the time,
    since when gates may have opened, and of what the queue counts.
    """

    def __init__(self, queue: Queue) -> None:
        self._queue = queue
        self._lock = threading.Lock()
        self._lines: dict[object, _Line] = {}
        self._is_closed = False

    def ticket(self, scope: Scope | None) -> int:
        """A number to take before a look at what is ready."""
        taken = self._queue.ready_ticket(scope)
        looked = looked_at(taken) // _TIME_UNIT_US & _TIME
        return looked << _HAPPENED_BITS | taken & _HAPPENED

    def wait(
        self,
        scope: Scope | None,
        kinds: KindArgument,
        ticket: int,
        wait_secs: float,
        is_there: Callable[[], bool] = nobody_leaves,
    ) -> bool:
        """Sleep until it is this caller's turn to look again, or the time is over; returns whether it is.

        Whoever has looked under a ticket is not sent again for what was ready then; nor is anybody, in place of others,
        who is not there any more. Raises StoreClosed.
        """
        over_at = time.monotonic() + wait_secs
        with self._line(scope, kinds) as line:
            waiter = _Waiter(ticket, is_there)
            if not self._is_first(line, waiter):
                if not waiter.called.wait(wait_secs) and self._leave(line, waiter):
                    return False
                if not waiter.is_first:
                    return is_there() and not self._is_closed
                waiter.called.clear()
            try:
                return self._watch(line, waiter, scope, kinds, over_at) and is_there()
            finally:
                self._hand_over(line)

    def close(self) -> None:
        """Send everybody away, and whoever comes."""
        with self._lock:
            self._is_closed = True
            for line in self._lines.values():
                while line.behind:
                    line.behind.popleft().called.set()
        self._queue.wake()

    @contextmanager
    def _line(self, scope: Scope | None, kinds: KindArgument) -> Iterator[_Line]:
        """The line for that. It is there as long as somebody is in it."""
        wanted = scope and scope.key, check.kind_filter(kinds)  # which tells a whole kind from a prefix
        with self._lock:
            line = self._lines.setdefault(wanted, _Line())
            line.users += 1
        try:
            yield line
        finally:
            with self._lock:
                line.users -= 1
                if not line.users:
                    del self._lines[wanted]

    def _is_first(self, line: _Line, waiter: _Waiter) -> bool:
        """Whether there is nobody to stand behind."""
        with self._lock:
            if line.is_watched and not self._is_closed:
                line.behind.append(waiter)
                return False
            line.is_watched = True
            return True

    def _leave(self, line: _Line, waiter: _Waiter) -> bool:
        """False for somebody who was called just now."""
        with self._lock:
            if waiter.called.is_set():
                return False
            line.behind.remove(waiter)
            return True

    def _watch(self, line: _Line, first: _Waiter, scope: Scope | None, kinds: KindArgument, over_at: float) -> bool:
        """Send others when something is ready, until it is the turn of the first, or their time is over."""
        glance_secs = _GLANCE_SECS
        while not self._is_closed and (left_secs := over_at - time.monotonic()) > 0:
            if line.since_us is None:
                self._queue.wait_ready(scope, kinds, line.seen, left_secs)
            else:  # it is being taken; the queue would not let anybody sleep beside it
                time.sleep(min(glance_secs, left_secs))
                glance_secs = min(2 * glance_secs, _TAKING_SECS)
            seen = self._queue.ready_ticket(scope)
            new, line.seen = (seen - line.seen) & _HAPPENED, seen
            since_us = self._queue.oldest_ready(scope, kinds)
            is_taken, line.since_us = since_us != line.since_us, since_us
            if since_us is None:
                line.sent = 0
            elif not line.sent:
                self._send(line, first, min(max(new, 1), _MOST_AT_ONCE))
            elif is_taken or time.monotonic() >= line.taken_at:
                self._send(line, first, line.sent)
            if first.called.is_set():
                return True
        return False

    def _send(self, line: _Line, first: _Waiter, count: int) -> None:
        """Let so many go of those who do not know yet of what is ready, in their order."""
        line.taken_at = time.monotonic() + _TAKING_SECS
        with self._lock:
            knowing: list[_Waiter] = []
            line.behind.appendleft(first)
            while count and line.behind:
                waiter = line.behind.popleft()
                if not waiter.is_there():
                    waiter.called.set()
                elif _is_news(waiter.ticket, line.seen, line.since_us or 0):
                    waiter.called.set()
                    line.sent += 1
                    count -= 1
                elif waiter is not first:
                    knowing.append(waiter)
            line.behind.extendleft(reversed(knowing))

    def _hand_over(self, line: _Line) -> None:
        with self._lock:
            if line.behind:
                following = line.behind.popleft()
                following.is_first = True
                following.called.set()
            else:
                line.is_watched = False
