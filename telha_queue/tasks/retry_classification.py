"""Decides from a handler's exception whether its job is retried.

Permanent       the job becomes dead immediately
Retry           the job is retried if it has attempts left
Released        the job returns to the queue without using up an attempt
Throttled       likewise, and the jobs that share its limits wait as long
anything else   `ErrorRules` decides
"""

from __future__ import annotations

import logging
import math
import time
from collections.abc import Iterable
from contextlib import suppress
from copy import copy
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from numbers import Number
from typing import SupportsFloat, TypeVar

from telha_queue._internal.times import to_epoch_us, to_secs
from telha_queue.config import MAX_SECS
from telha_queue.errors import BacklogFull, ConfigError, LeaseConflict, StorageError, short_repr
from telha_queue.facade.limit_arguments import limit_name
from telha_queue.limits import MAX_THROTTLE_SECS
from telha_queue.tasks.outcome import Outcome, Requeued, error_message, failure_of

log = logging.getLogger("telha_queue.worker")

T = TypeVar("T")
_Message = str | float | timedelta
_Delay = float | timedelta | str | bytes | None


class _Default(int):
    """A default delay that can be distinguished from the same number given explicitly."""


_NO_DELAY, _THROTTLE_SECS = _Default(0), _Default(30)


class Permanent(Exception):
    """Raise in a handler to fail the job without retries. It becomes dead with reason `not_retryable`."""


class Retry(Exception):
    """Raise in a handler to retry after `delay_secs`, or after the normal backoff. Uses up an attempt.

    A delay is a number, a `timedelta` or the value of a Retry-After header, and is clamped to the valid range. A
    missing or malformed header gives the default. A number or a `timedelta` in place of the message is also the delay.
    `delay_secs` may also be an aware `datetime`, which is compared with the system clock.
    """

    delay_secs: float | None = None  # for a subclass that does not call __init__

    def __init__(self, message: _Message = "", *, delay_secs: _Delay | datetime = None) -> None:
        super().__init__(_store_delay(self, message, delay_secs) or "asked for another attempt")


class Released(Exception):
    """Raise in a handler to return the job to the queue, due after `delay_secs`. Does not use up an attempt.

    The delay is given as for `Retry`, and is 0 by default.
    """

    delay_secs: float = 0

    def __init__(self, message: _Message = "", *, delay_secs: _Delay | datetime = _NO_DELAY) -> None:
        super().__init__(_store_delay(self, message, delay_secs) or "given back")


class Throttled(Released):
    """Raise in a handler when an API rejects a call as too frequent. Does not use up an attempt.

    The job, and on all workers the jobs that share its limits, wait for `delay_secs`, at most a day. `limit` names the
    one limit to hold back. The delay is given as for `Retry`, and is 30 by default. See `Queue.throttle`.

    A `limit` that does not apply is logged and ignored. This worker releases the key's jobs that it has not started;
    running jobs, and those that other workers have leased, continue. Each throttle is logged at level INFO and counted
    as `throttled`.

    The rejected lease stays in the budget. If the API does not charge for it, call `job.report_cost(0)` first.

    Raising this in a batch task holds back every tenant in the batch. To hold back one, return it as the item of each
    of that tenant's jobs.
    """

    delay_secs: float = 30
    limit: str | None = None

    def __init__(
        self, message: _Message = "", *, delay_secs: _Delay | datetime = _THROTTLE_SECS, limit: str | None = None
    ) -> None:
        super().__init__(_store_delay(self, message, delay_secs) or "throttled")
        self.limit = None if limit is None else limit_name(limit)


def _store_delay(error: Retry | Released, message: _Message, delay: _Delay | datetime) -> _Message:
    """Set the exception's delay, and return its message. Raises ValueError for a delay of an unsupported type."""
    delay = None if isinstance(delay, _Default) else delay
    if isinstance(delay, datetime):
        delay = to_epoch_us("delay_secs", delay) / 1_000_000 - time.time()
    if delay is None and isinstance(message, (Number, timedelta)) and not isinstance(message, bool):
        delay = message
    if isinstance(delay, bool) or not isinstance(delay, (SupportsFloat, timedelta, str, bytes, type(None))):
        raise ValueError(
            f"delay_secs must be a number from 0 to {_max_secs(error)}, a timedelta or a Retry-After value, "
            f"not {short_repr(delay)}"
        )
    if (secs := _clamped_secs(error, delay)) is not None:
        error.delay_secs = secs
    return message


