"""`on_dead`: a task reacts to the final failure of a job."""

import asyncio
import json
import os
import subprocess
import sys
from contextlib import closing, contextmanager

import pytest
from click.testing import CliRunner

from telha_queue import App, Flow, JobState, QueueConfig, Scope, Unique, current_job
from telha_queue.bulk import JobFilter
from telha_queue.cli.app import telha
from telha_queue.config import GUARD_KIND
from telha_queue.errors import ConfigError
from telha_queue.facade.operations import Permission
from telha_queue.membership import GUARDED, GUARDS
from telha_queue.schedules import set_schedule
from telha_queue.server.tokens import Tokens
from telha_queue.testing import WorkerLost, run_due
from telha_queue.worker import JSON, Permanent, Released
from telha_queue.worker.selection import select_tasks
from tests.owners import end_owners
from tests.polling import TIMEOUT_SECS, wait_until

DAY_SECS = 86_400


def parse(name: str) -> None:
    if name == "permanent":
        raise Permanent("é\0" * 2000)
    if name == "snooze":
        raise Released(delay_secs=60)
    if name == "timeout":
        current_job().lost.wait(TIMEOUT_SECS)
    elif name != "ok":
        raise OSError("unreadable")


async def parse_async(name: str) -> None:
    await asyncio.to_thread(parse, name)


def parse_batch(name: list[str]) -> list[None]:
    return [None if each == "ok" else OSError("unreadable") for each in name]


def declare(app, function=parse, **options):
    """Return a task, and a list of what its reactions see."""
    seen = []

    @app.task(priority=7)
    def mark_failed(name: str) -> None:
        job = current_job()
        seen.append((name, job.scope, *job.death))

    return app.task("parse", on_dead=mark_failed, **options)(function), seen


def reasons(seen):
    return [reason for *_, reason, _ in seen]


def crash(app, queue):
    with pytest.raises(WorkerLost):
        run_due(queue, app.tasks, lost_at="leased")


def reclaim(queue):
    [lease] = queue.list(state=JobState.LEASED)
    return queue.reclaim(lease)


@pytest.mark.parametrize("function", [parse, parse_async, parse_batch])
def test_each_death_gets_one_reaction(app, function):
    task, seen = declare(app, function, batch=4 if function is parse_batch else None)
    with app.testing() as queue:
        task.options(max_attempts=1).enqueue("ok")
        job_id = app.enqueue("parse", {"name": "bad"}, scope="acme").job_id
        expected = ("bad", Scope.named("acme"), job_id, "attempts", "OSError: unreadable")
        queue.run_due()
        assert seen == []
        queue.advance(DAY_SECS)
        assert seen == [expected]
        queue.retry(Scope.named("acme"), job_id)
        queue.advance(DAY_SECS)
        assert seen == [expected] * 2
        assert [job.priority for job in queue.list(kinds="mark_failed")] == [7, 7]
        assert queue.list(kinds=GUARD_KIND) == []


@pytest.mark.quick
def test_only_jobs_near_their_last_attempt_cost_a_guard_and_it_skips_middleware(app):
    task, seen = declare(app)
    wrapped = []

    @contextmanager
    def note(job):
        wrapped.append(job.kind)
        yield

    with app.testing(middleware=[note]) as queue:
        task.enqueue("ok")
        assert [job.kind for job in queue.run_due()] == ["parse"]
        task.options(max_attempts=1).enqueue("ok")
        assert [job.kind for job in queue.run_due()] == ["parse", GUARD_KIND]
    assert (seen, wrapped) == ([], ["parse"] * 2)


@pytest.mark.parametrize(("max_attempts", "expected"), [(2, [0, 1]), (3, [0, 1, 1]), (4, [0, 0, 1, 1])])
def test_job_that_has_failed_is_guarded_one_attempt_before_its_last(app, max_attempts, expected):
    def count_guards(name: str) -> None:
        guards.append(len(queue.list(kinds=GUARD_KIND)))
        raise OSError("unreadable")

    guards = []
    task, _ = declare(app, count_guards, max_attempts=max_attempts)
    with app.testing() as queue:
        task.enqueue("bad")
        queue.advance(DAY_SECS)
    assert guards == expected


