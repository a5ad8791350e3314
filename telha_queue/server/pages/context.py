"""Input and result types of dashboard views. `site.py` converts them from and to HTTP."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from typing import Any, NamedTuple
from urllib.parse import parse_qsl, urlencode
from uuid import UUID

from telha_queue.config import MAX_INLINE_BYTES
from telha_queue.errors import CorruptRecord, InvalidArgument, JobNotFound, short_repr
from telha_queue.facade.row_text import RowText, row_text
from telha_queue.job import JobRecord
from telha_queue.render import parse, scopes, workflows
from telha_queue.render.describe import PAST_TENSES
from telha_queue.render.internal import without_internal
from telha_queue.scope import Scope
from telha_queue.server.kind_counts import KindCounts
from telha_queue.server.pages.history import Histories
from telha_queue.server.session import Session

ACTOR = "dashboard"
"""Actor recorded for changes made without a token."""
BULK_ACTIONS = ("retry", "cancel", "archive")
"""The bulk actions that the dashboard offers."""
NOTICES = (*(PAST_TENSES[action] for action in BULK_ACTIONS), "refused", "workflows", "erased")
"""Query parameters with which any page reports the result of an action."""
_MAX_ROW_PAYLOAD_BYTES = 256 * 1024
"""A row shows only the size of a larger payload, because a page reads those of all its rows at every update."""
_LOCAL_URL = re.compile(r"/(?![/\\])[^\x00-\x1f\x7f]*")
"""A path on this host. Browsers read a backslash as a slash, and skip tabs and line breaks."""


class Page(NamedTuple):
    """A template and its variables."""

    template: str
    variables: Mapping[str, Any]
    status: int = 200
    ctx: PageContext | None = None
    """Replaces the request's context, if that has a scope that cannot be shown."""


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
        self,
        session: Session,
        params: Mapping[str, str],
        histories: Histories,
        workers: Sequence[str],
        prefix: str,
        submission: UUID,
    ) -> None:
        self.session = without_internal(session)
        self.histories = histories
        self.workers = workers
        """Status addresses of the workers passed to `telha serve --worker`."""
        self.submission = submission
        """Equal for the requests that send one form with the same input. It serves as an idempotency key."""
        self._params = params
        self._prefix = prefix

    def param(self, name: str, default: str = "") -> str:
        """Return a form, query or path parameter unchanged. Outer spaces are significant in stored names."""
        return self._params.get(name, default)

    def typed(self, name: str) -> str:
        """Return a parameter that the user typed, without outer spaces."""
        return self.param(name).strip()

    def integer(self, name: str) -> int | None:
        """Return a parameter as a whole number, or None if it is empty. Raises InvalidArgument."""
        text = self.typed(name)
        if text and not re.fullmatch(r"-?[0-9]{1,18}", text):
            raise InvalidArgument(f"{name} must be a whole number, not {short_repr(text)}")
        return int(text) if text else None

    def with_params(self, **params: str) -> PageContext:
        """Return the same request with some parameters replaced."""
        merged = {**self._params, **params}
        return PageContext(self.session, merged, self.histories, self.workers, self._prefix, self.submission)

    @cached_property
    def scope(self) -> Scope | None:
        """The selected scope, or None for all. A scope-restricted token defaults to its first scope."""
        if selection := self.param("scope"):
            return parse.scope_of(selection)
        allowed = self.session.principal.scopes
        return None if allowed is None else min(allowed, key=lambda scope: scope.key)

    @cached_property
    def counts(self) -> KindCounts:
        """The selected scope's counts. Raises PermissionDenied."""
        return self.session.recent_counts(self.scope)

    @property
    def may_write(self) -> bool:
        """Whether to show controls that modify the queue."""
        return self.session.principal.may("retry")

    def link(self, path: str, /, **params: object) -> str:
        """Build a URL that preserves the selected scope. Pass `scope=None` to select all scopes."""
        scope = params.pop("scope", self.param("scope"))
        if isinstance(scope, Scope):
            scope = scopes.label(scope)
        query = {name: str(value) for name, value in {"scope": scope, **params}.items() if value not in (None, "")}
        return self._prefix + (f"{path}?{urlencode(query)}" if query else path)

    def link_to(self, url: str, /, **params: object) -> str:
        """Like `link`, for a URL that may have a query. `params` override it, and its notices are dropped."""
        path, _, query = url.partition("?")
        return self.link(path, **{name: value for name, value in parse_qsl(query) if name not in NOTICES} | params)

    def job(self) -> JobRecord:
        """Return the job that the URL's path names."""
        return self.session.find(parse.job_id_of(self.param("job_id")))

    def row_text(self, job: JobRecord) -> RowText:
        """Return the text of a job's row. Reads a large payload through another record, so that `job` stays small."""
        if MAX_INLINE_BYTES < job.payload_bytes <= _MAX_ROW_PAYLOAD_BYTES:
            with suppress(JobNotFound, CorruptRecord):
                with_payload = row_text(self.session.get(job.scope, job.job_id), _MAX_ROW_PAYLOAD_BYTES)
                return row_text(job)._replace(arguments=with_payload.arguments, payload_note=with_payload.payload_note)
        return row_text(job)

    def workflow_wait(self, job: JobRecord, now_us: int) -> str:
        """Return what a listed workflow waits for. Empty for any other job."""
        return workflows.listed_wait(self.session, job, now_us)

    def job_link(self, job: JobRecord) -> str:
        """Return the URL of a job's page."""
        return self.link(f"/jobs/{job.job_id}")


def local_url(url: str, default: str) -> str:
    """Return `url` if it is a path on this host, and otherwise `default`. This prevents open redirects."""
    return url if _LOCAL_URL.fullmatch(url) else default
