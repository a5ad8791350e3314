"""A harness that could not run never passes, and a rerun of the test suite follows the requested seed."""

from __future__ import annotations

import subprocess

import pytest

from tests.torture import programs, runner
from tests.torture.crash import exhaustion, mounts
from tests.torture.native import sanitizers
from tests.torture.suite import reruns


def test_full_disk_is_skipped_without_permission_to_mount(monkeypatch):
    monkeypatch.setattr(mounts, "can_mount", lambda: False)
    assert runner.run(exhaustion.DISK, "ci", 1).verdict == "skipped: no permission to mount"


@pytest.mark.parametrize(
    ("has_libfuzzer", "expected"),
    [(True, ("", ("fuzz_record.cc does not compile: error",))), (False, ("no libFuzzer", ()))],
)
def test_fuzz_distinguishes_compile_error_from_missing_libfuzzer(monkeypatch, has_libfuzzer, expected):
    def build(source, *_):
        if source == sanitizers.FUZZER or not has_libfuzzer:
            raise subprocess.CalledProcessError(1, "clang++", stderr=b"error")

    monkeypatch.setattr(sanitizers, "fuzzing_compiler", lambda: "clang++")
    monkeypatch.setattr(sanitizers, "build", build)
    result = runner.run(sanitizers.FUZZ, "ci", 1)
    assert (result.skipped, result.failures) == expected


def test_each_rerun_derives_its_seed_from_the_request(monkeypatch):
    seeds = []

    def run_python(args, timeout_secs, *, root, extra_env):
        seeds.append(extra_env["TELHA_SEED"])
        assert f"--hypothesis-seed={seeds[-1]}" in args
        return 0, "1 passed", ""

    monkeypatch.setattr(programs, "run_python", run_python)
    for seed in (5, 5, 6):
        assert runner.run(reruns.BACKUPS, "nightly", seed, cycles=2).passed
    assert seeds[:2] == seeds[2:4]
    assert len(set(seeds)) == 4
