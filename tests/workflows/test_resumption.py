"""What a resumed workflow reads and reports: cached steps, progress and answers about versions."""

import pytest

from telha_queue.worker import Permanent
from telha_queue.workflows import history, retry_from
from tests.workflows.harness import ACME, Calls, Run


def resume(run, clock):
    clock.advance(3600)
    return run.run()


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
    assert shown == ["early", None, "in the step"]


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