def _max_secs(error: Retry | Released) -> float:
    return MAX_THROTTLE_SECS if isinstance(error, Throttled) else MAX_SECS


def _clamped_secs(error: Retry | Released, delay: _Delay) -> float | None:
    """Convert a delay, and clamp it to the exception's range. Returns None if it is missing or malformed."""
    if delay is None:
        return None
    secs = math.nan
    with suppress(ValueError, TypeError, OverflowError):
        if isinstance(delay, (str, bytes)):
            secs = _parse_retry_after(delay if isinstance(delay, str) else delay.decode())
        else:
            secs = delay if type(delay) is int else float(to_secs(delay))
    if secs != secs:  # `math.isnan` overflows on a large integer
        log.warning(
            "%s: %s is neither seconds nor an HTTP date; using the default delay",
            type(error).__name__,
            short_repr(delay),
        )
        return None
    return min(max(secs, 0), _max_secs(error))


def _parse_retry_after(value: str) -> float:
    with suppress(ValueError):
        return float(value)
    from email.utils import parsedate_to_datetime  # slow to import

    date = parsedate_to_datetime(value)
    return date.replace(tzinfo=date.tzinfo or UTC).timestamp() - time.time()


def _longest_delay(errors: Iterable[Retry | Released]) -> float | None:
    """Converts the delays again, because a subclass may have set the attribute itself."""
    return max((secs for each in errors if (secs := _clamped_secs(each, each.delay_secs)) is not None), default=None)


def advise(error: BaseException, advice: Retry | Permanent) -> None:
    """Classify a library's exception like `advice`, unless one of the application's own rules matches it.

    The advice replaces the default rules, `unknown`, and a catch-all rule for Exception. An `except` clause still sees
    the original.
    """
    vars(error)[_ADVICE] = advice


_ADVICE = "__telha_advice__"
TRANSIENT = (LeaseConflict, StorageError, ConnectionError, TimeoutError, InterruptedError, BlockingIOError)
TRANSIENT_TEXTS = (
    "read or write conflict",
    "transaction can be retried",
    "temporarily unavailable",
    "timeout",
    "timed out",
    "rate limit",
    "too many requests",
    "connection reset",
    "broken pipe",
)
_INVALID_DATA = (ValueError, TypeError, LookupError, AttributeError, NameError, AssertionError)
"""The messages of these errors quote names and values, as in "timeout must be positive"."""


