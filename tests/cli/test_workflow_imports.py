"""An import runs each job of a workflow once."""

import asyncio
import json
from contextlib import ExitStack
from unittest.mock import Mock

import pytest

from telha_queue import JobSpec, Queue, connect
from telha_queue.cli import exits
from telha_queue.errors import PermissionDenied
from telha_queue.server import Server, ServerSettings
from telha_queue.testing import run_due
from telha_queue.worker import JSON, Permanent, task
from telha_queue.workflows import CONTROL_TASKS
from tests.conftest import FAST_CONFIG
from tests.workflows.harness import ACME, DEATH, Calls, Run, child, crash, workflow_task


class Payroll:
    """A workflow with a deferred job, a started job and a nested workflow, which then waits for a signal."""

    def __init__(self):
        self.calls = Calls()
        self.pay = task("pay", codec=JSON, keeps_result=True)(lambda job, name: self.calls(name))
        self.team = workflow_task(lambda flow: flow.gather("pay", [child(self.pay, "ada")]), "team")

    def __call__(self, flow):
        flow.defer("refund", child(self.pay, "deposit"))
        flow.start("tax", child(self.pay, "tax"))
        flow.gather("teams", [child(self.team)])
        return flow.wait("approved")

    def begin(self, queue, **options):
        run = Run(queue, self, **options)
        run.run(tasks=[self.team])
        run.signal("approved", True, idempotency_key="once")
        return run

    def finish(self, queue):
        run_due(queue, [workflow_task(self), self.team, self.pay, *CONTROL_TASKS], scope=ACME)
        return sorted(self.calls)


@pytest.fixture(params=["directory", "server", "postgresql"])
def target(request, tmpfs_path):
    """The options that name an empty queue, and a function that opens it."""
    directory = tmpfs_path / "target"
    if request.param == "directory":
        yield ["--path", str(directory), "--create"], lambda: Queue.open(directory, FAST_CONFIG)
        return
    with ExitStack() as stack:
        if request.param == "server":
            queue = stack.enter_context(Queue.open(directory, FAST_CONFIG))
            stack.enter_context(Server(queue, directory, ServerSettings(http=None)))
            address = f"unix:{directory}/telha.sock"
        else:
            address = request.getfixturevalue("postgres_url")
            connect(address).close()  # creates the schema
        yield ["--server", address], lambda: connect(address)


@pytest.fixture
def load(telha, tmp_path):
    def load(lines, *options):
        (file := tmp_path / "jobs.jsonl").write_text(lines)
        result = telha("jobs", "enqueue", "--jsonl", str(file), "--json", *options)
        assert result.exit_code == 0, result.stderr
        return json.loads(result.stdout)

    return load


@pytest.mark.parametrize("order", [[], ["--newest"]], ids=["queue", "newest"])
def test_imported_workflow_enqueues_its_own_jobs(telha, open_queue, load, target, order):
    payroll, (options, open_target) = Payroll(), target
    with open_queue() as queue:
        payroll.begin(queue)
    lines = telha("jobs", "export", *order).stdout.replace('"progress"', '"unknown"')  # as in release 0.3.0
    assert load(lines, *options, "--dry-run")["refused"] == load(lines, *options)["refused"] == 4
    with open_target() as queue:
        assert payroll.finish(queue) == ["ada", "deposit", "tax"]


def test_imported_workflow_repeats_no_overlapping_step(telha, open_queue, load, target):
    calls, (options, open_target) = Calls(b=[ConnectionError()]), target

    async def branches(flow):
        await asyncio.gather(*(flow.step("call", calls, name) for name in "abc"))

    with open_queue() as queue:
        Run(queue, branches).run()
    load(telha("jobs", "export").stdout, *options)
    with open_target() as queue:
        [job] = queue.list(ACME)
        queue.reschedule(ACME, job.job_id, delay_secs=0)
        run_due(queue, [workflow_task(branches)], scope=ACME)
        assert (str(queue.get(ACME, job.job_id).state), sorted(calls)) == ("completed", [*"abbc"])


