"""Children: results, failures, cancellation, retention and full backlogs."""

import json
from collections import Counter
from unittest.mock import Mock
from uuid import UUID

import pytest

from telha_queue import App, JobSpec, JobState, Scope
from telha_queue.config import PURGE_SETTINGS, WAKE_KIND
from telha_queue.data import STEPS_FAMILY
from telha_queue.engines.postgres import reaping
from telha_queue.errors import JobNotFound, PermissionDenied
from telha_queue.render.workflows import listed_wait
from telha_queue.testing import run_due
from telha_queue.worker import JSON, Job, Permanent, task
from telha_queue.workflows import CONTROL_TASKS, ChildFailed, TaskSpec, child_of, parent_id, retry_from
from telha_queue.workflows.gather import Gather
from telha_queue.workflows.replay import Replay
from telha_queue.workflows.status import read_status
from tests.workflows.harness import ACME, DEATH, Calls, Run, child, crash, workflow_task

in_one_write = pytest.mark.parametrize("start", ["one write"], indirect=True)


def use_general_path(monkeypatch):
    monkeypatch.setattr(Gather, "_start_and_suspend", lambda self: None)


@pytest.fixture(autouse=True, params=["one write", "general"])
def start(request, monkeypatch):
    """Run each test with and without the shortcut that starts a gather and suspends its workflow in one write."""
    if request.param == "general":
        use_general_path(monkeypatch)


@pytest.fixture
def calls():
    return Calls()


@pytest.fixture
def echo(calls):
    return task("echo", codec=JSON, keeps_result=True)(lambda job, name: calls(name))


def gathers(echo, names):
    return lambda flow: flow.gather("all", (child(echo, name) for name in names))


def states(queue, kind):
    return sorted(job.dead_reason or str(job.state) for job in queue.list(ACME, kinds=kind, limit=1000))


def test_results_are_in_order_and_replayed(queue, clock, calls, echo):
    def flow_function(flow):
        results = gathers(echo, "abc")(flow)
        flow.sleep("pause", 1)
        return results

    run = Run(queue, flow_function, echo)
    calls.errors["a"] = [OSError()]
    assert run.run().attempts == 0
    [step] = run.steps
    assert (step.children, step.ended_at) == (3, None)
    assert parent_id(child_of(queue, run.record, step, 2)) == run.job_id
    clock.advance(10)
    run.run()
    queue.purge(ACME, [job.job_id for job in queue.list(ACME, kinds="echo")])
    clock.advance(1)
    assert (run.result(), calls) == (["a", "b", "c"], ["a", "b", "c", "a"])
    assert set(states(queue, WAKE_KIND)) == {"completed"}


def after_call(calls, flow_function):
    """Return a workflow function that first makes a call outside any step."""
    return lambda flow: calls("before") and flow_function(flow)


@pytest.mark.quick
def test_starting_a_gather_resets_the_attempts(queue, clock, calls, echo):
    calls.errors["before"] = [OSError()]
    run = Run(queue, after_call(calls, gathers(echo, "a")), echo)
    assert run.run(tasks=[]).attempts == 1
    clock.advance(60)
    assert (run.run(tasks=[]).attempts, states(queue, "echo")) == (0, ["pending"])


@pytest.mark.quick
def test_retry_before_a_gather_does_not_rerun_its_dead_children(queue, calls, echo):
    calls.errors.update(before=[Permanent()], a=[Permanent()])
    run = Run(queue, after_call(calls, gathers(echo, "a")), echo)
    run.run()
    run.retry()
    assert (run.run().dead_reason, calls.count("a")) == ("not_retryable", 1)


@in_one_write
@pytest.mark.parametrize("count", [1, 33])
@pytest.mark.parametrize("partial", [False, True])
def test_both_paths_store_the_same_rows(make_queue, clock, calls, echo, monkeypatch, count, partial):
    """Only the wake job differs, which waits for either the last child or all of them."""

    def flow_function(flow):
        return flow.gather("all", [child(echo, str(number)) for number in range(count)], partial=partial)

    def headers_of(job):
        return {**job.headers, "traceparent": None}  # it differs once an earlier test has enabled tracing

    def stored(run):
        record = run.run(tasks=[])
        [step] = run.steps
        children = [child_of(run.queue, record, step, position) for position in range(count)]
        rows = run.queue.data(STEPS_FAMILY).scan()
        controls = [job.kind for job in run.queue.list(ACME) if job.kind not in ("flow", "echo")]
        return {
            "rows": [(key.replace(run.job_id.bytes, b""), value) for key, value in rows],
            "workflow": (record.state, record.attempts, record.crashes, record.not_before),
            "children": [(job.kind, job.payload, job.priority, job.state, headers_of(job)) for job in children],
            "controls": sorted(controls),
        }

    monkeypatch.setattr("telha_queue.workflows.gather.new_generation", lambda: 7)
    shortcut, general = runs = [Run(make_queue(), after_call(calls, flow_function), echo) for _ in range(2)]
    for run in runs:
        calls.errors["before"] = [Permanent()]
        run.run()
        run.retry()
    clock.advance(1)
    expected = stored(shortcut)
    use_general_path(monkeypatch)
    assert stored(general) == expected
    assert len(expected["rows"]) > 1


