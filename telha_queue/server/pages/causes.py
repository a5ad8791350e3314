"""Why jobs died: dead jobs put together by their errors, whatever varies in them left out."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from telha_queue.job import JobRecord
from telha_queue.render.describe import error_line
from telha_queue.scope import Scope

GAP = "…"
"""Stands for what varies; `error_line` ends with it too, where it cuts."""
MAX_SHOWN = 5
"""Jobs of a cause that are listed."""
_FILES = (
    "pdf|txt|md|csv|tsv|jsonl?|xml|html?|ya?ml|docx?|xlsx?|pptx?|od[pst]|rtf|epub|eml|log|png|jpe?g|gif|tiff?|webp|svg"
    "|heic|mp[34]|wav|flac|mov|avi|mkv|zip|tar|t?gz|bz2|xz|zst|7z|parquet|dat|bin|tmp"
)
"""How names of data end. Modules, hosts and source files have dots too, and tell errors apart."""
_VARIES = re.compile(
    r"""
      (?<!\w)(['"`])(?![1-5][0-9]{2}\b).*?\1(?!\w)               # what is quoted: a key, a path, a host
    | \b[a-z][a-z0-9+.-]*://\S+                                  # an address
    | (?<![\w.])(?:/[\w.~%+-]+){2,}/?                            # a path
    | (?<![\w./~%+-])[\w./~%+-]*\w\.(?:{FILES})\b                # the name of a file
    | \b[0-9a-f]{8}-?(?:[0-9a-f]{4}-?){3}[0-9a-f]{12}\b          # a UUID
    | \b(?=[a-f]*[0-9])[0-9a-f]{8,}\b | \b0x[0-9a-f]+\b          # a hash, an address in memory
    | (?P<same>                                                  # what has a number for a name, and stays:
          \b(?:sha|md|utf|ipv|u?int|float|base|http|errno|error|status|code)-?[0-9]+\b
        | (?-i:(?<![\w.])[a-z]\w*(?:\.\w+)*\.[A-Z]\w*)           # a class in its module
      )
    | \b[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+(?:Z\b|[+-][0-9:]+)?  # a time
    | (?<![\w.'"`]) (?<!errno\ ) (?<!http\ ) (?<!status\ ) (?<!code\ ) [0-9][0-9.,:]*  # a number that tells no status,
      (?=(?:[mnuµ]?s|[kmgt]?i?b)?\b)                             # maybe with its unit
    | (?-i:(?:(?<=[a-z])|(?<=[a-z]_))[0-9][0-9_]*(?![A-Z]))      # one in a word; in capitals it is an error's code
    """.replace("{FILES}", _FILES),
    re.VERBOSE | re.IGNORECASE,
)
_LEASE_ENDED = re.compile(r"lease of .+ expired", re.DOTALL)


class Cause:
    """Dead jobs whose errors say the same."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.jobs = 0
        self.kinds: Counter[str] = Counter()
        self.scopes: Counter[Scope] = Counter()
        self.last_at = 0
        """When the latest of them died, µs."""
        self.first: list[JobRecord] = []

    @property
    def part(self) -> str:
        """The longest text that all their errors have: what a `JobFilter` finds them by."""
        return max((part.strip() for part in self.text.split(GAP)), key=len)

    def add(self, job: JobRecord) -> None:
        """Count a job in."""
        self.jobs += 1
        self.kinds[job.kind] += 1
        self.scopes[job.scope] += 1
        self.last_at = max(self.last_at, job.events[-1].at)
        if len(self.first) < MAX_SHOWN:
            self.first.append(job)


class Causes(NamedTuple):
    """Of the dead jobs that were read."""

    found: list[Cause]
    """The one with most jobs first."""
    jobs: int
    last: JobRecord | None
    """Behind which to go on."""


def causes_of(dead: Iterable[JobRecord]) -> Causes:
    """Put dead jobs together by what their errors say."""
    found: dict[str, Cause] = {}
    jobs, last = 0, None
    for last in dead:
        jobs += 1
        text = gist(last)
        if text not in found:
            found[text] = Cause(text)
        found[text].add(last)
    return Causes(sorted(found.values(), key=lambda cause: (-cause.jobs, cause.text)), jobs, last)


def gist(job: JobRecord) -> str:
    """What its error says without what varies; why it is dead, if there is no error."""
    said = error_line(job)
    if not said:
        return job.dead_reason or "no reason was given"
    if _LEASE_ENDED.fullmatch(said):
        return f"lease of {GAP} expired"
    return _VARIES.sub(lambda found: found["same"] or GAP, said)
