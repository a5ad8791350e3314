"""The workflows and the schedule that earlier versions left in a queue continue."""

import shutil
from collections import Counter
from contextlib import closing

import pytest
from click.testing import CliRunner

from telha_queue import App, Item, JobState, Queue, Reset
from telha_queue.cli.app import telha
from telha_queue.errors import IdempotencyConflict
from telha_queue.testing import START_US, ManualClock, run_due
from telha_queue.worker.leasing.stop_reports import report_stop
from telha_queue.workflows import send_signal
from tests.compat import (
    stored_arrivals,
    stored_cancelling,
    stored_captures,
    stored_checkpoints,
    stored_clean_up,
    stored_deaths,
    stored_deleted_gather,
    stored_documents,
    stored_early,
    stored_emitted,
    stored_export,
    stored_failure_counts,
    stored_gap,
    stored_order,
    stored_output,
    stored_overlap,
    stored_row_keys,
    stored_timeout,
    stored_waits,
)
from tests.compat.stored_postgres import load, read_dump
from tests.compat.stored_queue import ACME, CONFIG, STORED
from tests.compat.stored_workflows import declare, declare_interrupted
from tests.output_events import surviving
from tests.owners import end_owners
from tests.polling import wait_until


@pytest.fixture
def app(request, tmp_path):
    """An app on a copy of the named recording."""
    recording, fixture = STORED / request.param, request.getfixturevalue
    if (recording / "queue").exists():
        location = shutil.copytree(recording / "queue", tmp_path / "queue")
    else:
        load(fixture("postgres"), fixture("postgres_schema"), read_dump(recording))
        location = fixture("postgres_url")
    with closing(App(location, scope=ACME, config=CONFIG)) as app:
        yield app
        assert not app.queue.fsck().findings


@pytest.mark.parametrize("app", ["format_1_workflows", "postgres_3_workflows"], indirect=True)
def test_stored_workflows_finish_and_the_schedule_ticks(app):
    workflows, _ = declare(app, effects := [])
    ids = {job.kind: job.job_id for job in app.queue.list(ACME)}
    billing, recovery, fan_out, payments = (each.handle(ids[each.task.kind]) for each in workflows)
    for number in (1, 2, 3):  # 0.2.0 has stored the first two keys
        payments.signal("paid", number, idempotency_key=f"payment {number}")
    run_due(app.queue, app.tasks, stored_schedules=True)
    assert billing.result(0) == {8: 8, 1: 1, 18: 18, 3: 3}
    assert recovery.result(0) == 2
    assert fan_out.result(0) == ["EARLY", "LATE"]
    assert payments.result(0) == [1, 2, 3]
    assert Counter(effects) == Counter([18, 3, "late", "tick"])


@pytest.mark.parametrize("app", ["format_1_interrupted", "postgres_3_workflows"], indirect=True)
def test_workflows_interrupted_between_steps_run_only_the_rest(app):
    doubling = declare_interrupted(app, effects := [])
    app.queue.reap_expired()
    jobs = app.queue.list(ACME, state=JobState.PENDING, kinds="doubling")
    assert sorted(job.crashes for job in jobs) == [0, 1]
    for job in jobs:
        app.queue.reschedule(ACME, job.job_id, delay_secs=0)
    run_due(app.queue, [doubling.task])
    assert sorted(doubling.handle(job.job_id).result(0) for job in jobs) == [800, 8000]
    assert sorted(effects) == [400, 4000]


@pytest.mark.parametrize("app", ["format_1_output"], indirect=True)
def test_stored_output_and_later_steps_continue(app):
    chat = stored_output.declare(app, effects := []).handle(app.queue.list(ACME, kinds="chat")[0].job_id)
    run_due(app.queue, app.tasks)
    assert (chat.result(0), effects) == (["attempts", 2, 3], ["3", "0"])
    assert [*chat.output()] == [Item(1, "turn 0"), Item(2, "turn 1"), Item(5, "end")]
    assert next(chat.output(after=3)) == Reset(4, 2)


@pytest.mark.parametrize(
    ("app", "fields_set"),
    [("format_1_checkpoint", ["id", "rows"]), ("format_1_checkpoint_owner", ["rows"])],
    indirect=["app"],
)
def test_step_continues_from_its_stored_checkpoint(app, fields_set, caplog):
    loading = stored_checkpoints.declare(app, effects := []).handle(app.queue.list(ACME, kinds="loading")[0].job_id)
    run_due(app.queue, app.tasks)
    assert (loading.result(0), effects) == (fields_set, [2, 3, "close"])
    assert not caplog.records  # a digest that no longer matched would be logged


