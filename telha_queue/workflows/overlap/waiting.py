"""The calls and events of one run that wait for their turn."""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Hashable, Iterator
from typing import Any

from telha_queue.workflows.overlap.calls import Branch, Event, Request


class Waiting:
    """The requests and events that have not been delivered. Only the workflow's event loop may use it."""

    def __init__(self) -> None:
        self.requests: dict[Hashable, list[Request]] = {}
        """By `FlowCall.key`."""
        self.events: dict[int, Event] = {}
        self.new: OrderedDict[Request, None] = OrderedDict()
        """The requests whose steps have not begun."""
        self.ready: OrderedDict[Request | Event, None] = OrderedDict()
        """The requests whose functions have returned, and the events that are due, oldest first."""
        self.last_fired = 0
        """The key of the last event that has begun a turn."""
        self.last_starter: Branch | None = None
        """The `Event.starter` of that event."""

    def __bool__(self) -> bool:
        return bool(self.requests or self.events)

    def __iter__(self) -> Iterator[Request]:
        return (each for requests in self.requests.values() for each in requests)

    def __contains__(self, request: Request) -> bool:
        return request in self.requests.get(request.call.key, ())

    def add(self, request: Request) -> None:
        """Add a call that the workflow has just made."""
        self.requests.setdefault(request.call.key, []).append(request)
        self.new[request] = None

    def remove(self, request: Request) -> None:
        """Remove a request, if it is present."""
        self.new.pop(request, None)
        self.ready.pop(request, None)
        if request in (requests := self.requests.get(key := request.call.key, [])):
            requests.remove(request)
            if not requests:
                del self.requests[key]

    def deliver(self, request: Request, value: Any, error: BaseException | None = None) -> None:
        """Begin a turn by ending a call."""
        self.remove(request)
        if not request.outcome.done():
            request.outcome.set_result((value, error))
        request.branch.wake_ups = 0
        request.value = request.call.error = None

    def timers(self) -> list[Event]:
        """Return the timers, except those that had expired on entry."""
        return [each for each in self.events.values() if each.delay > 0]

    @property
    def has_timers(self) -> bool:
        """Whether `timers` would return any."""
        return any(each.delay > 0 for each in self.events.values())

    def thread_of(self, branch_id: int) -> Event | None:
        """Return a thread that a branch has started, and whose end it has not received."""
        threads = (each for each in self.events.values() if not each.is_timer)
        return next((each for each in threads if each.starter is not None and each.starter.id == branch_id), None)

    def has_timeout_around(self, branch: Branch) -> bool:
        """Whether a branch, or one that it descends from, has started a timeout that has not ended."""
        starters = {each.starter for each in self.events.values() if each.is_timeout}
        return not starters.isdisjoint(branch.lineage())

    def expired_around(self, branch: Branch) -> Event | None:
        """Return a timeout of a branch, or of one that it descends from, that has expired on entry and not fired."""
        if not self.ready:
            return None
        return next((each.expired for each in branch.lineage() if each.expired in self.ready), None)

    def forget(self, event: Event) -> None:
        """Remove an event, if it is present."""
        self.events.pop(event.key, None)
        self.ready.pop(event, None)
        if event.handle is not None:
            event.handle.cancel()
            event.handle = None

    def fire(self, event: Event) -> None:
        """Begin a turn with an event."""
        self.forget(event)
        self.last_fired, self.last_starter = event.key, event.starter
        event.fire()
