"""Chooses one idle process for each new job, so that an enqueue does not wake a whole fleet.

PostgreSQL delivers notifications to all listeners in the same order, so each can keep the same stack of idle processes.
A notification may carry these words, in which scopes and kinds are hashed:

- `=scope:kind`: the sender holds no lease and waits for such jobs. An empty scope stands for all.
- `+scope:kind:id` *offers* a new job. The topmost process that waits for it leaves the stack and wakes. If there is
  none, all that could lease the job wake.
- `-scope:kind:id` answers an offer: the chosen process has leased the job, or found it gone. If no answer arrives
  within `ANSWER_SECS`, the others wake after all.

This decides only who wakes. Any process may lease any job.
"""

from __future__ import annotations

import math
import threading
import zlib
from collections.abc import Callable, Collection, Sequence
from functools import lru_cache
from typing import NamedTuple

from telha_queue.engines.interface import Kinds
from telha_queue.job import JobRecord
from telha_queue.scope import SCOPE_BYTES

IDLE, OFFER, ANSWER = MARKS = "=", "+", "-"
ANSWER_SECS = 0.25
MAX_OFFERS = 16
"""More new jobs at once wake all processes."""
_MAX_KINDS = 64
"""Keeps a notification well below PostgreSQL's limit of 8,000 bytes."""
_MAX_IDLE = 1024
"""Processes that were killed sink to the bottom of the stack, and are dropped there."""


class Offer(NamedTuple):
    """The hashes that describe a new job."""

    scope: str
    kind: str
    job_id: str

    @classmethod
    def of(cls, job: JobRecord) -> Offer:
        return cls(_hash(job.key[:SCOPE_BYTES]), _hash(job.kind.encode()), _hash(job.key))

    def word(self, mark: str) -> str:
        return mark + ":".join(self)

    def may_match(self, scope: bytes | None, kinds: Kinds) -> bool:
        """Return whether a lease with this filter might get the job. A hash cannot rule out a prefix."""
        hashes = _exact_hashes(kinds)
        return (scope is None or _hash(scope) == self.scope) and (hashes is None or self.kind in hashes)


class Dispatch:
    """One process's view of the stack. Only the listening thread may call `reset`, `receive` and `expire`."""

    def __init__(self, own_id: str, wake: Callable[[Offer], None]) -> None:
        self.awaited: tuple[bytes | None, Kinds] | None = None
        """The filter of the latest wait, for as long as its caller is expected to wait again."""
        self.holds_leases: Callable[[], bool] = lambda: False
        self.assigned: set[Offer] = set()
        """The offers that this process has yet to answer."""
        self._own_id = own_id
        self._wake = wake
        self._idle: dict[str, set[str]] = {}
        """The IDLE words by sender, with the top of the stack last."""
        self._deadlines: dict[Offer, float] = {}
        self._answers: set[Offer] = set()
        self._known_kinds: dict[str, str] = {}
        """The kinds that this process may name, by hash: those of a short filter, and the latest that it has leased."""
        self._kinds_lock = threading.RLock()  # a signal handler may use the queue

    def reset(self) -> None:
        """Forget the stack, because notifications may have been missed."""
        self._idle.clear()

    def receive(self, sender: str, words: Sequence[str], now: float) -> bool:
        """Apply a notification, which may be this process's own. Returns whether it had offers."""
        self._idle.pop(sender, None)
        if idle_words := {word for word in words if word[0] == IDLE}:
            self._idle[sender] = idle_words
            if len(self._idle) > _MAX_IDLE:
                del self._idle[next(iter(self._idle))]
        for offer in _parse(ANSWER, words):
            self._deadlines.pop(offer, None)
        for offer in (offers := _parse(OFFER, words)):
            if chosen := self._choose(offer):
                self._deadlines[offer] = now + ANSWER_SECS
            if chosen == self._own_id:
                self.assigned.add(offer)
                self._wake(offer)
            elif not chosen and sender != self._own_id:  # the sender has woken its own waiters
                self._wake(offer)
        return bool(offers)

    def expire(self, now: float) -> float:
        """Wake for the offers whose answer is overdue. Returns the seconds until the next one is."""
        for offer, deadline in list(self._deadlines.items()):
            if deadline > now:
                return deadline - now
            del self._deadlines[offer]
            if offer in self.assigned:
                self.assigned.discard(offer)
                self.awaited = None
            self._wake(offer)
        return math.inf

    def note_lease(
        self, offers: Collection[Offer], scope: bytes | None, kinds: Kinds, leased: Sequence[JobRecord], is_full: bool
    ) -> None:
        """Record a lease. `offers` are those that were assigned before it began."""
        for offer in offers:
            if is_full:  # it may have left the offered job behind
                is_settled = any(Offer.of(job) == offer for job in leased)
            else:
                is_settled = offer.may_match(scope, None) and _covers(kinds, self._known_kinds.get(offer.kind, ""))
            if is_settled:
                self.assigned.discard(offer)
                self._answers.add(offer)
        if is_full:
            self.awaited = None
        if leased:
            self._learn(leased[0].kind)
        elif kinds is not None and len(self._known_kinds) < len(kinds) <= _MAX_KINDS:
            for text, _ in kinds:
                self._learn(text)

    def decline(self) -> bool:
        """Answer the assigned offers if no caller waits for them. If this returns True, all processes must be woken."""
        if self.awaited is not None or not (offers := self.assigned.copy()):
            return False
        self.assigned -= offers
        self._answers |= offers
        return True

    def has_news(self) -> bool:
        """Return whether an answer is unsent, or the stack is wrong about this process."""
        return bool(self._answers) or self._idle_words() != self._idle.get(self._own_id, set())

    def take_words(self) -> set[str]:
        """Return the words that this process's next notification must carry."""
        answers = self._answers.copy()
        self._answers -= answers
        return self._idle_words() | {offer.word(ANSWER) for offer in answers}

    def _choose(self, offer: Offer) -> str | None:
        wanted = {f"{IDLE}{scope}:{offer.kind}" for scope in ("", offer.scope)}
        for sender, words in reversed(self._idle.items()):
            if wanted & words:
                del self._idle[sender]
                return sender
        return None

    def _learn(self, kind: str) -> None:
        key = _hash(kind.encode())
        with self._kinds_lock:
            self._known_kinds[key] = self._known_kinds.pop(key, kind)
            if len(self._known_kinds) > _MAX_KINDS:
                del self._known_kinds[next(iter(self._known_kinds))]

    def _idle_words(self) -> set[str]:
        if (awaited := self.awaited) is None or self.assigned or self.holds_leases():
            return set()
        scope, kinds = awaited
        prefix = IDLE if scope is None else IDLE + _hash(scope)
        return {f"{prefix}:{key}" for key, kind in self._known_kinds.copy().items() if _covers(kinds, kind)}


def _hash(value: bytes) -> str:
    return f"{zlib.crc32(value):x}"


def _parse(mark: str, words: Sequence[str]) -> list[Offer]:
    return [Offer(*word[1:].split(":")) for word in words if word[0] == mark and word.count(":") == 2]


@lru_cache(maxsize=1024)
def _covers(kinds: Kinds, kind: str) -> bool:
    return kinds is None or any(kind == text if is_exact else kind.startswith(text) for text, is_exact in kinds)


@lru_cache(maxsize=128)
def _exact_hashes(kinds: Kinds) -> frozenset[str] | None:
    if kinds is None or not all(is_exact for _, is_exact in kinds):
        return None
    return frozenset(_hash(text.encode()) for text, _ in kinds)
