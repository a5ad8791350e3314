"""Input and result types of dashboard views. `site.py` converts them from and to HTTP."""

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
"""Actor recorded for changes made without a token."""


class Page(NamedTuple):
    """A template and its variables."""

    template: str
    variables: Mapping[str, Any]
    status: int = 200


class Redirect(NamedTuple):
    """A redirect. Forms respond with one so that a reload does not resubmit them."""

    link: str


class Download(NamedTuple):
    """An attachment, which the browser must save and never render."""

    name: str
    data: bytes


class PageContext:
    """The session, selected scope and parameters of one request."""

    def __init__(
        self, session: Session, params: Mapping[str, str], histories: Histories, workers: Sequence[str], prefix: str
    ) -> None:
        self.session = session
        self.histories = histories
        self.workers = workers
        """Status addresses of the workers passed to `telha serve --worker`."""
        self._params = params
        self._prefix = prefix

    def param(self, name: str, *, strip: bool = True) -> str:
        """Return a form, query or path parameter; empty if absent."""
        value = self._params.get(name, "")
        return value.strip() if strip else value

    @cached_property
    def scope(self) -> Scope | None:
        """The selected scope, or None for all. A scope-restricted token defaults to its first scope."""
        if selection := self.param("scope"):
            return parse.scope_of(selection)
        allowed = self.session.principal.scopes
        return None if allowed is None else min(allowed, key=lambda scope: scope.key)

    @property
    def may_write(self) -> bool:
        """Whether to show controls that modify the queue."""
        return self.session.principal.has_permission(Permission.WRITE)

    def link(self, path: str, **params: object) -> str:
        """Build a URL that preserves the selected scope. Pass `scope=None` to select all scopes."""
        scope = params.pop("scope", self.param("scope"))
        if isinstance(scope, Scope):
            scope = scopes.label(scope)
        query = {name: str(value) for name, value in {"scope": scope, **params}.items() if value not in (None, "")}
        return self._prefix + (f"{path}?{urlencode(query)}" if query else path)
