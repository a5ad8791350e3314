"""After a commit inside `Job.completing`, a full backlog postpones the block's jobs and the job is completed."""

import pytest

from telha_queue import JobSpec, JobState, Scope, Unique, current_job
from telha_queue.model.postponed_rows import PAYLOADS_FAMILY
from telha_queue.testing import run_due
from telha_queue.worker import postponed
from tests.app.test_postponed_reactions import full_backlog, rows, run_jobs_command
from tests.polling import TIMEOUT_SECS, wait_until
from tests.postgres import test_completing as base

app, connect, ledger = base.app, base.connect, base.ledger
MAIL = JobSpec("mail", b"{}")
HOUR_US = 3600 * 1_000_000


@pytest.fixture
def charge(app, connect, ledger):
    """Enqueues a job that commits inside its block, and enqueues the given jobs there."""
    blocks = []

    @app.task
    def charge(number: int) -> None:
        job, connection = current_job(), connect()
        specs, scopes = blocks[number]
        with job.completing(using=connection) as tx, connection:
            connection.execute(ledger.insert(number))
            tx.put("receipts", b"%d" % number, b"paid")
            for scope in scopes:
                tx.enqueue_many(scope, specs)

    def enqueue(*specs, scopes=(app.scope,)):
        blocks.append((specs, scopes))
        return charge.enqueue(len(blocks) - 1)

    return enqueue


def postpone(app):
    """Run the due jobs while there is no room for mail, and then remove that limit."""
    with full_backlog(app, kinds="mail"):
        run_due(app.queue, app.tasks)
    app.queue.remove_limit(f"backlog of {app.scope}")


def pending(app, scope=None):
    return app.queue.list(scope or app.scope, state=JobState.PENDING)


def test_job_is_completed_and_later_workers_enqueue_its_follow_up(app, ledger, charge, caplog, monkeypatch):
    monkeypatch.setattr(postponed, "MAX_PAUSE_SECS", postponed.MIN_PAUSE_SECS)
    app.task("mail")(lambda: None)
    with full_backlog(app, kinds="mail"), app.worker():
        for handle in [charge(MAIL) for _ in range(3)]:
            handle.result(TIMEOUT_SECS)
        assert (len(pending(app)), len(app.queue.data("receipts").scan())) == (1, 3)
    assert "postponed until there is room" in caplog.text
    with app.worker() as worker, app.worker():
        wait_until(lambda: rows(app.queue) == [0, 0])
        assert worker.wait_idle(TIMEOUT_SECS)
    assert (app.queue.counts(kinds="mail")[JobState.COMPLETED], sorted(ledger.amounts())) == (3, [0, 1, 2])


def test_workers_that_have_read_the_same_rows_enqueue_one_job(app, charge, monkeypatch):
    def read_beside_another_worker(*arguments):
        monkeypatch.setattr(postponed, "read_specs", read_specs)
        specs = read_specs(*arguments)
        run_due(app.queue, app.tasks)
        return specs

    charge(MAIL)
    postpone(app)
    read_specs = postponed.read_specs
    monkeypatch.setattr(postponed, "read_specs", read_beside_another_worker)
    run_due(app.queue, app.tasks)
    assert len(pending(app)) == 1


