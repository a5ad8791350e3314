"""Hooks for PyInstaller, which finds them through the package's `pyinstaller40` entry point."""


def hook_dirs() -> list[str]:
    """Return the directories that contain the hooks."""
    return list(__path__)