@pytest.mark.parametrize("app", ["format_1_documents", "postgres_4_documents", "format_1_checksums"], indirect=True)
def test_gather_continues_under_a_limit_after_steps_with_long_arguments(app, caplog):
    indexing = stored_documents.declare(app, effects := [])
    [job] = app.queue.list(ACME, kinds="indexing")
    run_due(app.queue, app.tasks)
    assert indexing.handle(job.job_id).result(0) == [90_000, 90_001, 0, 1, 4, 9]
    assert effects == [2, 3, "close"]
    assert not caplog.records


@pytest.mark.parametrize("app", ["format_1_deaths"], indirect=True)
def test_stored_deaths_are_reported(app):
    survey, _ = stored_deaths.declare(app, effects := [])
    assert app.queue.settings()["purge_completed_after_secs"].value == stored_deaths.KEPT_SECS
    handle = survey.handle(app.queue.list(ACME, kinds="survey")[0].job_id)
    handle.signal("end", True)
    app.queue.reap_expired()
    run_due(app.queue, app.tasks)
    assert "the worker died (signal SIGSEGV)" in handle.result(0)
    assert sorted(effects) == [("crashed", "lease of test expired"), ("failed", "ValueError: failed")]


@pytest.mark.parametrize("app", ["format_1_dismissal"], indirect=True)
def test_stored_dismissed_guard_enqueues_nothing(app):
    stored_deaths.declare(app, effects := [])
    assert [job.kind for job in run_due(app.queue, app.tasks)] == ["telha.guard"]
    assert (effects, [job.kind for job in app.queue.list()]) == ([], ["parse"])


@pytest.mark.parametrize("app", ["format_1_overlap"], indirect=True)
def test_stored_overlapping_steps_and_postponed_reaction_continue(app):
    trip = stored_overlap.declare(app, effects := [])
    stored_deaths.declare(app, effects)
    assert app.queue.list(ACME, kinds="report") == []
    app.queue.remove_limit("backlog")
    handle = trip.handle(app.queue.list(ACME, kinds="trip")[0].job_id)
    handle.signal("end", True)
    run_due(app.queue, app.tasks)
    assert (handle.result(0), [item.value for item in handle.output()]) == (["hotel", "car"], ["searching"])
    assert effects == [("failed", "unreadable")]


@pytest.mark.quick
@pytest.mark.parametrize("app", ["format_1_arrivals"], indirect=True)
def test_stored_order_of_a_loop_and_undelivered_value_are_replayed(app):
    collect = stored_arrivals.declare(app, saved := [])
    handle = collect.handle(app.queue.list(ACME, kinds="collect")[0].job_id)
    handle.signal("end", True)
    run_due(app.queue, app.tasks)
    assert (handle.result(0), saved) == ([2, 1, 0], [])


@pytest.mark.parametrize(
    "app", [pytest.param("format_1_order", marks=pytest.mark.quick), "postgres_5_workflows"], indirect=True
)
@pytest.mark.parametrize("has_changed", [False, True])
def test_stored_order_of_outcomes_is_replayed(app, has_changed):
    first, winner = stored_order.MIRRORS
    mirrors = [first, stored_order.Mirror("c", 0) if has_changed else winner]
    download = stored_order.declare(app, called := [], 3600, mirrors)  # only the stored events can end its timers
    handle = download.handle(app.queue.list(ACME, kinds="download")[0].job_id)
    for field in "caller", "events", "alike", "spared", "is_marker", "layouts":
        assert any(getattr(step, field) for step in handle.steps()), field
    assert "asyncio events" in [step.name for step in handle.steps()]
    handle.signal("end", True)
    run_due(app.queue, app.tasks)
    assert called == []
    if has_changed:
        assert "has a different input" in handle.record().last_error
    else:
        assert handle.result(0) == ["b", "timed out", "first", "second"]


