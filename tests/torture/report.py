"""Saves harness results and renders them into tests/torture/results.md. A result is kept until its harness reruns."""

from __future__ import annotations

import fcntl
import hashlib
import json
import sys
from collections import Counter
from collections.abc import Iterable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from telha_queue import __version__, build_info
from tests.torture.harness import Harness, Result

ROOT = Path(__file__).resolve().parents[2]
RESULTS_FILE = ROOT / "tests" / "torture" / "results.json"
"""Committed with the page, so that another checkout can repeat some harnesses and keep the others' results."""
BEGIN, END = "<!-- written by python -m tests.torture: begin -->", "<!-- written by python -m tests.torture: end -->"
TITLE = "# Torture testing\n\n"
HEADINGS = ("Harness", "What it does", "Size", "Acknowledged", "Seconds", "Result")
TOTALS = {
    "acknowledged": "Acknowledged calls",
    "lost": "Lost writes",
    "phantom": "Phantom writes",
    "aborts": "Crashes",
    "hangs": "Hangs",
}
KNOWN_GAP = "known gap"
"""The prefix of counters for known, unfixed problems. They qualify a pass instead of failing the harness."""
SOURCE_SUFFIXES = {".hpp", ".pxd", ".pxi", ".py", ".pyx", ".sql"}
OUTER_LAYERS = {
    "__init__.py", "_arguments.pyx", "_channel.pyx", "_forks.pyx", "_loop.pyx", "_pool.pyx", "_postgres.pyx",
    "_typed.pyx", "_wire.pyx",
}  # fmt: skip
OUTER_LAYERS |= {"cli", "client", "contrib", "postgres", "server", "shared", "wire", "render", "worker", "workflows"}
"""Path components of code that the embedded queue does not depend on."""
Row = dict[str, Any]


def save(harness: Harness, result: Result, scale: str, seed: int, why: str = "") -> None:
    """Save a result atomically. `why` is the reason for a shortened run."""
    info = build_info()
    asserts = "with" if info["rocksdb_asserts"] else "without"
    row = {
        **result._asdict(),
        "counters": dict(result.counters),
        "failures": [*map(_with_relative_paths, result.failures)],
        "scale": scale,
        "seed": seed,
        "why": why,
        "date": datetime.now(UTC).strftime("%Y-%m-%d"),
        "run": f"telha-queue {__version__}, RocksDB {info['rocksdb']} ({info['rocksdb_mode']}, {asserts} assertions)",
        "code": source_hash(
            harness.name in ("server", "failover", "frames")
            or harness.name.startswith(("agent-", "limit-", "output-", "pg-", "producer-", "workflow-"))
        ),
    }
    RESULTS_FILE.parent.mkdir(parents=True, exist_ok=True)
    with Path(__file__).open() as lock:  # not the results file, which is replaced
        fcntl.flock(lock, fcntl.LOCK_EX)  # excludes concurrent runs
        temporary = RESULTS_FILE.with_suffix(".new")
        temporary.write_text(json.dumps(read() | {harness.name: row}, indent=1, sort_keys=True) + "\n")
        temporary.replace(RESULTS_FILE)


def _with_relative_paths(failure: str) -> str:
    """Results are committed, so a traceback must not say where the checkout and Python are."""
    return failure.replace(f"{ROOT}/", "").replace(f"{sys.base_prefix}/", "")


def source_hash(with_outer_layers: bool = False) -> str:
    """Return 12 digits of a SHA-256 over the names and contents of the sources in ext/ and telha_queue/.

    OUTER_LAYERS are included only for the harnesses that run them.
    """
    digest = hashlib.sha256()
    for path in sorted(path for folder in ("ext", "telha_queue") for path in (ROOT / folder).rglob("*")):
        name = path.relative_to(ROOT)
        if path.suffix in SOURCE_SUFFIXES and (with_outer_layers or not OUTER_LAYERS & set(name.parts)):
            digest.update(f"{name}\0".encode() + path.read_bytes() + b"\0")
    return digest.hexdigest()[:12]


def write(page: Path, harnesses: Iterable[Harness]) -> None:
    """Replace the text between the page's markers with the saved results."""
    text = page.read_text() if page.exists() else f"{TITLE}{BEGIN}\n{END}\n"
    before, _, rest = text.partition(BEGIN)
    page.write_text(f"{before}{BEGIN}\n\n{render(list(harnesses), read())}\n{END}{rest.partition(END)[2]}")


