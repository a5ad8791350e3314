"""A single enqueue of an `App` stores its job once, whatever happens to its short first attempt."""

import asyncio
import gc
import signal
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from itertools import count
from types import SimpleNamespace
from unittest.mock import patch

import pytest

from telha_queue import App
from telha_queue.engines.postgres import clock, database
from telha_queue.engines.postgres.notifications import READY, Notifications
from telha_queue.engines.postgres.single_insert import BegunInsert
from telha_queue.errors import BacklogFull, ServerUnreachable, TooBusy
from telha_queue.facade import combining
from tests.polling import TIMEOUT_SECS, run_ready_tasks, wait_until
from tests.postgres.activity import disconnect, wait_until_blocked
from tests.postgres.proxy import Cut, CuttingProxy
from tests.postgres.servers import Server, url_of
from tests.postgres.test_connecting import run_program
from tests.postgres.test_synchronous_standby import end_waits, require_standby

LARGE = "x" * 12_000
WARM_UP = "warm-up"


class Producer:
    """An app whose next call takes the short path, if its URL allows that."""

    def __init__(self, url, is_async):
        self.app, self.is_async = App(url), is_async
        self.task = self.app.task("echo")(lambda text: text)
        self.loop = asyncio.new_event_loop()
        self.engine = self.app.queue._engine
        self.combiner = self.app._source.access().combiner
        self.warm_up()

    def warm_up(self):
        """Open a second connection if there is room, prepare both statements, and let the caller count as alone."""
        pool = self.engine.database._pool
        with suppress(TooBusy):
            pool.run(lambda _: pool.run(bool, 0), TIMEOUT_SECS)
        for text in ("", LARGE) * 2:
            self.enqueue(WARM_UP + text)

    def enqueue(self, text, **options):
        task = self.task.options(**options) if options else self.task
        return self.run(task.enqueue_async(text)) if self.is_async else task.enqueue(text)

    def run(self, awaitable):
        return self.loop.run_until_complete(asyncio.wait_for(awaitable, TIMEOUT_SECS))

    def begin(self, text):
        """Start an async call, and stop the loop before it reads the reply."""
        call = self.loop.create_task(self.task.enqueue_async(text))
        self.loop.stop()
        self.loop.run_forever()
        assert not call.done()
        return call

    def loop_sent(self):
        """Whether the event loop itself sent the latest async call."""
        return getattr(self.combiner._latest, "begun", None) is not None

    def texts(self):
        jobs = self.app.queue.list(limit=1000)
        assert self.app.queue.fsck().findings == ()
        texts = [self.task.task.codec.decode(job.payload)["text"] for job in jobs]
        return [text for text in texts if not text.startswith(WARM_UP)]

    def close(self):
        self.app.close()
        self.loop.close()


@pytest.fixture(autouse=True)
def undisturbed(monkeypatch):
    """Remove the timers and the thread that would sometimes keep a call off the event loop."""
    monkeypatch.setattr(combining, "_OVERDUE_SECS", 3600)
    monkeypatch.setattr(clock, "_SYNC_INTERVAL_US", 3600 * 10**6)
    monkeypatch.setattr(Notifications, "_start", lambda *_: None)


@pytest.fixture(params=[False, True], ids=["sync", "async"])
def is_async(request):
    return request.param


@pytest.fixture
def proxy(postgres):
    with CuttingProxy(postgres.directory) as proxy:
        yield proxy


@pytest.fixture
def producer(proxy, postgres_schema, is_async):
    with closing(Producer(url_of(proxy.directory, schema=postgres_schema), is_async)) as producer:
        yield producer


@pytest.fixture
def async_producer(postgres_url):
    with closing(Producer(postgres_url, True)) as producer:
        yield producer


def cut_next(proxy, *cuts):
    remaining = iter(cuts)
    proxy.choose = lambda: next(remaining, None)


def test_lone_calls_need_neither_the_general_path_nor_a_thread(producer):
    ready = producer.engine.database.notifications.topics[READY]
    with (
        patch.object(producer.engine, "_commit", side_effect=AssertionError),
        patch.object(producer.combiner._thread, "submit", side_effect=AssertionError),
        patch.object(BegunInsert, "is_worth_polling", True),  # otherwise a reply that comes in parts goes to the thread
    ):
        for text, options in ("a", {}), (LARGE, {}), ("b", {"delay_secs": 60}), ("c", {"group": "eu"}):
            ticket = ready.ticket
            assert text.encode() in producer.enqueue(text, **options).record().payload
            assert ready.ticket != ticket
    assert producer.texts() == ["a", LARGE, "b", "c"]