@pytest.mark.quick
def test_permanent_error_is_stored_with_its_reaction(app):
    task, seen = declare(app)
    with app.testing() as queue:
        task.enqueue("permanent")
        with pytest.raises(WorkerLost):
            run_due(queue, app.tasks, lost_at="settled")
        queue.run_due()
    assert reasons(seen) == ["not_retryable"]
    assert 790 < len(seen[0][-1].encode()) <= 800


@pytest.mark.quick
@pytest.mark.parametrize("ending", ["reaper", "max_crashes", "expiry", "retry"])
def test_crash(app, ending):
    task, seen = declare(app)
    options = {"max_crashes": {}, "expiry": {"expires_secs": 60}}.get(ending, {"max_attempts": 1})
    with app.testing(config=QueueConfig(max_crashes=int(ending == "max_crashes"))) as queue:
        handle = task.options(**options).enqueue("ok")
        crash(app, queue)
        if ending == "retry":  # before the guard has run, and then it crashes again
            queue.retry(app.scope, reclaim(queue).job_id)
            queue.pause(app.scope, GUARD_KIND)
            crash(app, queue)
            queue.resume(app.scope, GUARD_KIND)
        queue.advance(DAY_SECS)
        assert queue.list(kinds=GUARD_KIND) == []
    assert reasons(seen) == {"expiry": ["expired"], "retry": ["unknown", "poison"]}.get(ending, ["poison"])
    assert {each[2] for each in seen} == {handle.job_id}


@pytest.mark.parametrize("ending", ["cancel", "cancel and purge", "expire", "snooze past expiry", "late completion"])
def test_other_endings_do_not_count(app, ending):
    task, seen = declare(app, max_attempts=1)
    with app.testing() as queue:
        handle = task.options(expires_secs={"expire": 90, "snooze past expiry": 30}.get(ending)).enqueue("snooze")
        if ending == "late completion":
            crash(app, queue)
            lease = handle.record()
            reclaim(queue)
            queue.complete(lease, late="accept_if_unclaimed")
        queue.advance(60)
        if ending.startswith("cancel"):
            assert len(queue.list(kinds=GUARD_KIND)) == 1  # for both runs
            handle.cancel()
        if ending.endswith("purge"):
            queue.purge(app.scope, [handle.job_id])
        queue.advance(DAY_SECS)
        assert (seen, queue.list(kinds=GUARD_KIND)) == ([], [])


@pytest.mark.quick
@pytest.mark.parametrize(("ending", "expected"), [("crash", ["poison"]), ("cancel", [])])
def test_outage_longer_than_the_purge_age(app, ending, expected):
    task, seen = declare(app, max_attempts=1)
    with app.testing(config=QueueConfig(purge_after_secs=60)) as queue:
        handle = task.enqueue("bad")
        crash(app, queue)
        if ending == "cancel":
            handle.cancel()
        else:
            reclaim(queue)
        queue.clock.advance(DAY_SECS)
        assert queue.reap_expired().purged == 0
        queue.run_due()
        assert queue.reap_expired().purged == 1
    assert reasons(seen) == expected


def test_bulk_purge_waits_for_the_guard_of_a_crashed_job(live_app):
    task, seen = declare(live_app, max_attempts=1)
    queue = live_app.queue
    queue.pause(live_app.scope, GUARD_KIND)
    for end in queue.reclaim, lambda lease: queue.cancel(lease.scope, lease.job_id):
        handle = task.enqueue("bad")
        crash(live_app, queue)
        end(handle.record())
    report = queue.bulk("purge", JobFilter(state=JobState.DEAD), actor="test")
    assert (report.done, report.reasons) == (1, {GUARDED: 1})
    queue.resume(live_app.scope, GUARD_KIND)
    run_due(queue, live_app.tasks)
    assert reasons(seen) == ["poison"]
    assert queue.bulk("purge", JobFilter(state=JobState.DEAD), actor="test").done == 1


