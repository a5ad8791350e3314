"""`Job.completing(using=...)` when the transaction ends inside the block, and when no other connection is available."""

import os
import signal
import subprocess
import sys
import threading
from contextlib import ExitStack, closing, contextmanager, suppress

import asyncpg
import psycopg
import pytest
from sqlalchemy import NullPool, create_engine, orm, text

from telha_queue import App, Flow, JobState, Scope, current_job, current_jobs, errors
from telha_queue.bulk import JobFilter
from telha_queue.engines.postgres.database import Database
from telha_queue.testing import run_due
from tests.polling import TIMEOUT_SECS, wait_until
from tests.postgres import test_completing as base
from tests.postgres.servers import PgBouncer, Server
from tests.postgres.test_completing import NO_REAPER, warnings
from tests.postgres.test_transaction_fate import KINDS, Caller, done

app, connect, ledger, receipt = base.app, base.connect, base.ledger, base.receipt


@pytest.fixture(params=["worker", "run_due"])
def run(request, app):
    """Runs jobs until the given ones have ended."""

    def run(*handles):
        if request.param == "run_due":
            run_due(app.queue, app.tasks)
            return
        with app.worker(**NO_REAPER):
            wait_until(lambda: all(each.record().state in (JobState.COMPLETED, JobState.DEAD) for each in handles))

    return run


@pytest.fixture
def exhausted_pool(monkeypatch):
    """Inside this context manager, the queue waits for its own connections, as it would behind a busy pooler."""
    is_free, original = threading.Event(), Database.run

    def run(*args, **kwargs):
        assert is_free.wait(TIMEOUT_SECS), "the block needs another connection"
        return original(*args, **kwargs)

    @contextmanager
    def exhausted():
        is_free.clear()
        try:
            yield
        finally:
            is_free.set()

    is_free.set()
    monkeypatch.setattr(Database, "run", run)
    return exhausted


async def execute(caller, kind, statement):
    await done(caller.source.execute(statement if kind.startswith(("async", "psy")) else text(statement)))


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("then", ["nothing", "close", "begin", "fail"])
def test_first_transaction_decides(app, postgres, ledger, receipt, caplog, kind, then):
    @app.task(max_attempts=3)
    async def charge() -> int:
        job = current_job()
        number = job.record.lease_generation
        async with Caller(postgres.dsn, kind) as caller, job.completing(using=caller.source, value=number) as tx:
            await execute(caller, kind, ledger.insert(number))
            tx.enqueue_many(job.scope, [receipt.spec()])
            await caller.end("rollback" if number == 1 else "commit")
            if then == "close":
                await done(caller.source.close())
            elif then != "nothing":
                await caller.begin()
            if then == "fail":
                with pytest.raises(Exception, match="division by zero"):
                    await execute(caller, kind, "SELECT 1 / 0")

    first = charge.enqueue()
    with app.worker(**NO_REAPER) as worker:
        if then != "fail":
            with pytest.raises(errors.JobFailed, match=r"not_retryable: .* ended inside"):
                first.result(TIMEOUT_SECS)
            app.queue.retry(first.scope, first.job_id)
        receipt.options(depends_on=[first]).enqueue().result(TIMEOUT_SECS)
    assert (first.result(0), ledger.amounts(), len(app.queue.list(kinds="receipt"))) == (2, [2], 2)
    assert worker.counters.kinds["charge"].endings["completed"] == 1
    assert sum("not atomic" in line for line in warnings(caplog)) == 1


def test_rows_that_follow_a_rollback_in_the_block_are_not_repeated(app, connect, ledger, run):
    @app.task
    def charge() -> None:
        connection = connect()
        with current_job().completing(using=connection):
            connection.rollback()
            connection.execute(ledger.insert(5))
            connection.commit()

    run(handle := charge.enqueue())
    assert (handle.record().dead_reason, ledger.amounts()) == ("not_retryable", [5])


@pytest.mark.parametrize("kind", KINDS)
def test_rollback_of_the_blocks_later_rows_retries_the_job(app, postgres, ledger, caplog, kind):
    @app.task
    async def charge() -> None:
        job = current_job()
        async with Caller(postgres.dsn, kind) as caller:
            async with job.completing(using=caller.source):
                await caller.end("commit")  # as a helper that finds or creates a customer does
                await caller.begin()
                await execute(caller, kind, ledger.insert(job.attempt))
            await caller.end("rollback" if job.attempt == 1 else "commit")

    with app.worker(**NO_REAPER):
        charge.enqueue().result(TIMEOUT_SECS)
    assert ledger.amounts() == [2]
    assert sum("not atomic" in line for line in warnings(caplog)) == 1


