"""Both state machines on jobs that wait for others: each policy, state, gate and number of jobs that hold it."""

from __future__ import annotations

from itertools import product

import pytest
from machines import job, outcome
from samples import JOB_ID, NOW

from telha_queue._clock import MAX_TIME_US
from telha_queue.job import CANCEL, HOLD, POLICIES, JobState
from telha_queue.model.transitions import Command, Operation, Rejection, set_waits_for

OTHER = bytes(16)
GATES = (None, NOW - 1, NOW + 1)


def waiting(state, waits_for, gate, policy):
    record = job(state, depends_on=OTHER + JOB_ID, dependency_policy=policy)
    return set_waits_for(record, waits_for, gate) if state == JobState.PENDING else record._replace(waits_for=waits_for)


@pytest.mark.parametrize("verb", Operation)
def test_every_verb_on_every_job_that_waits_or_did(verb):
    for state, waits_for, gate, policy, linked in product(
        JobState, (None, OTHER, OTHER + JOB_ID), GATES, (None, *POLICIES.values(), 7), (None, 1)
    ):
        record = waiting(state, waits_for, gate, policy)._replace(has_dependents=linked)
        for rest, is_dead, not_before in product((None, b"", JOB_ID), (False, True), (None, 0, NOW + 5)):
            told = Command(verb, "w1", 7, 9, "id", waits_for=rest, is_dead=is_dead, not_before=not_before)
            outcome(record, told)


@pytest.mark.parametrize("gate", GATES)
def test_the_last_one_that_ends_gives_a_job_its_own_gate_back(gate):
    held = waiting(JobState.PENDING, OTHER + JOB_ID, gate, HOLD)
    assert (held.not_before, outcome(held, Command(Operation.LEASE, "w1", ttl_us=1))) == (
        MAX_TIME_US,
        Rejection.NOT_DUE,
    )
    left = outcome(held, Command(Operation.SETTLE, detail="x", waits_for=JOB_ID))
    assert (left.not_before, left.held_not_before, left.waits_for) == (MAX_TIME_US, gate, JOB_ID)
    done = outcome(left, Command(Operation.SETTLE, detail="y"))
    assert (done.not_before, done.held_not_before, done.waits_for) == (gate, None, None)
    assert [event.detail for event in done.events[-2:]] == ["dependency x completed", "dependency y completed"]


def test_a_dead_one_is_judged_by_the_policy():
    told = Command(Operation.SETTLE, detail="x", is_dead=True)
    after = [outcome(waiting(JobState.PENDING, OTHER, None, policy), told) for policy in POLICIES.values()]
    assert after[HOLD] is Rejection.NOT_DUE
    assert (after[CANCEL].dead_reason, after[CANCEL].waits_for) == ("dependency", OTHER)
    assert (after[2].state, after[2].waits_for) == (JobState.PENDING, None)


def test_a_link_adds_no_event():
    for state in (JobState.PENDING, JobState.LEASED, JobState.DEAD):
        before = job(state)
        assert outcome(before, Command(Operation.LINK)) == before._replace(has_dependents=1)
    assert outcome(job(JobState.COMPLETED), Command(Operation.LINK)) is Rejection.INVALID_TRANSITION
