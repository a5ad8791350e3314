"""A handler's span is a child of the span that enqueued its job, regardless of the thread it runs in."""

from __future__ import annotations

import pytest

from telha_queue import JobState, Scope
from telha_queue.worker import Job, Permanent, task

ACME = Scope.named("acme")
sdk = pytest.importorskip("opentelemetry.sdk.trace")


@pytest.fixture(scope="session")  # the provider can be set once per process, and test modules may be interleaved
def spans():
    from opentelemetry import trace
    from opentelemetry.sdk.trace.export import SimpleSpanProcessor
    from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter

    exporter = InMemorySpanExporter()
    provider = sdk.TracerProvider()
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    trace.set_tracer_provider(provider)
    return exporter


@pytest.mark.parametrize("is_async", [False, True])
def test_trace_context_propagates_to_handler(queue, start_worker, wait_until, spans, is_async):
    from opentelemetry import trace

    spans.clear()
    trace_ids = []

    def plain(job: Job) -> None:
        trace_ids.append(trace.get_current_span().get_span_context().trace_id)

    async def coroutine(job: Job) -> None:
        plain(job)

    handler = task("x")(coroutine if is_async else plain)
    with trace.get_tracer("test").start_as_current_span("request") as request:
        job = handler.enqueue(queue, ACME)
        queue.enqueue_many(ACME, [handler.spec()])
    start_worker(handler)
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == 2)
    wait_until(lambda: len(spans.get_finished_spans()) == 3)
    assert trace_ids == [request.get_span_context().trace_id] * 2
    process = [span for span in spans.get_finished_spans() if span.name == "process x"]
    assert [span.parent.span_id for span in process] == [request.get_span_context().span_id] * 2
    assert process[0].attributes["messaging.destination.name"] == "x"
    assert str(job.job_id) in {span.attributes["messaging.message.id"] for span in process}


def test_span_records_handler_exception(queue, start_worker, wait_until, spans):
    spans.clear()

    @task("bad")
    def bad(job: Job) -> None:
        raise Permanent("no")

    bad.enqueue(queue, ACME)
    start_worker(bad)
    wait_until(lambda: len(spans.get_finished_spans()) == 1)
    [span] = spans.get_finished_spans()
    assert not span.status.is_ok
    assert span.events[0].name == "exception"
    assert span.attributes["error.type"] == "Permanent"
    assert span.attributes["messaging.operation.name"] == "process"
    assert queue.list()[0].events[1].detail.endswith(span.attributes["messaging.client.id"])


@task("bad in a process", process=True)
def bad_in_a_process(job: Job) -> None:
    raise KeyError("no")


@pytest.mark.matrix
def test_span_records_failure_in_a_child_process(queue, start_worker, wait_until, spans):
    spans.clear()
    bad_in_a_process.enqueue(queue, ACME)
    start_worker(bad_in_a_process)
    wait_until(spans.get_finished_spans)
    [span] = spans.get_finished_spans()
    assert (span.status.is_ok, span.attributes["error.type"]) == (False, "KeyError")


def test_trace_context_does_not_count_against_header_limits(queue, spans):
    from opentelemetry import trace

    headers = {f"{n:02}": "v" * 62 for n in range(16)}
    full = task("x")(lambda job: None).options(headers=headers)
    with trace.get_tracer("test").start_as_current_span("request"):
        jobs = [full.enqueue(queue, ACME), *queue.enqueue_many(ACME, [full.spec()])]
    assert [set(job.headers) for job in jobs] == [{*headers, "traceparent"}] * 2
