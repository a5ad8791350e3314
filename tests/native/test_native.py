"""Runs the C++ classes that need neither RocksDB nor Python under sanitizers, against simple reference models."""

from __future__ import annotations

import subprocess

import pytest

from tests.torture.native.sanitizers import (
    CHECKS,
    COMPILE_SECS,
    COUNTS,
    FLAGS,
    FUZZER,
    KEEPER,
    NATIVE,
    RACES,
    TIMEOUT_SECS,
    build,
)

# Whichever test runs first also compiles the program. The compiler and the program have separate timeouts.
pytestmark = pytest.mark.timeout(COMPILE_SECS + TIMEOUT_SECS)


@pytest.fixture(scope="module")
def program(tmp_path_factory):
    """A function that compiles a source file with the given sanitizers and returns the path of the binary."""
    folder = tmp_path_factory.mktemp("native")
    return lambda source, sanitizers: build(source, sanitizers, folder)


def execute(*command):
    arguments = [str(part) for part in command]
    return subprocess.run(arguments, capture_output=True, text=True, timeout=TIMEOUT_SECS, check=False)


def run(*command):
    result = execute(*command)
    assert result.returncode == 0, result.stderr


def test_fuzz_target_compiles():
    """The `fuzz` harness is skipped without clang, and so would not notice."""
    run("c++", *FLAGS, "-fsyntax-only", FUZZER)


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("scenario", ["job_table", "window"])
def test_matches_reference_model(program, scenario, seed):
    run(program(CHECKS, "address,undefined"), scenario, seed)


@pytest.mark.parametrize("threads", [1, 2, 8])
def test_write_turns_are_exclusive(program, threads):
    run(program(CHECKS, "thread"), "turns", threads)


def test_oldest_ready_does_not_rescan(program):
    run(program(CHECKS, "address,undefined"), "age", 300)


def test_write_turns_shutdown_releases_waiters(program):
    run(program(CHECKS, "thread"), "end", 100)


def test_no_double_lease_or_lost_wakeup(program):
    run(program(RACES, "thread"), 1, 20)


@pytest.mark.parametrize(
    ("bug", "message"),
    [("skip-wakeups", "a wakeup was lost"), ("ignore-locks", "a job was leased twice")],
)
def test_races_detects_injected_bug(program, bug, message):
    result = execute(program(RACES, "thread"), 1, 200, bug)
    assert result.returncode == 1
    assert message in result.stderr


def test_recount_includes_each_concurrent_write_once(program):
    run(program(COUNTS, "thread"), 30)
    result = execute(program(COUNTS, "thread"), 1000, "skip-barrier")
    assert result.returncode == 1
    assert "counted twice or not at all" in result.stderr


@pytest.mark.parametrize("scenario", [("holds", 1), ("holds", 6), ("closes", 200), ("bounds", 1), ("bounds", 2)])
@pytest.mark.parametrize("sanitizer", ["thread", "address,undefined"])
def test_keeper_reports_each_hold_once_and_closes_cleanly(program, sanitizer, scenario):
    run(program(KEEPER, sanitizer), *scenario)


def test_blocked_checkpoint_is_woken(program):
    run(program(NATIVE / "wakeup.cc", "thread"))


def test_row_pools_are_bounded_and_thread_safe(program):
    run(program(NATIVE / "rows.cc", "thread"))


def test_enqueue_beyond_retention_grant_is_delayed(program):
    run(program(NATIVE / "throttle.cc", "thread"))


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        pytest.param({}, "20 ok at 20", id="pays-for-two-attempts"),
        pytest.param({"refusals": 2}, "20 40 60 ok at 60", id="pays-for-each-refusal"),
        pytest.param({"writers": 3}, "20 40 60 ok at 60", id="writers-share-the-rate"),
        pytest.param({"bytes": 10}, "1 ok at 1", id="small-batch"),
        pytest.param({"bytes_per_sec": 0, "refusals": 2}, "1 2 3 ok at 3", id="stopped-without-limit"),
        pytest.param({"limit_ends_ms": 7}, "7 ok at 7", id="limit-lifted"),
        pytest.param({"error_ms": 5}, "disk-full at 5", id="background-error"),
        pytest.param({"result": "io-error"}, "20 io-error at 20", id="failed-write-is-not-retried"),
    ],
)
def test_stalled_write_is_retried_at_rate_limit(program, changes, expected):
    stall = {
        "writers": 1,
        "bytes": 10_000,
        "bytes_per_sec": 1_000_000,
        "refusals": 0,
        "limit_ends_ms": 1000,
        "error_ms": 1000,
        "result": "ok",
    }
    result = execute(program(NATIVE / "pacing.cc", "thread"), *(stall | changes).values())
    assert (result.returncode, result.stdout) == (0, expected), result.stderr
