"""The `paths` harness: opening an unusable path raises a documented error and creates or changes nothing.

Each case runs in its own process. The permission cases drop root privileges, because root ignores file modes.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Callable
from pathlib import Path

from telha_queue import Queue, QueueConfig, Scope
from telha_queue.errors import JobError
from tests.torture import children
from tests.torture.crash import mounts
from tests.torture.harness import Harness, Request, Result, total

UNPRIVILEGED_UID = 65534
PATH_ERROR, STORE_ERROR = "InvalidPath", "StorageError"


def _file(target: Path) -> Path:
    target.write_text("not a queue")
    return target


def _unrelated_directory(target: Path) -> Path:
    target.mkdir()
    (target / "unrelated").write_text("data")
    return target


def _link(target: Path) -> Path:
    target.with_name("elsewhere").mkdir()
    target.symlink_to(target.with_name("elsewhere"))
    return target


def _dangling(target: Path) -> Path:
    target.symlink_to(target.with_name("nowhere"))
    return target


def _below_a_file(target: Path) -> Path:
    return _file(target) / "queue"


def _private_parent(target: Path) -> Path:
    return _private_directory(target) / "queue"


def _unwritable(target: Path) -> Path:
    target.mkdir(mode=0o755)
    return target


def _private_directory(target: Path) -> Path:
    target.mkdir(mode=0o700)
    return target


def _existing_queue(target: Path) -> Path:
    with Queue.open(target, QueueConfig(durability="os")) as queue:
        queue.enqueue(Scope.named("acme"), "x")
    return target


CASES: dict[str, tuple[Callable[[Path], object], str]] = {
    "a file": (_file, PATH_ERROR),
    "below a file": (_below_a_file, PATH_ERROR),
    "a directory with unrelated files": (_unrelated_directory, PATH_ERROR),
    "a symlink to a directory": (_link, PATH_ERROR),
    "a dangling symlink": (_dangling, PATH_ERROR),
    "no parent": (lambda target: target / "a" / "b", PATH_ERROR),
    "a name of 300 characters": (lambda target: target.with_name("n" * 300), PATH_ERROR),
    "a path of 5,000 characters": (lambda target: f"{target}{'/n' * 2500}", PATH_ERROR),
    "a NUL": (lambda target: f"{target}\0tail", PATH_ERROR),
    "an empty string": (lambda target: "", PATH_ERROR),
    "a device": (lambda target: "/dev/null", PATH_ERROR),
    "a directory in /proc": (lambda target: "/proc/self/telha", PATH_ERROR),
    "not root: an inaccessible parent": (_private_parent, PATH_ERROR),
    "not root: an unwritable directory": (_unwritable, PATH_ERROR),
    "not root: another user's queue": (_existing_queue, PATH_ERROR),
    "read-only: a new directory": (lambda target: target, STORE_ERROR),
    "read-only: an empty directory": (_unwritable, STORE_ERROR),
    "read-only: an empty private directory": (_private_directory, STORE_ERROR),
    "read-only: a queue": (_existing_queue, STORE_ERROR),
}
"""For each case, a function that prepares and returns the path, and the expected error."""


def run(request: Request) -> Result:
    """Run every case once, regardless of the requested number of cycles."""
    request.folder.chmod(0o755)  # lets the unprivileged child reach the directories under test
    may_mount, is_root = mounts.can_mount(), os.geteuid() == 0
    results = []
    for number, (name, (prepare, expected)) in enumerate(CASES.items()):
        folder = request.folder / str(number)
        if (name.startswith("read-only") and not may_mount) or (name.startswith("not root") and not is_root):
            results.append(Result(0, counters={"cases skipped (need root)": 1}))
        elif name.startswith("read-only"):
            with mounts.tmpfs(folder, 2**24):
                path = prepare(folder / "place")
                mounts.remount_read_only(folder)
                results.append(_check_rejected(name, path, folder, expected, request.folder))
        else:
            folder.mkdir()
            path = prepare(folder / "place")
            results.append(_check_rejected(name, path, folder, expected, request.folder))
    return total(results)


def _check_rejected(name: str, path: object, folder: Path, expected: str, errors: Path) -> Result:
    before = _snapshot(folder)
    args = [os.fsencode(str(path)).hex(), UNPRIVILEGED_UID if name.startswith("not root") else 0]
    child = children.run("crash.invalid_paths", args, errors / "errors")
    violations = []
    if child.code != 0 or child.hung or child.lines != [expected]:
        violations.append(f"printed {child.lines} and exited with {child.code}: {child.errors[-300:]}")
    if _snapshot(folder) != before:
        violations.append(f"files changed: {sorted(_snapshot(folder) ^ before)}")
    failures = tuple(f"{name}: {text}" for text in violations)
    return Result(1, aborts=child.aborted, hangs=child.hung, failures=failures)


def _snapshot(folder: Path) -> set[tuple[str, int, bytes]]:
    found = sorted(folder.rglob("*"))
    # The lock file holds the owner's process id, which may change.
    return {
        (str(path), path.lstat().st_mode, path.read_bytes() if path.is_file() and path.name != "telha.lock" else b"")
        for path in found
    }


def main(path_hex: str, user: str) -> None:
    """Child entry point: open the path as the given user and print the name of the error."""
    if int(user):
        Queue.open  # noqa: B018  # import everything before dropping privileges
        from telha_queue.engines import rocks  # noqa: F401

        os.setgid(int(user))
        os.setuid(int(user))
    try:
        Queue.open(os.fsdecode(bytes.fromhex(path_hex)), QueueConfig(durability="os")).close()
    except JobError as error:
        sys.stdout.write(f"{type(error).__name__}\n")
    else:
        sys.stdout.write("opened\n")


if __name__ == "__main__":
    main(*sys.argv[1:])

HARNESS = Harness(
    name="paths",
    description="Opens unusable paths",
    unit="paths",
    ci=len(CASES),
    nightly=len(CASES),
    run=run,
)
