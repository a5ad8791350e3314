"""Stored settings through a server."""

import asyncio

import pytest

from telha_queue import connect, connect_async
from telha_queue.engines.rules import settings as rules
from telha_queue.errors import ConfigError, PermissionDenied
from telha_queue.reports import Setting
from telha_queue.server.access import Permission
from telha_queue.wire import messages
from tests.server.conftest import ACME
from tests.server.test_limits import address as address

pytestmark = pytest.mark.quick


def test_a_connected_worker_follows_an_administrator(jobs, address, make_token, monkeypatch):
    async def configure():
        async with connect_async(address, token=make_token("admin", permissions=[Permission.ADMIN])) as admin:
            await admin.configure(lease_ttl_secs=7)
            assert (await admin.settings())["lease_ttl_secs"] == Setting(7, "stored")

    monkeypatch.setattr(rules, "REFRESH_SECS", 0)
    jobs.enqueue(ACME, "mail")
    with connect(address, token=make_token("worker", ACME, permissions=[Permission.LEASE])) as worker:
        asyncio.run(configure())
        assert worker.lease_next(ACME, worker_id="w").lease_ttl_us == 7_000_000
        with pytest.raises(PermissionDenied):
            worker.configure(lease_ttl_secs=None)


def test_only_an_administrator_shortens_the_retention_of_completed_jobs(jobs, address, make_token, clock):
    job = jobs.enqueue(ACME, "mail")
    with (
        connect(address, token=make_token("admin", permissions=[Permission.ADMIN])) as admin,
        connect(address, token=make_token("worker", ACME, permissions=[Permission.LEASE])) as worker,
    ):
        with pytest.raises(PermissionDenied):
            worker.configure(purge_completed_after_secs=1)
        admin.configure(purge_completed_after_secs=60)
        assert worker.settings()["purge_completed_after_secs"] == Setting(60, "stored")
        assert worker.complete(worker.lease_next(ACME, worker_id="w")).job_id == job.job_id
    clock.advance(60)
    assert jobs.reap_expired().purged == 1


def test_a_malformed_value_is_rejected(address):
    with connect(address) as client:
        for value in ("", "[" * 5000, '"7"'):
            request = messages.ConfigureRequest(settings=[{"name": "max_attempts", "value": value}])
            with pytest.raises(ConfigError, match="max_attempts"):
                client._engine.transport.call("Configure", request)