@pytest.mark.parametrize("loss", ["lease", "connection"])
@pytest.mark.parametrize("kind", KINDS)
def test_block_raises_if_its_later_rows_cannot_commit_with_the_job(app, postgres, ledger, kind, loss):
    writers = f"pg_locks WHERE relation = '{ledger.name}'::regclass"

    @app.task
    async def charge() -> None:
        job = current_job()
        async with Caller(postgres.dsn, kind) as caller:
            async with job.completing(using=caller.source):
                await caller.end("commit")
                await caller.begin()
                await execute(caller, kind, ledger.insert(job.attempt))
                if job.attempt == 1 and loss == "lease":
                    app.queue.fail(job.record, "taken", delay_secs=1)
                elif job.attempt == 1:
                    postgres.execute(f"SELECT pg_terminate_backend(pid, 10000) FROM {writers}")
            await caller.end("commit")

    with app.worker():
        charge.enqueue().result(TIMEOUT_SECS)
    assert ledger.amounts() == [2]


@pytest.mark.parametrize(("rollbacks", "amounts"), [(0, [1, 2]), (1, [1, 1, 2])])
def test_full_backlog_neither_repeats_nor_loses_rows(app, connect, ledger, receipt, run, rollbacks, amounts):
    @app.task
    def charge() -> None:
        job, connection = current_job(), connect()
        with job.completing(using=connection) as tx:
            connection.execute(ledger.insert(1))
            connection.commit()
            connection.execute(ledger.insert(2))
            tx.enqueue_many(job.scope, [receipt.spec(), receipt.spec()])
        connection.execute("ROLLBACK" if job.attempt <= rollbacks else "COMMIT")

    app.queue.set_limit("few", kinds="receipt", waiting=1)
    run(handle := charge.enqueue())
    assert (handle.record().state, ledger.amounts()) == (JobState.COMPLETED, amounts)


def test_commit_that_reuses_the_id_after_a_crash_is_not_the_blocks():
    def crash(connection):
        """Kill the backend, and commit other transactions until one has had the ID of the connection's."""
        [lost_id] = connection.execute("SELECT pg_current_xact_id()::text::bigint").fetchone()
        os.kill(connection.info.backend_pid, signal.SIGKILL)
        server.wait_until(lambda: "reinitializing" in server.log.read_text() and server.execute("SELECT 1"))
        while server.execute("INSERT INTO other VALUES (1) RETURNING pg_current_xact_id()::text::bigint") < [
            (lost_id,)
        ]:
            pass
        assert server.execute(f"SELECT pg_xact_status('{lost_id}')") == [("committed",)]
        reused.append(lost_id)

    reused = []
    with Server() as server:
        server.execute("CREATE ROLE shop LOGIN PASSWORD 'p'; GRANT CREATE ON DATABASE postgres TO shop")
        server.execute("CREATE TABLE other (n int); CREATE TABLE ledger (n int); GRANT INSERT ON ledger TO shop")
        url = server.url(user="shop", password="p")
        with closing(App(url)) as app:

            @app.task(backoff_base_secs=0)
            def charge() -> None:
                job = current_job()
                with psycopg.connect(url) as connection, job.completing(using=connection):
                    if job.attempt == 1:
                        crash(connection)
                    with suppress(psycopg.Error), connection.transaction():
                        connection.execute("INSERT INTO ledger VALUES (%s)", [job.attempt])

            handle = charge.enqueue()
            wait_until(lambda: run_due(app.queue, app.tasks) and handle.record().state is JobState.COMPLETED)
        assert (len(reused), server.execute("TABLE ledger")) == (1, [(2,)])


def test_reset_of_the_statistics_does_not_end_a_block(app, postgres, connect, ledger):
    @app.task(max_attempts=1)
    def charge() -> None:
        with connect() as connection, current_job().completing(using=connection):
            connection.execute(ledger.insert(1))
            postgres.execute("SELECT pg_stat_reset_shared('bgwriter')")

    handle = charge.enqueue()
    run_due(app.queue, app.tasks)
    assert (handle.record().state, ledger.amounts()) == (JobState.COMPLETED, [1])