@pytest.mark.parametrize("name", ["bad", "bad" * 2000], ids=["inline", "large"])
def test_late_guard_does_not_repeat_a_purged_reaction(live_app, name):
    task, seen = declare(live_app, max_attempts=1)
    queue = live_app.queue
    queue.pause(live_app.scope, GUARD_KIND)
    handle = task.enqueue(name)
    run_due(queue, live_app.tasks)
    queue.retry(live_app.scope, handle.job_id)
    run_due(queue, live_app.tasks)
    assert queue.bulk("purge", JobFilter(kinds="mark_failed"), actor="test").done == 2
    queue.resume(live_app.scope, GUARD_KIND)
    assert [job.kind for job in run_due(queue, live_app.tasks)] == [GUARD_KIND] * 2
    assert [each[0] for each in seen] == [name] * 2


def test_bulk_purge_keeps_the_job_of_a_dead_guard_unless_it_purges_both(app):
    task, _ = declare(app, max_attempts=1)
    with app.testing() as queue:
        task.enqueue("bad")
        crash(app, queue)
        reclaim(queue)
        queue.fail(queue.lease_next(app.scope, GUARD_KIND, worker_id="w"), "the backlog is full", retryable=False)
        assert queue.bulk("purge", JobFilter(kinds="parse"), actor="test").reasons == {GUARDED: 1}
        assert queue.bulk("purge", JobFilter(), actor="test").done == 2


def test_another_job_with_the_key_of_a_guard_blocks_no_reaction(app):
    task, seen = declare(app, max_attempts=1)
    with app.testing() as queue:
        queue.enqueue(app.scope, "other", unique=Unique(f"guard 0 of {task.enqueue('bad').job_id}"))
        queue.run_due()
    assert reasons(seen) == ["attempts"]


def test_reaction_needs_no_room_for_a_guard(app):
    task, seen = declare(app, max_attempts=1)
    with app.testing() as queue:
        queue.set_limit("full", kinds=GUARD_KIND, waiting=1)
        queue.enqueue(app.scope, GUARD_KIND, delay_secs=DAY_SECS)
        task.enqueue("bad")
        queue.run_due()
    assert reasons(seen) == ["attempts"]


def test_purge_by_id_gives_up_the_reaction_with_a_warning(app, caplog):
    task, seen = declare(app, max_attempts=1)
    with app.testing() as queue:
        handle = task.enqueue("bad")
        crash(app, queue)
        queue.purge(app.scope, [reclaim(queue).job_id])
        queue.run_due()
        assert (seen, queue.list(kinds=GUARD_KIND)) == ([], [])
    assert f"job {handle.job_id} was purged before" in caplog.text


@pytest.mark.parametrize(("changed_limit", "expected"), [(1, ["attempts"]), (3, [])])
def test_attempt_limit_changes_unseen(app, monkeypatch, changed_limit, expected):
    task, seen = declare(app)
    with app.testing(config=QueueConfig(max_attempts=changed_limit)) as queue:
        monkeypatch.setattr(type(queue), "config", QueueConfig(max_attempts=4 - changed_limit), raising=False)
        monkeypatch.setitem(vars(queue), "config", type(queue).config)
        task.enqueue("bad")
        queue.run_due()
    assert reasons(seen) == expected


def test_full_backlog_delays_only_the_reaction(app, caplog):
    task, seen = declare(app, max_attempts=1)
    with app.testing() as queue:
        queue.set_limit("full", kinds="mark_failed", waiting=1)
        queue.set_limit("ordered", by="scope", running=1, ordered=True)
        blocker = app.enqueue("mark_failed", {"name": "x"}, delay_secs=DAY_SECS)
        handle = task.enqueue("bad")
        queue.run_due()
        assert (handle.record().dead_reason, seen) == ("attempts", [])
        assert "could not enqueue its on_dead job" in caplog.text
        blocker.cancel()
        queue.advance(60)
    assert reasons(seen) == ["attempts"]


def test_bulk_actions_spare_the_guard_of_a_running_job(app):
    task, seen = declare(app, max_attempts=1)
    with app.testing() as queue:
        task.enqueue("bad")
        crash(app, queue)
        assert queue.bulk("cancel", JobFilter(state=JobState.PENDING), actor="test").reasons == {GUARDS: 1}
        assert queue.bulk("cancel", JobFilter(), actor="test").done == 2
        queue.run_due()
        assert seen == []
        assert queue.bulk("retry", JobFilter(), actor="test").done == 2
        queue.run_due()
    assert reasons(seen) == ["attempts"]


