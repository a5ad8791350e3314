"""`Job.completing(using=...)`: a job commits with the application's rows."""

import asyncio
import json
import logging
import subprocess
import sys
import threading
from contextlib import ExitStack, closing, contextmanager
from queue import SimpleQueue

import psycopg
import pytest
from click.testing import CliRunner
from sqlalchemy import text

from telha_queue import App, Flow, JobState, QueueConfig, Unique, connect_async, current_job, current_jobs, errors
from telha_queue.bulk import JobFilter
from telha_queue.cli.app import telha
from telha_queue.config import GUARD_KIND
from telha_queue.testing import run_due
from tests.compat.released_code import ROOT, build_release
from tests.polling import TIMEOUT_SECS, wait_until
from tests.postgres.activity import wait_until_blocked
from tests.postgres.test_transaction_fate import KINDS, Caller, done

NO_REAPER = {"reaper": False}  # so that only the worker can release dependents


@pytest.fixture
def app(postgres_url):
    with closing(App(postgres_url, config=QueueConfig(backoff_base_secs=0))) as opened:
        yield opened


class Ledger:
    """A table of the application."""

    def __init__(self, postgres, name):
        self.name, self._postgres = name, postgres
        postgres.execute(f"CREATE TABLE {name} (amount integer)")

    def insert(self, amount):
        return f"INSERT INTO {self.name} VALUES ({amount})"

    def amounts(self):
        return [amount for (amount,) in self._postgres.execute(f"TABLE {self.name} ORDER BY 1")]


@pytest.fixture
def ledger(app, postgres, postgres_schema):
    app.queue.counts()  # creates the schema
    return Ledger(postgres, f"{postgres_schema}.ledger")


@pytest.fixture
def connect(postgres, ledger):
    """Opens a connection that is closed, without a commit, when the test ends."""
    with ExitStack() as stack:
        yield lambda **options: stack.enter_context(closing(psycopg.connect(postgres.dsn, **options)))


@pytest.fixture
def receipt(app):
    @app.task
    def receipt() -> None: ...

    return receipt


def warnings(caplog):
    return [record.getMessage() for record in caplog.records if record.levelno >= logging.WARNING]


@pytest.mark.parametrize("kind", KINDS)
def test_async_block_follows_the_transaction(app, postgres, ledger, receipt, kind):
    @app.task
    async def charge() -> int:
        job = current_job()
        async with Caller(postgres.dsn, kind) as caller:
            async with job.completing(using=caller.source, value=job.attempt) as tx:
                statement = ledger.insert(job.attempt)
                await done(caller.source.execute(statement if kind.startswith(("async", "psy")) else text(statement)))
                tx.enqueue_many(job.scope, [receipt.spec()])
            await caller.end("rollback" if job.attempt == 1 else "commit")
        return 0

    first = charge.enqueue()
    second = receipt.options(depends_on=[first]).enqueue()
    with app.worker(**NO_REAPER) as worker:
        second.result(TIMEOUT_SECS)
    assert first.result(0) == 2
    assert "did not commit" in first.record().last_error
    assert ledger.amounts() == [2]
    assert len(app.queue.list(kinds="receipt")) == 2
    assert {name: n for name, n in worker.counters.kinds["charge"].endings.items() if n} == {
        "completed": 1,
        "failed": 1,
    }


