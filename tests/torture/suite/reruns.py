"""The `suite`, `backups` and `sanitized` harnesses, which rerun parts of the regular test suite.

The first two repeat tests whose coverage depends on thread timing. The third runs once, on a build with sanitizers.
"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from functools import partial
from pathlib import Path

from tests import seed
from tests.torture import programs
from tests.torture.children import ROOT
from tests.torture.harness import Harness, Request, Result, total

ROCKS = "tests/rocks"
SHUTDOWN_TESTS = tuple(f"{ROCKS}/test_{name}.py" for name in ("fork", "exit", "close"))
BACKUP_TESTS = tuple(f"{ROCKS}/test_{name}.py" for name in ("snapshot", "restore"))
SANITIZED_TESTS = ("tests/unit", "tests/engine", "tests/model", ROCKS)
NOT_SANITIZED = (
    # AddressSanitizer quarantines freed memory.
    f"{ROCKS}/test_fairness.py::test_ready_window_memory_is_bounded_without_leasing",
    # greenlet copies whole stacks, which AddressSanitizer reports as an overflow.
    f"{ROCKS}/test_gevent_keeper.py",
    f"{ROCKS}/test_green_threads.py",
)
SANITIZERS = (
    "address,alignment,bool,bounds,builtin,enum,integer-divide-by-zero,nonnull-attribute,null,object-size,"
    "pointer-overflow,return,returns-nonnull-attribute,shift,signed-integer-overflow,unreachable,vla-bound"
)
"""`address` and all of `undefined` except vptr, which probes memory through a pipe and so needs free descriptors."""
PYTEST = ("-m", "pytest", "-q", "-p", "no:cacheprovider", "--timeout=600")
ROUND_SECS = 3000
SANITIZED_SECS = 7200
SUPPRESSIONS = "interceptor_name:sigaltstack\n"
"""AddressSanitizer reports its own sigaltstack call when Python ends a thread inside C++ code. We never call it."""
SANITIZED_TREE = ROOT / "build" / "sanitized"
NOT_COPIED = ("build", "dist", ".venv", ".git", "*.so", "__pycache__", ".*_cache", ".hypothesis", "*.egg-info")


def run_repeatedly(files: tuple[str, ...], request: Request) -> Result:
    return total(_run_pytest(request, f"round {number}", files, ROOT, {}) for number in range(request.cycles))


def run_sanitized(request: Request) -> Result:
    """Build a copy of the source tree with sanitizers and run its tests.

    Python itself is not instrumented, so the AddressSanitizer runtime is preloaded. Its reports go to files, which
    catches those of child processes too. UndefinedBehaviorSanitizer aborts the process.
    """
    runtime = subprocess.run(["c++", "-print-file-name=libasan.so"], capture_output=True, text=True, check=True).stdout
    if not os.path.isabs(runtime.strip()):
        return Result(0, skipped="this compiler has no AddressSanitizer")
    shutil.rmtree(SANITIZED_TREE / "tests", ignore_errors=True)  # otherwise deleted tests would remain in the copy
    shutil.copytree(ROOT, SANITIZED_TREE, ignore=shutil.ignore_patterns(*NOT_COPIED), dirs_exist_ok=True)
    build = [sys.executable, "setup.py", "--quiet", "build_ext", "--inplace"]
    subprocess.run(build, cwd=SANITIZED_TREE, env={**os.environ, "TELHA_SANITIZE": SANITIZERS}, check=True)
    reports = request.folder / "reports"
    reports.mkdir()
    suppressions = request.folder / "known"
    suppressions.write_text(SUPPRESSIONS)
    options = f"log_path={reports}/report:detect_leaks=0:halt_on_error=1"
    extra_env = {
        "LD_PRELOAD": f"{runtime.strip()} libstdc++.so.6",  # at startup, it must find the function that throws
        "ASAN_OPTIONS": f"{options}:suppressions={suppressions}",
        "UBSAN_OPTIONS": f"{options}:print_stacktrace=1",
        "TELHA_PATIENCE_SECS": "300",
        "TELHA_ENGINES": "memory,rocks",  # the served engine adds no native code
    }
    result = _run_pytest(
        request,
        "sanitized",
        (*SANITIZED_TESTS, *(f"--deselect={test}" for test in NOT_SANITIZED)),
        SANITIZED_TREE,
        extra_env,
        SANITIZED_SECS,
    )
    texts = [file.read_text() for file in sorted(reports.iterdir())]
    found = tuple(text[:3000] for text in texts)
    return result._replace(
        cycles=result.counters["tests passed"],
        counters={**result.counters, "reports": len(texts)},
        failures=result.failures + found,
    )


def _run_pytest(
    request: Request,
    label: str,
    files: tuple[str, ...],
    root: Path,
    extra_env: dict[str, str],
    timeout_secs: int = ROUND_SECS,
) -> Result:
    run_seed = str(request.rng(label).randrange(1, 2**32))
    args = [*PYTEST, f"--hypothesis-seed={run_seed}", *files]
    env = {**extra_env, seed.VARIABLE: run_seed, "PYTHONHASHSEED": run_seed}
    code, out, err = programs.run_python(args, timeout_secs, root=root, extra_env=env)
    label += f" ({seed.VARIABLE}={run_seed})"
    passed = re.search(r"(\d+) passed", out)
    failures = (f"{label} exited with {code}: {out[-3000:]} {err[-1000:]}",) if code != 0 else ()
    return Result(
        1,
        aborts=int(code is not None and code < 0),
        hangs=int(code is None),
        counters={"tests passed": int(passed[1]) if passed else 0},
        failures=failures,
    )


SHUTDOWN = Harness(
    name="suite",
    description="Repeats the fork, exit and close tests",
    unit="rounds",
    ci=0,
    nightly=4,
    planned=50,
    shortfall_reason="a round takes 90 s, and `endings` and `forks` repeat each scenario 50 times",
    run=partial(run_repeatedly, SHUTDOWN_TESTS),
)
BACKUPS = Harness(
    name="backups",
    description="Repeats the snapshot and restore tests",
    unit="rounds",
    ci=0,
    nightly=50,
    run=partial(run_repeatedly, BACKUP_TESTS),
)
SANITIZED_SUITE = Harness(
    name="sanitized",
    description="Runs the engine tests under ASan and UBSan",
    unit="tests",
    ci=0,
    nightly=1,
    run=run_sanitized,
)