@pytest.mark.parametrize("app", ["format_1_gap"], indirect=True)
def test_stored_events_of_a_deleted_step_are_replayed(app):
    parse = stored_gap.declare(app, 3600, "7")  # only the stored event can end its timer
    handle = parse.handle(app.queue.list(ACME, kinds="parse")[0].job_id)
    assert handle.steps()[0].name == "asyncio events before a retry"
    app.queue.retry(ACME, handle.job_id)
    run_due(app.queue, app.tasks)
    assert "from_step=2," in handle.record().last_error  # the report has waited for the failed step
    handle.retry(from_step=2)
    run_due(app.queue, app.tasks)
    assert handle.result(0) == 7


@pytest.mark.parametrize("app", ["format_1_timeout", "format_1_failed_timeout"], indirect=True)
def test_stored_timeout_that_was_withdrawn_does_not_recur(app):
    fetch = stored_timeout.declare(app, 3600)  # only the stored event could end it
    handle = fetch.handle(app.queue.list(ACME, kinds="fetch")[0].job_id)
    assert [step.name for step in handle.steps()[:2]] == ["prepare", "asyncio timeouts to retry"]
    app.queue.retry(ACME, handle.job_id)
    run_due(app.queue, app.tasks)
    assert handle.result(0) == "ready"


@pytest.mark.parametrize("app", ["format_1_emitted"], indirect=True)
def test_stored_checkpoint_keeps_its_step_and_the_output_of_another_task(app):
    handle = stored_emitted.declare(app).handle(app.queue.list(ACME, kinds="report")[0].job_id)
    run_due(app.queue, app.tasks)
    assert (handle.result(0), surviving(handle.output())) == ("saved", ["note"])


@pytest.mark.parametrize("app", ["format_1_deleted_gather"], indirect=True)
def test_stored_marker_keeps_the_output_of_a_deleted_gather(app):
    handle = stored_deleted_gather.declare(app, is_broken=False).handle(app.queue.list(ACME, kinds="report")[0].job_id)
    assert "asyncio output before a retry" in [step.name for step in handle.steps()]
    app.queue.retry(ACME, handle.job_id)
    for _ in range(3):
        run_due(app.queue, app.tasks)
    assert (handle.result(0), surviving(handle.output())) == ([1], ["starting"])


@pytest.mark.parametrize("app", ["format_1_failure_counts"], indirect=True)
def test_stored_count_of_failures_is_continued(app):
    record = app.queue.list(ACME, kinds="watch")[0]
    handle = stored_failure_counts.declare(app, attempts := []).handle(record.job_id)
    wait_until(lambda: run_due(app.queue, app.tasks) and handle.record().state is JobState.DEAD)
    assert (record.attempts, attempts) == (1, [3])


@pytest.mark.parametrize("app", ["format_1_row_keys"], indirect=True)
@pytest.mark.parametrize("order_id", [1, 2])
def test_stored_primary_key_is_compared(app, order_id):
    handle = stored_row_keys.declare(app, order_id).handle(app.queue.list(ACME, kinds="bill")[0].job_id)
    handle.signal("end", True)
    run_due(app.queue, app.tasks)
    if order_id == 1:
        assert handle.result(0) == 1
    else:
        assert "another database row" in handle.record().last_error


@pytest.mark.parametrize("app", ["format_1_cancelling"], indirect=True)
def test_retry_names_the_stored_step_of_a_cancelled_task_and_can_go_on_from_it(app):
    handle = stored_cancelling.declare(app, is_fixed=True).handle(app.queue.list(ACME, kinds="publish")[0].job_id)
    handle.retry()
    run_due(app.queue, app.tasks)
    assert "from_step=2," in handle.record().last_error
    handle.retry(from_step=2)
    run_due(app.queue, app.tasks)
    assert handle.result(0) == "published"


@pytest.mark.parametrize("app", ["format_1_early"], indirect=True)
def test_step_that_a_retry_has_run_early_passes_a_stored_deadline(app):
    workflow = stored_early.declare(app, 3600, [AssertionError("a stored step has run again")])
    handle = workflow.handle(app.queue.list(ACME, kinds="count_late")[0].job_id)
    assert handle.steps()[2].events == (0,)
    handle.signal("end", True)
    run_due(app.queue, app.tasks)
    assert handle.result(0) == 1


@pytest.mark.parametrize("app", ["format_1_captures"], indirect=True)
@pytest.mark.parametrize("items", ["ab", "ba"])
def test_stored_captured_variables_are_compared(app, items):
    handle = stored_captures.declare(app, items).handle(app.queue.list(ACME, kinds="shout")[0].job_id)
    handle.signal("end", True)
    run_due(app.queue, app.tasks)
    if items == "ab":
        assert handle.result(0) == ["A", "B"]
    else:
        assert "in another order" in handle.record().last_error