@pytest.mark.parametrize("text", ["a", LARGE], ids=["small", "large"])
@pytest.mark.parametrize("cut", Cut, ids=lambda cut: cut.name)
def test_a_lost_connection_causes_no_loss_or_duplicate(postgres, proxy, producer, cut, text):
    [(backend,)] = producer.engine.database.read("SELECT pg_backend_pid()")
    cut_next(proxy, cut)
    handle = producer.enqueue(text)
    assert (proxy.cuts, producer.loop_sent()) == ({cut: 1}, producer.is_async)
    wait_until(lambda: not postgres.execute("SELECT FROM pg_stat_activity WHERE pid = %s", [backend]))
    assert producer.texts() == [text]
    assert text.encode() in handle.record().payload


def test_the_first_attempt_counts_toward_the_retry_period(proxy, producer, monkeypatch):
    def use_up_the_period():
        monkeypatch.setattr(database, "time", SimpleNamespace(monotonic=lambda: time.monotonic() + 31))
        proxy.choose = lambda: None
        return Cut.BEFORE

    proxy.choose = use_up_the_period
    with pytest.raises(ServerUnreachable) as raised:
        producer.enqueue("a")
    assert (raised.value.outcome, producer.loop_sent(), producer.texts()) == ("unknown", producer.is_async, [])


def test_a_silent_server_ends_the_first_attempt(proxy, producer, monkeypatch):
    has_failed = threading.Event()
    monkeypatch.setattr(database, "MIN_STATEMENT_SECS", 0.1)
    monkeypatch.setattr(combining, "_OVERDUE_SECS", 0.05)
    proxy.choose = lambda: has_failed.wait(TIMEOUT_SECS) and Cut.BEFORE
    producer.engine.database.patience_secs = 0
    with pytest.raises(ServerUnreachable, match=r"no reply within 0\.1 s") as raised:
        producer.enqueue("a")
    has_failed.set()
    assert (raised.value.outcome, producer.loop_sent()) == ("unknown", producer.is_async)


@pytest.mark.parametrize("cut", [None, Cut.DELAYED], ids=["connected", "delayed"])
def test_a_full_backlog_refuses_the_job(proxy, producer, postgres_url, cut):
    with closing(App(postgres_url)) as operator:
        operator.queue.set_limit("few", waiting=operator.queue.ready_count())
        cut_next(proxy, cut)
        with pytest.raises(BacklogFull):
            producer.enqueue("refused")
        assert producer.loop_sent() == producer.is_async
        operator.queue.remove_limit("few")
    producer.enqueue("a")
    assert producer.texts() == ["a"]


def test_a_job_that_fits_under_a_limit_is_stored(producer):
    producer.app.queue.set_limit("few", waiting=producer.app.queue.ready_count() + 1)
    handle = producer.enqueue(LARGE)
    assert (producer.loop_sent(), producer.texts()) == (producer.is_async, [LARGE])
    assert LARGE.encode() in handle.record().payload


def test_a_producer_still_tidies(producer, monkeypatch):
    monkeypatch.setattr("telha_queue.engines.postgres.base.TIDY_WRITES", 3)
    with patch.object(producer.engine, "tidy", wraps=producer.engine.tidy) as tidy:
        for _ in range(9):
            producer.enqueue("a")
    assert tidy.call_count >= 3


def test_a_locked_table_delays_the_call_but_not_the_loop(postgres, postgres_url, is_async):
    with closing(Producer(postgres_url, is_async)) as producer, ThreadPoolExecutor() as threads:
        with postgres.connect(autocommit=False) as other:
            other.execute(producer.engine.database.sql("LOCK {schema}.job"))
            call = threads.submit(producer.enqueue, "a")
            wait_until_blocked(postgres)
            if is_async:
                asyncio.run_coroutine_threadsafe(run_ready_tasks(), producer.loop).result(TIMEOUT_SECS)
        call.result(TIMEOUT_SECS)
        assert producer.texts() == ["a"]


