"""A short run of the `fuzz` harness if libFuzzer is available, and a check that it detects a broken key codec."""

from __future__ import annotations

from random import Random

import pytest

from tests.seed import SEED
from tests.torture import runner
from tests.torture.native import sanitizers


def test_fuzzed_records_are_rejected_or_round_trip():
    result = runner.run(sanitizers.FUZZ, "ci", SEED)
    if result.skipped:
        pytest.skip(result.skipped)
    assert result.passed, result.failures
    assert result.cycles > 0


def test_fuzzer_inputs_exist():
    """Without libFuzzer the harness is skipped, and would not notice a missing file."""
    assert sanitizers.FUZZER.exists()
    assert sanitizers.GOLDEN.exists()


def test_detects_broken_key_codec(monkeypatch):
    assert sanitizers.fuzz_keys(Random(1), 2000) == []
    monkeypatch.setattr(sanitizers, "encode_key", lambda *parts: bytes(58))
    assert sanitizers.fuzz_keys(Random(1), 100)