@pytest.mark.parametrize("stage", ["pending", "uncollected", "waiting"])
@pytest.mark.parametrize("is_interrupted", [False, True])
def test_imported_workflow_resumes(telha, open_queue, load, target, monkeypatch, stage, is_interrupted):
    payroll, (options, open_target) = Payroll(), target
    with open_queue() as queue:
        run = Run(queue, payroll)
        run.run(tasks=[payroll.team])
        if stage != "pending":
            run.run(tasks=[payroll.pay] if stage == "uncollected" else [payroll.pay, payroll.team, *CONTROL_TASKS])
        run.signal("approved", True, idempotency_key="once")
    lines = telha("jobs", "export").stdout
    load(lines, *options, "--dry-run")
    if is_interrupted:
        with monkeypatch.context() as patch:
            patch.setattr("telha_queue.cli.workflow_progress.batches", Mock(side_effect=KeyboardInterrupt))
            assert telha("jobs", "enqueue", "--jsonl", "-", *options, stdin=lines.encode()).exit_code
        with open_target() as queue:
            assert "deposit" not in payroll.finish(queue)
    for _ in range(2):
        load(lines, *options)
        with open_target() as queue:
            assert payroll.finish(queue) == ["ada", "deposit", "tax"]
            assert {str(job.state) for job in queue.list(ACME)} == {"completed"}


@pytest.mark.parametrize("order", [[], ["--newest"]], ids=["queue", "newest"])
@pytest.mark.parametrize("waits_for", ["children", "signal", "time"])
def test_nothing_already_existed_in_an_empty_queue(telha, open_queue, load, target, order, waits_for):
    def waits(flow):
        flow.defer("refund", JobSpec("refund"))
        flow.wait("approved", timeout_secs=600) if waits_for == "signal" else flow.sleep("pause", 600)

    with open_queue() as queue:
        Payroll().begin(queue) if waits_for == "children" else Run(queue, waits).run()
    lines = telha("jobs", "export", *order).stdout
    first, second = load(lines, *target[0]), load(lines, *target[0])
    assert (first["created"] + first.get("refused", 0), first["existed"]) == (len(lines.splitlines()), 0)
    assert (second["created"], second["existed"]) == (0, first["created"])


@pytest.mark.parametrize("is_race", [False, True])
def test_import_runs_no_loser_or_cancelled_child(telha, open_queue, load, target, is_race):
    def function(flow):
        specs = [JobSpec("sms"), JobSpec("pay")]
        flow.first("race", specs) if is_race else flow.gather("all", specs, partial=True)

    with open_queue() as queue:
        Run(queue, function).run()
        queue.complete(queue.lease_next(ACME, "sms", worker_id="w"))
        if not is_race:
            queue.cancel(ACME, queue.list(ACME, kinds="pay")[0].job_id)
    load(telha("jobs", "export").stdout, *target[0])
    with target[1]() as queue:
        run_due(queue, [workflow_task(function)], scope=ACME)
        assert {job.kind: str(job.state) for job in queue.list(ACME)} == {
            "flow": "completed",
            "sms": "completed",
            "pay": "dead",
        }


@pytest.mark.parametrize("filters", [[], ["--state", "pending"]], ids=["all", "pending"])
def test_deferred_job_of_a_dead_child_is_imported_once(telha, open_queue, load, target, filters):
    def book(flow):
        flow.defer("refund", JobSpec("refund"))
        flow.wait("confirmed")

    booking = workflow_task(book, "booking")
    with open_queue() as queue:
        Run(queue, lambda flow: flow.gather("all", [child(booking)], partial=True)).run(tasks=[booking])
        queue.cancel(ACME, queue.list(ACME, kinds="booking")[0].job_id)
    lines = telha("jobs", "export", *filters).stdout
    for _ in range(2):
        load(lines, *target[0])
        with target[1]() as queue:
            assert len(queue.list(ACME, kinds="refund")) == 1


def test_workflow_is_rejected_without_the_right_to_restore_it(telha, open_queue, tmp_path, monkeypatch):
    payroll = Payroll()
    with open_queue() as queue:
        payroll.begin(queue)
    lines = telha("jobs", "export").stdout.encode()
    with monkeypatch.context() as patch:
        patch.setattr(Queue, "reschedule", Mock(side_effect=PermissionDenied("no right")))
        result = telha("jobs", "enqueue", "--jsonl", "-", "--path", tmp_path / "new", "--create", stdin=lines)
    assert (result.exit_code, "no right" in result.stderr) == (1, True)
    with Queue.open(tmp_path / "new") as queue:
        assert queue.list() == []
    assert telha("jobs", "enqueue", "--jsonl", "-", "--path", tmp_path / "new", stdin=lines).exit_code == 0
    with Queue.open(tmp_path / "new") as queue:
        assert payroll.finish(queue) == ["ada", "deposit", "tax"]


def test_workflow_is_rejected_without_room_for_the_import_header(telha, open_queue, tmp_path):
    payroll = Payroll()
    with open_queue() as queue:
        payroll.begin(queue, headers={f"name-{number}": "value" for number in range(16)})
    lines = telha("jobs", "export").stdout.encode()
    result = telha("jobs", "enqueue", "--jsonl", "-", "--path", tmp_path / "new", "--create", stdin=lines)
    assert "has no room for the header telha-imported" in result.stderr
    with Queue.open(tmp_path / "new") as queue:
        assert queue.list() == []