@pytest.mark.parametrize("library", ["session", "connection", "django"])
def test_blocking_libraries(postgres, postgres_url, ledger, library):
    program = f"""
import django, sqlalchemy.orm
from django import conf, db
from django.db import transaction
from psycopg.conninfo import conninfo_to_dict
from telha_queue import App, current_job

options = conninfo_to_dict({postgres.dsn!r})
database = dict(ENGINE="django.db.backends.postgresql", NAME=options.pop("dbname"), OPTIONS=options)
conf.settings.configure(DATABASES=dict(default=database))
engine = sqlalchemy.create_engine({postgres.dsn.replace(":", "+psycopg:", 1)!r})
begin = dict(session=sqlalchemy.orm.sessionmaker(engine).begin, connection=engine.begin, django=transaction.atomic)
app = App({postgres_url!r})

@app.task(backoff_base_secs=0)
def charge() -> int:
    job = current_job()
    statement = {ledger.insert("%d")!r} % job.attempt
    with begin[{library!r}]() as source:
        with job.completing(using=source or db.connection, value=job.attempt):
            source.execute(sqlalchemy.text(statement)) if source else db.connection.cursor().execute(statement)
        if job.attempt == 1:
            raise ConnectionError

with app.worker():
    assert charge.enqueue().result(20) == 2
"""
    subprocess.run([sys.executable, "-c", program], check=True, timeout=60)
    assert ledger.amounts() == [2]


@pytest.mark.parametrize("runner", ["worker", "run_due"])
@pytest.mark.parametrize("is_plain", [False, True], ids=["completing", "transaction"])
def test_commit_counts_as_success(app, connect, receipt, caplog, is_plain, runner):
    @app.task
    def charge() -> int:
        job = current_job()
        with connect() as connection:
            if is_plain:
                with app.queue.using(connection).transaction() as tx:
                    tx.complete(job.record, result=b"5")
                return 0
            with job.completing(using=connection, value=5):
                return None  # ignored, although it is no int

    first = charge.enqueue()
    second = receipt.options(depends_on=[first]).enqueue()
    if runner == "run_due":
        run_due(app.queue, app.tasks)
    else:
        with app.worker(**NO_REAPER):
            second.result(TIMEOUT_SECS)
    assert (first.result(0), second.result(0)) == (5, None)
    assert warnings(caplog) == []


def test_commit_through_another_queue_object_counts_as_success(app, postgres, postgres_url, receipt, caplog):
    @app.task
    async def charge() -> None:
        queue, connection = await connect_async(postgres_url), await psycopg.AsyncConnection.connect(postgres.dsn)
        async with queue, connection, queue.using(connection).transaction() as tx:
            tx.complete(current_job().record, result=b"null")

    second = receipt.options(depends_on=[charge.enqueue()]).enqueue()
    with app.worker(**NO_REAPER):
        second.result(TIMEOUT_SECS)
    assert warnings(caplog) == []


@pytest.mark.parametrize("ending", ["return", "raise", "timeout", "stop"])
@pytest.mark.parametrize("how", ["commit", "rollback"])
def test_open_transaction_delays_only_its_job(app, connect, ledger, receipt, how, ending):
    connection, written = connect(), threading.Event()

    @app.task(output=int, max_attempts=1, timeout_secs=0.5 if ending == "timeout" else None)
    def charge() -> None:
        job = current_job()
        for fraction in 0.1, 0.2:  # the second is buffered
            job.progress(fraction)
        job.emit(1)
        with job.completing(using=connection):
            connection.execute(ledger.insert(1))
        job.progress(0.9)
        job.emit(2)
        job.report_cost(3)
        for call in lambda: job.stats("x"), lambda: job.checkpoint(b""), job.completing, job.releasing().__enter__:
            with pytest.raises(errors.JobError, match="not available after"):
                call()
        written.set()
        if ending in ("timeout", "stop"):
            job.lost.wait(TIMEOUT_SECS)
        assert ending != "raise"

    first = charge.enqueue()
    with app.worker(concurrency=1, lease_ttl_secs=0.6, **NO_REAPER) as worker:
        assert written.wait(TIMEOUT_SECS)
        if ending == "stop":
            threading.Thread(target=worker.stop, args=[0]).start()
        else:
            receipt.enqueue().result(TIMEOUT_SECS)
        wait_until(lambda: worker._writer._locked)
        assert first.record().state is JobState.LEASED
        getattr(connection, how)()
    if how == "commit":
        assert (first.record().progress, [item.value for item in first.output()]) == (0.2, [1])
        assert worker.counters.kinds["charge"].endings["completed"] == 1
    elif ending == "stop":
        assert (first.record().state, first.record().attempts) == (JobState.PENDING, 0)
    else:
        error = {"return": "did not commit", "raise": "AssertionError", "timeout": "timeout"}[ending]
        assert error in first.record().last_error
    assert ledger.amounts() == ([1] if how == "commit" else [])