def test_connections_role_needs_no_access_to_output(app, postgres, postgres_schema, connect, run):
    role = f"{postgres_schema}_writer"
    postgres.execute(f"CREATE ROLE {role}")
    for objects in "SCHEMA", "ALL TABLES IN SCHEMA", "ALL SEQUENCES IN SCHEMA":
        postgres.execute(f"GRANT ALL ON {objects} {postgres_schema} TO {role}")
    postgres.execute(f"REVOKE ALL ON {postgres_schema}.data FROM {role}")

    @app.task(output=int)
    def charge() -> None:
        with connect(options=f"-c role={role}") as connection, current_job().completing(using=connection):
            for number in range(3):
                current_job().emit(number)

    run(handle := charge.enqueue())
    assert (handle.record().state, [item.value for item in handle.output()]) == (JobState.COMPLETED, [0, 1, 2])


def test_swapped_items_store_everything_once_and_warn_once(app, connect, ledger, caplog, run):
    @app.task(output=int)
    def charge(amount: int) -> int:
        job, connection = current_job(), connect()
        with job.completing(using=connection, value=amount) as tx, connection:
            connection.execute(ledger.insert(amount))
            tx.put("charges", b"%d" % amount, b"")
            for fraction in 0.1, 0.2:
                job.progress(fraction)
            job.emit(amount)
        for call in lambda: job.completing(using=connect()), job.completing, lambda: job.checkpoint(b""):
            with pytest.raises(errors.JobError, match=r"not available after|cannot be repeated"):
                call()
        with pytest.raises(errors.InvalidArgument, match="not committed"):
            _ = tx.jobs

    handles = [charge.enqueue(amount) for amount in (1, 2)]
    run(*handles)
    for amount, handle in enumerate(handles, 1):
        assert (handle.result(0), handle.record().progress) == (amount, 0.2)
        assert [item.value for item in handle.output()] == [amount]
    assert (ledger.amounts(), len(app.queue.data("charges").scan())) == ([1, 2], 2)
    assert ["not atomic" in line for line in warnings(caplog)] == [True]


def test_asyncpg_connection_may_be_back_in_its_pool(app, postgres, ledger):
    @app.task(max_attempts=1)
    async def charge() -> None:
        async with asyncpg.create_pool(postgres.dsn, min_size=1) as pool:
            connection = await pool.acquire()
            await connection.execute("BEGIN")
            async with current_job().completing(using=connection):
                await connection.execute(f"{ledger.insert(1)}; COMMIT")
                await pool.release(connection)

    charge.enqueue()
    assert ([job.state for job in run_due(app.queue, app.tasks)], ledger.amounts()) == ([JobState.COMPLETED], [1])


@pytest.mark.parametrize("how", ["commit", "close"])
def test_django(postgres, postgres_url, ledger, how):
    program = f"""
from django import conf, db
from django.db import transaction
from psycopg.conninfo import conninfo_to_dict
from telha_queue import App, current_job

options = conninfo_to_dict({postgres.dsn!r})
database = dict(ENGINE="django.db.backends.postgresql", NAME=options.pop("dbname"), OPTIONS=options)
conf.settings.configure(DATABASES=dict(default=database))
app = App({postgres_url!r})

@app.task(backoff_base_secs=0)
def charge() -> int:
    job = current_job()
    transaction.set_autocommit(False)
    with job.completing(using=db.connection, value=job.attempt):
        db.connection.cursor().execute({ledger.insert("%d")!r} % job.attempt)
        transaction.commit()
        if {how!r} == "close":
            db.connection.close()
    transaction.set_autocommit(True)  # raises if the block has begun another transaction

with app.worker():
    assert charge.enqueue().result(20) == 1
"""
    result = subprocess.run([sys.executable, "-c", program], check=True, timeout=60, capture_output=True, text=True)
    assert (ledger.amounts(), "after completing" in result.stderr) == ([1], False)


def test_savepoints_and_joined_sessions_stay_atomic(app, postgres, connect, ledger, caplog, exhausted_pool):
    @app.task
    def nested() -> None:
        job = current_job()
        with connect() as connection, exhausted_pool():
            connection.execute("SELECT")
            with connection.transaction(force_rollback=job.attempt == 1), job.completing(using=connection):
                for amount in 1, 2:
                    with connection.transaction(force_rollback=amount == 2):
                        connection.execute(ledger.insert(amount))

    @app.task
    def joined() -> None:
        engine = create_engine(postgres.dsn.replace(":", "+psycopg:", 1), poolclass=NullPool)
        with engine.begin() as connection, exhausted_pool():
            session = orm.Session(connection)
            with current_job().completing(using=session):
                session.execute(text(ledger.insert(3)))
                session.commit()  # the connection's transaction continues

    handles = nested.enqueue(), joined.enqueue()
    run_due(app.queue, app.tasks)
    assert [(each.result(0), each.record().attempts) for each in handles] == [(None, 1), (None, 0)]
    assert (ledger.amounts(), warnings(caplog)) == ([1, 3], [])


