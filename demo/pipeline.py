"""The demo's application: a workflow that ingests one file in three steps. `telha worker pipeline:app` runs it."""

from __future__ import annotations

import os
import re
import signal
from collections import Counter
from math import hypot
from pathlib import Path
from zlib import crc32

from documents import open_text

from telha_queue import App, Flow, QueueConfig

QUEUE = Path(os.environ.get("DEMO_QUEUE") or Path(__file__).parents[1] / "build" / "demo-jobs").resolve()
FORMATS = {".html": "html", ".htm": "html", ".xhtml": "html", ".md": "markdown"}
MARKUP = {"html": re.compile(r"<[^>]*>"), "markdown": re.compile(r"\]\([^)\s]*\)")}
TOP_WORDS = 250
DIMENSIONS = 64

# Short leases and delays keep the demo brief. The durability is the default: every step is fsynced.
app = App(QUEUE, scope=None, config=QueueConfig(lease_ttl_secs=2, reaper_interval_secs=0.25, backoff_base_secs=0))


@app.workflow("demo.ingest", max_attempts=3, backoff_base_secs=0.25)
def ingest(flow: Flow, path: str) -> list[float]:
    format = flow.step("detect", detect, path)
    words = flow.step("parse", parse, path, format)
    return flow.step("embed", embed, path, words)


def detect(path: str) -> str:
    """Return the file's format."""
    announce("detect", path)
    return FORMATS.get(Path(path.removesuffix(".gz")).suffix.lower(), "text")


def parse(path: str, format: str) -> dict[str, int]:
    """Return the counts of the file's most frequent words."""
    announce("parse", path)
    with open_text(Path(path)) as file:
        text = MARKUP[format].sub(" ", file.read()) if format in MARKUP else file.read()
    return dict(Counter(re.findall(r"\w+", text.lower())).most_common(TOP_WORDS))


def embed(path: str, words: dict[str, int]) -> list[float]:
    """Hash word counts into a unit vector, in place of a call to a model."""
    announce("embed", path)
    vector = [0.0] * DIMENSIONS
    for word, count in words.items():
        code = crc32(word.encode())
        vector[code % DIMENSIONS] += count if code & 0x8000_0000 else -count
    length = hypot(*vector) or 1.0
    return [value / length for value in vector]


def announce(step: str, path: str) -> None:
    """Record in this worker's journal that a step has started, and crash there if ingest.py has asked for it."""
    if journal := os.environ.get("DEMO_JOURNAL"):
        with open(journal, "a", encoding="utf-8") as file:
            file.write(f"{step} {path}\n")
    if os.environ.get("DEMO_CRASH_AT") == f"{step} {path}":
        os.kill(os.getpid(), signal.SIGKILL)
