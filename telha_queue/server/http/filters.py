"""The job filters that HTTP lists, bulk actions and MCP tools have in common."""

from __future__ import annotations

import base64
import re
from contextlib import suppress
from typing import Annotated

from pydantic import BaseModel, Field

from telha_queue.config import MAX_KIND_BYTES
from telha_queue.errors import InvalidArgument
from telha_queue.job import KEY_BYTES, JobRecords, KindArgument
from telha_queue.render import parse
from telha_queue.render.internal import without_internal
from telha_queue.render.paging import JobPage
from telha_queue.scope import Scope
from telha_queue.search import SEARCH_FIELDS, JobFilter
from telha_queue.server.http.models import AnyStatus
from telha_queue.server.session import Session

Kind = Annotated[str, Field(min_length=1, max_length=MAX_KIND_BYTES)]
KIND_RULE = "A kind, or a prefix that ends in `:` or `.`."
Text = Annotated[str, Field(min_length=1)]
_TIME = "A duration before now (`5m`, `1h`, `7d`), ISO 8601, or microseconds since the Unix epoch."


class Filter(BaseModel):
    """The fields of a `JobFilter` as a request spells them. Subclasses add `kind`, whose type differs."""

    status: AnyStatus | None = Field(None, description="failed, runnable, running or done, or a job state.")
    state: AnyStatus | None = Field(None, description="Alias of `status`; pass only one.")
    scope: str | None = Field(
        None, description="`system`, a tenant UUID, `tenant/space` or a name. Defaults to all accessible."
    )
    group: str | None = Field(None, description="The group that the jobs were enqueued with.")
    archived: bool = Field(False, description="Only archived jobs.")
    since: int | str | None = Field(None, description=f"Ended, or if unfinished enqueued, at or after this. {_TIME}")
    until: int | str | None = Field(None, description=f"Ended, or if unfinished enqueued, before this. {_TIME}")
    id_prefix: str | None = Field(None, description="At least the first 8 digits of the id. Covers archived jobs.")
    text: Text | None = Field(
        None, description="A substring, in any case, of the arguments, kind, id, scope, group, worker or error line."
    )
    error: Text | None = Field(None, description="A case-sensitive substring of the last error or the dead reason.")
    cause: Text | None = Field(None, description="The whole `cause` of a listed job, to find others that failed alike.")
    worker: Text | None = Field(None, description="A substring of the id of a worker that has leased the job.")
    header: Text | None = Field(None, description="`NAME`, or `NAME=VALUE` to require exactly this value.")
    idempotency_key: Text | None = Field(
        None, description="The last job enqueued with this key in each scope. Covers archived jobs."
    )
    parent: Text | None = Field(None, description="The id of a workflow, for its children by step and position.")
    step: Text | None = Field(None, description="With `parent`, the number or name of a gather.")
    retrying: bool = Field(False, description="Only pending and leased jobs whose last attempt has failed.")
    signal: Text | None = Field(None, description="Only workflows that wait for a signal with exactly this name.")

    def job_filter(self, session: Session, kinds: KindArgument, now_us: int) -> JobFilter:
        """Resolve the default scope and relative times. Raises InvalidArgument."""
        scope = scope_of(session, self.scope)
        if self.status is not None and self.state is not None:
            raise InvalidArgument("specify status or state, not both")
        fields = {name: getattr(self, name) for name in ("group", "archived", "retrying", *SEARCH_FIELDS)}
        for name in ("since", "until"):
            if isinstance(fields[name], str) and re.fullmatch(r"[0-9]{1,19}", fields[name].strip()):
                fields[name] = int(fields[name].strip())  # int() strips fewer characters
        return parse.job_filter(now_us, self.status or self.state, scope=scope, kinds=kinds, **fields)


class Listing(Filter):
    """A filter with an order and a position."""

    ready: bool = Field(False, description="Only jobs that could be leased now; `runnable` also includes blocked ones.")
    newest: bool = Field(
        False,
        description=f"Latest first, by end time or else enqueue time. Implied by {', '.join(SEARCH_FIELDS)}, retrying.",
    )
    after: str | None = Field(None, description="The `next` cursor of the previous page, with the same filters.")

    def page(self, session: Session, kinds: KindArgument, limit: int) -> JobPage:
        """Search if `newest` or a field that only a search evaluates is set. Otherwise list in key order."""
        which = self.job_filter(session, kinds, session.now_us())
        session = without_internal(session)
        searched = [name for name in SEARCH_FIELDS if getattr(self, name) is not None]
        searched += ["retrying"] if self.retrying else []
        if self.newest or searched:
            if self.ready:
                raise InvalidArgument(f"ready cannot be combined with {' or '.join(searched) or 'newest'}")
            return JobPage(*session.search(which, limit=limit, after=self.after))
        jobs = session.list(
            which.scope,
            state=which.state,
            kinds=kinds,
            limit=limit,
            after=key_of(self.after),
            archived=self.archived,
            group=self.group,
            ready=self.ready,
        )
        return keyed_page(jobs, limit)


def scope_of(session: Session, text: str | None) -> Scope | None:
    """Parse a request's scope, or use the caller's default. None means all scopes."""
    return session.principal.scope_or_default(None if text is None else parse.scope_of(text))


def selected_scopes(session: Session, scope: Scope | None) -> list[Scope]:
    """Return `scope` if it has jobs, or for None every accessible scope that has jobs and is not internal."""
    return without_internal(session).scopes() if scope is None else [each for each in session.scopes() if each == scope]


def keyed_page(jobs: JobRecords, limit: int) -> JobPage:
    """Return a page whose cursor is the key of its last job."""
    return JobPage(jobs, base64.urlsafe_b64encode(jobs[-1].key).decode() if len(jobs) == limit else None)


def key_of(cursor: str | None) -> bytes | None:
    """Decode the cursor of a `keyed_page`. Raises InvalidArgument."""
    if cursor is None:
        return None
    with suppress(ValueError):
        key = base64.b64decode(cursor.encode(), altchars=b"-_", validate=True)
        if len(key) == KEY_BYTES:
            return key
    raise InvalidArgument("'after' is not a valid cursor; pass the 'next' value of the previous page")
