"""One request as a page sees it, and what a page answers. Knows no HTTP: `site.py` turns both into it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any, NamedTuple
from urllib.parse import urlencode

from telha_queue.render import parse, scopes
from telha_queue.scope import Scope
from telha_queue.server.access import Permission
from telha_queue.server.pages.history import Histories
from telha_queue.server.session import Session

ACTOR = "dashboard"
"""Who did it, where the desk knows no name."""


class Page(NamedTuple):
    """A template with what it is about."""

    template: str
    facts: Mapping[str, Any]
    status: int = 200


class Redirect(NamedTuple):
    """Where to go on: what a form that has changed something answers, so that a reload does not repeat it."""

    link: str


class Download(NamedTuple):
    """Bytes to be saved, never to be shown by the browser."""

    name: str
    data: bytes


class PageContext:
    """Who came, which scope they look at, and what they typed."""

    def __init__(
        self, session: Session, words: Mapping[str, str], histories: Histories, workers: Sequence[str]
    ) -> None:
        self.session = session
        self.histories = histories
        self.workers = workers
        """Where those answer whom the server was told of."""
        self._words = words

    def word(self, name: str) -> str:
        """What was typed into a field or stands in the address; empty if nothing."""
        return self._words.get(name, "").strip()

    @cached_property
    def scope(self) -> Scope | None:
        """The scope they look at: the one they chose, or all. Who reaches only some looks at one at a time."""
        if chosen := self.word("scope"):
            return parse.scope_of(chosen)
        reached = self.session.principal.scopes
        return None if reached is None else min(reached, key=lambda scope: scope.key)

    @property
    def may_write(self) -> bool:
        """Whether buttons that change something make sense."""
        return self.session.principal.has_permission(Permission.WRITE)

    def link(self, path: str, **words: object) -> str:
        """The address of another page that looks at the same scope; `scope=None` looks at all."""
        scope = words.pop("scope", self.word("scope"))
        if isinstance(scope, Scope):
            scope = scopes.label(scope)
        told = {name: str(word) for name, word in {"scope": scope, **words}.items() if word not in (None, "")}
        return f"{path}?{urlencode(told)}" if told else path