def test_more_children_than_fit_in_a_transaction(queue, calls, echo):
    names = [str(number) for number in range(2100)]
    run = Run(queue, gathers(echo, names), echo)
    assert (run.result(), calls) == (names, names)
    assert run.record.lease_generation == 2
    queue.purge(ACME, [run.job_id])
    assert queue.data(STEPS_FAMILY).scan() == []


def test_large_payloads_and_results(queue, echo):
    names = [f"{number:900000}" for number in range(20)]
    assert Run(queue, lambda flow: gathers(echo, names)(flow) == names, echo).result()


@pytest.mark.quick
def test_plain_specs_return_bytes(queue):
    raw = task("raw", keeps_result=True)(lambda job: job.payload or None)
    run = Run(queue, lambda flow: repr(flow.gather("all", [JobSpec("raw", b"x"), raw.spec()])), raw)
    assert run.result() == "[b'x', b'']"


def test_dead_child_ends_the_workflow_and_a_retry_runs_only_that_child(queue, calls, echo):
    calls.errors["b"] = [Permanent("unreadable"), Permanent("still unreadable")]
    run = Run(queue, gathers(echo, "abc"), echo)
    for message in "unreadable", "still unreadable":
        record = run.run()
        assert record.dead_reason == "not_retryable"
        assert f"(echo) is dead, not_retryable: Permanent: {message}\n1 of 3 children are dead" in record.last_error
        run.retry()
        queue.release(queue.lease_next(ACME, "flow", worker_id="stopping"))
    assert (run.result(), calls) == (["a", "b", "c"], ["a", "b", "c", "b", "b"])


def test_handled_failure_is_replayed(queue, clock, calls, echo):
    def flow_function(flow):
        try:
            return gathers(echo, "a")(flow)
        except ChildFailed as error:
            flow.sleep("pause", 1)
            return queue.get(ACME, error.job_id).dead_reason

    calls.errors["a"] = [Permanent()]
    run = Run(queue, flow_function, echo)
    run.run()
    clock.advance(1)
    assert (run.result(), calls) == ("not_retryable", ["a"])


def test_cancelling_cancels_all_descendants_and_a_retry_resumes_them(queue, calls, echo):
    inner = workflow_task(gathers(echo, "ab"), "inner")
    run = Run(queue, lambda flow: flow.gather("all", [child(inner), child(inner)]), inner, echo)
    run.run(tasks=[inner, *CONTROL_TASKS])
    queue.complete(queue.lease_next(ACME, "echo", worker_id="w"), result=b'"a"')
    queue.lease_next(ACME, "echo", worker_id="w")
    queue.cancel(ACME, run.job_id)
    run_due(queue, CONTROL_TASKS, scope=ACME)
    assert states(queue, ["inner", "echo"]) == ["cancelled"] * 5 + ["completed"]
    assert queue.counts(ACME)[JobState.PENDING] == 0
    run.retry()
    assert (run.result(), sorted(calls)) == ([["a", "b"]] * 2, ["a", "b", "b"])


def test_retry_from_the_gather_replaces_its_children(queue, calls, echo):
    run = Run(queue, gathers(echo, "ab"), echo)
    run.run(tasks=[])
    queue.cancel(ACME, run.job_id)
    retry_from(queue, ACME, run.job_id, "all")
    run.run(tasks=[])
    assert states(queue, "echo") == ["cancelled", "cancelled", "pending", "pending"]
    assert (run.result(), calls) == (["a", "b"], ["a", "b"])


