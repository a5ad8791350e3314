"""Shortens an error's traceback to the frames of the user's code, for display."""

from __future__ import annotations

import re
from itertools import groupby

from telha_queue.render.text import plural

_FRAME = re.compile(r'  File "(.*)", line \d+')
_FRAME_DETAIL = ("    ", "  [Previous line repeated")
_CUT = "..."
"""Begins the rest of a frame whose start the worker has cut off, to fit the error's size limit."""
_INSTALLED = re.compile(r"/(?:site|dist)-packages/(\w+)")
_RUNTIME = re.compile(r"/(telha_queue)/|/(?:lib/python3\.\d+t?|Lib)/(?!site-packages/)(\w+)|^<frozen (\w+)")
"""This package and the standard library."""
_NAMED_PACKAGES = 3


def folded(error: str) -> str:
    """Replace each run of frames of libraries with one line that counts them. All other lines are kept.

    A library is known by its path. A traceback starts at the handler, so that package is the user's even if installed.
    """
    entries = _entries(error.splitlines())
    first_path = next((path for path, _ in entries if path is not None), "")
    own = None if _RUNTIME.search(first_path) else _library_of(first_path)
    owners: list[str | None] = []
    for path, _ in reversed(entries):
        following = owners[-1] if owners else None
        library = following if path == "" else _library_of(path or "")  # a cut frame goes with the next one
        owners.append(None if library == own else library)
    if not any(owners):
        return error
    shown: list[str] = []
    for is_library, run in groupby(zip(reversed(owners), entries, strict=True), lambda pair: pair[0] is not None):
        if is_library:
            shown.append(_summary([library for library, _ in run if library]))
        else:
            shown += (line for _, (_, lines) in run for line in lines)
    return "\n".join(shown)


def _entries(lines: list[str]) -> list[tuple[str | None, list[str]]]:
    """Group the lines of each frame under its path, which is empty for a cut frame and None for any other line."""
    entries: list[tuple[str | None, list[str]]] = []
    for line in lines:
        if frame := _FRAME.match(line):
            entries.append((frame[1].replace("\\", "/"), [line]))
        elif line.startswith(_FRAME_DETAIL) and entries and entries[-1][0] is not None:
            entries[-1][1].append(line)
        else:
            entries.append(("" if line.startswith(_CUT) else None, [line]))
    return entries


def _library_of(path: str) -> str | None:
    match = _INSTALLED.search(path) or _RUNTIME.search(path)
    return None if match is None else next(filter(None, match.groups()))


def _summary(libraries: list[str]) -> str:
    names = [*dict.fromkeys(libraries)]
    others = " and others" if len(names) > _NAMED_PACKAGES else ""
    return f"  … {plural(len(libraries), 'frame')} in {', '.join(names[:_NAMED_PACKAGES])}{others}"