def test_invalid_declarations(app, tmp_path):
    def other(name: str, error: str) -> None: ...

    def optional(name: str = "") -> None: ...

    def flow(flow: Flow, name: str) -> None: ...

    same = app.task("same")(parse)
    for on_dead, message in [
        (parse, "a task of the same app"),
        (App(tmp_path).task(parse), "a task of the same app"),
        (app.task(other), r"must have the parameters of optional\(name\)"),
        (app.task("json", codec=JSON)(parse), "must have the codec"),
        (same.options(delay_secs=1), "no options but"),
        (same, "needs a default for name"),
    ]:
        with pytest.raises(ConfigError, match=message):
            app.task(on_dead=on_dead)(optional)
    with pytest.raises(ConfigError, match="its own on_dead"):
        app.task("same", on_dead=same)(parse)
    with pytest.raises(ConfigError, match=r"flow\.defer"):
        app.workflow(on_dead=same)(flow)


def test_guards_kind_is_reserved_only_beside_on_dead(app):
    wrapped = []

    @contextmanager
    def note(job):
        wrapped.append(job.kind)
        yield

    own, other = app.task(GUARD_KIND)(parse), app.task("other")(parse)
    assert [task.kind for task in select_tasks(app.tasks, "other", None)] == ["other"]
    with app.testing(middleware=[note]) as queue:
        app.enqueue(GUARD_KIND, {"name": "ok"}).result(0)
        assert wrapped == [GUARD_KIND]
        set_schedule(queue, app.scope, "nightly", own.spec("ok"), cron="0 0 * * *")
        own.options(depends_on=[other.enqueue("ok")]).enqueue("ok")
        assert queue.bulk("cancel", JobFilter(kinds=[GUARD_KIND]), actor="test").done == 1
        declare(app)
        with pytest.raises(ConfigError, match="on_dead needs the kind"):
            app.worker()


@pytest.mark.parametrize("function", [parse, parse_async])
def test_worker(live_app, function):
    task, seen = declare(live_app, function, max_attempts=1, timeout_secs=1)
    queue = live_app.queue
    crashed = task.enqueue("crash" * 1000)
    crash(live_app, queue)
    reclaim(queue)
    for name in "ok", "bad", "permanent", "timeout":
        task.enqueue(name)
    with live_app.worker() as worker:
        wait_until(lambda: len(seen) == 4)
        assert worker.wait_idle(TIMEOUT_SECS)
    expected = {"bad": "attempts", "permanent": "not_retryable", "timeout": "timeout", "crash" * 1000: "poison"}
    assert sorted((each[0], each[3]) for each in seen) == sorted(expected.items())
    assert crashed.job_id in [each[2] for each in seen]
    assert (worker.counters.kinds[GUARD_KIND].endings["completed"], queue.list(kinds=GUARD_KIND)) == (5, [])


@pytest.mark.parametrize("may_enqueue", [False, True])
def test_token_with_few_rights(served_directory, caplog, may_enqueue):
    address = f"unix:{served_directory}/telha.sock"
    permissions = {Permission.LEASE, Permission.ENQUEUE} if may_enqueue else {Permission.LEASE}
    token = Tokens(served_directory).create("worker", [Scope.named("app")], permissions)
    with closing(App(address)) as owner, closing(App(address, token=token)) as app:
        _, seen = declare(app)
        handle = owner.enqueue("parse", {"name": "bad"}, max_attempts=1)
        if may_enqueue:
            with app.worker() as worker:
                assert worker.wait_idle(TIMEOUT_SECS)
        else:
            with pytest.raises(ConfigError, match="lacks enqueue, but a worker with on_dead"):
                app.worker()
        assert handle.record().attempts == int(may_enqueue)
    assert reasons(seen) == (["attempts"] if may_enqueue else [])
    assert "could not enqueue" not in caplog.text


