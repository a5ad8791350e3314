"""A stamp can be revoked just before its tasks are published, and a worker can forget it."""

import pytest

from telha_queue.contrib.celery import revocations
from tests.contrib.celery.test_revocations import discarded

pytestmark = pytest.mark.quick


def test_stored_stamp_applies_until_the_worker_has_read_the_broadcast(app, monkeypatch):
    monkeypatch.setattr(revocations, "_STALE_US", 10**18)
    monkeypatch.setattr(revocations, "_heard", {})
    with app.connection_for_read() as connection:
        mailbox = app.control.mailbox.get_queue("worker")(connection)
        mailbox.declare()
        app.control.revoke_by_stamped_headers({"order": 8})
        app.send_task("add", stamped_headers=["order"], order=8)
        assert discarded(app) == [True]
        assert mailbox.get(no_ack=True) is not None
        app.send_task("add", stamped_headers=["order"], order=8)
        assert discarded(app) == [False]  # left to Celery's `revoked_stamps`, which applications can clear
