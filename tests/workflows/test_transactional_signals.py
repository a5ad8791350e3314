"""Signals that are sent inside the application's PostgreSQL transaction."""

import pytest

from telha_queue import JobState, connect
from telha_queue.workflows import send_signal
from tests.workflows.harness import ACME, Run


@pytest.mark.parametrize("key", [None, "approval"])
def test_signal_arrives_only_on_commit(postgres, postgres_url, key):
    with connect(postgres_url) as queue, postgres.connect(autocommit=False) as connection:
        run = Run(queue, lambda flow: flow.wait("approved"))
        for value, end in ("rolled back", connection.rollback), ("committed", connection.commit):
            assert run.run().state is JobState.PENDING
            send_signal(queue.using(connection), ACME, run.job_id, "approved", value, idempotency_key=key)
            assert run.run().state is JobState.PENDING
            end()
        assert run.result() == "committed"
