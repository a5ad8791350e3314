"""Completed control jobs among those of an application, for the tests of default lists."""

from telha_queue import Exact, Scope

ACME = Scope.named("acme")


def bury_jobs(queue, clock, gaps, control_kind="telha.wake"):
    """Complete a mail job after each number of control jobs, in both list orders. Return their ids, oldest first."""
    ids = []
    for gap in gaps:
        for kind in [control_kind] * gap + ["mail"]:
            queue.enqueue(ACME, kind, priority=0)
            job = queue.complete(queue.lease_next(ACME, Exact(kind), worker_id="w"))
            clock.advance(1)
        ids.append(str(job.job_id))
    return ids