@pytest.mark.parametrize("how", ["commit", "rollback"])
def test_on_dead_follows_an_open_transaction(app, connect, receipt, how):
    connection = connect()

    @app.task
    def refund() -> None: ...

    @app.task(max_attempts=1, on_dead=refund)
    def charge() -> None:
        with current_job().completing(using=connection):
            pass

    charge.enqueue()
    with app.worker(concurrency=1, **NO_REAPER) as worker:
        wait_until(lambda: worker._writer._locked)
        receipt.enqueue().result(TIMEOUT_SECS)
        getattr(connection, how)()
        wait_until(lambda: not app.queue.list(kinds=GUARD_KIND))
    assert len(app.queue.list(kinds="refund")) == (how == "rollback")


@pytest.mark.parametrize("loss", ["cancel", "reclaim"])
def test_lost_lease_rolls_the_rows_back(app, connect, ledger, loss):
    @app.task(max_attempts=1)
    def charge() -> None:
        job = current_job()
        with connect() as connection, job.completing(using=connection):
            connection.execute(ledger.insert(1))
            if loss == "cancel":
                app.queue.bulk("cancel", JobFilter(), actor="test")
            else:
                app.queue.reclaim(job.record)

    charge.enqueue()
    [record] = run_due(app.queue, app.tasks)
    assert (record.dead_reason, ledger.amounts()) == ("cancelled" if loss == "cancel" else "poison", [])


@pytest.mark.quick
@pytest.mark.parametrize("runner", ["worker", "run_due"])
def test_completion_under_a_later_lease_is_not_adopted(app, connect, runner):
    jobs = SimpleQueue()

    @app.task
    def charge() -> int:
        job, connection = current_job(), connect()
        with job.completing(using=connection, value=1):
            pass
        connection.rollback()
        app.queue.release(job.record)
        app.queue.complete(app.queue.lease_next(job.scope, worker_id="another"), result=b"2")
        jobs.put(job)

    handle = charge.enqueue()
    if runner == "run_due":
        run_due(app.queue, app.tasks)
    else:
        with app.worker(concurrency=1, prefetch=0, **NO_REAPER) as worker:
            wait_until(lambda: not jobs.empty())
        assert (worker.counters.total("lost"), worker.counters.total("completed")) == (1, 0)
    assert (jobs.get_nowait().is_completed, handle.result(0)) == (False, 2)


def test_cancellation_waits_for_the_commit(app, postgres, connect):
    connection, outcome = connect(), SimpleQueue()

    def cancel(job):
        outcome.put(app.queue.bulk("cancel", JobFilter(job.scope), actor="test").done)

    @app.task
    def charge() -> None:
        with current_job().completing(using=connection):
            pass
        threading.Thread(target=cancel, args=[current_job()]).start()
        wait_until_blocked(postgres)
        connection.commit()

    charge.enqueue()
    assert [job.state for job in run_due(app.queue, app.tasks)] == [JobState.COMPLETED]
    assert outcome.get(timeout=TIMEOUT_SECS) == 0


def test_middleware_commits_a_batch_under_a_limit(app, connect, ledger):
    connections = {}

    @contextmanager
    def transactional(job):
        with connect() as connections[job.job_id]:
            yield

    @app.task(batch=3, max_attempts=1)
    def charge(amount: list[int]) -> list[int]:
        for job, each in zip(current_jobs(), amount, strict=True):
            with job.completing(using=connections[job.job_id], value=-each):
                connections[job.job_id].execute(ledger.insert(each))
        return [ValueError("declined") if each == 2 else 0 for each in amount]

    app.queue.set_limit("few", running=2)
    handles = [charge.enqueue(amount) for amount in range(1, 6)]
    with app.worker(middleware=[transactional], **NO_REAPER):
        assert [handles[index].result(TIMEOUT_SECS) for index in (0, 2, 3, 4)] == [-1, -3, -4, -5]
    assert "declined" in handles[1].record().last_error
    assert ledger.amounts() == [1, 3, 4, 5]


