"""Random graphs of jobs: each job of a graph ends somehow, and what becomes of the others is the same as in memory."""

from __future__ import annotations

import os
from functools import partial

from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from outcomes import everything, facts
from twins import Twins

from telha_queue.bulk import JobFilter
from telha_queue.config import QueueConfig
from telha_queue.job import Exact, JobSpec, Unique
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from tests.counted import agree, changes_by_job

ACME = Scope.named("acme")
CONFIG = QueueConfig(durability="os", max_attempts=1, lease_ttl_secs=20, archive_after_secs=30, purge_after_secs=60)

POLICIES = ("hold", "cancel", "proceed")
picks = st.integers(0, 11)
steps = st.tuples(
    st.sampled_from(("behind", "behind", "graph", "end", "end", "end", "two", "more")), picks, picks, picks
)


class Graphs(Twins):
    """A step is a verb and three numbers, which choose jobs, policies and ends."""

    def behind(self, a, b, c):
        """A new job, which may take the place of one that it depends on."""
        how = {"depends_on": self.ids(a, b), "dependency_policy": POLICIES[c % 3]}
        if c > 8:
            how["unique"] = Unique("one", on_conflict="replace")
        if c == 5:
            how |= {"delay_secs": 9, "expires_secs": 15}
        self.agree_on_new(lambda queue: queue.enqueue(ACME, self.kind(), **how))

    def graph(self, a, b, c):
        first = JobSpec(self.kind(), depends_on=self.ids(a), dependency_policy=POLICIES[b % 3])
        second = JobSpec("second", depends_on=[first], dependency_policy=POLICIES[c % 3])
        third = JobSpec("third", depends_on=[first, second, *self.ids(b)], dependency_policy=POLICIES[a % 3])
        self.agree_on_new(lambda queue: queue.enqueue_many(ACME, [first, second, third], atomic=True))

    def end(self, a, b, c):
        """One job ends, or comes back."""
        for job in [self.oracle.find(job_id) for job_id in self.ids(a)]:
            if b > 7:
                self.agree(partial(Queue.cancel if b % 2 else Queue.retry, scope=ACME, job_id=job.job_id))
            elif lease := self.agree(partial(Queue.lease_next, scope=ACME, kinds=Exact(job.kind), worker_id="w")):
                end = (Queue.complete, Queue.complete, Queue.complete_and_lease, partial(Queue.fail, error="boom"))[
                    b % 4
                ]
                self.agree(partial(end, lease=lease))

    def two(self, a, b, c):
        """Two jobs end or come back in one write, and one is stored behind them."""
        chosen = self.ids(a, b)
        new = JobSpec(self.kind(), depends_on=chosen, dependency_policy=POLICIES[c % 3])

        def commit(queue):
            with queue.transaction() as tx:
                for number, job_id in enumerate(chosen):
                    (tx.cancel if (c >> number) % 2 else tx.retry)(ACME, job_id)
                tx.enqueue_many(ACME, [new])
            return tx.jobs

        self.agree_on_new(commit)

    def more(self, a, b, c):
        """What is done to many jobs, or to those that have ended."""
        ids = self.ids(b, c)
        if a < 3:
            action = ("cancel", "retry", "purge")[a]
            self.agree(lambda queue: queue.bulk(action, JobFilter(), actor="alice", limit=1 + b))
        elif a < 5:
            self.agree(lambda queue: queue.archive(ACME, ids))
        elif a < 7:
            self.agree(lambda queue: [(type(job), str(job)[:9]) for job in queue.purge(ACME, ids)])
        elif a < 9:
            self.clock.advance(secs=10 * b)
            self.agree(lambda queue: queue.reap_expired())
        else:
            for job_id in ids:
                self.agree(lambda queue, job_id=job_id: queue.reschedule(ACME, job_id, delay_secs=b))
                self.agree(lambda queue, job_id=job_id: queue.dependents(ACME, job_id))

    def ids(self, *numbers):
        jobs = everything(self.oracle)
        return [jobs[number % len(jobs)].job_id for number in numbers] if jobs else []

    def kind(self):
        return f"job {self.clock()} {len(everything(self.oracle))}"


def test_what_becomes_of_a_graph_is_the_same_as_in_memory(engines):
    @settings(
        max_examples=int(os.environ.get("TELHA_ORACLE_EXAMPLES", "100")) // engines.turns,
        deadline=None,
        print_blob=True,
        suppress_health_check=list(HealthCheck),
    )
    @given(st.lists(steps, min_size=15, max_size=40))
    def live(life):
        graphs = Graphs()
        graphs.begin(engines, CONFIG)
        for verb, *numbers in life:
            getattr(graphs, verb)(*numbers)
            assert facts(everything(graphs.queue)) == facts(everything(graphs.oracle))
        agree(graphs.queue)
        assert graphs.queue.fsck().found == {}
        assert changes_by_job(graphs.queue) == changes_by_job(graphs.oracle)
        graphs.queue.close()

    live()
