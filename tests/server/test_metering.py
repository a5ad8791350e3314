"""Costs, overrides, cooldowns and debouncing through a server: tokens, malformed requests and older servers."""

from __future__ import annotations

from contextlib import ExitStack
from functools import partial

import grpc
import pytest

from telha_queue import JobSpec, JobState, Scope, Unique, connect
from telha_queue.errors import InvalidArgument, JobNotFound, LeaseConflict, PermissionDenied
from telha_queue.job import Lease
from telha_queue.limits import LimitOverride
from telha_queue.server.access import Permission
from telha_queue.wire import messages
from telha_queue.wire.messages import CALLS
from telha_queue.worker import Job, Throttled, Worker, task
from tests.polling import wait_until
from tests.server.conftest import ACME, GLOBEX
from tests.server.test_permissions import session_of

READ, WRITE, ENQUEUE, LEASE, ADMIN = Permission
SECOND_US = 1_000_000
BUDGET = 100, 60


@pytest.fixture
def address(serve):
    return serve(grpc="127.0.0.1:0", http=None).listeners[-1].address


@pytest.fixture
def tenant(address, make_token):
    """tenant(*permissions): a client whose token covers only acme."""
    with ExitStack() as stack:
        yield lambda *may: stack.enter_context(connect(address, token=make_token("bob", ACME, permissions=may)))


@pytest.fixture
def queue(queue):
    if hasattr(queue._engine, "transport"):
        pytest.skip("a server never serves the queue of another")
    return queue


def cooling(queue):
    return {limit.name for limit in queue.limits() for key in queue.limit_usage(limit.name) if key.cooldown_until}


def test_lease_permission_suffices_to_report_a_cost_and_throttle(jobs, tenant):
    jobs.set_limit("llm", by="scope", cost_rate=BUDGET)
    jobs.enqueue(ACME, "embed", cost=60)
    worker, until = tenant(LEASE), jobs.now_us() + 30 * SECOND_US
    lease = worker.lease_next(ACME, worker_id="w")
    assert (lease.cost, worker.limits()[0].cost_rate) == (60, BUDGET)
    worker.report_cost(lease, 0)
    assert worker.throttle(lease, 30).not_before == until
    assert [(key.cost, key.cooldown_until) for key in jobs.limit_usage("llm")] == [(0, until)]
    with pytest.raises(LeaseConflict):
        worker.throttle(lease, 600)
    assert jobs.limit_usage("llm")[0].cooldown_until == until


def test_worker_with_only_the_lease_permission(jobs, tenant, caplog):
    @task("embed")
    def embed(job: Job) -> None:
        job.report_cost(10)
        if job.payload:
            raise Throttled(delay_secs=30)

    jobs.set_limit("llm", by="scope", cost_rate=BUDGET)
    jobs.enqueue_many(ACME, [JobSpec("embed", payload, cost=60) for payload in (b"", b"429", b"")])
    worker = Worker(tenant(LEASE), tasks=[embed], scope=ACME, concurrency=1)
    worker.start()
    try:
        wait_until(lambda: cooling(jobs))
    finally:
        worker.stop()
    assert [(key.cost, key.running) for key in jobs.limit_usage("llm")] == [(20, 0)]
    assert [jobs.counts(ACME)[state] for state in (JobState.COMPLETED, JobState.PENDING)] == [1, 2]
    assert [record.message for record in caplog.records if record.levelname == "ERROR"] == []


@pytest.mark.quick
@pytest.mark.parametrize("named", [None, "llm"])
@pytest.mark.parametrize(
    ("options", "is_own"),
    [
        ({"by": "scope"}, True),
        ({"by": "group"}, True),
        ({"by": "kind", "scope": ACME}, True),
        ({"scope": ACME}, True),
        ({"by": "kind"}, False),
        ({}, False),
    ],
)
def test_throttle_holds_back_no_other_tenant(queue, options, is_own, named):
    queue.set_limit("llm", cost_rate=BUDGET, **options)
    for scope in (ACME, ACME, GLOBEX):
        queue.enqueue(scope, "embed", group="g")
    session = session_of(queue, frozenset({ACME}), LEASE)
    session.throttle(session.lease_next(ACME, worker_id="w"), 30, limit=named)
    assert cooling(queue) == ({"llm"} if is_own else set())
    assert [(pause.scope, pause.kind) for pause in queue.paused()] == ([] if is_own else [(ACME, "embed")])
    assert [job.scope for job in queue.lease_many(None, 9, worker_id="w")] == [GLOBEX]


