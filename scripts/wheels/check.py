"""Check a wheel as a user would install it: `python -m scripts.wheels.check WHEEL PYTHON`.

PYTHON is an interpreter that matches the wheel. The interpreter running this module needs twine and the in-place build,
linked to the system RocksDB.
"""

import argparse
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

ROOT = Path(__file__).resolve().parents[2]
MAX_BYTES = 12_000_000
EXAMPLE = re.compile(r"```python\n(.*?)```\n(?:\n```text\n(.*?)```)?", re.DOTALL)


def run(directory: Path, *command: str | Path, checkout: bool = False) -> str:
    """Return a command's output, or exit if it fails. It can import from the checkout only if `checkout` is set."""
    env = os.environ | {"PYTHONPATH": str(ROOT) if checkout else ""}
    result = subprocess.run(command, cwd=directory, env=env, text=True, capture_output=True, check=False)
    if result.returncode != 0:
        sys.exit(f"{result.stdout}{result.stderr}telha-queue: {' '.join(map(str, command))} failed")
    return result.stdout


def check_examples(directory: Path, python: Path, *options: str) -> None:
    """Run the README's examples in a new directory, and compare their output with the page."""
    directory.mkdir()
    examples = EXAMPLE.findall((ROOT / "README.md").read_text())
    if not examples:
        sys.exit("telha-queue: README.md has no Python example to check")
    for program, expected in examples:
        (directory / "example.py").write_text(program)
        if (output := run(directory, python, *options, "-W", "error", "example.py")) != expected:
            sys.exit(f"telha-queue: a README example printed {output!r}, expected {expected!r}")


def check_exchange(directory: Path, python: Path) -> None:
    """Write a queue with each build, then read and change it with the other, and read it again with the first."""
    shutil.copytree(ROOT / "tests/compat", directory / "tests/compat")
    interpreters = {"bundled": python, "system": Path(sys.executable)}
    for first, second in (("bundled", "system"), ("system", "bundled")):
        for mode in (first, second, first):
            run(directory, interpreters[mode], "-m", "tests.compat.exchange", first, mode, checkout=mode == "system")


def main() -> None:
    """Exit with a message at the first failed check."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("wheel", type=os.path.abspath)
    parser.add_argument("python", type=os.path.abspath)
    arguments = parser.parse_args()
    run(ROOT, sys.executable, "-m", "twine", "check", "--strict", arguments.wheel)
    if (size := Path(arguments.wheel).stat().st_size) >= MAX_BYTES:
        sys.exit(f"telha-queue: {arguments.wheel} has {size:,} bytes; it must be under {MAX_BYTES:,}")
    # The background owner of an example's shared queue may still write to it during the cleanup.
    with TemporaryDirectory(prefix="telha-wheel-", ignore_cleanup_errors=True) as name:
        directory = Path(name)
        python = directory / "venv/bin/python"
        # Use the pip of the target interpreter: an older one may not know its ABI tag.
        install = [arguments.python, "-m", "pip", "--python", str(python), "install", "--no-compile"]
        run(directory, arguments.python, "-m", "venv", "--without-pip", "venv")
        run(directory, *install, "--no-index", "--no-deps", arguments.wheel)
        run(directory, python, ROOT / "tests/checks/stdlib_names.py")
        check_exchange(directory, python)
        run(directory, *install, arguments.wheel)
        check_examples(directory / "eager", python)
        check_examples(directory / "lazy", python, "-X", "lazy_imports=all")  # ignored before Python 3.15
        run(directory, python.with_name("telha"), "--help")


if __name__ == "__main__":
    main()