@dataclass(frozen=True, slots=True)
class ErrorRules:
    """Rules that classify exceptions as retryable or permanent. Immutable.

    The most specific matching class in `permanent` or `transient` wins. If no class matches, the error is retryable if
    its message contains one of `transient_texts`, which must be lower case. Otherwise its `__cause__` is classified in
    the same way and, if it has none, `unknown` applies: "retry" or "dead". An exception group is retryable if all of
    its members are. BacklogFull is transient unless `permanent` lists it. Use `extended` to add to the default rules.

    LeaseConflict, StorageError, ConnectionError, TimeoutError, InterruptedError and BlockingIOError are transient by
    default. The default texts do not apply to ValueError, TypeError, LookupError, AttributeError, NameError,
    AssertionError and classes with "Validation" in their name, whose messages may quote data.

    An exception group snoozes the job if all its members are `Released` or `Throttled`. For process tasks, define
    exception classes at module level.
    """

    permanent: tuple[type[BaseException], ...] = ()
    transient: tuple[type[BaseException], ...] = TRANSIENT
    transient_texts: tuple[str, ...] = TRANSIENT_TEXTS
    unknown: str = "retry"

    def __post_init__(self) -> None:
        if self.unknown not in ("retry", "dead"):
            raise ConfigError(f"unknown must be 'retry' or 'dead', not {self.unknown!r}")
        for error_class in (*self.permanent, *self.transient):
            if not (isinstance(error_class, type) and issubclass(error_class, BaseException)):
                raise ConfigError(f"permanent and transient must contain exception classes, not {error_class!r}")

    def extended(
        self,
        *,
        permanent: tuple[type[BaseException], ...] = (),
        transient: tuple[type[BaseException], ...] = (),
        transient_texts: tuple[str, ...] = (),
        unknown: str | None = None,
    ) -> ErrorRules:
        """Return a copy with these rules added."""
        return replace(
            self,
            permanent=self.permanent + permanent,
            transient=self.transient + transient,
            transient_texts=self.transient_texts + tuple(text.lower() for text in transient_texts),
            unknown=self.unknown if unknown is None else unknown,
        )

    def _without_unknown_retries(self) -> ErrorRules:
        """Return a copy that retries only the errors that a rule names."""
        rules = copy(self)  # a subclass may have its own constructor, so `extended` will not do
        object.__setattr__(rules, "unknown", "dead")
        return rules

    def passes(self, error: BaseException) -> bool:
        """Return True if the error is retryable."""
        return all(is_retryable for _, is_retryable in self._verdicts(error))

    def _verdicts(self, error: BaseException) -> list[tuple[BaseException, bool]]:
        """Unwrap groups and unmatched wrappers. Returns the deciding exceptions, and whether each is retryable."""
        verdicts, stack, seen = [], [error], set()
        while stack:
            error = stack.pop()
            if id(error) in seen:
                continue
            seen.add(id(error))
            if (is_retryable := self._match(error)) is not None:
                advice = vars(error).get(_ADVICE)  # it has the delay
                verdicts.append((advice if isinstance(advice, Retry) else error, is_retryable))
            elif isinstance(error, BaseExceptionGroup):
                stack.extend(error.exceptions)
            elif error.__cause__ is not None:
                stack.append(error.__cause__)
            else:
                verdicts.append((error, self.unknown == "retry"))
        return verdicts or [(error, self.unknown == "retry")]  # the causes form a cycle

    def _match(self, error: BaseException) -> bool | None:
        """Return whether this exception itself is retryable, or None if no rule matches it."""
        if isinstance(error, (Permanent, Retry, Released)):
            return not isinstance(error, Permanent)
        if _ADVICE in vars(error):
            return self._match_advised(error)
        for error_class in type(error).__mro__:
            if error_class in (Exception, BaseException) and isinstance(error, BaseExceptionGroup):
                return None  # a catch-all rule applies to the members
            if error_class in self.permanent:
                return False
            if error_class in self.transient or error_class is BacklogFull:
                return True
        parts = set(self.transient_texts).difference(TRANSIENT_TEXTS if _is_validation_error(error) else ())
        text = error_message(error).lower()
        return True if any(part in text for part in parts) else None

    def _match_advised(self, error: BaseException) -> bool:
        """The application's own rules come first, then the advice. See `advise`."""
        transient = _added_to(TRANSIENT, self.transient)
        for error_class in type(error).__mro__:
            if error_class is Exception:
                break
            if error_class in self.permanent or error_class in transient:
                return error_class not in self.permanent
        text = error_message(error).lower()
        has_text = any(part in text for part in _added_to(TRANSIENT_TEXTS, self.transient_texts))
        return has_text or isinstance(vars(error)[_ADVICE], Retry)


def _added_to(defaults: tuple[T, ...], rules: tuple[T, ...]) -> tuple[T, ...]:
    """Return the rules that the application has given, which may repeat a default one."""
    return rules[len(defaults) :] if rules[: len(defaults)] == defaults else rules


def _is_validation_error(error: BaseException) -> bool:
    """The `ValidationError` classes of Django, jsonschema and marshmallow derive directly from Exception."""
    return isinstance(error, _INVALID_DATA) or any("Validation" in base.__name__ for base in type(error).__mro__)


def classify_exception(error: BaseException, rules: ErrorRules) -> Outcome:
    """Convert a handler's exception into the outcome of its attempt. In a group, the longest delay applies."""
    causes = [cause for cause, _ in rules._verdicts(error)]
    releases = [cause for cause in causes if isinstance(cause, Released)]
    if len(releases) == len(causes):
        throttles = [cause for cause in causes if isinstance(cause, Throttled)]
        if not throttles:
            return Requeued(_longest_delay(releases) or 0)
        limit = throttles[0].limit if all(each.limit == throttles[0].limit for each in throttles) else None
        secs = _longest_delay(throttles)
        return Requeued(Throttled.delay_secs if secs is None else secs, is_throttled=True, limit=limit)
    # A subclass may override `passes`, which must not overrule the handler's explicit choice.
    if isinstance(error, Permanent) or not (isinstance(error, Retry) or rules.passes(error)):
        return failure_of(error, retryable=False)
    delayed = [each for each in causes if isinstance(each, Retry) or (isinstance(each, Released) and each.delay_secs)]
    return failure_of(error, delay_secs=_longest_delay(delayed))