@pytest.mark.parametrize("pool_size", [1, 2, 3])
def test_a_blocked_loop_leaves_a_connection_for_other_calls(postgres_url, pool_size):
    with closing(Producer(f"{postgres_url}&pool_size={pool_size}", True)) as producer:
        call = producer.begin("a")
        assert producer.loop_sent() == (pool_size > 1)
        wait_until(lambda: producer.texts() == ["a"])
        producer.task.enqueue("b")
        with ThreadPoolExecutor() as threads:
            threads.submit(asyncio.run, producer.task.enqueue_async("c")).result(TIMEOUT_SECS)
        producer.run(call)
        assert producer.texts() == ["a", "b", "c"]


def test_a_loop_does_not_hold_the_only_connection_that_the_server_allows(postgres, postgres_url, postgres_schema):
    with closing(App(postgres_url)) as owner:
        owner.queue.ready_count()
    role = f"limited_{postgres_schema}"
    rights = "IN ROLE pg_read_all_data, pg_write_all_data"
    postgres.execute(f"CREATE ROLE {role} LOGIN PASSWORD 'p' CONNECTION LIMIT 1 {rights}")
    with closing(Producer(postgres.url(schema=postgres_schema, user=role, password="p"), True)) as producer:
        call = producer.begin("a")
        producer.task.enqueue("b")
        producer.run(call)
        assert (producer.loop_sent(), sorted(producer.texts())) == (False, ["a", "b"])
    postgres.execute(f"DROP ROLE {role}")


@pytest.mark.quick
@pytest.mark.parametrize("is_declined", [False, True], ids=["stored", "declined"])
def test_a_loop_may_be_blocked_for_longer_than_the_retry_period(async_producer, monkeypatch, is_declined):
    if is_declined:
        async_producer.app.queue.set_limit("many", waiting=1000)
    call = async_producer.begin("a")
    monkeypatch.setattr(database, "time", SimpleNamespace(monotonic=lambda: time.monotonic() + 31))
    async_producer.run(call)
    assert (async_producer.loop_sent(), async_producer.texts()) == (True, ["a"])


def test_later_calls_do_not_overtake(async_producer):
    async_producer.app.queue.set_limit("many", waiting=1000)  # so that the first attempt stores nothing
    calls = [async_producer.begin(text) for text in "abc"]
    async_producer.run(asyncio.gather(*calls))
    assert async_producer.texts() == ["a", "b", "c"]


@pytest.mark.parametrize("is_declined", [False, True], ids=["stored", "declined"])
@pytest.mark.parametrize("ending", ["cancel", "close"])
def test_a_write_is_finished_without_its_caller(async_producer, ending, is_declined):
    if is_declined:
        async_producer.app.queue.set_limit("many", waiting=1000)
    call = async_producer.begin("a")
    assert async_producer.loop_sent()
    if ending == "cancel":
        call.cancel()
        async_producer.run(asyncio.wait([call]))
        wait_until(lambda: not async_producer.combiner._latest.is_open)
        assert not any(slot.claim.locked() for slot in async_producer.engine.database._pool._slots)
    else:
        async_producer.app.close()
        async_producer.run(call)
    assert async_producer.texts() == ["a"]


def test_ctrl_c_cancels_a_waiting_statement(postgres, postgres_url):
    def interrupt():
        wait_until_blocked(postgres)
        signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1)

    previous = signal.signal(signal.SIGUSR1, signal.default_int_handler)  # a test runner may ignore SIGINT
    try:
        with closing(Producer(f"{postgres_url}&pool_size=1", False)) as producer, ThreadPoolExecutor() as threads:
            with postgres.connect(autocommit=False) as other:
                other.execute(producer.engine.database.sql("LOCK {schema}.job"))
                threads.submit(interrupt)
                with pytest.raises(KeyboardInterrupt):
                    producer.enqueue("interrupted")
                wait_until_blocked(postgres, 0)
            producer.enqueue("a")
            assert producer.texts() == ["a"]
    finally:
        signal.signal(signal.SIGUSR1, previous)


