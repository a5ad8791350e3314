"""Builds a released commit from the git history, and caches it in build/released/."""

import fcntl
import signal
import subprocess
import sys
import tempfile
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests import selection

ROOT = Path(__file__).parents[2]
PREVIOUS_RELEASE = "012bc0cd"
"""The commit of 0.7.0, the only release that must run beside this one."""
_BUILD = """
import setup, setuptools
setup.FLAGS.append("-O0")
modules = [setup.extension(name) for name in setup.MODULES]
setuptools.setup(
    ext_modules=modules, cmdclass={"build_ext": setup.BuildExt}, script_args=["build_ext", "--inplace", "-j2"]
)
"""


def build_release(commit=PREVIOUS_RELEASE):
    """Return the directory from which that release can be imported. Skips the test if the commit is absent."""
    if selection.is_quick:
        pytest.skip("the quick suite compiles no earlier release; run this test without `-m quick`")
    target = ROOT / "build" / "released" / f"{commit}-full-{sys.implementation.cache_tag}{sys.abiflags}"
    if not target.exists():
        target.parent.mkdir(parents=True, exist_ok=True)
        with _timeout_paused(), open(f"{target}.lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not target.exists():  # another test process may have built it meanwhile
                _build(commit, target)
    return target


@contextmanager
def _timeout_paused():
    """Stop the timer of pytest-timeout. Whichever test first needs a release compiles it, which can take minutes."""
    remaining_secs, _ = signal.setitimer(signal.ITIMER_REAL, 0)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, remaining_secs)


def _build(commit, target):
    # `make test-matrix` runs a copy of the tests in a subdirectory, where `git archive` would read only that directory.
    checkout = next((folder for folder in (ROOT, *ROOT.parents) if (folder / ".git").exists()), ROOT)
    archive = subprocess.run(["git", "archive", commit], cwd=checkout, capture_output=True, check=False)
    if archive.returncode:
        pytest.skip(f"commit {commit} is not in this checkout; fetch the full git history")
    with tempfile.TemporaryDirectory(dir=target.parent) as temporary:
        source = Path(temporary, "source")
        source.mkdir()
        subprocess.run(["tar", "x"], cwd=source, input=archive.stdout, check=True)
        subprocess.run([sys.executable, "-c", _BUILD], cwd=source, stdout=subprocess.DEVNULL, check=True)
        source.rename(target)
