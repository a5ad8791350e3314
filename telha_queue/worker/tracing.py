"""OpenTelemetry spans for handlers, and trace propagation through job headers. Requires the `otel` extra.

Tracing is active only if the application has already imported OpenTelemetry. Attribute names follow the messaging
conventions of semconv 1.45, which are not yet stable, so they appear only in this file.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, nullcontext
from typing import Any

from telha_queue.job import JobRecord

SYSTEM = "telha_queue"
_HEADER_NAMES = ("traceparent", "tracestate")


def current_headers() -> dict[str, str] | None:
    """Return the current trace context as job headers, or None if there is none."""
    if not _is_enabled():
        return None
    from opentelemetry import propagate

    headers: dict[str, str] = {}
    propagate.inject(headers)
    return _trace_headers(headers) or None


def span(record: JobRecord, worker_id: str | None) -> AbstractContextManager[None]:
    """Return a span to wrap a handler in, or a no-op if tracing is inactive or `worker_id` is None."""
    return _consumer_span(record, worker_id) if worker_id is not None and _is_enabled() else nullcontext()


def _is_enabled() -> bool:
    return "opentelemetry.trace" in sys.modules


@contextmanager
def _consumer_span(record: JobRecord, worker_id: str) -> Iterator[None]:
    """Open a child of the span that enqueued the job. Exceptions are recorded and propagate."""
    from opentelemetry import propagate, trace

    tracer = trace.get_tracer("telha_queue.worker")
    context = propagate.extract(_trace_headers(record.headers))
    attributes: dict[str, Any] = {
        "messaging.system": SYSTEM,
        "messaging.operation.type": "process",
        "messaging.destination.name": record.kind,
        "messaging.message.id": str(record.job_id),
        "messaging.consumer.group.name": worker_id,
        "telha.job.attempt": record.attempts + 1,
        "telha.scope": str(record.scope),
    }
    with tracer.start_as_current_span(
        f"process {record.kind}", context=context, kind=trace.SpanKind.CONSUMER, attributes=attributes
    ):
        yield


def _trace_headers(headers: Mapping[str, str]) -> dict[str, str]:
    return {name: headers[name] for name in _HEADER_NAMES if name in headers}
