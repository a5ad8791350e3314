"""The published results: one JSON file per benchmark in bench/results/.

Most files map the name of a part to its `measurements` and to the conditions of its `run`.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

from bench.load import Measurement

ROOT = Path(__file__).resolve().parent.parent
RESULTS = ROOT / "bench" / "results"
README = ROOT / "README.md"
PAGE = ROOT / "docs" / "reference" / "performance.md"

Data = dict[str, Any]


def read(name: str) -> Data:
    """Return a benchmark's results, or exit if they are unreadable."""
    path = RESULTS / f"{name}.json"
    try:
        return json.loads(path.read_text())
    except (OSError, ValueError) as error:
        sys.exit(f'bench: cannot read the published results in {path}: {error}; restore the file with "git restore"')


def write(name: str, results: Data) -> None:
    (RESULTS / f"{name}.json").write_text(json.dumps(results, indent=1) + "\n")


def pack(results: list[Measurement], run: Data) -> Data:
    """Return a part of a results file. Fields that have their default are left out."""
    defaults = Measurement._field_defaults.items()
    rows = [dict(field for field in result._asdict().items() if field not in defaults) for result in results]
    return {"measurements": rows, "run": run}


def unpack(*parts: Data) -> list[Measurement]:
    return [Measurement(**fields) for part in parts for fields in part["measurements"]]