def test_results_are_stored_before_retention_purges_them(make_queue, clock, calls, echo):
    queue = make_queue(purge_after_secs=100)
    slow = echo.options(delay_secs=1000)
    run = Run(queue, lambda flow: flow.gather("all", [child(echo, "fast"), child(slow, "slow")]), echo)
    for _ in range(20):
        run.run()
        clock.advance(50)
        queue.reap_expired()
    assert states(queue, "echo") == ["pending"]
    assert (run.result(), calls) == (["fast", "slow"], ["fast", "slow"])


@pytest.mark.parametrize("setting", PURGE_SETTINGS)
def test_retention_keeps_children_until_they_are_collected(make_queue, clock, calls, echo, monkeypatch, setting):
    monkeypatch.setattr(reaping, "PAGE_JOBS", 2)
    monkeypatch.setattr(reaping, "SCAN_JOBS", 2)
    queue = make_queue(**{setting: 100})
    run = Run(queue, gathers(echo, "abc"), echo)
    run.run(tasks=[])
    run_due(queue, [echo], scope=ACME)
    clock.advance(1)
    queue.enqueue(ACME, "other")
    queue.complete(queue.lease_next(ACME, "other", worker_id="w"))
    clock.advance(1000)
    assert (queue.reap_expired().purged, states(queue, "other")) == (1, [])
    assert (run.result(), calls) == ([*"abc"], [*"abc"])
    queue.reap_expired(), queue.reap_expired()
    assert states(queue, "echo") == []


def test_child_that_was_purged_too_early_runs_again_on_request(queue, calls, echo):
    run = Run(queue, gathers(echo, "a"), echo)
    run.run(tasks=[])
    queue.purge(ACME, [job.job_id for job in run_due(queue, [echo], scope=ACME)])
    assert "child 0 of gather 'all' was purged" in run.run().last_error
    run.retry()
    assert (run.result(), calls) == (["a"], ["a", "a"])


def test_children_are_enqueued_as_a_backlog_has_room(queue, clock, calls, echo):
    queue.set_limit("few", kinds="echo", waiting=3)
    run = Run(queue, gathers(echo, "abcdefgh"), echo)
    for count in 3, 6:
        assert (run.run().attempts, len(calls)) == (0, count)
        clock.advance(10)
    assert (run.result(), calls) == ([*"abcdefgh"], [*"abcdefgh"])


def reasons(outcomes):
    return [each.dead_reason if isinstance(each, ChildFailed) else each for each in outcomes]


def finish(queue, kind):
    run_due(queue, [task(kind, codec=JSON, keeps_result=True)(lambda job: kind)])


def by_hand(*kinds):
    return [TaskSpec.of(JobSpec(kind, b"{}"), json.loads) for kind in kinds]


def test_partial_outcomes_are_those_at_the_deadline_and_never_change(queue, clock, calls, echo):
    def flow_function(flow):
        specs = [child(echo, "a"), *by_hand("early", "late", "never")]
        outcomes = flow.gather("all", specs, partial=True, timeout_secs=60)
        flow.wait("go")
        return reasons(outcomes)

    run, calls.errors["a"] = Run(queue, flow_function, echo), [Permanent()]
    assert "of 4 children; 1 dead, until " in read_status(queue, run.run()).activity
    assert listed_wait(queue, run.record, queue.now_us()).startswith("waits for its children, times out in ")
    finish(queue, "early")
    clock.advance(61)
    finish(queue, "late")
    assert read_status(queue, run.run()).steps[0].state == "timed out"
    [dead] = queue.list(ACME, kinds="echo")
    queue.retry(ACME, dead.job_id)
    run.run()
    run.signal("go")
    assert (run.result(), states(queue, "never")) == (
        [dead.dead_reason, "early", "deadline", "deadline"],
        ["cancelled"],
    )


@pytest.mark.parametrize("method", ["gather", "first"])
def test_deadline_needs_no_slot_and_a_retry_renews_it(queue, clock, method):
    run = Run(queue, lambda flow: getattr(flow, method)("all", by_hand("slow"), timeout_secs=60))
    run.run()
    clock.advance(60)
    run_due(queue, CONTROL_TASKS)
    assert states(queue, "slow") == ["cancelled"]
    assert "deadline" in run.run().last_error
    run.retry()
    run.run()
    finish(queue, "slow")
    assert (run.result()[-1], queue.counts(ACME)[JobState.PENDING]) == ("slow", 0)