@pytest.mark.quick
@pytest.mark.parametrize("app", ["format_1_waits"], indirect=True)
def test_stored_order_of_a_set_is_replayed(app):
    handle = stored_waits.declare(app).handle(app.queue.list(ACME, kinds="collect")[0].job_id)
    handle.signal("end", True)
    run_due(app.queue, app.tasks)
    assert handle.result(0) == [[item, item] for item in (3, 6, 1, 4, 7, 2, 5, 0)]


@pytest.mark.parametrize("app", ["format_1_postponed"], indirect=True)
def test_stored_postponed_guard_and_block_continue(app):
    stored_deaths.declare(app, effects := [])
    assert {job.kind for job in app.queue.list()} == {"parse", "charge", "blocker"}
    app.queue.remove_limit("backlog")
    run_due(app.queue, app.tasks)
    mail, audit = app.queue.list(kinds=["mail", "audit"])
    assert (mail.payload, mail.priority, mail.headers, mail.unique_key) == (b"\xff", 3, {"to": "ana"}, "daily")
    assert (audit.waits_for, [name for name, _ in effects]) == ((mail.job_id,), ["crashed"])


def test_clean_up_waits_only_for_the_stored_handler_that_has_not_stopped(tmp_path):
    stored_clean_up.declare(app := App("unused"), effects := [])
    directory = shutil.copytree(stored_clean_up.RECORDING / "queue", tmp_path / "queue")
    with Queue.open(directory, CONFIG, ManualClock(START_US), create=False) as queue:  # within the handlers' TTL
        [race] = queue.list(ACME, kinds="race")
        send_signal(queue, ACME, race.job_id, "end", "done")
        run_due(queue, app.tasks)
        assert (queue.get(ACME, race.job_id).state, effects) == (JobState.COMPLETED, [])
        _, running = queue.list(ACME, kinds="slow")
        report_stop(queue, running, running.lease_generation, is_workflow=False)
        run_due(queue, app.tasks)
        assert effects == ["close"]
        assert not queue.fsck().findings


@pytest.mark.parametrize("repeats_early", [True, False])
def test_stored_export_resumes(tmp_path, request, caplog, repeats_early):
    request.addfinalizer(lambda: end_owners(tmp_path))
    with closing(App(tmp_path / "queue", scope=ACME, config=CONFIG)) as app:
        options = "--jsonl", str(stored_export.RECORDING), "--path", str(tmp_path / "queue"), "--create"
        result = CliRunner().invoke(telha, ["jobs", "enqueue", *options], catch_exceptions=False)
        assert result.exit_code == 0, result.output
        outer = stored_export.declare(app, effects := []).handle(app.queue.list(ACME, kinds="outer")[0].job_id)
        with pytest.raises(IdempotencyConflict):
            outer.signal("note", "other", idempotency_key="note 1")  # the export has this key
        if repeats_early:
            outer.signal("note", "stored", idempotency_key="note 1")
        outer.signal("note", "new")
        run_due(app.queue, app.tasks)
        outer.signal("note", "stored", idempotency_key="note 1")
        run_due(app.queue, app.tasks)
        assert (outer.result(0), effects) == (["A", "B", "CD", "stored", "new"], ["d", "close"])
        assert not app.queue.fsck().findings
    assert not caplog.records


def test_signal_keys_survive_repeated_imports(tmp_path, request):
    request.addfinalizer(lambda: end_owners(tmp_path))
    export = stored_export.RECORDING
    for name in "first", "second", "third":
        options = "--path", str(tmp_path / name)
        with closing(App(tmp_path / name, scope=ACME, config=CONFIG)) as app:
            result = CliRunner().invoke(telha, ["jobs", "enqueue", "--jsonl", str(export), "--create", *options])
            assert result.exit_code == 0, result.output
            outer = stored_export.declare(app, []).handle(app.queue.list(ACME, kinds="outer")[0].job_id)
            export = tmp_path / f"{name}.jsonl"
            assert CliRunner().invoke(telha, ["jobs", "export", "--output", str(export), *options]).exit_code == 0
            outer.signal("note", "stored", idempotency_key="note 1")
            outer.signal("note", "new")
            run_due(app.queue, app.tasks)
            assert outer.result(0)[-2:] == ["stored", "new"], name
            assert not app.queue.fsck().findings
