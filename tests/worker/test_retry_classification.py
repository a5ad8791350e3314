"""Retry classification, stored error text and backoff jitter."""

from __future__ import annotations

import random

import pytest

from telha_queue import QueueConfig, Scope
from telha_queue.errors import ConfigError, LeaseConflict, StorageError
from telha_queue.tasks.outcome import MAX_ERROR_CHARACTERS, Failed
from telha_queue.tasks.retry_classification import classify_exception
from telha_queue.testing import memory_queue
from telha_queue.worker import ErrorRules, Job, Released, Retry, Worker, task

ACME = Scope.named("acme")
STRICT = ErrorRules(unknown="dead")


class Throttled(Exception):
    pass


class Invalid(ValueError):
    pass


class Unprintable(Exception):
    def __str__(self) -> str:
        raise RuntimeError


@pytest.mark.quick
@pytest.mark.parametrize(
    "error",
    [
        ConnectionResetError(),
        BrokenPipeError(),
        TimeoutError(),
        StorageError("busy"),
        Exception("Read or write conflict"),
        Exception("this transaction can be retried"),
        Exception("Service Temporarily Unavailable"),
        Exception("request timed out"),
        Exception("429 Too Many Requests"),
        Exception("rate limit exceeded"),
        Exception("Connection reset by peer"),
    ],
    ids=repr,
)
def test_transient_errors_are_retried_under_strict_rules(error):
    assert STRICT.passes(error)
    assert ErrorRules().passes(error)


@pytest.mark.quick
def test_unknown_setting_decides_unmatched_errors():
    assert ErrorRules().passes(KeyError("x"))
    assert not STRICT.passes(KeyError("x"))
    assert not STRICT.passes(Throttled("slow down"))


@pytest.mark.quick
def test_most_specific_class_wins_in_extended_rules():
    rules = STRICT.extended(permanent=(ValueError, PermissionError), transient=(Throttled,), transient_texts=("Slow",))
    assert rules.passes(Throttled())
    assert rules.passes(KeyError("slow down"))
    assert not rules.passes(Invalid("timeout"))
    assert rules.extended(transient=(Invalid,)).passes(Invalid())
    assert not rules.extended(transient=(Invalid,)).passes(ValueError())
    assert not rules.passes(PermissionError())


@pytest.mark.parametrize("secs", [True, [5]], ids=repr)
@pytest.mark.parametrize("kind", [Retry, Released])
def test_invalid_delay_is_rejected_at_construction(kind, secs):
    with pytest.raises(ValueError, match="delay_secs"):
        kind(delay_secs=secs)


def test_lease_conflict_is_retryable():
    from uuid import UUID

    assert STRICT.passes(LeaseConflict(UUID(int=1), held=2, presented=1, state=1))


@pytest.mark.parametrize("wrong", [{"unknown": "maybe"}, {"permanent": ("ValueError",)}, {"transient": (7,)}], ids=str)
def test_invalid_rules_are_rejected(wrong):
    with pytest.raises(ConfigError):
        ErrorRules(**wrong)


def raise_at_depth(n: int) -> None:
    if n:
        raise_at_depth(n - 1)
    else:
        raise ValueError("ö" * 10_000)


@pytest.mark.parametrize(
    "raises", [lambda: raise_at_depth(200), lambda: (_ for _ in ()).throw(Unprintable)], ids=["deep", "unprintable"]
)
def test_error_text_is_bounded_and_names_the_class(raises):
    with pytest.raises(Exception) as caught:
        raises()
    outcome = classify_exception(caught.value, ErrorRules())
    assert isinstance(outcome, Failed)
    assert type(caught.value).__name__ in outcome.error.splitlines()[0]
    assert len(outcome.error) <= MAX_ERROR_CHARACTERS


def test_jitter_spreads_simultaneous_retries(wait_until):
    """With jitter=0.5, the retries of 1,000 jobs cover the whole range from 1 to 1.5 times the backoff."""
    queue = memory_queue(QueueConfig(backoff_base_secs=100))

    @task("x")
    def x(job: Job) -> None:
        raise ValueError

    queue.enqueue_many(ACME, [x.spec()] * 1000)
    before_us = queue.now_us()
    with Worker(queue, tasks=[x], jitter=0.5) as worker:
        wait_until(lambda: worker.counters.total("failed") == 1000)
    elapsed_us = queue.now_us() - before_us
    delays_us = sorted(job.not_before - before_us for job in queue.list(limit=1000))
    assert delays_us[0] >= 100_000_000
    assert delays_us[-1] <= 150_000_000 + elapsed_us
    buckets = [
        sum(100e6 + n * 5e6 <= delay_us < 105e6 + n * 5e6 + elapsed_us for delay_us in delays_us) for n in range(10)
    ]
    assert min(buckets) > 30
    random.seed(1)  # seeding the global generator must not give two workers the same jitter
    with Worker(queue, tasks=[x], jitter=0.5) as first, Worker(queue, tasks=[x], jitter=0.5) as second:
        assert first._executor._random.random() != second._executor._random.random()


class ValidationError(Exception):
    pass


@pytest.mark.parametrize("error_class", [ValueError, Invalid, TypeError, KeyError, AttributeError, ValidationError])
def test_default_texts_do_not_apply_to_validation_errors(error_class):
    assert not STRICT.passes(error_class("timeout must be positive"))
    assert STRICT.extended(transient_texts=("overloaded",)).passes(error_class("the model is overloaded"))
    assert STRICT.passes(RuntimeError("timeout"))
