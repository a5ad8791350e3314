"""Finds the files that change while `telha dev` runs."""

from __future__ import annotations

import os
import time
from collections.abc import Iterator
from contextlib import suppress
from types import ModuleType
from typing import Any

_TICK_MS = 50
_MIN_REST_SECS = 0.3
_REST_FACTOR = 10
"""The pause after a scan is this many times as long as the scan, which bounds the load of a large project."""


def file_changes(watchfiles: ModuleType, roots: list[str]) -> Iterator[set[tuple[int, str]]]:
    """Yield the changed files, or an empty set after a short time without any.

    watchfiles gives up at an unreadable folder, a name that is not UTF-8, or the system's limit on watches. The Python
    files are then polled instead. It may have dropped changes, so the first poll reports all of them since the start.
    """
    code = watchfiles.PythonFilter()
    known = _scan(roots, code)
    with suppress(OSError, RuntimeError):
        yield from watchfiles.watch(
            *roots,
            watch_filter=None,  # a filter would keep it from yielding while other files, such as the queue's, change
            debounce=300,
            rust_timeout=_TICK_MS,
            yield_on_timeout=True,
            ignore_permission_denied=False,  # it would silently skip all later folders too
        )
    while True:
        started_at = time.monotonic()
        previous, known = known, _scan(roots, code)
        due_at = started_at + max((time.monotonic() - started_at) * _REST_FACTOR, _MIN_REST_SECS)
        yield {(watchfiles.Change.modified, path) for path, _, _ in previous ^ known}
        while time.monotonic() < due_at:
            time.sleep(_TICK_MS / 1000)
            yield set()


def _scan(roots: list[str], code: Any) -> set[tuple[str, int, int]]:
    """Return the path, modification time and size of each reachable file that a `PythonFilter` may accept."""
    paths, visited = [*filter(os.path.isfile, roots)], set()
    for root in roots:
        for folder, children, names in os.walk(root, followlinks=True):
            if (real := os.path.realpath(folder)) in visited:  # links may form a cycle
                children.clear()
                continue
            visited.add(real)
            children[:] = sorted(set(children).difference(code.ignore_dirs))
            paths += [os.path.join(folder, name) for name in names if name.endswith(code.extensions)]
    found = set()
    for path in paths:
        with suppress(OSError):
            status = os.stat(path)
            found.add((path, status.st_mtime_ns, status.st_size))
    return found
