"""The demo's job handlers and their results.

Handlers must be idempotent: a job runs again if its worker crashes after doing the work but before completing the job.
Results are therefore keyed by document path, and the follow-up job has an idempotency key.
"""

from __future__ import annotations

import json
import os
import re
from collections import Counter
from hashlib import blake2b
from math import hypot
from pathlib import Path
from typing import NamedTuple
from zlib import crc32

from documents import read_pieces

from telha_queue import JobRecord, Queue
from telha_queue.worker import Job, Permanent

CHUNK_WORDS = 200
TOP_WORDS = 250
DIMENSIONS = 64
EMBED_PRIORITY = 64
"""Leased before ingest jobs (priority 128), so documents in progress finish before new ones start."""
WORD = re.compile(r"\w+")


class Digest(NamedTuple):
    """Summary of an ingested document."""

    characters: int
    words: int
    chunks: list[bytes]
    """One hash per chunk of CHUNK_WORDS words, used to detect duplicate text."""


class Ingestion:
    """Splits files into chunks and computes a vector per file. Handlers run concurrently in several threads."""

    def __init__(self, queue: Queue) -> None:
        self._queue = queue
        self.digests: dict[str, Digest] = {}
        self.vectors: dict[str, list[float]] = {}
        self.batch_sizes: list[int] = []

    def ingest(self, lease: JobRecord) -> None:
        """Read the file named by the payload and enqueue an embed job for its most frequent words."""
        path = os.fsdecode(lease.payload)
        characters, chunks, counts = 0, list[bytes](), Counter[str]()
        for text in read_pieces(Path(path), lease.kind.removeprefix("ingest:")):
            if characters:  # between pieces, save progress and renew the lease; raises if the lease was lost
                self._queue.checkpoint(lease, b"%d characters read" % characters)
            words = WORD.findall(text.lower())
            chunks += (_fingerprint(words[at : at + CHUNK_WORDS]) for at in range(0, len(words), CHUNK_WORDS))
            counts.update(words)
            characters += len(text)
        self.digests[path] = Digest(characters, counts.total(), chunks)
        self._queue.stats(lease, f"{counts.total():,} words, {len(chunks):,} chunks")
        self._queue.enqueue(
            lease.scope,
            "embed",
            json.dumps({"path": path, "words": dict(counts.most_common(TOP_WORDS))}).encode(),
            priority=EMBED_PRIORITY,
            idempotency_key=f"embed:{lease.job_id}",
        )

    def embed(self, jobs: list[Job]) -> list[Exception | None]:
        """Embed a batch of documents, as one call to a model would. A malformed payload fails only its own job."""
        self.batch_sizes.append(len(jobs))
        errors: list[Exception | None] = []
        for job in jobs:
            try:
                document = json.loads(job.payload)
                self.vectors[document["path"]] = _unit_vector(document["words"])
            except (ValueError, KeyError) as error:
                errors.append(Permanent(f"malformed payload: {error!r}"))
            else:
                errors.append(None)
        return errors


def _unit_vector(words: dict[str, int]) -> list[float]:
    """Hash word counts into a unit vector."""
    vector = [0.0] * DIMENSIONS
    for word, count in words.items():
        code = crc32(word.encode())
        vector[code % DIMENSIONS] += count if code & 0x8000_0000 else -count
    length = hypot(*vector) or 1.0
    return [value / length for value in vector]


def _fingerprint(words: list[str]) -> bytes:
    return blake2b(" ".join(words).encode(), digest_size=8).digest()