@pytest.mark.parametrize("filters", [[], ["--state", "dead"]], ids=["all", "dead"])
@pytest.mark.parametrize("failing", ["ship", "label"])
def test_dead_workflow_continues_at_its_failed_step(telha, open_queue, load, target, filters, failing):
    calls = Calls(**{failing: [Permanent("no reply")]})
    work = task("work", codec=JSON, keeps_result=True)(lambda job, name: calls(name))

    def order(flow):
        flow.step("charge", calls, "charge")
        flow.gather("prepare", [child(work, "pack"), child(work, "label")])
        flow.step("ship", calls, "ship")

    tasks = [workflow_task(order), work, *CONTROL_TASKS]
    with open_queue() as queue:
        Run(queue, order)
        run_due(queue, tasks, scope=ACME)
    load(telha("jobs", "export", *filters).stdout, *target[0])
    with target[1]() as queue:
        (copy,) = queue.list(ACME, kinds="flow")
        assert str(copy.state) == ("pending" if filters else "dead")
        if not filters:
            queue.retry(ACME, copy.job_id)
        run_due(queue, tasks, scope=ACME)
        assert str(queue.get(ACME, copy.job_id).state) == "completed"
    assert sorted(calls) == sorted(["charge", "pack", "label", "ship", failing])


@pytest.mark.parametrize("filters", [[], ["--state", "pending"]], ids=["all", "pending"])
def test_completed_workflow_leaves_only_its_unfinished_jobs_to_run(telha, open_queue, load, target, filters):
    calls = Calls()
    work = task("work", codec=JSON, keeps_result=True)(lambda job, name: calls(name))

    def order(flow):
        flow.defer("close", child(work, "close"))
        flow.start("mail", child(work, "mail"))
        flow.wait("approved")
        flow.step("charge", calls, "charge")

    with open_queue() as queue:
        run = Run(queue, order)
        run.signal("approved", True)
        run_due(queue, [workflow_task(order), *CONTROL_TASKS], scope=ACME)
    assert calls == ["charge"]
    load(telha("jobs", "export", *filters).stdout, *target[0])
    with target[1]() as queue:
        run_due(queue, [workflow_task(order), work, *CONTROL_TASKS], scope=ACME)
        assert {str(job.state) for job in queue.list(ACME)} == {"completed"}
    assert sorted(calls) == ["charge", "close", "mail"]


def test_child_keeps_its_completed_dependency(telha, open_queue, load, target):
    with open_queue() as queue:
        part = queue.enqueue(ACME, "part")
        queue.complete(queue.lease_next(ACME, worker_id="w"), result=b"20")
        Run(queue, lambda flow: flow.gather("all", [JobSpec("total", depends_on=[part.job_id])])).run()
    load(telha("jobs", "export", "--state", "pending").stdout, *target[0])
    with target[1]() as queue:
        (total,), (copy,) = queue.list(ACME, kinds="total"), queue.list(ACME, kinds="part")
        assert (total.depends_on, total.is_held, copy.result) == ((copy.job_id,), False, b"20")


def test_workflow_is_not_exported_without_its_steps(telha, open_queue):
    with open_queue() as queue:
        outside = queue.enqueue(ACME, "outside")
        Run(queue, lambda flow: flow.gather("all", [JobSpec("pay", depends_on=[outside.job_id])])).run()
    result = telha("jobs", "export", "--kind", "flow")
    assert (result.exit_code, result.stdout) == (exits.STORAGE, "")
    assert "was not exported: its copy would repeat its steps" in result.stderr


def test_restored_workflow_enqueues_its_own_jobs(telha, open_queue, load, tmp_path):
    payroll = Payroll()
    with open_queue() as queue:
        run = Run(queue, payroll)
        queue.snapshot(tmp_path / "snapshot")
        run.run(tasks=[payroll.team])
        run.signal("approved", True)
    telha("restore", str(tmp_path / "snapshot"), str(tmp_path / "new"))
    lines = telha("jobs", "export", "--kind", "pay", "--kind", "team", "--kind", "telha.").stdout
    assert load(lines)["existed"] == 4  # the original workflow knows them
    assert load(lines, "--path", str(tmp_path / "new"))["refused"] == 4
    with Queue.open(tmp_path / "new") as queue:
        assert payroll.finish(queue) == ["ada", "deposit", "tax"]


