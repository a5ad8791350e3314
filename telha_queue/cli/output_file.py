"""The file that `--output` names."""

from __future__ import annotations

import os
import sys
from contextlib import AbstractContextManager, nullcontext
from typing import IO


def open_output(path: str) -> AbstractContextManager[IO[bytes]]:
    """Open a file for job data, or stdout for "-". A new file gets mode 0600, like the queue's own. Raises OSError."""
    if path == "-":
        return nullcontext(sys.stdout.buffer)
    return open(path, "wb", opener=lambda name, flags: os.open(name, flags, 0o600))
