"""What a resumed workflow reads and reports: cached steps, progress and answers about versions."""

from typing import Annotated

import pytest
from pydantic import AfterValidator, StringConstraints

from telha_queue.data import STEPS_FAMILY
from telha_queue.model.workflow_rows import Rows
from telha_queue.worker import Permanent
from telha_queue.workflows import Step, history, retry_from
from telha_queue.workflows.steps import encode_step
from tests.workflows.harness import ACME, Calls, Run, crash

pytestmark = pytest.mark.quick


def resume(run, clock):
    clock.advance(3600)
    return run.run()


def test_gap_counts_as_deleted_unless_the_waiting_step_has_its_number(queue):
    rows = Rows(queue, ACME, Run(queue, lambda flow: None).job_id)
    with queue.transaction() as tx:
        for number in 1, 4:
            tx.put(STEPS_FAMILY, rows.step(number), encode_step(Step(number, "step", "fetch", 1, ended_at=2)))
        tx.put(STEPS_FAMILY, rows.open_step, encode_step(Step(2, "wait", "approval", 1)))
    stored = history.History(rows)
    stored.load()
    stored.read_all()
    assert [number for number in range(6) if stored.is_deleted(number)] == [3]


def test_cached_steps_are_not_read_again_and_share_no_object(queue, clock, monkeypatch):
    def flow_function(flow):
        values = [flow.step("a", list) for _ in range(20)]
        values[0].append("changed")
        flow.sleep("pause", 1)
        return values[0]

    run, decoded, decode = Run(queue, flow_function), [], history.decode_step
    run.run()
    monkeypatch.setattr(history, "decode_step", lambda row: decoded.append(row) or decode(row))
    assert (resume(run, clock).result, len(decoded)) == (b'["changed"]', 2)


def test_cached_string_is_shared_only_while_decoding_would_give_the_same(queue, clock):
    values, suffixes = [], iter("123456")

    def plain() -> str:
        return "Some text"

    def lower() -> Annotated[str, StringConstraints(to_lower=True)]:
        return "some text"

    def validated() -> Annotated[str, AfterValidator(lambda text: text + next(suffixes))]:
        return "some text"

    def flow_function(flow):
        values.append(flow.step("a", [plain, plain, lower, validated, validated][len(values)]))
        for _ in range(4):
            flow.sleep("pause", 1)

    run = Run(queue, flow_function)
    for _ in range(5):
        resume(run, clock)
    assert values == ["Some text", "Some text", "some text", "Some text1", "Some text2"]
    assert values[1] is values[0]


def test_strings_do_not_evict_cached_steps(queue, monkeypatch):
    monkeypatch.setattr(history, "cache", history._Cache())
    monkeypatch.setattr(history, "MAX_CACHE_BYTES", 25_000)
    sizes = []
    for _ in range(2):
        Run(queue, lambda flow: [flow.step("a", str, "x" * 10_000), flow.sleep("pause", 1)]).run()
        sizes.append(history.cache.size_bytes // 1000)
    assert sizes == [21, 22]  # one step and its string; two steps


def test_string_that_is_decoded_again_counts_once(queue, clock, monkeypatch):
    monkeypatch.setattr(history, "cache", history._Cache())

    def flow_function(flow):
        def read() -> Annotated[str, StringConstraints(max_length=20_000 + run.record.lease_generation)]:
            return "x" * 10_000

        flow.step("a", read)
        flow.wait("go")

    run = Run(queue, flow_function)
    for _ in range(3):
        run.run()
        queue.reschedule(ACME, run.job_id, delay_secs=0)
    assert (run.record.lease_generation, history.cache.size_bytes // 1000) == (3, 21)


def test_cache_is_dropped_after_another_worker_has_run_the_steps_again(queue, monkeypatch):
    values, calls = ["second", "first"], Calls(c=[Permanent()] * 2)
    run = Run(queue, lambda flow: [flow.step("a", values.pop), flow.step("b", int), flow.step("c", calls, "c")])
    run.run()
    retry_from(queue, ACME, run.job_id, 1)
    with monkeypatch.context() as other_worker:
        other_worker.setattr(history, "cache", history._Cache())
        run.run()
    run.retry()
    assert run.result() == ["second", 0, "c"]


def test_steps_beyond_the_bounds_of_the_cache_are_read_in_pages(queue, clock, monkeypatch):
    for name, value in ("PAGE_STEPS", 3), ("MAX_WORKFLOW_BYTES", 3000), ("MAX_CACHE_BYTES", 7000):
        monkeypatch.setattr(history, name, value)
    calls = Calls()
    runs = [
        Run(queue, lambda flow: [flow.step("a", calls, n) for n in range(11)] + [flow.sleep("z", 1)]) for _ in "abc"
    ]
    runs[0].run()
    assert 0 < history.cache.size_bytes <= 7000
    clock.advance(1)
    assert ([run.result() for run in runs], len(calls)) == ([[*range(11), None]] * 3, 33)


def test_replay_does_not_move_progress_back(queue, clock):
    shown = []

    def flow_function(flow):
        flow.job.progress(0.1, "early")
        shown.append(run.record.progress_text)
        flow.step("a", flow.job.progress, 0.6, "in the step")
        flow.sleep("pause", 1)
        shown.append(run.record.progress_text)

    run = Run(queue, flow_function)
    run.run()
    resume(run, clock)
    assert shown == ["early", "in the step", "in the step"]


@pytest.mark.parametrize("is_cached", [True, False])
@pytest.mark.parametrize("pause", ["sleep", "failure"])
def test_progress_is_restored_once_before_the_replay(queue, clock, monkeypatch, pause, is_cached):
    shown, written, calls = [], [], Calls(pause=[OSError()])

    def flow_function(flow):
        shown.append(run.record.progress)
        for done in range(1, 7):
            flow.step("part", flow.job.progress, done / 8)
        flow.sleep("pause", 1) if pause == "sleep" else flow.step("pause", calls, "pause")

    run, progress = Run(queue, flow_function), type(queue).progress
    run.run()
    if not is_cached:
        monkeypatch.setattr(history, "cache", history._Cache())
    monkeypatch.setattr(type(queue), "progress", lambda *args: written.append(args[2]) or progress(*args))
    assert (resume(run, clock).progress, shown, written) == (0.75, [None, 0.75], [0.75])


def test_progress_after_a_crash_or_a_retry_is_that_of_the_last_step_that_is_kept(queue, clock, monkeypatch):
    shown = []

    def flow_function(flow):
        shown.append(run.record.progress)
        for done in range(1, 7):
            flow.step("part", flow.job.progress, done / 8)
        raise Permanent

    run = Run(queue, flow_function)
    run.run()
    run.retry()
    crash(queue, "flow")
    monkeypatch.setattr(history, "cache", history._Cache())
    resume(run, clock)
    retry_from(queue, ACME, run.job_id, 3)
    run.run()
    assert shown == [None, 0.75, 0.25]


@pytest.mark.parametrize("is_deployed_later", [False, True])
def test_answers_are_kept_although_names_repeat(queue, clock, is_deployed_later):
    calls, answers = Calls(), []

    def deployed(flow):
        answers.append(flow.added("discount"))
        flow.removed("notify")
        flow.step("notify", calls, "mail")
        flow.sleep("pause", 1)

    run = Run(queue, lambda flow: flow.sleep("notify", 1))
    if is_deployed_later:
        run.run()
    run.function = deployed
    resume(run, clock)
    assert (resume(run, clock).result, calls, answers) == (b"null", ["mail"], [not is_deployed_later] * 2)
