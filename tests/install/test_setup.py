"""How setup.py chooses a RocksDB and a profile, and describes the package. A stand-in builds the bundled RocksDB."""

from __future__ import annotations

import os
import re
import subprocess
import sys
import warnings
from importlib.util import module_from_spec, spec_from_file_location
from pathlib import Path
from zipfile import ZipFile

import pytest
from setuptools import Distribution, Extension

from scripts.wheels import train
from telha_queue import JobState, Queue

SETUP = Path(__file__).resolve().parents[2] / "setup.py"


@pytest.fixture
def build(tmp_path: Path, monkeypatch):
    """The setup module, in a temporary directory that holds the system's RocksDB 6.11 and the terminal."""
    spec = spec_from_file_location("telha_setup", SETUP)
    module = module_from_spec(spec)
    spec.loader.exec_module(module)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(os, "ctermid", lambda: "terminal")
    for name in ("terminal", "librocksdb.so", "script"):
        Path(name).touch(0o755)
    Path("script").write_text('#!/bin/sh\n[ "$1" = --where ] || echo prefix >cached\ncat cached\n')
    Path("rocksdb").mkdir()
    set_system_version(6, 11)
    module.MODE, module.PREFIX, module.ROCKSDB_SCRIPT, module.PACKAGES_SCRIPT = "auto", None, "./script", "true"
    module.FLAGS.append("-I.")
    module.find_library = Path
    return module


def set_system_version(major: int, minor: int) -> None:
    Path("rocksdb/version.h").write_text(f"#define ROCKSDB_MAJOR {major}\n#define ROCKSDB_MINOR {minor}\n")


def test_prefers_cached_to_system_rocksdb(build) -> None:
    set_system_version(7, 8)
    assert build.rocksdb_options()["extra_objects"] == ["librocksdb.so"]
    Path("cached").write_text("earlier")
    assert build.rocksdb_options()["extra_objects"] == ["earlier/lib/librocksdb.a"]


@pytest.mark.quick
def test_profiled_rocksdb_replaces_the_cached_one(build) -> None:
    Path("cached").write_text("plain")
    build.MODE, build.BUNDLED_PREFIX = "bundled", "profiled"
    assert build.rocksdb_options()["extra_objects"] == ["profiled/lib/librocksdb.a"]


def test_builds_rocksdb_and_reports_it_on_the_terminal(build, capsys) -> None:
    assert build.rocksdb_options()["extra_objects"] == ["prefix/lib/librocksdb.a"]
    for output in (capsys.readouterr().err, Path("terminal").read_text()):
        assert "no system RocksDB 7.8 or newer was found; building the bundled RocksDB (about " in output


@pytest.mark.quick
def test_failed_build_is_reported(build) -> None:
    build.ROCKSDB_SCRIPT = "false"
    with pytest.raises(SystemExit, match="the bundled RocksDB was not built"):
        build.rocksdb_options()


@pytest.mark.quick
def test_system_mode_never_falls_back(build) -> None:
    build.MODE = "system"
    with pytest.raises(SystemExit, match="or newer was not found in the system directories"):
        build.rocksdb_options()


@pytest.mark.parametrize(("library", "expected"), [("librocksdb.a", ["lz4", "rocksdb"]), ("librocksdb.so", ["lz4"])])
@pytest.mark.parametrize("reuses_metadata", [False, True], ids=["build", "pip"])
def test_wheel_has_the_licenses_of_its_libraries(build, monkeypatch, library, expected, reuses_metadata) -> None:
    for path in map(Path, ["prefix/LICENSE", "others/lz4/LICENSE", "sample.dist-info/METADATA"]):
        path.parent.mkdir(parents=True)
        path.touch()
    monkeypatch.setenv("TELHA_LICENSES", "others")
    modules = [Extension("_rocks", [], extra_objects=[library])]
    distribution = Distribution({"name": "sample", "script_name": "script", "packages": [], "ext_modules": modules})
    command = build.BuildWheel(distribution, skip_build=True)
    command.dist_info_dir = "sample.dist-info" if reuses_metadata else None
    command.ensure_finalized()
    with warnings.catch_warnings(action="ignore"):  # setuptools deprecates the `install` command that it runs
        command.run()
    with ZipFile(next(Path("dist").iterdir())) as wheel:
        assert sorted(Path(name).parent.name for name in wheel.namelist() if name.endswith("LICENSE")) == expected


