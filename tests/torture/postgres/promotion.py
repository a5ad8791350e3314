"""Kills the primary under load and promotes its synchronous standby. Clients list both servers in their URL.

Before two kills in three, replication is interrupted, so that the primary holds commits that the standby never gets.
In half of those, the waiting sessions are also terminated: their commits become visible, and a client that resends its
call must not take that for success. The pass criteria are those of workload.py and live_leases.py.
"""

from __future__ import annotations

import shutil
import signal

from tests.postgres.servers import FAST_SETTINGS, Server, url_of
from tests.torture.harness import Harness, Request, Result
from tests.torture.live_leases import RECLAIMS, check_live_leases
from tests.torture.postgres.workload import Workload

SETTINGS = FAST_SETTINGS | {
    "cluster_name": "node",
    "synchronous_standby_names": "node",
    "wal_keep_size": "64MB",
    "wal_retrieve_retry_interval": "50ms",
}


def run(request: Request, create_workload: type = Workload) -> Result:
    with Server(SETTINGS) as primary, Server(SETTINGS, standby_of=primary) as standby:
        url = url_of(primary.directory, standby.directory, target_session_attrs="read-write")
        workload = create_workload(url, request)
        failovers = unreplicated = 0
        with check_live_leases(url, request.folder, request.rng("leases")) as leases, workload.running():
            while workload.advance(request.rng(failovers).randint(4, 16)) and failovers < request.cycles:
                if failovers % 3 == 2:
                    primary.kill()
                else:
                    standby.stop(signal.SIGQUIT)
                    unreplicated += _strand_commits(primary, reveal=failovers % 3 == 0)
                    primary.kill()
                    standby.start()
                standby.promote()
                primary, standby = standby, primary
                shutil.rmtree(standby.data)
                standby.standby_of = primary
                standby.start()
                failovers += 1
        return leases.added_to(workload.verify(failovers, {"unreplicated commits": unreplicated}))


def _strand_commits(primary: Server, *, reveal: bool) -> int:
    """Wait until commits are blocked on the missing standby, and return their number."""

    def waiting() -> set[tuple[int]]:
        query = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND backend_type = 'client backend'"
        return set(primary.execute(query))

    primary.wait_until(waiting)
    sessions = waiting()
    if reveal:
        for session in sessions:
            primary.execute("SELECT pg_terminate_backend(%s)", session)
        primary.wait_until(lambda: waiting() - sessions)
    return len(sessions)


HARNESS = Harness(
    name="pg-failover",
    description="Kills the PostgreSQL primary and promotes its synchronous standby",
    unit="failovers",
    ci=3,
    nightly=20,
    run=run,
    metrics=("unreplicated commits", RECLAIMS),
)
