"""Describe this interpreter as JSON: python -m bench.batching.interpreter DISTRIBUTION...

Its speed is measured, because build flags are unreliable: Debian's optimized Python reports those of another build.
"""

from __future__ import annotations

import json
import platform
import sys
import time
import timeit
from importlib.metadata import version


def _work() -> None:
    """Exercise calls, allocation, dictionaries and strings."""
    jobs = [{"number": number, "kind": f"kind-{number % 7}"} for number in range(5000)]
    kinds: dict[str, list[str]] = {}
    for job in sorted(jobs, key=lambda job: job["kind"]):
        kinds.setdefault(job["kind"].upper(), []).append(str(job["number"]))


if __name__ == "__main__":
    secs = min(timeit.repeat(_work, timer=time.process_time, repeat=40, number=1))
    packages = [f"{name} {version(name)}" for name in sys.argv[1:]]
    print(json.dumps({"version": platform.python_version(), "secs": secs, "packages": packages}))
