"""The slots of cancelled leases are rows: they follow the application's transaction and outlive the client."""

import psycopg
import pytest

from telha_queue import Scope, connect
from telha_queue.errors import LeaseConflict

SCOPE = Scope.named("shop")


def test_reservation_commits_with_the_application_and_survives_a_restart(postgres, postgres_url):
    with connect(postgres_url) as queue, psycopg.connect(postgres.dsn) as connection:
        queue.set_limit("serial", running=1)
        _, second = (queue.enqueue(SCOPE, "k") for _ in range(2))
        lease = queue.lease_next(SCOPE, worker_id="w")
        for end in (connection.rollback, connection.commit):
            with queue.using(connection).transaction() as transaction:
                transaction.cancel(SCOPE, lease.job_id)
            end()
            assert [usage.running for usage in queue.limit_usage("serial")] == [1]
    with connect(postgres_url) as queue:
        assert queue.lease_next(SCOPE, worker_id="w") is None
        with pytest.raises(LeaseConflict):
            queue.release(lease)
        assert queue.lease_next(SCOPE, worker_id="w").job_id == second.job_id
