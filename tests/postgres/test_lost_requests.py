"""Requests whose reply is lost, or that reach the server after the client has resent them or given up."""

from unittest.mock import patch

import pytest

from telha_queue import JobState, Scope, connect
from telha_queue.engines.postgres.session import OwnedSession
from telha_queue.errors import BacklogFull, ServerUnreachable
from tests.polling import wait_until
from tests.postgres.proxy import Cut, CuttingProxy
from tests.postgres.servers import url_of

SCOPE = Scope.SYSTEM
LEASES = {
    "lease_next": lambda queue, held: [job for job in [queue.lease_next(SCOPE, worker_id="w")] if job],
    "lease_many": lambda queue, held: queue.lease_many(SCOPE, 100, worker_id="w"),
    "finish_many": lambda queue, held: queue.finish_many([held], scope=SCOPE, n=2, worker_id="w")[1],
}


@pytest.fixture
def cuts():
    """What happens to the next commits of `queue`."""
    return []


@pytest.fixture
def queue(postgres, postgres_schema, cuts):
    proxy = CuttingProxy(postgres.directory, lambda: cuts.pop(0) if cuts else None)
    with proxy, connect(url_of(proxy.directory, schema=postgres_schema)) as opened:
        yield opened


@pytest.fixture
def held(queue):
    queue.enqueue(SCOPE, "held")
    return queue.lease_next(SCOPE, worker_id="w")


def delay_first_request(queue, function, call):
    """Hold back the call's first use of an SQL function. Returns the call's result, and a function that sends it."""
    delayed = []

    def delaying(method):
        def execute(session, sql, parameters=(), *rest):
            if function in sql and not delayed:
                delayed.append((sql, parameters))
                raise ServerUnreachable("delayed")
            return method(session, sql, parameters, *rest)

        return execute

    methods = {name: delaying(getattr(OwnedSession, name)) for name in ("execute", "execute_and_commit")}
    with patch.multiple(OwnedSession, **methods):
        return call(), lambda: queue.database.write(*delayed[0])


@pytest.mark.parametrize("name", LEASES)
def test_lease_with_a_lost_reply_is_released(queue, held, cuts, name):
    job = queue.enqueue(SCOPE, "k")
    queue.database.patience_secs = 0
    cuts += [Cut.AFTER, Cut.BEFORE]  # the second is the first attempt to release it
    with pytest.raises(ServerUnreachable):
        LEASES[name](queue, held)
    wait_until(lambda: queue.find(job.job_id).events[-1].transition == "released")
    assert (queue.find(job.job_id).attempts, queue.fsck().findings) == (0, ())


@pytest.mark.parametrize("cut", [Cut.BEFORE, Cut.AFTER])
@pytest.mark.parametrize("name", LEASES)
def test_resent_lease_gets_its_job(queue, held, cuts, name, cut):
    job = queue.enqueue(SCOPE, "k")
    cuts.append(cut)
    assert [(each.job_id, each.lease_generation) for each in LEASES[name](queue, held)] == [(job.job_id, 1)]
    assert not cuts


@pytest.mark.parametrize("name", LEASES)
def test_delayed_copy_of_an_empty_lease_takes_no_later_job(queue, held, name):
    leased, deliver = delay_first_request(queue, ".claim", lambda: LEASES[name](queue, held))
    job = queue.enqueue(SCOPE, "k")
    deliver()
    assert (leased, queue.find(job.job_id).state) == ([], JobState.PENDING)


def test_interrupted_lease_is_released_before_the_queue_closes(queue, postgres_url):
    job = queue.enqueue(SCOPE, "k")
    with patch.object(queue._engine, "_accept", side_effect=KeyboardInterrupt), pytest.raises(KeyboardInterrupt):
        queue.lease_next(SCOPE, worker_id="w")
    with patch("telha_queue.engines.postgres.leasing.CLOSE_STEP_SECS", 20):
        queue.close()
    with connect(postgres_url) as other:
        assert other.find(job.job_id).events[-1].transition == "released"


def test_delayed_copy_of_a_rejected_enqueue_stores_nothing(queue):
    queue.set_limit("full", kinds="k", waiting=1)
    queue.enqueue(SCOPE, "k")

    def enqueue():
        with pytest.raises(BacklogFull):
            queue.enqueue(SCOPE, "k")

    _, deliver = delay_first_request(queue, ".write", enqueue)
    queue.complete(queue.lease_next(SCOPE, worker_id="w"))
    deliver()
    assert queue.list(state=JobState.PENDING) == []


def test_rejected_resend_of_a_transaction_has_a_known_outcome(queue, cuts):
    queue.set_limit("full", kinds="k", waiting=1)
    queue.enqueue(SCOPE, "k")
    calls = []

    def work():
        calls.append(True)
        if len(calls) > 1:
            queue.enqueue(SCOPE, "k")

    cuts.append(Cut.BEFORE)
    with pytest.raises(BacklogFull):
        queue.database.transaction_once(queue._engine._new_call(), work)


def test_transaction_that_loses_its_connection_before_commit_has_a_known_outcome(queue):
    database, queue.database.patience_secs = queue.database, 0
    with pytest.raises(ServerUnreachable) as caught:
        database.transaction(lambda: database.write("SELECT pg_terminate_backend(pg_backend_pid())"))
    assert caught.value.outcome == "none"