def test_jobs_of_an_ended_workflow_are_imported_except_losers(telha, open_queue, load, tmp_path):
    def function(flow):
        flow.defer("refund", JobSpec("pay"))
        flow.first("race", [JobSpec("sms"), JobSpec("pay")])

    with open_queue() as queue:
        run = Run(queue, function)
        run.run()
        queue.complete(queue.lease_next(ACME, "sms", worker_id="w"))
        queue.reschedule(ACME, run.job_id, delay_secs=0)
        run.run(tasks=[])
    assert "0 retried, 1 skipped because their workflows" in telha("jobs", "retry", "--all").stdout
    report = load(telha("jobs", "export", "--kind", "pay").stdout, "--path", str(tmp_path / "new"), "--create")
    assert (report["created"], report["completed"], report["refused"]) == (2, 1, 1)  # the refund's workflow too


@pytest.mark.parametrize("from_step", [None, 1])
def test_copy_remembers_a_retry_after_a_defer(telha, open_queue, load, target, from_step):
    calls = Calls()

    def function(flow):
        flow.defer("refund", JobSpec("refund"))
        flow.wait("approved")

    def corrected(flow):
        flow.defer("refund", JobSpec("refund"))
        calls("passed")

    with open_queue() as queue:
        Run(queue, function).run()
        job_id = queue.list(ACME, kinds="flow")[0].job_id
        queue.cancel(ACME, job_id)
        run_due(queue, CONTROL_TASKS, scope=ACME)
    assert telha("jobs", "retry", str(job_id), *(["--from-step", "1"] if from_step else [])).exit_code == 0
    load(telha("jobs", "export").stdout, *target[0])
    with target[1]() as queue:
        tasks = [workflow_task(corrected), *CONTROL_TASKS]
        run_due(queue, tasks, scope=ACME)
        assert not calls
        queue.complete(queue.lease_next(ACME, "refund", worker_id="w"))
        run_due(queue, tasks, scope=ACME)
        (copy,) = queue.list(ACME, kinds="flow")
        assert str(copy.state) == "completed" if from_step else "may have run" in copy.last_error


@pytest.mark.parametrize("is_retried", [False, True])
def test_copy_runs_a_dead_child_only_after_a_retry(telha, open_queue, load, target, is_retried):
    def function(flow):
        flow.gather("all", [JobSpec("pay")])

    with open_queue() as queue:
        run = Run(queue, function)
        run.run()
        queue.cancel(ACME, queue.list(ACME, kinds="pay")[0].job_id)
        if is_retried:
            run.run()
            queue.retry(ACME, queue.list(ACME, kinds="flow")[0].job_id)
    load(telha("jobs", "export").stdout, *target[0])
    with target[1]() as queue:
        run_due(queue, [workflow_task(function)], scope=ACME)
        assert [str(job.state) for job in queue.list(ACME, kinds="pay")] == ["pending" if is_retried else "dead"]


@pytest.mark.parametrize(
    "damage",
    [
        lambda progress: progress.pop("jobs"),
        lambda progress: progress["rows"].clear(),
        lambda progress: progress["rows"].update({"7300000001": "e30="}),
        lambda progress: progress["rows"].update({"": ""}),
        lambda progress: progress["jobs"][0].update(error=1),
        lambda progress: progress["jobs"][0]["line"].update(priority=-5),
    ],
)
def test_damaged_progress_is_rejected_and_can_be_corrected(telha, open_queue, load, tmp_path, damage):
    payroll, options = Payroll(), ["--path", str(tmp_path / "new"), "--create"]
    with open_queue() as queue:
        payroll.begin(queue)
    lines = telha("jobs", "export").stdout
    (line,) = (each for each in map(json.loads, lines.splitlines()) if each["kind"] == "flow")
    damage(line["source"]["progress"])
    result = telha("jobs", "enqueue", "--jsonl", "-", *options, stdin=json.dumps(line).encode())
    assert result.exit_code
    assert "line 1: " in result.stderr
    load(lines, *options)
    with Queue.open(tmp_path / "new") as queue:
        assert payroll.finish(queue) == ["ada", "deposit", "tax"]


def test_copy_says_that_the_worker_of_a_child_died(telha, open_queue, load, tmp_path):
    def function(flow):
        flow.gather("all", [JobSpec("convert", max_attempts=1)])

    with open_queue() as queue:
        Run(queue, function).run()
        crash(queue, "convert")
    load(telha("jobs", "export").stdout, "--path", str(tmp_path / "new"), "--create")
    with Queue.open(tmp_path / "new") as queue:
        run_due(queue, [workflow_task(function)], scope=ACME)
        assert f"{DEATH}, so the lease of w expired" in queue.list(ACME, kinds="flow")[0].last_error
