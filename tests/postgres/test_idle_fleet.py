"""What idle processes cost: whom a new job wakes, how many connections they keep, and who purges."""

import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing

import pytest

from telha_queue import App, Exact, JobSpec, Scope, connect
from telha_queue.engines.postgres import dispatch, notifications, pool, reaping
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.dispatch import ANSWER, OFFER, Dispatch, Offer
from tests.conftest import TIMEOUT_SECS
from tests.polling import wait_until

SCOPE = Scope.named("shop")
MAIL = (("mail", True),)


@pytest.fixture(autouse=True)
def no_polling(monkeypatch):
    monkeypatch.setattr(notifications, "POLL_SECS", 3600)


def listening(queue):
    topics = queue._engine.database.notifications
    topics.listen()
    wait_until(lambda: topics._listener and topics.interruptions)
    return topics


def test_each_offer_wakes_another_idle_process_and_then_all():
    woken = []
    fleet = [Dispatch(name, lambda offer, name=name: woken.append(name)) for name in "abc"]

    def deliver(sender, word, now=0):
        woken.clear()
        for member in fleet:
            member.receive(sender, [word], now)
            member.expire(now)
        return "".join(woken)

    for name, word in zip("abc", ("=:k", "=s:k", "=other:k"), strict=True):
        deliver(name, word)
    assert [deliver("web", Offer("s", "k", job).word(OFFER)) for job in "123"] == ["b", "a", "abc"]
    deliver("b", Offer("s", "k", "1").word(ANSWER))
    assert deliver("web", "+malformed", now=1) == "abc"  # once, for the offer that was not answered


def test_offer_ends_only_the_waits_that_may_match(postgres_url):
    with connect(postgres_url) as queue, connect(postgres_url) as producer:
        topic = listening(queue).topics[notifications.READY]
        ticket = topic.ticket
        producer.enqueue(SCOPE, "mail")
        wait_until(lambda: topic.ticket != ticket)

        def ends(scope, kinds):
            return topic.has_event(ticket, topic.ticket, lambda offer: offer.may_match(scope, kinds))

        assert all([ends(None, None), ends(SCOPE.key, MAIL), ends(None, (("ma", False),))])
        assert not any([ends(None, (("video", True),)), ends(Scope.named("other").key, MAIL)])
        producer.enqueue(SCOPE, "mail", delay_secs=60)
        wait_until(lambda: ends(None, (("video", True),)))


def test_job_is_leased_although_the_chosen_process_is_dead(postgres_url):
    with connect(postgres_url) as queue, connect(postgres_url) as producer, ThreadPoolExecutor() as threads:
        topics = listening(queue)
        words = {"dead", f"=:{dispatch._hash(b'mail')}"}
        leased = threads.submit(queue.lease_next, SCOPE, Exact("mail"), worker_id="w", wait_secs=TIMEOUT_SECS)
        wait_until(lambda: topics.dispatch._idle)
        queue._engine.database.run(lambda session: topics.send(session, words))
        ticket = topics.topics[notifications.READY].ticket
        job = producer.enqueue(SCOPE, "mail")
        assert leased.result(TIMEOUT_SECS).job_id == job.job_id
        assert topics.topics[notifications.READY].ticket != ticket


def test_long_jobs_spread_over_idle_workers(postgres_url, monkeypatch):
    monkeypatch.setattr(dispatch, "ANSWER_SECS", 3600)
    started, may_end = [], threading.Event()

    def application(number):
        def work() -> None:
            started.append(number)
            may_end.wait(TIMEOUT_SECS)

        app = stack.enter_context(closing(App(postgres_url)))
        return app, app.task("mail")(work)

    with ExitStack() as stack:
        producer, task = application(None)
        view = listening(producer.queue).dispatch
        apps = [application(number)[0] for number in range(3)]
        fleet = [listening(app.queue) for app in apps]
        for app in apps:
            stack.enter_context(app.worker())
        stack.callback(may_end.set)
        wait_until(lambda: len(view._idle) == 3)
        for count in (1, 2, 3):
            wait_until(lambda: all(member.topics[notifications.READY].waiters for member in fleet))
            task.enqueue()
            wait_until(lambda count=count: len(started) == count == 3 - len(view._idle) and not view._deadlines)
        assert sorted(started) == [0, 1, 2]
        may_end.set()
        wait_until(lambda: len(view._idle) == 3)


def test_pool_grows_only_for_lasting_demand_and_shrinks_again(postgres_url, monkeypatch):
    with closing(Database(postgres_url)) as database, ThreadPoolExecutor(4) as threads:

        def connections():
            return sum(slot.session is not None for slot in database._pool._slots)

        monkeypatch.setattr(pool, "_GROWTH_SECS", 3600)
        list(threads.map(database.read, ["SELECT 1 FROM pg_sleep(0.01)"] * 4))
        assert connections() <= 2
        monkeypatch.setattr(pool, "_GROWTH_SECS", 0.1)
        together = threading.Barrier(4, timeout=TIMEOUT_SECS)
        list(threads.map(database.run, [lambda session: together.wait()] * 4))
        assert connections() == 4
        monkeypatch.setattr(pool, "_SHRINK_SECS", 0)
        database.shrink_pool()
        assert connections() == 2


def test_reaper_leaves_retention_to_the_process_that_is_purging(postgres, postgres_url, clock):
    with connect(postgres_url, clock=clock) as queue, postgres.connect(autocommit=False) as other:
        queue.configure(purge_after_secs=1, idempotency_secs=1)
        queue.enqueue_many(SCOPE, [JobSpec("mail")] * 300)
        queue.complete_many(queue.lease_many(SCOPE, 300, worker_id="w"))
        clock.advance(2)
        other.execute(queue._engine.database.sql(reaping._TRY_RETENTION_LOCK))
        assert queue.reap_expired().purged == 0
        other.commit()
        assert queue.reap_expired().purged == 300


@pytest.mark.quick
def test_offer_does_not_hide_a_concurrent_event():
    topic = notifications.Topic()

    class Interrupted(dict):
        def __setitem__(self, ticket, offer):
            super().__setitem__(ticket, offer)
            topic.fire()

    topic._offers = Interrupted()
    topic.fire_for(Offer("s", "k", "1"))
    assert topic.has_event(0, topic.ticket, lambda offer: False)
