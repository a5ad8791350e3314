"""A handler's span is a child of the span that enqueued its job, regardless of the thread it runs in."""

from __future__ import annotations

import asyncio
import sys
from contextlib import contextmanager
from functools import cache

import pytest

from telha_queue import App, JobState, Scope
from telha_queue.schedules import set_schedule
from telha_queue.tasks import tracing
from telha_queue.worker import Job, Permanent, Released, Worker, task
from telha_queue.workflows import AsyncFlow, Flow

ACME = Scope.named("acme")
sdk = pytest.importorskip("opentelemetry.sdk.trace")
baggage, context, trace = (pytest.importorskip(f"opentelemetry.{name}") for name in ("baggage", "context", "trace"))


@pytest.fixture(scope="session")  # the provider can be set once per process, and test modules may be interleaved
def spans():
    from opentelemetry.sdk.trace.export import SimpleSpanProcessor
    from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter

    exporter = InMemorySpanExporter()
    provider = sdk.TracerProvider()
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    trace.set_tracer_provider(provider)
    return exporter


@pytest.mark.parametrize("is_async", [False, True])
def test_trace_context_propagates_to_handler(queue, start_worker, wait_until, spans, is_async):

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


@pytest.mark.quick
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


def test_span_records_failure_in_a_child_process(queue, start_worker, wait_until, spans):
    spans.clear()
    bad_in_a_process.enqueue(queue, ACME)
    start_worker(bad_in_a_process)
    wait_until(spans.get_finished_spans)
    [span] = spans.get_finished_spans()
    assert (span.status.is_ok, span.attributes["error.type"]) == (False, "KeyError")


@pytest.mark.quick
def test_trace_context_does_not_count_against_header_limits(queue, spans):

    headers = {f"{n:02}": "v" * 62 for n in range(16)}
    full = task("x")(lambda job: None).options(headers=headers)
    with trace.get_tracer("test").start_as_current_span("request"):
        jobs = [full.enqueue(queue, ACME), *queue.enqueue_many(ACME, [full.spec()])]
    assert [set(job.headers) for job in jobs] == [{*headers, "traceparent"}] * 2


@pytest.fixture
def app():
    app = App("unused")
    with app.testing():
        yield app


@contextmanager
def with_baggage(name, value):
    token = context.attach(baggage.set_baggage(name, value))
    try:
        yield
    finally:
        context.detach(token)


def report_context(job: Job) -> None:
    job.stats(f"{sorted(baggage.get_all())} {trace.get_current_span().get_span_context().span_id}")
    context.attach(baggage.set_baggage("leaked", "yes"))


async def report_context_async(job: Job) -> None:
    report_context(job)


in_process = task("x", process=True)(report_context)


@pytest.mark.parametrize(
    "handler",
    [task("x")(report_context), task("x")(report_context_async), in_process],
)
def test_handler_has_baggage_of_its_producer_and_worker_only(queue, start_worker, spans, handler):
    spans.clear()
    with with_baggage("tenant", "acme"):
        handler.enqueue(queue, ACME)
    handler.enqueue(queue, ACME)
    with with_baggage("region", "eu"), trace.get_tracer("test").start_as_current_span("startup"):
        assert start_worker(handler, concurrency=1).wait_idle()
    expected = ["region", "tenant"], ["region"]
    for job, span, names in zip(queue.list(), spans.get_finished_spans()[:2], expected, strict=True):
        assert f"{names} {span.context.span_id}" in [event.detail for event in job.events]
        assert span.parent is None


def test_missing_propagator_does_not_fail_an_enqueue(queue, spans, monkeypatch, caplog):
    monkeypatch.setattr(tracing, "_configured_propagators", cache(tracing._configured_propagators.__wrapped__))
    monkeypatch.setenv("OTEL_PROPAGATORS", "missing")
    monkeypatch.delitem(sys.modules, "opentelemetry.propagate", raising=False)
    monkeypatch.delattr("opentelemetry.propagate", raising=False)
    with trace.get_tracer("test").start_as_current_span("request"):
        assert not task("x")(lambda job: None).enqueue(queue, ACME, b"").headers
        assert "traceparent" in tracing.current_headers(for_child=True)
    assert caplog.text.count("no trace context") == 1


@pytest.mark.quick
def test_baggage_stays_out_of_full_headers_and_schedules(queue, spans):
    handler = task("x")(report_context).options(headers={"own": "1"})
    with with_baggage("large", "x" * 2000):
        assert handler.enqueue(queue, ACME).headers == {"own": "1"}
    with with_baggage("tenant", "acme"):
        assert set_schedule(queue, ACME, "daily", handler.spec(), cron="0 0 * * *").definition.job.headers == {
            "own": "1"
        }


def test_overlapping_steps_get_spans_of_their_own(app, spans):
    spans.clear()

    async def branches(flow: AsyncFlow) -> None:
        is_stored = asyncio.Event()

        async def slow() -> None:
            await is_stored.wait()
            trace.get_tracer("test").start_span("inner").end()

        async def quick() -> None:
            await flow.step("quick", int)
            is_stored.set()

        await asyncio.gather(flow.step("slow", slow), quick())

    app.workflow("w")(branches).enqueue()
    with Worker(app.queue, tasks=app.tasks) as worker:
        assert worker.wait_idle()
    ended = {span.name: span for span in spans.get_finished_spans()}
    steps = ended["step quick"], ended["step slow"]
    assert [span.attributes["telha.step.number"] for span in steps] == [1, 2]
    assert {span.parent.span_id for span in steps} == {ended["process w"].context.span_id}
    assert ended["inner"].parent.span_id == ended["step slow"].context.span_id


@pytest.mark.parametrize("is_async", [False, True])
def test_steps_that_run_get_spans(app, spans, is_async):
    spans.clear()

    def fetch() -> None:
        trace.get_tracer("test").start_span("inner").end()

    def plain(flow: Flow) -> None:
        flow.step("fetch", fetch)
        flow.wait("go")
        flow.step("parse", int, "x")

    async def coroutine(flow: AsyncFlow) -> None:
        await flow.step("fetch", fetch)
        await flow.wait("go")
        await flow.step("parse", int, "x")

    run = app.workflow("w", max_attempts=1)(coroutine if is_async else plain).enqueue()
    with Worker(app.queue, tasks=app.tasks) as worker:
        assert worker.wait_idle()
        run.signal("go")
        assert worker.wait_idle()
    ended = [span for span in spans.get_finished_spans() if "telha" not in span.name]
    assert [span.name for span in ended if span.status.is_ok] == [
        "inner",
        "step fetch",
        "wait go",
        "process w",
        "wait go",
    ]
    assert [span.name for span in ended if not span.status.is_ok] == ["step parse", "process w"]
    assert (ended[0].parent, ended[1].parent) == (ended[1].context, ended[3].context)


def test_span_status_is_the_outcome(app, spans):
    spans.clear()

    @app.task("released")
    def released() -> None:
        raise Released(delay_secs=60)

    @app.task("unstorable")
    def unstorable() -> int:
        return "seven"

    released.enqueue()
    unstorable.enqueue()
    with Worker(app.queue, tasks=app.tasks) as worker:
        assert worker.wait_idle()
    statuses = {span.name: span.status.is_ok for span in spans.get_finished_spans()}
    assert statuses == {"process released": True, "process unstorable": False}
