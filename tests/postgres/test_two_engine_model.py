"""The model-based test, with calls spread over two engines on one schema so that their caches go out of date."""

from __future__ import annotations

from random import Random
from types import SimpleNamespace

import pytest

from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.engine import PostgresEngine
from tests.model import driver
from tests.model.test_model import EXAMPLES, STEPS_PER_EXAMPLE
from tests.seed import SEED


class EnginePair:
    """Sends each call to one of two engines at random."""

    def __init__(self, url, config):
        self._url, self._config = url, config
        self._rng = Random(SEED)
        self._engines = first, second = [PostgresEngine(Database(url, checks_clock=False), config) for _ in range(2)]
        second._next_created_at = first._next_created_at  # the reference has a single sequence
        second._return_created_at = first._return_created_at

    def __getattr__(self, name):
        if not callable(value := getattr(self._engines[0], name)):
            return value
        return lambda *args, **kwargs: getattr(self._rng.choice(self._engines), name)(*args, **kwargs)

    def restart(self):
        self.close()
        return EnginePair(self._url, self._config)

    def close(self):
        for engine in self._engines:
            engine.close()


@pytest.mark.timeout(300)
@pytest.mark.parametrize("profile", [name for name in driver.PROFILES if "fair" not in name])  # turns are per engine
def test_two_engines_match_reference(make_postgres_url, profile):
    engines = SimpleNamespace(open=lambda config: EnginePair(make_postgres_url(), config), reopen=EnginePair.restart)
    _, failure = driver.explore(engines, profile, SEED, EXAMPLES * STEPS_PER_EXAMPLE[profile] // 24)
    assert failure is None, failure
