"""Runs a harness in a temporary directory. Shared by the command line and the tests."""

from __future__ import annotations

import shutil
import time
import traceback
from pathlib import Path
from tempfile import TemporaryDirectory, gettempdir

from tests.postgres.programs import NotInstalled
from tests.seed import SEED
from tests.torture.harness import Harness, Request, Result

TMPFS = Path("/dev/shm")
MIN_TMPFS_BYTES = 2**30
MAX_FAILURES_SHOWN = 20


def default_folder() -> Path:
    """Prefer tmpfs if it has space: opening a store takes a dozen fsyncs, and a run opens thousands."""
    has_space = TMPFS.is_dir() and shutil.disk_usage(TMPFS).free > MIN_TMPFS_BYTES
    return TMPFS if has_space else Path(gettempdir())


def run(
    harness: Harness,
    scale: str,
    seed: int,
    *,
    cycles: int | None = None,
    folder: Path | None = None,
    keep: Path | None = None,
) -> Result:
    """Run a harness in this process. `cycles` overrides the scale's default."""
    if cycles is None and harness.cycles(scale) == 0:
        return Result(0, skipped=f"not at scale {scale}")
    if keep is not None:
        keep.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix=f"telha-{harness.name}-", dir=folder or default_folder()) as directory:
        request = Request(scale, harness.cycles(scale) if cycles is None else cycles, seed, Path(directory), keep)
        started = time.perf_counter()
        try:
            result = harness.run(request)
        except NotInstalled as error:
            result = Result(0, skipped=str(error))
        except Exception as error:  # noqa: BLE001  # a broken harness must not stop the others
            result = Result(0, failures=(f"the harness raised: {''.join(traceback.format_exception(error))}",))
        return result._replace(seconds=time.perf_counter() - started)


def summarize(harness: Harness, result: Result, seed: int) -> str:
    """Format a result for the terminal, with the seed and the failures unless it passed."""
    counts = {
        harness.unit: result.cycles,
        "acknowledged": result.acknowledged,
        "lost": result.lost,
        "phantom": result.phantom,
        "aborts": result.aborts,
        "hangs": result.hangs,
        **result.counters,
    }
    line = ", ".join(f"{count:,} {label}" for label, count in counts.items())
    verdict = result.verdict + ("" if result.passed else f", seed {seed}")
    failures = "".join(f"\n    {failure}" for failure in result.failures[:MAX_FAILURES_SHOWN])
    return f"{harness.name}: {verdict} in {result.seconds:.0f} s: {line}{failures}"


def check(harness: Harness, *, scale: str = "ci", cycles: int | None = None) -> Result:
    """Run a harness from a test and assert that it passes."""
    result = run(harness, scale, SEED, cycles=cycles)
    assert result.passed, summarize(harness, result, SEED)
    return result