@pytest.mark.parametrize("afterwards", ["error", "purge"])
def test_nothing_undoes_a_commit(app, connect, receipt, caplog, afterwards):
    @app.task
    def charge() -> None:
        with connect() as connection, current_job().completing(using=connection):
            pass
        if afterwards == "error":
            raise ValueError("too late")
        app.queue.purge(app.scope, [current_job().job_id])  # retention would keep it for its dependent

    second = receipt.options(depends_on=[charge.enqueue()]).enqueue()
    with app.worker(concurrency=1, **NO_REAPER) as worker:
        second.result(TIMEOUT_SECS)
    assert worker.counters.total("completed") == 2
    assert ["after completing" in line for line in warnings(caplog)] == ([True] if afterwards == "error" else [])


def test_invalid_use(app, connect, ledger):
    @app.task(max_attempts=1)
    def charge() -> int | None:
        job, connection = current_job(), connect()
        with pytest.raises(errors.InvalidArgument, match="autocommit"), job.completing(using=connect(autocommit=True)):
            pytest.fail("the block would commit its rows alone")
        with pytest.raises(errors.InvalidType, match="must be a psycopg"), job.completing(using="postgresql://"):
            pass
        with pytest.raises(errors.InvalidArgument, match="ended inside"), job.completing(using=connection):
            connection.rollback()
        with pytest.raises(errors.InvalidArgument, match="not both"):
            job.completing(value=1, result=b"1")
        with pytest.raises(errors.InvalidType):
            job.completing(using=connection, value="five")
        return 1

    @app.task(keeps_result=False, max_attempts=1)
    def silent() -> None:
        current_job().completing(value=1)

    @app.workflow(max_attempts=1)
    def order(flow: Flow) -> None:
        flow.step("charge", lambda: current_job().completing(using=connect()))

    handles = charge.enqueue(), silent.enqueue(), order.enqueue()
    run_due(app.queue, app.tasks)
    assert handles[0].result(0) == 1
    assert "keeps no result" in handles[1].record().last_error
    assert "not available in a workflow" in handles[2].record().last_error


def test_async_handler_times_out_while_its_block_waits(app, postgres, postgres_schema, connect, ledger):
    other = connect()

    @app.task(max_attempts=1, timeout_secs=0.5)
    async def charge() -> None:
        job = current_job()
        other.execute(f"SELECT FROM {postgres_schema}.job FOR UPDATE")
        try:
            async with await psycopg.AsyncConnection.connect(postgres.dsn) as own, job.completing(using=own):
                await own.execute(ledger.insert(1))
        finally:
            await asyncio.to_thread(other.rollback)

    handle = charge.enqueue()
    with app.worker(), pytest.raises(errors.JobFailed, match="timeout"):
        handle.result(TIMEOUT_SECS)
    assert ledger.amounts() == []


def test_export_and_import_see_only_a_committed_completion(app, postgres_url, make_postgres_url, connect, receipt):
    exports = []

    def export():
        exports.append(
            CliRunner().invoke(telha, ["jobs", "export", "--server", postgres_url], catch_exceptions=False).stdout
        )

    @app.task
    def charge() -> None:
        with connect() as connection:
            with current_job().completing(using=connection):
                pass
            export()
        export()

    receipt.options(depends_on=[charge.enqueue()]).enqueue()
    run_due(app.queue, [charge.task])
    states = [{json.loads(line)["source"]["state"] for line in each.splitlines()} for each in exports]
    assert states == [{"leased", "pending"}, {"completed", "pending"}]
    with closing(App(make_postgres_url())) as copy:
        url = copy._source.location.address
        copy.queue.counts()
        assert (
            CliRunner().invoke(telha, ["jobs", "enqueue", "--server", url, "--jsonl", "-"], input=exports[1]).exit_code
            == 0
        )
        assert {job.kind for job in copy.queue.list()} == {"charge", "receipt"}


