"""`AsyncQueue` runs the methods of the queue that it wraps, which may override those of `Queue`."""

import asyncio
import time

import pytest

from telha_queue import JobState, Scope, connect_async
from telha_queue.errors import InvalidArgument

pytestmark = pytest.mark.quick


def test_reaping_ahead_of_the_database_clock_is_rejected(postgres_url):
    async def main():
        async with connect_async(postgres_url) as queue:
            await queue.enqueue(Scope.SYSTEM, "k")
            lease = await queue.lease_next(Scope.SYSTEM, worker_id="w", lease_ttl_secs=60)
            with pytest.raises(InvalidArgument, match="ahead of the database's clock"):
                await queue.reap_expired(time.time_ns() // 1000 + 120_000_000)
            assert (await queue.find(lease.job_id)).state is JobState.LEASED

    asyncio.run(main())
