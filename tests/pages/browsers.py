"""Locates a Chromium executable for Playwright."""

from __future__ import annotations

import shutil

CHROMIUMS = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")


def chromium() -> str | None:
    """Return the first candidate found on PATH, or None."""
    return next(filter(None, map(shutil.which, CHROMIUMS)), None)
