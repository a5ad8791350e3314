"""Options, fixtures and the summary of `pytest bench`."""

from __future__ import annotations

import contextlib
import tempfile
from pathlib import Path

import pytest

from bench import report
from bench.load import Measurement, Options, PairedTimings, payload_for_records, temporary_queue
from telha_queue import build_info

MEASUREMENTS = pytest.StashKey[list[Measurement]]()


def pytest_addoption(parser):
    parser.addoption("--bench-quick", action="store_true", help="use fewer jobs and rounds")
    parser.addoption(
        "--bench-folder", type=Path, default=report.FOLDER, help="directory for the stores, on the disk to measure"
    )


@pytest.hookimpl(optionalhook=True)
def pytest_benchmark_update_machine_info(config, machine_info):
    """Make --benchmark-compare warn about a different RocksDB or workload size, but not the current clock speed."""
    machine_info["rocksdb"] = _rocksdb()
    machine_info["quick"] = config.getoption("bench_quick")
    machine_info["cpu"] = {name: machine_info["cpu"].get(name) for name in ("brand_raw", "count")}


def pytest_terminal_summary(terminalreporter, config):
    if measurements := config.stash.get(MEASUREMENTS, []):
        terminalreporter.section(f"ratios and latency, RocksDB {_rocksdb()}")
        for measurement in measurements:
            terminalreporter.line(report.format_line(measurement))


def _rocksdb():
    return "{rocksdb} {rocksdb_mode}".format_map(build_info())


@pytest.fixture(scope="session")
def options(pytestconfig):
    parent = pytestconfig.getoption("bench_folder")
    parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="telha-bench-", dir=parent) as folder:
        yield Options(pytestconfig.getoption("bench_quick"), Path(folder))


@pytest.fixture(scope="session")
def records(options):
    """The payload, and the record size after each operation."""
    return payload_for_records(options)


@pytest.fixture
def queue(options):
    with temporary_queue(options) as queue:
        yield queue


@pytest.fixture
def record(benchmark, pytestconfig):
    """A function that adds a measurement to the summary and to pytest-benchmark's JSON, which `make bench` reads."""
    if benchmark.disabled:
        pytest.skip("timing is disabled")

    def add(measurement):
        benchmark.extra_info["measurement"] = measurement._asdict()
        pytestconfig.stash.setdefault(MEASUREMENTS, []).append(measurement)

    return add


@pytest.fixture
def alternate(benchmark, options):
    """A function that benchmarks a workload and runs a reference before each round, so that noise affects both.

    `workload()` is a context manager that yields the call to time. `reference()` returns its own duration in seconds.
    """

    def run(workload, reference):
        reference_secs = []
        with contextlib.ExitStack() as current:

            def setup():
                current.close()
                reference_secs.append(reference())
                return (current.enter_context(workload()),), {}

            rounds = options.size(7, 2)
            benchmark.pedantic(lambda call: call(), setup=setup, rounds=rounds)
        return PairedTimings(benchmark.stats["data"], reference_secs[:rounds])  # profiling adds an untimed round

    return run
