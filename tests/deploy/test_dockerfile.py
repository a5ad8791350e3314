"""Checks the Dockerfile's inputs and packages without Docker."""

import os
import re
import shutil
import subprocess
import sys
import zipfile

import pytest

from tests.checks.pages import ROOT, page

DOCKERFILE = page("deploy/docker/Dockerfile")
*_, ROCKSDB, BUILD, RUNTIME = DOCKERFILE.split("\nFROM ")
PACKAGES = {"libstdc++.so.6": "libstdc++6", "libgcc_s.so.1": "libgcc-s1", "liblz4.so.1": "liblz4-1"}
PACKAGES |= {"libzstd.so.1": "libzstd1"}


def copies(stage):
    """Yield the sources and the destination of each COPY from the build context."""
    for line in re.findall(r"^COPY (?!--from)(.+)", stage, re.MULTILINE):
        *sources, destination = line.split()
        yield sources, destination


def copy(stage, folder):
    for sources, destination in copies(stage):
        (folder / destination).mkdir(exist_ok=True)
        for source in (ROOT / name for name in sources):
            if source.is_dir():
                ignore = shutil.ignore_patterns("*.so", "__pycache__")
                shutil.copytree(source, folder / destination, ignore=ignore, dirs_exist_ok=True)
            else:
                shutil.copy(source, folder / destination)


@pytest.mark.quick
def test_context_holds_exactly_what_is_copied():
    included = set(re.findall(r"^!(.+)", page("deploy/docker/Dockerfile.dockerignore"), re.MULTILINE))
    assert included == {source.split("/")[0] for sources, _ in copies(DOCKERFILE) for source in sources}


@pytest.mark.quick
def test_runtime_stage_installs_the_linked_libraries():
    if not shutil.which("readelf"):
        pytest.skip("readelf is not installed")
    modules = (ROOT / "telha_queue/_internal").glob("*.so")
    needed = set(re.findall(r"NEEDED.*\[(.+)\]", subprocess.check_output(["readelf", "-d", *modules], text=True)))
    needs_no_package = re.compile(r"ld-|lib(c|m|dl|pthread|rt|rocksdb|python3|[a-z]+san)\.")
    packages = {PACKAGES[name] for name in needed if not needs_no_package.match(name)}
    bundled = re.findall(r"\w+", re.search(r'"libraries": \[(.*?)\]', page("setup.py"))[1])
    packages |= {PACKAGES[f"lib{name}.so.1"] for name in bundled}  # this build may link the system's RocksDB instead
    assert packages <= set(RUNTIME.split())


def test_stages_copy_everything_that_they_use(tmp_path):
    copy(ROCKSDB, tmp_path)
    environment = {**os.environ, "TELHA_CACHE_DIR": str(tmp_path / "cache"), "TELHA_COMPILE": "0"}
    check = ["scripts/system-packages.sh", "--check", "bundled"]  # also runs build-rocksdb.sh, which reads its rules
    result = subprocess.run(check, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert re.fullmatch(r"(telha-queue: packages are missing.*\n)?", result.stderr)

    copy(BUILD, tmp_path)
    program = "import setup; [setup.extension(name) for name in setup.MODULES]"  # exits if a source is missing
    subprocess.run([sys.executable, "-c", program], cwd=tmp_path, check=True)
    pip = [sys.executable, "-m", "pip", "-q", "wheel", "--no-index", "--no-deps", "--no-build-isolation", "."]
    subprocess.run(pip, cwd=tmp_path, env=environment, check=True)
    with zipfile.ZipFile(*tmp_path.glob("*.whl")) as wheel:
        names = wheel.namelist()
        metadata = wheel.read(*(name for name in names if name.endswith("/METADATA"))).decode()
    assert {".sql", ".html", ".css", ".binpb"} <= {os.path.splitext(name)[1] for name in names}
    extras = re.search(r"^ARG EXTRAS=(.+)", BUILD, re.MULTILINE)[1].split(",")
    assert set(extras) <= set(re.findall(r"^Provides-Extra: (.+)", metadata, re.MULTILINE))
