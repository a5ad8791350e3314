"""Worker-wide policy: the settings that decide how long a job may run and when it is retried, and their presets."""

from __future__ import annotations

from copy import copy
from typing import Any, NamedTuple

from telha_queue._internal.times import to_secs
from telha_queue.config import MAX_SECS, QueueConfig
from telha_queue.errors import ConfigError, InvalidArgument
from telha_queue.facade import arguments as check
from telha_queue.job import JobRecord
from telha_queue.tasks.options import check_timeout
from telha_queue.tasks.outcome import Failed
from telha_queue.tasks.retry_classification import ErrorRules
from telha_queue.tasks.task import AnyTask


class Policy(NamedTuple):
    """The `Worker` arguments of the same names, after the preset has been applied."""

    rules: ErrorRules = ErrorRules()
    timeout_secs: float | None = None
    retries_timeout: bool = True
    lease_grace_secs: float = 0
    late: str = "refuse"
    recovers_leases: bool = False
    """Whether the worker uses `LeaseRecovery`. Only a preset sets it."""

    def apply(self, task: AnyTask) -> AnyTask:
        """Return a copy of the task whose limits include this policy."""
        task = task.options()
        limits = task.limits = copy(task.limits)
        if limits.timeout_secs is None:
            limits.timeout_secs = self.timeout_secs
        limits.retries_timeout = limits.retries_timeout and self.retries_timeout
        limits.late, limits.rules = self.late, self.rules
        try:
            limits.default_max_attempts = check.attempt_limit(task.defaults.get("max_attempts"))
        except InvalidArgument as error:
            raise ConfigError(f"{task!r}: {str(error).removeprefix('default_')}") from None
        return task

    def lease_ttl_secs(self, ttl_secs: float | None, config: QueueConfig) -> float | None:
        """Return the TTL to request. It includes whatever part of the grace period the queue's reaper does not grant.

        The reaper may belong to a server or a shared owner, whose settings a worker cannot change.
        """
        missing_secs = self.lease_grace_secs - config.lease_grace_secs
        if missing_secs <= 0:
            return ttl_secs
        return min((config.lease_ttl_secs if ttl_secs is None else ttl_secs) + missing_secs, MAX_SECS)


PRESETS = {
    "fail-fast": Policy(
        rules=ErrorRules(unknown="dead"),
        retries_timeout=False,
        lease_grace_secs=60,
        late="accept_if_unclaimed",
        recovers_leases=True,
    ),
}


def resolve_policy(preset: str | None, **arguments: Any) -> Policy:
    """Override the preset, or the defaults, with the arguments that were given. Raises ConfigError."""
    if preset is not None and preset not in list(PRESETS):
        raise ConfigError(f"preset must be {' or '.join(map(repr, PRESETS))}, not {preset!r}")
    given: dict[str, Any] = {name: to_secs(value) for name, value in arguments.items() if value is not None}
    policy = (Policy() if preset is None else PRESETS[preset])._replace(**given)
    if not isinstance(policy.rules, ErrorRules):
        raise ConfigError(f"rules must be an ErrorRules object, not {policy.rules!r}")
    check_timeout("timeout_secs", policy.timeout_secs)
    try:
        check.flag("retries_timeout", policy.retries_timeout)
        check.duration_us("lease_grace_secs", policy.lease_grace_secs)
        check.late(policy.late)
    except InvalidArgument as error:
        raise ConfigError(str(error)) from None
    return policy


def would_die_of_crash(task: AnyTask, record: JobRecord, config: QueueConfig) -> bool:
    """Whether a job that has failed before would die of a crash in this attempt."""
    max_attempts = record.max_attempts or task.limits.default_max_attempts or config.max_attempts
    return record.attempts + 1 >= max_attempts or 0 < config.max_crashes - 1 <= record.crashes


def exhausted_outcome(task: AnyTask, record: JobRecord) -> Failed | None:
    """Return the failure of a job that has used up its task's attempts, or None if it may run.

    Only `Queue.fail` gives a job the task's limit. After a crash, the reaper applies the queue's limit instead.
    """
    limit = task.limits.default_max_attempts
    if limit is None or record.max_attempts is not None or record.attempts < limit:
        return None
    return Failed(
        f"not run again: {record.attempts} attempts have failed, and the task has max_attempts={limit}",
        cause="crash" if record.crashes >= record.attempts else "error",  # the same dead_reason as from the reaper
    )