@pytest.mark.quick
def test_throttle_with_all_scopes_holds_a_shared_key(queue):
    queue.set_limit("llm", cost_rate=BUDGET)
    queue.enqueue(ACME, "embed")
    session = session_of(queue, None, LEASE)
    session.throttle(session.lease_next(ACME, worker_id="w"), 30)
    assert (cooling(queue), queue.paused()) == ({"llm"}, [])


@pytest.mark.quick
def test_throttle_does_not_reveal_a_foreign_job(queue):
    queue.set_limit("llm", scope=GLOBEX, cost_rate=BUDGET)
    forged = Lease(ACME, queue.enqueue(GLOBEX, "embed").job_id, "w", 1)
    for name in (None, "llm", "missing"):
        with pytest.raises(JobNotFound):
            session_of(queue, frozenset({ACME}), LEASE).throttle(forged, 30, limit=name)


@pytest.mark.parametrize("by", ["scope", "group"])
def test_tenant_pages_through_only_its_own_overrides(queue, by):
    scopes = [Scope(number.to_bytes(16) + space.to_bytes(16)) for number in (1, 2) for space in range(3)]
    groups = [None] if by == "scope" else ["a", "b", "c"]
    queue.set_limit("llm", by=by, running=1)
    for scope in scopes[:-1]:
        for group in groups:
            queue.set_limit_override("llm", scope=scope, group=group, running=2)
    own = [scopes[0], scopes[2], scopes[3], scopes[5]]
    expected = [LimitOverride(scope, group, 2) for scope in own[:-1] for group in groups]
    read = partial(session_of(queue, frozenset(own), READ).limit_overrides, "llm")
    for start, after in enumerate([None, *expected]):
        assert read(limit=2, after=after) == expected[start : start + 2]
    assert read(after=LimitOverride(scopes[1], None)) == expected[len(groups) :]


def test_tenant_sees_nothing_of_keys_that_span_scopes(jobs, tenant):
    for name, scope in {"own": ACME, "foreign": GLOBEX, "shared": None}.items():
        jobs.set_limit(name, scope=scope, by="kind", cost_rate=BUDGET)
        jobs.set_limit_override(name, kind="embed", cost_rate=(7, 1.5))
        jobs.cool_down(name, 30, kind="embed")
    client, override = tenant(READ), LimitOverride(None, "embed", cost_rate=(7, 1.5))
    assert (client.limit_overrides("own"), client.limit_usage("own")[0].override) == ([override], override)
    for name in ("foreign", "shared", "missing"):
        assert (client.limit_overrides(name), client.limit_usage(name)) == ([], [])


@pytest.mark.parametrize("scope", [ACME, GLOBEX], ids=["own", "foreign"])
def test_job_that_room_is_kept_for_is_named_only_to_its_tenant(jobs, tenant, scope):
    jobs.set_limit("llm", cost_rate=BUDGET)
    large, job = jobs.enqueue(scope, "large", cost=90), jobs.enqueue(ACME, "small", cost=20)
    [reason] = tenant(READ).why_waiting(job)
    assert (reason.reason, reason.jobs) == ("cost", (large.job_id,) if scope == ACME else ())