def render(harnesses: list[Harness], results: dict[str, Row]) -> str:
    """Return the summary, a table row per harness, and the published metrics and first failures, as Markdown."""
    harnesses = sorted(harnesses, key=lambda harness: harness.name)
    rows = {harness.name: results[harness.name] for harness in harnesses if harness.name in results}
    lines = [*_summary(harnesses, rows), "", f"| {' | '.join(HEADINGS)} |", "|" + "---|" * len(HEADINGS)]
    for harness in harnesses:
        lines.append(
            f"| {harness.name} | {harness.description} | {' | '.join(_cells(harness, rows.get(harness.name)))} |"
        )
    notes = [note for harness in harnesses if harness.name in rows for note in _notes(harness, rows[harness.name])]
    return "\n".join([*lines, "", *notes, ""])


def _summary(harnesses: list[Harness], rows: dict[str, Row]) -> Iterable[str]:
    for label, name in (("Date", "date"), ("Version", "run"), ("Seed", "seed"), ("Scale", "scale")):
        yield f"- {label}: {', '.join(sorted({str(row[name]) for row in rows.values()})) or 'none yet'}"
    by_hash: dict[str, list[str]] = {}
    for name, row in rows.items():
        by_hash.setdefault(row["code"], []).append(name)
    parts = [f"`{digest}` ({', '.join(names)})" for digest, names in by_hash.items()]
    yield f"- Source hash: {'; '.join(parts) if len(parts) > 1 else ''.join(f'`{digest}`' for digest in by_hash)}"
    failed = [name for name, row in rows.items() if row["failures"]]
    skipped = [name for name, row in rows.items() if row["skipped"]]
    missing = [harness.name for harness in harnesses if harness.name not in rows]
    passed = len(rows) - len(failed) - len(skipped)
    yield f"- Harnesses passed: {passed} of {len(harnesses)}" + "".join(
        f"; {label}: {', '.join(names)}"
        for label, names in (("**failed**", failed), ("skipped", skipped), ("not run", missing))
        if names
    )
    reasons = Counter(_why_shortened(harness, rows[harness.name]) for harness in harnesses if harness.name in rows)
    if shortened := [f"{count} ({why})" for why, count in reasons.items() if why]:
        yield f"- Harnesses shortened: {'; '.join(shortened)}"
    for name, label in TOTALS.items():
        yield f"- {label}: **{sum(row[name] for row in rows.values()):,}**"


def _cells(harness: Harness, row: Row | None) -> list[str]:
    if row is None:
        return ["", "", "", "not run"]
    run = f"{row['cycles']:,} {harness.unit}"
    if _why_shortened(harness, row):
        run += f" of {harness.planned or harness.nightly:,}"
    return [run, f"{row['acknowledged']:,}", f"{row['seconds']:,.0f}", _verdict(row)]


def _why_shortened(harness: Harness, row: Row) -> str:
    """Return the reason why a harness ran below its full size, or "" if it did not."""
    if row["skipped"] or row["cycles"] >= (harness.planned or harness.nightly):
        return ""
    why = row["why"] or (harness.shortfall_reason if row["scale"] == "nightly" else f"scale {row['scale']}")
    return why or "stopped early"


def _verdict(row: Row) -> str:
    if row["failures"]:
        return f"**failed** ({len(row['failures'])})"
    if row["skipped"]:
        return f"skipped: {row['skipped']}"
    gaps = sum(count for name, count in row["counters"].items() if name.startswith(KNOWN_GAP))
    return f"passed with {gaps:,} occurrences of a known gap" if gaps else "passed"


def _notes(harness: Harness, row: Row) -> Iterable[str]:
    if metrics := [f"{name} {row['counters'][name]:,}" for name in harness.metrics if name in row["counters"]]:
        yield f"- **{harness.name}**: {'; '.join(metrics)}."
    for failure in row["failures"][:3]:
        yield f"- **{harness.name}** failed: {' '.join(failure.split())[:300]}"


def read() -> dict[str, Row]:
    """Return the saved results by harness name."""
    return json.loads(RESULTS_FILE.read_text()) if RESULTS_FILE.exists() else {}
