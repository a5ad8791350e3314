"""How scripts/build-rocksdb.sh treats its cache and settings. The source is missing, so nothing is built."""

import fcntl
import os
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.quick

SCRIPT = Path(__file__).resolve().parents[2] / "scripts" / "build-rocksdb.sh"


def start(argument: str = "--licenses", **variables: str | Path) -> subprocess.Popen[str]:
    environment = {"PATH": os.environ["PATH"], "TELHA_ROCKSDB_SOURCE": "missing", "HOSTNAME": "host", **variables}
    return subprocess.Popen([SCRIPT, argument], env=environment, stderr=subprocess.PIPE, text=True)


def test_waits_for_another_build_then_removes_what_it_left(tmp_path: Path) -> None:
    work = tmp_path / ".rocksdb-build.host"
    work.mkdir()
    lock = os.open(tmp_path, os.O_RDONLY)
    fcntl.flock(lock, fcntl.LOCK_EX)
    with start(TELHA_CACHE_DIR=tmp_path) as process:
        try:
            assert "waiting for another RocksDB build" in process.stderr.readline()
            assert work.exists()
        finally:
            os.close(lock)
        assert "fetching RocksDB" in process.stderr.read()
    assert not work.exists()


def test_unwritable_cache_names_the_remedy() -> None:
    assert "set TELHA_CACHE_DIR" in start(TELHA_CACHE_DIR=os.devnull).communicate()[1]


def test_invalid_job_count_is_rejected(tmp_path: Path) -> None:
    assert "TELHA_JOBS is '0'" in start(TELHA_CACHE_DIR=tmp_path, TELHA_JOBS="0").communicate()[1]


def test_home_may_be_unset() -> None:
    assert start("--where").communicate()[1] == ""
