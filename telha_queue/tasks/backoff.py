"""The delay before a retry, where a task's own backoff or the worker's jitter replaces the queue's."""

from __future__ import annotations

from dataclasses import dataclass

from telha_queue._internal.times import secs_text
from telha_queue.config import MAX_SECS
from telha_queue.errors import ConfigError, short_repr
from telha_queue.model.transitions import Policy, backoff_us, policy_for
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import Failed, Outcome

_MAX_FACTOR = 1000


@dataclass(frozen=True)
class Backoff:
    """A task's overrides of the queue's backoff settings. None keeps the queue's value. Raises ConfigError."""

    base_secs: float | None = None
    factor: float | None = None
    cap_secs: float | None = None

    def __post_init__(self) -> None:
        for name, low, high in ("base_secs", 0, MAX_SECS), ("factor", 1, _MAX_FACTOR), ("cap_secs", 0, MAX_SECS):
            value = getattr(self, name)
            if value is not None and (type(value) not in (int, float) or not low <= value <= high):
                text = short_repr if name == "factor" else secs_text
                raise ConfigError(f"backoff_{name} must be a number from {low} to {text(high)}, not {text(value)}")

    def apply(self, policy: Policy) -> Policy:
        """Return the policy with these overrides. As with a base by kind, the queue's cap never shortens the base."""
        cap_secs = max(policy.backoff_cap_secs, self.base_secs or 0) if self.cap_secs is None else self.cap_secs
        overrides = {"backoff_base_secs": self.base_secs, "backoff_factor": self.factor, "backoff_cap_secs": cap_secs}
        return policy._replace(**{name: value for name, value in overrides.items() if value is not None})  # type: ignore[arg-type]


def with_backoff(outcome: Outcome, job: Job, jitter: float = 0) -> Outcome:
    """Give a retryable failure without a delay its task's backoff, lengthened by the fraction `jitter`.

    It uses `job.attempt`, which can exceed the engine's count when a workflow's step keeps failing.
    """
    backoff: Backoff | None = job._task.limits.backoff
    if not (backoff or jitter or job._earlier_failures) or not isinstance(outcome, Failed):
        return outcome
    if not outcome.retryable or outcome.delay_secs is not None:
        return outcome
    policy = policy_for(job.queue.config, job.kind)
    delay_us = backoff_us(backoff.apply(policy) if backoff else policy, job.attempt)
    return outcome._replace(delay_secs=min(delay_us / 1_000_000 * (1 + jitter), MAX_SECS))
