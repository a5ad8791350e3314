"""`Engine.finish_many` as a sequence of other calls, for an owner or server from before that method."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress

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
from telha_queue.errors import JobError, JobNotFound, LeaseConflict, StorageError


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
    """Return what `finish_many` would. An error after the first write is a StorageError with outcome "unknown"."""
    count = len(tokens) - len(failures)
    outcomes: Outcomes = []
    try:
        for written in _complete(engine, tokens[:count], results, accept_late, now_us):
            outcomes += written
        if failures:
            outcomes += engine.fail_many(tokens[count:], [*failures], False, now_us)
    except JobError as error:
        if not outcomes:
            raise
        if not isinstance(error, StorageError):
            raise StorageError(f"only some outcomes were stored: {error}", outcome="unknown") from error
        error.outcome = "unknown"
        raise
    if terms is not None:
        with suppress(JobError):
            return outcomes, engine.lease_many(terms[0], n, MAX_LEASE_BYTES, *terms[1:], now_us)
    return outcomes, []


def _complete(
    engine: Engine, tokens: Sequence[LeaseToken], results: Results, accept_late: bool, now_us: int
) -> Iterator[Outcomes]:
    """Yield the outcomes of each write. Only a transaction stores several results, and one lost lease aborts it."""
    if results is None or all(result is None for result in results):
        yield engine.complete_many(tokens, accept_late, False, now_us) if tokens else []
        return
    with suppress(LeaseConflict, JobNotFound):
        changes = fenced_many(tokens, *endings(len(tokens), results, (), accept_late))
        yield [*engine.transact(changes, [], [], now_us)[0]]
        return
    for token, result in zip(tokens, results, strict=True):
        try:
            yield [engine.complete(token, accept_late, result, now_us)]
        except (LeaseConflict, JobNotFound) as error:
            yield [error]