@pytest.mark.parametrize("through", ["worker", "export"])
def test_jobs_keep_their_options_and_dependencies(app, postgres_url, charge, through):
    now_us = app.queue.now_us()
    earlier = app.queue.enqueue(app.scope, "earlier", idempotency_key="earlier")
    options = {
        "payload": b"\xff" * app.queue.config.max_payload_bytes,
        "priority": 0,
        "not_before": now_us + HOUR_US,
        "idempotency_key": "own",
        "max_attempts": 2,
        "headers": {"to": "joão"},
        "group": "tenant",
        "cost": 0,
    }
    first = JobSpec("mail", **options, unique=Unique("daily", 7200), expires_secs=7200)
    second = JobSpec("audit", depends_on=[first, earlier], dependency_policy="proceed", unique=Unique.debounce("a", 9))
    charge(first, second)
    postpone(app)
    if through == "export":
        lines = run_jobs_command("export", "--server", postgres_url, "--state", "pending").stdout
        run_jobs_command("enqueue", "--jsonl", "-", "--server", postgres_url, input=lines)
    else:
        run_due(app.queue, app.tasks)
    mail, _, audit = pending(app)
    assert {name: getattr(mail, name) for name in options} == options
    assert [(at - now_us) // HOUR_US for at in (mail.expires_at, mail.unique_until)] == [2, 2]
    assert (set(audit.waits_for), audit.dependency_policy) == ({mail.job_id, earlier.job_id}, "proceed")
    assert (mail.unique_key, audit.unique_key) == ("daily", "a")


def test_block_without_room_holds_up_no_other_scope_or_smaller_block(app, charge):
    other = Scope.named("other")
    with full_backlog(app, kinds="mail"):
        charge(MAIL, MAIL, scopes=[app.scope, other])
        charge(MAIL)
        run_due(app.queue, app.tasks)
    run_due(app.queue, app.tasks)
    assert (len(pending(app)), len(pending(app, other)), rows(app.queue)) == (1, 2, [1, 1])
    assert "other" in [scope.name for scope in app.queue.scopes()]


@pytest.mark.parametrize("unique", [None, Unique("sale", on_conflict="replace"), Unique.debounce("sale", 9)])
def test_job_that_has_expired_meanwhile_dies_alone(app, charge, unique):
    charge(MAIL, JobSpec("offer", b"old", expires_secs=0.000_001, unique=unique))
    postpone(app)
    app.queue.enqueue(app.scope, "offer", b"new", unique=Unique("sale"))
    run_due(app.queue, app.tasks)
    app.queue.reap_expired()
    assert {job.kind: job.payload for job in pending(app)} == {"mail": MAIL.payload, "offer": b"new"}
    assert [job.dead_reason for job in app.queue.list(kinds="offer", state=JobState.DEAD)] == ["expired"]


@pytest.mark.parametrize("key", [{"idempotency_key": "taken"}, {"unique": Unique("taken")}], ids=str)
def test_key_conflict_leaves_the_block_to_an_operator(app, charge, caplog, key):
    handle = charge(MAIL, JobSpec("audit", depends_on=[MAIL], **key))
    postpone(app)
    holder = app.queue.enqueue(app.scope, "other", **key)
    run_due(app.queue, app.tasks)
    app.queue.reap_expired()
    dead = app.queue.list(kinds=["mail", "audit"], state=JobState.DEAD)
    expired = sorted(job.kind for job in dead if job.dead_reason == "expired")
    assert (rows(app.queue), expired) == ([0, 0], ["audit", "mail"])
    assert f"job {handle.job_id}: a key of its postponed jobs has been taken" in caplog.text
    assert app.queue.get(app.scope, holder.job_id).state is JobState.PENDING


def test_malformed_block_is_logged_and_removed(app, charge, caplog):
    handle = charge(MAIL, JobSpec("audit"))
    postpone(app)
    [(key, _)] = app.queue.data(PAYLOADS_FAMILY).scan()
    with app.queue.transaction() as tx:
        tx.put(PAYLOADS_FAMILY, key, b"[1]")
    run_due(app.queue, app.tasks)
    assert (rows(app.queue), app.queue.counts(kinds="mail")[JobState.PENDING]) == ([0, 0], 0)
    assert f"job {handle.job_id}: discarding the 2 postponed jobs" in caplog.text


@pytest.mark.parametrize(
    ("policy", "unique"),
    [("hold", Unique.debounce("label", 9)), ("cancel", Unique("parcel", on_conflict="replace")), ("proceed", None)],
)
def test_purged_dependency_stops_only_the_jobs_that_need_it_to_complete(
    app, postgres_url, charge, caplog, policy, unique
):
    pay = app.queue.enqueue(app.scope, "pay")
    ship = JobSpec("ship", depends_on=[pay], dependency_policy=policy, unique=unique)
    own_id = []
    handle = charge(MAIL, ship, JobSpec("audit", depends_on=own_id))
    own_id.append(handle.job_id)
    postpone(app)
    app.queue.cancel(app.scope, pay.job_id)
    app.queue.purge(app.scope, [pay.job_id, handle.job_id])
    app.queue.enqueue(app.scope, "holder", unique=Unique("parcel"))
    exported = run_jobs_command("export", "--server", postgres_url, "--state", "pending")
    assert (f'"waits_for": ["{pay.job_id}"]' in exported.stdout) == (policy != "proceed")
    assert (f"{pay.job_id} was purged" in exported.stderr) == (policy != "proceed")
    run_due(app.queue, app.tasks)
    leased = {job.kind for job in app.queue.lease_many(app.scope, 5, worker_id="w")}
    app.queue.reap_expired()
    dead = {job.kind for job in app.queue.list(state=JobState.DEAD) if job.dead_reason == "expired"}
    assert (leased | dead, dead) == ({"mail", "ship", "audit", "holder"}, set() if policy == "proceed" else {"ship"})
    assert f"job {pay.job_id} was purged" in caplog.text
