"""Failure causes: groups dead jobs by error message, ignoring variable parts such as ids and numbers."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from telha_queue.job import JobRecord
from telha_queue.render.describe import error_line
from telha_queue.scope import Scope

PLACEHOLDER = "…"
"""Replaces a variable part. `error_line` marks truncation with the same character."""
MAX_EXAMPLES = 5
"""Example jobs listed per cause."""
_EXTENSIONS = (
    "pdf|txt|md|csv|tsv|jsonl?|xml|html?|ya?ml|docx?|xlsx?|pptx?|od[pst]|rtf|epub|eml|log|png|jpe?g|gif|tiff?|webp|svg"
    "|heic|mp[34]|wav|flac|mov|avi|mkv|zip|tar|t?gz|bz2|xz|zst|7z|parquet|dat|bin|tmp"
)
"""Data file extensions. Other dotted names (modules, hosts, source files) distinguish errors and are preserved."""
_VARIABLE_PART = re.compile(
    r"""
      (?<!\w)(['"`])(?![1-5][0-9]{2}\b).*?\1(?!\w)               # quoted string, unless it starts with an HTTP status
    | \b[a-z][a-z0-9+.-]*://\S+                                  # URL
    | (?<![\w.])(?:/[\w.~%+-]+){2,}/?                            # absolute path
    | (?<![\w./~%+-])[\w./~%+-]*\w\.(?:{FILES})\b                # data file name
    | \b[0-9a-f]{8}-?(?:[0-9a-f]{4}-?){3}[0-9a-f]{12}\b          # UUID
    | \b(?=[a-f]*[0-9])[0-9a-f]{8,}\b | \b0x[0-9a-f]+\b          # hash or memory address
    | (?P<keep>                                                  # preserved: names that contain digits
          \b(?:sha|md|utf|ipv|u?int|float|base|http|errno|error|status|code)-?[0-9]+\b
        | (?-i:(?<![\w.])[a-z]\w*(?:\.\w+)*\.[A-Z]\w*)           # and qualified class names
      )
    | \b[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+(?:Z\b|[+-][0-9:]+)?  # timestamp
    | (?<![\w.'"`]) (?<!errno\ ) (?<!http\ ) (?<!status\ ) (?<!code\ ) [0-9][0-9.,:]*  # number, except a status code,
      (?=(?:[mnuµ]?s|[kmgt]?i?b)?\b)                             # optionally followed by a unit
    | (?-i:(?:(?<=[a-z])|(?<=[a-z]_))[0-9][0-9_]*(?![A-Z]))      # digits in a word, except uppercase error codes
    """.replace("{FILES}", _EXTENSIONS),
    re.VERBOSE | re.IGNORECASE,
)
_NO_REASON = "no reason was given"
_LEASE_EXPIRED = re.compile(r"lease of .+ expired", re.DOTALL)


class Cause:
    """A group of dead jobs with the same normalized error."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.jobs = 0
        self.kinds: Counter[str] = Counter()
        self.scopes: Counter[Scope] = Counter()
        self.last_at = 0
        """Time of the most recent failure, in microseconds since the epoch."""
        self.examples: list[JobRecord] = []

    @property
    def search_text(self) -> str:
        """The longest constant part of the error, for matching these jobs with a `JobFilter`. Empty if none."""
        if self.text == _NO_REASON:  # not stored in the jobs, so no filter would find it
            return ""
        return max((piece.strip() for piece in self.text.split(PLACEHOLDER)), key=len)

    def add(self, job: JobRecord) -> None:
        """Add a job to the group."""
        self.jobs += 1
        self.kinds[job.kind] += 1
        self.scopes[job.scope] += 1
        self.last_at = max(self.last_at, job.events[-1].at)
        if len(self.examples) < MAX_EXAMPLES:
            self.examples.append(job)


class Causes(NamedTuple):
    """The causes found in one page of dead jobs."""

    groups: list[Cause]
    """Largest group first."""
    jobs: int
    last: JobRecord | None
    """Cursor for the next page."""


def causes_of(dead: Iterable[JobRecord]) -> Causes:
    """Group dead jobs by normalized error."""
    groups: dict[str, Cause] = {}
    jobs, last = 0, None
    for last in dead:
        jobs += 1
        text = normalize_error(last)
        if text not in groups:
            groups[text] = Cause(text)
        groups[text].add(last)
    return Causes(sorted(groups.values(), key=lambda cause: (-cause.jobs, cause.text)), jobs, last)


def normalize_error(job: JobRecord) -> str:
    """Return a job's error line with variable parts masked, or its dead reason if it has no error."""
    message = error_line(job)
    if not message:
        return job.dead_reason or _NO_REASON
    if _LEASE_EXPIRED.fullmatch(message):
        return f"lease of {PLACEHOLDER} expired"
    return _VARIABLE_PART.sub(lambda match: match["keep"] or PLACEHOLDER, message)
