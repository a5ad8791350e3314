"""Short job life cycles with a deterministic outcome. Each yields once per acknowledged call, with what it returned.

A scenario runs in a scope that no other client uses and leaves no job pending there. `tag` is unique to the run.
Every lease must find a job: an empty one leaves no receipt, so its delayed duplicate could lease a later job.
"""

from __future__ import annotations

from telha_queue import Failure, JobSpec, Scope, Unique

CONTENDED = Scope.named("contended")
TABLE = "effects"
LARGE = bytes(5000)  # stored outside the job's row


def plain(queue, scope, tag):
    yield queue.enqueue(scope, "plain", tag)
    yield (job := queue.lease_next(scope, worker_id="w"))
    yield queue.extend(job)
    yield queue.checkpoint(job, tag, durable=True)
    yield queue.complete(job, result=tag)


def batch(queue, scope, tag):
    yield queue.enqueue_many(scope, [JobSpec(f"batch {number}", tag) for number in range(6)])
    yield (jobs := queue.lease_many(scope, 3, worker_id="w"))
    yield queue.complete_many(jobs[1:])
    yield (job := queue.complete_and_lease(jobs[0]))
    yield queue.complete(job)
    yield (jobs := queue.lease_many(scope, 2, worker_id="w"))
    yield queue.complete_many(jobs, atomic=True)


def worker_cycle(queue, scope, tag):
    """Finish from the cached rows, and then with a lost lease, which needs the rules."""
    terms = {"scope": scope, "n": 2, "worker_id": "w"}
    yield queue.enqueue_many(scope, [JobSpec(f"cycle {number}", tag) for number in range(4)])
    yield (first := queue.lease_many(scope, 2, worker_id="w"))
    outcomes, second = queue.finish_many(first[:1], [LARGE], [Failure(first[1], "failed", delay_secs=0)], **terms)
    yield outcomes + second
    (conflict, *outcomes), rest = queue.finish_many([first[0], *second], [None, tag, None], **terms)
    yield [type(conflict).__name__, *outcomes, *rest]
    yield queue.finish_many(rest)[0]


def failing(queue, scope, tag):
    yield queue.enqueue(scope, "failing", tag + LARGE, max_attempts=2)
    for _ in range(2):
        yield (job := queue.lease_next(scope, worker_id="w"))
        yield queue.fail(job, "failed", delay_secs=0)
    yield queue.retry(scope, job.job_id)
    yield queue.reschedule(scope, job.job_id, priority=1)
    yield queue.cancel(scope, job.job_id)
    yield queue.archive(scope, [job.job_id])


def keyed(queue, scope, tag):
    for kind, key in (("idempotent", {"idempotency_key": tag.decode()}), ("unique", {"unique": Unique("key")})):
        for _ in range(2):
            yield queue.enqueue(scope, kind, tag, **key).is_new
        yield (job := queue.lease_next(scope, worker_id="w"))
        yield queue.complete(job, result=LARGE)
    yield queue.purge(scope, [job.job_id])


def dependent(queue, scope, tag):
    yield (parent := queue.enqueue(scope, "parent", tag))
    yield queue.enqueue(scope, "child", tag, depends_on=[parent])
    for _ in range(2):
        yield (job := queue.lease_next(scope, worker_id="w"))
        yield queue.complete(job)


def transactional(queue, scope, tag):
    yield queue.enqueue(scope, "first", tag)
    yield (job := queue.lease_next(scope, worker_id="w"))
    with queue.transaction() as transaction:
        transaction.complete(job)
        transaction.put(TABLE, scope.key, tag)
        transaction.enqueue(scope, "second", tag)
    yield transaction.jobs
    yield queue.cancel(scope, transaction.jobs[1].job_id)


def contended(queue, scope, tag):
    """All clients compete for these jobs, so only the states are predictable."""
    yield queue.enqueue(CONTENDED, "contended", tag)
    yield (job := queue.lease_next(CONTENDED, worker_id="w")).state
    yield queue.complete(job).state


def large(queue, scope, tag):
    """Requests and replies of 500 kB or more, which exceed the socket buffers. Too costly to be one of SCENARIOS.

    Under a limit, a lease of over 128 jobs takes several statements, and may return fewer jobs if it is interrupted.
    """
    yield queue.enqueue_many(scope, [JobSpec("large", tag + bytes(4000))] * 256)
    yield (first := queue.lease_many(scope, 128, worker_id="w"))
    outcomes, second = queue.finish_many(first, scope=scope, n=128, worker_id="w")
    yield outcomes + second
    yield queue.complete_many(second)


def changing_limits(queue, scope, tag):
    """Transactions whose locks block every other client, so not one of SCENARIOS either."""
    yield queue.set_limit(scope.name, scope=scope, running=1000)
    yield queue.remove_limit(scope.name)


SCENARIOS = (plain, batch, worker_cycle, failing, keyed, dependent, transactional, contended, contended)
