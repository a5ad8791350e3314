"""Builds shim.c, the LD_PRELOAD library that traces file system calls and injects faults."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

SOURCE = Path(__file__).with_name("shim.c")


def compiler() -> str | None:
    """Return the path of a C compiler, or None."""
    return next(
        (found for name in (os.environ.get("CC"), "cc", "gcc", "clang") if name and (found := shutil.which(name))), None
    )


def preload(library: Path) -> str:
    """Return an LD_PRELOAD value that adds `library` after any preloaded sanitizer runtime."""
    return ":".join(filter(None, (os.environ.get("LD_PRELOAD"), str(library))))


class Shim:
    """The library, compiled into `folder`. It intercepts calls on paths under `root`."""

    def __init__(self, folder: Path, root: Path) -> None:
        self._library = folder / "shim.so"
        self._root = root
        found = compiler()
        if found is None:
            raise FileNotFoundError("cannot build shim.c: no C compiler found; install one or set CC")
        command = [found, "-shared", "-fPIC", "-O1", "-o", str(self._library), str(SOURCE), "-ldl"]
        subprocess.run(command, check=True, timeout=120)

    def environment(
        self, *, trace: Path | None = None, at: int = 0, action: str = "", times: int = 1, call: str = ""
    ) -> dict[str, str]:
        """Return the variables that load the shim. shim.c describes `at`, `action`, `times` and `call`."""
        variables = {"LD_PRELOAD": preload(self._library), "TELHA_SHIM_ROOT": str(self._root)}
        if "ASAN_OPTIONS" in os.environ:  # AddressSanitizer cannot start with log_path under the shim
            options = os.environ["ASAN_OPTIONS"].split(":")
            variables["ASAN_OPTIONS"] = ":".join(option for option in options if not option.startswith("log_path="))
        if trace is not None:
            variables["TELHA_SHIM_TRACE"] = str(trace)
        if action:
            variables["TELHA_SHIM_AT"] = f"{at} {action} {times} {call}"
        return variables