def test_deadline_passes_while_the_backlog_is_full(queue, clock):
    queue.set_limit("few", kinds="a", waiting=1)
    run = Run(queue, lambda flow: reasons(flow.gather("all", by_hand(*"aa"), partial=True, timeout_secs=5)))
    run.run()
    clock.advance(5)
    assert (run.result(), states(queue, "a")) == (["deadline"] * 2, ["cancelled"])


def test_first_takes_the_earliest_completion(queue, clock, calls, echo):
    run = Run(queue, lambda flow: flow.first("any", [child(echo, "dead"), *by_hand(*"abc")]), echo)
    calls.errors["dead"] = [Permanent()]
    assert read_status(queue, run.run()).activity == "waits for the first of 4 children; 1 dead"
    assert states(queue, WAKE_KIND).count("pending") == 4
    for kind in "ba":
        finish(queue, kind)
        clock.advance(1)
    run_due(queue, CONTROL_TASKS)
    assert (states(queue, "c"), run.result()) == (["cancelled"], [2, "b"])


@pytest.mark.parametrize(("method", "options", "head"), [("first", {}, 1), ("gather", {"partial": True}, "purged")])
def test_purged_child_counts_as_failed(queue, method, options, head):
    run = Run(queue, lambda flow: reasons(getattr(flow, method)("all", by_hand(*"ab"), **options)))
    run.run()
    [job] = queue.list(ACME, kinds="a")
    queue.purge(ACME, [queue.cancel(ACME, job.job_id).job_id])
    finish(queue, "b")
    assert run.result() == [head, "b"]


@pytest.mark.parametrize("ending", ["cancel", "purge", "retry", "removed"])
def test_no_timer_outlives_its_step(make_queue, clock, ending):
    queue = make_queue(idempotency_secs=60)
    run = Run(queue, lambda flow: flow.gather("all", by_hand("a"), timeout_secs=1e6))
    for _ in range(2):
        run.run()
        clock.advance(86_400)
    if ending == "removed":
        run.function = lambda flow: flow.removed("all") or flow.step("next", int)
    else:
        queue.cancel(ACME, run.job_id)
    if ending == "purge":
        queue.purge(ACME, [run.job_id])
    elif ending == "retry":
        run.retry()
        finish(queue, "a")
    run_due(queue, [workflow_task(run.function), *CONTROL_TASKS])
    assert queue.counts(ACME)[JobState.PENDING] == 0


def test_spec_that_has_lost_its_decoder_is_rejected_before_it_runs(queue):
    spec = App("unused").task("a")(lambda: None).spec()
    spec.__dict__ = spec.__getstate__()
    run = Run(queue, lambda flow: flow.gather("pages", [spec]))
    assert ("was serialized" in run.run().last_error, states(queue, "a")) == (True, [])


def test_errors_of_first_name_it(queue):
    assert "child of first 'any'" in Run(queue, lambda flow: flow.first("any", [1])).run().last_error


@pytest.mark.parametrize(("count", "secs"), [(0, 1), (33, 1), (1, "1"), (1, float("nan"))])
def test_invalid_first_enqueues_nothing(queue, count, secs):
    run = Run(queue, lambda flow: flow.first("any", by_hand("a") * count, timeout_secs=secs))
    assert ("InvalidStep" in run.run().last_error, states(queue, "a")) == (True, [])


def test_changed_number_of_children_is_a_mismatch(queue, echo):
    run = Run(queue, gathers(echo, "ab"), echo)
    run.run(tasks=[])
    run.function = lambda flow: flow.changed("all") or gathers(echo, "abc")(flow)
    assert "StepMismatch: gather 'all' has 3 children, but was stored with 2" in run.run().last_error


@pytest.mark.parametrize(
    ("spec", "reason"),
    [
        ("echo", "must be a task's spec"),
        (JobSpec("echo", idempotency_key="k"), "idempotency key"),
        (JobSpec("echo", priority=-1), "priority"),
        (TaskSpec.of(JobSpec("echo"), bytes, Scope.named("other")), "has scope other"),
    ],
)
def test_invalid_child_is_not_retried(queue, spec, reason):
    record = Run(queue, lambda flow: flow.gather("all", [JobSpec("echo"), spec])).run()
    assert (record.dead_reason, reason in record.last_error, states(queue, "echo")) == ("not_retryable", True, [])