def test_debouncing_another_job_needs_what_coalescing_needs(queue):
    options = {"unique": Unique.debounce("doc", 60), "delay_secs": 600, "cost": 5}
    producer = session_of(queue, None, ENQUEUE)
    first = producer.enqueue(ACME, "index", b"1", **options)
    assert (first.not_before, first.cost) == (first.created_at + 60 * SECOND_US, 5)
    with pytest.raises(PermissionDenied, match="write:work_item or lease"):
        producer.enqueue(ACME, "index", b"2", **options)
    with pytest.raises(InvalidArgument, match="requires max_wait_secs"):
        producer.enqueue(ACME, "index", b"2", unique=Unique("doc", on_conflict="debounce"))
    assert queue.get(ACME, first.job_id).payload == b"1"
    session_of(queue, None, ENQUEUE, LEASE).enqueue(ACME, "index", b"3", **options)
    assert queue.get(ACME, first.job_id).payload == b"3"


def test_malformed_requests_change_nothing(jobs, address, assert_rejected):
    jobs.set_limit("llm", by="scope", cost_rate=BUDGET)
    jobs.enqueue(ACME, "embed")
    job = jobs.lease_next(ACME, worker_id="w")
    lease = {"scope_key": ACME.key, "job_id": job.job_id.bytes, "worker_id": "w", "lease_generation": 1}
    acme, key = {"scope": {"name": "acme"}}, {"name": "llm", "scope": {"name": "acme"}}
    debounce = {"key": "k", "on_conflict": "debounce"}
    state = lambda: (jobs.limits(), jobs.limit_overrides("llm"), jobs.limit_usage("llm"), jobs.paused())  # noqa: E731
    before = state()
    with grpc.insecure_channel(address) as channel:
        for name, fields, message in [
            ("EnqueueMetered", {**acme, "job": {"kind": "x", "cost": 2**64 - 1}}, "cost must be"),
            ("Enqueue", {**acme, "job": {"kind": "x", "unique": debounce}}, "requires max_wait_secs"),
            ("Enqueue", {**acme, "job": {"kind": "x", "unique": {**debounce, "max_wait_us": -1}}}, "max_wait_secs"),
            ("Enqueue", {**acme, "job": {"kind": "x", "unique": {"key": "k", "max_wait_us": 1}}}, "applies only to"),
            ("EnqueueManyMetered", {**acme, "packed": b"\0\1\0\0\0\0\x80x"}, "truncated"),
            ("SetLimitMetered", {"name": "llm", "cost_rate": {}}, "cost_rate's cost"),
            ("SetLimitMetered", {"name": "llm", "cost_rate": {"cost": 1}}, "cost_rate's window"),
            ("PauseMetered", {**acme, "duration_us": 0}, "duration must be positive"),
            ("SetLimitOverride", key, "nothing to override"),
            ("SetLimitOverride", {**key, "running": 1}, "has no running"),
            ("SetLimitOverride", {"name": "llm", "cost_rate": {"cost": 1, "window_us": 1}}, "only the scope"),
            ("RemoveLimitOverride", {**key, "kind": "x"}, "only the scope"),
            ("LimitOverrides", {"name": "llm", "limit": 1001}, "limit must be"),
            ("LimitOverrides", {"name": "llm", "after": {"scope": {"key": b"short"}}}, "32 bytes"),
            ("CoolDown", {**key, "duration_us": -1}, "secs must be"),
            ("CoolDown", {"name": "missing", "duration_us": 1}, "no limit named"),
            ("ReportCost", {"cost": 1}, "lease is missing"),
            ("ReportCost", {"lease": lease, "cost": 2**64 - 1}, "cost must be"),
            ("Throttle", {"lease": lease, "delay_us": 86_401 * SECOND_US}, "at most 86400"),
            ("Throttle", {"lease": lease, "delay_us": 1, "limit": ""}, "limit name"),
        ]:
            request = getattr(messages, CALLS[name].request_descriptor.name)(**fields)
            with assert_rejected(jobs, grpc.RpcError, case=f"{name} {fields}") as caught:
                channel.unary_unary(CALLS[name].path)(request.SerializeToString())
            assert (caught.value.code(), message in caught.value.details()) == (grpc.StatusCode.INVALID_ARGUMENT, True)
    assert state() == before
