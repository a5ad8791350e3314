"""Gives each attempt its own OpenTelemetry and Sentry context, and keeps it until the outcome is known."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from importlib import import_module
from sys import modules
from traceback import FrameSummary
from typing import Any

from telha_queue.tasks import tracing
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import Failed, Outcome, free_locals
from telha_queue.worker.monitoring import sentry

_FLUSH_SECS = 1.0


def is_observed() -> bool:
    """Return True if the application has imported OpenTelemetry or Sentry."""
    return "opentelemetry.trace" in modules or "sentry_sdk" in modules


def flush_telemetry() -> None:
    """Send buffered spans and events, in a process that runs no exit handlers."""
    if sdk := sentry.sdk():
        sdk.flush(_FLUSH_SECS)
    tracing.flush(_FLUSH_SECS)


@dataclass(slots=True)
class Observation:
    """What is known about an attempt besides its outcome."""

    span: Any = None
    scopes: sentry.Scopes | None = None
    error: BaseException | None = None
    stack: Sequence[FrameSummary] = ()
    """Where the handler was when it timed out."""
    received: dict[str, Any] | None = None
    """The context from the other end of a task process's pipe."""


class Telemetry:
    """The observations of one process. Thread-safe. A task process has no `worker_id`, and starts no spans."""

    def __init__(self, worker_id: str | None) -> None:
        self._worker_id = worker_id
        self.open: dict[Job, Observation] = {}
        """An attribute of the job would form a cycle with the traceback."""
        self.capture_base()

    def capture_base(self) -> None:
        """Make the caller's context the one from which every attempt starts."""
        self._context, self._scopes = tracing.base_context(), sentry.fork_scopes()

    def of(self, job: Job) -> Observation:
        """Return a job's observation, which is kept only if its outcome, and so its end, is still to come."""
        seen = self.open.setdefault(job, new := Observation())
        if seen is new and getattr(job, "outcome", None) is not None:
            self.open.pop(job, None)
        return seen

    def set_error(self, job: Job, error: BaseException) -> None:
        """Keep a handler's exception for the report of its attempt, unless that has ended."""
        self.of(job).error = error
        if job not in self.open:
            free_locals(error)

    def errors(self, jobs: Iterable[Job]) -> list[BaseException]:
        """Return the jobs' exceptions, for `free_locals` once all are reported: those of a batch share frames."""
        return [seen.error for seen in map(self.open.get, jobs) if seen is not None and seen.error is not None]

    def end(self, job: Job, outcome: Outcome) -> None:
        """End an attempt that needs no log record."""
        if (seen := self.open.pop(job, None)) is not None and seen.span is not None:
            tracing.end_span(seen.span, outcome)

    def attempt(self, job: Job | None) -> tracing.Unaware:
        """Run a block in a job's context or, for a batch handler, in one without a job."""
        return tracing.Unaware(self._attempt(job))

    @contextmanager
    def _attempt(self, job: Job | None) -> Iterator[None]:
        seen = Observation() if job is None else self.of(job)
        received = seen.received or {}
        with ExitStack() as stack:
            if scopes := sentry.fork_scopes(self._scopes):
                seen.scopes = scopes
                sentry.import_scopes(scopes, received.get("sentry", {}))
                stack.enter_context(sentry.use_scopes(scopes))
            if tracing.is_enabled():
                headers = received.get("headers") or ({} if job is None else job.headers)
                stack.enter_context(tracing.extracted(headers, self._context, for_child=bool(received)))
                if job is not None and self._worker_id is not None:
                    with suppress(Exception):  # samplers and span processors are user code
                        seen.span = tracing.start_job_span(job.record, self._worker_id)
                    stack.enter_context(tracing.use_span(seen.span))
            yield

    def export(self, job: Job) -> bytes:
        """Encode a job's context, for `receive` in another process."""
        data = {"headers": tracing.current_headers(for_child=True)}
        with suppress(Exception):  # the scopes may hold any object
            if scopes := self.open[job].scopes:
                return json.dumps({**data, "sentry": sentry.export_scopes(scopes)}, default=str).encode()
        return json.dumps(data, default=str).encode()

    def receive(self, job: Job, body: bytes) -> None:
        """Keep the result of `export`."""
        self.of(job).received = received = json.loads(body)
        if received.get("headers"):
            import_module("opentelemetry.trace")  # the task's module may not, yet its jobs must continue the trace

    @contextmanager
    def failing(self, job: Job, outcome: Failed, *, is_dead: bool) -> Iterator[tuple[Failed, BaseException | None]]:
        """End a failed attempt. The block runs in its context, and gets the failure with any stack, and its error."""
        seen = self.open.pop(job, None) or Observation()
        error, seen.error = seen.error, None
        if outcome.cause == "timeout":
            outcome, error = outcome.with_stack(seen.stack), None
        with ExitStack() as stack:
            if seen.span is not None:
                stack.callback(tracing.end_span, seen.span, outcome)
                stack.enter_context(tracing.use_span(seen.span))
            if scopes := seen.scopes or sentry.fork_scopes(self._scopes):
                current = scopes[1].fork()
                current.set_tag("telha.kind", job.kind)
                current.set_context("job", {"id": str(job.job_id), "scope": str(job.scope), "attempt": job.attempt})
                sentry.import_scopes(scopes, (seen.received or {}).get("sentry", {}))
                stack.enter_context(sentry.use_scopes((scopes[0], current)))
                if is_dead:
                    sentry.capture_death(outcome, error)
            yield outcome, error