def test_retried_gather_does_not_inherit_the_results_of_a_removed_one(queue, calls, echo):
    run = Run(queue, lambda flow: flow.gather("old", [child(echo, "old"), *by_hand("slow")]), echo)
    for _ in range(2):  # the second run stores one result
        run.run()
        queue.reschedule(ACME, run.job_id, delay_secs=0)
    run.function = lambda flow: flow.removed("old") or gathers(echo, "ab")(flow)
    calls.errors["b"] = [Permanent()]
    run.run()
    retry_from(queue, ACME, run.job_id, "all")
    assert run.result() == ["a", "b"]


@in_one_write
@pytest.mark.parametrize("count", [2, 40])
def test_calls_do_not_grow_with_the_children(queue, echo, monkeypatch, count):
    made = Counter()

    def counted(method, label=None):
        return lambda *args, **kwargs: made.update([label or method.__name__]) or method(*args, **kwargs)

    names = [*map(str, range(count))]
    run = Run(queue, gathers(echo, names), echo)
    for name in "get_by_idempotency_key", "get_by_idempotency_keys":
        monkeypatch.setattr(queue, name, counted(getattr(queue, name)))
    monkeypatch.setattr(Replay, "writing", counted(Replay.writing))
    monkeypatch.setattr(Job, "_write_rows", counted(Job._write_rows, "writing"))
    monkeypatch.setattr(Replay, "releasing", counted(Replay.releasing))
    assert run.result() == names
    assert made == {"releasing": 1, "get_by_idempotency_keys": 2, "writing": 1}
    assert sum(job.has_dependents for job in queue.list(ACME, kinds="echo")) == 1


def test_workflow_is_replayed_once_if_its_last_child_ends_first(queue):
    run = Run(queue, lambda flow: flow.gather("all", by_hand(*"abc")))
    for kind in "cab":
        assert run.run().lease_generation == 1
        finish(queue, kind)
    assert (run.result(), run.record.lease_generation) == ([*"abc"], 2)


@in_one_write
@pytest.mark.parametrize("error", [JobNotFound(UUID(int=0)), PermissionDenied("no right")], ids=["purged", "denied"])
def test_workflow_wakes_if_the_next_wake_job_is_rejected(queue, monkeypatch, error):
    run = Run(queue, lambda flow: flow.gather("all", by_hand(*"ab")))
    run.run()
    monkeypatch.setattr(queue, "enqueue", Mock(side_effect=error))
    finish(queue, "b")
    assert run.run().lease_generation == 2
    finish(queue, "a")
    assert run.result() == [*"ab"]


def test_retention_keeps_a_dead_child_until_its_partial_gather_ends(make_queue, clock, calls, echo):
    queue, calls.errors["a"] = make_queue(purge_after_secs=100), [Permanent()]
    run = Run(queue, lambda flow: reasons(flow.gather("all", [child(echo, "a"), *by_hand("b")], partial=True)), echo)
    for _ in range(2):
        run.run()
        clock.advance(1000)
        queue.reap_expired(), queue.reap_expired()
        assert states(queue, "echo") == ["not_retryable"]
    finish(queue, "b")
    assert run.result() == ["not_retryable", "b"]


@pytest.mark.parametrize("partial", [False, True])
def test_failure_says_that_the_worker_of_a_child_died(queue, partial):
    def flow_function(flow):
        try:
            [failure] = flow.gather("all", [JobSpec("convert", max_attempts=1)], partial=partial)
        except ChildFailed as error:
            failure = error
        flow.wait("go")  # so that the failure is read from its row
        return [str(failure), failure.error]

    run = Run(queue, flow_function)
    run.run()
    crash(queue, "convert")
    run.run()
    run.signal("go", True)
    message, error = run.result()
    assert error == "lease of w expired"
    assert message.endswith(f"{error} because {DEATH}")


def test_stored_failure_omits_a_note_that_does_not_fit(make_queue):
    queue = make_queue(max_payload_bytes=1000)
    run = Run(queue, lambda flow: [*map(str, flow.gather("all", [JobSpec("convert", max_attempts=1)], partial=True))])
    run.run()
    crash(queue, "convert", DEATH + "." * 1000)
    assert run.result()[0].endswith("lease of w expired")


@pytest.mark.parametrize("fault", [{"priority": 256}, {"priority": "high"}, {"payload": bytes(2**21)}], ids=range(3))
def test_error_names_the_position_of_an_invalid_last_child(queue, fault):
    run = Run(queue, lambda flow: flow.gather("pages", [JobSpec("a"), JobSpec("a"), JobSpec("a", **fault)]))
    assert "job 2" in run.run().last_error
    assert states(queue, "a") == []
