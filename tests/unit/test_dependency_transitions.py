"""Transitions of jobs with dependencies in both state machines, by policy, state, delay and number of dependencies."""

from __future__ import annotations

from itertools import product

import pytest
from samples import JOB_ID, NOW
from state_machines import job, step_both

from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.job import CANCEL, HOLD, POLICIES, JobState
from telha_queue.model.transitions import Command, Operation, Rejection, set_waits_for

OTHER_ID = bytes(16)
NOT_BEFORE_TIMES = (None, NOW - 1, NOW + 1)


def dependent_job(state, waits_for, own_not_before, policy):
    record = job(state, depends_on=OTHER_ID + JOB_ID, dependency_policy=policy)
    return (
        set_waits_for(record, waits_for, own_not_before)
        if state == JobState.PENDING
        else record._replace(waits_for=waits_for)
    )


@pytest.mark.parametrize("operation", Operation)
def test_dependent_job_transitions_match_reference(operation):
    for state, waits_for, own_not_before, policy, has_dependents in product(
        JobState, (None, OTHER_ID, OTHER_ID + JOB_ID), NOT_BEFORE_TIMES, (None, *POLICIES.values(), 7), (None, 1)
    ):
        record = dependent_job(state, waits_for, own_not_before, policy)._replace(has_dependents=has_dependents)
        for remaining, is_dead, not_before in product((None, b"", JOB_ID), (False, True), (None, 0, NOW + 5)):
            command = Command(operation, "w1", 7, 9, "id", waits_for=remaining, is_dead=is_dead, not_before=not_before)
            step_both(record, command)


@pytest.mark.quick
@pytest.mark.parametrize("own_not_before", NOT_BEFORE_TIMES)
def test_completing_last_dependency_restores_not_before(own_not_before):
    blocked = dependent_job(JobState.PENDING, OTHER_ID + JOB_ID, own_not_before, HOLD)
    assert (blocked.not_before, step_both(blocked, Command(Operation.LEASE, "w1", ttl_us=1))) == (
        MAX_TIME_US,
        Rejection.NOT_DUE,
    )
    still_blocked = step_both(blocked, Command(Operation.SETTLE, detail="x", waits_for=JOB_ID))
    assert (still_blocked.not_before, still_blocked.held_not_before, still_blocked.waits_for) == (
        MAX_TIME_US,
        own_not_before,
        JOB_ID,
    )
    unblocked = step_both(still_blocked, Command(Operation.SETTLE, detail="y"))
    assert (unblocked.not_before, unblocked.held_not_before, unblocked.waits_for) == (own_not_before, None, None)
    assert [event.detail for event in unblocked.events[-2:]] == ["dependency x completed", "dependency y completed"]


@pytest.mark.quick
def test_dead_dependency_applies_policy():
    command = Command(Operation.SETTLE, detail="x", is_dead=True)
    after = [
        step_both(dependent_job(JobState.PENDING, OTHER_ID, None, policy), command) for policy in POLICIES.values()
    ]
    assert after[HOLD] is Rejection.NOT_DUE
    assert (after[CANCEL].dead_reason, after[CANCEL].waits_for) == ("dependency", OTHER_ID)
    assert (after[2].state, after[2].waits_for) == (JobState.PENDING, None)


@pytest.mark.quick
def test_link_adds_no_event():
    for state in (JobState.PENDING, JobState.LEASED, JobState.DEAD):
        before = job(state)
        assert step_both(before, Command(Operation.LINK)) == before._replace(has_dependents=1)
    assert step_both(job(JobState.COMPLETED), Command(Operation.LINK)) is Rejection.INVALID_TRANSITION
