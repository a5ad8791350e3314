"""The `model` harness: runs the model-based tests of tests/model at length on RocksDB, with simulated crashes."""

from __future__ import annotations

import math
import shutil
from collections import Counter
from pathlib import Path

from telha_queue import QueueConfig
from telha_queue.engines.rocks import RocksEngine
from tests.model import driver
from tests.torture.crash.live_copy import copy_live_directory
from tests.torture.harness import Harness, Request, Result

PROFILE_SHARES = {"core": 0.48, "full": 0.25, "graph": 0.1, "joins": 0.02, "limits": 0.1, "fair": 0.05}


class CrashableEngines:
    """Opens one RocksDB engine at a time, reusing a single directory."""

    def __init__(self, folder: Path) -> None:
        self._path = folder / "queue"

    def open(self, config: QueueConfig) -> RocksEngine:
        shutil.rmtree(self._path, ignore_errors=True)
        self._config = config
        return RocksEngine.open(self._path, config)

    def reopen(self, engine: RocksEngine) -> RocksEngine:
        engine.close()
        return RocksEngine.open(self._path, self._config)

    def crash(self, engine: RocksEngine) -> RocksEngine:
        """Reopen from a copy taken before the close."""
        image = self._path.with_name("image")
        copy_live_directory(self._path, image)
        engine.close()
        shutil.rmtree(self._path)
        return RocksEngine.open(image.rename(self._path), self._config)


def run(request: Request) -> Result:
    """Divide the steps among the profiles, and stop at the first failure."""
    engines, totals = CrashableEngines(request.folder), Counter(steps=0, acknowledged=0)
    for profile, share in PROFILE_SHARES.items():
        counters, failure = driver.explore(engines, profile, request.seed, math.ceil(request.cycles * share))
        totals.update(counters)
        if failure:
            break
    steps, acknowledged = totals.pop("steps"), totals.pop("acknowledged")
    return Result(steps, acknowledged, counters=dict(totals), failures=(failure,) if failure else ())


HARNESS = Harness(
    name="model",
    description="Compares random operations with the in-memory engine",
    unit="steps",
    ci=5_000,
    nightly=1_000_000,
    run=run,
)
