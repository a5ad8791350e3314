"""SIGINT during an operation: the operation stays atomic and the queue stays usable."""

from __future__ import annotations

import os
import signal
import threading
from queue import SimpleQueue

import pytest

from telha_queue.engines.memory import MemoryEngine
from telha_queue.job import JobSpec, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def test_sigint_is_deferred_until_operation_finishes():
    """The memory engine calls id_bits in the middle of the operation, so the signal is raised from there."""
    should_interrupt = iter([False, True, True])

    def bits(n):
        if next(should_interrupt):
            signal.raise_signal(signal.SIGINT)
        return 7

    queue = Queue(MemoryEngine(id_bits=bits))
    queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    handler = signal.getsignal(signal.SIGINT)
    with pytest.raises(KeyboardInterrupt):
        queue.complete(lease, then=[JobSpec("index"), JobSpec("report")])
    assert signal.getsignal(signal.SIGINT) is handler
    assert [(job.kind, job.state) for job in queue.list()] == [
        ("index", JobState.PENDING),
        ("report", JobState.PENDING),
        ("embed", JobState.COMPLETED),
    ]


def test_interrupted_chain_neither_breaks_nor_forks(queue):
    queue.enqueue(ACME, "link")
    interrupts, signals = 0, SimpleQueue()
    for _ in range(20):
        interrupter = threading.Thread(target=lambda: os.kill(os.getpid(), signals.get()))
        interrupter.start()  # an interrupt inside start() can raise RuntimeError
        try:
            signals.put(signal.SIGINT)
            while True:
                for lease in queue.list(state=JobState.LEASED) or queue.lease_many(ACME, 2, worker_id="w"):
                    queue.complete(lease, then=[JobSpec("link")])
        except KeyboardInterrupt:
            interrupts += 1
        interrupter.join()
        counts = queue.counts()
        assert counts[JobState.PENDING] + counts[JobState.LEASED] == 1
        assert queue.fsck().is_clean
    assert interrupts == 20