def test_replaced_job_that_fails_gets_no_reaction(served_directory, caplog):
    key = Unique("report", until="leased", on_conflict="replace")

    def replace_and_fail(name: str) -> None:
        if name == "old":
            task.options(unique=key).enqueue("new")
            raise OSError("unreadable")

    with closing(App(f"unix:{served_directory}/telha.sock")) as app:
        task, seen = declare(app, replace_and_fail)
        old = task.options(unique=key).enqueue("old")
        with app.worker() as worker:
            assert worker.wait_idle(TIMEOUT_SECS)
        assert (old.record().dead_reason, seen, worker.counters.total("dead")) == ("cancelled", [], 0)
    assert "failed, and a newer job has replaced it: OSError" in caplog.text


def test_export_and_import(tmpfs_path):
    def run(*arguments, **options):
        result = CliRunner().invoke(telha, ["jobs", *map(str, arguments)], catch_exceptions=False, **options)
        assert result.exit_code == 0, result.output
        return result.stdout

    try:
        with closing(App(tmpfs_path / "a")) as source, closing(App(tmpfs_path / "b")) as target:
            task, _ = declare(source, max_attempts=1)
            dead = task.enqueue("bad")
            run_due(source.queue, [task.task])
            source.queue.purge(source.scope, [dead.job_id])
            task.enqueue("running")
            with pytest.raises(WorkerLost):
                run_due(source.queue, [task.task], lost_at="leased")
            lines = run("export", "--path", tmpfs_path / "a")
            assert {"parse", "mark_failed"} <= {json.loads(line)["kind"] for line in lines.splitlines()}
            _, seen = declare(target)
            target.queue.counts()
            run("enqueue", "--path", tmpfs_path / "b", "--jsonl", "-", input=lines)
            run_due(target.queue, target.tasks)
            assert sorted(each[0] for each in seen) == ["bad", "running"]
            assert target.queue.list(kinds=GUARD_KIND) == []
    finally:
        end_owners(tmpfs_path)


PROGRAM = """
import os
from telha_queue import App

app = App(os.environ["QUEUE"])

@app.task
def mark_failed(name: str) -> None: ...

@app.task(process=os.environ["MODE"] == "process", on_dead=mark_failed)
def parse(name: str) -> None:
    os._exit(9)

if __name__ == "__main__":
    options = {"concurrency": 1, "prefetch": 8} if os.environ["MODE"] == "prefetch" else {}
    app.worker(**options).run(until_idle=True)
"""


@pytest.fixture
def work(postgres_url, tmp_path):
    """A function that runs `PROGRAM` and returns its exit code."""

    def run(mode):
        environment = os.environ | {"QUEUE": postgres_url, "MODE": mode}
        return subprocess.run([sys.executable, "program.py"], cwd=tmp_path, env=environment, check=False).returncode

    (tmp_path / "program.py").write_text(PROGRAM)
    return run


def test_reclaimer_guards_the_jobs_that_a_dead_worker_had_not_started(postgres_url, work):
    names = [letter * 5000 for letter in "abcd"]
    with closing(App(postgres_url)) as app:
        task, seen = declare(app, max_attempts=1)
        for name in names:
            task.enqueue(name)
        assert work("prefetch") == 9
        assert len(app.queue.list(kinds=GUARD_KIND)) == 1
        with app.worker(only="mark_failed") as worker:
            wait_until(lambda: len(seen) == len(names))
            assert worker.wait_idle(TIMEOUT_SECS)
    assert sorted((each[0], each[3]) for each in seen) == [(name, "poison") for name in names]


@pytest.mark.parametrize("case", ["process", "early reclaim"])
def test_real_crashes(postgres_url, work, case):
    with closing(App(postgres_url)) as app:
        task, seen = declare(app, max_attempts=1)
        task.enqueue("a")
        if case == "process":
            assert work("process") == 0
        else:
            assert work("crash") == 9
            with app.worker(only="mark_failed"):
                wait_until(lambda: seen)
            assert "the worker died" in seen[0][-1]
        [reaction] = app.queue.list(kinds="mark_failed")
        assert reaction.headers["telha-dead-reason"] == "poison"
