"""A server or client that runs under this release and under the previous one."""

import json
import sys
from contextlib import contextmanager

from telha_queue import JobSpec, JobState, Queue, Scope, Unique, connect
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens

ACME = Scope.named("acme")


@contextmanager
def serving(directory):
    """Yield a queue, and the TCP address and a token of its server."""
    settings = ServerSettings(grpc=("unix:telha.sock", "127.0.0.1:0"), http=None, grace_secs=1)
    with Queue.open(directory) as queue:
        token = Tokens(directory).create("admin", None, [Permission.ADMIN])
        with Server(queue, directory, settings) as server:
            yield queue, (server.listeners[-1].address, token)


def open_client(transport, directory, address, token):
    if transport == "shared":
        return Queue.open(directory, shared=True)
    if transport == "postgres":
        return connect(address)
    return connect(address, token=token) if transport == "grpc" else connect(f"unix:{directory}/telha.sock")


def exercise(queue):
    """Make the calls that have a second name or a feature, and return what they report."""
    queue.configure(purge_completed_after_secs=86_400)
    queue.set_limit("budget", kinds="llm", by="kind", cost_rate=(10, 3600))
    queue.set_limit_override("budget", kind="llm", cost_rate=(12, 3600))
    queue.pause(ACME, "timed", duration_secs=3600)
    queue.enqueue(ACME, "timed", unique=Unique.debounce("key", 60), delay_secs=5, idempotency_key="once")
    queue.enqueue_many(ACME, [JobSpec("llm", bytes(9000), cost=cost, group="g") for cost in (9, 2, 9)])
    queue.announce_worker(ACME, worker_id="w", started_at=1)
    first = queue.lease_next(ACME, "llm", worker_id="w")
    queue.progress(first, 0.5, "half")
    queue.checkpoint(first, b"state")
    queue.enqueue(ACME, "next")
    queue.complete(queue.lease_next(ACME, "next", worker_id="w"), then=[JobSpec("last", cost=3)])
    _, [second] = queue.finish_many([first], [b"done"], n=1, scope=ACME, kinds="llm", worker_id="w")
    queue.reclaim(second)
    return {
        "limits": [limit.cost_rate[0] for limit in queue.limits()],
        "spent": [usage.cost for usage in queue.limit_usage("budget")],
        "timed pauses": [pause.kind for pause in queue.paused() if pause.until],
        "grouped": sorted(job.cost for job in queue.list(ACME, group="g")),
        "leases": queue.check_leases([second]),
        "keys": [job.kind for job in queue.get_by_idempotency_keys(ACME, ["once", "other"])],
        "workers": len(queue.workers()),
        "is clean": queue.fsck().is_clean,
    }


def archive_dead(queue):
    """Rewrite the records of dead jobs, by adding an event to each."""
    return len(queue.archive(ACME, [job.job_id for job in queue.list(ACME, state=JobState.DEAD)], actor="old"))


if __name__ == "__main__":
    role, *arguments = sys.argv[1:]
    if role == "serve":
        with serving(*arguments) as (_, endpoint):
            print(*endpoint, flush=True)  # noqa: T201
            sys.stdin.read()
    else:
        with open_client(*arguments) as client:
            print(json.dumps(globals()[role](client)))  # noqa: T201
