"""Failure causes: error messages without their variable parts, such as ids and numbers."""

from __future__ import annotations

import re

from telha_queue.job import JobRecord, shown_error

__all__ = ["cause_of"]

PLACEHOLDER = "…"
"""Replaces a variable part, and ends a truncated cause."""
MAX_CAUSE_CHARS = 200
_EXTENSIONS = (
    "pdf|txt|md|csv|tsv|jsonl?|xml|html?|ya?ml|docx?|xlsx?|pptx?|od[pst]|rtf|epub|eml|log|png|jpe?g|gif|tiff?|webp|svg"
    "|heic|mp[34]|wav|flac|mov|avi|mkv|zip|tar|t?gz|bz2|xz|zst|7z|parquet|dat|bin|tmp"
)
"""Data file extensions. Other dotted names (modules, hosts, source files) distinguish errors and are preserved."""
# The patterns are compiled on first use, to keep the import fast.
_VARIABLE_PART = r"""(?xi)
      (?<!\w)(['"`])(?![1-5][0-9]{2}\b).*?\1(?!\w)               # quoted string, unless it starts with an HTTP status
    | \b[a-z][a-z0-9+.-]{0,30}://\S+                             # URL
    | (?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+                   # email address
    | (?<![\w.])(?:/[\w.~%+-]+){2,}/?                            # absolute path
    | (?<![\w./~%+-])[\w./~%+-]*\w\.(?:{FILES})\b                # data file name
    | \b[0-9a-f]{8}-?(?:[0-9a-f]{4}-?){3}[0-9a-f]{12}\b          # UUID
    | \b(?=[a-f]*[0-9])[0-9a-f]{8,}\b | \b0x[0-9a-f]+\b          # hash or memory address
    | (?P<keep>                                                  # preserved: names that contain digits
          \b(?:sha|md|utf|ipv|u?int|float|base|http|errno|error|status|code)-?[0-9]+\b
        | \b(?:errno|http\ error|http(?:/[0-9.]+)?|status|(?:status_|error_)?code)(?:\ |:\ ?|=)[0-9]{1,5}\b  # codes,
        | \b[45][0-9]{2}\ (?:client|server)\ error\b | (?-i:\b[A-Z]{2,5}-[0-9]{3,5}(?=:))
        | (?-i:(?<![\w.])[a-z]\w*(?:\.\w+)*\.[A-Z]\w*)           # and qualified class names
      )
    | (?-i:\b(?=[^\W0-9]*[0-9])(?:[a-z]+_(?=[a-z0-9]*[A-Z]))?[^\W_]{10,}\b(?<!Error)(?<!Exception))  # random id
    | (?-i:\b[A-Z]{1,3}-?[0-9]{5,}\b(?!:))                       # reference number, unlike the error code in "E10420:"
    | \b[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+(?:Z\b|[+-][0-9:]+)?  # timestamp
    | (?<![\w.'"`])[0-9][0-9.,:]*(?=(?:[mnuµ]?s|[kmgt]?i?b)?\b)  # number, optionally followed by a unit
    | (?-i:(?:(?<=[a-z])|(?<=[a-z]_))[0-9][0-9_]*(?![A-Z]))      # digits in a word, except uppercase error codes
    | (?P<separator>\W)                                          # preserved; lets the caller stop after any word
    """.replace("{FILES}", _EXTENSIONS)
_LEASE_EXPIRED = r"(?s)lease of .+ expired"


def cause_of(job: JobRecord) -> str:
    """Return the text by which failed jobs are grouped, and which `JobFilter.cause` matches.

    It is the summary line of the last error with variable parts masked, cut to 200 characters afterwards. Without an
    error it is the `dead_reason`, or "" for a job that is not dead.
    """
    message = headline(shown_error(job) or "")
    if not message:
        return job.dead_reason or ""
    if re.fullmatch(_LEASE_EXPIRED, message):
        return f"lease of {PLACEHOLDER} expired"
    return _masked(message)


def _masked(message: str) -> str:
    """Read only as much as the result needs. Some patterns look far ahead, so a whole long error would be slow."""
    cause, end = "", 0
    for match in re.finditer(_VARIABLE_PART, message):
        cause += message[end : match.start()] + (match["keep"] or match["separator"] or PLACEHOLDER)
        end = match.end()
        if len(cause) > MAX_CAUSE_CHARS:
            break
    cause += message[end:]
    return cause if len(cause) <= MAX_CAUSE_CHARS else cause[: MAX_CAUSE_CHARS - 1] + PLACEHOLDER


def headline(text: str) -> str:
    """Return the first line of `text` or, if it is a Python traceback, the first line of its last exception."""
    first, *more = text.strip().splitlines() or [""]
    if not more or not first.startswith("Traceback "):
        return first
    last_frame = max((index for index, line in enumerate(more) if line.startswith("  File ")), default=None)
    after_frames = () if last_frame is None else more[last_frame:]
    return next((line for line in after_frames if line[:1].strip()), more[-1]).strip()
