"""Locates a Chromium executable for Playwright."""

from __future__ import annotations

import shutil
import subprocess

CHROMIUMS = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
CHROMIUMS += tuple(f"/Applications/{name}.app/Contents/MacOS/{name}" for name in ("Chromium", "Google Chrome"))


def chromium() -> str | None:
    """Return the first candidate that runs, or None. Ubuntu's chromium-browser fails without its snap."""
    for path in filter(None, map(shutil.which, CHROMIUMS)):
        if subprocess.run([path, "--version"], capture_output=True, check=False).returncode == 0:
            return path
    return None