WORKER = """
import os, signal, sys
import psycopg
from telha_queue import App, Flow, QueueConfig, current_job

url, dsn, insert, point = sys.argv[1:]
app = App(url, config=QueueConfig(backoff_base_secs=0, max_attempts=50, reaper_interval_secs=0.2))

def reach(here):
    if here == point:
        os.kill(os.getpid(), signal.SIGKILL)

@app.task
def charge(amount: int) -> int:
    with psycopg.connect(dsn) as connection:
        with current_job().completing(using=connection, value=amount):
            connection.execute(insert, [amount])
            reach("inserted")
        reach("written")
    reach("committed")

@app.workflow
def order(flow: Flow) -> int:
    return sum(flow.gather("charges", [charge.spec(amount) for amount in range(40)]))

app.worker(lease_ttl_secs=1, concurrency=4, exclude="charge" if point == "released" else None).run()
"""


@pytest.mark.timeout(180)
@pytest.mark.parametrize("survivor", ["current", "previous"])
def test_workflows_child_writes_once_although_workers_are_killed(app, postgres, postgres_url, ledger, survivor):
    """The other jobs of a killed worker are at random points. The previous release runs only the workflow."""
    command = [sys.executable, "-c", WORKER, postgres_url, postgres.dsn, ledger.insert("%s")]
    handle = app.enqueue("order")
    with ExitStack() as stack:

        def start(point, source=ROOT):
            process = stack.enter_context(subprocess.Popen([*command, point], cwd=source))
            stack.callback(process.kill)
            return process

        if survivor == "previous":
            start("released", build_release())
        for point in ["inserted", "written", "committed"] * 2:
            assert start(point).wait(60) == -9
        start("never")
        assert handle.result(90) == sum(range(40))
    assert ledger.amounts() == [*range(40)]
    assert any(job.crashes for job in app.queue.list(kinds="charge"))


def test_next_run_can_follow_the_block_in_its_transaction(app, connect):
    @app.task(max_attempts=1)
    def sync(page: int) -> None:
        if page == 1:
            with current_job().completing(using=(connection := connect())):
                connection.execute("SELECT 1")
            keyed.using(connection).enqueue(2)
            connection.commit()

    keyed = sync.options(unique=Unique("sync"))
    keyed.enqueue(1)
    assert [job.state for job in run_due(app.queue, app.tasks)] == [JobState.COMPLETED] * 2


@pytest.mark.parametrize("form", ["sync", "async", "committed"])
def test_next_run_under_a_timed_key_is_refused_and_repeats_no_row(app, postgres, connect, ledger, form):
    @app.task
    def blocking(page: int) -> None:
        with connect() as connection, current_job().completing(using=connection) as tx:
            connection.execute(ledger.insert(page))
            tx.enqueue_many(app.scope, [keyed.spec(page + 1)])
            if form == "committed":
                connection.commit()

    @app.task
    async def awaiting(page: int) -> None:
        async with (
            await psycopg.AsyncConnection.connect(postgres.dsn) as connection,
            current_job().completing(using=connection) as tx,
        ):
            await connection.execute(ledger.insert(page))
            tx.enqueue_many(app.scope, [keyed.spec(page + 1)])

    keyed = (awaiting if form == "async" else blocking).options(unique=Unique("sync", 3600))
    with app.worker(), pytest.raises(errors.JobFailed, match=r"Unique\.one_waiting"):
        keyed.enqueue(1).result(TIMEOUT_SECS)
    assert ledger.amounts() == ([1] if form == "committed" else [])
