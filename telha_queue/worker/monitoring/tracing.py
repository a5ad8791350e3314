"""OpenTelemetry spans for handlers, and trace propagation through job headers. Requires the `otel` extra.

Tracing is active only if the application has already imported OpenTelemetry. Attribute names follow the messaging
conventions of semconv 1.45, which are not yet stable, so they appear only in this file.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, nullcontext
from typing import Any

from telha_queue.config import MAX_HEADERS_BYTES, TRACE_HEADERS
from telha_queue.job import JobRecord
from telha_queue.worker.execution.outcome import Failed, Outcome

SYSTEM = "telha_queue"
_NO_SPAN = nullcontext()


def current_headers() -> dict[str, str] | None:
    """Return the current trace context as job headers, or None if there is none."""
    if not is_enabled():
        return None
    from opentelemetry import propagate

    headers: dict[str, str] = {}
    propagate.inject(headers)
    headers = _trace_headers(headers)
    if sum(len(name) + len(value) for name, value in headers.items()) > MAX_HEADERS_BYTES:
        headers.pop("tracestate", None)  # optional vendor data
    return headers or None


def with_context(options: dict[str, Any]) -> dict[str, Any]:
    """Add the current trace context to the headers among the keyword arguments of `Queue.enqueue`."""
    context = current_headers()
    return options if context is None else {**options, "headers": {**(options.get("headers") or {}), **context}}


def span(record: JobRecord, worker_id: str | None) -> AbstractContextManager[None]:
    """Return a span to wrap a handler in, or a no-op if tracing is inactive or `worker_id` is None."""
    return _consumer_span(record, worker_id) if worker_id is not None and is_enabled() else _NO_SPAN


def record_outcome(outcome: Outcome) -> None:
    """Mark the current span as failed if a child process failed, which raises nothing here."""
    if isinstance(outcome, Failed) and is_enabled():
        from opentelemetry import trace

        summary = outcome.error.partition("\n")[0]
        name = summary.partition(":")[0]
        exception_type = "_OTHER" if " " in name else name  # OpenTelemetry's fallback, for text that names no class
        error_type = exception_type if outcome.cause == "error" else outcome.cause
        current = trace.get_current_span()
        current.set_attribute("error.type", error_type)
        current.set_status(trace.Status(trace.StatusCode.ERROR, summary))


def is_enabled() -> bool:
    """Return True if the application has imported OpenTelemetry."""
    return "opentelemetry.trace" in sys.modules


@contextmanager
def _consumer_span(record: JobRecord, worker_id: str) -> Iterator[None]:
    """Open a child of the span that enqueued the job. Exceptions are recorded and propagate."""
    from opentelemetry import propagate, trace

    tracer = trace.get_tracer("telha_queue.worker")
    context = propagate.extract(_trace_headers(record.headers))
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
    with tracer.start_as_current_span(
        f"process {record.kind}", context=context, kind=trace.SpanKind.CONSUMER, attributes=attributes
    ) as current:
        try:
            yield
        except BaseException as error:
            current.set_attribute("error.type", type(error).__qualname__)
            raise


def _trace_headers(headers: Mapping[str, str]) -> dict[str, str]:
    return {name: headers[name] for name in TRACE_HEADERS if name in headers}
