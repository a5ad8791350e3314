"""The RocksDB build script accepts only pinned archives and falls back from upstream to Debian."""

import hashlib
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.checks.pages import ROOT, page

XXHASH_LICENSE = "xxHash - Extremely Fast Hash algorithm\nCopyright\nSUCH DAMAGE.\n"


@pytest.fixture
def fetch(tmp_path):
    """Run a copy of the script whose two sources are small local archives."""
    script = page("scripts/build-rocksdb.sh")
    replacements = {
        r"^upstream_url=.*": f"upstream_url={tmp_path.as_uri()}/upstream.tar.gz",
        r"debian_source rocksdb \$version": "cp debian.tar.gz",
    }
    for origin in ("upstream", "debian"):
        source = tmp_path / origin
        (source / "util").mkdir(parents=True)
        (source / "LICENSE.Apache").write_text(origin)
        (source / "LICENSE.leveldb").touch()
        (source / "util/xxhash.h").write_text(f"/*\n{XXHASH_LICENSE}*/\n")
        archive = Path(shutil.make_archive(str(source), "gztar", tmp_path, origin))
        replacements[f"^{origin}_sha256=.*"] = f"{origin}_sha256={hashlib.sha256(archive.read_bytes()).hexdigest()}"
    for pattern, replacement in replacements.items():
        script, count = re.subn(pattern, replacement, script, flags=re.MULTILINE)
        assert count == 1, pattern

    def run(source=""):
        env = os.environ | {"TELHA_CACHE_DIR": str(tmp_path / "cache"), "TELHA_ROCKSDB_SOURCE": source}
        command = ["bash", "-c", script, ROOT / "scripts/build-rocksdb.sh", "--licenses"]
        return subprocess.run(command, cwd=tmp_path, env=env, text=True, capture_output=True, check=False)

    return run


def license_text(result, name="Apache"):
    assert result.returncode == 0, result.stderr
    return Path(result.stdout.strip(), f"LICENSE.{name}").read_text()


def test_upstream_is_preferred_and_licenses_are_cached(fetch):
    assert license_text(fetch()) == "upstream"
    assert license_text(fetch("missing.tar.gz"), "xxhash") == XXHASH_LICENSE


@pytest.mark.parametrize("damage", [Path.unlink, lambda path: path.write_text("altered")], ids=["missing", "altered"])
def test_debian_is_the_fallback(fetch, tmp_path, damage):
    damage(tmp_path / "upstream.tar.gz")
    assert license_text(fetch()) == "debian"


@pytest.mark.parametrize("scheme", ["", "file://"])
def test_explicit_source_is_used(fetch, tmp_path, scheme):
    assert license_text(fetch(f"{scheme}{tmp_path}/debian.tar.gz")) == "debian"


@pytest.mark.quick
@pytest.mark.parametrize("source", ["", "upstream.tar.gz", "missing.tar.gz", "file:///missing.tar.gz"])
def test_unusable_source_names_the_remedy_and_caches_nothing(fetch, tmp_path, source):
    for archive in tmp_path.glob("*.tar.gz"):
        archive.write_text("altered")
    result = fetch(source)
    assert (result.returncode, result.stdout) == (1, "")
    assert "set TELHA_ROCKSDB_SOURCE" in result.stderr
    assert "Traceback" not in result.stderr
    assert not list((tmp_path / "cache").iterdir())
