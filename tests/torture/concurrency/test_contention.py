"""A short run of the `contention` harness, and checks that the linearizability checker rejects corrupted histories."""

from __future__ import annotations

from random import Random

import pytest

from tests.seed import SEED
from tests.torture import runner
from tests.torture.concurrency import contention
from tests.torture.concurrency.contention_workload import POLICY
from tests.torture.concurrency.history import Observation, Rejection
from tests.torture.concurrency.linearizability import Checker
from tests.torture.harness import Request


def test_concurrent_histories_are_linearizable():
    runner.check(contention.HARNESS)


@pytest.fixture(scope="module")
def recording(tmp_path_factory):
    request = Request("ci", 600, SEED, tmp_path_factory.mktemp("contention"))
    recording = contention.run_round(request, 0, 5, 600)
    assert recording.failures == []
    return recording


def last_index(history, operation, kind=Observation):
    found = [n for n, entry in enumerate(history) if entry.operation == operation and isinstance(entry.result, kind)]
    return found[-1] if found else None


def drop_lease(history):
    return history[: last_index(history, "lease")] + history[last_index(history, "lease") + 1 :]


def duplicate_completion(history):
    n = last_index(history, "complete")
    return None if n is None else [*history[: n + 1], history[n]._replace(worker="another"), *history[n + 1 :]]


def complete_before_lease(history):
    n, lease = last_index(history, "complete"), history[last_index(history, "lease")]
    if n is None:
        return None
    moved = history[n]._replace(start=lease.start - 0.2, end=lease.start - 0.1)
    return sorted([*history[:n], moved, *history[n + 1 :]])


def skip_generation(history):
    n = last_index(history, "lease")
    result = history[n].result
    return [
        *history[:n],
        history[n]._replace(result=result._replace(generation=result.generation + 1)),
        *history[n + 1 :],
    ]


def reject_valid_lease(history):
    n = last_index(history, "extend")
    if n is None:
        return None
    rejection = Rejection(history[n].result.state, history[n].generation)
    return [*history[:n], history[n]._replace(result=rejection), *history[n + 1 :]]


def accept_stale_lease(history):
    n = last_index(history, "extend", Rejection)
    if n is None:
        return None
    last = history[-1].result._replace(state=1, worker=history[n].worker)
    return [*history[:n], history[n]._replace(result=last), *history[n + 1 :]]


def undercount_attempts(history):
    n = last_index(history, "fail")
    if n is None:
        return None
    result = history[n].result
    return [*history[:n], history[n]._replace(result=result._replace(attempts=result.attempts - 1)), *history[n + 1 :]]


MUTATIONS = [
    drop_lease,
    duplicate_completion,
    complete_before_lease,
    skip_generation,
    reject_valid_lease,
    accept_stale_lease,
    undercount_attempts,
]


@pytest.mark.parametrize("mutate", MUTATIONS, ids=lambda mutate: mutate.__name__)
def test_checker_rejects_corrupted_history(recording, mutate):
    checker = Checker(POLICY, recording.passes)
    histories = list(recording.histories.values())
    Random(1).shuffle(histories)
    mutants = [bad for bad in map(mutate, histories) if bad is not None][:50]
    assert mutants
    for history in mutants:
        assert checker.check(history) is not None, "\n".join(entry.describe() for entry in history)


def test_checker_rejects_reap_without_reaper_pass(recording):
    checker = Checker(POLICY, [])
    crashed = [each for each in recording.histories.values() if any(getattr(e.result, "crashes", 0) for e in each)]
    assert crashed
    assert all(checker.check(history) for history in crashed)
