"""Retry backoff: the default schedule, the cap and overflow safety."""

from __future__ import annotations

import random
from itertools import product

import pytest

from telha_queue._internal._codec import backoff_us
from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.errors import InvalidArgument, InvalidType
from telha_queue.model import transitions as backoff
from telha_queue.model.transitions import Policy

pytestmark = pytest.mark.quick

IMPLEMENTATIONS = [pytest.param(backoff_us, id="compiled"), pytest.param(backoff.backoff_us, id="python")]
INT64_MAX = 2**63 - 1


@pytest.mark.parametrize("backoff", IMPLEMENTATIONS)
def test_default_backoff_schedule(backoff):
    secs = [backoff(Policy(), attempts) // 1_000_000 for attempts in range(1, 10)]
    assert secs == [10, 40, 160, 640, 2560, 3600, 3600, 3600, 3600]


@pytest.mark.parametrize("backoff", IMPLEMENTATIONS)
def test_zero_attempts_uses_first_delay(backoff):
    assert backoff(Policy(), 0) == backoff(Policy(), 1) == 10_000_000


@pytest.mark.parametrize("backoff", IMPLEMENTATIONS)
def test_cap_applies_to_first_attempt(backoff):
    assert backoff(Policy(backoff_base_secs=100, backoff_cap_secs=7), 1) == 7_000_000


@pytest.mark.parametrize("backoff", IMPLEMENTATIONS)
def test_backoff_factors_one_and_zero(backoff):
    assert backoff(Policy(backoff_factor=1), 2**32 - 1) == 10_000_000
    assert [backoff(Policy(backoff_factor=0), attempts) for attempts in (0, 1, 2, 3)] == [10_000_000, 10_000_000, 0, 0]


@pytest.mark.parametrize("backoff", IMPLEMENTATIONS)
def test_backoff_saturates_at_max_time(backoff):
    policy = Policy(backoff_base_secs=INT64_MAX, backoff_factor=2**32, backoff_cap_secs=INT64_MAX)
    assert backoff(policy, 2**32 - 1) == MAX_TIME_US


def test_backoff_matches_reference_at_boundaries():
    attempts = [0, 1, 2, 3, 63, 64, 65, 66, 1024, 2**32 - 1]
    bases = [0, 1, 10, 2**32, INT64_MAX // 1_000_000, INT64_MAX // 1_000_000 + 1, INT64_MAX, 2**64 - 1]
    factors = [0, 1, 2, 4, 2**32, INT64_MAX, 2**64 - 1]
    for count, base, factor, cap in product(attempts, bases, factors, bases):
        policy = Policy(backoff_base_secs=base, backoff_factor=factor, backoff_cap_secs=cap)
        assert backoff_us(policy, count) == backoff.backoff_us(policy, count), (policy, count)


def test_backoff_matches_reference_on_random_input():
    rng = random.Random(7)
    for _ in range(5_000):
        base, factor, cap = (rng.getrandbits(rng.randrange(65)) for _ in range(3))
        policy = Policy(backoff_base_secs=base, backoff_factor=factor, backoff_cap_secs=cap)
        attempts = rng.getrandbits(rng.randrange(33))
        assert backoff_us(policy, attempts) == backoff.backoff_us(policy, attempts), (policy, attempts)


@pytest.mark.parametrize("attempts", [-1, 2**32])
def test_backoff_rejects_out_of_range_attempts(attempts):
    with pytest.raises(InvalidArgument):
        backoff_us(Policy(), attempts)


@pytest.mark.parametrize("bad", [True, 1.0, "1", None])
def test_backoff_rejects_non_integers(bad):
    with pytest.raises(InvalidType):
        backoff_us(Policy(), bad)
    with pytest.raises(InvalidType):
        backoff_us(Policy(backoff_factor=bad), 1)
