"""What scripts/build-rocksdb.sh compiles, and with how many jobs, given a small project with RocksDB's layout."""

import hashlib
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

SCRIPTS = Path(__file__).resolve().parents[2] / "scripts"
GIB = 2**30
IS_OPTIMIZED = "#ifdef __OPTIMIZE__\n#define OPTIMIZED 1\n#else\n#define OPTIMIZED 0\n#endif\n"
# Every object has a copy of this function, and the linker keeps one.
COMMON = f"#pragma once\n{IS_OPTIMIZED}[[gnu::noipa]] inline int shared() {{ return OPTIMIZED; }}\n"
SOURCES = {
    "options/db_options.cc": "int cold() { shared(); return OPTIMIZED; }",
    "db/memtable.cc": "int hot() { return shared(); }\nvoid omitted(); void unreachable() { omitted(); }",
    "utilities/checkpoint/checkpoint_impl.cc": "int required() { return 7; }",
    "utilities/backup/backup_engine.cc": "#error must be omitted",
    "tools/ldb_cmd.cc": "#error must be omitted",
}
PROJECT = f"""
cmake_minimum_required(VERSION 3.12)
project(rocksdb CXX)
include_directories(.)
add_library(rocksdb STATIC {" ".join(SOURCES)})
target_link_libraries(rocksdb PRIVATE m)
install(TARGETS rocksdb)
"""
PROGRAM = """
#include <cstdio>
int cold(), hot(), required();
int main() {
  for (int i = 0; i < 100; ++i) hot();
  std::printf("%d %d %d", cold(), hot(), required());
}
"""
TRAINING = """
c++ main.cc "$TELHA_BUNDLED_PREFIX/lib/librocksdb.a" -Wl,--gc-sections -lgcov && ./a.out
"""


def add_programs(**bodies):
    for name, body in bodies.items():
        Path("bin", name).write_text(f"#!/bin/sh\n{body}\n")
        Path("bin", name).chmod(0o755)


@pytest.fixture
def script(tmp_path, monkeypatch):
    """Run a copy of the script that accepts the small project. Programs in ./bin replace the system's."""
    monkeypatch.chdir(tmp_path)
    files = {name: f'#include "common.h"\n{text}\n' for name, text in SOURCES.items()}
    files |= {"CMakeLists.txt": PROJECT, "common.h": COMMON}
    for name, text in (dict.fromkeys(["LICENSE.Apache", "LICENSE.leveldb", "util/xxhash.h"], "") | files).items():
        Path("source", name).parent.mkdir(parents=True, exist_ok=True)
        Path("source", name).write_text(text)
    archive = shutil.make_archive("source", "gztar", ".", "source")
    checksum = hashlib.sha256(Path(archive).read_bytes()).hexdigest()
    original = (SCRIPTS / "build-rocksdb.sh").read_text()
    Path("script").write_text(re.sub(r"(?m)^upstream_sha256=.*", f"upstream_sha256={checksum}", original))
    for name in ("rocksdb.cmake", "common.sh"):
        shutil.copy(SCRIPTS / name, ".")
    Path("bin").mkdir()
    env = {"PATH": f"{tmp_path}/bin:{os.environ['PATH']}", "TELHA_CACHE_DIR": "cache", "TELHA_ROCKSDB_SOURCE": archive}
    return lambda *args, **variables: subprocess.run(
        ["bash", "script", *args], env=env | variables, text=True, capture_output=True, check=False
    )


@pytest.mark.skipif(sys.platform != "linux" or not shutil.which("cmake"), reason="needs cmake and GCC")
def test_library_follows_the_selection(script):
    result = script()
    assert result.returncode == 0, result.stderr
    Path("main.cc").write_text(PROGRAM)
    subprocess.run(["c++", "main.cc", f"{result.stdout.strip()}/lib/librocksdb.a", "-Wl,--gc-sections"], check=True)
    assert subprocess.check_output(["./a.out"], text=True) == "0 1 7"

    rules = Path("rocksdb.cmake")
    rules.write_text(f"# A comment\n{rules.read_text()}")
    assert script("--where").stdout == result.stdout
    rules.write_text(rules.read_text().replace("tools/", ""))
    assert script("--where").returncode == 1


