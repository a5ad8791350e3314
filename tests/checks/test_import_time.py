"""Importing the queue is cheap: it loads nothing heavy, and no RocksDB until a directory is opened."""

import subprocess
import sys
from statistics import median

ROUNDS = 15
HEAVY = ("click", "rich", "dataclasses", "logging", "grpc", "msgpack", "inspect", "asyncio", "telha_queue._rocks")


def fresh(program: str) -> str:
    """Run a program in an interpreter that has loaded nothing else, and return what it printed."""
    run = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)
    return run.stdout.strip()


def import_ns(statement: str) -> int:
    timer = "from time import process_time_ns as now; start = now()"  # others may be busy on the same machine
    return int(fresh(f"{timer}; {statement}; print(now() - start)"))


def test_import_loads_nothing_heavy():
    # What the interpreter itself loads at start-up, through .pth files for instance, is not ours to answer for.
    program = "import sys; before = set(sys.modules); import telha_queue; print(*(set(sys.modules) - before))"
    loaded = set(fresh(program).split())
    assert "telha_queue" in loaded
    assert loaded.isdisjoint(HEAVY), sorted(loaded.intersection(HEAVY))


def test_import_costs_less_than_twice_uuid_and_json():
    # The processor's time of the two, one right after the other: a busy machine slows both.
    pairs = [(import_ns("import telha_queue"), import_ns("import uuid, json")) for _ in range(ROUNDS)]
    ratio = median(ours / theirs for ours, theirs in pairs)
    assert ratio < 2, f"import telha_queue costs {ratio:.2f} times what import uuid, json does"
