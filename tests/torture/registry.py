"""All harnesses in start order, longest first. Register a new harness here."""

from __future__ import annotations

from tests.torture.agents import kills as agent_kills
from tests.torture.api import arguments
from tests.torture.clock import backoff, jumps
from tests.torture.concurrency import contention, schedules, wakeups
from tests.torture.crash import (
    corruption,
    exhaustion,
    failover,
    invalid_paths,
    io_faults,
    kill,
    kill_points,
    power_loss,
)
from tests.torture.format import compatibility
from tests.torture.harness import Harness
from tests.torture.limits import kills, properties
from tests.torture.load import backlog, soak
from tests.torture.model import sequences
from tests.torture.native import sanitizers
from tests.torture.postgres import clock_skew, cuts, partitions, patroni, promotion
from tests.torture.process import crashing_jobs, forks_and_exits
from tests.torture.producers import faults as producer_faults
from tests.torture.server import malformed_requests, shared_frames
from tests.torture.suite import reruns
from tests.torture.workflows import kills as workflow_kills

HARNESSES: tuple[Harness, ...] = (
    io_faults.HARNESS,
    contention.HARNESS,
    malformed_requests.HARNESS,
    sequences.HARNESS,
    kill.HARNESS,
    reruns.SANITIZED_SUITE,
    sanitizers.FUZZ,
    arguments.HARNESS,
    power_loss.HARNESS,
    kill_points.HARNESS,
    corruption.HARNESS,
    schedules.HARNESS,
    reruns.SHUTDOWN,
    exhaustion.DISK,
    reruns.BACKUPS,
    forks_and_exits.EXITS,
    forks_and_exits.FORKS,
    failover.HARNESS,
    partitions.DIRECT,
    partitions.POOLED,
    properties.POSTGRES,
    properties.ROCKS,
    kills.POSTGRES,
    kills.SHARED,
    kills.EMBEDDED,
    agent_kills.POSTGRES,
    agent_kills.SHARED,
    workflow_kills.POSTGRES,
    workflow_kills.SHARED,
    workflow_kills.POSTGRES_OUTPUT,
    workflow_kills.SHARED_OUTPUT,
    crashing_jobs.POSTGRES,
    crashing_jobs.SHARED,
    soak.HARNESS,
    backlog.TOMBSTONES,
    jumps.HARNESS,
    sanitizers.RACES_HARNESS,
    wakeups.HARNESS,
    backlog.DELAYED,
    shared_frames.HARNESS,
    producer_faults.DISK,
    producer_faults.KILLS,
    producer_faults.FAILOVER,
    promotion.HARNESS,
    patroni.HARNESS,
    cuts.DIRECT,
    cuts.POOLED,
    clock_skew.HARNESS,
    exhaustion.DESCRIPTORS,
    invalid_paths.HARNESS,
    backoff.HARNESS,
    compatibility.HARNESS,
)


def by_name(name: str) -> Harness:
    """Return the harness with this name, or raise KeyError."""
    return {harness.name: harness for harness in HARNESSES}[name]
