"""The check of live workers' leases reports one that ends early."""

from contextlib import suppress
from random import Random

from telha_queue import JobState
from telha_queue.errors import LeaseConflict
from tests.owners import end_owners
from tests.torture.lease_holder import open_queue
from tests.torture.live_leases import QUEUE_NAME, check_live_leases


def test_reclaiming_a_live_lease_is_a_failure(tmp_path, request):
    request.addfinalizer(lambda: end_owners(tmp_path))
    with check_live_leases(tmp_path, tmp_path, Random(1)) as verdict, open_queue(str(tmp_path / QUEUE_NAME)) as queue:
        for lease in queue.list(state=JobState.LEASED):
            with suppress(LeaseConflict):  # the victim's may have been reclaimed already
                queue.reclaim(lease)
    assert "a live worker's lease ended early" in verdict.failures[0]
