"""Runs each fork and exit scenario once, and checks that abnormal exits are detected."""

from __future__ import annotations

from tests.torture import programs, runner
from tests.torture.process import forks_and_exits


def test_fork_scenarios():
    runner.check(forks_and_exits.FORKS)


def test_exit_scenarios():
    runner.check(forks_and_exits.EXITS)


def test_detects_crash_hang_and_exception():
    for program, code, message in (
        ("import os; os.abort()", 0, "exited with -6"),
        ("import signal; signal.pause()", 0, "exited with None"),
        ("raise RuntimeError('over')", 0, "over"),
    ):
        exits = forks_and_exits.ExitLog()
        actual_code, _, stderr = programs.run_python(["-c", program], 2 if "pause" in program else 60)
        exits.check("it", actual_code, code, stderr)
        assert message in exits.result().failures[0]