@pytest.mark.filterwarnings("ignore::pytest.PytestUnraisableExceptionWarning")
@pytest.mark.usefixtures("default_sigint")  # an interrupt in the cleanup of `asyncio.run` leaves its handler installed
def test_ctrl_c_at_any_point_leaves_the_short_path_usable(postgres_url, is_async):
    def profile(frame, event, _):
        is_ours = frame.f_globals["__name__"].startswith("telha_queue.")
        if event in ("call", "c_return") and is_ours and next(points) == position:
            raise KeyboardInterrupt

    with closing(Producer(f"{postgres_url}&pool_size=2", is_async)) as producer:
        for position in count():
            points = count()
            with suppress(KeyboardInterrupt):
                try:
                    sys.setprofile(profile)
                    if is_async:  # `asyncio.run` also cancels the interrupted call
                        asyncio.run(producer.task.enqueue_async(str(position)))
                    else:
                        producer.enqueue(str(position))
                finally:
                    sys.setprofile(None)
            if next(points) <= position:
                break
            producer.enqueue(WARM_UP)
            gc.collect()  # the exception's traceback may refer to a lent connection
            wait_until(lambda: producer.enqueue(WARM_UP) and producer.loop_sent() == is_async)
        texts = producer.texts()
        assert len(set(texts)) == len(texts) > 1


def test_ended_sessions_are_replaced(postgres, producer):
    disconnect(postgres, "true")
    producer.enqueue("a")
    producer.warm_up()
    assert (producer.loop_sent(), producer.texts()) == (producer.is_async, ["a"])


def test_a_call_outlasts_a_restart(is_async):
    with Server() as server, closing(Producer(server.dsn, is_async)) as producer, ThreadPoolExecutor() as threads:
        producer.enqueue("a")
        server.kill()
        call = threads.submit(producer.enqueue, "b")
        wait_until(lambda: producer.engine.database.failure)
        server.start()
        call.result(TIMEOUT_SECS)
        producer.warm_up()
        assert (producer.loop_sent(), producer.texts()) == (is_async, ["a", "b"])


def test_a_commit_that_the_standby_lacks_is_not_acknowledged(is_async):
    with Server() as server, closing(Producer(server.dsn, is_async)) as producer, ThreadPoolExecutor() as threads:
        require_standby(server, "absent")
        call = threads.submit(producer.enqueue, "a")
        end_waits(server, call)
        require_standby(server, "")
        call.result(TIMEOUT_SECS)
        assert (producer.loop_sent(), producer.texts()) == (is_async, ["a"])


def test_calls_through_a_pooler(pgbouncer, postgres_schema, is_async):
    with closing(Producer(pgbouncer.url(schema=postgres_schema), is_async)) as producer:
        for text in "a", LARGE, "b":
            producer.enqueue(text)
        assert (producer.loop_sent(), producer.texts()) == (False, ["a", LARGE, "b"])


def test_a_fork_while_the_loop_holds_a_connection(postgres_url):
    program = """if True:
    import asyncio, os, sys
    from tests.postgres.test_first_attempt import Producer
    producer = Producer(sys.argv[1], True)
    while not ((call := producer.begin("warm-up")) and producer.loop_sent()):
        producer.run(call)
    if (pid := os.fork()) == 0:
        producer.task.enqueue("child")
        for _ in range(5):
            asyncio.run(producer.task.enqueue_async("child"))
        producer.app.close()
        os._exit(0)
    assert os.waitpid(pid, 0)[1] == 0
    producer.engine._commit = None  # the reply is still there, so nothing is resent
    producer.run(call)
    assert producer.texts() == ["child"] * 6
    producer.close()
    """
    run_program(program, postgres_url)


def test_green_threads_run_while_a_call_waits(postgres_url):
    program = """if True:
    import gevent.monkey
    gevent.monkey.patch_all(ssl=False)
    import asyncio, re, sys, psycopg
    from telha_queue import App
    app = App(sys.argv[1] + "&pool_size=2")
    task = app.task("echo")(lambda text: text)
    task.enqueue("first")
    with psycopg.connect(re.sub(r"&schema=\\w+", "", sys.argv[1])) as other:
        other.execute(app.queue.database.sql("LOCK {schema}.job"))
        calls = [gevent.spawn(task.enqueue, "green") for _ in range(10)]
        while not other.execute("SELECT FROM pg_locks WHERE NOT granted").rowcount:
            gevent.idle()
    gevent.joinall(calls, raise_error=True)

    async def main():
        for _ in range(10):
            await task.enqueue_async("async")

    asyncio.run(main())
    assert app.queue.ready_count() == 21
    app.close()
    """
    run_program(program, postgres_url)