def test_other_platforms_are_rejected(monkeypatch) -> None:
    monkeypatch.setenv("_PYTHON_HOST_PLATFORM", "freebsd-14-amd64")
    result = subprocess.run([sys.executable, SETUP], capture_output=True, text=True, check=False)
    assert result.stderr.startswith("telha-queue: freebsd-14-amd64 is not supported")


@pytest.mark.parametrize("line", ['#include "record/gone.hpp"', "from record.gone cimport Job"])
def test_missing_dependency_is_reported_with_its_user(build, line) -> None:
    Path("user.pxd").write_text(line)
    with pytest.raises(SystemExit, match=r"user\.pxd needs ext/record/gone\."):
        build.direct_dependencies(Path("user.pxd"))


def test_include_in_a_comment_is_no_dependency(build) -> None:
    Path("user.hpp").write_text('// #include "record/gone.hpp"\n#include "record/record.hpp"\n')
    assert build.direct_dependencies(Path("user.hpp")) == {Path("ext/record/record.hpp")}


def test_truncated_copy_is_replaced(build) -> None:
    Path("built.so").write_text("complete")
    Path("copied.so").write_text("comp")
    build.BuildExt(Distribution()).copy_file("built.so", "copied.so")
    assert Path("copied.so").read_text() == "complete"


def test_output_of_an_interrupted_link_is_discarded(build, monkeypatch) -> None:
    command, output, existed = build.BuildExt(Distribution()), Path("module.so"), []
    command.build_temp, command.get_ext_fullpath = "temp", lambda _: output

    def link(*_) -> None:
        existed.append(output.exists())
        output.touch()
        if len(existed) == 1:
            raise InterruptedError

    monkeypatch.setattr(build.build_ext, "build_extension", link)
    with pytest.raises(InterruptedError):
        command.build_extension(Extension("_wire", []))
    for _ in range(2):
        command.build_extension(Extension("_wire", []))
    assert existed == [False, False, True]


def test_module_that_needs_an_omitted_part_of_rocksdb_is_not_built(build) -> None:
    def compile_module(call: str) -> None:
        Path("module.cc").write_text(f"{declarations} void run() {{ PyErr_Clear(); rocksdb::{call}(); }}")
        module = Extension("module", ["module.cc"], extra_objects=["./librocksdb.a"])
        command = build.BuildExt(Distribution({"ext_modules": [module]}))
        command.ensure_finalized()
        command.force = True
        build.build_ext.run(command)

    declarations = 'extern "C" void PyErr_Clear(); namespace rocksdb { void Open(); void RepairDB(); }'
    Path("db.cc").write_text("namespace rocksdb { void Open() {} }")
    subprocess.run([*build.CXX, "-fPIC", "-c", "db.cc"], check=True)
    subprocess.run(["ar", "rc", "librocksdb.a", "db.o"], check=True)
    compile_module("Open")
    with pytest.raises(SystemExit, match=r"scripts/rocksdb.cmake:\n  rocksdb::RepairDB\(\)$"):
        compile_module("RepairDB")


def test_unknown_profile_mode_is_rejected(build) -> None:
    build.PROFILE = "yes"
    with pytest.raises(SystemExit, match="TELHA_PROFILE is 'yes'; it must be generate, use or unset"):
        build.BuildExt(Distribution()).run()


@pytest.mark.parametrize("is_shared", [False, True])
def test_training_workload_keeps_its_backlog_and_finishes_the_rest(tmp_path: Path, is_shared: bool) -> None:
    train.train(tmp_path / "queue", "os", is_shared, rounds=1)
    with Queue.open(tmp_path / "queue") as queue:
        counts = queue.counts()
    assert (counts[JobState.PENDING], counts[JobState.LEASED]) == (2 * train.BACKLOG_PER_ROUND, 0)


@pytest.mark.quick
def test_description_links_to_the_tag_in_the_repository(build) -> None:
    readme = (SETUP.parent / "README.md").read_text() + "[here](#top) [elsewhere](https://example.org/a)"
    Path("README.md").write_text(readme)
    Path("pyproject.toml").write_text('[project]\nversion = "1.2.3"\n')
    assert build.long_description() == readme

    Path("pyproject.toml").write_text('[project]\nversion = "1.2.3"\nurls.Repository = "https://example.org/queue/"\n')
    description = build.long_description()
    assert "(https://example.org/queue/raw/v1.2.3/docs/images/dashboard-overview.png)" in description
    assert "[retention](https://example.org/queue/blob/v1.2.3/docs/guides/deployment.md#retention)" in description
    assert re.findall(r"\]\((?!https://example.org/queue/)(.*?)\)", description) == ["#top", "https://example.org/a"]
