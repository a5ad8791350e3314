"""With fair leases, scopes take weighted turns."""

from __future__ import annotations

import pytest
from named_jobs import add, lease_all, lease_singly, names

from telha_queue import Scope
from telha_queue.errors import InvalidArgument

pytestmark = pytest.mark.quick


A, B, C = sorted(map(Scope.named, ("acme", "globex", "initech")), key=lambda scope: scope.key)


@pytest.fixture
def fair(make_queue):
    """A fair queue in which the first scope has the most jobs, and the last has the most urgent ones."""
    queue = make_queue(fairness="fair")
    add(queue, "a2 a3 a4 a5", A)
    add(queue, "a1", A, priority=100)
    add(queue, "b1", B)
    add(queue, "c1 c2", C, priority=0)
    return queue


@pytest.mark.parametrize("lease", [lease_all, lease_singly])
@pytest.mark.parametrize(("weight", "expected"), [(1, "a1 b1 c1 a2 c2 a3 a4 a5"), (2, "a1 a2 b1 c1 a3 a4 c2 a5")])
def test_scopes_take_weighted_turns(fair, lease, weight, expected):
    fair.set_weight(A, weight)
    assert names(lease(fair)) == expected


def test_default_order_ignores_weights(queue):
    queue.set_weight(A, 5)
    add(queue, "b1 b2", B)
    add(queue, "a1", A)
    assert names(lease_all(queue)) == "b1 b2 a1"


def test_scope_without_an_eligible_job_loses_its_turn(fair):
    fair.set_weight(A, 3)
    fair.set_limit("crm", scope=A, running=1)
    fair.pause(B)
    assert names(lease_all(fair)) == "a1 c1 c2"


def test_shared_slot_rotates_between_scopes(fair):
    fair.set_limit("crm", running=1)
    assert names(fair.complete(*lease_singly(fair)) for _ in range(5)) == "a1 b1 c1 a2 c2"


def test_other_leases_do_not_move_the_turn(fair):
    assert names(fair.lease_many(None, 3, worker_id="w", max_bytes=2)) == "a1"
    assert names([fair.lease_next(C, worker_id="w")]) == "c1"
    add(fair, "mail", B, "mail")
    assert names(lease_all(fair, kinds="mail")) == "mail"
    assert names(lease_all(fair)) == "b1 c2 a2 a3 a4 a5"


def test_weights_survive_restart(fair, reopen):
    for scope, weight in ((C, 1000), (B, 7), (A, 3), (B, 1)):
        fair.set_weight(scope, weight)
    for weight in (0, 1001, 1.5, True):
        with pytest.raises(InvalidArgument, match="weight must be"):
            fair.set_weight(A, weight)
    assert list(fair.weights().items()) == [(A, 3), (C, 1000)]
    assert names(lease_all(reopen(fair))) == "a1 a2 a3 b1 c1 c2 a4 a5"
