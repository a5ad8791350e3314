"""Count instructions per job with callgrind. Unlike timings, the counts are stable on a busy machine.

    python -m bench.counts             compare with bench/counts.json; exit 1 on an increase above 3%
    python -m bench.counts --update    rewrite bench/counts.json

Each scenario runs with two job counts, and the results are subtracted to cancel the startup cost. The comparison is
skipped unless the versions of Python and of the bundled RocksDB match the recorded ones.
"""

from __future__ import annotations

import argparse
import json
import os
import platform
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from bench import baseline
from bench.load import Options, record_sizes
from bench.scenario import BATCH, PAYLOAD
from telha_queue.engines.rocks import build_info

ROOT = Path(__file__).resolve().parent.parent
COUNTS_FILE = ROOT / "bench" / "counts.json"
JOBS = {"single": (500, 1500), "batch": (2000, 6000)}
TOLERANCE = 0.03


def main() -> int:
    """Return 1 if any count exceeds its recorded value by more than TOLERANCE, otherwise 0."""
    parser = argparse.ArgumentParser(prog="python -m bench counts", description=__doc__.partition("\n")[0])
    parser.add_argument("--update", action="store_true", help="write bench/counts.json instead of comparing with it")
    update = parser.parse_args().update
    info = build_info()
    if info["rocksdb_mode"] != "bundled":
        sys.exit('bench: instruction counts need the bundled RocksDB; run "make bench-check"')
    if shutil.which("valgrind") is None:
        sys.exit("bench: valgrind not found; install valgrind (Debian/Ubuntu)")
    versions = {"rocksdb": info["rocksdb"], "python": ".".join(platform.python_version_tuple()[:2])}
    counts = {name: count(name, jobs) for name, jobs in JOBS.items()}
    if update:
        COUNTS_FILE.write_text(json.dumps({"built": versions, "instructions_per_job": counts}, indent=2) + "\n")
        print(_format_counts(counts, {}))
        return 0
    if not COUNTS_FILE.exists():
        sys.exit(f"bench: {COUNTS_FILE.name} does not exist; create it with --update")
    reference = json.loads(COUNTS_FILE.read_text())
    if reference["built"] != versions:
        print(
            f"bench: comparison skipped: counts were recorded with {reference['built']}, not {versions}",
            file=sys.stderr,
        )
        print(_format_counts(counts, {}))
        return 0
    print(_format_counts(counts, reference["instructions_per_job"]))
    changes = [_relative_change(current, reference["instructions_per_job"][name]) for name, current in counts.items()]
    if max(changes) <= TOLERANCE and min(changes) < -TOLERANCE:
        print("instruction counts decreased; record the improvement with python -m bench.counts --update")
    return 1 if max(changes) > TOLERANCE else 0


def count(name: str, jobs: tuple[int, int]) -> dict[str, int]:
    """Return the instructions per job for the queue, called from Python, and for the baseline."""
    batch = str(BATCH if name == "batch" else 1)
    with tempfile.TemporaryDirectory(prefix="telha-counts-") as folder:
        queue = [_instructions(sys.executable, "-m", "bench.scenario", name, str(n), folder) for n in jobs]
        sizes = map(str, record_sizes(Options(quick=True, folder=Path(folder)), PAYLOAD))
        plan = [batch, "1", "os", "cycle", *sizes]
        base = [_instructions(str(baseline.executable()), "run", f"{folder}/baseline-{n}", str(n), *plan) for n in jobs]
    extra_jobs = jobs[1] - jobs[0]
    return {"queue": (queue[1] - queue[0]) // extra_jobs, "baseline": (base[1] - base[0]) // extra_jobs}


def _instructions(*command: str) -> int:
    """Run a command under callgrind and return the instruction count of all its threads."""
    environ = os.environ | {"PYTHONHASHSEED": "0", "PYTHONDONTWRITEBYTECODE": "1"}
    run = subprocess.run(
        ["valgrind", "--tool=callgrind", "--callgrind-out-file=/dev/null", *command],
        cwd=ROOT, env=environ, text=True, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, check=False,
    )  # fmt: skip
    match = re.search(r"Collected : (\d+)", run.stderr)
    if run.returncode != 0 or match is None:
        sys.exit(f"bench: callgrind failed on {' '.join(command)}:\n{run.stderr[-2000:]}")
    return int(match[1])


def _relative_change(current: dict[str, int], reference: dict[str, int]) -> float:
    return current["queue"] / reference["queue"] - 1


def _format_counts(counts: dict[str, dict[str, int]], reference: dict[str, dict[str, int]]) -> str:
    lines = []
    for name, current in counts.items():
        share = current["baseline"] / current["queue"]
        line = f"{name}: {current['queue']:,} instructions per job; baseline/queue {share:.2f}"
        if name in reference:
            change = _relative_change(current, reference[name])
            line += (
                f"; recorded {reference[name]['queue']:,}: {change:+.1%}{' REGRESSION' if change > TOLERANCE else ''}"
            )
        lines.append(line)
    return "\n".join(lines)


if __name__ == "__main__":
    sys.exit(main())
