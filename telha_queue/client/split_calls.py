"""`Engine.finish_many` as several calls, for a request above a server's size limit.

An error after the first write is raised as a StorageError with outcome "unknown".
"""

from __future__ import annotations

from collections.abc import Sequence

from telha_queue.engines.interface import (
    Engine,
    FailureInfo,
    FinishResult,
    LeaseTerms,
    LeaseToken,
    Results,
)
from telha_queue.errors import JobError, StorageError


def finish_in_halves(
    engine: Engine,
    tokens: Sequence[LeaseToken],
    results: Results,
    failures: Sequence[FailureInfo],
    accept_late: bool,
    n: int,
    terms: LeaseTerms | None,
    now_us: int,
) -> FinishResult:
    """Call `finish_many` for each half of at least two tokens. The second call leases."""
    half = len(tokens) // 2
    failed = max(half - (len(tokens) - len(failures)), 0)
    first = tokens[:half], results and results[:half], failures[:failed]
    second = tokens[half:], results and results[half:], failures[failed:]
    outcomes, _ = engine.finish_many(*first, accept_late, 0, None, now_us)
    try:
        rest, leased = engine.finish_many(*second, accept_late, n, terms, now_us)
    except StorageError as error:
        error.outcome = "unknown"
        raise
    except JobError as error:
        raise StorageError(f"only some outcomes were stored: {error}", outcome="unknown") from error
    return outcomes + rest, leased