def test_exception_in_the_block_retries_and_a_later_one_does_not(app, connect, ledger, caplog, run):
    @app.task
    def charge() -> None:
        job, connection = current_job(), connect()
        with job.completing(using=connection):
            connection.execute(ledger.insert(job.attempt))
            connection.commit()
            assert job.attempt == 2
        raise ValueError("too late")

    run(handle := charge.enqueue())
    assert (handle.result(0), ledger.amounts()) == (None, [1, 2])
    assert any("after completing the job: ValueError" in line for line in warnings(caplog))


@pytest.mark.parametrize("ending", ["timeout", "stop", "cancel"])
def test_handler_that_is_cut_short_after_the_block(app, connect, ledger, ending):
    has_committed = threading.Event()

    @app.task(timeout_secs=2 if ending == "timeout" else None)
    def charge() -> None:
        job, connection = current_job(), connect()
        with job.completing(using=connection), connection:
            connection.execute(ledger.insert(1))
        has_committed.set()
        if ending == "cancel":
            app.queue.bulk("cancel", JobFilter(), actor="test")
        else:
            job.lost.wait(TIMEOUT_SECS)

    handle = charge.enqueue()
    with app.worker() as worker:
        assert has_committed.wait(TIMEOUT_SECS)
        if ending == "stop":
            worker.stop(0)
        wait_until(lambda: handle.record().state is not JobState.LEASED)
    expected = JobState.DEAD if ending == "cancel" else JobState.COMPLETED
    assert (handle.record().state, ledger.amounts()) == (expected, [1])


@pytest.fixture
def pooled(postgres_url, connect, exhausted_pool):
    """An app whose middleware owns a transaction, and with it the last connection of a pooler."""
    connections = []

    @contextmanager
    def transaction(job):
        with exhausted_pool(), connect() as connection:
            connections.append(connection)
            yield

    with closing(App(postgres_url, middleware=[transaction])) as app:
        yield app, connections


def declare(app, style, body, **options):
    async def coroutine() -> None:
        body(current_job())

    def batch(number: list[int]) -> None:
        body(*current_jobs())

    if style == "batch":
        return app.task(batch=2, batch_wait_secs=0, **options)(batch).enqueue(1)
    return app.task("charge", **options)(coroutine if style == "async" else lambda: body(current_job())).enqueue()


@pytest.mark.parametrize("style", ["sync", "async", "batch"])
@pytest.mark.parametrize("is_caught", [False, True])
def test_reports_of_a_failed_block_wait_for_the_middleware(pooled, style, is_caught):
    def charge(job):
        with suppress(*[ValueError] * is_caught), job.completing(using=connections[-1]):
            job.emit(1)
            for fraction in 0.1, 0.2:
                job.progress(fraction)
            raise ValueError("declined")

    app, connections = pooled
    handle, values = declare(app, style, charge, output=int, max_attempts=1), []
    with app.worker(), suppress(errors.JobFailed):
        wait_until(lambda: handle.record().ended_at)
        values.extend(item.value for item in handle.output())
    record = handle.record()
    assert (values, record.progress) == ([1], 0.2)
    assert record.state is JobState.COMPLETED if is_caught else "declined" in record.last_error


@pytest.mark.parametrize("style", ["sync", "async", "batch"])
def test_status_that_a_pooler_withholds_is_read_after_the_middleware(pooled, ledger, monkeypatch, style):
    def charge(job):
        with job.completing(using=(connection := connections[-1])) as tx:
            connection.execute(ledger.insert(job.attempt))
            tx.enqueue(job.scope, "mail")
            connection.rollback() if job.attempt == 1 else connection.commit()
            with suppress(psycopg.Error):
                connection.execute("SELECT 1 / 0")

    monkeypatch.setattr("telha_queue.postgres.application._STATUS_SECS", 0)
    app, connections = pooled
    handle = declare(app, style, charge, backoff_base_secs=0)
    with app.worker():
        handle.result(TIMEOUT_SECS)
    assert (ledger.amounts(), len(app.queue.list(kinds="mail"))) == ([2], 1)


