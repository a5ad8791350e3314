"""Failure causes: error messages without their variable parts, such as ids and numbers."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import cache

from telha_queue.job import JobRecord, has_recovered, shown_error

__all__ = ["cause_of", "message_of"]

PLACEHOLDER = "…"
"""Replaces a variable part, and ends a truncated cause."""
MAX_CAUSE_CHARS = 200
_EXTENSIONS = (
    "pdf|txt|md|csv|tsv|jsonl?|xml|html?|ya?ml|docx?|xlsx?|pptx?|od[pst]|rtf|epub|eml|log|png|jpe?g|gif|tiff?|webp|svg"
    "|heic|mp[34]|wav|flac|mov|avi|mkv|zip|tar|t?gz|bz2|xz|zst|7z|parquet|dat|bin|tmp"
)
"""Data file extensions. Other dotted names (modules, hosts, source files) distinguish errors and are preserved."""
# The patterns are compiled on first use, to keep the import fast.
_VARIABLE_PART = r"""(?xi:
      (?<!\w)(?P<q>['"`])(?![1-5][0-9]{2}\b).*?(?P=q)(?!\w)      # quoted string, unless it starts with an HTTP status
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
    )""".replace("{FILES}", _EXTENSIONS)
_STATUS_ERRORS = (
    "ClientResponse|ContentType|WSServerHandshake|ClientHttpProxy"  # aiohttp
    "|APIStatus|BadRequest|Authentication|PaymentRequired|PermissionDenied|NotFound|RequestTimeout"  # anthropic
    "|PreconditionFailed|ContentTooLarge|UnprocessableEntity|RateLimit|RequestHeaderFieldsTooLarge|ClientClosedRequest"
    "|Conflict|InternalServer|HTTPNotImplemented|ServiceUnavailable|GatewayTimeout|Overloaded"
)
"""The exceptions whose message starts with a bare HTTP status."""
_DETAIL = r"""(?x:
      (?P<code>
          \b(?:[a-z][\w.]{0,60}\.)?(?:{STATUS_ERRORS})Error:\ [1-5][0-9]{2}(?=,?\ |$)
        | \bAn\ error\ occurred\ \([1-5][0-9]{2}\)                                   # botocore
        | \bResponseError\('too\ many\ [1-5][0-9]{2}\ error\ responses'\)            # urllib3 and requests
        | '(?:type|code)':\ '[a-z_]{1,40}'                                           # a body from openai or anthropic
        | \[(?:Errno\ -|WinError\ )[0-9]{1,5}\] | \b[A-Z]\w{0,40}Error\(-?[0-9]{1,3}(?=,\ ')
      )
    | (?<=Error\()(?P<e>['"])[^\[]{0,400}(?P<errno>\[Errno\ -?[0-9]{1,5}\])[^\[]{0,200}?(?P=e)(?=\))   # a nested error
    | (?P<key_error>\bKeyError(?::\ |\())(?:(?P<k>['"])(?P<key>.*?)(?P=k)(?!\w)|-?[0-9][0-9.]*(?![\w-]))
    | (?<=with\ url:\ )/\S* | '[0-9]{1,3}(?:\.[0-9]{1,3}){3}'                        # masked: a URL's path, an address
    )""".replace("{STATUS_ERRORS}", _STATUS_ERRORS)
"""Overrides `_VARIABLE_PART`: keeps distinguishing details, and masks URL paths and addresses that it keeps."""
_NAMING_ERROR = r"""(?x)\b(?:Attribute|Name|UnboundLocal|Import|ModuleNotFound|Type)Error(?::\ |\(").{0,200}?(?:
      has\ no\ (?:attribute|setter|len) | is\ not\ defined | (?:local|free)\ variable | cannot\ import\ name
    | No\ module\ named | (?:positional|keyword|keyword-only|for|required)\ argument | operand\ type | '\ object\b
    | not\ supported\ between | unhashable\ type | can\ only\ concatenate | (?:,\ not|of\ type)\ '
)"""
"""The interpreter's messages that quote names from the code. Other messages of these exceptions may quote data."""
_QUOTED_NAME = r"""(?<!\w)(?P<n>['"])(?P<name>[^\W\d][\w.]{0,99}|[<>]=?)(?P=n)(?!\w)"""
_PARTS = f"{_DETAIL}|{_VARIABLE_PART}"
_PARTS_AND_NAMES = f"{_DETAIL}|{_QUOTED_NAME}|{_VARIABLE_PART}"
_NUMBERED_NAME = r"_[0-9]|[0-9]{4}"
_KEY_WORD = (
    r"(?:[^\W\d_A-Z]++|[A-Z][^\W\d_A-Z]++)(?:[A-Z][a-z]{2,}+|Id|At|By|In|Is|Of|On|To)*+(?:ID|URL|URI)?|[A-Z]++"
    r"|(?i:s3|ec2|md5|sha(?:1|256|512)|utf8|ipv[46]|oauth2|base64|i18n|k8s)"
)
"""A word of a field's name. Random letters rarely alternate in case as camelCase does."""
_DATA_KEY = rf"(?i)[a-f]{{6,}}|.*\.(?:com|net|org|edu|gov|dev|local|internal|example|[a-z][a-z](?<!id)|{_EXTENSIONS})"
"""Hashes, hosts and files that consist of such words."""
_MAX_KEY_CHARS = 64
_PYDANTIC_SUMMARY = r"[0-9]+ validation errors? for \S+$"
_PYDANTIC_FIELD = r"\n(?:(?P<path>\S.*)\n)?  .*?\[type=(?P<type>[\w.]+)"
_MAX_CONTEXT_CHARS = 1000
"""How far into a message its form is recognized."""
_LEASE_EXPIRED = r"(?s)lease of .+ expired"


def cause_of(job: JobRecord) -> str:
    """Return the text by which failed jobs are grouped, and which `JobFilter.cause` matches.

    It is the summary line of the last error with variable parts masked, cut to 200 characters afterwards. Without an
    error it is the `dead_reason`, or "" for a job that is not dead. A job that had recovered from its last error before
    it expired or was cancelled also has its `dead_reason`.

    Numbers, ids that contain a digit, email addresses, quoted strings, paths and URLs become "…", except for:
    - HTTP statuses, as requests, httpx, aiohttp, urllib, urllib3, botocore, openai and anthropic report them;
    - error numbers and codes, such as "[Errno 2]";
    - a missing key that consists of words, even if it is data such as a user name;
    - the names in Python's own AttributeError, NameError, ImportError and TypeError;
    - the first invalid field of a pydantic model, and the type of its error.

    Other missing keys give "KeyError: <number>" or "KeyError: '…'".
    """
    return _cause(_error_of(job)) or job.dead_reason or ""


def cached_cause_of() -> Callable[[JobRecord], str]:
    """Return a `cause_of` for one list of jobs, which masks each distinct error only once."""
    cause = cache(_cause)
    return lambda job: cause(_error_of(job)) or job.dead_reason or ""


def message_of(job: JobRecord) -> str:
    """Return the summary line that `cause_of` masks, cut to 200 characters. `JobFilter.message` matches it."""
    return _cut(headline(_error_of(job))) or job.dead_reason or ""


def _error_of(job: JobRecord) -> str:
    return "" if job.dead_reason and has_recovered(job) else shown_error(job) or ""


def _cause(error: str) -> str:
    if not (message := headline(error)):
        return ""
    if re.fullmatch(_LEASE_EXPIRED, message):
        return f"lease of {PLACEHOLDER} expired"
    has_names = re.search(_NAMING_ERROR, message[:_MAX_CONTEXT_CHARS])
    return _cut(_masked(message, _PARTS_AND_NAMES if has_names else _PARTS) + _invalid_field(error, message))


def _masked(message: str, pattern: str) -> str:
    """Read only as much as the result needs. Some patterns look far ahead, so a whole long error would be slow."""
    cause, end = "", 0
    for match in re.finditer(pattern, message):
        cause += message[end : match.start()] + _replacement(match)
        end = match.end()
        if len(cause) > MAX_CAUSE_CHARS:
            break
    return cause + message[end:]


def _cut(cause: str) -> str:
    return cause if len(cause) <= MAX_CAUSE_CHARS else cause[: MAX_CAUSE_CHARS - 1] + PLACEHOLDER


def _replacement(match: re.Match[str]) -> str:
    """Return the replacement for a match of `_DETAIL`, `_QUOTED_NAME` or `_VARIABLE_PART`."""
    if kept := match["separator"] or match["code"]:
        return kept
    if match["errno"]:
        return PLACEHOLDER + match["errno"]
    if match["key_error"]:
        return match["key_error"] + ("<number>" if match["key"] is None else f"'{_key(match['key'])}'")
    if match.lastgroup == "name":
        return f"'{PLACEHOLDER}'" if re.search(_NUMBERED_NAME, match["name"]) else match[0]
    return match["keep"] or PLACEHOLDER


def _key(key: str) -> str:
    """Return a key that is the name of a field, or the placeholder for one that is data."""
    if len(key) > _MAX_KEY_CHARS or re.fullmatch(_DATA_KEY, key):
        return PLACEHOLDER
    return key if all(re.fullmatch(_KEY_WORD, word) for word in re.split(r"[-_. ]", key) if word) else PLACEHOLDER


def _invalid_field(error: str, message: str) -> str:
    """Name the first field of a pydantic error, which follows the summary line, and the type of its error."""
    if " validation error" not in message or not re.search(_PYDANTIC_SUMMARY, message[:_MAX_CONTEXT_CHARS]):
        return ""
    rest = (error.partition if error.startswith(message) else error.rpartition)(message)[2]
    field = re.match(_PYDANTIC_FIELD, rest[:_MAX_CONTEXT_CHARS])
    if field is None:
        return ""
    # A key of a dict is in backticks if it has a dot.
    path = ".".join(map(_key, re.findall(r"`[^`]*`|[^.]+", field["path"] or "")))
    return f": {path} ({field['type']})" if path else f" ({field['type']})"


def headline(text: str) -> str:
    """Return the first line of `text` or, if it is a Python traceback, the first line of its last exception."""
    first, *more = text.strip().splitlines() or [""]
    if not more or not first.startswith("Traceback "):
        return first
    last_frame = max((index for index, line in enumerate(more) if line.startswith("  File ")), default=None)
    after_frames = () if last_frame is None else more[last_frame:]
    return next((line for line in after_frames if line[:1].strip()), more[-1]).strip()
