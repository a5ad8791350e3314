"""`Engine.finish_many` as several calls, for an older owner or server, or a request above a server's size limit.

An error after the first write is raised as a StorageError with outcome "unknown".
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress

from telha_queue.engines.interface import (
    MAX_LEASE_BYTES,
    Engine,
    FailureInfo,
    FinishResult,
    LeaseTerms,
    LeaseToken,
    Outcomes,
    Results,
)
from telha_queue.engines.rules.updates import endings, fenced_many
from telha_queue.errors import CorruptRecord, JobError, JobNotFound, LeaseConflict, StorageError

_ITEM_ERRORS = LeaseConflict, JobNotFound, CorruptRecord


def finish_separately(
    engine: Engine,
    tokens: Sequence[LeaseToken],
    results: Results,
    failures: Sequence[FailureInfo],
    accept_late: bool,
    n: int,
    terms: LeaseTerms | None,
    now_us: int,
) -> FinishResult:
    """Return what `finish_many` would, using only the methods that preceded it."""
    count = len(tokens) - len(failures)
    outcomes: Outcomes = []
    with _unknown_if_any(outcomes):
        for written in _complete(engine, tokens[:count], results, accept_late, now_us):
            outcomes += written
        if failures:
            outcomes += engine.update_many(tokens[count:], [each.command() for each in failures], False, now_us)
    if terms is not None:
        with suppress(JobError):
            return outcomes, engine.lease_many(terms[0], n, MAX_LEASE_BYTES, *terms[1:4], now_us)
    return outcomes, []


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
    with _unknown_if_any(outcomes):
        rest, leased = engine.finish_many(*second, accept_late, n, terms, now_us)
    return outcomes + rest, leased


@contextmanager
def _unknown_if_any(outcomes: Outcomes) -> Iterator[None]:
    """Keep an error from implying that nothing changed, once `outcomes` has items."""
    try:
        yield
    except JobError as error:
        if not outcomes:
            raise
        if not isinstance(error, StorageError):
            raise StorageError(f"only some outcomes were stored: {error}", outcome="unknown") from error
        error.outcome = "unknown"
        raise


def _complete(
    engine: Engine, tokens: Sequence[LeaseToken], results: Results, accept_late: bool, now_us: int
) -> Iterator[Outcomes]:
    """Yield the outcomes of each write. Only a transaction stores several results, and one lost lease aborts it."""
    if results is None or all(result is None for result in results):
        yield engine.complete_many(tokens, accept_late, False, now_us) if tokens else []
        return
    if len(tokens) > 1:  # a single result may exceed the size limit of a transaction
        with suppress(*_ITEM_ERRORS):
            changes = fenced_many(tokens, *endings(len(tokens), results, (), accept_late))
            yield [*engine.transact(changes, [], [], now_us)[0]]
            return
    for token, result in zip(tokens, results, strict=True):
        try:
            yield [engine.complete(token, accept_late, result, now_us)]
        except _ITEM_ERRORS as error:
            yield [error]
