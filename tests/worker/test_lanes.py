"""Lane reservations and borrowing, including under random workloads."""

from __future__ import annotations

import threading
from collections import Counter
from contextlib import closing

import pytest
from hypothesis import given
from hypothesis import strategies as st

from telha_queue import App, Exact, Flow, Scope
from telha_queue.errors import ConfigError
from telha_queue.worker import Job, task
from telha_queue.worker.lanes import Lane, Permits
from tests.polling import TIMEOUT_SECS

pytestmark = pytest.mark.quick

KINDS = ("a", "b", "c")


@st.composite
def lane_settings(draw):
    lanes = [
        Lane(kind, [kind], draw(st.integers(1, 4)), borrow=draw(st.booleans()))
        for kind in draw(st.sets(st.sampled_from(KINDS[:2])))
    ]
    min_general = 0 if any(lane.borrow for lane in lanes) else 1
    return lanes, sum(lane.reserved for lane in lanes) + draw(st.integers(min_general, 4))


class Simulation:
    """Models a queue of job kinds and assigns permits in the same order as the poller."""

    def __init__(self, permits):
        self.permits = permits
        self.waiting = []
        self.running = []

    def fill(self):
        for share in self.permits.shares:
            while self.permits.available(share) and (kind := next((k for k in self.waiting if k in share.kinds), None)):
                self.waiting.remove(kind)
                self.permits.acquire(share, 1)
                self.running.append((share, kind))

    def finish(self, number):
        share, _ = self.running.pop(number % len(self.running))
        self.permits.release(share, 1)


@given(
    lane_settings(),
    st.lists(st.one_of(st.sampled_from(KINDS), st.integers(0, 99)), max_size=60),
)
def test_busy_lane_gets_its_reservation(worker, steps):
    lanes, concurrency = worker
    model = Simulation(Permits(concurrency, lanes, KINDS))
    for step in steps:
        if isinstance(step, str):
            model.waiting.append(step)
        elif model.running:
            model.finish(step)
        model.fill()
        assert len(model.running) <= concurrency
        running, waiting = Counter(kind for _, kind in model.running), Counter(model.waiting)
        lent = any(lane.lends for lane in model.permits.lanes)
        for lane in lanes:
            if waiting[lane.name] and not lane.borrow:
                assert running[lane.name] >= lane.reserved
            if waiting[lane.name]:  # a permit may still be on loan, but none is idle
                assert model.permits.available(model.permits.general) == 0
                assert next(s for s in model.permits.lanes if s.name == lane.name).free == 0
        idle = concurrency - len(model.running)
        if waiting["c"] and not lent:  # only reserved permits are idle
            assert idle == sum(share.free for share in model.permits.lanes)
        if waiting["c"] and all(lane.borrow for lane in lanes):
            assert idle == 0


@given(st.lists(st.integers(0, 99), min_size=2, max_size=2))
def test_borrowed_permits_are_repaid_first(choices):
    model = Simulation(Permits(4, [Lane("a", ["a"], 2, borrow=True)], KINDS))
    model.waiting = ["b"] * 50
    model.fill()
    assert [kind for _, kind in model.running] == ["b"] * 4
    model.waiting += ["a", "a"]  # last in queue order
    for running, number in enumerate(choices, start=1):
        model.finish(number % (5 - running))  # one of the "b" jobs
        model.fill()
        assert [kind for _, kind in model.running].count("a") == running


def test_borrowed_permit_preserves_prefetch_order(queue, start_worker):
    """A borrowed permit goes to the oldest prefetched job, not to a newly leased one."""
    proceed, order = threading.Event(), []

    @task("hang")
    def hang(job: Job) -> None:
        proceed.wait(20)

    @task("b")
    def b(job: Job) -> None:
        order.append(int(job.payload))
        if len(order) == 6:
            proceed.set()

    @task("a")
    def a(job: Job) -> None: ...

    hang.enqueue(queue, Scope.SYSTEM)
    queue.enqueue_many(Scope.SYSTEM, [b.spec(b"%d" % n) for n in range(6)])
    worker = start_worker(hang, b, a, concurrency=2, prefetch=2, lanes=[Lane("a", ["a"], 1, borrow=True)])
    assert worker.wait_idle()
    assert order == sorted(order)


def test_lane_matches_filters_and_general_share_takes_all_kinds():
    permits = Permits(3, [Lane("extraction", ["ext", Exact("b")], 2)], ["extract", "ext", "b", "bb", "c"])
    [lane] = permits.lanes
    assert lane.kinds == ("extract", "ext", "b")
    assert permits.general.kinds == ("extract", "ext", "b", "bb", "c")
    assert [permits.available(share) for share in permits.shares] == [2, 1]


@pytest.mark.parametrize(
    ("concurrency", "lanes"),
    [
        (0, []),
        (True, []),
        (10_001, []),
        (4, [Lane("a", ["a"], 5)]),
        (4, [Lane("a", ["a"], 3), Lane("b", ["b"], 2)]),
        (4, [Lane("a", ["a"], 1), Lane("a", ["b"], 1)]),
        (4, [Lane("general", ["a"], 1)]),
        (4, [Lane("a", ["a"], 0)]),
        (4, [Lane("a", ["unknown"], 1)]),
        (4, [Lane("a", "a", 1)]),
    ],
)
def test_invalid_lane_settings_are_rejected(concurrency, lanes):
    with pytest.raises(ConfigError):
        Permits(concurrency, lanes, KINDS)


def test_kind_without_a_permit_is_rejected():
    with pytest.raises(ConfigError, match="jobs of report would never run; raise concurrency"):
        Permits(2, [Lane("mail", ["mail"], 2)], ["mail", "report"])
    for lane in Lane("mail", ["mail"], 2, borrow=True), Lane("mail", ["mail"], 1):
        permits = Permits(2, [lane], ["mail", "report"])
        assert permits.available(permits.general) > 0


def test_control_jobs_run_although_lanes_reserve_every_permit(tmp_path):
    app = App(tmp_path / "jobs")

    @app.workflow
    def approval(flow: Flow) -> str:
        return flow.wait("answer")

    with closing(app), app.worker(concurrency=1, lanes=[Lane("flows", ["approval"], 1)]):
        handle = approval.enqueue()
        handle.signal("answer", "yes")
        assert handle.result(TIMEOUT_SECS) == "yes"