def test_macos_needs_no_gnu_tools(script):
    for tool in ("awk", "bash", "cp", "cut", "dirname", "gzip", "mkdir", "rm", "sed", "shasum", "tail", "tar"):
        Path("bin", tool).symlink_to(shutil.which(tool))
    Path("bin/python3").symlink_to(sys.executable)
    add_programs(
        uname='[ "$1" = -s ] && echo Darwin || echo arm64',
        sysctl=f'[ "$2" = hw.ncpu ] && echo 8 || echo {8 * GIB}',
        brew="echo /homebrew",
        cmake='echo "$CMAKE_PREFIX_PATH $*"; sed -n /OUTPUT/p cache/.rocksdb-*/rules.cmake; [ "$1" != --build ]',
        make="",
    )
    log = script(PATH=os.path.abspath("bin"), CXX="make").stderr
    for expected in ("/homebrew -S ", "-DHAVE_FULLFSYNC=1", "-keep_private_externs -r ", "--parallel 5 "):
        assert expected in log


def test_each_architecture_has_its_own_library(script):
    add_programs(uname='[ "$1" = -s ] && echo Linux || echo x86_64', cmake='echo "$@"; false')
    assert "-DPORTABLE=x86-64-v2" in script().stderr
    assert re.search("-DPORTABLE=1 .*-DCMAKE_SYSTEM_PROCESSOR=aarch64", script(TELHA_ARCH="aarch64").stderr)
    assert len(list(Path("cache").glob("*.log"))) == 2


@pytest.mark.skipif(sys.platform != "linux" or not shutil.which("cmake"), reason="needs cmake and GCC")
def test_profiled_library_is_cached_apart_until_the_workload_changes(script):
    Path("main.cc").write_text(PROGRAM)
    result = script("--profiled", "main.cc", "sh", "-c", TRAINING)
    assert result.returncode == 0, result.stderr
    library = Path(result.stdout.strip(), "lib/librocksdb.a")
    assert b".text.hot._Z3hotv" in library.read_bytes()  # only a profile puts a function there
    subprocess.run(["c++", "main.cc", library, "-Wl,--gc-sections"], check=True)  # instrumented code would need gcov
    assert subprocess.check_output(["./a.out"], text=True) == "0 1 7"
    assert re.findall(r"Building CXX object CMakeFiles/(\w+)", Path(f"{library.parents[1]}.log").read_text()) == ["hot"]

    assert script("--where").returncode == 1
    assert script("--profiled", "main.cc", "false").stdout == result.stdout
    Path("main.cc").write_text("// another workload")
    for command, message in (("false", "the training command failed"), ("true", "recorded no profile")):
        failure = script("--profiled", "main.cc", command)
        assert (failure.returncode, failure.stdout) == (1, "")
        assert message in failure.stderr


@pytest.mark.parametrize(
    ("available_gib", "container_limit", "arguments", "jobs"),
    [
        (64, "max", "", 8),
        (64, 2**63 - 4096, "", 8),
        (3.2, "", "", 2),
        (3.2, "", "--profiled script true", 1),
        (64, 5 * GIB, "", 3),
        (1, "max", "", 1),
    ],
)
def test_jobs_fit_in_memory(script, available_gib, container_limit, arguments, jobs):
    memory = f"echo 'MemAvailable: {int(available_gib * GIB / 1024)} kB'; echo {container_limit}; exit 1"
    add_programs(nproc="echo 8", sysctl="", cat=memory, cmake='echo "$@"; [ "$1" != --build ]')
    assert f"--parallel {jobs} " in script(*arguments.split()).stderr