def test_workflow_gathers_a_batch_that_commits_once(app, connect, ledger):
    @app.task(batch=3)
    def charge(amount: list[int]) -> list[int]:
        connection = connect()
        with ExitStack() as blocks:
            for job, each in zip(current_jobs(), amount, strict=True):
                blocks.enter_context(job.completing(using=connection, value=-each))
                connection.execute(ledger.insert(each))
            connection.commit()

    @app.workflow
    def order(flow: Flow) -> list[int]:
        return flow.gather("pay", [charge.spec(amount) for amount in (1, 2, 3)])

    with app.worker():
        assert order.enqueue().result(TIMEOUT_SECS) == [-1, -2, -3]
    assert ledger.amounts() == [1, 2, 3]


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("how", ["commit", "rollback", "repeat", "inside"])
def test_reports_need_no_other_connection(app, postgres, ledger, receipt, exhausted_pool, kind, how):
    @app.task(output=int, max_attempts=1)
    async def charge() -> None:
        job = current_job()
        async with Caller(postgres.dsn, kind) as caller:
            with exhausted_pool():
                app.queue._engine._scope_cache.clear()
                job.emit(1)
                async with job.completing(using=caller.source) as tx:
                    tx.enqueue_many(job.scope, [receipt.spec()])
                    for fraction in 0.1, 0.2:
                        job.progress(fraction)
                    job.emit(2)
                    if how == "inside":
                        await caller.end("commit")
                        await caller.begin()
                await caller.end("commit" if how == "commit" else "rollback")
                if how == "repeat":
                    await caller.begin()
                    async with job.completing(using=caller.source):
                        pass
                    await caller.end("commit")

    handle = charge.options(scope=Scope.named("shop")).enqueue()
    with app.worker(scope=None):
        wait_until(lambda: handle.record().ended_at)
    record = handle.record()
    assert (record.state, record.progress) == (JobState.DEAD if how == "rollback" else JobState.COMPLETED, 0.2)
    assert how != "rollback" or "did not commit" in record.last_error
    values = []
    with suppress(errors.JobFailed):
        values.extend(item.value for item in handle.output())
    assert values == [1, 2]


def test_reports_leave_the_whole_transaction_to_the_block(app, connect, exhausted_pool):
    @app.task(output=int, max_attempts=1)
    def charge() -> None:
        job = current_job()
        with exhausted_pool(), connect() as connection, job.completing(using=connection) as tx:
            job.emit(1)
            for number in range(1000):
                tx.put("rows", b"%d" % number, b"")
        assert [each.state for each in tx.jobs] == [JobState.COMPLETED]
        checked.set()

    checked, handle = threading.Event(), charge.enqueue()
    run_due(app.queue, app.tasks)
    assert (checked.is_set(), [item.value for item in handle.output()]) == (True, [1])


def test_buffered_progress_does_not_prevent_a_late_completion(app, connect, ledger):
    @app.task
    def charge() -> None:
        job = current_job()
        for fraction in 0.1, 0.2:
            job.progress(fraction)
        with connect() as connection, job.completing(using=connection):
            connection.execute(ledger.insert(job.attempt))
            app.queue.reclaim(job.record)

    with app.worker(late="accept_if_unclaimed", concurrency=1, prefetch=0):
        charge.enqueue().result(TIMEOUT_SECS)
    assert ledger.amounts() == [1]


def test_more_handlers_than_a_pooler_has_connections(postgres, postgres_schema):
    together = threading.Barrier(4)
    with PgBouncer(postgres, pool_size=2) as pooler, closing(App(pooler.url(schema=postgres_schema))) as app:

        @app.task(output=int)
        def load() -> None:
            job = current_job()
            together.wait(TIMEOUT_SECS)
            with psycopg.connect(pooler.dsn, prepare_threshold=None) as connection, job.completing(using=connection):
                connection.execute("SELECT pg_sleep(0.1)")
                for fraction in 0.5, 0.9:
                    job.progress(fraction)
                job.emit(1)

        handles = [load.enqueue() for _ in range(4)]
        with app.worker(concurrency=4):
            for handle in handles:
                handle.result(TIMEOUT_SECS)
        assert [(each.record().progress, len([*each.output()])) for each in handles] == [(0.9, 1)] * 4


def test_block_in_middleware_takes_the_output_of_its_handler(postgres_url, connect, exhausted_pool):
    @contextmanager
    def transaction(job):
        with exhausted_pool(), connect() as connection, job.completing(using=connection):
            yield

    with closing(App(postgres_url, middleware=[transaction])) as app:
        handle = declare(app, "sync", lambda job: job.emit(1), output=int, max_attempts=1)
        with app.worker():
            assert [item.value for item in handle.output()] == [1]
