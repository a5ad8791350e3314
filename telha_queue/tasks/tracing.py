"""OpenTelemetry spans for handlers, and context propagation through job headers. Requires the `otel` extra.

Tracing is active only if the application has already imported OpenTelemetry. Attribute names follow the messaging
conventions of semconv 1.45, which are not yet stable, so they appear only in this file.
"""

from __future__ import annotations

import logging
import sys
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from functools import cache
from typing import TYPE_CHECKING, Any

from telha_queue.config import TRACE_HEADERS
from telha_queue.errors import InvalidArgument
from telha_queue.facade import arguments as check
from telha_queue.job import JobRecord
from telha_queue.tasks.outcome import Failed, Outcome

if TYPE_CHECKING:
    from opentelemetry.context import Context
    from opentelemetry.trace import Span

SYSTEM = "telha_queue"


class PropagatedHeaders(dict[str, str]):
    """Headers to which propagators have added."""

    own: Mapping[str, str]
    """Those that the caller gave."""


class Unaware:
    """Hides a block's exception from a context manager. `contextmanager` would fail on a frozen dataclass."""

    def __init__(self, manager: AbstractContextManager[object]) -> None:
        self._manager = manager

    def __enter__(self) -> None:
        self._manager.__enter__()

    def __exit__(self, *error: object) -> None:
        self._manager.__exit__(None, None, None)


def is_enabled() -> bool:
    """Return True if the application has imported OpenTelemetry."""
    return "opentelemetry.trace" in sys.modules


def current_headers(*, for_child: bool = False) -> dict[str, str] | None:
    """Return what the propagators inject, or None if there is nothing."""
    if not is_enabled():
        return None
    headers: dict[str, str] = {}
    for propagator in _propagators(for_child):
        with suppress(Exception):  # propagators are user code
            propagator.inject(headers)
    return headers or None


@cache
def _configured_propagators() -> list[Any]:
    try:
        from opentelemetry import propagate
    except ValueError as error:  # OTEL_PROPAGATORS names one that is not installed
        logging.getLogger("telha_queue.worker").warning("jobs will carry no trace context: %s", error)
        return []
    return [propagate]


def _propagators(for_child: bool) -> list[Any]:
    """A task process may be configured differently from its worker, so both also use the W3C formats."""
    if not for_child:
        return _configured_propagators()
    from opentelemetry.baggage.propagation import W3CBaggagePropagator
    from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

    return [*_configured_propagators(), W3CBaggagePropagator(), TraceContextTextMapPropagator()]


def with_context(options: dict[str, Any]) -> dict[str, Any]:
    """Add the current context to the headers among the keyword arguments of `Queue.enqueue`, as far as it fits."""
    if (context := current_headers()) is None or not isinstance(own := options.get("headers") or {}, Mapping):
        return options
    headers = PropagatedHeaders(own)
    headers.own = own
    for name in sorted(context, key=lambda name: name == "baggage"):  # it must not displace a trace id
        if name in TRACE_HEADERS or name not in own:
            with suppress(InvalidArgument):  # the enqueue reports it
                if check.has_room_for_header(headers, name, context[name]):
                    headers[name] = context[name]
    return {**options, "headers": headers}


def base_context() -> Context | None:
    """Return the current context without its span, which would join all jobs to one trace."""
    if not is_enabled():
        return None
    from opentelemetry import trace

    return trace.set_span_in_context(trace.INVALID_SPAN)


@contextmanager
def extracted(headers: Mapping[str, str], base: Context | None, *, for_child: bool) -> Iterator[None]:
    """Run a block in the context `base`, extended by what the headers carry."""
    from opentelemetry import context

    current = base or context.Context()
    for propagator in _propagators(for_child):
        with suppress(Exception):  # any producer can write headers
            current = propagator.extract(dict(headers), current)
    token = context.attach(current)
    try:
        yield
    finally:
        context.detach(token)


def start_job_span(record: JobRecord, worker_id: str) -> Span:
    """Start the span of an attempt, as a child of the current one."""
    from opentelemetry import trace

    attributes: dict[str, Any] = {
        "messaging.system": SYSTEM,
        "messaging.operation.name": "process",
        "messaging.operation.type": "process",
        "messaging.destination.name": record.kind,
        "messaging.message.id": str(record.job_id),
        "messaging.client.id": worker_id,
        "telha.job.attempt": record.attempts + 1,
        "telha.scope": str(record.scope),
    }
    tracer = trace.get_tracer("telha_queue.worker")
    return tracer.start_span(f"process {record.kind}", kind=trace.SpanKind.CONSUMER, attributes=attributes)


def start_step_span(step_type: str, name: str, number: int) -> Span | None:
    """Start the span of a workflow's step, if tracing is active."""
    if not is_enabled():
        return None
    from opentelemetry import trace

    attributes: dict[str, Any] = {"telha.step.name": name, "telha.step.number": number}
    return trace.get_tracer("telha_queue.worker").start_span(f"{step_type} {name}", attributes=attributes)


def use_span(span: Span | None) -> AbstractContextManager[object]:
    """Make a span the current one, and leave its status to `end_span`."""
    if span is None:
        return nullcontext()
    from opentelemetry import trace

    return Unaware(trace.use_span(span))


def end_span(span: Span, outcome: Outcome) -> None:
    """End a span, as an error if the outcome is a failure."""
    if isinstance(outcome, Failed):
        from opentelemetry import trace

        name, message, _ = outcome.exceptions()[0]
        error_type = (name or "_OTHER") if outcome.cause == "error" else outcome.cause
        event = {"exception.type": error_type, "exception.message": message, "exception.stacktrace": outcome.error}
        span.add_event("exception", event)
        span.set_attribute("error.type", error_type)
        span.set_status(trace.Status(trace.StatusCode.ERROR, outcome.error.partition("\n")[0]))
    with suppress(Exception):  # span processors are user code
        span.end()


def flush(timeout_secs: float) -> None:
    """Export the spans that the SDK has buffered."""
    if is_enabled():
        from opentelemetry import trace

        if force_flush := getattr(trace.get_tracer_provider(), "force_flush", None):
            force_flush(int(timeout_secs * 1000))
