"""The rule for all forms: a form names what it acts on, is refused if that has changed, and acts only once.

A page puts a *version* of the form's target into the form, and `Submissions.submit` compares it with the present one.
Each rendering of a page has its own form token, so two requests with the same bytes are one *submission* sent twice.
The second gets the result of the first. Results are kept in memory only. At another server, or after a restart, a
repeat still does no harm: either the first has changed the version, or the action uses `submission` as a key.
"""

from __future__ import annotations

import hashlib
import re
import threading
from collections import OrderedDict
from collections.abc import Callable, Sequence
from typing import NamedTuple
from uuid import UUID

from telha_queue.errors import InvalidArgument, JobError
from telha_queue.server.pages.context import Page, PageContext, Redirect

MAX_REMEMBERED = 1000
_FIELD_LABELS = {
    "duration_secs": "the duration",
    "every_secs": "the interval",
    "max_attempts": "the attempt limit",
    "cost_rate": "the cost budget",
    "skips_overlap": "skipping a tick",
}
_API_NAME = re.compile(rf"(?<![\w'\"])(?:{'|'.join(_FIELD_LABELS)})\b")


class Outdated(JobError):
    """What a form acts on has changed since its page was shown."""


class Unconfirmed(InvalidArgument):
    """The input is valid but probably a mistake. Submitting the form with `confirmation` accepts it."""

    def __init__(self, doubts: Sequence[str]) -> None:
        super().__init__(" ".join(doubts))
        self.confirmation = version_of(doubts)


class Target(NamedTuple):
    """What a form acts on."""

    noun: str
    """Such as "the job"."""
    read_version: Callable[[PageContext], str]


class Form(NamedTuple):
    """A form's handler, the operation that the user must be permitted, and its target unless it only adds something."""

    handler: Callable[[PageContext], Page | Redirect]
    operation: str
    target: Target | None = None


def version_of(*parts: object) -> str:
    """Return a digest of plain values, which every process computes alike."""
    return hashlib.sha256(ascii(parts).encode()).hexdigest()[:32]


def submission_of(url: str, body: bytes) -> UUID:
    """Return the id of a submission."""
    return UUID(version_of(url, hashlib.sha256(body).digest()))


def require_version(ctx: PageContext, target: Target, version: str) -> None:
    """Raise Outdated unless the form was shown for this version. A handler that relies on its own read repeats this."""
    if version != ctx.param("version"):
        raise Outdated(f"Nothing was done, because {target.noun} has changed since the form was shown.")


def require_confirmed(ctx: PageContext, doubts: Sequence[str]) -> None:
    """Raise Unconfirmed if there are doubts about the input, unless the user has confirmed exactly these."""
    if doubts and ctx.param("confirmed") != (error := Unconfirmed(doubts)).confirmation:
        raise error


def form_error(error: JobError | None) -> dict[str, str]:
    """Return the variables that show an error in a form. They name a field by its label, not by its name in the API."""
    return {
        "error": _API_NAME.sub(lambda name: _FIELD_LABELS[name[0]], str(error or "")),
        "confirmation": error.confirmation if isinstance(error, Unconfirmed) else "",
    }


class _Submission:
    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.result: Redirect | None = None


class Submissions:
    """The recent submissions to one server. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._recent: OrderedDict[UUID, _Submission] = OrderedDict()

    def submit(self, form: Form, ctx: PageContext) -> Page | Redirect:
        """Run a form's handler, or return the result of the same submission, after waiting for it. Raises Outdated."""
        ctx.session.principal.require_operation(form.operation)
        with self._lock:
            submission = self._recent.setdefault(ctx.submission, _Submission())
            if len(self._recent) > MAX_REMEMBERED:
                self._recent.popitem(last=False)
        with submission.lock:
            if submission.result is not None:
                return submission.result
            if form.target is not None:
                require_version(ctx, form.target, form.target.read_version(ctx))
            result = form.handler(ctx)
            if isinstance(result, Redirect):  # a rejected form has changed nothing, and may succeed the next time
                submission.result = result
            return result
