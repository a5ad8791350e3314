"""Parse scopes, job IDs, state names, times, rates, JSON and job filters from user input."""

from __future__ import annotations

import json
import re
from contextlib import suppress
from datetime import datetime
from typing import Any
from uuid import UUID

from telha_queue._internal.text import DURATION_EXAMPLES, parse_duration
from telha_queue.errors import InvalidArgument, short_repr
from telha_queue.job import JobState, Unique
from telha_queue.render.text import microseconds
from telha_queue.scope import scope_of as scope_of
from telha_queue.search import JobFilter

STATUSES = {
    JobState.PENDING: "runnable",
    JobState.LEASED: "running",
    JobState.COMPLETED: "done",
    JobState.DEAD: "failed",  # not JobState.FAILED, which is reserved and unused
}
"""The work-item API's status name for each state."""
STATES = {**{str(state): state for state in STATUSES}, **{status: state for state, status in STATUSES.items()}}
"""States by state name or status name."""
WORK_ITEM_PREFIX = "work_item:"


def json_of(text: str) -> Any:
    """Parse a JSON value. Raises InvalidArgument."""
    try:
        value = json.loads(text)
    except (ValueError, RecursionError):
        raise InvalidArgument(
            f'the value {short_repr(text)} is not JSON; write a string in double quotes, as in "yes"'
        ) from None
    return checked_json(value)


def checked_json(value: Any) -> Any:
    """Return what `json.loads` has parsed, unless it is not valid JSON. Raises InvalidArgument."""
    try:
        json.dumps(value, allow_nan=False)
    except (ValueError, RecursionError):
        raise InvalidArgument("the value has NaN, an infinite number or too many levels; send plain JSON") from None
    return value


def job_id_of(text: str) -> UUID:
    """Parse `UUID`, `{UUID}`, `urn:uuid:UUID` or `work_item:UUID`, in either case. Raises InvalidArgument."""
    try:
        return UUID(text.strip().lower().removeprefix(WORK_ITEM_PREFIX))
    except ValueError:
        raise InvalidArgument(
            f"{short_repr(text)} is not a job id; expected a UUID such as 01936f2e-7c1a-7abc-8def-0123456789ab"
        ) from None


def timestamp_of(text: str) -> int:
    """Parse ISO 8601, in UTC if it has no offset, into microseconds since the epoch. Raises InvalidArgument."""
    try:
        return microseconds(datetime.fromisoformat(text.strip().upper()))
    except ValueError:
        raise InvalidArgument(
            f"invalid timestamp {short_repr(text)}; use ISO 8601, such as 2026-12-01T08:30:00Z"
        ) from None


def timestamp_field(name: str, value: int | str | None) -> int | None:
    """Convert a JSON field that holds ISO 8601 or microseconds. Raises InvalidArgument, naming the field."""
    try:
        return timestamp_of(value) if isinstance(value, str) else value
    except InvalidArgument as error:
        raise InvalidArgument(f"{name}: {error}") from None


def time_of(text: str, now_us: int) -> int:
    """Parse a duration before `now_us`, such as 90s or 1h30m, or an ISO 8601 timestamp. Raises InvalidArgument.

    Returns microseconds since the epoch, or 0 for an earlier time. A number without a unit is ambiguous, and rejected.
    """
    # parse_duration also accepts bare numbers, "inf" and "nan", and its memory use grows with the length of the text.
    if re.fullmatch(r"[0-9].{0,200}[a-z]", text.strip()):
        with suppress(ValueError):
            return now_us - round(min(parse_duration(text) * 1_000_000, now_us))
    try:
        return max(timestamp_of(text), 0)
    except InvalidArgument:
        raise InvalidArgument(
            f"invalid time {short_repr(text)}; use a duration before now, such as 90s, 5m, 1h or 7d, "
            "or ISO 8601, such as 2026-12-01T08:30:00Z"
        ) from None


def secs_of(label: str, text: str) -> float:
    """Parse a number of seconds or a duration with units. Raises InvalidArgument, which starts with `label`."""
    try:
        return parse_duration(text)
    except ValueError:
        raise InvalidArgument(f"{label} {short_repr(text)} is not {DURATION_EXAMPLES}") from None


def rate_of(label: str, text: str) -> tuple[int, float]:
    """Parse an amount per duration, such as 600/1m or 10/s, into (amount, seconds). Raises InvalidArgument."""
    amount, _, window = (part.strip() for part in text.partition("/"))
    if re.fullmatch(r"[1-9]\d{0,2}(,\d{3})+", amount):  # as budgets are printed
        amount = amount.replace(",", "")
    try:
        return int(amount), parse_duration(f"1{window}" if window.isalpha() else window)
    except ValueError:
        raise InvalidArgument(f"{label} must be N/DURATION, such as 600/1m or 10/s, got {short_repr(text)}") from None


def unique_of(
    key: str, until: str | float | None = None, on_conflict: str = "return", max_wait_secs: float | None = None
) -> Unique:
    """Build a unique key. Without `until`, it is held until the job is done or, as in `Unique.debounce`, leased."""
    if until is None:
        until = "leased" if on_conflict == "debounce" else "done"
    return Unique(key, until, on_conflict, max_wait_secs)


def step_of(text: str) -> int | str:
    """Parse the number or name of a workflow's step."""
    return int(text) if re.fullmatch("[0-9]{1,10}", text) else text


def job_filter(now_us: int, state: str | None, **fields: Any) -> JobFilter:
    """Build a filter from the name of a state and other fields of `JobFilter`. Raises InvalidArgument.

    `since` and `until` may be text, as for `time_of`. So may `parent` and `step`.
    """
    if isinstance(fields.get("parent"), str):
        fields["parent"] = job_id_of(fields["parent"])
    if isinstance(fields.get("step"), str):
        fields["step"] = step_of(fields["step"])
    for name in ("since", "until"):
        if isinstance(fields.get(name), str):
            try:
                fields[name] = time_of(fields[name], now_us)
            except InvalidArgument as error:
                raise InvalidArgument(f"{name}: {error}") from None
    return JobFilter(state=None if state is None else STATES[state], **fields)
